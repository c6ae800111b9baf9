// Runs containers without an engine. Each has its own processes and host name, a read-only root with its volumes at the container's paths,
// and the image's user without capabilities. The image has only the packages that the Dockerfile installs (see `image`).
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { run, sourceDirectory } from '../../process/support/cluster.mjs';
import { startS3 } from '../../process/support/s3.mjs';
import { Relay } from '../../web/support/mail.mjs';

export const DOCKERFILE = fs.readFileSync(path.join(sourceDirectory, 'cluster/container/Dockerfile'), 'utf8');
export const IMAGE_USER = Number(/^USER (\d+):/m.exec(DOCKERFILE)[1]);
const NETWORK = '10.78.0';
export const MACHINE_ADDRESS = `${NETWORK}.1`;

const AS_USER = ['setpriv', '--reuid', IMAGE_USER, '--regid', IMAGE_USER, '--clear-groups', '--no-new-privs', '--bounding-set=-all'].map(String);
const ip = (...lines) => execFileSync('ip', ['-batch', '-'], { input: `${lines.join('\n')}\n` });

// Runs a program, which must succeed. Returns its output.
export async function must(file, args, options) {
  const { status, out, error } = await run(file, args, options);
  assert.equal(status, 0, `${file} ${args.join(' ')}\n${out}${error}`);
  return out;
}

class Container {
  log = '';
  status = null; // the exit status, once the container has ended

  constructor(child, environment) {
    this.child = child;
    this.environment = environment;
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => { this.log += data; });
    this.ended = once(child, 'close').then(([status]) => { this.status = status ?? 137; return this.status; });
  }

  // Returns the id of the container's first process, or 0 if it does not run.
  get pid() {
    if (this.child.exitCode !== null || this.child.signalCode !== null) return 0;
    return Number(fs.readFileSync(`/proc/${this.child.pid}/task/${this.child.pid}/children`, 'utf8'));
  }

  // Runs a command in the container. Returns {status, out, error}.
  exec(command) {
    return run('nsenter', ['--target', String(this.pid), '--mount', '--uts', '--net', '--pid', '--root', '--wd',
      'env', '-i', ...this.environment, ...AS_USER, ...command], { timeoutMs: 400_000 });
  }

  // Repeats the signal until the container ends, because a first process ignores signals until it has set up its handlers.
  async stop(signal = 'SIGTERM') {
    const send = () => {
      try {
        if (this.pid !== 0) process.kill(this.pid, signal);
      } catch (error) {
        if (error.code !== 'ESRCH') throw error;
      }
    };
    send();
    const timer = setInterval(send, 20_000);
    await this.ended;
    clearInterval(timer);
  }
}

export class Machine {
  #names = new Map();
  #networks = 0;
  #containers = [];

