// Tests nodes that have host names, and nodes that announce new addresses themselves. Each node has a network namespace. test_host_names.sh runs
// this file.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test, { after } from 'node:test';
import tls from 'node:tls';
import { binaryDirectory, run, until } from './support/cluster.mjs';
import { Network } from './support/network.mjs';
import { ask } from './support/node.mjs';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-names-'));
after(() => fs.rmSync(directory, { recursive: true, force: true }));
const network = await Network.start(directory);
const { nameServer } = network;

const AUTO = ['--advertise-peer', 'auto:7101', '--advertise-client', 'auto:7201'];
const HANG_MS = 30_000; // the resolver waits at least this long for a name server that hangs

// A node on a machine of its own, whose name is `${cluster}${id}.test`.
class Host {
  constructor(t, cluster, id, address) {
    Object.assign(this, { id, address, machine: `${cluster}${id}`, name: `${cluster}${id}.test` });
    this.enter = network.add(this.machine, address);
    this.flags = ['--config', path.join(directory, cluster, `node${id}.ini`), '--workers', '1'];
    this.bootstrap = ['--bootstrap', path.join(directory, cluster, 'genesis')];
    t.after(() => this.process?.kill('SIGKILL'));
  }

  async prepare() {
    const done = await run(path.join(binaryDirectory, 'conclaved'), [...this.flags, ...this.bootstrap, '--prepare']);
    assert.equal(done.status, 0, done.error);
  }

  start(...flags) {
    this.log = '';
    this.process = spawn(this.enter[0], [...this.enter.slice(1), path.join(binaryDirectory, 'conclaved'), ...this.flags, ...flags]);
    this.process.stderr.on('data', (data) => { this.log += data; });
    this.ended = once(this.process, 'exit');
  }

  async stop() {
    this.process.kill('SIGTERM');
    assert.deepEqual(await this.ended, [0, null], this.log);
  }

  move(address) {
    this.address = address;
    network.move(this.machine, address);
  }

  logs(pattern) { return until(`${this.name} logs ${pattern}`, () => pattern.test(this.log)); }
}

class NamedCluster {
  static async found(t, name, addresses) {
    const cluster = new NamedCluster();
    cluster.hosts = addresses.map((address, i) => new Host(t, name, i + 1, address));
    cluster.environment = { HOME: directory, XDG_DATA_HOME: directory, CONCLAVE_KEY: path.join(directory, `${name}.key`) };
    const done = await cluster.conclave(['init', '--reads', 'public', '--name', name, '--chair', 'alice', '--key', cluster.environment.CONCLAVE_KEY,
      '--out', path.join(directory, name), ...cluster.hosts.flatMap((host) => ['--node', `${host.id}=${host.name}:7101,${host.name}:7201`])]);
    assert.equal(done.status, 0, done.error);
    cluster.environment.CONCLAVE_CA = path.join(directory, name, 'certs/ca.pem');
    for (const host of cluster.hosts) await host.prepare();
    return cluster;
  }

  conclave(words, endpoints = this.hosts.map((host) => `${host.address}:7201`).join(',')) {
    return run(path.join(binaryDirectory, 'conclave'), words, { environment: { ...this.environment, CONCLAVE_ENDPOINTS: endpoints } });
  }

  async json(...words) { return JSON.parse((await this.conclave([...words, '--json', '--timeout', '2s'])).out || '{}'); }

  // Waits for a condition, and shows the nodes' logs if it never holds.
  async until(what, condition) {
    try {
      return await until(what, condition);
    } catch (error) {
      throw new Error(`${error.message}\n${this.hosts.map((host) => host.log).join('\n')}`, { cause: error });
    }
  }

  // Waits until every node can take a command, which needs connections with the leader in both directions.
  async works() {
    for (const host of this.hosts) {
      const words = ['cluster', 'set', '--auto-replace', '1h', '--timeout', '2s'];
      await this.until(`${host.name} takes a command`, async () => (await this.conclave(words, `${host.address}:7201`)).status === 0);
    }
    return this.until('the cluster is healthy', async () => {
      const status = await this.json('status');
      return status.health === 'healthy' && status.nodes.every(({ why }) => !why) && status;
    });
  }

  // Returns the nodes' records in the state, or none while the first node cannot answer.
  async recorded() {
    const options = { host: this.hosts[0].address, port: 7201, ca: fs.readFileSync(this.environment.CONCLAVE_CA), checkServerIdentity() {} };
    const { result } = await ask(options.port, 'node.list', {}, (opened) => tls.connect(options, opened)).catch(() => ({}));
    return result?.items ?? [];
  }

  // Waits until the state has the present IP addresses of all nodes, and the nodes use them.
  async followsAddresses() {
    const wanted = this.hosts.map(({ address }) => `${address}:7101 ${address}:7201`).join();
    await this.until(`the state has ${wanted}`, async () => (await this.recorded()).map(({ peer, client }) => `${peer} ${client}`).join() === wanted);
    return this.works();
  }
}

