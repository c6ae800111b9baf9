// The member's ballot in a poll: the form, the review before signing, the state of sending, and the
// counted ballot. A ballot that fits on its button is cast without a review.
import type * as Api from 'conclave-client/answers.ts';
import type { Problem } from 'conclave-client/problem.ts';
import { isOutdated } from 'conclave-client/revote.ts';
import { prepare } from 'conclave-client/sign.ts';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { gateway } from '../lib/api.ts';
import { cast, dismiss, useCast, type Cast } from '../lib/cast.ts';
import { useDraft, type Entries, type Entry } from '../lib/draft.ts';
import {
  answersOf,
  buttonWords,
  entriesOf,
  isFinal,
  mayReplace,
  meansVeto,
  problemsOf,
  type Problems,
} from '../lib/entries.ts';
import { handTo } from '../lib/guests.ts';
import { t, tx } from '../lib/language.tsx';
import { own } from '../lib/own.ts';
import { isSecondRound } from '../lib/phase.ts';
import { useProblem } from '../lib/problem.ts';
import { useConstitution } from '../lib/reader.ts';
import { isBorrowed } from '../lib/storage.ts';
import { dateTime } from '../lib/time.tsx';
import { Answers } from './answer.tsx';
import { QuestionEffects, useLacksPlans } from './effects.tsx';
import { HiddenAnswers } from './hidden_lazy.tsx';
import { Icon } from './icon.tsx';
import { lazy } from './lazy.tsx';
import { Listed } from './listed.tsx';
import { Action, Failure } from './parts.tsx';
import { Name } from './person.tsx';
import { QuestionFields, VetoWarning } from './question.tsx';
import { ReceiptOf } from './receipt.tsx';

/** `ballot` is the one that counts, or null. */
type Props = { poll: Api.Poll; voter: Api.Voter; entries: Entries; ballot: Api.Ballot | null };

const TrusteeCheck = lazy(async () => (await import('./trustee_check.tsx')).TrusteeCheck);

/** Shows the answers of the member's own ballot, or says why it cannot. */
export const OwnAnswers = ({ poll, ballot }: { poll: Api.Poll; ballot: Api.Ballot }) =>
  poll.hidden ? (
    <HiddenAnswers poll={poll} ballot={ballot} />
  ) : (
    <Answers poll={poll} answers={ballot.answers} />
  );

/** Says whether the vote binds, and for whom else it counts. A straw poll has its own note. */
export function Terms({
  poll,
  voter,
  isCast,
}: {
  poll: Api.Poll;
  voter: Api.Voter;
  isCast?: boolean;
}) {
  const { represents = [], represents_more: hasMore } = voter;
  const names = (
    <Listed
      items={represents.map((id) => (
        <Name id={id} />
      ))}
    />
  );
  const mayCountForMore = hasMore ?? (represents.length > 0 && Number(poll.delegation?.steps) > 1);
  // The built-in policies for quick questions have no version, and adopt nothing.
  const binds =
    !isCast && !poll.straw && poll.questions.some((each) => each.policy_version !== '0');
  if (!binds && represents.length === 0) return null;
  return (
    <p class="small">
      {binds && <b>{t('This vote is binding.')}</b>}{' '}
      {represents.length > 0 &&
        tx('Your vote also counts for {names}, unless they vote themselves.', { names })}{' '}
      {mayCountForMore && t('It may count for other members too.')}
    </p>
  );
}

/** Says who will see the voter's answer. Until that is known, it assumes the wider audience. */
function Audience({ poll: { hidden, words, about } }: { poll: Api.Poll }) {
  const isClosed = useConstitution().value?.reads === 'members';
  const concerned =
    about &&
    hidden?.mode !== 'secret' &&
    tx('{name}, whom this vote is about, will be able to read it too.', {
      name: <Name id={about} />,
    });
  if (hidden)
    return (
      <p class="audience small">
        <Icon name="lock" />
        <span>
          <b>{hidden.mode === 'secret' ? t('This vote is secret.') : t('This vote is sealed.')}</b>{' '}
          {words?.secrecy} {concerned}{' '}
          {t('You also trust this website, because it serves the code that hides your answer.')}
        </span>
      </p>
    );
  return (
    <p class="audience small">
      <Icon name="eye" />
      <span>
        <b>{t('This vote is not secret.')}</b> {words?.secrecy}{' '}
        {isClosed
          ? t('Members and applicants see your name with your answer.')
          : t('Anybody who visits this site sees your name with your answer.')}{' '}
        {concerned}
      </span>
    </p>
  );
}

