// The member's ballot in a poll: the form, the confirmation before signing, the state of sending, and the counted ballot.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { cast, dismiss, useCast } from '../lib/cast.js';
import { useDraft } from '../lib/draft.js';
import { answersOf, answerWords, entriesOf, problemsOf } from '../lib/entries.js';
import { html } from '../lib/html.js';
import { own } from '../lib/own.js';
import { ordinal } from '../lib/rule.js';
import { prepare } from '../lib/sign.js';
import { Time } from '../lib/time.js';
import { Failure } from './parts.js';
import { QuestionFields } from './question.js';
import { ReceiptOf } from './receipt.js';

/** @typedef {import('../lib/draft.js').Entries} Entries */

/** Returns true if a ballot with these answers cannot be changed later. @param {any} poll @param {{q: string}[]} answers */
function isFinal({ questions }, answers) {
  const final = questions.filter((/** @type {any} */ { rule }) => rule.revote === 'final').map((/** @type {any} */ { question }) => question);
  return answers.some(({ q }) => final.includes(q));
}

/** Lists the answers of a ballot. @param {{poll: any, answers: any[]}} props */
export function Answers({ poll, answers }) {
  return html`<ul class="list answers">${poll.questions.map((/** @type {any} */ question) => {
    const answer = answers.find(({ q }) => q === question.question);
    return html`<li><p class="row spread"><span>${question.title}</span><strong>${answer ? answerWords(question, answer) : 'Not answered'}</strong></p>
      ${answer?.why && html`<div class="reason">${answer.why}</div>`}</li>`;
  })}</ul>`;
}

/** Shows the ballot before the member signs it. @param {{poll: any, member: string, entries: Entries, back: () => void}} props */
function Check({ poll, member, entries, back }) {
  const heading = useRef(/** @type {HTMLElement | null} */ (null));
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [busy, setBusy] = useState(false);
  useLayoutEffect(() => heading.current?.focus(), []); // at once: later it could take the focus from a button that was just chosen
  const answers = answersOf(poll.questions, entries);
  const send = async () => {
    setBusy(true);
    setProblem(null);
    try {
      await cast({ member, poll: poll.id, title: poll.title, entries }, answers);
    } catch (error) {
      setProblem(/** @type {Error} */ (error));
      setBusy(false);
    }
  };
  return html`<h3 tabindex="-1" ref=${heading}>This is what you sign</h3>
    <${Answers} poll=${poll} answers=${answers} />
    <p>You sign as <strong>${member}</strong>. Everybody who can read this poll sees your answers and reasons.
      ${isFinal(poll, answers) ? html` <strong>You cannot change them afterwards.</strong>` : ' You can change them until the poll closes.'}</p>
    ${problem && html`<${Failure} problem=${problem} /><p>Your vote was not sent. Your answers stay in this browser, so you can try again later.</p>`}
    <p class="row"><button class="main" disabled=${busy} onClick=${send}>Sign and send</button><button disabled=${busy} onClick=${back}>Back</button></p>`;
}

/** Moves the focus to the first field that is wrong. @param {HTMLElement | null} form */
function focusWrong(form) {
  const wrong = /** @type {HTMLElement | null | undefined} */ (form?.querySelector('[aria-invalid="true"]')
    ?? form?.querySelector('.wrong')?.closest('fieldset')?.querySelector('.ranking button'));
  const field = /** @type {HTMLElement | null | undefined} */ (wrong?.querySelector(':checked') ?? wrong?.querySelector('input') ?? wrong);
  field?.focus();
}

/** @param {{poll: any, voter: import('../lib/entries.js').Voter, ballot: any, entries: Entries, change: (entries: Entries) => boolean, done: () => void,
 * cancel: () => void, refusal?: import('../lib/api.js').Problem}} props */
