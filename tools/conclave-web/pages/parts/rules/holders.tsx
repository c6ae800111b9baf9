// Choosing who holds a new group's seats first.
import { useState } from 'preact/hooks';
import { useLoaded } from '../../lib/answer.ts';
import { get } from '../../lib/api.ts';
import { t, tx } from '../../lib/language.tsx';
import { useNames } from '../../lib/names.ts';
import type { Group } from '../../lib/rules.ts';
import { Input } from '../input.tsx';
import { Failure } from '../parts.tsx';
import { Several } from './editors.tsx';
import { Value } from './value.tsx';
import { allOf } from './words.ts';

const SHOWN = 12;

/** Returns the first members with this name who can hold an office. */
async function findHolders(named: string) {
  const found: string[] = [];
  for (let after: string | undefined; found.length < SHOWN;) {
    const page = await get('members', { named: named || undefined, after, limit: 200 });
    const fit = page.items.filter(
      ({ status, joined, kind }) => status === 'active' && joined !== false && kind !== 'service',
    );
    found.push(...fit.map(({ id }) => id));
    after = page.next ?? page.items.at(-1)?.id;
    if (!page.more) break;
  }
  return found.slice(0, SHOWN);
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

export function FirstHolders({ name, group }: { name: string; group: Group }) {
  const ids = (group.initial ?? []).map((each) => (typeof each === 'string' ? each : each.id));
  const nameOf = useNames(ids);
  return tx('It starts with {people}.', {
    people: (
      <Value
        path={['groups', name, 'initial']}
        question={t('Who is in it first?')}
        words={allOf(ids.map(nameOf)) || t('nobody yet')}
        start={ids}
        editor={(chosen, set) => <Picker chosen={chosen} set={set} />}
      />
    ),
  });
}
