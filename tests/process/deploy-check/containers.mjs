// Runs the programs of containers without an engine. Each gets a network namespace, a host name, a read-only root with its volumes at the
// container's paths, and the image's user without capabilities. Needs root, and network and mount namespaces of its own (unshare).
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export const IMAGE_USER = 999;
const OPERATOR = 1000; // runs the commands of the instructions: not root

const ip = (words) => execFileSync('ip', words.split(' '));

// Returns the commands in the head comment of a file.
export const instructionsOf = (text) => text.split('\n').filter((line) => line.startsWith('#   ')).map((line) => line.slice(4)).join('\n')
  .replaceAll('\\\n', '').split('\n');

// The machine that the containers run on. The programs `conclave` and `conclaved` are those of PATH's first directory.
export class Machine {
  #running = new Map();

  // network: the first three numbers of the containers' addresses.
  constructor(directory, network) {
    this.directory = directory;
    this.network = network;
    fs.chownSync(directory, OPERATOR, OPERATOR);
    execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run']); // for `ip netns`
    for (const words of ['link set lo up', 'link add cluster type bridge', `address add ${network}.254/24 dev cluster`, 'link set cluster up']) ip(words);
  }

  shell(command) {
    return execFileSync('setpriv', ['--reuid', OPERATOR, '--regid', OPERATOR, '--clear-groups', 'bash', '-ec', command],
      { cwd: this.directory, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: process.env.PATH, HOME: this.directory } });
  }

  #connect(name, address) {
    if (fs.existsSync(`/run/netns/${name}`)) return;
    const number = fs.existsSync('/run/netns') ? fs.readdirSync('/run/netns').length : 0;
    for (const words of [`netns add ${name}`, `link add port${number} type veth peer name eth0 netns ${name}`, `link set port${number} master cluster up`,
      `-n ${name} address add ${address ?? `${this.network}.${100 + number}`}/24 dev eth0`, `-n ${name} link set eth0 up`, `-n ${name} link set lo up`]) ip(words);
  }

  // Starts a container, and returns a promise of its exit status. mounts: [{ from, to, readOnly }]
  start({ name, address, command, mounts }) {
    this.#connect(name, address);
    const image = [{ from: '/usr', to: '/usr' }, { from: '/etc', to: '/etc' }, { from: process.env.PATH.split(':')[0], to: '/programs' }];
    const bind = ({ from, to, readOnly = true }) => `mkdir -p .${path.dirname(to)}; ${fs.statSync(from).isDirectory() ? 'mkdir' : 'touch'} .${to}
      mount --bind -o ${readOnly ? 'ro' : 'rw'} ${from} .${to}`;
    const script = `hostname ${name}; mount -t tmpfs -o mode=755 tmpfs /mnt; cd /mnt
      cp -P /bin /lib* .; mkdir dev proc; mount --rbind /dev dev; mount --rbind /proc proc
      ${[...image, ...mounts].map(bind).join('\n')}
      mount -o remount,ro /mnt
      exec env -i PATH=/programs:/usr/sbin:/usr/bin chroot . setpriv --reuid ${IMAGE_USER} --regid ${IMAGE_USER} --clear-groups --no-new-privs --bounding-set=-all "$@"`;
    const child = spawn('nsenter', [`--net=/run/netns/${name}`, 'unshare', '--mount', '--uts', 'bash', '-ec', script, name, ...command],
      { stdio: ['ignore', 'ignore', 'inherit'] });
    const ended = once(child, 'exit').then(([status]) => status);
    this.#running.set(name, { child, ended });
    return ended;
  }

  async stopAll() {
    const running = [...this.#running.values()];
    this.#running.clear();
    for (const { child } of running) child.kill();
    await Promise.all(running.map(({ ended }) => ended));
  }

  // Repeats a command until it succeeds and prints the text.
  async until(command, text) {
    const deadline = Date.now() + 30_000;
    for (;;) {
      try {
        assert.match(this.shell(command), text);
        return;
      } catch (error) {
        if (Date.now() > deadline) throw error;
      }
      await sleep(100);
    }
  }

  // Holds a sealed and a secret poll, and starts all containers anew between the ballots and the close.
  // conclave: the program with the flags that reach the cluster. startAll: starts the containers.
  async holdHiddenPolls(conclave, startAll) {
    await this.until(`${conclave} trustee list`, /Any \d of/);
    const modes = ['sealed', 'secret'];
    this.shell(`for name in bob carol; do conclave key new $name --key $name.key; ${conclave} member admit $name --public-key $name.key --key alice.key; done
      for mode in ${modes.join(' ')}; do
        ${conclave} poll open $mode --title Lisbon --question go,title=Lisbon --for 1h --$mode --key alice.key
        for name in alice bob; do ${conclave} vote $mode yes --key $name.key; done
        ${conclave} vote $mode no --key carol.key
      done`);
    await this.stopAll();
    startAll();
    await this.until(`${conclave} status`, /: healthy/);
    for (const mode of modes) {
      this.shell(`${conclave} poll close ${mode} --yes --key alice.key`);
      await this.until(`${conclave} tally ${mode}`, /2 of 3 in favour/);
    }
  }
}
