// A question of a poll: its proposal and rule, and the fields in which a voter answers it.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { Chosen, Entry } from '../lib/draft.ts';
import { hasVeto, leastBytes, mayReview, mayVeto, meansVeto, mostBytes } from '../lib/entries.ts';
import { wordIn } from '../lib/option_entries.ts';
import { hasOptions } from '../lib/options.ts';
import { Choices } from './choices.tsx';
import { QuestionEffects } from './effects.tsx';
import { Markdown } from './markdown.tsx';
import { OptionFields, OptionReviews, OptionVetoes } from './option_fields.tsx';
import { Loaded } from './parts.tsx';
import { RuleOf } from './tally.tsx';

/**
 * Shows the proposal of a question or an option, in the revision under vote. The text is loaded
 * when the reader unfolds it. `title` is the option's title.
 */
function ProposalOf({ id, revision, title }: { id: string; revision: string; title?: string }) {
  const [open, setOpen] = useState(false);
  const proposal = useAnswer(open ? 'proposals/{id}' : null, { id, revision });

  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Read the proposal{title && ` “${title}”`}</summary>
      {open && (
        <Loaded from={proposal}>
          {({ body }) => <Markdown text={body || 'It has no text.'} level={4} />}
        </Loaded>
      )}
      <p>
        <a href={`/${pathOf('proposals', id)}`}>Proposal {id} with its history and discussion</a>
      </p>
    </details>
  );
}

/** Shows the proposal and the rule of a question. */
export function AboutQuestion({ question }: { question: Api.Tally }) {
  const { proposal, options = [], supersedes, replaces } = question;
  return (
    <>
      <QuestionEffects question={question} />
      {proposal && <ProposalOf id={proposal} revision={question.proposal_revision} />}
      {options.map(
        (option) =>
          option.proposal && (
            <ProposalOf
              key={option.id}
              id={option.proposal}
              revision={option.proposal_revision}
              title={option.title}
            />
          ),
      )}
      {supersedes && (
        <p>
          If it passes, it supersedes{' '}
          <a href={`/${pathOf('decisions', ...supersedes.split('/'))}`}>an earlier decision</a>.
        </p>
      )}
      {replaces.length > 0 && (
        <p>
          If it passes, it replaces{' '}
          {replaces.map((id, i) => (
            <>
              {i > 0 && ', '}
              <a href={`/${pathOf('proposals', id)}`}>{id}</a>
            </>
          ))}
          .
        </p>
      )}
      <RuleOf tally={question} />
    </>
  );
}

/** Tells a voter that their answer is a veto. */
export const VetoWarning = ({ question }: { question: Api.Tally }) => (
  <p class="note warn">{question.words?.veto_warning}</p>
);

const MOST_BUTTONS = 11;

/** Shows the input for a score: radio buttons, or a number field for long scales. */
function Score({
  name,
  rule,
  value,
  choose,
  wrong,
}: {
  name: string;
  rule: Api.PolicyMap;
  value: string;
  choose: (value: string) => void;
  wrong?: string;
}) {
  const [min, max] = [Number(rule.min), Number(rule.max)];
  if (max - min < MOST_BUTTONS) {
    const scores = Array.from({ length: max - min + 1 }, (_, i): [string, string] => [
      String(min + i),
      String(min + i),
    ]);
    return (
      <>
        <p class="help">
          {min} is the lowest score, {max} the highest.
        </p>
        <Choices
          name={name}
          label="Score"
          choices={[...scores, ['abstain', 'Abstain']]}
          value={value}
          choose={choose}
          wrong={wrong}
        />
      </>
    );
  }

  return (
    <>
      <div class="field score">
        <label for={`${name}-score`}>
          Score from {min} to {max}
        </label>
        <input
          id={`${name}-score`}
          inputmode="numeric"
          autocomplete="off"
          value={value === 'abstain' ? '' : value}
          onInput={(event) => choose(event.currentTarget.value.trim())}
          aria-describedby={wrong ? `${name}-wrong` : undefined}
          aria-invalid={Boolean(wrong)}
        />
      </div>
      <label class="choice">
        <input
          type="checkbox"
          checked={value === 'abstain'}
          onChange={() => choose(value === 'abstain' ? '' : 'abstain')}
        />
        Abstain
      </label>
    </>
  );
}

