// The process in a report: acts by hand, and changes of rules, members and offices.
import type * as Api from '../lib/answers.d.ts';
import { dateTime } from '../lib/time.tsx';
import { Empty, Section } from '../parts/parts.tsx';

const SHOWN_MOST = 20;
const TOPICS = [
  ['rules', 'Rules'],
  ['members', 'Members and offices'],
  ['votes', 'Polls and proposals'],
  ['other', 'Meetings, comments, tasks and nodes'],
] as const;

/** Lists the lines of a topic in order of time. Of a long list, shows those that weigh most. */
function Topic({ title, lines }: { title: string; lines: Api.ReportProcess['lines'] }) {
  const shown = [...lines]
    .sort((a, b) => b.weight - a.weight || b.acts - a.acts)
    .slice(0, SHOWN_MOST)
    .sort((a, b) => a.first - b.first);
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul class="list">
        {shown.map(({ text, acts, first, last }) => (
          <li>
            <bdi>{text}</bdi>
            <br />
            <span class="quiet small">
              {acts > 1 && `${acts.toLocaleString('en')} acts, `}
              {[...new Set([dateTime(first), dateTime(last)])].join(' to ')}
            </span>
          </li>
        ))}
      </ul>
      {lines.length > SHOWN_MOST && (
        <p class="quiet">and {lines.length - SHOWN_MOST} more, in the CSV file below</p>
      )}
    </>
  );
}

export function Process({ process }: { process: Api.ReportProcess }) {
  const { lines, has_events, has_repairs, archived } = process;
  const whole = has_events && archived === 0;
  return (
    <Section title="Process">
      {whole && lines.length === 0 && (
        <Empty>
          {has_repairs ? 'Nobody acted by hand' : 'No act by hand was found'}, and no rule, member
          or office changed.
        </Empty>
      )}
      {TOPICS.map(([topic, title]) => (
        <Topic title={title} lines={lines.filter((line) => line.topic === topic)} />
      ))}
      {!whole && (
        <p class="note warn">Acts may be missing, because a part of the log is too old to read.</p>
      )}
      {!has_repairs && (
        <p class="quiet">
          Before state machine version 5, reports lack changes of the signers by hand, entries that
          were set aside, and all restores but the last.
        </p>
      )}
    </Section>
  );
}
