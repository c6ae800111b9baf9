// The run with --effects: kills the leader while it enacts proposals, and checks that the effects of each ran all or none, and once.
//
// Proposals come in pairs of rivals. Both pass, but their last effects admit the same id with different keys. So the later one fails at its last
// effect, and must leave no trace of the others. A single voter decides, so each ballot closes a poll. Half of the pairs are enacted in the entry
// that closes their poll, and half by a timer shortly after it. The leader is killed in the middle of a stream of these ballots.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Client } from './clients.mjs';
import { pages, settle } from './finals.mjs';
import { Random } from './random.mjs';
import { Connection, keyOf, seedOf } from './rpc.mjs';
import { sleep, until } from './time.mjs';

const pairsPerKill = 12;
const ballotsUnderWay = 6;
const enactAfterMs = 5;
const patienceMs = 120_000;
const dayMs = 86_400_000;

function constitution() {
  const vote = { name: 'vote', kind: 'vote', by: ['board'], policy: 'majority', open_for: dayMs };
  const track = (...steps) => ({ may: ['member.admit', 'meetings', 'group:crew'], max_open: 200, steps });
  return {
    title: 'Chaos',
    groups: { board: { initial: ['chair'] }, crew: {} },
    policies: { majority: { method: 'yesno', pass: [1, 2, '>'], revote: 'final', early_close: { min_open_ms: 0 } } },
    tracks: {
      amend: { may: ['rules'], steps: [vote] },
      now: track(vote),
      later: track(vote, { name: 'enact', kind: 'enact', after: enactAfterMs }),
    },
  };
}

// Returns the two proposals that compete for the id `prize`.
function rivals(prize, track) {
  const key = (text) => keyOf(seedOf(text)).publicKey;
  return ['a', 'b'].map((side) => {
    const id = `${prize}-${side}`;
    const effects = [
      { 'member.admit': { id, key: key(id) } },
      { 'group.add': { group: 'crew', members: [id] } },
      { 'meeting.call': { id, title: 'Called', at: Date.now() + 30 * dayMs, for_ms: 3_600_000 } },
      { 'meeting.update': { id, title: 'Changed' } },
      { 'member.admit': { id: prize, name: id, key: key(`${id}/prize`) } },
    ];
    return { id, prize, track, effects };
  });
}

// Reads what a node has of the proposals and their effects.
async function readState(world, node) {
  const connection = await Connection.open(world.endpoint(node));
  try {
    const list = (method) => pages(connection, method, {}, (item) => item?.id);
    const [proposals, members, meetings, notices] = await Promise.all(['proposal.list', 'member.list', 'meeting.list', 'notice.list'].map(list));
    return { proposals, members, meetings, notices };
  } finally {
    connection.close();
  }
}

// Returns the problems of one node's state. `proposals` are those that were submitted.
function checkEffects(proposals, state) {
  const [stored, members, meetings] = [state.proposals, state.members, state.meetings].map((items) => new Map(items.map((item) => [item.id, item])));
  const problems = [];
  for (const { id, prize, effects } of proposals) {
    const notices = state.notices.filter(({ proposal }) => proposal === id);
    const found = {
      stage: stored.get(id)?.stage,
      groups: members.get(id)?.classes,
      meeting: meetings.has(id) ? [meetings.get(id).title, meetings.get(id).sequence] : undefined,
      notices: notices.map(({ kind, effect }) => (effect ? Object.keys(effect)[0] : kind)),
      entries: new Set(notices.map(({ index }) => index)).size,
    };
    const all = { stage: 'accepted', groups: ['crew'], meeting: ['Changed', 1], notices: effects.map((effect) => Object.keys(effect)[0]), entries: 1 };
    const none = { stage: 'revision', groups: undefined, meeting: undefined, notices: ['not_enacted'], entries: 1 };
    const expected = members.get(prize)?.name === id ? all : none;
    if (!members.has(prize)) problems.push(`neither ${id} nor its rival was enacted`);
    if (!isDeepStrictEqual(found, expected)) problems.push(`${id} has ${JSON.stringify(found)}, and not ${JSON.stringify(expected)}`);
  }
  return problems;
}

class Assembly {
  // options: seed, cluster, chairSeed
  constructor(world, options) {
    this.world = world;
    this.random = new Random(options.seed, 'effects');
    this.proposals = [];
    const endpoints = world.nodes.map(({ id }) => world.endpoint(id));
    this.chair = new Client({ ...options, endpoints, note: () => {} }, 'chair', keyOf(options.chairSeed));
  }