function reasonHelp(question: Api.Tally, entry: Entry) {
  const [least, most] = [leastBytes(question, entry), mostBytes(question)];
  const { mode, sections } = question.rule.rationale;
  const length =
    least > 0
      ? `At least ${least} characters${most < 8192 ? `, at most ${most}` : ''}.`
      : most < 8192
        ? `At most ${most} characters.`
        : '';
  const headings =
    mode !== 'none' && sections.length > 0
      ? 'Write below each heading, and keep the headings.'
      : '';
  return [length, headings].filter(Boolean).join(' ');
}

/**
 * Shows the veto and the review of a question without options, to members who may veto or review.
 */
const Gates = ({
  question,
  voter,
  entry,
  change,
}: {
  question: Api.Tally;
  voter: Api.Voter;
  entry: Entry;
  change: (values: Partial<Entry>) => void;
}) => (
  <>
    {mayVeto(question, voter) && (
      <label class="choice">
        <input
          type="checkbox"
          checked={hasVeto(question, entry)}
          disabled={entry.a === '' || entry.a === 'yes'}
          onChange={() => change({ veto: !entry.veto })}
        />
        Veto it, which needs a reason and cannot go with a yes
      </label>
    )}
    {mayReview(question, voter) && (
      <fieldset>
        <legend>Your review as an expert for "{question.rule.experts?.domain}"</legend>
        <Choices
          name={`review-${question.question}`}
          label="Your review"
          choices={[
            ['approve', 'Approve'],
            ['object', 'Object'],
            ['', 'No review'],
          ]}
          value={entry.review}
          choose={(review) => change({ review })}
        />
      </fieldset>
    )}
  </>
);

/**
 * Shows the fields for one question. If `isOnly` is true, the heading of the page already has the
 * question. `change` gets the changed values.
 */
export function QuestionFields({
  question,
  isOnly,
  voter,
  entry,
  change,
  problem = {},
}: {
  question: Api.Tally;
  isOnly: boolean;
  voter: Api.Voter;
  entry: Entry;
  change: (values: Partial<Entry>) => void;
  problem?: { a?: string; why?: string };
}) {
  const { rule } = question;
  // Ids have no slash, so the help for question "a" cannot get the name of the field for question
  // "a-help".
  const name = `answer-${question.question}/`;
  const reason = `reason-${question.question}/`;
  const required = rule.rationale.mode === 'required' || hasVeto(question, entry);
  const help = reasonHelp(question, entry);
  const isVeto = meansVeto(question, voter, entry);
  const choose = (a: Chosen) => change({ a });
  return (
    <div class="question">
      <fieldset>
        <legend class={isOnly ? 'hidden' : ''}>{question.title}</legend>
        <AboutQuestion question={question} />
        {voter.elector &&
          (hasOptions(question) ? (
            <OptionFields
              question={question}
              name={name}
              value={entry.a}
              choose={choose}
              wrong={problem.a}
            />
          ) : rule.method === 'score' ? (
            <Score
              name={name}
              rule={rule}
              value={wordIn(entry.a)}
              choose={choose}
              wrong={problem.a}
            />
          ) : (
            <Choices
              name={name}
              label="Your answer"
              choices={[
                ['yes', 'Yes'],
                ['no', 'No'],
                ['abstain', 'Abstain'],
              ]}
              value={wordIn(entry.a)}
              choose={choose}
              wrong={problem.a}
            />
          ))}
        {hasOptions(question) ? (
          <>
            {mayVeto(question, voter) && (
              <OptionVetoes question={question} entry={entry} change={change} />
            )}
            {mayReview(question, voter) && (
              <OptionReviews question={question} entry={entry} change={change} />
            )}
          </>
        ) : (
          <Gates question={question} voter={voter} entry={entry} change={change} />
        )}
        <div role="status">{isVeto && <VetoWarning question={question} />}</div>
        {problem.a && (
          <p class="wrong" id={`${name}-wrong`}>
            {problem.a}
          </p>
        )}
        {(rule.rationale.mode !== 'none' || isVeto) && (
          <div class="field">
            <label for={reason}>Your reason{required ? '' : ' (optional)'}</label>
            {help && (
              <p class="help" id={`${reason}-help`}>
                {help}
              </p>
            )}
            <textarea
              id={reason}
              value={entry.why}
              onInput={(event) => change({ why: event.currentTarget.value })}
              aria-describedby={
                [help && `${reason}-help`, problem.why && `${reason}-wrong`]
                  .filter(Boolean)
                  .join(' ') || undefined
              }
              aria-invalid={Boolean(problem.why)}
            />
            {problem.why && (
              <p class="wrong" id={`${reason}-wrong`}>
                {problem.why}
              </p>
            )}
          </div>
        )}
      </fieldset>
    </div>
  );
}
