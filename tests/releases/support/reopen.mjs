// Goes on with stored directories an hour after they were written, so that no poll, token or
// certificate in them has ended.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { Clock } from '../../process/support/clock.mjs';
import { Cluster } from '../../process/support/cluster.mjs';
import { awaitRaise, HOLD, versionOf } from '../../process/support/versions.mjs';
import { offline, unpack } from './files.mjs';

const HOUR_MS = 3_600_000;

// Writes the file that `resume` needs. `facts` are what a test wants to know later.
export function noteMade(directory, facts) {
  const made = { directory, timeMs: Date.now(), ...facts };
  fs.writeFileSync(path.join(directory, 'made.json'), JSON.stringify(made));
}

// Returns the noted facts, and the clock for all programs with its offset.
// Settings have absolute paths, which must follow the files into their new directory.
export function resume(directory) {
  const read = () => JSON.parse(fs.readFileSync(path.join(directory, 'made.json'), 'utf8'));
  const before = read().directory;
  const files = execFileSync('grep', ['-rlIF', before, directory], { encoding: 'utf8' });
  execFileSync('sed', ['-i', `s|${before}|${directory}|g`, ...files.trim().split('\n')]);
  const made = read();
  const clock = new Clock(path.join(directory, 'clock'));
  const offsetMs = made.timeMs + HOUR_MS - Date.now();
  clock.set(offsetMs);
  return { made, clock, offsetMs };
}

// The three stopped nodes of an archive that cluster/local has written.
export class StoredCluster extends Cluster {
  constructor(t, name) {
    super();
    const directory = unpack(name);
    const { made, clock, offsetMs } = resume(directory);
    Object.assign(this, { directory, made, clock, offsetMs, nodes: 3, portBase: made.portBase });
    this.data = this.file('cluster');
    this.tls = fs.existsSync(path.join(this.data, 'certs'));
    this.environment = clock.environment;
    t.after(() => this.stop());
  }

  file(name) {
    return path.join(this.directory, name);
  }

  conclave(args, options = {}) {
    const environment = { ...this.clock.environment, ...options.environment };
    return super.conclave(args, { ...options, environment });
  }

  // Checks that the nodes agree, and that the auditor accepts their log. Returns its report.
  async verify(name) {
    assert.equal(new Set(await this.digests()).size, 1);
    await this.json(['export', '--out', this.file(name)]);
    return (await offline(['verify', '--export', this.file(name)])).out;
  }

  // Verifies the cluster under its stored version, and then lets it raise itself.
  async upgradeFrom(version) {
    this.environment = { ...this.clock.environment, ...HOLD };
    await this.local('up');
    await this.verify('held.jsonl');
    assert.equal(await versionOf(this), version);
    await this.local('down');
    this.environment = this.clock.environment;
    await this.local('up');
    await awaitRaise(this);
  }
}
