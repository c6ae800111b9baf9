// A poll in a list.
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { Time } from '../lib/time.tsx';
import { outcomeTone, type Tone } from '../lib/tone.ts';
import { Deadline } from './deadline.tsx';
import { Badge } from './parts.tsx';

const OWN = {
  missing: { tone: 'warn', text: 'Your vote is missing' },
  voted: { tone: 'good', text: 'You have voted' },
  none: { tone: '', text: 'You have no vote here' },
} as Record<string, { tone: Tone; text: string }>;

function Outcomes({ decisions }: { decisions: Api.Decision[] }) {
  const passed = decisions.filter(({ outcome }) => outcome === 'passed').length;
  if (decisions.length > 1)
    return (
      <Badge tone={passed > 0 ? 'good' : ''}>
        {passed} of {decisions.length} passed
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
        {own && <Badge tone={OWN[own].tone}>{OWN[own].text}</Badge>}
        <Outcomes decisions={decisions} />
        <span class="quiet">
          {poll.closed_at === null ? (
            <Deadline at={poll.closes_at} />
          ) : (
            <>
              ended <Time at={poll.closed_at} />
            </>
          )}{' '}
          · {poll.voted} of {poll.roll.heads} voted
        </span>
      </p>
    </li>
  );
}
