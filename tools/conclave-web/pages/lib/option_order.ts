// The order in which a voter sees the options of a question. People and AI models favour the first
// option, so the order differs from voter to voter. docs/reference/SEMANTICS.md defines it, so that
// everybody can recompute it.
import { sha256, toHex } from 'conclave-client/bytes.ts';

const HEAD = 'conclave order v1\n';

/**
 * Returns the options in the order of this voter, by ascending SHA-256. `cluster` is the id of the
 * cluster, 16 bytes.
 */
export async function shuffledFor<Option extends { id: string }>(
  {
    cluster,
    poll,
    question,
    member,
  }: { cluster: Uint8Array; poll: string; question: string; member: string },
  options: Option[],
): Promise<Option[]> {
  const hashed = await Promise.all(
    options.map(async (option) => ({
      option,
      hash: toHex(await sha256(HEAD, cluster, poll, [0], question, [0], member, [0], option.id)),
    })),
  );
  return hashed.sort((a, b) => (a.hash < b.hash ? -1 : 1)).map(({ option }) => option);
}