  async submit(kind, body) {
    const { outcome, code, message } = await this.chair.submit(kind, kind, body, patienceMs);
    if (outcome !== 'ok') throw new Error(`${kind} ${body.id ?? body.poll ?? ''}: ${outcome} ${message ?? code ?? ''}`);
  }

  async waitForNoneAt(stage) {
    const isDone = await until(async () => (await this.chair.persist('proposal.list', { stage }, patienceMs))?.items.length === 0, patienceMs);
    if (!isDone) throw new Error(`proposals are still at the stage ${stage} after ${patienceMs / 1000} s`);
  }

  // Submits pairs of rivals, and returns them when their votes are open.
  async propose(round) {
    const proposals = Array.from({ length: pairsPerKill }, (_, i) => rivals(`p${round}-${i}`, i % 2 ? 'later' : 'now')).flat();
    await Promise.all(proposals.map(({ id, track, effects }) => this.submit('proposal.submit', { id, title: id, body: 'Chaos', track, effects })));
    await this.waitForNoneAt('submitted');
    this.proposals.push(...proposals);
    return proposals;
  }

  // Passes the proposals, and kills the leader a moment after some of the ballots were acknowledged. Every second kill is a power cut, after which
  // the node applies entries again. Returns a line for the report.
  async enact(proposals, round) {
    const { world, random } = this;
    const leader = await world.leader(patienceMs);
    const waiting = random.shuffle(proposals);
    const killAfter = random.between(1, proposals.length - 2 * ballotsUnderWay);
    const isPowerCut = round % 2 === 0;
    let acknowledged = 0;
    let killed = null;
    const kill = async () => {
      await sleep(random.between(0, enactAfterMs));
      const line = `${isPowerCut ? 'power cut' : 'kill -9'} of the leader, node ${leader.id}, after ${acknowledged} of ${proposals.length} deciding ballots`;
      await (isPowerCut ? world.cutPower(leader, random.between(0, 100), round) : world.kill(leader));
      return line;
    };
    await Promise.all(Array.from({ length: ballotsUnderWay }, async () => {
      while (waiting.length > 0) {
        const { id } = waiting.pop();
        if (waiting.length === 0) await killed; // however fast the cluster is, the next leader has something to enact
        await this.submit('ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a: 'yes' }] });
        if (++acknowledged === killAfter) killed = kill();
      }
    }));
    world.start(leader);
    await this.waitForNoneAt('voting');
    await world.ready(leader);
    return killed;
  }
}

// Exports the log through a node, and lets the auditor decide all of it again.
export function verify(world, node) {
  const { host, port } = world.endpoint(node);
  const env = { CONCLAVE_ENDPOINTS: `${host}:${port}`, CONCLAVE_CA: path.join(world.directory, 'certs/ca.pem'), CONCLAVE_RECEIPTS: 'off' };
  const conclave = (...args) => spawnSync(path.join(world.programs, 'conclave'), args, { env, encoding: 'utf8' });
  const file = path.join(world.directory, 'export.jsonl');
  const exported = conclave('export', '--out', file, '--timeout', `${patienceMs}ms`);
  const { status, stdout, stderr } = exported.status === 0 ? conclave('verify', '--export', file) : exported;
  return { ok: status === 0, text: (stdout + stderr).trim() };
}

// Kills the leader `options.effects` times. Returns the problems that were found.
export async function killDuringEffects(world, options, say, isInterrupted) {
  const assembly = new Assembly(world, options);
  await assembly.submit('constitution.apply', { file: constitution() });
  for (let round = 1; round <= options.effects && !isInterrupted(); round++) {
    say(await assembly.enact(await assembly.propose(round), round));
  }
  assembly.chair.leave();

  const problems = [];
  const settled = await settle(world);
  for (const { node, digest } of settled) {
    if (digest !== settled[0].digest) problems.push(`node ${node} has another digest than node ${settled[0].node}`);
    problems.push(...checkEffects(assembly.proposals, await readState(world, node)).map((problem) => `node ${node}: ${problem}`));
  }
  const { ok, text } = verify(world, settled[0].node);
  if (!ok) problems.push('conclave verify failed');
  say(`${assembly.proposals.length} proposals passed, of which half must be enacted; checked on ${settled.length} nodes. conclave verify:\n${text}`);
  return problems;
}
