// The fields in which a voter answers a question with several options: boxes, scores, or a ranking;
// vetoes and reviews of single options.
import type { Chosen, Entry, Verdict } from '../lib/draft.ts';
import { t, tx } from '../lib/language.tsx';
import { approvedIn, choicesOf, rankingIn, scoresIn, vetoesOf } from '../lib/option_entries.ts';
import { NONE, titleOf, type OptionTally } from '../lib/options.ts';
import { own } from '../lib/own.ts';
import { Checkboxes, Choices, Tick, toggled, type Offer } from './choices.tsx';
import { Ranking } from './ranking.tsx';

/** The props of the answer fields. `choose` is called with each new answer. */
type FieldProps = {
  question: OptionTally;
  name: string;
  value: Chosen;
  choose: (a: Chosen) => void;
  wrong?: string;
};

export const reviewOffers = (): Offer<Verdict | ''>[] => [
  ['approve', t('Approve')],
  ['object', t('Object##to a proposal')],
  ['', t('No review')],
];

function Approval({ question, name, value, choose, wrong }: FieldProps) {
  const { most } = question.rule;
  const choices: Offer[] = [...choicesOf(question), ['abstain', t('Abstain')]];
  const approved = approvedIn(value);
  const chosen =
    value === ''
      ? []
      : value === 'abstain'
        ? ['abstain']
        : approved.length === 0
          ? [NONE]
          : approved;
  const answerWith = (id: string) => (id === 'abstain' ? id : id === NONE ? [] : [id]);
  if (most === '1') {
    return (
      <>
        <p class="soft">{t('Choose one.')}</p>
        <Choices
          name={name}
          label={t('Your answer')}
          isList
          choices={choices}
          value={chosen[0] ?? ''}
          choose={(id) => choose(answerWith(id))}
          wrong={wrong}
        />
      </>
    );
  }
  const toggle = (id: string) => {
    if (chosen.includes(id))
      choose(approved.length > 1 ? approved.filter((each) => each !== id) : '');
    else choose(id === 'abstain' || id === NONE ? answerWith(id) : [...approved, id]);
  };
  return (
    <>
      <p class="soft">
        {most
          ? t(
              {
                one: 'Choose up to {count} option that you agree with.',
                other: 'Choose up to {count} options that you agree with.',
              },
              { count: Number(most) },
            )
          : t('Choose every option that you agree with.')}{' '}
        {t('All your choices count the same.')}
      </p>
      <Checkboxes
        name={name}
        label={t('Your answer')}
        choices={choices}
        chosen={chosen}
        toggle={toggle}
        wrong={wrong}
      />
    </>
  );
}

const Abstain = ({ value, choose }: Pick<FieldProps, 'value' | 'choose'>) => (
  <Tick isOn={value === 'abstain'} change={(isOn) => choose(isOn ? 'abstain' : '')}>
    {t('Abstain instead')}
  </Tick>
);

function Scores({ question, name, value, choose, wrong }: FieldProps) {
  const { min, max } = question.rule;
  const scores = scoresIn(value);
  const put = (id: string, score: string) => {
    const next = { ...scores, [id]: score.trim() };
    choose(Object.values(next).every((each) => each === '') ? '' : next);
  };
  const isWrong = (score: string | undefined) =>
    !/^\d+$/.test(score ?? '') || Number(score) < Number(min) || Number(score) > Number(max);
  return (
    <>
      <p class="soft">
        {t('Give each option a score from {min} (worst) to {max} (best).', {
          min: Number(min),
          max: Number(max),
        })}
      </p>
      <div class="scores">
        {choicesOf(question).map(([id, title, hint]) => (
          <div key={id}>
            <label for={`${name}${id}`}>
              <bdi>{title}</bdi>
              {hint && <small dir="auto">{hint}</small>}
            </label>
            <input
              id={`${name}${id}`}
              type="number"
              inputmode="numeric"
              autocomplete="off"
              min={min}
              max={max}
              step="1"
              value={own(scores, id) ?? ''}
              onInput={(event) => put(id, event.currentTarget.value)}
              aria-invalid={Boolean(wrong) && isWrong(own(scores, id))}
              aria-describedby={wrong ? `${name}-wrong` : undefined}
            />
          </div>
        ))}
      </div>
      <Abstain value={value} choose={choose} />
    </>
  );
}

const Ranked = ({ question, name, value, choose, wrong }: FieldProps) => (
  <>
    <Ranking
      question={question}
      value={rankingIn(value)}
      change={(ranking) => choose(ranking.length > 0 ? ranking : '')}
      describedBy={wrong ? `${name}-wrong` : undefined}
    />
    <Abstain value={value} choose={choose} />
  </>
);

/** Shows the fields for the answer to a question with several options. */
export function OptionFields(props: FieldProps) {
  const { method } = props.question;
  const Fields = method === 'approval' ? Approval : method === 'score' ? Scores : Ranked;
  return <Fields {...props} />;
}

/** Shows a box for each option that the voter can veto. */
export function OptionVetoes({
  question,
  entry,
  change,
}: {
  question: OptionTally;
  entry: Entry;
  change: (values: Partial<Entry>) => void;
}) {
  const vetoes = vetoesOf(question, entry);
  const approved = question.method === 'approval' ? approvedIn(entry.a) : [];
  const ids = question.options.map(({ id }) => id);
  return (
    <fieldset>
      <legend>{t('Options that you veto')}</legend>
      <p class="soft">
        {t('A veto needs a reason. It never makes another option win.')}{' '}
        {question.method === 'approval' && t('You cannot veto what you have chosen above.')}
      </p>
      <Checkboxes
        name={`veto-${question.question}`}
        label={t('Options that you veto')}
        choices={question.options.map(({ id }) => [id, titleOf(question, id)])}
        chosen={vetoes}
        toggle={(id) => change({ vetoes: toggled(vetoes, id) })}
        disabled={entry.a === '' ? ids : approved}
      />
    </fieldset>
  );
}

/** Shows a review of each option, for experts. */
export function OptionReviews({
  question,
  entry,
  change,
}: {
  question: OptionTally;
  entry: Entry;
  change: (values: Partial<Entry>) => void;
}) {
  const reviews = entry.reviews ?? {};
  const put = (id: string, review: Verdict | '') => {
    const others = Object.entries(reviews).filter(([each]) => each !== id);
    change({ reviews: Object.fromEntries(review ? [...others, [id, review]] : others) });
  };
  return (
    <fieldset>
      <legend>
        {tx('Your review as an expert in {domain}', { domain: question.rule.experts?.domain })}
      </legend>
      {question.options.map(({ id }) => (
        <div key={id}>
          <p>
            <bdi>{titleOf(question, id)}</bdi>
          </p>
          <Choices
            name={`review-${question.question}/${id}`}
            label={t('Your review of {option}', { option: titleOf(question, id) })}
            choices={reviewOffers()}
            value={own(reviews, id) ?? ''}
            choose={(review) => put(id, review)}
          />
        </div>
      ))}
    </fieldset>
  );
}
