// The member's ballot in a poll: the form, the confirmation before signing, the state of sending,
// and the counted ballot.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type * as Api from '../lib/answers.d.ts';
import type { Problem } from '../lib/api.ts';
import { cast, dismiss, useCast, type Cast } from '../lib/cast.ts';
import { useDraft, type Entries, type Entry } from '../lib/draft.ts';
import {
  answersOf,
  answerWords,
  entriesOf,
  meansVeto,
  problemsOf,
  type Given,
  type Problems,
} from '../lib/entries.ts';
import { ordinal } from '../lib/numbers.ts';
import { own } from '../lib/own.ts';
import { useProblem } from '../lib/problem.ts';
import { prepare } from '../lib/sign.ts';
import { Time } from '../lib/time.tsx';
import { QuestionEffects, useLacksPlan } from './effects.tsx';
import { Failure } from './parts.tsx';
import { QuestionFields, VetoWarning } from './question.tsx';
import { ReceiptOf } from './receipt.tsx';

/** Returns true if a ballot with these answers cannot be changed later. */
function isFinal({ questions }: Api.Poll, answers: { q: string }[]) {
  const final = questions
    .filter(({ rule }) => rule.revote === 'final')
    .map(({ question }) => question);
  return answers.some(({ q }) => final.includes(q));
}

/**
 * Lists the answers of a ballot, with a warning for each question for which `isVeto` returns true.
 */
export function Answers({
  poll,
  answers,
  isVeto,
}: {
  poll: Api.Poll;
  answers: Given[];
  isVeto?: (question: Api.Tally) => boolean;
}) {
  return (
    <ul class="list answers">
      {poll.questions.map((question) => {
        const answer = answers.find(({ q }) => q === question.question);
        return (
          <li>
            <p class="row spread">
              <span>{question.title}</span>
              <strong>{answer ? answerWords(question, answer) : 'Not answered'}</strong>
            </p>
            {answer?.why && <div class="reason">{answer.why}</div>}
            {isVeto?.(question) && <VetoWarning question={question} />}
          </li>
        );
      })}
    </ul>
  );
}

/** Shows the ballot before the member signs it. */
function Check({
  poll,
  voter,
  entries,
  back,
}: {
  poll: Api.Poll;
  voter: Api.Voter;
  entries: Entries;
  back: () => void;
}) {
  const { member } = voter;
  const heading = useRef<HTMLHeadingElement>(null);
  const [problem, setProblem] = useProblem();
  const [busy, setBusy] = useState(false);
  // Focus in a layout effect. An ordinary effect runs later, and could take the focus from a button
  // that the reader has just chosen.
  useLayoutEffect(() => heading.current?.focus(), []);
  const answers = answersOf(poll.questions, entries);
  const send = async () => {
    setBusy(true);
    setProblem(null);
    try {
      await cast({ member, poll: poll.id, title: poll.title, entries }, answers);
    } catch (error) {
      setProblem(error);
      setBusy(false);
    }
  };
  return (
    <>
      <h3 tabindex={-1} ref={heading}>
        This is what you sign
      </h3>
      <Answers
        poll={poll}
        answers={answers}
        isVeto={(question) => meansVeto(question, voter, entries[question.question])}
      />
      {poll.questions.map((question) => (
        <QuestionEffects question={question} showsPlan={false} />
      ))}
      <p>
        You sign as <strong>{member}</strong>. Everybody who can read this poll sees your answers
        and reasons.
        {isFinal(poll, answers) ? (
          <>
            {' '}
            <strong>You cannot change them afterwards.</strong>
          </>
        ) : (
          ' You can change them until the poll closes.'
        )}
      </p>
      {problem && (
        <>
          <Failure problem={problem} />
          <p>
            Your vote was not sent. Your answers stay in this browser, so you can try again later.
          </p>
        </>
      )}
      <p class="row">
        <button class="main" disabled={busy} onClick={send}>
          Sign and send
        </button>
        <button disabled={busy} onClick={back}>
          Back
        </button>
      </p>
    </>
  );
}

/** Moves the focus to the first field that is wrong. */
function focusWrong(form: HTMLElement | null) {
  const wrong =
    form?.querySelector<HTMLElement>('[aria-invalid="true"]') ??
    form
      ?.querySelector('.wrong')
      ?.closest('fieldset')
      ?.querySelector<HTMLElement>('.ranking button');
  const field =
    wrong?.querySelector<HTMLElement>(':checked') ?? wrong?.querySelector('input') ?? wrong;
  field?.focus();
}

