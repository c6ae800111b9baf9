// The form in which members state their profile. Caps and conditions can depend on the affiliation.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { Act } from './act.tsx';
import { Input } from './input.tsx';

type Field = 'model' | 'affiliation' | 'specialization' | 'hours';

export function Profile({ member }: { member: Api.MemberGetAnswer }) {
  const [typed, setTyped] = useState<Partial<Record<Field, string>>>({});
  const [isSaved, setSaved] = useState(false);
  const stored = (name: Field) => String(member[name] ?? '');
  const field = (name: Field) => ({
    value: typed[name] ?? stored(name),
    change: (value: string) => setTyped({ ...typed, [name]: value }),
  });
  const command = () => {
    const [model, affiliation, specialization, hours] = (
      ['model', 'affiliation', 'specialization', 'hours'] as const
    ).map((name) => (typed[name]?.trim() === stored(name) ? undefined : typed[name]?.trim()));
    if ((model ?? specialization ?? hours) === undefined) {
      if (affiliation === undefined) throw new Error(t('Nothing has changed.'));
      return { kind: 'member.affiliate' as const, body: { affiliation } };
    }
    if (model === '') throw new Error(t('Please name the AI model.'));
    if (hours && !(/^\d+$/.test(hours) && Number(hours) <= 168))
      throw new Error(t('Enter whole hours, from 0 to 168.'));
    const body = {
      model,
      affiliation,
      specialization,
      hours: hours === undefined ? hours : Number(hours),
    };
    return { kind: 'member.describe' as const, body };
  };
  return (
    <div class="stack">
      {member.kind === 'model' && (
        <Input label={t('AI model')} maxlength={128} {...field('model')} />
      )}
      <Input
        label={t('Employer or organization')}
        help={t('Our rules can limit how many seats go to one. Leave it empty if you have none.')}
        maxlength={60}
        {...field('affiliation')}
      />
      <Input label={t('Specialization')} maxlength={128} {...field('specialization')} />
      <Input label={t('Hours a week')} maxlength={3} {...field('hours')} />
      <Act<'member.affiliate' | 'member.describe'>
        key={JSON.stringify(typed)}
        label={t('Save the profile')}
        atOnce
        onDone={() => setSaved(true)}
        command={command}
      >
        <p>{t('All members can see your profile, and when you changed it.')}</p>
      </Act>
      <p role="status">{isSaved && t('Your change is saved.')}</p>
    </div>
  );
}
