// The members whom a page names. Only these are loaded, because a group can have many thousands.
//
// A small group is loaded whole, so that members of the same name are told apart. In a large one,
// members are fetched when a part asks for them. Events keep all of them up to date.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useState } from 'preact/hooks';
import { get } from './api.ts';
import { t } from './language.tsx';
import { listen, watchState } from './live.ts';
import { changesMember } from './people.ts';
import { dateOf } from './time.tsx';

const SMALL_GROUP = 200;
/** The most members that one request can name. */
export const IDS_MAX = 50;

/** Null for a member who does not exist, or who could not be loaded. */
const known = new Map<string, Api.Member | null>();
/** The members who have each name. */
let bearers = new Map<string, Api.Member[]>();
const wanted = new Set<string>();
const listeners = new Set<() => void>();
/** Null until the size of the group is known. */
let isSmall: boolean | null = null;
let hasFailed = false;
let isLoading = false;

type Named = Pick<Api.Member, 'id' | 'name'>;

const plainName = ({ name, id }: Named) => name || id;

/** Returns the same text for names that readers cannot tell apart. */
export const spellingOf = (member: Named) =>
  plainName(member).normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();

/** Returns those of the members who have each spelling. */
export function bearersOf<Member extends Named>(members: Member[]) {
  const found = new Map<string, Member[]>();
  for (const member of members) {
    const spelling = spellingOf(member);
    found.set(spelling, [...(found.get(spelling) ?? []), member]);
  }
  return found;
}

async function fetchWanted() {
  if (isSmall === null) {
    const fits = Number((await get('cluster', {})).counts.members) <= SMALL_GROUP;
    for (const member of fits ? (await get('members', { limit: SMALL_GROUP })).items : []) {
      known.set(member.id, member);
      wanted.delete(member.id);
    }
    isSmall = fits;
  }
  const ids = [...wanted];
  wanted.clear();
  for (const id of ids) if (!known.has(id)) known.set(id, null);
  for (let from = 0; from < ids.length; from += IDS_MAX) {
    const { items } = await get('members', { ids: ids.slice(from, from + IDS_MAX) });
    for (const member of items) known.set(member.id, member);
  }
}

async function load() {
  if (isLoading) return;
  isLoading = true;
  await new Promise((resolve) => setTimeout(resolve)); // the other parts of the page ask too
  while (wanted.size > 0) {
    try {
      await fetchWanted();
    } catch {
      // Ids stand in until the connection is back. The page shows the error of its own requests.
      hasFailed = true;
      for (const id of wanted) if (!known.has(id)) known.set(id, null);
      wanted.clear();
    }
    bearers = bearersOf([...known.values()].filter((member) => member !== null));
    for (const listener of listeners) listener();
  }
  isLoading = false;
}

function want(ids: Iterable<string>) {
  for (const id of ids) wanted.add(id);
  if (wanted.size > 0) load();
}

/** Loads all known members again: after missed events, and for another reader. */
export function reloadNames() {
  isSmall = null;
  hasFailed = false;
  want(known.keys());
}

listen((events) => {
  if (events === null) return reloadNames();
  const changed = events.filter(changesMember).map(({ member = '' }) => member);
  // In a small group, a new member may share the name of one who is shown.
  return want(
    changed.filter((id) => id && (known.has(id) || (isSmall && known.size < SMALL_GROUP))),
  );
});
watchState((state) => state === 'live' && hasFailed && reloadNames());

function useKnown(ids: string[]) {
  const [, render] = useState(0);
  const shown = ids.map((id) => known.get(id));
  useEffect(() => {
    const listener = () => render((count) => count + 1);
    listeners.add(listener);
    if (ids.some((id, i) => known.get(id) !== shown[i])) listener(); // arrived since the rendering
    want(ids.filter((id) => id && !known.has(id)));
    return () => {
      listeners.delete(listener);
    };
  }, [ids.join()]);
}

/** Returns a member: undefined until loaded, and null if there is none. */
export function useMember(id: string) {
  useKnown([id]);
  return known.get(id);
}

/**
 * Returns what tells a member from others of the same name: the date of joining, or if that is the
 * same too, the member's number. Returns '' if the name is unique.
 */
export function distinctionOf(member: Api.Member, among = bearers) {
  const others = (among.get(spellingOf(member)) ?? []).filter(({ id }) => id !== member.id);
  if (others.length === 0) return '';
  const joined = ({ time }: Api.Member) => dateOf(Number(time));
  const date = joined(member);
  return others.some((other) => joined(other) === date)
    ? t('joined {date}, no. {number}', { date, number: member.number })
    : t('joined {date}', { date });
}

/** Returns a function that gives the name of each of these members as a string. */
export function useNames(ids: string[]) {
  useKnown(ids);
  return (id: string) => {
    const member = known.get(id);
    if (!member) return member === null ? id : '…';
    const distinction = distinctionOf(member);
    return distinction ? `${plainName(member)} (${distinction})` : plainName(member);
  };
}

/** Returns the name of a member as a string, for labels. In a sentence, use `Name`. */
export const useName = (id: string) => useNames([id])(id);
