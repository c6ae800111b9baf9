// The member whose key is in this browser, and what they may do. This decides only which buttons
// the pages show: the cluster checks every command.
import type * as Api from 'conclave-client/answers.ts';
import { toHex } from 'conclave-client/bytes.ts';
import { useAnswer, useLoaded } from './answer.ts';
import { useIdentity } from './keys.ts';
import { aboutMember, isOperator, keysInForce } from './people.ts';
import { isBorrowed } from './storage.ts';

/** The member who is signed in. */
export type Reader = {
  /** The member's id, or '' if the browser has no key. */
  id: string;
  /** Undefined until the member is loaded. */
  member: Api.MemberGetAnswer | undefined;
  /** Whether the member is a chair, in a cluster without a constitution. Undefined until known. */
  chair: boolean | undefined;
  /** Whether the member is under a constitution. */
  bound: boolean;
  active: boolean;
  applicant: boolean;
  labels: string[];
  /** The powers that a constitution gives the member, or without one the power of an operator. */
  powers: string[];
};

export function useReader(): Reader {
  const who = useIdentity();
  const { value, problem } = useAnswer(
    who ? 'members/{id}' : null,
    { id: who?.member },
    aboutMember(who?.member ?? ''),
  );
  const active = value?.status === 'active';
  const known = who === null || problem || value;
  const bound = value?.powers !== undefined;
  return {
    id: who?.member ?? '',
    member: value,
    bound,
    active,
    applicant: value?.status === 'applicant',
    labels: value ? [...value.roles, ...value.classes] : [],
    powers: value?.powers ?? (value && isOperator(value) ? ['nodes'] : []),
    chair: known ? active && !bound && value.roles.includes('chair') : undefined,
  };
}

/**
 * Returns what the cluster knows of this browser's key if that key has ended, or else null. It asks
 * only if the member cannot be loaded or lacks the key, so most pages need no further request.
 */
export function useEndedKey() {
  const who = useIdentity();
  const concerns = aboutMember(who?.member ?? '');
  const { value, problem } = useAnswer(who ? 'members/{id}' : null, { id: who?.member }, concerns);
  const own = who && toHex(who.publicKey);
  const isInDoubt =
    own && (problem ?? (value && !keysInForce(value).some(({ key }) => key === own)));
  const found = useLoaded(
    isInDoubt ? `end of ${own}` : null,
    async () => who && (await import('./enrol.ts')).whose(who),
    concerns,
  ).value;
  return found && found.state !== 'valid' && found.state !== 'waiting' ? found : null;
}

/** Returns the recovery of the reader's account, if this device can stop it. */
export function useStoppableRecovery() {
  const who = useIdentity();
  const { id, member } = useReader();
  const recovery = useAnswer(
    member ? 'recoveries' : null,
    { member: id },
    aboutMember(id),
  ).value?.items.at(0);
  if (!who || !recovery || recovery.state === 'stopped') return null;
  const addedAt = (key: string) => Number(member?.keys.find((each) => each.key === key)?.from);
  const isOlder = addedAt(toHex(who.publicKey)) < addedAt(recovery.key);
  return recovery.state !== 'granted' || isOlder ? recovery : null;
}

/** Returns the to-do items without the warning of the recovery that has let this device in. */
export function useOwnItems<Item extends Pick<Api.TodoItem, 'kind' | 'id'>>(items: Item[] = []) {
  const member = useIdentity()?.member;
  const warns = useStoppableRecovery() !== null || isBorrowed();
  return items.filter(({ kind, id }) => warns || kind !== 'recovery' || id !== member);
}

/** Returns whether the reader is suspended or has left, and so can read only their open votes. */
export function useReadsOnlyVotes() {
  const hello = useAnswer('', {}).value;
  const { member } = useReader();
  return (
    Boolean(member?.reading_ended) || (member?.status === 'suspended' && hello?.reads === 'members')
  );
}

/** Returns whether the reader holds a power, perhaps only over `group`. Chairs hold all powers. */
export const may = ({ chair, powers }: Reader, power: string, group?: string | null) =>
  chair === true ||
  powers.includes(power) ||
  (Boolean(group) && powers.includes(`${power}:${group}`));

/** Returns whether the reader holds a power, other than `polls`, which all members may hold. */
export const isOfficer = ({ chair, powers }: Reader) =>
  chair === true || powers.some((power) => power.split(':')[0] !== 'polls');

/** Returns the groups G of the powers `power:G` in a list. */
export const groupsUnder = (powers: string[], power: string) =>
  powers.filter((each) => each.startsWith(`${power}:`)).map((each) => each.slice(power.length + 1));

/** Returns whether the reader holds a power, for all members or for any group. */
export const maySome = (reader: Reader, power: string) =>
  may(reader, power) || groupsUnder(reader.powers, power).length > 0;

/** Returns whether a list such as `from` or `managers` of a track includes the reader. */
export const isAmong = ({ member, active, applicant }: Reader, groups: string[] = []) =>
  groups.some((group) =>
    group === 'members'
      ? active
      : group === 'applicants'
        ? applicant
        : member?.groups?.includes(group),
  );

/** Returns whether any kind of proposal is open to the reader. */
export function useMayPropose(reader: Reader) {
  const tracks = useAnswer(reader.bound ? 'tracks' : null, { limit: 1000, words: undefined }).value;
  return reader.bound
    ? Boolean(tracks?.items.some(({ track }) => isAmong(reader, track.from)))
    : reader.active || reader.applicant;
}

/** Returns whether the reader is the author of a proposal, or its second owner. */
export const isOwner = ({ id }: Reader, { author, co_owner = author }: Api.Proposal) =>
  id === author || id === co_owner;

/** Returns whether the reader is a manager of a proposal on a track of a constitution. */
export const isManager = (reader: Reader, proposal: Api.Proposal) =>
  isAmong(reader, proposal.step?.managers) ||
  (reader.active &&
    isOwner(reader, proposal) &&
    Boolean(proposal.step?.managers?.includes('author')));

/** Returns the cluster's `constitution` and its `words`. It also works for visitors. */
export const useConstitution = () =>
  useAnswer('cluster', { words: true }, (event) => event.type === 'constitution.adopted');
