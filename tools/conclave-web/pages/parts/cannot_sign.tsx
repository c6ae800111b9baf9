// Says why a browser cannot sign, and what works instead.
import { t, tx } from '../lib/language.tsx';

/** For pages that were loaded over plain HTTP from another machine. */
export const CannotSign = () => (
  <div class="note bad stack" role="alert">
    <p>
      <strong>{t('You can read here, but not sign in.')}</strong>{' '}
      {tx('Browsers allow that only at an https address, and {host} has none.', {
        host: location.host,
      })}
    </p>
    <p>{t('Ask whoever runs this site for its https address.')}</p>
  </div>
);
