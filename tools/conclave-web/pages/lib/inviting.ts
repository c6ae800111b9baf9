// Invites people, and continues after an interruption.
//
// The ids and the secrets of the links are stored in this browser before anything is sent. Each
// command invites all of its people or none, and the cluster says whether it knows a link. So a
// second run invites only the rest. A secret is deleted when the mailer has it, or when the officer
// has handed the link over.
import type * as Api from 'conclave-client/answers.ts';
import { fromBase64, toBase64 } from 'conclave-client/bytes.ts';
import { keyOfSecret } from 'conclave-client/key_seed.ts';
import { newMemberId, newSecret } from 'conclave-client/letters.ts';
import { whose } from './enrol.ts';
import { keep, readKept } from './kept.ts';
import { t } from './language.tsx';
import { hasMailer, mailInvitations, type NotMailed } from './mail.ts';
import { storedName } from './root.ts';
import { submitOnce } from './submit_once.ts';

const BATCH = 100; // the most people in one member.invite
const DAY_MS = 86_400_000;
export const LINK_DAYS = 30;

/** Somebody to invite. `id` is given for a member who gets a new link. */
export type Guest = {
  id?: string;
  name: string;
  address?: string;
  /** What a list says of a newcomer. */
  listed?: Terms & { id?: string; weight?: number };
};
export type Terms = { status?: 'active' | 'applicant'; kind?: Api.Member['kind']; days?: number };
export type Invitation = Guest &
  Terms & {
    id: string;
    secret: string;
    weight?: number;
    /** `new`: not in the log yet. `invited`: the mailer is next. `by hand`: the officer is. */
    step: 'new' | 'invited' | 'by hand';
    notMailed?: NotMailed;
    /** It is from an earlier batch, and was not handed over yet. */
    isEarlier?: boolean;
  };
/** The unfinished invitations of an officer, and the number of those that were mailed. */
export type Round = { left: Invitation[]; mailed: number };

const nameOf = (officer: string) => `invitations ${officer}`;

export const storedRound = (officer: string) => readKept<Round>(nameOf(officer));

/** Deletes the links that this browser still has. */
export const forgetRound = (officer: string) => keep(nameOf(officer), null);

function store(officer: string, round: Round) {
  if (!keep(nameOf(officer), round))
    throw new Error(t('This browser cannot store the links. Free some space, and try again.'));
  return round;
}

/** Adds people to the stored invitations. Nothing is sent yet. */
export function addToRound(officer: string, guests: Guest[], terms: Terms = {}) {
  const renewed = new Set(guests.map(({ id }) => id));
  const earlier = (storedRound(officer)?.left ?? [])
    .filter(({ id }) => !renewed.has(id))
    .map((each) => ({ ...each, isEarlier: each.step === 'by hand' }));
  const added = guests.map(({ id, name, address, listed }): Invitation => ({
    ...(id ? { days: terms.days } : { ...terms, ...listed }),
    id: id ?? listed?.id ?? newMemberId(),
    name,
    address: address || undefined,
    secret: toBase64(newSecret()),
    step: 'new',
  }));
  return store(officer, { left: [...earlier, ...added], mailed: 0 });
}

const keyOf = ({ secret }: Invitation) => keyOfSecret('link', fromBase64(secret));

async function invite(batch: Invitation[]) {
  const isDone = async () => (await whose(await keyOf(batch[0]))) !== null;
  if (await isDone()) return;
  const people = await Promise.all(
    batch.map(async (each) => {
      const { id, name, kind, status, weight } = each;
      return { id, name, kind, status, weight, link: (await keyOf(each)).publicKey };
    }),
  );
  const { days = LINK_DAYS } = batch[0];
  // The cluster's clock may be behind this one, and allows no more than 90 days.
  const until = days === LINK_DAYS ? undefined : Date.now() + days * DAY_MS - DAY_MS / 24;
  await submitOnce('member.invite', { people, until }).catch(async (problem: unknown) => {
    if (!(await isDone())) throw problem; // otherwise an earlier copy was faster
  });
}

/** Returns the round after its next command or request to the mailer, or null if none is left. */
async function advance({ left, mailed }: Round): Promise<Round | null> {
  const at = (step: Invitation['step']) =>
    left.filter((each) => each.step === step).slice(0, BATCH);
  const batch = at('new');
  if (batch.length > 0) {
    await invite(batch);
    const mark = (each: Invitation): Invitation => ({ ...each, step: 'invited' });
    return { left: left.map((each) => (batch.includes(each) ? mark(each) : each)), mailed };
  }
  const ready = at('invited');
  if (ready.length === 0) return null;
  const handed = (await hasMailer())
    ? await mailInvitations(ready.map(({ id, secret, address }) => ({ id, secret, address })))
    : [];
  const results = new Map(handed.map(({ id, problem }) => [id, problem]));
  const rest = left.flatMap((each): Invitation[] => {
    if (!ready.includes(each)) return [each];
    const notMailed = results.get(each.id);
    return notMailed === null ? [] : [{ ...each, step: 'by hand', notMailed }];
  });
  return { left: rest, mailed: mailed + left.length - rest.length };
}

/** Invites and mails all who are left. Only one tab at a time does so. */
export const finishRound = (officer: string, onProgress: (round: Round) => void) =>
  navigator.locks.request(storedName(nameOf(officer)), async () => {
    for (let round = storedRound(officer); round;) {
      onProgress(round);
      const next = await advance(round);
      round = next && store(officer, next);
    }
  });

/** Gives up: drops those who were not invited, and leaves the other links to hand over. */
export const stopRound = (officer: string, { left, mailed }: Round) =>
  store(officer, {
    left: left
      .filter(({ step }) => step !== 'new')
      .map((each): Invitation => ({ ...each, step: 'by hand' })),
    mailed,
  });
