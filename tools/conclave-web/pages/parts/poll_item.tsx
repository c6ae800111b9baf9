// A poll in a list.
import { pathOf } from '../lib/api.ts';
import { outcomeOf } from '../lib/rule.ts';
import { Time } from '../lib/time.tsx';
import { Deadline } from './deadline.tsx';
import { Badge } from './parts.tsx';

const OWN = {
  missing: { tone: 'warn', text: 'Your vote is missing' },
  voted: { tone: 'good', text: 'You have voted' },
  none: { tone: '', text: 'You have no vote here' },
} as Record<string, { tone: string; text: string }>;

function Outcomes({ decisions }: { decisions: any[] }) {
  const passed = decisions.filter(({ outcome }) => outcome === 'passed').length;
  if (decisions.length > 1)
    return (
      <Badge tone={passed > 0 ? 'good' : ''}>
        {passed} of {decisions.length} passed
      </Badge>
    );
  return decisions.map(({ outcome }) => (
    <Badge tone={outcomeOf(outcome).tone}>{outcomeOf(outcome).word}</Badge>
  ));
}

/** Shows a poll in a list. `own` is the member's state in an open poll: "missing", "voted" or "none". */
export function PollItem({
  poll,
  own,
  decisions = [],
}: {
  poll: any;
  own?: string;
  decisions?: any[];
}) {
  const isOpen = poll.state === 'open';
  return (
    <li>
      <p>
        <a href={`/${pathOf('polls', poll.id)}`}>{poll.title}</a>
      </p>
      <p class="row small">
        {own && <Badge tone={OWN[own].tone}>{OWN[own].text}</Badge>}
        <Outcomes decisions={decisions} />
        <span class="quiet">
          {isOpen ? (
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