/** Returns a function that signs and sends the ballot, and the notice if signing fails. */
function useSigning({ poll, voter: { member }, entries, ballot }: Props) {
  const [problem, setProblem] = useProblem();
  const [isBusy, setIsBusy] = useState(false);
  const sign = async () => {
    setIsBusy(true);
    setProblem(null);
    await cast(poll, member, entries, ballot).catch(setProblem);
    setIsBusy(false);
  };
  const failure = problem && (
    <>
      <Failure problem={problem} />
      <p>{t('Your vote was not sent. Your answers stay in this browser, so you can try again.')}</p>
    </>
  );
  return { sign, isBusy, failure };
}

const Voter = ({ voter }: { voter: Api.Voter }) => (
  <div class="row small">
    <p>{tx('You vote as {name}.', { name: <Name id={voter.member} /> })}</p>
    {!isBorrowed() && (
      <Action kind="link" run={() => handTo('')}>
        {t('Not you?')}
      </Action>
    )}
  </div>
);

const FinalWarning = ({ poll, entries }: Props) =>
  isFinal(poll, answersOf(poll.questions, entries)) && (
    <p class="note warn">{t('Your vote is final. You cannot change it once you have cast it.')}</p>
  );

/** Shows the ballot before the member signs it. */
function Review({ back, ...props }: Props & { back: () => void }) {
  const { poll, voter, entries } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const { sign, isBusy, failure } = useSigning(props);
  // Focus in a layout effect. An ordinary effect runs later, and could take the focus from a button
  // that the reader has just chosen.
  useLayoutEffect(() => heading.current?.focus(), []);
  const below = (question: Api.Tally): ComponentChildren => (
    <>
      {meansVeto(question, voter, entries[question.question]) && (
        <VetoWarning question={question} />
      )}
      <QuestionEffects question={question} showsPlan={false} />
    </>
  );
  return (
    <>
      <h2 tabindex={-1} ref={heading}>
        {t('Is this your ballot?')}
      </h2>
      <Answers poll={poll} answers={answersOf(poll.questions, entries)} below={below} />
      <Voter voter={voter} />
      <Terms poll={poll} voter={voter} />
      <Audience poll={poll} />
      <FinalWarning {...props} />
      {failure}
      {/* The second click of a double click on "Review my ballot" must not cast it. */}
      <button class="main big" disabled={isBusy} onClick={({ detail }) => detail < 2 && sign()}>
        {t('Cast my vote')}
      </button>
      <button disabled={isBusy} onClick={back}>
        {t('Change my answers')}
      </button>
    </>
  );
}

/** Moves the focus to the first field that is wrong. */
function focusWrong(form: HTMLElement | null) {
  const wrong =
    form?.querySelector<HTMLElement>('[aria-invalid="true"]') ??
    form?.querySelector('.wrong')?.closest('fieldset')?.querySelector<HTMLElement>('.rank');
  const field =
    wrong?.querySelector<HTMLElement>(':checked') ?? wrong?.querySelector('input') ?? wrong;
  field?.focus();
}

