// Signs in with the help of another device. Usually that device shows a sign-in link. If it cannot,
// this one makes a request, for which it must know the member.
import { useState } from 'preact/hooks';
import { deviceName, writeRequest } from '../lib/device.ts';
import { identityOf, newDeviceKey } from '../lib/key_seed.ts';
import { keepWaiting } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { NAME_MOST, wrongId } from '../lib/people.ts';
import { useHello } from '../parts/brand.tsx';
import { IdInput, Input } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';
import { Step } from '../parts/step.tsx';

function Request() {
  const [member, setMember] = useState('');
  const [name, setName] = useState(deviceName);
  const isPublic = useHello()?.reads === 'public';
  const ask = async () => {
    const wrong = isPublic ? !member && t('Choose your name first.') : wrongId(member);
    if (wrong) throw new Error(wrong);
    const made = identityOf(member, await newDeviceKey());
    await keepWaiting({ ...made, way: 'device', name, request: await writeRequest(made, name) });
  };
  return (
    <Step label={t('Ask my other device')} run={ask}>
      {isPublic ? (
        <MemberPicker label={t('Your name')} value={member} change={setMember} />
      ) : (
        <IdInput
          label={t('Your id')}
          help={t('The other device shows it on Account, under “For the command line”.')}
          value={member}
          change={(value) => setMember(value.trim())}
        />
      )}
      <Input
        label={t('Name of this device')}
        value={name}
        change={setName}
        required
        maxlength={NAME_MOST}
      />
    </Step>
  );
}

export const OtherDevice = () => (
  <>
    <p>
      {t('There, open your account and choose “Add a device”.')}{' '}
      {t('Then scan its code with this device, or open its link here.')}
    </p>
    <details>
      <summary>{t('Show a code here instead')}</summary>
      <Request />
    </details>
  </>
);
