// Adds the key of a member's new device. The link or QR code of the new device opens this page on a
// device that is signed in. The address has a request, or the secret of a sign-in link that the new
// device has made (sign_in_device.tsx).
import type * as Api from 'conclave-client/answers.ts';
import { toHex } from 'conclave-client/bytes.ts';
import { keyOfLink } from 'conclave-client/enrol.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { checkCode, proofOf, readRequest, type DeviceRequest } from '../lib/device.ts';
import { identityOf, markSeen, useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { NAME_MAX } from '../lib/people.ts';
import { errorOf } from '../lib/problem.ts';
import { useFragment } from '../lib/router.ts';
import { Act } from '../parts/act.tsx';
import { Failure, Heading, Loaded } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';

function Confirm({ member, body }: { member: string; body: Api.MemberAddKeyBody }) {
  const [done, setDone] = useState(false);
  const { key, name, spare } = body;
  if (done)
    return (
      <p class="note good" role="status">
        {spare ? t('Now finish signing in on the new device.') : t('The new device is signed in.')}{' '}
        <a href="/account">{t('See your account')}</a>
      </p>
    );
  return (
    <>
      {/* The sender of the link chose the name, so it must not look like text of this page. */}
      {name && <p>{tx('It calls itself “{name}”.', { name: name.slice(0, NAME_MAX) })}</p>}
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
        command={() => ({ kind: 'member.add-key', body })}
      >
        <p>{t('The device can vote and do everything else as you, until you remove it.')}</p>
      </Act>
    </>
  );
}

function ByRequest({ request: { member, key, proof, name } }: { request: DeviceRequest }) {
  const who = useIdentity();
  if (who === undefined) return null;
  return who?.member === member ? (
    <Confirm member={member} body={{ key, proof, name: name || undefined }} />
  ) : (
    <p class="note warn">
      {tx('Open this link on a device where {name} is signed in.', { name: <Name id={member} /> })}{' '}
      {!who && <a href="/sign-in">{t('Sign in')}</a>}
    </p>
  );
}

async function bodyOfLink(member: string, fragment: string): Promise<Api.MemberAddKeyBody> {
  const link = await keyOfLink(fragment);
  if (!link) throw new Error(t('A part of this link is missing. Copy all of it, and try again.'));
  return { key: link.publicKey, proof: await proofOf(identityOf(member, link)), spare: 'link' };
}

function ByLink({ fragment }: { fragment: string }) {
  const who = useIdentity();
  const member = who?.member ?? '';
  const name = who ? `link ${fragment} for ${member}` : null;
  const from = useLoaded(name, () => bodyOfLink(member, fragment));
  if (who === null)
    return <p class="note warn">{t('Open this link on a device where you are signed in.')}</p>;
  return <Loaded from={from}>{(body) => <Confirm member={member} body={body} />}</Loaded>;
}

export function AddKey({ search }: { search: URLSearchParams }) {
  const hash = useFragment();
  let content;
  try {
    content =
      hash && !search.has('request') ? (
        <ByLink key={hash} fragment={hash} />
      ) : (
        <ByRequest request={readRequest(search.get('request') ?? '')} />
      );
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
