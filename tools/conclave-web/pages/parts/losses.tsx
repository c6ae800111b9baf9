// Tells the member what the log has lost: ballots, closes of polls, or this browser's key.
import type * as Api from 'conclave-client/answers.ts';
import { keyText } from 'conclave-client/signer.ts';
import { useLoaded, type Loading } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { whose } from '../lib/enrol.ts';
import type { Identity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import type { Loss } from '../lib/losses.ts';
import { download, keepReceipt } from '../lib/receipts.ts';
import { dateTime } from '../lib/time.tsx';
import { Action } from './parts.tsx';

type Restored = NonNullable<Api.HelloAnswer['restored']>;
type Props = { from: Loading<Loss[]>; isOnHome?: boolean };

const fateWords = () => ({
  open: t('Please cast it again.'),
  reverted: `${t('Your earlier ballot counts again.')} ${t('Please change it again.')}`,
  over: t('The vote has ended without it.'),
  gone: t('The vote itself was lost too.'),
});

function Lost({ receipt, fate, from, isOnHome }: Loss & Props) {
  const { title, poll, outcomes = [] } = receipt;
  const time = dateTime(Number(receipt.time));
  const dismiss = () => keepReceipt({ ...receipt, isDismissed: true }).then(from.reload);
  return (
    <div class="note warn" role="status">
      <p>
        <b>
          {fate
            ? tx('Your ballot on {title} was lost.', { title })
            : tx('{title} had already ended on {time}, but the record has lost that.', {
                title,
                time,
              })}
        </b>{' '}
        {fate ? fateWords()[fate] : t('This browser saw this result:')}
      </p>
      {outcomes.map((each) => (
        <p>
          <bdi>{each.title}</bdi> <b dir="auto">{each.words}</b>
        </p>
      ))}
      <div class="row wrap">
        {isOnHome &&
          (fate === 'open' || fate === 'reverted' ? (
            <a class="button main" href={`/${pathOf('polls', poll)}`}>
              {t('Vote again')}
            </a>
          ) : (
            <Action run={dismiss}>{t('Got it')}</Action>
          ))}
        <button onClick={() => download(receipt)}>{t('Save the proof')}</button>
      </div>
    </div>
  );
}

export const Losses = (props: Props) => (
  <div class="stack tight">
    {props.from.value?.map((loss) => (
      <Lost key={loss.receipt.id} {...loss} {...props} />
    ))}
    {props.from.problem && (
      <p class="small">
        <a href="/verify">{t('Your receipts could not be compared with the record.')}</a>
      </p>
    )}
  </div>
);

/** The cluster remembers removed keys, so an unknown or waiting one came after the backup. */
export function LostKey({ who, restored }: { who: Identity; restored: Restored }) {
  const found = useLoaded(`whose ${keyText(who.publicKey)}`, () => whose(who)).value;
  if (found !== null && found?.state !== 'waiting') return null;
  const time = dateTime(Number(restored.lost_from));
  return (
    <div class="note warn" role="alert">
      <b>{t('This browser is no longer signed in')}</b>
      <p>
        {t('Our records were restored from a backup.')}{' '}
        {t('It ends on {time}, and this device was added later.', { time })}{' '}
        {t('Sign in again. If you joined after that, ask an officer to let you in again.')}
      </p>
      <a href="/account">{t('See your account')}</a>
    </div>
  );
}
