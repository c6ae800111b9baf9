// An election as an item of a meeting: who stands, who is left after a vote, and the count.
import type * as Api from 'conclave-client/answers.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { hasOptions, NONE, noneVotesOf, titleOf } from '../lib/options.ts';
import { own } from '../lib/own.ts';
import type { Motion } from '../lib/sitting.ts';
import { Listed } from '../parts/listed.tsx';
import { Name } from '../parts/person.tsx';

const Names = ({ of }: { of: string[] }) => (
  <b>
    <Listed
      items={of.map((id) => (
        <Name id={id} />
      ))}
    />
  </b>
);

const membersOf = (options: Api.SlateOption[] = []) =>
  options.flatMap(({ member }) => member ?? []);

export function Candidates({ proposal: { step }, attached }: Motion) {
  const further = step?.runoff ?? step?.casting;
  if (!further) {
    const standing = attached.flatMap((each) => each.step?.option?.member ?? []);
    if (standing.length === 0) return <p>{t('Nobody has been nominated.')}</p>;
    return <p>{tx('Candidates: {names}', { names: <Names of={standing} /> })}</p>;
  }
  const won = membersOf(further.won);
  const names = <Names of={membersOf(step?.runoff?.finalists ?? step?.casting?.tied)} />;
  return (
    <>
      {won.length > 0 && <p>{tx('Elected so far: {names}', { names: <Names of={won} /> })}</p>}
      <p>
        {step?.runoff
          ? tx('Runoff between {names}.', { names })
          : tx('After a tie, we vote again on {names}.', { names })}{' '}
        {t(
          { one: '{count} seat is still open.', other: '{count} seats are still open.' },
          { count: Number(further.seats) },
        )}
      </p>
    </>
  );
}

/** Shows each candidate's votes. */
export function ElectionCount({ tally }: { tally: Api.Tally }) {
  const approvals = tally.result?.approvals;
  if (!tally.election || !approvals || tally.uncounted || !hasOptions(tally)) return null;
  const none = noneVotesOf(tally);
  const counts = tally.options
    .flatMap(({ id, member }) => (member ? { member, votes: Number(own(approvals, id) ?? 0) } : []))
    .sort((a, b) => b.votes - a.votes)
    .map(({ member, votes }) => (
      <>
        <Name id={member} /> {votes.toLocaleString(locale)}
      </>
    ));
  if (none > 0)
    counts.push(
      <>
        <bdi>{titleOf(tally, NONE)}</bdi> {none.toLocaleString(locale)}
      </>,
    );
  return (
    <small class="notes">{tx('Votes: {counts}', { counts: <Listed items={counts} /> })}</small>
  );
}
