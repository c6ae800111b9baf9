// Measures how long the nodes of a large cluster are silent while they adopt a constitution, open votes, and end terms. See --help.
import { generateKeyPairSync } from 'node:crypto';
import os from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { Random } from '../tests/chaos/lib/random.mjs';
import { callPatiently, connect, submitAll } from '../tests/process/support/chair.mjs';
import { Cluster, binaryDirectory, until } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';
import { Silence } from './silence.mjs';

const LIMIT_MS = 100;
const GROUPS = 256;
const TERMS = 1000;
const DAY_MS = 86_400_000;
const ADMITTED_AT_ONCE = 5000;
const VOTING_GROUPS = 16;

const usage = `usage: bench/constitution [--members N] [--groups-each N] [--first-terms N] [--term-s N] [--port N]

Starts a separate cluster (three nodes on this machine), and admits members who belong to ${GROUPS} groups at random. Then it checks and
adopts a constitution, replaces it with one that seats a council, opens votes, and lets ${TERMS} terms end at the same time. For each it
prints the longest time that any node took to answer "status" (limit: ${LIMIT_MS} ms), and the most processor time that the node's event
loop used meanwhile. The second figure is the one to read on a busy machine. At the end, bench/budget/run counts the instructions of a
ballot with and without a constitution.

  --members N      members, at least ${TERMS} (default 100000)
  --groups-each N  groups of each member, at most 15 (default 8)
  --first-terms N  holders whom the first file seats as well, 1 to ${TERMS} (default ${TERMS})
  --term-s N       time from the adoption to the end of the terms (default 15)
  --port N         first port of the cluster (default: a free one)

exit status: 0 within the limits, 1 above a limit or failed, 2 wrong usage
`;

const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const member = (i) => `m${i}`;
const teams = times(GROUPS - 2, (i) => `team-${i}`); // the other two groups are `officers` and a council

function admission(i, random, groupsEach) {
  const key = generateKeyPairSync('ed25519', { publicKeyEncoding: { type: 'spki', format: 'der' } }).publicKey.subarray(-32);
  const classes = new Set();
  while (classes.size < groupsEach) classes.add(random.pick(teams));
  return { kind: 'member.admit', body: { id: member(i), key, classes: [...classes] } };
}

// Returns a constitution. The chair can replace it by hand, and all terms of its council end at `untilMs`.
function constitution(title, council, holders, untilMs) {
  const vote = (by) => [{ name: 'vote', kind: 'vote', by, policy: 'majority', open_for: DAY_MS }];
  return {
    title,
    groups: {
      officers: {},
      [council]: { seats: TERMS, term: 365 * DAY_MS, initial: times(holders, (i) => ({ id: member(i), until: untilMs })) },
      ...Object.fromEntries(teams.map((name) => [name, {}])),
    },
    powers: { rules: ['officers'] },
    policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
    tracks: {
      amend: { may: ['rules'], steps: vote(['members']) },
      all: { categories: ['all'], steps: vote(['members']) },
      teams: { categories: ['teams'], steps: vote(teams.slice(0, VOTING_GROUPS)) },
    },
  };
}

// Returns whether every node was within the limit.
async function measure(options, undo) {
  const cluster = await Cluster.start({ after: (step) => undo.push(step) }, 3, { portBase: options.port });
  let leader = await cluster.leader();
  async function submit(...commands) {
    const { ok, ...refused } = await submitAll(cluster, leader, commands, { resends: true });
    if (ok !== commands.length) throw new Error(`${commands[0].kind} was refused: ${JSON.stringify(refused)}`);
  }
  async function ask(node, method, params) {
    const connection = connect(cluster, node);
    return callPatiently(connection, method, params).finally(() => connection.close());
  }
  // Waits until a query has the expected answer on every node, so that the work of the followers is measured too.
  const everywhere = (method, params, isExpected) => Promise.all([1, 2, 3].map((node) => until(`node ${node} answers ${method} as expected`,
    async () => isExpected(await ask(node, method, params)))));

  const random = new Random(1, 'groups');
  for (let first = 0; first < options.members; first += ADMITTED_AT_ONCE) {
    await submit(...times(Math.min(ADMITTED_AT_ONCE, options.members - first), (i) => admission(first + i, random, options['groups-each'])));
  }
  await submit({ kind: 'member.update', body: { id: 'chair', add_classes: ['officers'] } });
  await cluster.digests();

  const silence = new Silence(cluster);
  undo.push(() => silence.close());
  let worstMs = 0;
  async function row(what, act) {
    leader = await cluster.leader();
    const { silentMs, busyMs, elections } = await silence.during(act);
    worstMs = Math.max(worstMs, silentMs);
    console.log(`| ${what} | ${Math.round(silentMs)} | ${Math.round(busyMs)} | ${elections} |`);
  }
  async function adopt(file, replaces) {
    await submit({ kind: 'constitution.apply', body: { file, ...replaces } });
    await everywhere('cluster.get', {}, (answer) => answer.constitution?.title === file.title);
  }
  async function openVote(category) {
    await submit({ kind: 'proposal.submit', body: { id: category, title: 'A motion', category, body: 'Shall we?' } });
    await everywhere('proposal.get', { id: category }, ({ stage }) => stage === 'voting');
  }

  console.log(`${options.members} members, each in ${options['groups-each']} of ${GROUPS} groups, ${os.cpus().length} processors, ${binaryDirectory}\n`);
  console.log('| what happens | silent, ms | processor time, ms | elections |\n| --- | --- | --- | --- |');
  await row('nothing', () => pause(1000));
  const untilMs = Date.now() + options['term-s'] * 1000;
  const first = constitution('First', 'founders', options['first-terms'], untilMs + DAY_MS);
  await row('the first file is checked', () => ask(leader, 'constitution.check', { file: first }));
  await row('the first file is adopted', () => adopt(first));
  const replaces = (await ask(leader, 'cluster.get', {})).constitution.sha256;
  await row(`a file that seats ${TERMS} holders is adopted`, () => adopt(constitution('Second', 'council', TERMS, untilMs), { replaces }));
  await row('a vote of all members opens', () => openVote('all'));
  await row(`a vote of ${VOTING_GROUPS} groups opens`, () => openVote('teams'));
  await row(`${TERMS} terms end`, async () => {
    if (Date.now() >= untilMs) throw new Error('the terms ended before their measurement: give a longer --term-s');
    await pause(untilMs - Date.now());
    await everywhere('notice.list', { after: String(TERMS), limit: 10 }, ({ items }) => items.length === 2); // and one for each file
  });
  console.log(`\nThe longest silence, ${Math.round(worstMs)} ms, is ${worstMs > LIMIT_MS ? 'ABOVE' : 'within'} the limit of ${LIMIT_MS} ms.`);
  return worstMs <= LIMIT_MS;
}

const options = parseOptions('bench/constitution', usage,
  { members: 100_000, 'groups-each': 8, 'first-terms': TERMS, 'term-s': 15, port: 0 });
if (options.members < TERMS || options['groups-each'] > 15 || options['first-terms'] > TERMS) {
  console.error(`bench/constitution: needs at least ${TERMS} members, in at most 15 groups each, and at most ${TERMS} first terms`);
  process.exit(2);
}
const undo = [];
try {
  process.exitCode = await measure(options, undo) ? 0 : 1;
} catch (error) {
  console.error(`bench/constitution: ${error.message}`);
  process.exitCode = 1;
} finally {
  while (undo.length > 0) await undo.pop()();
}