function Form({ poll, voter, ballot, entries, change, done, cancel, refusal }) {
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  const refused = refusal?.reply?.details?.question;
  const [problems, setProblems] = useState(/** @type {import('../lib/entries.js').Problems} */ (refused ? { [refused]: { a: refusal?.message } } : {}));
  const [isSaved, setIsSaved] = useState(true);
  const [failedChecks, setFailedChecks] = useState(0);
  const put = (/** @type {string} */ id, /** @type {any} */ values) => {
    const next = { ...entries, [id]: { ...entries[id], ...values } };
    const left = problemsOf(poll.questions, next);
    setProblems((shown) => Object.fromEntries(Object.entries(left).filter(([question]) => own(shown, question))));
    setIsSaved(change(next));
  };
  const check = (/** @type {Event} */ event) => {
    event.preventDefault();
    const found = problemsOf(poll.questions, entries);
    setProblems(found);
    if (Object.keys(found).length === 0) done();
    else setFailedChecks(failedChecks + 1);
  };
  useLayoutEffect(() => { if (failedChecks > 0) focusWrong(form.current); }, [failedChecks]);
  return html`<form class="stack" ref=${form} onSubmit=${check} noValidate>
    ${refusal && !refused && html`<${Failure} problem=${refusal} />`}
    ${ballot && html`<p class="note">You have voted <${Time} at=${ballot.time} />. The new ballot replaces the whole old one.</p>`}
    ${poll.questions.map((/** @type {any} */ question) => html`<${QuestionFields} key=${question.question} question=${question} voter=${voter}
      isOnly=${poll.questions.length === 1 && question.title === poll.title} entry=${entries[question.question]} problem=${own(problems, question.question)}
      change=${(/** @type {any} */ values) => put(question.question, values)} />`)}
    ${!isSaved && html`<p class="note warn">This browser cannot save your draft. It is lost if you close the page.</p>`}
    ${isFinal(poll, answersOf(poll.questions, entries)) && html`<p class="note warn">Your vote is final: you cannot change it after you have sent it.</p>`}
    <p class="row"><button class="main" type="submit">Continue</button>${ballot && html`<button type="button" onClick=${cancel}>Keep my present vote</button>`}</p>
  </form>`;
}

/** @param {import('../lib/cast.js').Cast | undefined} sent */
function stateWords(sent) {
  if (sent?.problem?.code === 'fork') {
    return 'The cluster has lost or changed its history, so your ballot is held back until this is repaired. Keep your receipts, and tell a chair.';
  }
  switch (sent?.state) {
    case 'sending': return 'Your ballot is on its way. It is not counted yet.';
    case 'waiting': return `The cluster has not confirmed your ballot yet, so it is not known whether it counts. The same ballot is sent again until there is an
      answer. You can close this page: it goes on when you return.`;
    case 'counted': return 'Your vote is counted.';
    case 'refused': return 'Your ballot was refused and does not count.';
    default: return '';
  }
}

/** Shows everything about the ballot of a member who is on the roll. `ballot` is the counted ballot, or null.
 * @param {{poll: any, member: string, voter: import('../lib/entries.js').Voter, ballot: any, reload: () => void}} props */
export function Ballot({ poll, member, voter, ballot, reload }) {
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
  useEffect(() => { prepare().catch(() => {}); }, []); // if this fails, `sign` tries again
  const place = useRef(/** @type {HTMLElement | null} */ (null));
  const stay = () => place.current?.focus(); // keeps the focus here after the focused button has disappeared
  useLayoutEffect(() => { if (sent?.state === 'sending') stay(); }, [sent]);
  const isSending = sent?.state === 'sending' || sent?.state === 'waiting';
  const words = stateWords(sent);
  const tone = { counted: 'good', refused: 'bad', waiting: 'warn', sending: '' }[sent?.state ?? 'sending'];
  const change = (/** @type {Entries | null} */ next) => {
    if (sent) dismiss(member, poll.id);
    return setDraft(next);
  };
  const turnTo = (/** @type {Entries | null} */ next) => {
    change(next);
    stay();
  };
  const goBack = () => {
    setIsChecking(false);
    stay();
  };
  return html`<div class="stack ballot" role="group" aria-label="Your ballot" tabindex="-1" ref=${place}><p role="status" class=${words ? `note ${tone}` : 'hidden'}>${words}</p>
    ${isSending ? html`<${Answers} poll=${poll} answers=${answersOf(poll.questions, { ...blank, ...sent.pending.entries })} />`
      : isChecking ? html`<${Check} poll=${poll} member=${member} entries=${entries} back=${goBack} />`
        : ballot && !draft ? html`<${Answers} poll=${poll} answers=${ballot.answers} />
            <p class="quiet small">You voted <${Time} at=${ballot.time} />${Number(ballot.ballot) > 1 && `. It is your ${ordinal(ballot.ballot)} ballot here, and only this one counts`}.</p>
            <${ReceiptOf} poll=${poll} ballot=${ballot} />
            ${isFinal(poll, ballot.answers) ? html`<p>Your vote is final: this poll takes one ballot from each member.</p>`
              : html`<p><button onClick=${() => turnTo(entriesOf(poll.questions, ballot))}>Change my vote</button></p>`}`
          : html`<${Form} poll=${poll} voter=${voter} ballot=${ballot} entries=${entries} change=${change} done=${() => setIsChecking(true)}
              cancel=${() => turnTo(null)} refusal=${sent?.state === 'refused' ? sent.problem : undefined} />`}</div>`;
}