  // `t` is the context of node:test. The end of the test kills all containers.
  constructor(t) {
    execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run']); // ends with the test's namespace, so that no file is left behind
    this.directory = fs.mkdtempSync('/run/containers-');
    fs.mkdirSync('/run/names');
    fs.writeFileSync('/run/names/nsswitch.conf', 'hosts: files\n');
    execFileSync('mount', ['--bind', '/run/names/nsswitch.conf', '/etc/nsswitch.conf']);
    this.name('localhost', '127.0.0.1');
    ip('link set lo up', 'link add containers address 02:00:00:00:00:01 type bridge', `address add ${MACHINE_ADDRESS}/24 dev containers`,
      'link set containers up');
    t.after(() => Promise.all(this.#containers.map(({ container }) => container.stop('SIGKILL'))));
    this.build();
  }

  // Does the rest of the Dockerfile of this source tree, with this Debian package. Containers that start later have the new image.
  build(source = sourceDirectory, debianPackage = process.env.CONCLAVE_PACKAGE) {
    const steps = fs.readFileSync(path.join(source, 'cluster/container/Dockerfile'), 'utf8').match(/(?<=^RUN |&& )(groupadd|useradd|install) [^\\\n]*/gm);
    const directory = fs.mkdtempSync('/run/image-');
    execFileSync('bash', ['-ec', `mkdir upper work root
      mount -t overlay overlay -o "lowerdir=$0,upperdir=upper,workdir=work" root
      chroot root sh -ec '${steps.join('; ')}'
      cp "$1" root/tmp/conclave.deb; chroot root dpkg --install /tmp/conclave.deb; rm root/tmp/conclave.deb
      cp "$2/cluster/container/conclave-container" root/usr/local/bin
      ln -sf /names/hosts /names/nsswitch.conf root/etc`, process.env.CONCLAVE_IMAGE, debianPackage, source], { cwd: directory, stdio: 'pipe' });
    this.image = path.join(directory, 'root');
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

  // Lets a name resolve in the containers, or no longer if `address` is null. The test itself cannot resolve it.
  name(name, address) {
    if (address === null) this.#names.delete(name);
    else this.#names.set(name, address);
    fs.writeFileSync('/run/names/new', [...this.#names].map(([host, at]) => `${at} ${host}\n`).join(''));
    fs.renameSync('/run/names/new', '/run/names/hosts');
  }

  // Makes a network namespace with an address that was never used. Returns {id, address}.
  connect() {
    const number = 10 + this.#networks++;
    const id = `net${number}`;
    const address = `${NETWORK}.${number}`;
    ip(`netns add ${id}`, `link add ${id} master containers up type veth peer name eth0 netns ${id}`);
    execFileSync('ip', ['-n', id, '-batch', '-'], { input: `address add ${address}/24 dev eth0\nlink set eth0 up\nlink set lo up\n` });
    return { id, address };
  }

  disconnect({ id }) {
    ip(`link delete ${id}`, `netns delete ${id}`);
  }

  // Starts a container. `mounts` is [{from, to, readOnly}], with a directory before the mounts inside it.
  start({ name, network, command, environment = {}, mounts, input }) {
    const bind = ({ from, to: target, readOnly = true }) => {
      const to = target.replace(/^\/var\/run\//, '/run/'); // an absolute link, which leads out of the root before the chroot
      return `${fs.statSync(from).isDirectory() ? `mkdir -p .${to}` : `install -D /dev/null .${to}`}; mount --bind -o ${readOnly ? 'ro' : 'rw'} '${from}' .${to}`;
    };
    const script = `hostname ${name.replace('/', '-')}; mount -t tmpfs -o mode=755 tmpfs /mnt; cd /mnt
      mkdir upper work root; mount -t overlay overlay -o lowerdir=${this.image},upperdir=upper,workdir=work root; cd root
      mount --rbind /dev dev; mount -t tmpfs tmpfs dev/shm; mount -t proc proc proc
      ${[{ from: '/run/names', to: '/names' }, ...mounts].map(bind).join('\n')}
      mount -o remount,bind,ro /mnt/root
      exec chroot . env -i "$@"`;
    const variables = Object.entries({ PATH: '/usr/local/bin:/usr/sbin:/usr/bin', HOME: '/var/lib/conclave', ...environment }).map((pair) => pair.join('='));
    const child = spawn('nsenter', [`--net=/run/netns/${network.id}`, 'unshare', '--mount', '--uts', '--pid', '--fork', '--kill-child',
      'bash', '-ec', script, name, ...variables, ...AS_USER, ...command], { stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'] });
    child.stdin?.end(input);
    const container = new Container(child, variables);
    this.#containers.push({ name, container });
    return container;
  }

  // Returns everything that the containers have logged, or only the last lines of those that run or have failed.
  logs(lines = Infinity) {
    return this.#containers.filter(({ container }) => lines === Infinity || container.status !== 0).map(({ name, container }) =>
      `--- ${name} (${container.status ?? 'runs'})\n${container.log.split('\n').slice(-lines).join('\n')}`).join('\n');
  }

  // Runs the steps of a test in order, until one fails. Its error then shows the containers' logs.
  async story(t, steps) {
    for (const [name, step] of Object.entries(steps)) {
      let failed = false;
      await t.test(name, () => step().catch((error) => {
        failed = true;
        throw new Error(`${error.stack}\n${this.logs(8)}`);
      }));
      if (failed) return;
    }
  }
}
