// The members who may review a proposal. docs/reference/PROCEDURE.md has the rules.
import { useLoaded } from './answer.ts';
import { get } from './api.ts';
import { changesMember } from './people.ts';

/** Of a larger group nobody is named, and it never lacks reviewers in practice. */
const HOLDERS_MAX = 100;

async function holdersOf(groups: string[]) {
  if (groups.includes('members')) return null;
  const pages = await Promise.all(
    groups.map((group) => get('groups/{group}/holders', { group, limit: HOLDERS_MAX })),
  );
  if (pages.some(({ more }) => more)) return null;
  const holders = pages.flatMap(({ items }) => items).filter(({ active }) => active);
  return [...new Set(holders.map(({ id }) => id))];
}

/** Returns the active members of the groups that review a step, unless they are many or unknown. */
export function useReviewers({ by, groups }: { by: string | null; groups?: string[] }) {
  const all = groups ?? (by ? [by] : []);
  const { value } = useLoaded(
    `reviewers ${all.join()}`,
    () => holdersOf(all),
    (event) => changesMember(event) || event.type === 'constitution.adopted',
  );
  return value ?? undefined;
}
