// A poll in a list.
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { TimeIn } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { capital, say, votedWords } from '../lib/words.ts';
import { Deadline } from './deadline.tsx';
import { Badge } from './parts.tsx';

function Own({ state }: { state: string }) {
  if (state === 'missing') return <Badge tone="warn">{capital(say('todo.text.vote'))}</Badge>;
  return state === 'voted' ? (
    <Badge tone="good">You have voted</Badge>
  ) : (
    <Badge tone="">You have no vote here</Badge>
  );
}

function Outcomes({ decisions }: { decisions: Api.Decision[] }) {
  const passed = decisions.filter(({ outcome }) => outcome === 'passed').length;
  if (decisions.length > 1)
    return (
      <Badge tone={passed > 0 ? 'good' : ''}>
        {say('count.passed', { have: passed, of: decisions.length })}
      </Badge>
    );
  return decisions.map(({ outcome, words }) => (
    <Badge tone={outcomeTone(outcome)}>{words?.outcome}</Badge>
  ));
}

/**
 * Shows a poll in a list. `own` is the member's state in an open poll: "missing", "voted" or
 * "none".
 */
export function PollItem({
  poll,
  own,
  decisions = [],
}: {
  poll: Api.PollSummary;
  own?: string;
  decisions?: Api.Decision[];
}) {
  return (
    <li>
      <p>
        <a href={`/${pathOf('polls', poll.id)}`}>{poll.title}</a>
      </p>
      <p class="row small">
        {own && <Own state={own} />}
        {poll.straw && <Badge>Straw poll</Badge>}
        <Outcomes decisions={decisions} />
        <span class="quiet">
          {poll.closed_at === null ? (
            <Deadline at={poll.closes_at} />
          ) : (
            <TimeIn id="time.ended" at={poll.closed_at} />
          )}{' '}
          · {votedWords(poll)}
        </span>
      </p>
    </li>
  );
}
