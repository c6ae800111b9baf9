// Adds the key of a member's new device. The link or QR code of the new device opens this page on a
// device that is signed in.
import { useState } from 'preact/hooks';
import { checkCode, readRequest, type DeviceRequest } from '../lib/device.ts';
import { markSeen, useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { NAME_MOST } from '../lib/people.ts';
import { errorOf } from '../lib/problem.ts';
import { toHex } from '../lib/verify/bytes.ts';
import { Act } from '../parts/act.tsx';
import { Failure, Heading } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';

function Confirm({ request: { member, key, proof, name } }: { request: DeviceRequest }) {
  const who = useIdentity();
  const [done, setDone] = useState(false);
  const values = { name: <Name id={member} /> };
  if (who === undefined) return null;
  if (who?.member !== member)
    return (
      <p class="note warn">
        {tx('Open this link on a device where {name} is signed in.', values)}{' '}
        {!who && <a href="/sign-in">{t('Sign in')}</a>}
      </p>
    );
  if (done)
    return (
      <p class="note good" role="status">
        {t('The new device is signed in.')} <a href="/account">{t('See your account')}</a>
      </p>
    );
  return (
    <>
      {/* The sender of the link chose the name, so it must not look like text of this page. */}
      {name && <p>{tx('It calls itself “{name}”.', { name: name.slice(0, NAME_MOST) })}</p>}
      <p>{t('Go on only if you hold the new device, and it shows these letters:')}</p>
      <p class="letters" dir="ltr">
        {checkCode(key)}
      </p>
      <Act
        label={t('It shows the same letters')}
        confirm={t('Add this device')}
        main
        onDone={async () => {
          setDone(true);
          await markSeen(member, toHex(key));
        }}
        command={() => ({ kind: 'member.add-key', body: { key, proof, name: name || undefined } })}
      >
        <p>{t('The device can vote and do everything else as you, until you remove it.')}</p>
      </Act>
    </>
  );
}

export function AddKey({ search }: { search: URLSearchParams }) {
  let content;
  try {
    content = <Confirm request={readRequest(search.get('request') ?? '')} />;
  } catch (error) {
    content = <Failure problem={errorOf(error)} />;
  }
  return (
    <div class="stack entry">
      <Heading title={t('Add a device')} />
      {content}
    </div>
  );
}
