// Suggests members after a typed "@". docs/guides/DISCUSSION.md defines mentions.
import { get } from './api.js';
import { membersSpelled } from './member_id.js';

const SMALL_TEAM = 200;
const FOUND_MOST = 6;

/** All members of a small team, or null for a larger one. @type {Promise<any[] | null> | null} */
let team = null;

async function loadTeam() {
  const { items, more } = await get('members', { limit: SMALL_TEAM });
  return more ? null : items;
}

/** Returns the beginning of an id after an "@" that ends at the cursor, or null. @param {string} text up to the cursor */
export const startedMention = (text) => /(?:^|[^\w.+\-%/\\@])@([\w.:+-]{0,64})$/.exec(text)?.[1] ?? null;

/** Returns members whose id begins with `start`. In small teams, names are searched too. @param {string} start @returns {Promise<any[]>} */
export async function findMembers(start) {
  team ??= loadTeam().catch(() => { team = null; return null; });
  const known = await team;
  const wanted = start.toLowerCase();
  if (known) {
    const fits = (/** @type {any} */ { id, name }) => [id, ...name.split(/\s+/)].some((word) => word.toLowerCase().startsWith(wanted));
    return known.filter(fits).filter(({ status }) => status !== 'revoked' && status !== 'historic').slice(0, FOUND_MOST);
  }
  if (start === '') return [];
  const [exact, following] = await Promise.all([membersSpelled(start), get('members', { after: start, limit: FOUND_MOST })]);
  return [...exact, ...following.items.filter((/** @type {any} */ { id }) => id.startsWith(start))].slice(0, FOUND_MOST);
}
