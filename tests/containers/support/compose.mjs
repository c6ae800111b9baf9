// Runs `docker compose` in cluster/container of the clone, against the engine of a Machine.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { run } from '../../process/support/cluster.mjs';
import { Assembly } from './assembly.mjs';
import { CLONE, containerNamed, must } from './machine.mjs';

const DIRECTORY = path.join(CLONE, 'cluster/container');

const inspect = (type, name, format) =>
  execFileSync('podman', [type, 'inspect', `--format=${format}`, name], {
    encoding: 'utf8',
  }).trim();

export class Compose {
  #options;

  // `plugins` is the directory with the program docker-compose.
  constructor(machine, plugins = process.env.CONCLAVE_COMPOSE_NEWEST) {
    this.directory = fs.mkdtempSync(path.join(machine.directory, 'user-'));
    fs.writeFileSync(
      path.join(this.directory, 'config.json'),
      JSON.stringify({ cliPluginsExtraDirs: [plugins] }),
    );
    this.#options = {
      directory: DIRECTORY,
      environment: { DOCKER_CONFIG: this.directory },
      timeoutMs: 600_000,
    };
  }

  // Runs lines of shell. Returns {status, out, error}.
  attempt(lines, input) {
    return run('bash', ['-ec', lines], { ...this.#options, input });
  }

  // Runs lines of shell, which must succeed. Returns their output.
  shell(lines, input) {
    return must('bash', ['-ec', lines], { ...this.#options, input });
  }

  up(settings) {
    const lines = Object.entries({ OFFICER: 'alice', ...settings }).map(
      ([name, value]) => `${name}='${value}'\n`,
    );
    fs.writeFileSync(path.join(DIRECTORY, '.env'), lines.join(''));
    return this.shell('docker compose up --detach');
  }

  down() {
    return this.shell('docker compose down');
  }

  remove(...services) {
    return this.shell(`docker compose rm --stop --force ${services.join(' ')}`);
  }

  async invitation() {
    return /https:\/\/localhost:8443\/\S+/.exec(
      await this.shell('docker compose run --rm setup1 invitation'),
    )[0];
  }

  container(service) {
    return containerNamed(`conclave-${service}-1`);
  }

  // Returns the directory of a volume.
  volume(name) {
    return inspect('volume', `conclave_${name}`, '{{.Mountpoint}}');
  }

  ca() {
    return fs.readFileSync(path.join(this.volume('backup'), 'ca.pem'));
  }

  // Returns the options of a request to the gateway's published port. Its certificate is self-signed.
  gateway(host = 'localhost:8443') {
    return {
      protocol: 'https:',
      host: '127.0.0.1',
      port: 8443,
      rejectUnauthorized: false,
      headers: { Host: host },
    };
  }

  assembly() {
    return new Assembly(this.directory, {
      node: () =>
        inspect(
          'container',
          'conclave-node2-1',
          '{{.NetworkSettings.Networks.conclave_default.IPAddress}}:7201',
        ),
      gateway: () => this.gateway(),
    });
  }
}