function Form({
  change,
  review,
  cancel,
  refusal,
  ...props
}: Props & {
  change: (entries: Entries) => boolean;
  review: () => void;
  cancel: () => void;
  refusal?: Problem;
}) {
  const { poll, voter, entries, ballot } = props;
  const { sign, isBusy, failure } = useSigning(props);
  const form = useRef<HTMLFormElement>(null);
  const refused = refusal?.reply?.details?.question;
  const [problems, setProblems] = useState<Problems>(
    refused ? { [refused]: { a: refusal?.message } } : {},
  );
  const [isSaved, setIsSaved] = useState(true);
  const [failedChecks, setFailedChecks] = useState(0);
  const [first] = poll.questions; // the vote on an amendment has no other question
  const lacksPlan = useLacksPlans(first);
  const put = (id: string, values: Partial<Entry>) => {
    const next = { ...entries, [id]: { ...entries[id], ...values } };
    const left = problemsOf(poll, next);
    setProblems((shown) =>
      Object.fromEntries(Object.entries(left).filter(([question]) => own(shown, question))),
    );
    setIsSaved(change(next));
  };
  const answer = buttonWords(poll.questions, voter, entries);
  const isBlank = answersOf(poll.questions, entries).length === 0;
  const check = (event: Event) => {
    event.preventDefault();
    if (lacksPlan || isBusy) return;
    const found = problemsOf(poll, entries);
    setProblems(found);
    if (Object.keys(found).length > 0) setFailedChecks(failedChecks + 1);
    else if (answer === null) review();
    else sign();
  };
  useLayoutEffect(() => {
    if (failedChecks > 0) focusWrong(form.current);
  }, [failedChecks]);
  // Browsers save fields to restore a session, and some send texts away to check their spelling.
  const discreet = poll.hidden && { autocomplete: 'off', spellcheck: false };
  return (
    <form class="stack" ref={form} onSubmit={check} noValidate {...discreet}>
      {refusal && !refused && <Failure problem={refusal} />}
      <Terms poll={poll} voter={voter} />
      <Audience poll={poll} />
      {poll.questions.map((question) => (
        <QuestionFields
          key={question.question}
          question={question}
          voter={voter}
          isOnly={poll.questions.length === 1}
          entry={entries[question.question]}
          problem={own(problems, question.question)}
          change={(values) => put(question.question, values)}
        />
      ))}
      {!isSaved && (
        <p class="note warn">
          {t('This browser cannot save your draft. It is lost if you close the page.')}
        </p>
      )}
      <FinalWarning {...props} />
      {failure}
      <button class="main big" type="submit" disabled={lacksPlan} aria-busy={isBusy}>
        <span>
          {answer !== null
            ? tx('Cast my vote: {answer}', { answer })
            : isBlank
              ? t('Choose an answer')
              : t('Review my ballot')}
        </span>
      </button>
      <Voter voter={voter} />
      {ballot && (
        <>
          <p class="small">{t('This replaces the whole ballot that you have cast.')}</p>
          <button type="button" onClick={cancel}>
            {t('Keep my present vote')}
          </button>
        </>
      )}
    </form>
  );
}

function stateWords({ hidden }: Api.Poll, sent: Cast | undefined) {
  if (sent?.state === 'encrypting')
    return hidden?.phase === 'preparing'
      ? [t('Your ballot is sent as soon as the trustees are ready. Keep this page open.')]
      : [t('Your answer is being locked. Keep this page open.')];
  if (sent?.pending.command === '') return [t('Your vote was not sent.')];
  if (sent?.problem?.code === 'fork')
    return [
      t('The servers have lost or changed their history, so your ballot is held back.'),
      t('Keep your receipts, and tell the other members.'),
    ];
  if (sent?.state === 'waiting')
    return [
      t('Your ballot is not confirmed yet, so we do not know whether it counts.'),
      isBorrowed()
        ? t('This page keeps sending it. Keep it open.')
        : t('This page keeps sending it. If you close the page, it goes on when you return.'),
    ];
  if (sent?.state === 'refused' && isOutdated(sent.problem))
    return [
      t(
        'The ballot that waited here does not count, because you have voted since. This one counts:',
      ),
    ];
  if (sent?.state === 'refused') return [t('Your ballot was refused and does not count.')];
  return sent ? [t('Your ballot is on its way. It is not counted yet.')] : [];
}

