// Who may hold a seat of a group, as sentences. Unused rules appear only while restructuring.
import { t } from '../../lib/language.tsx';
import type { Group, Path } from '../../lib/rules.ts';
import { ChoiceValue, DurationValue, GroupsValue, NumberValue } from './editors.tsx';
import { useEditing } from './value.tsx';
import { allOf, groupWords } from './words.ts';

export function Eligibility({ group, path }: { group: Group; path: Path }) {
  const { rules, isRestructuring } = useEditing();
  const { requires = [], excludes = [], max_terms: number } = group;
  const named = (names: string[]) => ({ groups: allOf(names.map((id) => groupWords(rules, id))) });
  const unlimited = t('They can serve any number of terms.');
  return (
    <>
      {(requires.length > 0 || isRestructuring) && (
        <GroupsValue
          path={[...path, 'requires']}
          question={t('Which groups must they belong to?')}
          value={requires}
          also={[]}
          words={
            requires.length > 0
              ? t('To join, they must belong to {groups}.', named(requires))
              : t('They need no other group.')
          }
        />
      )}{' '}
      {(group.ends_with_required ?? (requires.length > 0 && isRestructuring)) && (
        <ChoiceValue
          path={[...path, 'ends_with_required']}
          question={t('What if they lose a seat that this one requires?')}
          value={group.ends_with_required === true || undefined}
          options={[
            [true, t('If they lose a required seat, they lose this one too.')],
            [undefined, t('If they lose a required seat, they keep this one.')],
          ]}
        />
      )}{' '}
      {(excludes.length > 0 || isRestructuring) && (
        <GroupsValue
          path={[...path, 'excludes']}
          question={t('Which groups does it exclude?')}
          value={excludes}
          also={[]}
          words={
            excludes.length > 0
              ? t('It cannot be combined with {groups}.', named(excludes))
              : t('It excludes no further group.')
          }
        />
      )}{' '}
      {(number ?? (isRestructuring && group.term)) && (
        <NumberValue
          path={[...path, 'max_terms']}
          question={t('How many terms in a row can they serve?')}
          value={number}
          words={number ? t('Terms in a row: at most {number}.', { number }) : unlimited}
          empty={t('Leave it empty for any number.')}
        />
      )}{' '}
      {(group.member_for ?? isRestructuring) && (
        <DurationValue
          path={[...path, 'member_for']}
          question={t('How long must new members wait?')}
          value={group.member_for}
          wording={(length) => t('New members must wait {length}.', { length })}
          none={t('New members need not wait.')}
        />
      )}
    </>
  );
}
