// Tests the browser before it joins or signs in, because a link works only once.
import { newDeviceKey } from 'conclave-client/key_seed.ts';
import type { ComponentChildren } from 'preact';
import { useLoaded } from '../lib/answer.ts';
import { canSign, canStore } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { CannotSign } from './cannot_sign.tsx';

async function obstacle() {
  if (!canSign()) return 'insecure';
  const trial = await newDeviceKey().catch(() => null);
  if (!trial || !('groupBy' in Map)) return 'too old';
  return (await canStore(trial.key)) ? 'none' : 'no storage';
}

let tested: ReturnType<typeof obstacle> | undefined;

const Unfit = ({ isOld }: { isOld: boolean }) => (
  <div class="note bad stack" role="alert">
    <p>
      <strong>
        {isOld
          ? t('This browser is too old to vote with.')
          : t('This browser doesn’t let us remember you.')}
      </strong>{' '}
      {!isOld && t('Allow this site to store data, or use another browser.')}
    </p>
    <p>{t('These work: Chrome or Edge 137, Firefox 129, Safari 17.4, and later versions.')}</p>
  </div>
);

/** Shows its children if this browser can make and keep a key, and otherwise what to do. */
export function Capable({ title, children }: { title: string; children: ComponentChildren }) {
  const { value } = useLoaded('obstacle', () => (tested ??= obstacle()));
  if (value === undefined) return null;
  if (value === 'none') return children;
  return (
    <>
      <h1 tabindex={-1}>{title}</h1>
      {value === 'insecure' ? <CannotSign /> : <Unfit isOld={value === 'too old'} />}
    </>
  );
}
