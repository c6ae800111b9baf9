// The amendment that a simulated member of cluster/hive writes: the team elects its leader, and votes blind on ordinary proposals.

/**
 * Returns the constitution's file with the new rules. The new steps are timed in rounds, which are as long as the file's discussions.
 * The steps that fail if the members come late get more than one round.
 * @param {string} file
 * @returns {string}
 */
export function amended(file) {
  const seconds = Number(/at_least: (\d+)s/.exec(file)?.[1]);
  /** @type {(count: number) => string} */
  const rounds = (count) => `${Math.ceil(count * seconds)}s`;
  /** @type {[RegExp, string][]} */
  const changes = [
    [/^ {2}leader: .*$/m, '  leader: {seats: 1, term: 180d, holdover: 30d}'],
    [/^policies:$/m, `$&
  election: {method: approval, pass: [0, 1, ">="], tie: listed, revote: final, early_close: {min_open: 0s}}`],
    [/^ {8}open_for: 7d$/m, `        open_for: ${rounds(3)}
        hidden: sealed
        second: ${rounds(1.5)}`],
    [/^tracks:$/m, `$&
  election:
    elects: {group: leader, before: 14d}
    steps:
      - {name: nominations, kind: discussion, at_least: ${rounds(1.5)}, at_most: ${rounds(1.5)}, late: next, takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d}
  nominate:
    effects: [{option.add: {member: $member}}]
    steps: []
`],
  ];
  return changes.reduce((text, [pattern, replacement]) => {
    if (!pattern.test(text)) throw new Error(`the constitution has nothing like ${pattern}`);
    return text.replace(pattern, replacement);
  }, file);
}
