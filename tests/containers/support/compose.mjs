// Runs the services that the real Compose finds in compose.yml on a Machine.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { sourceDirectory } from '../../process/support/cluster.mjs';
import { DOCKERFILE, IMAGE_USER, must } from './machine.mjs';

const OWN_DIRECTORIES = /install -d -o \d+ -g \d+ (.*)/.exec(DOCKERFILE)[1].split(' ');

export class Compose {
  running = new Map(); // {container, network} by service

  constructor(machine, source = sourceDirectory) {
    Object.assign(this, { machine, source });
  }

  volume(name) {
    return path.join(this.machine.directory, `volume-${name}`);
  }

  // A named volume is made at its first use, with the owner and mode that its directory has in the image.
  #mountOf({ type, source, target, read_only: readOnly = false }) {
    const from = type === 'bind' ? source : this.volume(source);
    const isNew = type === 'volume' && fs.mkdirSync(from, { recursive: true });
    if (isNew && [...OWN_DIRECTORIES, '/prometheus'].includes(target))
      fs.chownSync(from, IMAGE_USER, IMAGE_USER);
    if (isNew && target === '/var/tmp') fs.chmodSync(from, 0o1777);
    return { from, to: target, readOnly };
  }

  // Starts a service. With `words`, this is `docker compose run`.
  start(name, words, input) {
    const { image, entrypoint, command, environment, volumes } = this.services[name];
    const mounts = volumes.map((volume) => this.#mountOf(volume));
    const network = this.machine.connect();
    let line = [...(entrypoint ?? []), ...(words ?? command ?? [])];
    if (image.startsWith('prom/prometheus:')) {
      mounts.push({
        from: execFileSync('bash', ['-c', 'realpath "$(type -P prometheus)"'], {
          encoding: 'utf8',
        }).trim(),
        to: '/usr/local/bin/prometheus',
      });
      line = [
        'prometheus',
        '--config.file=/etc/prometheus/prometheus.yml',
        '--storage.tsdb.path=/prometheus',
      ];
    }
    const container = this.machine.start({
      name,
      network,
      command: line,
      environment,
      mounts,
      input,
    });
    if (words === undefined) {
      this.machine.name(name, network.address);
      this.running.set(name, { container, network });
    }
    return container;
  }

  // Starts the services that do not run, each after those that it depends on have succeeded.
  async up(variables) {
    const environment = { OFFICER: 'alice', ...variables };
    const options = [
      '--file',
      path.join(this.source, 'cluster/container/compose.yml'),
      '--env-file',
      '/dev/null',
      'config',
      '--format',
      'json',
    ];
    const config = await must('docker-compose', options, { environment });
    this.services = JSON.parse(config.split('$$').join('$')).services; // the output is a Compose file again, in which $ is escaped
    const missing = Object.keys(this.services).filter(
      (name) => this.container(name)?.status !== null,
    );
    const needs = (name) => Object.entries(this.services[name].depends_on ?? {});
    for (const name of missing) if (needs(name).length === 0) this.start(name);
    await Promise.all(
      missing
        .filter((name) => needs(name).length > 0)
        .map(async (name) => {
          for (const [other, { condition }] of needs(name)) {
            assert.equal(condition, 'service_completed_successfully');
            assert.equal(await this.container(other).ended, 0, this.container(other).log);
          }
          this.start(name);
        }),
    );
  }

  async remove(...names) {
    await Promise.all(
      names.map(async (name) => {
        await this.container(name).stop();
        this.machine.name(name, null);
        this.machine.disconnect(this.running.get(name).network);
        this.running.delete(name);
      }),
    );
  }

  // Returns the options of a request to the gateway, whose certificate is self-signed.
  gateway(host = `localhost:${this.services.web.ports[0].published}`) {
    return {
      protocol: 'https:',
      host: this.address('web'),
      port: this.services.web.ports[0].target,
      rejectUnauthorized: false,
      headers: { Host: host },
    };
  }

  down() {
    return this.remove(...this.running.keys());
  }
  container(name) {
    return this.running.get(name)?.container;
  }
  address(name) {
    return this.running.get(name).network.address;
  }
}
