// The members who have borrowed this device. They are only in the page's memory, so a reload ends
// all their visits. borrowing.ts changes this state, and is loaded only for a guest.
import { followed } from './followed.ts';
import { unconfirmed } from './draft.ts';
import { switchInPage, switchTo, type Identity } from './keys.ts';
import { t } from './language.tsx';

export type Guest = {
  identity: Identity;
  name: string;
  /** What the pages would otherwise store in the browser, such as drafts. */
  values: Map<string, string>;
  /** null until the guest has chosen one. */
  pin: string | null;
  wrongPins: number;
  usedAtMs: number;
};

/**
 * What the present guest sees in place of the page. `arriving`: the offer to stay for a meeting, if
 * there is one. `locking`: the choice of a PIN. `leaving`: the wait until the key is removed.
 */
export type Stage = 'arriving' | 'locking' | 'leaving' | null;

/** By member. All are locked, except the one whose key the tab uses. */
export const guests = new Map<string, Guest>();
let stage: Stage = null;
const { changed: guestsChanged, useChanges } = followed();
export { guestsChanged };

export function setStage(next: Stage) {
  stage = next;
  guestsChanged();
}

/** Returns the guests and the stage, and renders the component again when they change. */
export function useGuests() {
  useChanges();
  return { guests, stage };
}

/** Hands the tab to a member of this browser, or with '' asks who it is. Guests stay, locked. */
export async function handTo(member: string) {
  if (guests.size === 0) return switchTo(member);
  // The ballot's outcome must reach the storage of its own voter.
  if (unconfirmed.size > 0)
    throw new Error(t('Your ballot is not confirmed yet. Keep this page open, or it may be lost.'));
  return switchInPage(member);
}
