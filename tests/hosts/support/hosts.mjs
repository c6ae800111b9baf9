// Bare Debian hosts for tests that tests/hosts/run starts. This wraps tests/hosts/lab, whose header explains each operation.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { run, sourceDirectory } from '../../process/support/cluster.mjs';

const program = path.join(sourceDirectory, 'tests/hosts/lab');
const PATIENCE_MS = 300_000;

export const SSH_CONFIG = '/run/lab/ssh_config';

// Runs tests/hosts/lab, which must succeed. Returns its output.
export async function lab(...args) {
  const result = await run(program, args, { timeoutMs: PATIENCE_MS });
  assert.equal(result.status, 0, `lab ${args.join(' ')}\n${result.out}${result.error}`);
  return result.out.trim();
}

// Returns the versions of the release's package and of today's.
export const packageVersions = () => [process.env.CONCLAVE_OLD_PACKAGE, process.env.CONCLAVE_PACKAGE]
  .map((deb) => execFileSync('dpkg-deb', ['--field', deb, 'Version'], { encoding: 'utf8' }).trim());

export class Host {
  constructor(name) {
    this.name = name;
  }

  // Boots hosts with these names, and installs the package `deb` on them unless it is null. Returns the hosts.
  static async boot(names, deb = process.env.CONCLAVE_PACKAGE) {
    await lab('boot', ...names);
    if (deb !== null) await lab('install', deb, ...names);
    return names.map((name) => new Host(name));
  }

  // Runs a shell script as root. Returns {status, out, error}, also if the script fails.
  attempt(script, { input = '' } = {}) {
    return run(program, ['on', this.name, 'bash', '--norc', '-euo', 'pipefail', '-c', script], { input, timeoutMs: PATIENCE_MS });
  }

  // Runs a shell script as root, which must succeed. Returns its output.
  async run(script, options) {
    return this.#outputOf(script, await this.attempt(script, options));
  }

  // Runs a command that prints JSON, and returns the value.
  async json(script, options) {
    return JSON.parse(await this.run(script, options));
  }

  // Logs in over ssh as the user admin, and runs a command line, which must succeed. Returns its output.
  async ssh(line) {
    return this.#outputOf(line, await run('ssh', ['-F', SSH_CONFIG, this.name, line], { timeoutMs: PATIENCE_MS }));
  }

  async #outputOf(script, { status, out, error }) {
    if (status !== 0) assert.fail(`${this.name}: exit status ${status}: ${script}\n${out}${error}\n${await this.journal()}`);
    return out;
  }

  // Returns the last lines that Conclave's services have logged.
  async journal(lines = 40) {
    const { out, error } = await this.attempt(`journalctl --no-pager --lines ${lines} --unit 'conclave*'`);
    return out + error;
  }

  address() { return lab('address', this.name); }
  changeAddress(ip) { return lab('address', this.name, ip); }
  install(deb = process.env.CONCLAVE_PACKAGE) { return lab('install', deb, this.name); }
  powerOn() { return lab('boot', this.name); }
  powerOff() { return lab('off', this.name); }
  reboot() { return lab('reboot', this.name); }
  wipe() { return lab('wipe', this.name); }
}
