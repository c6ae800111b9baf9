// Leads from a former site to the present one. Whoever holds the power `nodes` can name any site,
// so nothing goes there before the reader has seen its address and has chosen to go on.
import { get } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { sparesInForce } from '../lib/people.ts';
import { useLocation } from '../lib/router.ts';
import { addSignInLink } from '../lib/spare.ts';
import { Action } from './parts.tsx';

/** Opens a sign-in link at `site`. If the passkeys do not work there, the link says so. */
async function moveSignedIn(id: string, site: string) {
  const member = await get('members/{id}', { id });
  const link = new URL(`${site}/join`);
  const passkeys = sparesInForce(member).filter(({ purpose }) => purpose === 'passkey');
  if (passkeys.length > 0 && link.hostname !== location.hostname)
    link.search = `passkeys=${Math.max(...passkeys.map(({ from }) => Number(from)))}`;
  link.hash = new URL((await addSignInLink(member)).url).hash;
  location.assign(link);
}

export function Moved({ site }: { site: string }) {
  const who = useIdentity();
  const { path } = useLocation();
  if (who === undefined) return null;
  const address = <b dir="ltr">{site.replace('https://', '')}</b>;
  const there = site + path + location.search + location.hash;
  // The router leaves links with a target alone, even if only the site's path has changed.
  return (
    <aside class="note warn moved screen-only" aria-label={t('New address')}>
      <p>{tx('The group has moved to {address}. The old address still works.', { address })}</p>
      {who ? (
        <>
          <p>{t('Go on only if you expected this: whoever runs that site can then act as you.')}</p>
          <div class="row wrap">
            <Action kind="main" run={() => moveSignedIn(who.member, site)}>
              {t('Take my account there')}
            </Action>
            <a href={there} target="_self">
              {t('I’m signed in there already')}
            </a>
          </div>
        </>
      ) : (
        <div class="row wrap">
          <a class="button main" href={there} target="_self">
            {t('Open this page there')}
          </a>
          {path !== '/join' && (
            <a href="/sign-in">{t('If you have a passkey, sign in here first')}</a>
          )}
        </div>
      )}
    </aside>
  );
}
