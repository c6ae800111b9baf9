// Choosing who holds a new group's seats first, and until when.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../../lib/answer.ts';
import { get } from '../../lib/api.ts';
import { useGroups } from '../../lib/groups.ts';
import { t, tx } from '../../lib/language.tsx';
import { byName } from '../../lib/members.ts';
import { useNames } from '../../lib/names.ts';
import { own } from '../../lib/own.ts';
import { electionsOf } from '../../lib/rule_votes.ts';
import { DAY_MS, withValue, type Group, type Rules } from '../../lib/rules.ts';
import { longDate, toLocalInput } from '../../lib/time.tsx';
import { Tick } from '../choices.tsx';
import { Input } from '../input.tsx';
import { Failure } from '../parts.tsx';
import { Several } from './editors.tsx';
import { useEditing, Value } from './value.tsx';
import { allOf } from './words.ts';

const SHOWN = 12;

/** Returns the first members with this name who can hold an office. */
async function findHolders(named: string) {
  const found: Api.Member[] = [];
  for (let after: string | undefined; found.length < SHOWN;) {
    const page = await get('members', { named: named || undefined, after, limit: 200 });
    const fit = page.items.filter(
      ({ status, joined, kind }) => status === 'active' && joined !== false && kind !== 'service',
    );
    found.push(...fit);
    after = page.next ?? page.items.at(-1)?.id;
    if (!page.more) break;
  }
  return byName(found)
    .slice(0, SHOWN)
    .map(({ id }) => id);
}

function Picker({ chosen, set }: { chosen: string[]; set: (ids: string[]) => void }) {
  const [named, setNamed] = useState('');
  const [first] = useState(chosen);
  const { value = [], problem } = useLoaded(`holders ${named}`, () => findHolders(named.trim()));
  // Those who are listed anyway keep their places, so that rows do not move under the finger.
  const others = [...first, ...chosen].filter((id) => !value.includes(id));
  const ids = [...new Set([...value, ...others])];
  const nameOf = useNames(ids);
  return (
    <>
      <Input
        label={t('Search by name')}
        help={t('Only those who have joined can hold an office.')}
        value={named}
        change={setNamed}
      />
      {problem && <Failure problem={problem} />}
      <Several
        label={t('Members')}
        choices={ids.map((id) => [id, nameOf(id)])}
        chosen={chosen}
        set={set}
      />
    </>
  );
}

const idsOf = ({ initial = [] }: Group) =>
  initial.map((each) => (typeof each === 'string' ? each : each.id));
export const endOf = ({ initial: [first] = [] }: Group) =>
  typeof first === 'object' ? first.until : undefined;
const seated = (group: Group, ids: string[], until?: number): Group => ({
  ...group,
  initial: ids.map((id) => (until ? { id, until } : id)),
});

type Office = { name: string; group: Group };

/** Returns the names of a group's first holders. */
export function useFirstHolders({ name, group }: Office) {
  const ids = idsOf(group);
  const nameOf = useNames(ids);
  // The first constitution keeps the members of a group that has the same name.
  const isKept = useGroups().some(({ id }) => id === name);
  const people = [...(isKept ? [t('those who are in it today')] : []), ...ids.map(nameOf)];
  return allOf(people) || t('nobody yet');
}

export function FirstHolders({ name, group }: Office) {
  const { rules } = useEditing();
  const holders = useFirstHolders({ name, group });
  return tx('It starts with {people}.', {
    people: (
      <Value
        path={['groups', name, 'initial']}
        question={t('Who is in it first?')}
        words={holders}
        start={idsOf(group)}
        apply={(chosen) => withValue(rules, ['groups', name], seated(group, chosen, endOf(group)))}
        editor={(chosen, set) => <Picker chosen={chosen} set={set} />}
      />
    ),
  });
}

const dayOf = (ms?: number) => (ms ? toLocalInput(ms).slice(0, 10) : '');

const endOfDay = (day: string) => Date.parse(`${day}T23:59`);

/**
 * Returns the end of a first term whose election takes place at the annual meeting, which is a week
 * after it. Returns undefined if the rules do not elect there, or if the meeting comes too soon for
 * its notice. The spare day is for adopting the rules.
 */
function endAfterAnnual(rules: Rules, name: string) {
  const at = rules.meetings?.annual?.at;
  const vote = electionsOf(rules).find(
    ({ track, step }) => track.elects?.group === name && step.meeting?.name === 'annual',
  );
  if (!at || !vote || at < Date.now() + (vote.step.meeting?.notice ?? 0) + DAY_MS) return undefined;
  return endOfDay(dayOf(at + 7 * DAY_MS));
}

/**
 * Returns the changed draft `next`, in which first terms follow the annual meeting. They do so from
 * the start, until the founder chooses another end.
 */
export function followingAnnual(before: Rules, next: Rules) {
  let rules = next;
  for (const [name, group] of Object.entries(next.groups ?? {})) {
    const was = own(before.groups, name);
    if (!was || !group.term || idsOf(group).length === 0 || endOf(group) !== endOf(was)) continue;
    if (idsOf(was).length === 0 || endOf(was) === endAfterAnnual(before, name)) {
      const until = endAfterAnnual(next, name);
      rules = withValue(rules, ['groups', name], seated(group, idsOf(group), until));
    }
  }
  return rules;
}

export function FirstTermFields({ name, group, set }: Office & { set: (group: Group) => void }) {
  const annual = endAfterAnnual(useEditing().rules, name);
  const isAnnual = annual !== undefined && annual === endOf(group);
  // While a year is being typed, the field has a day that the draft cannot hold.
  const [unfinished, setUnfinished] = useState('');
  const end = (day: string) => {
    const until = endOfDay(day) > 0 ? endOfDay(day) : undefined;
    setUnfinished(until ? '' : day);
    set(seated(group, idsOf(group), until));
  };
  return (
    <>
      {annual && (
        <Tick isOn={isAnnual} change={(isOn) => end(isOn ? dayOf(annual) : '')}>
          {t('Elect at the annual meeting')}
        </Tick>
      )}
      {isAnnual && (
        <p class="small">
          {t(
            'We nominate and vote in the room, with a runoff if needed. The winners take over after {date}. If the meeting fails, we vote between meetings.',
            { date: longDate(annual) },
          )}
        </p>
      )}
      <Input
        type="date"
        label={t('When does the first term end?')}
        help={
          !isAnnual &&
          t('Leave it empty for a whole term. An election takes place in the weeks before.')
        }
        min={dayOf(Date.now())}
        value={dayOf(endOf(group)) || unfinished}
        change={end}
      />
    </>
  );
}

export function FirstTerm({ name, group }: Office) {
  if (!group.term || !group.initial?.length) return null;
  return tx('Their term ends on {date}.', {
    date: (
      <Value
        path={['groups', name]}
        question={t('When does the first term end?')}
        words={longDate(endOf(group) ?? Date.now() + group.term)}
        start={group}
        editor={(edited, set) => <FirstTermFields name={name} group={edited} set={set} />}
      />
    ),
  });
}
