// Makes filler for large clusters.
export const times = (count, make, from = 0) => Array.from({ length: count }, (_, i) => make(from + i));

const WORDS = `the cost of this plan is too high for what we gain and our servers need more room before any new service starts because members asked
  that backups run each night while tests show no risk so I support it although schedule budget security review design manual remain open`.split(/\s+/);

// Returns a text that depends only on `seed`.
export function prose(seed, words) {
  let state = seed + 1;
  return `${times(words, () => WORDS[(state = (state * 48_271) % 2_147_483_647) % WORDS.length]).join(' ')}.`;
}
