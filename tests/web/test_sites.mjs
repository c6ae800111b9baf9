// Tests that a gateway with follow_settings serves the assembly's site and its former ones.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Hosts } from '../process/support/hosts.mjs';
import { answers, startFollower, visit } from './support/following.mjs';

async function start(t) {
  const cluster = await Cluster.start(t, 3);
  const describe = (...words) => cluster.json(['cluster', 'describe', ...words]);
  const port = (number) => cluster.portBase + 250 + number;
  const site = (name, number, root = '') => `https://${name}.test:${port(number)}${root}`;
  return { cluster, describe, port, site };
}

async function occupy(t, port) {
  const server = net.createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  return server;
}

test('a new name, port and path are served beside the former ones', async (t) => {
  const { cluster, describe, site } = await start(t);
  const [first, second, third] = [site('old', 0), site('new', 1, '/vote'), site('old', 0, '/x')];
  await describe('--site', first);
  const gateway = startFollower(t, cluster, { hosts: 'own.test' });
  assert.doesNotMatch(await answers(first), /data-site=/);
  await answers(site('own', 0));
  await answers(site('new', 0), 421);

  await describe('--site', second);
  assert.match(await answers(second), /data-root="\/vote\/"/);
  assert.ok(
    (await answers(`${first}/polls/lunch`)).includes(
      ` data-site="${second}" data-former-sites="${first}" data-self-signed data-root="/"`,
    ),
  );
  for (const [url, root] of [
    [first, ''],
    [second, '/vote'],
  ]) {
    const { servers } = JSON.parse(await answers(`${url}/api/v1/openapi.json`));
    assert.equal(servers[0].url, `${root}/api/v1`);
    await answers(`${url}/api/v1/members`);
  }

  await describe('--site', third);
  await until('the new path', async () => /data-root="\/x\/"/.test((await visit(third)).text));
  assert.match(await answers(`${first}/xy`), /data-root="\/"/);

  await describe('--forget-site', second);
  await answers(second, 0);
  await answers(site('new', 0), 421);
  assert.equal(await gateway.stop(), 0);
});

test('settings that cannot work leave the pages as they are', async (t) => {
  const { cluster, describe, port, site } = await start(t);
  await describe('--site', site('old', 0));
  let gateway = startFollower(t, cluster);
  await answers(site('old', 0));
  await assert.rejects(describe('--site', site('new', 0, '/api')), /site_form/);
  const other = await occupy(t, port(1));
  await describe('--site', site('new', 1));
  await gateway.logs(new RegExp(`cannot apply.*cannot listen at 127.0.0.1:${port(1)}`));
  assert.doesNotMatch(await answers(site('old', 0)), /data-site=/);
  assert.doesNotMatch(gateway.log(), /opening again/);
  other.close();
  await answers(site('new', 1));

  // The stored site's port is taken at the next start, and the assembly has left that site.
  await gateway.stop();
  await occupy(t, port(1));
  await describe('--site', site('new', 2));
  gateway = startFollower(t, cluster);
  await answers(site('new', 2));
  await answers(site('old', 0));
  await gateway.logs(new RegExp(`${site('new', 1)} is not served`));
});

test('a gateway that cannot be opened again goes back to its former settings', async (t) => {
  const { cluster, describe, port, site } = await start(t);
  const plain = `http://localhost:${port(0)}`;
  await describe('--site', plain);
  const gateway = startFollower(t, cluster, { listen: '127.0.0.1', 'state-dir': '/dev/null/web' });
  await answers(plain);
  await describe('--site', site('new', 1)); // its certificate cannot be stored
  await gateway.logs(/opening again[^]*cannot apply the assembly's settings/);
  await answers(plain);
});

test('own settings win, and the others follow the assembly', async (t) => {
  const { cluster, describe, port, site } = await start(t);
  await describe('--site', site('all', 0), '--proxies', '127.0.0.1');
  const own = startFollower(t, cluster, { site: site('own', 1), 'self-signed': 'yes' });
  assert.doesNotMatch(await answers(site('own', 1)), /data-site=/);
  await answers(site('all', 0));
  await own.stop();

  startFollower(t, cluster, { listen: `127.0.0.1:${port(2)}` });
  assert.doesNotMatch(await answers(`http://all.test:${port(2)}`), /data-self-signed/);
  await describe('--proxies', '');
  await answers(site('all', 2));
});

test('the gateway needs no quorum, and ignores a node that lags', async (t) => {
  const { cluster, describe, site } = await start(t);
  await describe('--site', site('old', 0));
  await cluster.digests();
  await cluster.local('stop', '3');
  await describe('--site', site('new', 0));
  const first = startFollower(t, cluster);
  await answers(site('new', 0));
  await first.stop();
  await cluster.local('stop', '1');
  await cluster.local('stop', '2');
  const file = path.join(cluster.directory, 'first.json');
  fs.writeFileSync(file, JSON.stringify({ site: site('first', 1) }));
  const stored = startFollower(t, cluster, { 'first-settings': file, 'log-level': 'debug' });
  const directory = (name) => ({ 'state-dir': path.join(cluster.directory, name) });
  const seeded = startFollower(t, cluster, {
    'first-settings': file,
    'log-level': 'debug',
    ...directory('seeded'),
  });
  await answers(site('new', 0));
  await answers(site('first', 1));

  cluster.waitSeconds = 0;
  await cluster.local('restart', '3').catch(() => {}); // it takes no part without a quorum
  for (const gateway of [stored, seeded]) {
    await gateway.logs(/ignoring the settings of a node that may lag/);
    assert.doesNotMatch(gateway.log(), /opening again/);
    await gateway.stop();
  }
  startFollower(t, cluster, directory('new')); // it knows nothing better
  await answers(site('old', 0));
});

test('a host reports a site that it cannot serve, and commands work at the former one', async (t) => {
  const hosts = await Hosts.open(t);
  const site = `http://localhost:${hosts.base + 201}`;
  const { invitation } = await hosts.found(1, '--site', site);
  hosts.start(1, ['node', 'web', 'trustee']);
  await hosts.voters([1]);
  await hosts.json(['join'], { input: invitation });
  const atOldSite = { environment: { CONCLAVE_ENDPOINTS: site, CONCLAVE_CA: '' } };
  const trouble = async () => {
    const { troubles = [] } = await hosts.json(['todo'], atOldSite);
    return troubles.find(({ kind }) => kind === 'gateway_failed');
  };
  await answers(site);
  fs.mkdirSync(hosts.of(1, 'web/state/self-signed.pem'), { recursive: true }); // so none is stored
  await hosts.json(['cluster', 'describe', '--site', site.replace('http:', 'https:')]);
  const { text } = await hosts.until('the trouble begins', trouble);
  assert.match(text, /cannot apply the assembly's settings.*self-signed\.pem/);
  await hosts.json(['cluster', 'describe', '--site', `${site}/vote`]);
  await hosts.until('the trouble ends', async () => !(await trouble()));
  assert.match(await answers(`${site}/vote`), /data-root="\/vote\/"/);
});
