// Adds the key of a member's new device. The link or QR code of the new device opens this page on a
// device that is signed in.
import { useState } from 'preact/hooks';
import { checkCode, readRequest, type DeviceRequest } from '../lib/device.ts';
import { canSign, seenKeys, setSeenKeys, useIdentity } from '../lib/keys.ts';
import { errorOf } from '../lib/problem.ts';
import { Act } from '../parts/act.tsx';
import { CannotSign } from '../parts/cannot_sign.tsx';
import { Failure, Section } from '../parts/parts.tsx';

/**
 * Limits the name of the key, because the sender of the link chose it. It is also shown in quotes,
 * so that it cannot look like text of this page.
 */
const NAME_MOST = 60;

/** Marks the key as known in this browser, so that the warning about new keys skips it. */
async function remember(member: string, key: Uint8Array) {
  const text = [...key].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  await setSeenKeys(member, [...((await seenKeys(member)) ?? []), text]);
}

function Confirm({ request }: { request: DeviceRequest }) {
  const { member, key, proof, name } = request;
  const who = useIdentity();
  const [done, setDone] = useState(false);
  if (who === undefined) return null;
  if (who === null)
    return (
      <>
        <p class="note warn">
          Open this link on a device where you are signed in as {member}. Here you are not signed
          in.
        </p>
        <p>
          <a class="button" href="/keys">
            Sign in
          </a>
        </p>
      </>
    );
  if (who.member !== member)
    return (
      <p class="note bad" role="alert">
        This request is for {member}, but you are {who.member}. Only {member} can confirm it.
      </p>
    );
  if (done)
    return (
      <>
        <p class="note good" role="status">
          {name || 'The new device'} can now sign as you. It goes on by itself.
        </p>
        <p>
          <a class="button" href="/keys">
            Your keys
          </a>
        </p>
      </>
    );
  return (
    <Section title="The new device">
      <p>
        {name ? (
          <>
            It calls itself “<bdi>{name.slice(0, NAME_MOST)}</bdi>”.
          </>
        ) : (
          'It has no name.'
        )}
      </p>
      <p>Go on only if you hold the new device, and it shows these letters:</p>
      <p class="check id">{checkCode(key)}</p>
      <Act
        label="It shows the same letters"
        confirm="Add this device"
        main
        onDone={async () => {
          setDone(true);
          await remember(member, key);
        }}
        command={() => ({ kind: 'member.add-key', body: { key, proof, name: name || undefined } })}
      >
        <p>
          <strong>The device can vote and do everything else as you</strong>, until you remove its
          key.
        </p>
      </Act>
    </Section>
  );
}

export function AddKey({ search }: { search: URLSearchParams }) {
  let request;
  let problem;
  try {
    request = readRequest(search.get('request') ?? '');
  } catch (error) {
    problem = error;
  }
  return (
    <>
      <h1 tabindex={-1}>Add a device</h1>
      {!canSign() ? (
        <CannotSign />
      ) : request ? (
        <Confirm request={request} />
      ) : (
        <>
          <Failure problem={errorOf(problem)} />
          <p>
            <a href="/keys">Your keys</a>
          </p>
        </>
      )}
    </>
  );
}
