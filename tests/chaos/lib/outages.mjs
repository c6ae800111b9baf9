// The run with --outages: takes a majority of the nodes away during a vote, until after its deadline.
//
// Three of twelve members vote for a proposal at once. The other nine vote against it when the cluster is back, and must win. The first outage
// pauses the nodes in real time. The others kill them, and set all clocks forward.
import { Client } from './clients.mjs';
import { verify } from './effects.mjs';
import { settle } from './finals.mjs';
import { Random } from './random.mjs';
import { keyOf, seedOf } from './rpc.mjs';
import { until } from './time.mjs';

const PATIENCE_MS = 120_000;
const DAY_MS = 86_400_000;
const SHORT_VOTE_MS = 30_000; // a shorter outage gives no time back
const EARLY = ['m1', 'm2', 'm3'];
const LATE = ['chair', 'm4', 'm5', 'm6', 'm7', 'm8', 'm9', 'm10', 'm11'];

function constitution() {
  const steps = (openForMs) => [
    { name: 'vote', kind: 'vote', policy: 'majority', open_for: openForMs },
  ];
  const majority = {
    method: 'yesno',
    pass: [1, 2, '>'],
    revote: 'final',
    early_close: { min_open_ms: 0 },
  };
  return {
    title: 'Chaos',
    policies: { majority },
    tracks: {
      amend: { may: ['rules'], steps: steps(DAY_MS) },
      short: { categories: ['short'], steps: steps(SHORT_VOTE_MS) },
      week: { categories: ['week'], steps: steps(7 * DAY_MS) },
    },
  };
}

class Club {
  // options: seed, cluster, chairSeed
  constructor(world, options) {
    this.world = world;
    this.random = new Random(options.seed, 'outages');
    this.offsetMs = 0;
    const endpoints = world.nodes.map(({ id }) => world.endpoint(id));
    const shared = { ...options, endpoints, note: () => {}, aheadMs: () => this.offsetMs };
    const keyFor = (id) => keyOf(id === 'chair' ? options.chairSeed : seedOf(id));
    this.members = new Map(
      [...EARLY, ...LATE].map((id) => [id, new Client(shared, id, keyFor(id))]),
    );
  }

  async submit(id, kind, body) {
    const { outcome, code, message } = await this.members
      .get(id)
      .submit(kind, kind, body, PATIENCE_MS);
    if (outcome !== 'ok') throw new Error(`${kind} by ${id}: ${outcome} ${message ?? code ?? ''}`);
  }

  ask(method, params) {
    return this.members.get('chair').persist(method, params, PATIENCE_MS);
  }

  vote(voters, id, answer) {
    const ballot = { poll: `${id}-vote`, answers: [{ q: id, a: answer }] };
    return Promise.all(voters.map((voter) => this.submit(voter, 'ballot.cast', ballot)));
  }

  async found() {
    for (const id of [...this.members.keys()].filter((each) => each !== 'chair')) {
      await this.submit('chair', 'member.admit', { id, key: keyOf(seedOf(id)).publicKey });
    }
    await this.submit('chair', 'constitution.apply', { file: constitution() });
  }

  drawMajority() {
    const nodes = this.random.shuffle(this.world.members());
    return nodes.slice(0, this.random.between(Math.floor(nodes.length / 2) + 1, nodes.length));
  }

  async pauseUntil(nodes, timeMs) {
    for (const node of nodes) this.world.pause(node);
    await until(() => Date.now() > timeMs, PATIENCE_MS);
    for (const node of nodes) this.world.resume(node);
    return 'paused';
  }

  async killUntil(nodes, timeMs) {
    const { world } = this;
    await Promise.all(nodes.map((node) => world.kill(node)));
    // A leader that has not yet noticed the loss would take the jump of its clock for real time.
    const leads = ({ status }) => status.state === 'leader';
    await until(async () => !(await world.statuses()).some(leads), PATIENCE_MS);
    this.offsetMs = timeMs - Date.now();
    for (const node of world.nodes) world.setClock(node, this.offsetMs);
    for (const node of nodes) world.start(node);
    for (const node of nodes) await world.ready(node);
    return 'killed';
  }

  // Returns a line for the report, and whether the decision is right.
  async voteThroughOutage(round) {
    const id = `p${round}`;
    const track = round === 1 ? 'short' : 'week';
    await this.submit('m1', 'proposal.submit', { id, title: id, body: 'Chaos', category: track });
    await this.vote(EARLY, id, 'yes');
    const closesMs = Number((await this.ask('poll.get', { id: `${id}-vote` })).closes_at);
    const nodes = this.drawMajority();
    const how = await (round === 1
      ? this.pauseUntil(nodes, Date.now() + SHORT_VOTE_MS + 1000)
      : this.killUntil(nodes, closesMs + this.random.between(1000, 3 * DAY_MS)));
    await this.vote(LATE, id, 'no').catch((error) => {
      if (!/poll_closed|closed/.test(error.message)) throw error; // the verdict follows
    });
    // The leader closes the poll in an entry after that of the last ballot.
    const isOver = async () => (await this.ask('poll.get', { id: `${id}-vote` })).state !== 'open';
    await until(isOver, PATIENCE_MS);
    const { outcome, outages } = await this.ask('decision.get', {
      poll: `${id}-vote`,
      question: id,
    });
    const names = nodes.map((node) => node.id).join(' ');
    const line = `nodes ${names} ${how} until after the deadline of ${id}: ${outcome}, extended by ${outages?.added_ms ?? 0} ms`;
    return { line, isRight: outcome === 'failed' && outages?.count >= 1 };
  }
}

// Returns the problems that were found in `options.outages` outages.
export async function voteThroughOutages(world, options, say, isInterrupted) {
  const club = new Club(world, options);
  const problems = [];
  await club.found();
  for (let round = 1; round <= options.outages && !isInterrupted(); round++) {
    const { line, isRight } = await club.voteThroughOutage(round);
    say(line);
    if (!isRight) problems.push(`the outage has decided: ${line}`);
  }
  for (const member of club.members.values()) member.leave();

  const settled = await settle(world);
  if (settled.some(({ digest }) => digest !== settled[0].digest))
    problems.push('the digests differ');
  const { ok, text } = verify(world, settled[0].node);
  if (!ok) problems.push('conclave verify failed');
  say(`conclave verify:\n${text}`);
  return problems;
}
