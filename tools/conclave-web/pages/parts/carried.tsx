// The votes that delegates carried in a poll: how many, by whom, and why others were not carried.
import { pathOf } from '../lib/api.ts';
import { plural } from '../lib/rule.ts';

/** Why a delegated vote did not count. */
const LOST: Record<string, string> = {
  no_ballot: 'the delegate did not vote',
  not_on_roll: 'the delegate had no vote here',
  circle: 'the delegations form a circle',
  too_far: 'the delegate had only passed it on',
  revoked: 'the member was revoked',
};

export function Carried({ poll: { delegation, state, roll } }: { poll: any }) {
  if (!delegation) return null;
  if (state === 'open')
    return (
      <p class="quiet small">
        Members can let others vote for them. Such votes are added when the poll closes.
      </p>
    );
  const {
    carried: [heads, weight],
    lost,
    carriers,
  } = delegation;
  const missed = Object.entries(LOST).filter(([why]) => lost[why] !== '0');
  const isWeighted = roll.heads !== roll.weight;
  return (
    <div class="stack tight">
      <p>
        {heads === '0' ? (
          'No vote was cast by a delegate.'
        ) : (
          <>
            <strong>{plural(heads, 'more vote')} by delegates</strong>
            {isWeighted && `, with a weight of ${weight}`}:
            {carriers.map((carrier: any, i: number) => (
              <>
                {i > 0 && ','}{' '}
                <a href={`/${pathOf('members', carrier.member)}`}>{carrier.member}</a> for{' '}
                {carrier.heads}
              </>
            ))}
            .
          </>
        )}
      </p>
      {missed.length > 0 && (
        <p class="quiet small">
          Delegated, but not counted:{' '}
          {missed.map(([why, words]) => `${lost[why]} because ${words}`).join('; ')}.
        </p>
      )}
    </div>
  );
}
