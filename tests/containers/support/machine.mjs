// Sets up podman in the test's namespaces, with the images that `images` has built, and the servers that containers need outside.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { run, until } from '../../process/support/cluster.mjs';
import { startS3 } from '../../process/support/s3.mjs';
import { Relay } from '../../web/support/mail.mjs';

export const CLONE = process.env.CONCLAVE_CLONE;
export const MACHINE_ADDRESS = '10.78.0.1';

// Runs a program, which must succeed. Returns its output.
export async function must(file, args, options) {
  const { status, out, error } = await run(file, args, options);
  assert.equal(status, 0, `${file} ${args.join(' ')}\n${out}${error}`);
  return out;
}

export const podman = (...words) => must('podman', words, { timeoutMs: 600_000 });

// Returns the container of this name. Its `exec` runs a command, and returns {status, out, error}.
export const containerNamed = (name) => ({ exec: (command) => run('podman', ['exec', name, ...command], { timeoutMs: 400_000 }) });

export class Machine {
  // `t` is the context of node:test. The containers and all files in /run end with the test's namespaces.
  static async start(t) {
    const machine = new Machine();
    execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
    // With both versions of cgroups, podman would choose the deprecated one, and take the containers out of the test's limits.
    if (fs.existsSync('/sys/fs/cgroup/unified')) execFileSync('mount', ['--bind', '/sys/fs/cgroup/unified', '/sys/fs/cgroup']);
    execFileSync('ip', ['-batch', '-'], { input: `link set lo up\naddress add ${MACHINE_ADDRESS} dev lo\n` });
    machine.directory = fs.mkdtempSync('/run/test-');
    await machine.#startEngine(t);
    return machine;
  }

  // The engine only reads the shared images. Its own layers and volumes are in `storage`.
  async #startEngine(t) {
    this.storage = path.join(this.directory, 'storage');
    const socket = path.join(this.directory, 'engine.sock');
    const settings = path.join(this.directory, 'storage.conf');
    fs.writeFileSync(settings, `[storage]
      driver = "overlay"
      graphroot = "${this.storage}"
      runroot = "/run/containers/storage"
      options.additionalimagestores = ["${process.env.CONCLAVE_IMAGES}"]\n`);
    // podman has no BuildKit.
    Object.assign(process.env, { CONTAINERS_STORAGE_CONF: settings, DOCKER_HOST: `unix://${socket}`, DOCKER_CONTEXT: '', DOCKER_BUILDKIT: '0' });
    const service = spawn('podman', ['system', 'service', '--time=0', process.env.DOCKER_HOST], { stdio: ['ignore', 'ignore', 'inherit'] });
    t.after(() => service.kill('SIGKILL'));
    await until('the socket of the engine', () => {
      assert.equal(service.exitCode, null, 'the engine has ended');
      return fs.existsSync(socket);
    });
  }

  // Starts a mail relay that the containers can reach. Its `ca` is the text of its certificate.
  async relay(t, login) {
    const relay = await Relay.start(t, this.directory, { address: MACHINE_ADDRESS, login });
    return Object.assign(relay, { ca: fs.readFileSync(relay.files.certificate, 'utf8') });
  }

  // Starts an S3 server that the containers can reach.
  async store(t) {
    const store = await startS3({ host: MACHINE_ADDRESS, port: 9000, directory: path.join(this.directory, 's3') });
    t.after(store.stop);
    return store;
  }

  async #lastLogs() {
    const names = (await podman('ps', '--all', '--format={{.Names}}')).match(/\S+/g) ?? [];
    const { out, error } = await run('podman', ['logs', '--names', '--tail=8', ...names]);
    return out + error;
  }

  // Runs the steps of a test in order, until one fails. Its error then shows the containers' logs.
  async story(t, steps) {
    for (const [name, step] of Object.entries(steps)) {
      let failed = false;
      await t.test(name, () => step().catch(async (error) => {
        failed = true;
        throw new Error(`${error.stack}\n${await this.#lastLogs()}`);
      }));
      if (failed) return;
    }
  }
}
