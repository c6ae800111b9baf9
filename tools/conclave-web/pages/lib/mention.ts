// Mentions of members, which docs/reference/PROCEDURE.md defines. A stored text has `@id`. People
// read and type `@Name`, and get suggestions after an "@".
import type * as Api from 'conclave-client/answers.ts';
import { get } from './api.ts';
import { foldedText } from './folded.ts';
import { membersSpelled } from './member_id.ts';

const SMALL_TEAM = 200;
const FOUND_MAX = 6;
/** The cluster ignores further mentions in a text. */
export const MENTIONS_MAX = 32;

const AT = /(?<![\w.+\-%/\\@])@/.source;
const MENTION = new RegExp(`${AT}([A-Za-z0-9](?:[\\w.:+-]{0,62}\\w)?)(?!\\w)`);
const STARTED = new RegExp(`${AT}([\\p{L}\\p{M}\\p{N}_.:+-]{0,64})$`, 'u');

/** Returns the parts of a text at even places, and the ids that it mentions between them. */
export const splitMentions = (text: string) => text.split(MENTION);

/** Returns the text with `@Name` for each `@id` that `names` has. */
export const withNames = (text: string, names: Map<string, string>) =>
  splitMentions(text)
    .map((part, at) => (at % 2 === 0 ? part : `@${names.get(part) ?? part}`))
    .join('');

/** Reverses `withNames`. Of names that begin alike, the longest counts. */
export function withIds(text: string, names: Map<string, string>) {
  const longestFirst = [...names].sort(([, a], [, b]) => b.length - a.length);
  return text
    .split(new RegExp(AT))
    .map((part, at) => {
      const found = longestFirst.find(
        ([, name]) => part.startsWith(name) && !/^[.:+-]*\w/.test(part.slice(name.length)),
      );
      return at > 0 && found ? found[0] + part.slice(found[1].length) : part;
    })
    .join('@');
}

/** All members of a small team, or null for a larger one. */
let team: Promise<Api.Member[] | null> | null = null;

async function loadTeam() {
  const { items, more } = await get('members', { limit: SMALL_TEAM });
  return more ? null : items;
}

/**
 * Returns the partial name after an "@" at the end of `text`, which is the text up to the cursor.
 * Returns null if there is no such "@".
 */
export const startedMention = (text: string) => STARTED.exec(text)?.[1] ?? null;

/** Returns members whose id begins with `start`. In small teams, names are searched too. */
export async function findMembers(start: string): Promise<Api.Member[]> {
  team ??= loadTeam().catch(() => {
    team = null;
    return null;
  });
  const known = await team;
  const wanted = foldedText(start);
  if (known) {
    const fits = ({ id, name }: Api.Member) =>
      [id, ...name.split(/\s+/)].some((word) => foldedText(word).startsWith(wanted));
    return known
      .filter(fits)
      .filter(({ status }) => status !== 'revoked' && status !== 'historic')
      .slice(0, FOUND_MAX);
  }
  if (start === '') return [];
  const [exact, following] = await Promise.all([
    membersSpelled(start),
    get('members', { after: start, limit: FOUND_MAX }),
  ]);
  return [...exact, ...following.items.filter(({ id }) => id.startsWith(start))].slice(
    0,
    FOUND_MAX,
  );
}
