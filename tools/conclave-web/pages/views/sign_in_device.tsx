// Signs in with the help of another device. Usually that device shows a sign-in link. If this one
// has no camera, it shows a code instead.
//
// If anybody may read, the member chooses their name, and the code is a request without a secret.
// Otherwise this device cannot find out the member's id, which a request needs. Then it makes the
// secret of a sign-in link, and the other device adds that link to its account.
import { toBase64 } from 'conclave-client/bytes.ts';
import { keyOfLink } from 'conclave-client/enrol.ts';
import { newDeviceKey } from 'conclave-client/key_seed.ts';
import { newSecret } from 'conclave-client/letters.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { PAUSE_FOR_DEVICE_MS, useWhose } from '../lib/asking.ts';
import { deviceName, writeRequest } from '../lib/device.ts';
import { joinWith } from '../lib/enrol.ts';
import { identityOf, keepWaiting } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { NAME_MAX } from '../lib/people.ts';
import { storedName, urlOf } from '../lib/root.ts';
import { useHello } from '../parts/brand.tsx';
import { Input } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';
import { Failure } from '../parts/parts.tsx';
import { Step } from '../parts/step.tsx';
import { ForOtherDevice } from '../parts/waiting_key.tsx';

const SECRET = 'conclave-pairing';

function Request() {
  const [member, setMember] = useState('');
  const [name, setName] = useState(deviceName);
  const ask = async () => {
    if (!member) throw new Error(t('Choose your name first.'));
    const made = identityOf(member, await newDeviceKey());
    await keepWaiting({ ...made, way: 'device', name, request: await writeRequest(made, name) });
  };
  return (
    <Step label={t('Ask my other device')} run={ask}>
      <MemberPicker label={t('Your name')} value={member} change={setMember} />
      <Input
        label={t('Name of this device')}
        value={name}
        change={setName}
        required
        maxlength={NAME_MAX}
      />
    </Step>
  );
}

/** Makes a secret, which this tab keeps across a reload. */
function renewSecret() {
  const secret = toBase64(newSecret());
  sessionStorage.setItem(storedName(SECRET), secret);
  return secret;
}

function Pairing() {
  const [secret, setSecret] = useState(
    () => sessionStorage.getItem(storedName(SECRET)) ?? renewSecret(),
  );
  const link = useLoaded(`key of the link ${secret}`, () => keyOfLink(secret)).value ?? null;
  const { value: found, problem, reload } = useWhose(link, PAUSE_FOR_DEVICE_MS);
  if (!link) return null;
  if (!found)
    return (
      <div class="stack">
        <ForOtherDevice link={urlOf(`/keys/add#${secret}`)} publicKey={link.publicKey} />
        <p class="small">{t('Give it to nobody else: whoever opens it can vote as you.')}</p>
        {problem && <Failure problem={problem} retry={reload} />}
      </div>
    );
  const signIn = async () => {
    await joinWith(link, found);
    sessionStorage.removeItem(storedName(SECRET));
  };
  // The button names the member, because anybody who saw the code could have added it.
  return (
    <div class="stack" role="status">
      {found.state === 'valid' ? (
        <Step label={tx('Sign in as {name}', { name: found.name || found.member })} run={signIn} />
      ) : (
        <p class="note warn">
          {t('This code no longer works. On the other device, remove any device you don’t know.')}
        </p>
      )}
      <button class="link" onClick={() => setSecret(renewSecret())}>
        {t('Start again')}
      </button>
    </div>
  );
}

export function OtherDevice() {
  const [isOpen, setOpen] = useState(false);
  const reads = useHello()?.reads;
  return (
    <>
      <p>
        {t('There, open your account and choose “Add a device”.')}{' '}
        {t('Then scan its code with this device, or open its link here.')}
      </p>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{t('Show a code here instead')}</summary>
        {reads === 'public' ? <Request /> : reads && isOpen && <Pairing />}
      </details>
    </>
  );
}
