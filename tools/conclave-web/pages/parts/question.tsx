// A question of a poll: what it is about, and the fields in which a voter answers it.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import type { Chosen, Entry } from '../lib/draft.ts';
import {
  hasVeto,
  leastBytes,
  mayReview,
  mayVeto,
  meansVeto,
  BYTES_MAX,
  mostBytes,
} from '../lib/entries.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { wordIn } from '../lib/option_entries.ts';
import { hasOptions } from '../lib/options.ts';
import { AmendedBy } from './amended.tsx';
import { Choices, Tick, type Offer } from './choices.tsx';
import { QuestionEffects } from './effects.tsx';
import { lazy } from './lazy.tsx';
import { DecisionLink, ProposalLink } from './links.tsx';
import { Listed } from './listed.tsx';
import { Markdown } from './markdown.tsx';
import { OptionFields, OptionReviews, OptionVetoes, reviewOffers } from './option_fields.tsx';
import { Field, Loaded } from './parts.tsx';
import { Face, Name } from './person.tsx';

/** A longer text is folded, because it would push the ballot off the screen of a phone. */
const UNFOLDED_MAX = 500;

const Documents = lazy(async () => (await import('./markdown_tree.ts')).Documents);

/** Shows the proposal of a question, in the revision under vote. */
function ProposalOf({ id, revision, isWhole }: { id: string; revision: string; isWhole: boolean }) {
  const proposal = useAnswer('proposals/{id}', { id, revision });
  return (
    <Loaded from={proposal}>
      {(found) => {
        const { body, author } = found;
        const name = <Name id={author} />;
        const text = body && <Markdown text={body} level={isWhole ? 3 : 2} isProse />;
        return (
          <div class="stack tight">
            <AmendedBy proposal={found} />
            {isWhole || (body ?? '').length <= UNFOLDED_MAX ? (
              text
            ) : (
              <>
                <details>
                  <summary>{t('Read the proposal')}</summary>
                  {text}
                </details>
                {body?.includes('sha256:') && <Documents text={body} />}
              </>
            )}
            <div class="row">
              {author && <Face id={author} size="s" />}
              <p class="small">
                {author && (
                  <>
                    {found.imported
                      ? tx('Imported by {name}', { name })
                      : tx('Proposed by {name}', { name })}{' '}
                    ·{' '}
                  </>
                )}
                <a href={`/${pathOf('proposals', id)}`}>{t('Its history and discussion')}</a>
              </p>
            </div>
          </div>
        );
      }}
    </Loaded>
  );
}

/** Offers the proposal of an option. Its text is loaded when the reader unfolds it. */
function OptionProposal({ id, option }: { id: string; option: Api.Option }) {
  const [open, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <span>
          {option.member
            ? tx('Read the nomination of {name}', { name: <Name id={option.member} /> })
            : tx('Read the proposal “{title}”', { title: option.title })}
        </span>
      </summary>
      {open && <ProposalOf id={id} revision={option.proposal_revision} isWhole />}
    </details>
  );
}

/** Offers the proposals of all options. Nominations are folded, because most have no text. */
function OptionProposals({ question: { options = [], seats } }: { question: Api.Tally }) {
  const proposals = options.map(
    (option) =>
      option.proposal && <OptionProposal key={option.id} id={option.proposal} option={option} />,
  );
  if (!options.some(({ member, proposal }) => member && proposal)) return <>{proposals}</>;
  return (
    <>
      <p>{t('Seats that this vote can fill: {number}', { number: Number(seats ?? 1) })}</p>
      <details>
        <summary>{t('Read the nominations')}</summary>
        {proposals}
      </details>
    </>
  );
}

/** Shows the proposals and the effects of a question. `isWhole` unfolds a long text. */
export function AboutQuestion({
  question,
  isWhole = false,
}: {
  question: Api.Tally;
  isWhole?: boolean;
}) {
  const { proposal, options = [], supersedes, replaces } = question;
  return (
    <>
      {proposal && (options.length === 0 || question.chosen) && (
        <ProposalOf id={proposal} revision={question.proposal_revision} isWhole={isWhole} />
      )}
      <OptionProposals question={question} />
      <QuestionEffects question={question} />
      {supersedes && (
        <p>
          {tx('If it passes, it replaces the decision {decision}.', {
            decision: <DecisionLink id={supersedes} />,
          })}
        </p>
      )}
      {replaces.length > 0 && (
        <p>
          {tx('If it passes, it replaces {proposals}.', {
            proposals: (
              <Listed
                items={replaces.map((id) => (
                  <ProposalLink id={id} />
                ))}
              />
            ),
          })}
        </p>
      )}
    </>
  );
}

/** Tells a voter that their answer is a veto. */
export const VetoWarning = ({ question }: { question: Api.Tally }) => (
  <p class="note warn">{question.words?.veto_warning}</p>
);

const BUTTONS_MAX = 11;

type AnswerProps = {
  name: string;
  rule: Api.PolicyMap;
  value: string;
  choose: (value: string) => void;
  wrong?: string;
};

