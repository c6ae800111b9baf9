// Delays ballots on their way through a gateway, while their members vote again from a second
// device. The last ballot that was confirmed to a member must count. CONCLAVE_BIN_DIR names other
// programs, and CONCLAVE_CHAOS_SEED other delays.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { Random } from './lib/random.mjs';

const SEED = Number(process.env.CONCLAVE_CHAOS_SEED ?? 7);
const MEMBERS = ['ada', 'bob', 'cy'];
const ROUNDS = 4;
const ANSWERS = ['yes', 'no', 'abstain'];

function pass(gateway, { method, url, headers }, body) {
  return new Promise((resolve, reject) => {
    http.request(new URL(url, gateway), { method, headers }, resolve).on('error', reject).end(body);
  });
}

// Passes all requests on, except that it keeps ballots. `onBallot` tells the test, and `held` has
// a function for each that delivers it.
async function startDelay(t, gateway) {
  const delay = { held: [], onBallot: () => {} };
  const server = http.createServer(async (request, response) => {
    const body = await buffer(request);
    if (body.includes('ballot.cast')) {
      delay.held.push(async () => buffer(await pass(gateway, request, body)));
      delay.onBallot();
      return;
    }
    const answer = await pass(gateway, request, body);
    answer.pipe(response.writeHead(answer.statusCode, answer.headers));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return Object.assign(delay, { url: `http://127.0.0.1:${server.address().port}` });
}

// Returns a line for each time that a delayed ballot has replaced a confirmed one.
async function voteOnTwoDevices(t, cluster, member, key) {
  const random = new Random(SEED, member);
  const delay = await startDelay(t, cluster.webUrl());
  const words = (answer) => ['vote', 'p', answer, '--no-receipt', '--timeout', '60s'];
  const faults = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const place = random.between(0, ANSWERS.length - 1);
    const [delayed, confirmed] = [ANSWERS[place], ANSWERS[(place + 1) % ANSWERS.length]];
    // The first device is switched off as soon as its ballot is on the way.
    const started = (child) => (delay.onBallot = () => child.kill('SIGKILL'));
    await cluster.conclave(words(delayed), { key, endpoints: delay.url, started });
    assert.notEqual(delay.held.length, 0);
    await cluster.json(words(confirmed), { key, endpoints: cluster.webUrl() });
    // Some ballots stay on their way for further rounds.
    const count = round === ROUNDS ? delay.held.length : random.between(0, delay.held.length);
    for (let i = 0; i < count; i++)
      await delay.held.splice(random.between(0, delay.held.length - 1), 1)[0]();
    const [{ a }] = (await cluster.json(['ballot', 'show', 'p', member])).answers;
    if (a !== confirmed) faults.push(`${member}, round ${round}: ${a} counts, not ${confirmed}`);
  }
  return faults;
}

test(`the last confirmed ballot counts (seed ${SEED})`, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const keys = await Promise.all(MEMBERS.map((member) => cluster.admit(member)));
  await cluster.json('poll open p --title P --question q,title=Q --for 1h'.split(' '));
  const faults = [];
  for (const [i, member] of MEMBERS.entries())
    faults.push(...(await voteOnTwoDevices(t, cluster, member, keys[i])));
  assert.deepEqual(faults, []);
});