/** Says when the member voted, and offers the receipt of their latest ballot. */
export const Counted = ({ poll, ballot }: { poll: Api.Poll; ballot: Api.Ballot }) => (
  <div class="stack tight">
    <p class="small">
      {t('You voted on {time}.', { time: dateTime(Number((ballot.revision ?? ballot).time)) })}{' '}
      {Number(ballot.ballot) > 1 &&
        !ballot.revision &&
        t(
          {
            one: 'This replaced your {count} earlier ballot.',
            other: 'This replaced your {count} earlier ballots.',
          },
          { count: Number(ballot.ballot) - 1 },
        )}
    </p>
    <ReceiptOf poll={poll} ballot={{ ...ballot, ...ballot.revision }} />
  </div>
);

/**
 * Shows everything about the ballot of a member who is on the roll. `ballot` is the counted ballot,
 * or null.
 */
export function Ballot({
  poll,
  voter,
  ballot,
}: {
  poll: Api.Poll;
  voter: Api.Voter;
  ballot: Api.Ballot | null;
}) {
  const { member } = voter;
  const sent = useCast(member, poll.id);
  const [draft, setDraft] = useDraft(member, poll);
  const [isReviewing, setIsReviewing] = useState(false);
  const blank = entriesOf(poll.questions);
  const entries = { ...blank, ...(draft ?? entriesOf(poll.questions, ballot)) };
  useEffect(() => {
    prepare(gateway).catch(() => {});
  }, []); // if `prepare` fails, `sign` calls it again
  const place = useRef<HTMLDivElement>(null);
  // Keeps the focus here after the focused button has disappeared.
  const stay = () => place.current?.focus();
  useLayoutEffect(() => {
    if (sent?.state === 'sending' || sent?.state === 'encrypting') stay();
    if (sent) setIsReviewing(false);
  }, [sent?.state]);
  const words = stateWords(poll, sent).join(' ');
  const isLocking =
    sent?.state === 'encrypting' && poll.hidden?.mode === 'secret' && poll.hidden.phase === 'open';
  const tone = sent?.state === 'refused' ? 'bad' : sent?.state === 'waiting' ? 'warn' : '';
  const change = (next: Entries | null) => {
    if (sent) dismiss(member, poll.id);
    return setDraft(next);
  };
  const turnTo = (next: Entries | null) => {
    change(next);
    stay();
  };
  const goBack = () => {
    setIsReviewing(false);
    stay();
  };
  return (
    <div
      class="card up stack ballot"
      role="group"
      aria-label={t('Your ballot')}
      tabindex={-1}
      ref={place}
    >
      <p id="ballot-state" role="status" class={words ? `note ${tone}` : 'hidden'}>
        {words}
      </p>
      {isLocking && <progress value={sent.fraction} aria-labelledby="ballot-state" />}
      {poll.hidden?.phase === 'open' && <TrusteeCheck poll={poll} />}
      {sent && sent.state !== 'refused' ? (
        sent.pending.entries && (
          <Answers
            poll={poll}
            answers={answersOf(poll.questions, { ...blank, ...sent.pending.entries })}
          />
        )
      ) : isReviewing ? (
        <Review poll={poll} voter={voter} entries={entries} ballot={ballot} back={goBack} />
      ) : ballot && (!draft || isOutdated(sent?.problem)) ? (
        <>
          <h2>{t('Your vote')}</h2>
          <OwnAnswers poll={poll} ballot={ballot} />
          {isSecondRound(poll) && !ballot.revision && (
            <p>{t('This was your first answer. It counts unless you change it.')}</p>
          )}
          <Terms poll={poll} voter={voter} isCast />
          <Counted poll={poll} ballot={ballot} />
          {!mayReplace(poll, ballot) ? (
            <p>{t('Your vote is final.')}</p>
          ) : (
            <p>
              <button onClick={() => turnTo(entriesOf(poll.questions, ballot))}>
                {t('Change my vote')}
              </button>
            </p>
          )}
        </>
      ) : (
        <Form
          poll={poll}
          voter={voter}
          ballot={ballot}
          entries={entries}
          change={change}
          review={() => setIsReviewing(true)}
          cancel={() => turnTo(null)}
          refusal={sent?.problem?.code === 'trustees_changed' ? undefined : sent?.problem}
        />
      )}
    </div>
  );
}
