// Remembers the page that a reader left in order to sign in, also across a reload.
import { storedName } from './root.ts';
import { addressBefore, navigate } from './router.ts';
import { ifAllowed } from './storage.ts';

const NAME = storedName('conclave-return');
const DOORS = /^\/(sign-in|lost|join|account|keys)([?#]|$)/;
/** Time enough to find a mail. A later sign-in has another purpose. */
const WANTED_FOR_MS = 3_600_000;

/** Call this when a page for signing in appears. */
export function rememberOrigin() {
  const address = addressBefore();
  if (address && !DOORS.test(address)) sessionStorage.setItem(NAME, address);
}

/** Remembers a page that needs a key, for all tabs, because a mail's link opens a new one. */
export function rememberWanted(path: string) {
  ifAllowed(() => localStorage.setItem(NAME, JSON.stringify({ path, atMs: Date.now() })));
}

function takeWanted() {
  const text = localStorage.getItem(NAME);
  if (text === null) return null;
  localStorage.removeItem(NAME);
  const { path, atMs } = JSON.parse(text) as { path: string; atMs: number };
  return Date.now() - atMs < WANTED_FOR_MS ? path : null;
}

/** Shows the remembered page, or else the one at `otherwise`. */
export function returnToOrigin(otherwise = '/') {
  const wanted = ifAllowed(takeWanted);
  const address = sessionStorage.getItem(NAME) ?? wanted ?? otherwise;
  sessionStorage.removeItem(NAME);
  navigate(address, { replace: true });
}
