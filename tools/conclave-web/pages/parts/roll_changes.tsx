// What happened to the voters of a poll while it was open. Readers of a decision can judge from it
// whether somebody else may have voted in a member's place.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { t, tx } from '../lib/language.tsx';
import { Listed } from './listed.tsx';
import { Fact } from './parts.tsx';
import { Name } from './person.tsx';

type Change = Api.Decision['roll_changes'][number];
type Kind = Change['what'];

/** The cluster records this many joins and new links, and this many other changes. */
const JOINS_MAX = 1000;
const OTHERS_MAX = 100;
const NAMED_MAX = 8;

const isJoin = (kind: Kind) => kind === 'joined' || kind === 'reinvited';

/** Returns the sentence of each kind of change, the gravest first. */
const sentences = (names: ComponentChildren): Record<Kind, ComponentChildren> => ({
  disputed: tx('Reported that somebody else used their invitation: {names}', { names }),
  recovered: tx('Got access again through officers: {names}', { names }),
  revoked: tx('Revoked: {names}', { names }),
  suspended: tx('Suspended: {names}', { names }),
  retired: tx('Left: {names}', { names }),
  historic: tx('Became a former member: {names}', { names }),
  applicant: tx('Became an applicant: {names}', { names }),
  active: tx('Became an active member: {names}', { names }),
  weight: tx('Got another weight: {names}', { names }),
  classes: tx('Changed groups: {names}', { names }),
  roles: tx('Changed roles: {names}', { names }),
  reinvited: tx('Got a new invitation: {names}', { names }),
  joined: tx('Joined: {names}', { names }),
});

function OfKind({ kind, changes }: { kind: Kind; changes: Change[] }) {
  const members = [...new Set(changes.map(({ member }) => member))];
  const names = (
    <Listed
      items={members.map((id) => (
        <Name id={id} />
      ))}
    />
  );
  if (members.length <= NAMED_MAX || !isJoin(kind)) return <small>{sentences(names)[kind]}</small>;
  const count = members.length;
  return (
    <details class="printed">
      <summary>
        <span>
          {sentences(t({ one: '{count} member', other: '{count} members' }, { count }))[kind]}
        </span>
      </summary>
      {names}
    </details>
  );
}

export function RollChanges({ changes }: { changes: Change[] }) {
  if (changes.length === 0) return null;
  const order = Object.keys(sentences(null));
  const kinds = [...Map.groupBy(changes, ({ what }) => what)].sort(
    ([a], [b]) => order.indexOf(a) - order.indexOf(b),
  );
  const joins = changes.filter(({ what }) => isJoin(what)).length;
  return (
    <Fact icon="flag" title={t('Changes during the vote')}>
      {kinds.map(([kind, ofKind]) => (
        <OfKind key={kind} kind={kind} changes={ofKind} />
      ))}
      {(joins >= JOINS_MAX || changes.length - joins >= OTHERS_MAX) && (
        <small>{t('There may have been more changes than the record can hold.')}</small>
      )}
      <small>{t('The list of voters stayed as it was at the beginning.')}</small>
    </Fact>
  );
}
