// A button that passes the address of the present page on.
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { Icon } from './icon.tsx';
import { Action } from './parts.tsx';

/** Opens the device's menu for sharing, or copies the address if there is none. */
export function Share({ title }: { title: string }) {
  const [isCopied, setIsCopied] = useState(false);
  const share = async () => {
    const url = location.origin + location.pathname;
    if (!navigator.canShare?.({ url })) {
      await navigator.clipboard.writeText(url);
      setIsCopied(true);
      return;
    }
    await navigator.share({ title, url }).catch((error: unknown) => {
      // The reader closed the menu, which is no failure.
      if (!(error instanceof DOMException && error.name === 'AbortError')) throw error;
    });
  };
  return (
    isSecureContext && (
      <Action run={share}>
        <Icon name="share" />
        <span aria-live="polite">{isCopied ? t('Link copied') : t('Share')}</span>
      </Action>
    )
  );
}
