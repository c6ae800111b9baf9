// Requests to the mailer, which the gateway forwards (docs/reference/HTTP.md, "Mail"). Addresses
// are kept by the mailer alone, and never enter the cluster's log.
import { fromHex, toBase64 } from 'conclave-client/bytes.ts';
import { Problem, problemOf } from 'conclave-client/problem.ts';
import { useLoaded } from './answer.ts';
import { get, request } from './api.ts';
import { identity, useIdentity } from './keys.ts';
import { language, t } from './language.tsx';

const LIFETIME_MS = 5 * 60_000;
/** The most people in one request. */
const BATCH = 100;

/** When a kind of mail is sent. */
export type When = 'now' | 'digest' | 'off';
export type Choices = {
  votes: When;
  receipts: When;
  summaries: 'on' | 'off';
  results: When;
  questions: When;
  meetings: 'now' | 'off';
  deadlines: 'now' | 'off';
  reminders: 'now' | 'off';
  digest: 'daily' | 'weekly' | 'off';
  report: 'daily' | 'weekly' | 'monthly' | 'quarterly' | 'off';
};
export type MailSettings = {
  address: string | null;
  /** An address that has not been confirmed yet. */
  pending: string | null;
  /** Why the relay refused the last mail. */
  refused: string | null;
  /** Earlier addresses, which get warnings until that time. */
  former: { address: string; until: string }[];
  language: string;
  zone: string;
  choices: Choices;
};
/** `address: null` deletes the address. */
export type MailChange = {
  address?: string | null;
  language?: string;
  zone?: string;
  choices?: Partial<Choices>;
};
/** `secret` is what follows `#` in the link. Without `address`, the mailer uses the one it has. */
export type Invitee = { id: string; secret: string; address?: string };
/** Why an invitation was not mailed. */
export type NotMailed = 'no_address' | 'bad_address' | 'bad_link' | 'unsubscribed' | 'too_many';
export type Handed = { id: string; problem: NotMailed | null };
export type MemberAddress = { id: string; address: string; refused: string | null };
/** How many people get a mail, and why the others do not. */
export type Reach = {
  emailed: number;
  no_address: number;
  /** How many of `no_address` have one, but have let their invitation expire. */
  expired?: number;
  turned_off: number;
  /** Were reminded within the last day. */
  reminded: number;
  may_remind: boolean;
};

const encode = (text: string) => new TextEncoder().encode(text);

async function post<T>(action: string, body: string, headers: Record<string, string> = {}) {
  const response = await request(`mail/${action}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...headers },
    body,
  });
  if (!response.ok) throw await problemOf(response);
  return (await response.json()) as T;
}

/** Sends a request that this browser's key signs. */
async function postSigned<T>(action: string, fields: object) {
  const signer = await identity();
  if (!signer) throw new Problem({ code: 'proof_needed', detail: t('Sign in first.') });
  const { cluster, clock } = await get('', {});
  const body = JSON.stringify(fields);
  const notAfter = new DataView(new ArrayBuffer(8));
  notAfter.setBigUint64(0, BigInt((Number(clock) || Date.now()) + LIFETIME_MS));
  const statement = new Uint8Array([
    ...encode('conclave mail v1\n'),
    ...fromHex(cluster),
    ...new Uint8Array(notAfter.buffer),
    ...crypto.getRandomValues(new Uint8Array(16)),
    ...new Uint8Array(await crypto.subtle.digest('SHA-256', encode(`${action}\n${body}`))),
    ...signer.publicKey,
    ...encode(signer.member),
  ]);
  const signature = new Uint8Array(await crypto.subtle.sign('Ed25519', signer.key, statement));
  return post<T>(action, body, {
    'Conclave-Signature': toBase64(new Uint8Array([...statement, ...signature])),
  });
}

/** Returns whether this group has a mailer. Without one, all other requests fail. */
export async function hasMailer() {
  const response = await request('mail');
  if (!response.ok) throw await problemOf(response);
  const { mailer } = (await response.json()) as { mailer: boolean };
  return mailer;
}

/** Returns whether this group has a mailer, or undefined until that is known. */
export const useMailer = () => useLoaded('mail', hasMailer).value;

/** Says why the mailer has not accepted an address. */
export const whyBadAddress = (address: string) =>
  /[^\p{ASCII}].*@/u.test(address)
    ? t('Only the part after the @ may have letters other than a to z. Use another address.')
    : t('This is not an email address. Check it for typing errors.');

/** The language and the time zone of this browser, as the defaults for mails. */
export const ownPlace = () => ({
  language,
  zone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
});

// --- For the member ---

/** Loads the reader's settings. Loads nothing for a visitor, or without a mailer. */
export function useMailSettings() {
  const member = useIdentity()?.member;
  return useLoaded(useMailer() && member ? `mail settings ${member}` : null, () =>
    postSigned<MailSettings>('settings', {}),
  );
}

/** A new address gets a mail with a link, and counts only after `confirmAddress`. */
export const changeMail = (change: MailChange) => postSigned<MailSettings>('change', change);

/** Counts who would be told of a new poll, or with `poll`, whom `remind` would reach. */
export const reachOf = (poll?: string) => postSigned<Reach>('reach', { poll });

/** Mails those who have not voted yet. */
export const remind = (poll: string) => postSigned<Reach>('remind', { poll });

// --- For officers ---

/** Hands over links, after `member.invite` was accepted. Handing one over twice sends one mail. */
export async function mailInvitations(people: Invitee[]) {
  const handed: Handed[] = [];
  for (let at = 0; at < people.length; at += BATCH) {
    const fields = { people: people.slice(at, at + BATCH), ...ownPlace() };
    handed.push(...(await postSigned<{ items: Handed[] }>('invite', fields)).items);
  }
  return handed;
}

/** Mails an invitation again, to a corrected address if one is given. Only its inviter may. */
export const correctAddress = (id: string, address?: string) =>
  postSigned<Handed>('correct', { id, address });

/** Returns, for each address, the ids of the members who have it. */
export const addressOwners = (addresses: string[]) =>
  postSigned<{ items: string[][] }>('owners', { addresses });

/** Returns the addresses of the members `ids` (1,000 at most), or of all who have one. */
export async function memberAddresses(ids?: string[], wanted: 'all' | 'refused' = 'all') {
  const all: MemberAddress[] = [];
  for (let more = true; more;) {
    const fields = { ids, refused: wanted === 'refused', after: all.at(-1)?.id };
    const page = await postSigned<{ items: MemberAddress[]; more: boolean }>('addresses', fields);
    all.push(...page.items);
    more = page.more;
  }
  return all;
}

// --- Without a key ---

/**
 * Asks for a mail with the link `/lost?member=ID&ticket=TICKET`. The answer is the same for an
 * address that nobody has.
 */
export const mailLostLink = (address: string) => post<object>('lost', JSON.stringify({ address }));

/** Mails the officers the request of a new key (device.ts). `ticket` is from the link above. */
export const mailRecoveryRequest = (ticket: string, request: string) =>
  post<{ emailed: number }>('recover', JSON.stringify({ ticket, request }));

export const confirmAddress = (token: string) =>
  post<{ address: string }>('confirm', JSON.stringify({ token }));

export const unsubscribe = (token: string) =>
  post<object>(`unsubscribe?token=${encodeURIComponent(token)}`, '{}');
