// The fields in which a voter answers a question with several options: boxes, scores, or a ranking;
// vetoes and reviews of single options.
import type { Chosen, Entry, Verdict } from '../lib/draft.ts';
import { approvedIn, choicesOf, rankingIn, scoresIn, vetoesOf } from '../lib/option_entries.ts';
import { NONE, type OptionTally } from '../lib/options.ts';
import { own } from '../lib/own.ts';
import { Checkboxes, Choices } from './choices.tsx';
import { Ranking } from './ranking.tsx';

/** The props of the answer fields. `choose` is called with each new answer. */
type FieldProps = {
  question: OptionTally;
  name: string;
  value: Chosen;
  choose: (a: Chosen) => void;
  wrong?: string;
};

const pairsOf = (options: { id: string; title: string }[]): [string, string][] =>
  options.map(({ id, title }) => [id, title]);

function Approval({ question, name, value, choose, wrong }: FieldProps) {
  const { most } = question.rule;
  const choices = pairsOf([...choicesOf(question), { id: 'abstain', title: 'Abstain' }]);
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
        <p class="help">Choose one.</p>
        <Choices
          name={name}
          label="Your answer"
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
      <p class="help">
        Choose{' '}
        {most ? `up to ${most} options that you agree with` : 'every option that you agree with'}.
        All your choices count the same.
      </p>
      <Checkboxes
        name={name}
        label="Your answer"
        choices={choices}
        chosen={chosen}
        toggle={toggle}
        wrong={wrong}
      />
    </>
  );
}

const Abstain = ({ isOn, change }: { isOn: boolean; change: (isOn: boolean) => void }) => (
  <label class="choice">
    <input type="checkbox" checked={isOn} onChange={() => change(!isOn)} />
    Abstain
  </label>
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
      <p class="help">
        Give each option a score from {min} (worst) to {max} (best).
      </p>
      <div class="scores">
        {question.options.map(({ id, title }) => (
          <div class="row spread" key={id}>
            <label for={`${name}${id}`}>{title}</label>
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
      <Abstain isOn={value === 'abstain'} change={(isOn) => choose(isOn ? 'abstain' : '')} />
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
    <Abstain isOn={value === 'abstain'} change={(isOn) => choose(isOn ? 'abstain' : '')} />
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
  const toggle = (id: string) =>
    change({
      vetoes: vetoes.includes(id) ? vetoes.filter((each) => each !== id) : [...vetoes, id],
    });
  return (
    <fieldset>
      <legend>Options that you veto</legend>
      <p class="help">
        A veto needs a reason.
        {question.method === 'approval' ? ' You cannot veto what you have chosen above.' : ''} It
        never makes another option win.
      </p>
      <Checkboxes
        name={`veto-${question.question}`}
        label="Options that you veto"
        choices={pairsOf(question.options)}
        chosen={vetoes}
        toggle={toggle}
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
      <legend>Your reviews as an expert for "{question.rule.experts?.domain}"</legend>
      {question.options.map(({ id, title }) => (
        <div key={id}>
          <p>{title}</p>
          <Choices
            name={`review-${question.question}/${id}`}
            label={`Your review of ${title}`}
            choices={[
              ['approve', 'Approve'],
              ['object', 'Object'],
              ['', 'No review'],
            ]}
            value={own(reviews, id) ?? ''}
            choose={(review) => put(id, review)}
          />
        </div>
      ))}
    </fieldset>
  );
}
