// Three hosts under one name, each in a network namespace, and the ways to lose one. The caller
// must run in network and mount namespaces of its own (process/support/network.mjs).
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { binaryDirectory, run, sourceDirectory, until } from '../../process/support/cluster.mjs';
import { Network } from '../../process/support/network.mjs';

export const NAME = 'vote.test';
export const URL = `https://${NAME}`;
const HOSTS = [1, 2, 3];
const PARTS = ['node', 'web', 'trustee'];
const UNIT = path.join(sourceDirectory, 'cluster/systemd/conclave-web.service');
const [, WATCHDOG_MS] = fs.readFileSync(UNIT, 'utf8').match(/CONCLAVE_WEB_WATCHDOG_MS=(\d+)/);
const addressOf = (n) => `10.9.0.${n}`;

// Each fault takes the site and the number of a host, and returns a function that ends it.
export const FAULTS = {
  async refuses(site, n) {
    await site.kill(n);
    return () => site.start(n);
  },
  silent: (site, n) => site.filter(n, '-j DROP'),
  hangs: (site, n) => site.freeze(n, PARTS),
  'node-hangs': (site, n) => site.freeze(n, ['node']),
  'cut-off': (site, n) => site.filter(n, '-m iprange --src-range 10.9.0.1-10.9.0.3 -j DROP'),
  // Open connections are dead, and new ones are refused.
  forgets: (site, n) => site.filter(n, '-p tcp --syn -j REJECT --reject-with tcp-reset', '-j DROP'),
};

export class Site {
  #programs = new Map();
  #prefixes = new Map();
  #watchdog = [];
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  certificate = this.file('site.pem');
  timeout = '10s'; // of a member's commands; this is their default
  browser = 'chrome'; // or 'firefox'
  // The variables that lead `conclave` to the cluster in each way.
  ways = {
    url: { CONCLAVE_ENDPOINTS: URL, CONCLAVE_CA: this.certificate },
    name: { CONCLAVE_ENDPOINTS: `${NAME}:7201`, CONCLAVE_CA: this.file('host1/web/ca.pem') },
    nodes: { CONCLAVE_ENDPOINTS: '', CONCLAVE_CA: this.file('host1/web/ca.pem') },
    urls: { CONCLAVE_ENDPOINTS: '', CONCLAVE_CA: this.certificate },
  };

  // Of `t`, only the method `after` is used.
  static async start(t) {
    const site = new Site();
    t.after(async () => {
      await Promise.all(HOSTS.map((n) => site.kill(n)));
      fs.rmSync(site.directory, { recursive: true, force: true });
    });
    for (const name of Object.keys(process.env))
      if (/_proxy$/i.test(name)) delete process.env[name];
    site.network = await Network.start(site.directory);
    for (const n of HOSTS) site.#prefixes.set(n, site.network.add(`host${n}`, addressOf(n)));
    site.arrange(1, 1);
    await site.#found();
    return site;
  }

  file(name) {
    return path.join(this.directory, name);
  }

