// The process in a report: acts by hand, and changes of rules, members and offices.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../lib/language.tsx';
import { dateTime } from '../lib/time.tsx';
import { Empty, Section } from '../parts/parts.tsx';

const SHOWN_MAX = 20;
const topics = () =>
  [
    ['rules', t('Rules')],
    ['members', t('Members and offices')],
    ['votes', t('Polls and proposals')],
    ['other', t('Meetings, comments, tasks and servers')],
  ] as const;

/** Lists the lines of a topic in order of time. Of a long list, shows those that weigh most. */
function Topic({ title, lines }: { title: string; lines: Api.ReportProcess['lines'] }) {
  const shown = [...lines]
    .sort((a, b) => b.weight - a.weight || b.acts - a.acts)
    .slice(0, SHOWN_MAX)
    .sort((a, b) => a.first - b.first);
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul class="list">
        {shown.map(({ text, acts, first, last }) => (
          <li>
            <bdi>{text}</bdi>
            <small>
              {acts > 1 && `${t({ one: '{count} act', other: '{count} acts' }, { count: acts })}, `}
              {dateTime(first) === dateTime(last)
                ? dateTime(first)
                : t('{from} to {to}', { from: dateTime(first), to: dateTime(last) })}
            </small>
          </li>
        ))}
      </ul>
      {lines.length > SHOWN_MAX && (
        <p class="soft">
          {t('and {count} more, in the CSV file', { count: lines.length - SHOWN_MAX })}
        </p>
      )}
    </>
  );
}

export function Process({ process }: { process: Api.ReportProcess }) {
  const { lines, has_events, has_repairs, archived } = process;
  const whole = has_events && archived === 0;
  return (
    <Section title={t('Process')}>
      {whole && lines.length === 0 && (
        <Empty>
          {has_repairs
            ? t('Nobody acted by hand, and no rule, member or office changed.')
            : t('No act by hand was found, and no rule, member or office changed.')}
        </Empty>
      )}
      {topics().map(([topic, title]) => (
        <Topic title={title} lines={lines.filter((line) => line.topic === topic)} />
      ))}
      {!whole && (
        <p class="note warn">
          {t('Acts may be missing, because a part of the log is too old to read.')}
        </p>
      )}
      {!has_repairs && (
        <p class="soft">
          {t('Until our servers are upgraded, reports can lack repairs of our records.')}
        </p>
      )}
    </Section>
  );
}
