// Runs the examples of `--help` against a cluster. An example must succeed, unless it needs
// something that this cluster or directory lacks.
import assert from 'node:assert/strict';
import test from 'node:test';
import { binaryDirectory, Cluster, run } from './support/cluster.mjs';

const CANNOT_RUN = [
  // They run for ever, or change this machine, its keys or the nodes.
  /^conclave (login|join|notify|mcp|agent|top|watch|cluster|host|init|certs|backup|restore)\b/,
  /^conclave (trustee|witness|key|recovery stop|member leave|constitution (apply|propose))\b/,
  /--(follow|wait|watch|context)\b/,
  // They need other hosts or programs.
  /:\/\/|\/(etc|var|srv|mnt)\/|--(endpoint|mail|subscribe|cluster)\b| -e |[|;&]|\$\(/,
  /(:|~)\.\.\./, // a placeholder for a key
];

// The refusals that mean: the example's people, objects, files or terminal do not exist here.
const LACKS = [
  /\b(unknown_[a-z]+|not_found|duplicate_id|wrong_stage|poll_closed)\b/,
  /no such file|there is no (file|notice|withholding)|nor a readable key file/i,
  /(no|a) constitution|on a terminal|add --yes|not a git repository/,
  /has no ballot|is open already|has the kind|is not in the group|no (recovery|departure) of/,
];

const matches = (patterns, text) => patterns.some((pattern) => pattern.test(text));

const FIRST = ['poll open', 'vote'];

function examplesOf(commands) {
  const rank = ({ command, verb }) => {
    const place = FIRST.findIndex((name) => `${command} ${verb}`.startsWith(name));
    return place < 0 ? FIRST.length : place;
  };
  return commands
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ examples }) => (examples ?? '').replaceAll('\\\n', '').split('\n'))
    .filter((line) => line.startsWith('conclave ') && !matches(CANNOT_RUN, line));
}

test('the examples of --help work', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const { directory } = cluster;
  const environment = {
    PATH: `${binaryDirectory}:${process.env.PATH}`,
    HOME: directory,
    CONCLAVE_RECEIPTS: `${directory}/receipts`,
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: `${cluster.data}/chair.key`,
  };
  for (const member of ['ada', 'bob', 'cy']) await cluster.admit(member);
  for (const id of ['P-001', 'P-002'])
    await cluster.json(['proposal', 'submit', id, '--title', id, '--body', 'A text']);
  const examples = examplesOf((await cluster.json(['help'])).commands);
  const faults = [];
  let succeeded = 0;
  for (const example of examples) {
    const { status, error } = await run('bash', ['-c', example], { directory, environment });
    succeeded += status === 0 ? 1 : 0;
    const mayLack = !/^conclave poll open (?!.*--file)/.test(example);
    if (status !== 0 && !(mayLack && matches(LACKS, error)))
      faults.push(`${example}\n    ${error.trim()}`);
  }
  t.diagnostic(`${succeeded} of ${examples.length} examples have succeeded`);
  assert.ok(faults.length === 0, faults.join('\n'));
  assert.ok(succeeded > examples.length / 4);
});
