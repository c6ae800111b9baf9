// How long the nodes of a large cluster are silent under a constitution.
//
// Admits members who belong to 256 groups at random. Then it checks and adopts a constitution,
// replaces it with one that seats a council, opens votes, and lets 1,000 terms end at the same time.
// For each it prints the longest time that any node took to answer `status`, and fails above 100 ms.
// On a busy machine, read the processor time that the node's event loop used meanwhile.
// `bench/run budget` counts the instructions of a ballot with and without a constitution.
// It installs the npm packages of tests/process/second-client.
//
//   --members N      members, from 1000 to 999999 (default 100000)
//   --groups-each N  groups of each member, from 1 to 15 (default 8)
//   --first-terms N  holders whom the first file seats as well, from 1 to 1000 (default 1000)
//   --term-s N       time from the adoption to the end of the terms (default 15)
import { generateKeyPairSync } from 'node:crypto';
import { Random } from '../../tests/chaos/lib/random.mjs';
import { callPatiently, connect, submitAll } from '../../tests/process/support/chair.mjs';
import { pause, startCluster, until } from '../lib/cluster.mjs';
import { printHead, printRow, times } from '../lib/figures.mjs';
import { describeMachine } from '../lib/machine.mjs';
import { Silence } from '../lib/silence.mjs';

const LIMIT_MS = 100;
const GROUPS = 256;
const TERMS = 1000;
const DAY_MS = 86_400_000;
const ADMITTED_AT_ONCE = 5000;
const VOTING_GROUPS = 16;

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

export default async function (options) {
  const cluster = await startCluster();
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
    await submit(...times(Math.min(ADMITTED_AT_ONCE, options.members - first), (i) => admission(first + i, random, options.groupsEach)));
  }
  await submit({ kind: 'member.update', body: { id: 'chair', add_classes: ['officers'] } });
  await cluster.digests();

  const silence = new Silence(cluster);
  let worstMs = 0;
  async function row(what, act) {
    leader = await cluster.leader();
    const { silentMs, busyMs, elections } = await silence.during(act);
    worstMs = Math.max(worstMs, silentMs);
    printRow(what, silentMs, busyMs, elections);
  }
  async function adopt(file, replaces) {
    await submit({ kind: 'constitution.apply', body: { file, ...replaces } });
    await everywhere('cluster.get', {}, (answer) => answer.constitution?.title === file.title);
  }
  async function openVote(category) {
    await submit({ kind: 'proposal.submit', body: { id: category, title: 'A motion', category, body: 'Shall we?' } });
    await everywhere('proposal.get', { id: category }, ({ stage }) => stage === 'voting');
  }

  console.log(`${options.members} members, each in ${options.groupsEach} of ${GROUPS} groups, ${describeMachine()}`);
  printHead('what happens', 'silent, ms', 'processor time, ms', 'elections');
  await row('nothing', () => pause(1000));
  const untilMs = Date.now() + options.termS * 1000;
  const first = constitution('First', 'founders', options.firstTerms, untilMs + DAY_MS);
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
  return worstMs <= LIMIT_MS ? 0 : 1;
}
