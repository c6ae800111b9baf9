// Suggests members after a typed "@". docs/guides/DISCUSSION.md defines mentions.
import type * as Api from './answers.d.ts';
import { get } from './api.ts';
import { membersSpelled } from './member_id.ts';

const SMALL_TEAM = 200;
const FOUND_MOST = 6;

/** All members of a small team, or null for a larger one. */
let team: Promise<Api.Member[] | null> | null = null;

async function loadTeam() {
  const { items, more } = await get('members', { limit: SMALL_TEAM });
  return more ? null : items;
}

/**
 * Returns the partial id after an "@" at the end of `text`, which is the text up to the cursor.
 * Returns null if there is no such "@".
 */
export const startedMention = (text: string) =>
  /(?:^|[^\w.+\-%/\\@])@([\w.:+-]{0,64})$/.exec(text)?.[1] ?? null;

/** Returns members whose id begins with `start`. In small teams, names are searched too. */
export async function findMembers(start: string): Promise<Api.Member[]> {
  team ??= loadTeam().catch(() => {
    team = null;
    return null;
  });
  const known = await team;
  const wanted = start.toLowerCase();
  if (known) {
    const fits = ({ id, name }: Api.Member) =>
      [id, ...name.split(/\s+/)].some((word) => word.toLowerCase().startsWith(wanted));
    return known
      .filter(fits)
      .filter(({ status }) => status !== 'revoked' && status !== 'historic')
      .slice(0, FOUND_MOST);
  }
  if (start === '') return [];
  const [exact, following] = await Promise.all([
    membersSpelled(start),
    get('members', { after: start, limit: FOUND_MOST }),
  ]);
  return [...exact, ...following.items.filter(({ id }) => id.startsWith(start))].slice(
    0,
    FOUND_MOST,
  );
}
