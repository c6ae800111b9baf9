// The part of the form for a poll that says how a question is answered: four plain kinds, and the
// group's other rules folded away.
import type * as Api from 'conclave-client/answers.ts';
import { useId } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { nameWords, titleWords } from '../lib/steps.ts';
import { Choices, type Offer } from '../parts/choices.tsx';
import { Choice } from '../parts/input.tsx';

/** The built-in rules of quick questions. */
export const QUICK = ['yes-or-no', 'choose-one', 'choose-several', 'rank'];

/** `usual` is the rule for yes or no. */
export function Kind({
  policies,
  usual,
  value,
  choose,
}: {
  policies: Api.Policy[];
  usual: string;
  value: string;
  choose: (id: string) => void;
}) {
  const plain: Offer[] = [
    [usual, nameWords('yes-or-no')],
    ['choose-one', nameWords('choose-one'), t('The option with the most votes wins.')],
    ['choose-several', nameWords('choose-several'), t('Good for finding a date.')],
    ['rank', nameWords('rank'), t('Everybody puts the options in order.')],
  ];
  const kinds = plain.filter(([id]) => policies.some((each) => each.id === id));
  const isOther = kinds.length < 2 || !kinds.some(([id]) => id === value);
  const chosen = policies.find(({ id }) => id === value);
  return (
    <>
      <Choices
        name={useId()}
        label={t('Kind of question')}
        choices={kinds}
        value={value}
        choose={choose}
        isList
      />
      <details open={isOther || undefined}>
        <summary>{t('Other ways to count')}</summary>
        <Choice
          label={t('How it is decided')}
          value={value}
          change={choose}
          options={policies.map((each) => [each.id, titleWords(each.id, each.policy.title)])}
        />
      </details>
      {chosen?.version !== '0' && <p class="help">{chosen?.words?.rule.join(' ')}</p>}
    </>
  );
}