/** Shows the input for a score: radio buttons, or a number field for long scales. */
function Score({ rule, ...props }: AnswerProps) {
  const { name, value, choose, wrong } = props;
  const [min, max] = [Number(rule.min), Number(rule.max)];
  if (max - min < BUTTONS_MAX) {
    const scores = Array.from({ length: max - min + 1 }, (_, i): Offer => [
      String(min + i),
      (min + i).toLocaleString(locale),
    ]);
    return (
      <>
        <p class="soft">{t('{min} is the lowest score, and {max} the highest.', { min, max })}</p>
        <Choices {...props} label={t('Score')} choices={[...scores, ['abstain', t('Abstain')]]} />
      </>
    );
  }
  return (
    <>
      <div class="field score">
        <label for={`${name}-score`}>{t('Score from {min} to {max}', { min, max })}</label>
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
      <Tick isOn={value === 'abstain'} change={(isOn) => choose(isOn ? 'abstain' : '')}>
        {t('Abstain')}
      </Tick>
    </>
  );
}

const YesOrNo = (props: AnswerProps) => (
  <Choices
    {...props}
    label={t('Your answer')}
    choices={[
      ['yes', t('Yes'), t('I agree')],
      ['no', t('No'), t('I disagree')],
      ['abstain', t('Abstain'), t('I take no side')],
    ]}
  />
);

type EntryProps = {
  question: Api.Tally;
  voter: Api.Voter;
  entry: Entry;
  change: (values: Partial<Entry>) => void;
};

function reasonHelp(question: Api.Tally, entry: Entry) {
  const [least, most] = [leastBytes(question, entry), mostBytes(question)];
  const { mode, sections } = question.rule.rationale;
  return [
    least > 0 &&
      t(
        { one: 'At least {count} character.', other: 'At least {count} characters.' },
        { count: least },
      ),
    most < BYTES_MAX &&
      t(
        { one: 'At most {count} character.', other: 'At most {count} characters.' },
        { count: most },
      ),
    mode !== 'none' && sections.length > 0 && t('Write below each heading, and keep the headings.'),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Shows the field for a reason. It is folded unless the answer needs one. */
function ReasonField({ question, voter, entry, change, wrong }: EntryProps & { wrong?: string }) {
  const [hasBegun] = useState(entry.why !== '');
  const { mode } = question.rule.rationale;
  const isVeto = meansVeto(question, voter, entry);
  const isRequired = mode === 'required' || hasVeto(question, entry);
  if (mode === 'none' && !isVeto) return null;
  const field = (
    <Field
      label={isRequired ? t('Your reason') : t('Your reason (optional)')}
      help={reasonHelp(question, entry)}
      wrong={wrong}
    >
      {(attributes) => (
        <textarea
          {...attributes}
          dir="auto"
          value={entry.why}
          onInput={(event) => change({ why: event.currentTarget.value })}
        />
      )}
    </Field>
  );
  return isRequired || isVeto ? (
    field
  ) : (
    <details open={hasBegun || Boolean(wrong) || entry.why !== '' || undefined}>
      <summary>{t('Add a reason')}</summary>
      {field}
    </details>
  );
}

/** Shows the veto and the review, to members who may veto or review. */
function Gates({ question, voter, entry, change }: EntryProps) {
  const [vetoes, reviews] = [mayVeto(question, voter), mayReview(question, voter)];
  if (hasOptions(question))
    return (
      <>
        {vetoes && <OptionVetoes question={question} entry={entry} change={change} />}
        {reviews && <OptionReviews question={question} entry={entry} change={change} />}
      </>
    );
  const domain = question.rule.experts?.domain;
  return (
    <>
      {vetoes && (
        <Tick
          isOn={hasVeto(question, entry)}
          disabled={entry.a === '' || entry.a === 'yes'}
          change={(veto) => change({ veto })}
        >
          {t('Veto it, which needs a reason and cannot go with a yes')}
        </Tick>
      )}
      {reviews && (
        <fieldset>
          <legend>{tx('Your review as an expert in {domain}', { domain })}</legend>
          <Choices
            name={`review-${question.question}`}
            label={t('Your review')}
            choices={reviewOffers()}
            value={entry.review}
            choose={(review) => change({ review })}
          />
        </fieldset>
      )}
    </>
  );
}

/**
 * Shows the fields for one question. If `isOnly` is true, the page shows the question above the
 * ballot. `change` gets the changed values.
 */
export function QuestionFields({
  isOnly,
  problem = {},
  ...props
}: EntryProps & { isOnly: boolean; problem?: { a?: string; why?: string } }) {
  const { question, voter, entry, change } = props;
  const { rule } = question;
  // Ids have no slash, so the error of question "a" cannot get the name of the field for question
  // "a-wrong".
  const name = `answer-${question.question}/`;
  const shared = { name, choose: (a: Chosen) => change({ a }), wrong: problem.a };
  const Plain = rule.method === 'score' ? Score : YesOrNo;
  return (
    <div class="asked">
      <fieldset>
        <legend class={isOnly ? 'hidden' : ''}>
          <bdi>{question.title}</bdi>
        </legend>
        {!isOnly && <AboutQuestion question={question} />}
        {voter.elector &&
          (hasOptions(question) ? (
            <OptionFields {...shared} question={question} value={entry.a} />
          ) : (
            <Plain {...shared} rule={rule} value={wordIn(entry.a)} />
          ))}
        <Gates {...props} />
        <div role="status">
          {meansVeto(question, voter, entry) && <VetoWarning question={question} />}
        </div>
        {problem.a && (
          <p class="wrong" id={`${name}-wrong`}>
            {problem.a}
          </p>
        )}
        <ReasonField {...props} wrong={problem.why} />
      </fieldset>
    </div>
  );
}
