// Hosts under the one name vote.test, in a network and a mount namespace of the test's own. So they can use the ports 80 and 443, and the test
// decides to which addresses the name leads. Host n has the address 127.0.0.1n.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import tls from 'node:tls';
import { unpack } from '../../releases/support/files.mjs';
import { resume } from '../../releases/support/reopen.mjs';
import { run } from './cluster.mjs';
import { Hosts } from './hosts.mjs';
import { awaitRaise } from './versions.mjs';

export const NAME = 'vote.test';
export const SITE = `https://${NAME}`;
export const address = (n) => `127.0.0.1${n}`;

// Runs the calling test file again in the namespaces. Returns only there, with the path of the file that stands for /etc/hosts.
function enter() {
  if (!process.env.CONCLAVE_TEST_NAMES) {
    if (spawnSync('unshare', ['-rnm', 'true']).status !== 0) process.exit(77);
    const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-names-'));
    const env = {
      ...process.env,
      CONCLAVE_TEST_NAMES: path.join(directory, 'hosts'),
      RESOLV_MULTI: 'on',
      no_proxy: '*',
      NO_PROXY: '*',
    };
    const { status } = spawnSync('unshare', ['-rnm', process.execPath, process.argv[1]], {
      stdio: 'inherit',
      env,
    });
    fs.rmSync(directory, { recursive: true });
    process.exit(status ?? 1);
  }
  fs.writeFileSync(process.env.CONCLAVE_TEST_NAMES, '127.0.0.1 localhost\n');
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  execFileSync('mount', ['--bind', process.env.CONCLAVE_TEST_NAMES, '/etc/hosts']);
  return process.env.CONCLAVE_TEST_NAMES;
}

const namesFile = enter();

// Lets the names lead to these hosts, in this order.
export function resolveTo(numbers, names = [NAME]) {
  fs.writeFileSync(
    namesFile,
    `127.0.0.1 localhost\n${numbers.map((n) => `${address(n)} ${names.join(' ')}\n`).join('')}`,
  );
}

// Returns the certificate that host `n` shows for a name, or null if it does not answer. With `ca`, also if that does not vouch for it.
export function shown(n, { name = NAME, ca } = {}) {
  return new Promise((resolve) => {
    const socket = tls
      .connect(
        { host: address(n), port: 443, servername: name, ca, rejectUnauthorized: ca !== undefined },
        () => {
          resolve(new X509Certificate(socket.getPeerCertificate().raw));
          socket.destroy();
        },
      )
      .on('error', () => resolve(null));
  });
}

export class Site extends Hosts {
  static open(t, options = {}) {
    const site = new Site({
      base: 0,
      ...options,
      directory: options.directory ?? fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-')),
    });
    t.after(async () => {
      await Promise.all([1, 2, 3, 4, 5, 6, 7].map((n) => site.stop(n)));
      fs.rmSync(site.directory, { recursive: true, force: true });
    });
    return site;
  }

  // Starts the nodes and trustees of three stored hosts, and waits until the version is raised.
  static async reopen(t, name) {
    const directory = unpack(name);
    const { made, clock, offsetMs } = resume(directory);
    const site = Site.open(t, { directory, environment: clock.environment });
    Object.assign(site, { made, clock, offsetMs, founding: { token: made.token } });
    for (const n of [1, 2, 3]) site.start(n, ['node', 'trustee']);
    await awaitRaise(site);
    return site;
  }

  // Also kills the gateway's certbot, as systemd would. An orphan keeps its lock, and writes files.
  async stop(n, parts) {
    const gateway = this.programs.get(`${n} web`)?.child;
    if ((parts?.includes('web') ?? true) && gateway?.kill('SIGSTOP')) {
      const parent = String(gateway.pid);
      spawnSync('pkill', ['-KILL', '--parent', parent]);
      const running = ['--parent', parent, '--runstates', 'D,R,S'];
      await this.until('certbot has ended', () => spawnSync('pgrep', running).status === 1);
    }
    await super.stop(n, parts);
  }

