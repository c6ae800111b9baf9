// Tests automatic replacement down to the last majority. Three of five nodes vote. While 100
// members vote, a standby replaces each voter that is killed, until one more failure is all that
// the cluster can tolerate. Nodes that return become standbys. Every acknowledged ballot is counted
// once on all five nodes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Cluster, inParallel, until } from './support/cluster.mjs';
import { Drill, JoiningNode, width } from './support/drill.mjs';

const voterCount = 100;
const afterMs = 10_000; // the lowest value that is allowed

test('down to the last majority while 100 members vote', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const drill = new Drill(cluster);
  drill.endpoints = [1, 2, 3].map((node) => cluster.endpoint(node));
  drill.keys = await inParallel(Array.from({ length: voterCount }, (_, voter) => voter), width, (voter) => cluster.admit(`voter-${voter}`));
  const joining = [4, 5].map((id) => new JoiningNode(t, cluster, id));
  for (const node of joining) {
    await drill.ok('cluster', 'add', String(node.id), '--standby', '--peer', node.peer, '--client', node.client);
    node.start('--join', node.ticket);
    drill.endpoints.push(node.client);
  }
  await drill.seated('1:voter 2:voter 3:voter 4:standby 5:standby');

  // Invalid settings are refused, with the reason.
  await drill.refused(2, /not "off" or a time/, 'cluster', 'set', '--auto-replace', 'soon');
  await drill.refused(2, /not "off" or a time/, 'cluster', 'set', '--auto-replace', '10500ms');
  await drill.refused(6, /auto_replace_s 9 is not 0 \(never\) or 10 to 2592000 seconds/, 'cluster', 'set', '--auto-replace', '9s');
  await drill.refused(2, /nothing to change/, 'cluster', 'set');
  assert.match(await drill.ok('cluster', 'show'), /auto-replace +off/);
  assert.match(await drill.ok('cluster', 'set', '--auto-replace', `${afterMs / 1000}s`), /a standby replaces a voting node that has been unreachable for 10s/);
  assert.match(await drill.ok('cluster', 'show'), /auto-replace +after 10s/);
  assert.match(await drill.ok('cluster', 'status'), /^eligible standbys: 2; a failed voting node is replaced after 10s$/m);

  // A standby that a chair demotes cannot replace voters, unless the command has --spare.
  await drill.ok('cluster', 'demote', '4');
  assert.match(await drill.ok('cluster', 'status'), /standby, not eligible[^]*^eligible standbys: 1;/m);
  await drill.ok('cluster', 'demote', '4', '--spare');
  assert.match(await drill.ok('cluster', 'status'), /^eligible standbys: 2;/m);

  // Two voters die, one after the other. Members vote in one poll after the other, until a standby has replaced the dead voter.
  const dead = [];
  const standbys = new Set(['4', '5']);
  const voting = new Set(['1', '2', '3']);
  const seatsOf = (voters) => ['1', '2', '3', '4', '5'].map((node) => `${node}:${voters.has(node) ? 'voter' : 'standby'}`).join(' ');
  while (standbys.size > 0) {
    const voter = dead.length === 0 ? String(await cluster.leader()) : [...voting].find((node) => node < '4');
    voting.delete(voter);
    dead.push(voter);
    const ways = new Map([...standbys].map((standby) => [seatsOf(new Set([...voting, standby])), standby]));
    const killed = performance.now();
    await cluster.local('kill', voter);
    let tookMs = 0;
    const taken = drill.seated(...ways.keys()).finally(() => { tookMs = performance.now() - killed; });
    taken.catch(() => {}); // awaited below
    for (let poll = 1; tookMs === 0; poll++) await drill.during(`seat-of-${voter}-${poll}`, async () => {});
    const standby = ways.get(await taken);
    standbys.delete(standby);
    voting.add(standby);
    assert.ok(tookMs > afterMs - 1000, `taken after ${tookMs} ms, before its time`);
    t.diagnostic(`node ${standby} took the seat of node ${voter}, which was killed, after ${(tookMs / 1000).toFixed(1)} s`);
  }

  // All three remaining nodes vote, so one more may fail.
  const third = [...voting].find((node) => node < '4');
  await cluster.local('kill', third);
  await drill.during('two-of-five-nodes', async () => {});

  // The killed nodes return. The last one is still a voter, because no standby could replace it.
  // The others become standbys.
  for (const node of [third, ...dead]) await cluster.local('restart', node);
  await drill.seated(seatsOf(voting));
  await drill.during('all-are-back', async () => {});

  const endpoints = Object.fromEntries(drill.endpoints.map((endpoint, i) => [String(i + 1), endpoint]));
  const acknowledged = await drill.verify(t, endpoints);
  assert.equal(acknowledged, voterCount * drill.polls.length, 'a ballot was not acknowledged within 100 s');
  const digests = await until('all nodes at one applied index', async () => {
    const { nodes } = JSON.parse((await drill.command('status', '--json')).out);
    return nodes.length === 5 && nodes.every(({ up }) => up) && new Set(nodes.map(({ status }) => status.applied)).size === 1
      ? new Set(nodes.map(({ status }) => status.digest)) : null;
  });
  assert.equal(digests.size, 1, 'one digest');

  // Operators can see the replacements in the counter, in the node's log file, and in the cluster's
  // log.
  const metrics = await until('the counter', async () => {
    const page = await cluster.http(1, '/metrics');
    return page !== null && /^conclave_seats_taken_total 2$/m.test(page.text);
  });
  assert.ok(metrics);
  const logged = ['1', '2', '3'].map((node) => fs.readFileSync(`${cluster.data}/node${node}.log`, 'utf8')).join('')
    + joining.map((node) => fs.readFileSync(node.log, 'utf8')).join('');
  assert.equal(logged.split('a voter has failed: a standby replaces it').length - 1, 2);
  assert.equal((await cluster.json(['cluster', 'show'])).counts.seats_taken, '2');
});
