// Tells a member whose browser has no key how to get in.
import { useEffect } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { rememberWanted } from '../lib/return_to.ts';
import { urlOf } from '../lib/root.ts';
import { useLocation } from '../lib/router.ts';
import { Fact, Facts } from './parts.tsx';
import { PassLink } from './pass_link.tsx';
import { SearchYourMail } from './way_back.tsx';

/** Stands below "Sign in" on a page that needs a key. Signing in then leads back to that page. */
export function WithoutKey() {
  const address = useLocation().path + location.search;
  useEffect(() => {
    if (address !== '/') rememberWanted(address);
  }, [address]);
  return (
    <div class="stack">
      <Facts>
        <Fact icon="mail" title={t('Did you mail your code to yourself?')}>
          <SearchYourMail />
        </Fact>
        <Fact icon="device" title={t('Did you join in another browser?')}>
          {t('Only that browser knows you. Copy this link, and open it there.')}
        </Fact>
      </Facts>
      <PassLink label={t('Link to this page')} link={urlOf(address)} message="" />
    </div>
  );
}
