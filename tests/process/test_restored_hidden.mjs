// Tests what a voter's machine remembers of hidden polls after a restore.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { Cluster, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';
import { Relay } from './support/relay.mjs';
import { Assembly } from './support/trustees.mjs';

test('hidden polls are remembered after a restore', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const file = (...names) => path.join(cluster.directory, ...names);
  const options = { environment: { CONCLAVE_RECEIPTS: file('receipts') } };
  const assembly = new Assembly(cluster, options);
  const kept = file('receipts', (await cluster.json(['status'])).cluster);
  const polls = ['sealed', 'secret'];
  for (const id of ['ada', 'bob']) assembly.keys[id] = await cluster.admit(id);
  for (const poll of polls) await assembly.hold(poll, `--${poll}`);
  await cluster.json(['backup', 'save', file('backup')]);

  await t.test('proof of their close is kept', async () => {
    for (const poll of polls) {
      await assembly.close(poll);
      await until(
        `the proof of ${poll}`,
        async () => (await assembly.show(poll)) && fs.existsSync(`${kept}/.closed/${poll}.outcome`),
      );
    }
  });

  await cluster.local('down');
  options.endpoints = cluster.endpoint(1);
  const address = `1=127.0.0.1:${cluster.portBase + 1},${options.endpoints}`;
  await cluster.json(['restore', file('backup'), '--out', file('new'), '--node', address]);
  const config = ['--config', file('new/node1.ini'), '--bootstrap', file('new/genesis')];
  new Node(t, file('new.log'), ...config, '--restore', file('backup')).start();

  await t.test('the lost outcome is shown', async () => {
    for (const poll of polls)
      assert.match(`${(await assembly.show(poll)).warnings}`, /was shown as closed.*q: passed/);
  });

  await t.test('a stale read asks nothing that needs a quorum', async (t) => {
    const relay = await Relay.start(t, options.endpoints);
    await assembly.json(['poll', 'show', 'sealed', '--stale'], { endpoints: relay.endpoint });
    const fresh = relay.requests.filter(
      ({ method, params }) => method !== 'hello' && !params.stale,
    );
    assert.deepEqual(fresh, []);
  });

  await t.test('other trustees than before need consent', async () => {
    const name = fs.readdirSync(kept).find((one) => one.startsWith('.trustees.'));
    fs.renameSync(`${kept}/${name}`, `${kept}/.trustees.others`);
    const { error } = await cluster.conclave(['vote', 'sealed', 'no'], options);
    assert.match(error, /trustees_changed/);
    fs.renameSync(`${kept}/.trustees.others`, `${kept}/${name}`);
    await assembly.json(['vote', 'sealed', 'no']);
  });
});
