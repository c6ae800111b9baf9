// Pseudorandom choices. Each depends only on the seed and the purpose of the choice. So a run with the same seed gives the same choices, even if
// the members act in another order.
import { createHash } from 'node:crypto';

/**
 * Returns a pseudorandom number from 0 to `count` - 1.
 * @param {number} count
 * @param {string[]} purpose
 */
export function draw(count, ...purpose) {
  return createHash('sha256').update(purpose.join('\n')).digest().readUInt32BE(0) % count;
}

/**
 * @template T
 * @param {T[]} list
 * @param {string[]} purpose
 */
export const pick = (list, ...purpose) => list[draw(list.length, ...purpose)];
