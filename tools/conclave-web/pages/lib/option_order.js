// The order in which a voter sees the options of a question. People and models favour what stands first, so the order differs from voter to voter.
// docs/reference/SEMANTICS.md defines it, so that everybody can work it out again.
import { sha256, toHex } from './verify/bytes.js';

const HEAD = 'conclave order v1\n';

/** Returns the options in the order of this voter, by ascending SHA-256. `cluster` is the id of the cluster, 16 bytes.
 * @template {{id: string}} Option
 * @param {{cluster: Uint8Array, poll: string, question: string, member: string}} voter @param {Option[]} options @returns {Promise<Option[]>} */
export async function shuffledFor({ cluster, poll, question, member }, options) {
  const hashes = new Map(await Promise.all(options.map(async (option) => /** @type {[Option, string]} */ ([
    option, toHex(await sha256(HEAD, cluster, poll, [0], question, [0], member, [0], option.id)),
  ]))));
  const hashOf = (/** @type {Option} */ option) => /** @type {string} */ (hashes.get(option));
  return [...options].sort((a, b) => (hashOf(a) < hashOf(b) ? -1 : 1));
}