  endpoint(n) {
    return `${address(n)}:${7200 + n}`;
  }

  options(n) {
    return [
      '--dir',
      this.of(n),
      '--address',
      address(n),
      '--peer-port',
      String(7100 + n),
      '--client-port',
      String(7200 + n),
      '--web-listen',
      `${address(n)}:443`,
    ];
  }

  // Founds the assembly on host 1, or lets another host join it. Waits until the gateway answers, and returns the first certificate that it shows.
  async add(n, ...more) {
    if (n === 1)
      this.founding = await this.found(
        n,
        '--site',
        SITE,
        '--reads',
        'public',
        '--nodes',
        '6',
        ...more,
      );
    else await this.join(n, this.founding.token, ...more);
    return this.boot(n);
  }

  boot(n) {
    this.start(
      n,
      ['node', 'web'].filter((part) => !this.programs.has(`${n} ${part}`)),
    );
    return this.until(`gateway ${n} listens`, () => shown(n));
  }

  // Gives a stored host the files that today's programs write, and starts it anew.
  async upgrade(n) {
    await (n === 1 ? this.found(n) : this.join(n, ''));
    await this.stop(n);
    await this.boot(n);
  }

  state(n, name = '') {
    return this.of(n, `web/state/${name}`);
  }

  reload(n) {
    this.programs.get(`${n} web`).child.kill('SIGHUP');
  }

  log(n) {
    return fs.readFileSync(this.file(`web${n}.log`), 'utf8');
  }

  // Waits until these hosts show one certificate that passes `check`, and returns it.
  agree(numbers, check = () => true, options = {}) {
    return this.until(`the hosts ${numbers} show the same certificate`, async () => {
      const [first, ...others] = await Promise.all(numbers.map((n) => shown(n, options)));
      return (
        first &&
        others.every((other) => other?.fingerprint256 === first.fingerprint256) &&
        check(first) &&
        first
      );
    });
  }

  // Returns the troubles of the site's certificate, as a member sees them.
  async certificateTroubles() {
    const { out } = await this.conclave([
      'status',
      '--check',
      '--json',
      '--key',
      this.of(1, 'host/founding.key'),
    ]);
    return JSON.parse(out).troubles.filter(({ kind }) => kind.startsWith('certificate'));
  }

  // Runs the command line of a member who has only the contexts in the directory `home`.
  member(home, args, { environment = {}, ...options } = {}) {
    return run(path.join(this.binaries, 'conclave'), args, {
      ...options,
      environment: {
        ...this.environment,
        HOME: this.file(home),
        XDG_CONFIG_HOME: '',
        XDG_STATE_HOME: '',
        XDG_DATA_HOME: '',
        CONCLAVE_ENDPOINTS: '',
        CONCLAVE_CA: '',
        CONCLAVE_KEY: '',
        ...environment,
      },
    });
  }

  // Makes a certificate for a name, and returns the options that give it to a host. `issuer` names an earlier one, whose key signs it.
  async certificate(
    file,
    { name = NAME, issuer, days = 365, isCa = false, environment = this.environment } = {},
  ) {
    const [pem, key] = [this.file(`${file}.pem`), this.file(`${file}.key`)];
    const made = await run(
      'openssl',
      [
        'req',
        '-x509',
        '-nodes',
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:P-256',
        '-days',
        String(days),
        '-subj',
        `/CN=${isCa ? file : name}`,
        '-keyout',
        key,
        '-out',
        pem,
        ...(isCa
          ? []
          : ['-addext', `subjectAltName=DNS:${name}`, '-addext', 'basicConstraints=CA:FALSE']),
        ...(issuer
          ? ['-CA', this.file(`${issuer}.pem`), '-CAkey', this.file(`${issuer}.key`)]
          : []),
      ],
      { environment },
    );
    assert.equal(made.status, 0, made.error);
    if (issuer) fs.appendFileSync(pem, fs.readFileSync(this.file(`${issuer}.pem`)));
    return ['--certificate', pem, '--certificate-key', key];
  }
}
