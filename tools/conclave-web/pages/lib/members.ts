// Counts and finds members on the server, because a cluster can have many thousands.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded } from './answer.ts';
import { get } from './api.ts';
import { locale } from './language.tsx';
import type { ClusterEvent } from './live.ts';
import { list } from './pages.ts';
import { changesMember } from './people.ts';

/** The parameters that select members. */
export type Selection = Partial<Record<'status' | 'kind' | 'group' | 'named', string>> & {
  invited?: boolean;
  invitation?: Api.MemberTotal['invitation'];
  any_group?: string[];
};

/** The most words of a search. */
const WORDS_MAX = 8;

export const changesMembers = (event: ClusterEvent) =>
  changesMember(event) || event.type === 'constitution.adopted';

async function loadTotals(selection: Selection) {
  const totals: Api.MemberTotal[] = [];
  let after: string | undefined;
  do {
    const page = await get('member-counts', { ...selection, after });
    totals.push(...page.items);
    after = page.next;
  } while (after);
  return totals;
}

/** Returns the totals of the selected members, unless `selection` is null. */
export const useTotals = (selection: Selection | null) =>
  useLoaded(
    selection && `totals ${JSON.stringify(selection)}`,
    () => loadTotals(selection ?? {}),
    changesMembers,
  ).value;

export const countOf = (totals: Api.MemberTotal[]) =>
  totals.reduce((sum, { members }) => sum + Number(members), 0);

/** Returns the number of the selected members, or undefined until it is known. */
export function useCount(selection: Selection | null) {
  const totals = useTotals(selection);
  return totals && countOf(totals);
}

/** Returns the members in the alphabetical order of the reader's language. */
export function byName(members: Api.Member[]) {
  const { compare } = new Intl.Collator(locale, { numeric: true });
  return [...members].sort((a, b) => compare(a.name || a.id, b.name || b.id));
}

/** Returns the words of a typed name that the cluster can search for. */
export const searchWords = (name: string) =>
  name
    .split(/[\s,]+/)
    .filter(Boolean)
    .slice(0, WORDS_MAX)
    .join(' ');

/** Returns the members who have this name, in any order of its words. */
export const membersCalled = async (name: string) =>
  searchWords(name) ? list('members', { any_name: [searchWords(name)] }, 'id') : [];
