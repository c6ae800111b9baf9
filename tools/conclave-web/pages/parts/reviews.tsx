// Reviews of a proposal, and the form for one.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import type { Verdict } from '../lib/draft.ts';
import { useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { nameWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { EffectsOf, useLacksPlan } from './effects.tsx';
import { Markdown } from './markdown.tsx';
import { Badge, Failure } from './parts.tsx';
import { Face, Name } from './person.tsx';
import { Withhold } from './withhold.tsx';
import { bytesOf, Writing } from './writing.tsx';

const REASON_MAX = 4096;

/** Shows the form for a review. `former` is the reader's earlier review in this step. */
export function ReviewForm({
  proposal,
  former,
  close,
}: {
  proposal: Api.Proposal;
  former?: Api.Review;
  close?: () => void;
}) {
  const [draft, setDraft] = useKept<{ verdict: Verdict | ''; reason: string }>(
    `review ${proposal.id}`,
    { verdict: former?.verdict ?? '', reason: former?.reason ?? '' },
  );
  const [problem, setProblem] = useProblem();
  const [wrong, setWrong] = useState('');
  const [sending, setSending] = useState(false);
  const lacksPlan = useLacksPlan(proposal.id, proposal.revision, proposal.effects);
  const send = async (event: Event) => {
    event.preventDefault();
    const missing = draft.verdict === 'object' && draft.reason.trim() === '';
    setWrong(missing ? t('Say why you object, so that the author can change it.') : '');
    if (
      missing ||
      sending ||
      lacksPlan ||
      draft.verdict === '' ||
      bytesOf(draft.reason) > REASON_MAX
    )
      return;
    setSending(true);
    setProblem(null);
    try {
      await submitOnce('proposal.review', {
        id: proposal.id,
        verdict: draft.verdict,
        reason: draft.reason.trim() || undefined,
        revision: Number(proposal.revision),
      });
      setDraft(null);
      close?.();
    } catch (error) {
      setProblem(error);
    }
    setSending(false);
  };
  const choice = (verdict: Verdict, text: string) => (
    <label class="choice">
      <input
        type="radio"
        name="verdict"
        checked={draft.verdict === verdict}
        onChange={() => setDraft({ ...draft, verdict })}
      />
      {text}
    </label>
  );
  return (
    <form class="stack" onSubmit={send}>
      <EffectsOf proposal={proposal} />
      <fieldset>
        <legend>
          {t('Your review of version {version}', { version: Number(proposal.revision) })}
        </legend>
        <div class="row">
          {choice('approve', t('I approve'))}
          {choice('object', t('I object'))}
        </div>
        {proposal.step?.sponsors && (
          <p class="help">
            {t('This step only collects sponsors: an objection does not stop it.')}
          </p>
        )}
      </fieldset>
      <Writing
        label={draft.verdict === 'object' ? t('Your reason') : t('Your reason (optional)')}
        value={draft.reason}
        change={(reason) => setDraft({ ...draft, reason })}
        most={REASON_MAX}
        rows={3}
        wrong={wrong}
      />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={draft.verdict === '' || lacksPlan}>
          {t('Send the review')}
        </button>
        {close && (
          <button type="button" onClick={close}>
            {t('Cancel')}
          </button>
        )}
      </div>
    </form>
  );
}

/** Lists the reviews, the latest first. `compare` shows the changes since a revision. */
export const Reviews = ({
  reviews,
  compare,
}: {
  reviews: Api.Review[];
  compare: (revision: string) => void;
}) => (
  <ul class="list bare">
    {[...reviews].reverse().map((review) => (
      <li class="stack tight" key={review.id}>
        <div class="row">
          <Face id={review.member} size="s" />
          <span class="grow">
            <Name id={review.member} link />
            <small>
              {tx('{step}, {time}', {
                step: nameWords(review.step),
                time: <Time at={review.time} />,
              })}
            </small>
          </span>
          <Badge tone={review.verdict === 'approve' ? 'good' : 'bad'}>
            {review.verdict === 'approve' ? t('Approves') : t('Objects')}
          </Badge>
        </div>
        {review.reason && <Markdown text={review.reason} level={3} />}
        <Withhold texts={[review.reason]} of={review.member} />
        {review.revoked && <p class="small quiet">{t('This member has been revoked since.')}</p>}
        {review.outdated && (
          <p class="small quiet">
            <button type="button" class="link" onClick={() => compare(review.revision)}>
              {t('What changed since version {version}', { version: Number(review.revision) })}
            </button>
          </p>
        )}
      </li>
    ))}
  </ul>
);
