// Begins, locks and ends the visits of members who borrow this device.
//
// A recovery code signs no ballots, so it adds a key that is only in this page's memory. The key
// removes itself from the account at the end of the visit. In between, a PIN can lock it, so that
// one phone serves several members for a whole meeting.
//
// The PIN is only compared, because encrypting with four digits would protect nothing. It stops the
// next person who holds the phone, but not somebody who controls the browser.
import { newDeviceKey } from 'conclave-client/key_seed.ts';
import { pause } from 'conclave-client/problem.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { unconfirmed } from './draft.ts';
import { enter, ownerOf, removeBorrowed, submitBy } from './enrol.ts';
import { guests, guestsChanged, handTo, setStage, type Guest } from './guests.ts';
import { BORROWED, identityOf, signAsGuest, switchInPage } from './keys.ts';
import { loadAllSentences, t } from './language.tsx';
import { urlOf } from './root.ts';
import { sign, submitSigned } from './sign.ts';
import { isBorrowed } from './storage.ts';

const PIN_TRIES = 3;
const LOCK_AFTER_MS = 2 * 60_000;
const LEAVE_AFTER_MS = 10 * 60_000;
/** Longer than the gap between two votes of a meeting, and shorter than the night after it. */
const LOCKED_FOR_MS = 4 * 3_600_000;
const LOOK_MS = 1000;
/** If the key is not removed in this time, the member's next sign-in removes it. */
const REMOVAL_MS = 5000;

/** The guest who holds the device. */
let present: Guest | null = null;
let isWatching = false;

/** Compares times of day, because timers stand still while a device sleeps. */
const idleMs = (guest: Guest) => Date.now() - guest.usedAtMs;

const isIdle = (guest: Guest) =>
  idleMs(guest) > (guest.pin === null ? LEAVE_AFTER_MS : LOCK_AFTER_MS);

/** Drops the guest's key, and removes it from the account. The guest's attendance stays. */
async function forget({ identity }: Guest) {
  guests.delete(identity.member);
  guestsChanged();
  const removal = sign('member.remove-key', { key: identity.publicKey }, identity).then((command) =>
    submitSigned(command, { signer: identity }),
  );
  await Promise.race([removal.catch(console.warn), pause(REMOVAL_MS)]);
}

/** Covers the page at once, and ends the visit when no ballot is on its way. */
export async function leave(guest: Guest) {
  present = null;
  setStage('leaving');
  while (unconfirmed.size > 0) await pause(LOOK_MS);
  await forget(guest);
  if (guests.size === 0) {
    location.replace(urlOf('/'));
    return;
  }
  await switchInPage('');
  setStage(null);
}

/** Locks the guest's key, and asks who is next. A guest without a PIN chooses one first. */
export async function lock(guest: Guest) {
  if (guest.pin === null) {
    setStage('locking');
    return;
  }
  await handTo('');
  present = null;
  setStage(null);
}

async function begin(guest: Guest) {
  guest.usedAtMs = Date.now();
  present = guest;
  await signAsGuest(guest.identity, guest.values);
}

export function choosePin(guest: Guest, pin: string) {
  if (!/^\p{Nd}{4,8}$/u.test(pin)) throw new Error(t('A PIN has 4 to 8 digits.'));
  guest.pin = pin;
}

/** Gives the tab to a locked guest. Returns false if the key is forgotten instead. */
export async function unlock(guest: Guest, pin: string) {
  if (pin === guest.pin) {
    guest.wrongPins = 0;
    await begin(guest);
    return true;
  }
  guest.wrongPins += 1;
  const count = PIN_TRIES - guest.wrongPins;
  if (count > 0)
    throw new Error(
      t(
        {
          one: 'That is not your PIN. You have {count} more try.',
          other: 'That is not your PIN. You have {count} more tries.',
        },
        { count },
      ),
    );
  forget(guest);
  return false;
}

function endIdleVisits() {
  for (const guest of guests.values())
    if (guest !== present && idleMs(guest) > LOCKED_FOR_MS) forget(guest);
  if (!present || !isIdle(present)) return;
  if (present.pin !== null && unconfirmed.size === 0) lock(present);
  else if (idleMs(present) > LEAVE_AFTER_MS) leave(present);
}

function watchGuests() {
  if (isWatching) return;
  isWatching = true;
  setInterval(endIdleVisits, LOOK_MS);
  for (const input of ['pointerdown', 'keydown', 'wheel'])
    addEventListener(input, () => {
      // The first touch after the device has slept must not prolong a visit.
      if (present && !isIdle(present)) present.usedAtMs = Date.now();
    });
  addEventListener('beforeunload', (event) => {
    if ([...guests.values()].some(({ pin }) => pin !== null)) event.preventDefault();
  });
  // "Back" can bring a page back with all its memory.
  addEventListener('pagehide', () => {
    guests.clear();
    present = null;
    if (isBorrowed()) signAsGuest(null, new Map());
  });
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}

/** Begins a visit with the key of a recovery code. It replaces the member's locked key, if any. */
export async function borrowWith(code: KeyPair) {
  const { member, name, displaces } = await ownerOf('code', code);
  if (displaces)
    throw new Error(
      t(
        'Your account has no room for another device. Remove one, or choose “I have a recovery code”, which signs your oldest device out.',
      ),
    );
  await loadAllSentences(); // the first pages lack those of guests
  const identity = identityOf(member, await newDeviceKey());
  await enter(identity, (key) =>
    submitBy(code, member, 'member.sign-in', { ...key, device: BORROWED }),
  );
  const guest: Guest = {
    identity,
    name: name || member,
    values: new Map(),
    pin: null,
    wrongPins: 0,
    usedAtMs: Date.now(),
  };
  guests.set(member, guest);
  watchGuests();
  await begin(guest);
  setStage('arriving');
  await removeBorrowed(identity).catch(console.warn);
}
