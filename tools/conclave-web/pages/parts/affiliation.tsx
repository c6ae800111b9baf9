// The form in which members declare their affiliation, for a constitution's caps and conditions.
import type * as Api from 'conclave-client/answers.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { Act } from './act.tsx';
import { Input } from './input.tsx';

export function Affiliation({ member }: { member: Api.MemberGetAnswer }) {
  const [typed, setTyped] = useState(member.affiliation ?? '');
  const [isSaved, setSaved] = useState(false);
  const affiliation = typed.trim();
  const command = (): Command<'member.affiliate'> => {
    if (affiliation === (member.affiliation ?? '')) throw new Error(t('Nothing has changed.'));
    return { kind: 'member.affiliate', body: { affiliation } };
  };
  return (
    <div class="stack">
      <Input
        label={t('Employer or organization')}
        help={t('Our rules can limit how many seats go to one. Leave it empty if you have none.')}
        maxlength={60}
        value={typed}
        change={setTyped}
      />
      <Act
        key={affiliation}
        label={t('Save the affiliation')}
        onDone={() => setSaved(true)}
        command={command}
      >
        <p>{t('All members can see your affiliation, and when you changed it.')}</p>
      </Act>
      <p role="status">{isSaved && t('Your change is saved.')}</p>
    </div>
  );
}