test('three nodes', { timeout: 1_500_000 }, async (t) => {
  const cluster = await NamedCluster.found(t, 'hive', ['10.9.0.1', '10.9.0.2', '10.9.0.3']);
  const { hosts } = cluster;
  const [one, two, three] = hosts;
  const publish = () => { for (const host of hosts) nameServer.names.set(host.name, [host.address]); };

  await t.test('a name that does not resolve yet is reported and tried again', async () => {
    await one.prepare(); // a second time
    for (const host of [one, two]) nameServer.names.set(host.name, [host.address]);
    for (const host of hosts) host.start();
    await one.logs(/peer=3 .*cannot resolve hive3\.test: Name or service not known/);
    await cluster.until('status gives the reason', async () => /node [12] cannot resolve hive3\.test/.test((await cluster.conclave(['status'])).out));
    publish();
    await cluster.works();
  });

  await t.test('all addresses of a name are tried', async () => {
    await two.stop();
    await three.stop();
    nameServer.names.set(two.name, ['fd08:0:0:0:0:0:0:1', '10.9.0.254', '10.9.0.99', two.address]); // no route, refused, silent, right
    if (network.addIPv6(three.machine, 'fd09::3')) {
      network.addIPv6(one.machine, 'fd09::1');
      network.addIPv6(two.machine, 'fd09::2');
      nameServer.names.set(three.name, ['fd09:0:0:0:0:0:0:3']);
    }
    two.start();
    three.start();
    await cluster.works();
    await cluster.until('a client reaches the last address', async () => (await cluster.conclave(['poll', 'list'], `${two.name}:7201`)).status === 0);
  });

  await t.test('all nodes move at once while they run', async () => {
    for (const host of hosts) host.move(`10.9.0.1${host.id}`);
    publish();
    await cluster.works();
  });

  await t.test('a name server that hangs delays no command, no client and no shutdown', async (subtest) => {
    nameServer.hang();
    subtest.after(() => nameServer.resume());
    await three.stop();
    one.log = '';
    three.start();
    await three.logs(/cannot resolve hive1\.test: the name server does not answer/);
    const threads = () => fs.readdirSync(`/proc/${three.process.pid}/task`).filter((id) => fs.readFileSync(`/proc/${three.process.pid}/task/${id}/comm`, 'utf8') === 'lookup\n');
    await one.logs(/connected to a peer" node=1 peer=3/); // at the address that the name had before
    const began = performance.now();
    const done = await cluster.conclave(['cluster', 'set', '--auto-replace', '2h'], `${one.address}:7201`);
    assert.equal(done.status, 0, done.error);
    const late = await cluster.conclave(['poll', 'list', '--timeout', '3s'], `${one.name}:7201`);
    assert.match(late.error, /the name server does not answer/);
    assert.equal(threads().length, 2, 'one lookup for each name, however many attempts');
    await three.stop();
    assert.ok(performance.now() - began < HANG_MS);
    nameServer.resume();
    three.start();
    await cluster.works();
  });

  await t.test('nodes announce the address "auto"', async () => {
    for (const host of hosts) {
      await host.stop();
      host.start(...AUTO);
    }
    await cluster.followsAddresses();
    nameServer.names.clear();
  });

  await t.test('the leader moves while it runs', async () => {
    const { leader } = await cluster.works();
    hosts[Number(leader) - 1].move('10.9.0.20');
    await cluster.followsAddresses();
  });

  await t.test('two nodes come back with each other\'s address', async () => {
    await Promise.all([one.stop(), two.stop()]);
    const [first, second] = [one.address, two.address];
    one.move(second);
    two.move(first);
    one.start(...AUTO);
    two.start(...AUTO);
    await cluster.followsAddresses();
  });

  await t.test('two nodes move while they run', async () => {
    two.move('10.9.0.32');
    three.move('10.9.0.33');
    // Each must learn the other's address from node 1, even if the log cannot reach it because the other leads.
    await cluster.followsAddresses();
  });

  await t.test('all nodes move, and one new address is enough to find the others', async () => {
    for (const host of hosts) {
      await host.stop();
      host.move(`10.9.0.4${host.id}`);
    }
    for (const host of [two, three]) {
      const done = await run(path.join(binaryDirectory, 'conclaved'), ['readdress', host.flags[1], `1=${one.address}:7101,${one.address}:7201`]);
      assert.equal(done.status, 0, done.error);
    }
    for (const host of hosts) host.start(...AUTO);
    await cluster.followsAddresses();
  });
});

test('the only node', { timeout: 600_000 }, async (t) => {
  const cluster = await NamedCluster.found(t, 'solo', ['10.9.0.101']);
  const [host] = cluster.hosts;
  const key = `ed25519:${Buffer.from('d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a', 'hex').toString('base64url')}`; // RFC 8032, 7.1
  const hasReader = async () => (await cluster.recorded()).map(({ reader }) => reader !== undefined)[0];

  await t.test('follows its address without peers or a default route', async () => {
    host.start(...AUTO, '--reader-key', key);
    await cluster.followsAddresses();
    host.move('10.9.0.102');
    await cluster.followsAddresses();
    assert.equal(await hasReader(), true);
    assert.ok(host.log.split("recorded this node's addresses").length - 1 <= 2, `at most one command for each address:\n${host.log}`);
  });

  await t.test('withdraws a key that is no longer set, and keeps its addresses', async () => {
    await host.stop();
    host.start('--listen-client', '0.0.0.0:7201');
    await cluster.until('the key is withdrawn', async () => (await hasReader()) === false);
    await cluster.followsAddresses();
  });
});
