// The link to the group's privacy notice, which every page has.
import { t } from '../lib/language.tsx';
import { useHello } from './brand.tsx';

/** Links to the group's own notice, if it has one. A new tab keeps an invitation or a form open. */
export function PrivacyLink() {
  const address = useHello()?.privacy;
  if (!address) return null;
  return (
    <a href={address} target="_blank" rel="noreferrer">
      {t('Privacy notice')}
    </a>
  );
}