  async #found() {
    const names = [`DNS:${NAME}`, ...HOSTS.map((n) => `IP:${addressOf(n)}`)];
    const request = `req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=${NAME} -addext subjectAltName=${names}`;
    const files = ['-keyout', this.file('site.key'), '-out', this.certificate];
    execFileSync('openssl', [...request.split(' '), ...files], { stdio: 'pipe' });
    const first = await this.#host(1, `found --name club --officer alice --site ${URL}`);
    for (const n of [2, 3]) await this.#host(n, 'join', first.token);
    await this.conclave(['join'], { input: first.invitation });
    await this.leader();
    const hasThree = async () => (await this.conclave(['trustee', 'list'])).need === '2';
    await until('three trustees are in service', hasThree);
  }

  async #host(n, words, input = '') {
    const [prefix, ...args] = [...this.#prefixes.get(n), path.join(binaryDirectory, 'conclave')];
    args.push('host', ...words.split(' '), '--json', '--timeout', '90s');
    args.push('--dir', this.file(`host${n}`), '--address', addressOf(n));
    args.push('--certificate', this.certificate, '--certificate-key', this.file('site.key'));
    const environment = { HOME: this.directory };
    const { status, out, error } = await run(prefix, args, { input, environment });
    assert.equal(status, 0, error);
    await this.start(n);
    return JSON.parse(out);
  }

  environment(member, way) {
    const key = { CONCLAVE_KEY: this.file(`${member}.key`) };
    const home = { HOME: this.file(member), XDG_CONFIG_HOME: '', XDG_STATE_HOME: '' };
    return { ...this.ways[way], ...key, ...home, XDG_DATA_HOME: '' };
  }

  // Runs a command that must succeed, and returns its JSON. By default the officer runs it, at the
  // nodes other than that of the host in `this.bad`.
  async conclave(args, { as = 'alice', way, input } = {}) {
    const environment = this.environment(as, way ?? 'nodes');
    const others = HOSTS.filter((n) => n !== this.bad).map((n) => `${addressOf(n)}:7201`);
    const more = ['--timeout', way ? this.timeout : '90s'];
    if (!way) more.push('--endpoint', others.join());
    const program = path.join(binaryDirectory, 'conclave');
    const ended = await run(program, [...args, '--json', ...more], { environment, input });
    assert.equal(ended.status, 0, `conclave ${args.join(' ')}\n${ended.out}${ended.error}`);
    return JSON.parse(ended.out);
  }

  async admit(member) {
    const key = this.file(`${member}.key`);
    await this.conclave(['key', 'new', member], { as: member });
    await this.conclave(['member', 'admit', member, '--public-key', key, '--kind', 'person']);
  }

  async openPoll(id, ...flags) {
    const terms = ['--title', id, '--for', '1h', '--question', 'q,title=Shall we?', ...flags];
    await this.conclave(['poll', 'open', id, ...terms]);
    if (flags.length === 0) return;
    const isOpen = async () => (await this.conclave(['poll', 'show', id])).hidden.phase === 'open';
    await until(`${id} has its key`, isOpen);
  }

  // Waits until all nodes are healthy and all gateways are ready. Returns the leader's host.
  async leader() {
    this.bad = undefined;
    const environment = this.environment('alice', 'nodes');
    const program = path.join(binaryDirectory, 'conclave');
    for (const n of HOSTS) {
      const ready = ['-fsm', '5', '--cacert', this.certificate, `https://${addressOf(n)}/readyz`];
      await until(`gateway ${n} is ready`, async () => (await run('curl', ready)).status === 0);
    }
    return until('the cluster is healthy', async () => {
      const { out } = await run(program, ['status', '--json'], { environment });
      const { health, leader, nodes } = JSON.parse(out || '{}');
      return health === 'healthy' && nodes.length === 3 && Number(leader);
    });
  }

  // Puts a host's address at this position, from 1 to 3, of the name and of all lists.
  arrange(bad, position) {
    const order = HOSTS.filter((n) => n !== bad);
    order.splice(position - 1, 0, bad);
    const addresses = order.map(addressOf);
    this.bad = bad;
    this.network.nameServer.names.set(NAME, addresses);
    this.ways.nodes.CONCLAVE_ENDPOINTS = addresses.map((each) => `${each}:7201`).join();
    this.ways.urls.CONCLAVE_ENDPOINTS = addresses.map((each) => `https://${each}`).join();
  }

  async start(n, parts = PARTS) {
    const commands = {
      node: ['conclaved', '--config', this.file(`host${n}/node/conclaved.ini`)],
      web: ['conclave-web', '--config', this.file(`host${n}/web/web.ini`), ...this.#watchdog],
      trustee: ['conclave', 'trustee', 'run', this.file(`host${n}/trustee`)],
    };
    for (const part of parts) {
      const [program, ...args] = commands[part];
      const [prefix, ...words] = [...this.#prefixes.get(n), path.join(binaryDirectory, program)];
      const log = fs.openSync(this.file(`${part}${n}.log`), 'a');
      const options = { stdio: ['ignore', log, log], env: { PATH: process.env.PATH } };
      const child = spawn(prefix, [...words, ...args], options);
      fs.closeSync(log);
      this.#programs.set(`${n} ${part}`, { child, ended: once(child, 'exit') });
    }
  }

  // A gateway remembers which nodes have failed, which would help it in the next round. Only
  // browsers get the watchdog of the systemd unit, because programs must do without it.
  async restartGateways({ forBrowsers }) {
    this.#watchdog = forBrowsers ? ['--watchdog-ms', WATCHDOG_MS] : [];
    await Promise.all(HOSTS.map((n) => this.kill(n, ['web']).then(() => this.start(n, ['web']))));
  }

  async kill(n, parts = PARTS) {
    const programs = parts.flatMap((part) => this.#programs.get(`${n} ${part}`) ?? []);
    for (const { child } of programs) child.kill('SIGKILL');
    await Promise.all(programs.map(({ ended }) => ended));
  }

  freeze(n, parts) {
    const send = (signal) => {
      for (const part of parts) this.#programs.get(`${n} ${part}`).child.kill(signal);
    };
    send('SIGSTOP');
    return () => send('SIGCONT');
  }

  // Applies rules of iptables to the packets that arrive from the network.
  filter(n, ...rules) {
    const [prefix, ...words] = this.#prefixes.get(n);
    const iptables = (text) => execFileSync(prefix, [...words, 'iptables', ...text.split(' ')]);
    for (const rule of rules) iptables(`-A INPUT -i eth0 ${rule}`);
    return () => iptables('-F INPUT');
  }
}
