// Asks a member on Home for an address, if the mailer has none that works.
import { useKept } from '../lib/kept.ts';
import { useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { useMailSettings } from '../lib/mail.ts';
import { Status } from './parts.tsx';

export function MailOffer() {
  const member = useIdentity()?.member;
  const settings = useMailSettings().value;
  const [isDeclined, setIsDeclined] = useKept(`no-mail-${member}`, false);
  if (!settings || isDeclined || (!settings.refused && (settings.address ?? settings.pending)))
    return null;
  return (
    <Status
      icon="mail"
      action={
        <div class="row">
          <a class="button" href="/account">
            {t('Add my address')}
          </a>
          <button onClick={() => setIsDeclined(true)}>{t('No emails, thanks')}</button>
        </div>
      }
    >
      {settings.refused
        ? t('Our last email to you was refused. Do you have another address?')
        : t('Shall we email you when a vote opens?')}
    </Status>
  );
}
