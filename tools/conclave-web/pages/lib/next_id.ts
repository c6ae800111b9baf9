// Suggests an id for the next proposal, such as P-007 if P-006 is the last one.
import { orNull } from 'conclave-client/problem.ts';
import { get } from './api.ts';

const FIRST_ID = 'P-001';
const NUMBERED = /^(.*?)(\d+)$/;

type Listed = { id: string; attachment?: object | null; election?: object | null };

/** Splits an id such as P-007 into its prefix, its number, and the number of digits. */
function partsOf(id: string) {
  const [, head, digits] = NUMBERED.exec(id) ?? [];
  return digits && digits.length < 10
    ? { head, number: Number(digits), width: digits.length }
    : null;
}

/**
 * Returns the id after the highest number in use, which it finds by binary search. `list` returns a
 * page of proposals, ordered by id. `find` returns a proposal, or null.
 */
export async function nextId(
  list: (after: string, limit: number) => Promise<{ items: Listed[]; more: boolean }> = (
    after,
    limit,
  ) => get('proposals', { after: after || undefined, limit }),
  find: (id: string) => Promise<unknown> = (id) =>
    orNull(get('proposals/{id}', { id, brief: true })),
): Promise<string> {
  const { items, more } = await list('', 100);
  // Attached proposals and elections have ids of their own, outside the numbered series.
  const known = items
    .filter(({ attachment, election }) => !attachment && !election)
    .map(({ id }) => partsOf(id))
    .filter((parts) => parts !== null);
  const last = known.at(-1);
  if (!last) return FIRST_ID;
  const idOf = (number: number) => `${last.head}${String(number).padStart(last.width, '0')}`;
  let low = last.number; // a proposal with this number exists
  for (let high = more ? 10 ** last.width : low + 1; low + 1 < high;) {
    const middle = Math.floor((low + high) / 2);
    const found = partsOf((await list(idOf(middle - 1), 1)).items[0]?.id ?? '');
    if (found && found.head === last.head && found.width === last.width) low = found.number;
    else high = middle;
  }
  // Longer numbers sort among the shorter ones, as P-1000 does after P-100, so look for each id.
  const isTaken = async (number: number) => (await find(idOf(number))) !== null;
  let step = 1;
  for (; await isTaken(low + step); step *= 2) low += step;
  for (step /= 2; step >= 1; step /= 2) {
    if (await isTaken(low + step)) low += step;
  }
  return idOf(low + 1);
}
