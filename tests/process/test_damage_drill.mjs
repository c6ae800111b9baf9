// The damage drill: flips bits at random places of a node's files, one at a time, while a cluster
// of three decides ballots. The node must report each bit and repair it: afterwards it is ready,
// votes, and has the same digest as the others. At the end, every acknowledged ballot is counted
// once.
//
//   CONCLAVE_DRILL_PLACES=50 CONCLAVE_DRILL_SEED=7 tests/process/run test_damage_drill.mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, inParallel, until } from './support/cluster.mjs';
import { drawPlace, flipBit, placesOfFile, placesOfJournal, placesOfStore } from './support/disk_places.mjs';
import { commandsOf, recountYesNo } from './support/recount.mjs';
import { byTier } from './support/tier.mjs';

const placeCount = Number(process.env.CONCLAVE_DRILL_PLACES ?? byTier(6, 12));
const seed = Number(process.env.CONCLAVE_DRILL_SEED ?? 1);
const nodes = 3;
const voterCount = 12;

// Mulberry32: the same numbers for the same seed.
function randomOf(state) {
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

// The files, and how many of twenty flips each gets.
const targets = [
  ...Array(7).fill('log/data.mdb'), ...Array(6).fill('state/data.mdb'), ...Array(3).fill('log/journal'),
  'seat', 'peers', 'checkpoint', 'state/TRUST',
];
const manners = ['while it is off', 'after kill -9', 'while it runs, then kill -9'];

const wasted = 'pages belong to nothing, which wastes their space';
// A node's reports of damage, one line for each kind.
const said = [
  ['the log was lost, and the node came back', /a new log takes the place of the damaged one/],
  ['an entry was fetched from another node', /an entry of the log was repaired from another node/],
  ['the state was made anew', /the state on disk cannot be trusted|the state is damaged/],
  ['a small file was made anew', /a small file is damaged: rebuilding it/],
  [wasted, /pages of a data file belong to nothing.*/],
];

// Casts ballots all the time: each member votes once in a poll, one after the other, and then the
// next poll begins.
class Voting {
  constructor(cluster, keys) {
    Object.assign(this, { cluster, keys, polls: [], acknowledged: 0, wanted: true, pausing: null });
    this.done = this.run();
    this.done.catch(() => {}); // paused() and end() handle the error
  }

  // Returns a promise that resolves when the last ballot is answered.
  end() {
    this.wanted = false;
    return this.done;
  }

  async run() {
    for (let round = 0; this.wanted; round++) {
      const poll = { name: `drill-${round}`, acknowledged: [] };
      await this.gate();
      await until('a poll is open', async () => {
        if (!this.wanted) return true;
        const answer = await this.cluster.conclave(['poll', 'open', poll.name, '--title', poll.name, '--for', '1h', '--timeout', '10s',
          '--question', 'q,policy=simple-majority,title=Shall we?']);
        return answer.status === 0 || /duplicate_id/.test(answer.error + answer.out); // or an earlier attempt has opened it
      });
      this.polls.push(poll);
      for (const [voter, key] of this.keys.entries()) {
        if (!this.wanted) return;
        await this.gate();
        const answer = await this.cluster.conclave(['vote', poll.name, 'q=yes', '--yes', '--json', '--timeout', '20s'], { key });
        assert.ok([0, 5, 7].includes(answer.status), `vote: exit ${answer.status}: ${answer.error}`);
        if (answer.status === 0) {
          poll.acknowledged.push(`voter-${voter}`);
          this.acknowledged++;
        }
      }
    }
  }

  async gate() {
    while (this.pausing) {
      this.idle();
      await this.pausing;
    }
  }

  // Runs `job` while no ballot is in progress.
  async paused(job) {
    let resume;
    const idle = new Promise((resolve) => (this.idle = resolve));
    this.pausing = new Promise((resolve) => (resume = resolve));
    try {
      await Promise.race([idle, this.done]);
      return await job();
    } finally {
      this.pausing = null;
      resume();
    }
  }
}

class Log {
  constructor(cluster, node) {
    this.file = path.join(cluster.data, `node${node}.log`);
    this.before = fs.readFileSync(this.file);
  }

  text() {
    return fs.readFileSync(this.file).subarray(this.before.length).toString();
  }

  // Returns the damage that the node has reported for this bit. Each start reports wasted space again, so an earlier report of it belongs
  // to an earlier bit.
  finding() {
    const text = this.text();
    const isNew = (what, found) => found && (what !== wasted || !this.before.includes(found[0]));
    return said.find(([what, pattern]) => isNew(what, text.match(pattern)))?.[0];
  }
}

function placesOf(directory, target) {
  const file = path.join(directory, target);
  if (target === 'log/journal') return placesOfJournal(file, placesOfStore(path.join(directory, 'log/data.mdb')).mark);
  return target.endsWith('.mdb') ? placesOfStore(file).places : placesOfFile(file);
}

const seatOf = async (cluster, node) => (await cluster.status()).nodes.find((entry) => Number(entry.node) === node);

// Restarts a node that has stopped, as a service manager does, until `done` returns true. Returns
// the number of starts.
async function keepUp(cluster, node, what, done) {
  let starts = 0;
  await until(what, async () => {
    if (!cluster.runs(node)) {
      assert.ok(++starts <= 5, 'started five times in vain');
      await cluster.local('restart', String(node)).catch(() => {}); // it may stop before the command sees it run
    }
    return done();
  });
  return starts;
}

async function isWhole(cluster, node) {
  if ((await cluster.http(node, '/readyz'))?.status !== 200) return false;
  const entry = await seatOf(cluster, node);
  return entry.up && entry.status.seat === 'voter';
}

// Flips a bit. Returns null if no such place is in use at the moment.
async function flipOne(cluster, node, target, manner, random) {
  const directory = path.join(cluster.data, `node${node}`);
  const file = path.join(directory, target);
  const log = new Log(cluster, node);
  // A node that has found the bit itself may have stopped already.
  const off = async () => {
    await cluster.local(manner === manners[0] ? 'stop' : 'kill', String(node)).catch((error) => {
      if (!error.message.includes(`node ${node} does not run`)) throw error;
    });
    await until(`node ${node} is off`, () => !cluster.runs(node));
  };
  if (manner !== manners[2]) await off();
  const places = placesOf(directory, target);
  const place = places.length === 0 ? null : drawPlace(places, random);
  const harmless = place !== null && flipBit(file, place);
  if (manner === manners[2]) await off();
  return { place, harmless, log };
}

test(`${placeCount} bits flipped at random places are found and repaired`, { timeout: 1_500_000 }, async (t) => {
  const random = randomOf(seed);
  const cluster = await Cluster.start(t, nodes);
  const voters = Array.from({ length: voterCount }, (_, voter) => voter);
  const keys = await inParallel(voters, 8, (voter) => cluster.admit(`voter-${voter}`));
  const body = path.join(cluster.directory, 'body.md');
  for (let i = 0; i < 12; i++) { // values on one page and on several pages
    fs.writeFileSync(body, `What ${i} is about. `.repeat(i % 2 === 0 ? 40 : 600));
    await cluster.json(['proposal', 'submit', `P-${i}`, '--title', `Proposal ${i}`, '--file', body]);
  }
  const voting = new Voting(cluster, keys);
  t.after(() => voting.end().catch(() => {})); // its failure is reported by the test itself
  const table = new Map();
  const unused = [];
  const began = Date.now();
  t.diagnostic(`seed ${seed}`);

  for (let number = 1; number <= placeCount;) {
    const node = 1 + Math.floor(random() * nodes);
    const target = targets[Math.floor(random() * targets.length)];
    // The journal has entries that LMDB lacks only while it is being written.
    const manner = target === 'log/journal' ? manners[1] : manners[Math.floor(random() * manners.length)];
    const { place, harmless, log } = await flipOne(cluster, node, target, manner, random);
    const where = place === null ? target : `${target}, byte ${place.at}, bit ${place.bit} (${place.what}) of node ${node}, ${manner}`;
    let starts = 0;
    let finding;
    try {
      starts += await keepUp(cluster, node, 'it is found, or everything was read', async () => {
        finding = log.finding();
        if (finding || place === null) return true;
        const metrics = await cluster.http(node, '/metrics');
        return /^conclave_scrub_rounds_total [1-9]/m.test(metrics?.text ?? '');
      });
      starts += await keepUp(cluster, node, 'it is ready and votes', () => isWhole(cluster, node));
      finding ??= log.finding();
    } catch (error) {
      throw new Error(`${where}: ${error.message}\n${log.text()}`, { cause: error });
    }
    const digests = await voting.paused(() => cluster.digests());
    assert.equal(new Set(digests).size, 1, `${where}: digests ${digests}`);
    if (place === null || (finding === undefined && (manner === manners[2] || harmless))) {
      // The flipped bit had no effect. There was no such place in use, or the running node has
      // overwritten or released it before it was read again. Or the bit is in a key that only
      // separates two pages, and the changed key still does so (disk_places.mjs).
      unused.push(where);
      assert.ok(unused.length <= 2 * placeCount, `places in use are too rare: ${unused.join('; ')}`);
      continue;
    }
    assert.ok(finding, `${where}: nobody found it\n${log.text()}`);
    const key = `${target} | ${place.what} | ${finding}`;
    table.set(key, (table.get(key) ?? 0) + 1);
    t.diagnostic(`${number}: ${where}: ${finding}${starts > 1 ? `, ${starts} starts` : ''}`);
    number++;
  }

  await voting.end();
  const exported = await cluster.conclave(['export']);
  assert.equal(exported.status, 0, exported.error);
  const commands = commandsOf(exported.out);
  for (const poll of voting.polls) {
    const recount = recountYesNo(commands, poll.name, 'q');
    for (const member of poll.acknowledged) assert.equal(recount.accepted.get(member), 1, `${poll.name}: the ballot of ${member}`);
    for (const [member, times] of recount.accepted) assert.equal(times, 1, `${poll.name}: ${member} was accepted ${times} times`);
  }
  for (const [key, count] of [...table].sort()) t.diagnostic(`${String(count).padStart(3)}  ${key}`);
  t.diagnostic(`${placeCount} of ${placeCount} found and repaired in ${Math.round((Date.now() - began) / 1000)} s; ${unused.length} draws hit nothing in use; ` +
    `${voting.acknowledged} ballots acknowledged meanwhile, each there once`);
});
