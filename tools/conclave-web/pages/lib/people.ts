// Checks and texts about members that several pages share.
import type * as Api from './answers.d.ts';
import type { ClusterEvent } from './live.ts';
import { urlOf } from './root.ts';
import type { Tone } from './tone.ts';

/** Matches valid ids of members, polls and meetings, as src/common/codec/envelope.c does. */
const ID = /^[A-Za-z0-9][\w.:+-]{0,63}$/;

/** Returns an error message for an invalid id, or null. */
export function wrongId(id: string) {
  if (ID.test(id)) return null;
  return id === ''
    ? 'Enter an id.'
    : 'An id has 1 to 64 letters, digits and . _ - : +, and begins with a letter or a digit.';
}

/** Suggests an id for a title or a name: ada-lind for "Ada Lind". */
export const idFrom = (text: string) =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 48);

export const STATUSES: Record<string, { tone: Tone; means: string }> = {
  active: { tone: 'good', means: 'votes, and takes part in everything' },
  applicant: {
    tone: 'accent',
    means: 'applies for membership: comments and submits proposals, but does not vote',
  },
  suspended: { tone: 'warn', means: 'cannot vote in new polls for the time being' },
  retired: { tone: '', means: 'has left, and may return' },
  historic: { tone: '', means: 'voted before this cluster existed' },
  revoked: { tone: 'bad', means: 'has no valid key, and can return only as a new member' },
};

type Stored = Pick<Api.Member, 'classes' | 'roles'>;

/** Divides groups between the two lists that store them. A member's present groups do not move. */
export function storedGroups(groups: string[], now: Stored = { classes: [], roles: [] }): Stored {
  const isNew = (group: string) => !now.classes.includes(group) && !now.roles.includes(group);
  const isRole = (group: string) => group === 'chair' || group.startsWith('expert:');
  return {
    classes: groups.filter((group) =>
      isNew(group) ? !isRole(group) : now.classes.includes(group),
    ),
    roles: groups.filter((group) => (isNew(group) ? isRole(group) : now.roles.includes(group))),
  };
}

/** Returns a group in words: "expert:technical" is "technical expert". */
export const labelWords = (label: string) =>
  label.startsWith('expert:') ? `${label.slice(7)} expert` : label;

/** Returns whether an event changes the member whom it names. */
export const changesMember = ({ type }: ClusterEvent) =>
  type.startsWith('member.') || type === 'group.changed';

/** Returns a function that tests whether an event may change this member. */
export const aboutMember =
  (id: string): ((event: ClusterEvent) => boolean) =>
  (event) =>
    event.type === 'constitution.adopted' || (changesMember(event) && event.member === id);

/** Splits a typed list of labels: "general, expert:technical". */
export const labelsOf = (text: string) => text.split(/[\s,]+/).filter(Boolean);

/** Returns the link with which a chair admits a new member. */
export const admitLink = ({ id, key, name }: { id: string; key: string; name: string }) =>
  urlOf(`/chair/admit?${new URLSearchParams({ id, key, name })}`);

/** Quotes a word for a shell. */
export const shellWord = (text: string) =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
