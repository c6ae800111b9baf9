// Remembers the page that a reader left in order to sign in, also across a reload.
import { storedName } from './root.ts';
import { addressBefore, navigate } from './router.ts';

const NAME = storedName('conclave-return');
const DOORS = /^\/(sign-in|lost|join|account|keys)([?#]|$)/;

/** Call this when a page for signing in appears. */
export function rememberOrigin() {
  const address = addressBefore();
  if (address && !DOORS.test(address)) sessionStorage.setItem(NAME, address);
}

/** Shows the remembered page, or Home. */
export function returnToOrigin() {
  const address = sessionStorage.getItem(NAME) ?? '/';
  sessionStorage.removeItem(NAME);
  navigate(address, { replace: true });
}
