// Buttons that pass a link to another person.
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { Action } from './parts.tsx';

/** Opens the device's dialogue for sharing. Closing that dialogue is no error. */
const share = (text: string, url: string) =>
  navigator.share({ text, url }).catch((error: unknown) => {
    if (!(error instanceof DOMException && error.name === 'AbortError')) throw error;
  });

/** Shows a link, and buttons to share and copy it. `message` goes with a shared link. */
export function PassLink({
  label,
  link,
  message,
}: {
  label: string;
  link: string;
  message: string;
}) {
  const [said, say] = useState('');
  const copy = () =>
    navigator.clipboard.writeText(link).then(
      () => say(t('Copied')),
      () => say(t('Your browser does not allow this. Select the text, and copy it.')),
    );
  return (
    <div class="share">
      <input
        readOnly
        dir="ltr"
        aria-label={label}
        value={link}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <Action run={copy}>{t('Copy')}</Action>
      {'share' in navigator && <Action run={() => share(message, link)}>{t('Share')}</Action>}
      <span class="small" role="status">
        {said}
      </span>
    </div>
  );
}
