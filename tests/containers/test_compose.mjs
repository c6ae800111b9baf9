// Lets the real Compose read cluster/container/compose.yml, and runs the services that it describes, without Docker.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { Assembly, request, votersIn } from './support/assembly.mjs';
import { DOCKERFILE, IMAGE_USER, Machine, must } from './support/machine.mjs';

const file = path.join(sourceDirectory, 'cluster/container/compose.yml');
const OWN_DIRECTORIES = /install -d -o \d+ -g \d+ (.*)/.exec(DOCKERFILE)[1].split(' ');

class Compose {
  running = new Map(); // {container, network} by service

  constructor(machine) {
    this.machine = machine;
  }

  volume(name) {
    return path.join(this.machine.directory, `volume-${name}`);
  }

  // A named volume is made at its first use, with the owner and mode that its directory has in the image.
  #mountOf({ type, source, target, read_only: readOnly = false }) {
    const from = type === 'bind' ? source : this.volume(source);
    const isNew = type === 'volume' && fs.mkdirSync(from, { recursive: true });
    if (isNew && [...OWN_DIRECTORIES, '/prometheus'].includes(target)) fs.chownSync(from, IMAGE_USER, IMAGE_USER);
    if (isNew && target === '/var/tmp') fs.chmodSync(from, 0o1777);
    return { from, to: target, readOnly };
  }

  // Starts a service. With `words`, this is `docker compose run`.
  start(name, words) {
    const { image, entrypoint, command, environment, volumes } = this.services[name];
    const mounts = volumes.map((volume) => this.#mountOf(volume));
    const network = this.machine.connect();
    let line = [...entrypoint ?? [], ...words ?? command ?? []];
    if (image.startsWith('prom/prometheus:')) {
      mounts.push({ from: execFileSync('bash', ['-c', 'realpath "$(type -P prometheus)"'], { encoding: 'utf8' }).trim(), to: '/programs/prometheus' });
      line = ['prometheus', '--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'];
    }
    const container = this.machine.start({ name, network, command: line, environment, mounts });
    if (words === undefined) {
      this.machine.name(name, network.address);
      this.running.set(name, { container, network });
    }
    return container;
  }

  // Starts the services that do not run, each after those that it depends on have succeeded.
  async up(variables) {
    const environment = { OFFICER: 'alice', ...variables };
    this.services = JSON.parse(await must('docker-compose', ['--file', file, '--env-file', '/dev/null', 'config', '--format', 'json'], { environment })).services;
    const missing = Object.keys(this.services).filter((name) => this.container(name)?.status !== null);
    const needs = (name) => Object.entries(this.services[name].depends_on ?? {});
    for (const name of missing) if (needs(name).length === 0) this.start(name);
    await Promise.all(missing.filter((name) => needs(name).length > 0).map(async (name) => {
      for (const [other, { condition }] of needs(name)) {
        assert.equal(condition, 'service_completed_successfully');
        assert.equal(await this.container(other).ended, 0, this.container(other).log);
      }
      this.start(name);
    }));
  }

  async remove(...names) {
    await Promise.all(names.map(async (name) => {
      await this.container(name).stop();
      this.machine.name(name, null);
      this.machine.disconnect(this.running.get(name).network);
      this.running.delete(name);
    }));
  }

  container(name) { return this.running.get(name)?.container; }
  address(name) { return this.running.get(name).network.address; }
}

test('the file needs the name of the first officer', async () => {
  const { status, error } = await run('docker-compose', ['--file', file, '--env-file', '/dev/null', 'config'], { environment: { OFFICER: '' } });
  assert.notEqual(status, 0);
  assert.match(error, /set OFFICER/);
});

test('the life of a Compose project', async (t) => {
  const machine = new Machine(t);
  const compose = new Compose(machine);
  const five = { COMPOSE_PROFILES: 'five' };
  const voters = (count) => votersIn(() => compose.container('backup'), count);
  const erase = (...volumes) => { for (const volume of volumes) fs.rmSync(compose.volume(volume), { recursive: true }); };
  const assembly = new Assembly(machine.directory, {
    node: () => `${compose.address('node2')}:7201`,
    // The gateway's certificate is self-signed.
    gateway: () => {
      const [{ target, published }] = compose.services.web.ports;
      return { protocol: 'https:', host: compose.address('web'), port: target, rejectUnauthorized: false, headers: { Host: `localhost:${published}` } };
    },
  });
  const healthy = async () => {
    for (const [name, { healthcheck }] of Object.entries(compose.services)) {
      if (healthcheck) await until(`${name} is healthy`, async () => (await compose.container(name).exec(healthcheck.test.slice(1))).status === 0);
    }
  };

  await machine.story(t, {
    'three nodes found and join, and the officer votes through the gateway': async () => {
      await compose.up();
      assert.deepEqual(await voters(3), [1, 2, 3]);
      await healthy();
      for (const name of ['web', 'backup']) assert.equal((await compose.container(name).exec(['test', '-w', '/var/tmp'])).status, 0, name);
      const printing = compose.start('setup1', ['invitation']);
      assert.equal(await printing.ended, 0, printing.log);
      await assembly.begin(/https:\/\/localhost:8443\/\S+/.exec(printing.log)[0], fs.readFileSync(path.join(compose.volume('backup'), 'ca.pem')));
      await assembly.vote('alice', 'yes');
    },

    'after down and up with the profile, five nodes run at new addresses': async () => {
      await compose.remove(...compose.running.keys());
      await compose.up(five);
      assert.deepEqual(await voters(5), [1, 2, 3, 4, 5]);
      await healthy();
      await assembly.vote('bob', 'yes');
      await assembly.count('trip');
    },

    'the first node loses its volume, and joins as a new node': async () => {
      await compose.remove('node1', 'setup1');
      erase('node1');
      await compose.up(five);
      assert.deepEqual(await voters(5), [2, 3, 4, 5, 6]);
      await assembly.vote('carol', 'no');
      await assembly.count('lunch');
    },

    'Prometheus has the alerts, and scrapes all parts and a verified backup': async () => {
      const ask = async (page) => JSON.parse((await request({ host: compose.address('prometheus'), port: 9090, path: `/api/v1/${page}` })).text).data;
      const value = async (query) => (await ask(`query?query=${encodeURIComponent(query)}`)).result[0]?.value[1];
      const backup = await compose.container('backup').exec(['conclave-container', 'backup']);
      assert.equal(backup.status, 0, backup.out + backup.error);
      await until('seven targets', async () => await value('sum(up)') === '7', undefined, 250);
      assert.match(await value('conclave_backup_verify_status'), /^[08]$/);
      assert.ok((await ask('rules')).groups.some(({ rules }) => rules.some(({ name }) => name === 'ConclaveDown')));
    },

    'no second cluster is founded while a backup of the first exists': async () => {
      await compose.remove(...compose.running.keys());
      erase('token', 'host1', 'node1', 'trustee1');
      assert.equal(await compose.start('setup1').ended, 1);
      assert.match(compose.container('setup1').log, /has a cluster's backup/);
    },
  });
});