function Form({
  poll,
  voter,
  ballot,
  entries,
  change,
  done,
  cancel,
  refusal,
}: {
  poll: Api.Poll;
  voter: Api.Voter;
  ballot: Api.Ballot | null;
  entries: Entries;
  change: (entries: Entries) => boolean;
  done: () => void;
  cancel: () => void;
  refusal?: Problem;
}) {
  const form = useRef<HTMLFormElement>(null);
  const refused = refusal?.reply?.details?.question;
  const [problems, setProblems] = useState<Problems>(
    refused ? { [refused]: { a: refusal?.message } } : {},
  );
  const [isSaved, setIsSaved] = useState(true);
  const [failedChecks, setFailedChecks] = useState(0);
  const [first] = poll.questions; // the vote on an amendment has no other question
  const lacksPlan = useLacksPlan(first.proposal ?? '', first.proposal_revision, first.effects);
  const put = (id: string, values: Partial<Entry>) => {
    const next = { ...entries, [id]: { ...entries[id], ...values } };
    const left = problemsOf(poll.questions, next);
    setProblems((shown) =>
      Object.fromEntries(Object.entries(left).filter(([question]) => own(shown, question))),
    );
    setIsSaved(change(next));
  };
  const check = (event: Event) => {
    event.preventDefault();
    if (lacksPlan) return;
    const found = problemsOf(poll.questions, entries);
    setProblems(found);
    if (Object.keys(found).length === 0) done();
    else setFailedChecks(failedChecks + 1);
  };
  useLayoutEffect(() => {
    if (failedChecks > 0) focusWrong(form.current);
  }, [failedChecks]);
  return (
    <form class="stack" ref={form} onSubmit={check} noValidate>
      {refusal && !refused && <Failure problem={refusal} />}
      {ballot && (
        <p class="note">
          You have voted <Time at={ballot.time} />. The new ballot replaces the whole old one.
        </p>
      )}
      {poll.questions.map((question) => (
        <QuestionFields
          key={question.question}
          question={question}
          voter={voter}
          isOnly={poll.questions.length === 1 && question.title === poll.title}
          entry={entries[question.question]}
          problem={own(problems, question.question)}
          change={(values) => put(question.question, values)}
        />
      ))}
      {!isSaved && (
        <p class="note warn">
          This browser cannot save your draft. It is lost if you close the page.
        </p>
      )}
      {isFinal(poll, answersOf(poll.questions, entries)) && (
        <p class="note warn">Your vote is final: you cannot change it after you have sent it.</p>
      )}
      <p class="row">
        <button class="main" type="submit" disabled={lacksPlan}>
          Continue
        </button>
        {ballot && (
          <button type="button" onClick={cancel}>
            Keep my present vote
          </button>
        )}
      </p>
    </form>
  );
}

function stateWords(sent: Cast | undefined) {
  if (sent?.problem?.code === 'fork') {
    return (
      'The cluster has lost or changed its history, so your ballot is held back ' +
      'until this is repaired. Keep your receipts, and tell the other members.'
    );
  }
  switch (sent?.state) {
    case 'sending':
      return 'Your ballot is on its way. It is not counted yet.';
    case 'waiting':
      return (
        'The cluster has not confirmed your ballot yet, so it is not known whether it counts. ' +
        'The same ballot is sent again until there is an answer. ' +
        'You can close this page: it goes on when you return.'
      );
    case 'counted':
      return 'Your vote is counted.';
    case 'refused':
      return 'Your ballot was refused and does not count.';
    default:
      return '';
  }
}

/**
 * Shows everything about the ballot of a member who is on the roll. `ballot` is the counted ballot,
 * or null.
 */
export function Ballot({
  poll,
  member,
  voter,
  ballot,
  reload,
}: {
  poll: Api.Poll;
  member: string;
  voter: Api.Voter;
  ballot: Api.Ballot | null;
  reload: () => void;
}) {
  const sent = useCast(member, poll.id);
  const [draft, setDraft] = useDraft(member, poll.id);
  const [isChecking, setIsChecking] = useState(false);
  useEffect(() => {
    if (sent?.state === 'counted') {
      setDraft(null);
      reload();
    }
    if (sent) setIsChecking(false);
  }, [sent?.state]);
  const blank = entriesOf(poll.questions);
  const entries = { ...blank, ...(draft ?? entriesOf(poll.questions, ballot)) };
  useEffect(() => {
    prepare().catch(() => {});
  }, []); // if `prepare` fails, `sign` calls it again
  const place = useRef<HTMLDivElement>(null);
  // Keeps the focus here after the focused button has disappeared.
  const stay = () => place.current?.focus();
  useLayoutEffect(() => {
    if (sent?.state === 'sending') stay();
  }, [sent]);
  const isSending = sent?.state === 'sending' || sent?.state === 'waiting';
  const words = stateWords(sent);
  const tone = { counted: 'good', refused: 'bad', waiting: 'warn', sending: '' }[
    sent?.state ?? 'sending'
  ];
  const change = (next: Entries | null) => {
    if (sent) dismiss(member, poll.id);
    return setDraft(next);
  };
  const turnTo = (next: Entries | null) => {
    change(next);
    stay();
  };
  const goBack = () => {
    setIsChecking(false);
    stay();
  };
  return (
    <div class="stack ballot" role="group" aria-label="Your ballot" tabindex={-1} ref={place}>
      <p role="status" class={words ? `note ${tone}` : 'hidden'}>
        {words}
      </p>
      {isSending ? (
        <Answers
          poll={poll}
          answers={answersOf(poll.questions, { ...blank, ...sent.pending.entries })}
        />
      ) : isChecking ? (
        <Check poll={poll} voter={voter} entries={entries} back={goBack} />
      ) : ballot && !draft ? (
        <>
          <Answers poll={poll} answers={ballot.answers} />
          <p class="quiet small">
            You voted <Time at={ballot.time} />
            {Number(ballot.ballot) > 1 &&
              `. It is your ${ordinal(ballot.ballot)} ballot here, and only this one counts`}
            .
          </p>
          <ReceiptOf poll={poll} ballot={ballot} />
          {isFinal(poll, ballot.answers) ? (
            <p>Your vote is final: this poll takes one ballot from each member.</p>
          ) : (
            <p>
              <button onClick={() => turnTo(entriesOf(poll.questions, ballot))}>
                Change my vote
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
          done={() => setIsChecking(true)}
          cancel={() => turnTo(null)}
          refusal={sent?.state === 'refused' ? sent.problem : undefined}
        />
      )}
    </div>
  );
}
