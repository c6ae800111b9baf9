// Ids for things that people name only by their titles.

/** Crockford's base 32, which leaves out letters that look like others. */
const LETTERS = '0123456789abcdefghjkmnpqrstvwxyz';

/**
 * Returns an id such as "v-7k2m9xq4". It says nothing about the title, so it works in any script,
 * and gives nothing away if the title is taken down.
 */
export function newId(prefix: string) {
  const bytes = [...crypto.getRandomValues(new Uint8Array(8))];
  return `${prefix}-${bytes.map((byte) => LETTERS[byte % 32]).join('')}`;
}
