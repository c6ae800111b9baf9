// Finds programs, runs them, and measures them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, sourceDirectory } from '../../tests/process/support/cluster.mjs';
import { scope, temporaryDirectory } from './scope.mjs';

const KEPT_CHARACTERS = 1 << 16; // of the end of a program's output

export const source = (name) => path.join(sourceDirectory, name);

// Returns the path of one of our programs.
export function built(name, directory = binaryDirectory) {
  const file = path.resolve(directory, name);
  if (fs.existsSync(file)) return file;
  throw new Error(`there is no ${file}: cmake --build --preset release --target ${name}`);
}

export const findInPath = (name) =>
  process.env.PATH.split(':')
    .map((directory) => path.resolve(directory, name))
    .find((file) => fs.existsSync(file));

// Returns the path of a program of the system.
export function installed(name, debianPackage) {
  const file = findInPath(name);
  if (!file) throw new Error(`there is no ${name}: install the package ${debianPackage}`);
  return file;
}

// Returns a directory for `--programs`, in which other builds stand in: {conclaved: 'conclaved-x'}.
export function programsWith(substitutes) {
  const directory = temporaryDirectory();
  for (const name of ['conclave', 'conclaved', 'conclave-web']) {
    fs.symlinkSync(built(substitutes[name] ?? name), path.join(directory, name));
  }
  return directory;
}

// Turns {voters: 5, ca: undefined} into ['--voters', '5'].
export const flags = (values) =>
  Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );

// A program in the background. It is stopped at the end of the scope.
export class Program {
  out = '';
  error = '';
  isRunning = true;

  // With `echo`, the output is printed too.
  constructor(file, args, { environment, directory, echo = false } = {}) {
    const env = { ...process.env, ...environment };
    this.name = [path.basename(file), ...args].join(' ');
    this.startedMs = performance.now();
    this.child = spawn(file, args, { env, cwd: directory, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child.stdout.on('data', (data) => {
      this.firstOutputMs ??= performance.now() - this.startedMs;
      this.out = this.out.slice(-KEPT_CHARACTERS) + data;
      if (echo) process.stdout.write(data);
    });
    this.child.stderr.on('data', (data) => {
      this.error = this.error.slice(-KEPT_CHARACTERS) + data;
    });
    this.ended = once(this.child, 'close').then(([status, signal]) => {
      this.isRunning = false;
      return status ?? signal;
    });
    scope.after(() => this.stop());
  }

  stop(signal = 'SIGTERM') {
    if (this.isRunning) this.child.kill(signal);
    return this.ended.catch(() => {}); // it could not be started
  }

  failure(what) {
    const lines = `${this.out}${this.error}`.trim().split('\n');
    return new Error(`${this.name}: ${what}\n${lines.slice(-10).join('\n')}`);
  }

  mustRun() {
    if (!this.isRunning) throw this.failure('ended early');
  }

  // Waits for the end, which must have one of these exit statuses. Returns the output.
  async finish(statuses = [0]) {
    const status = await this.ended;
    if (!statuses.includes(status)) throw this.failure(`ended with ${status}`);
    return this.out;
  }
}

export const succeed = (file, args, options) => new Program(file, args, options).finish();

// Runs a program under GNU time. Returns its output, its times, and its largest resident memory.
export async function timed(file, args, { statuses, ...options } = {}) {
  const format = ['--quiet', '--format', '\n%U %S %M'];
  const program = new Program(installed('time', 'time'), [...format, file, ...args], options);
  const out = await program.finish(statuses);
  const [user, system, kilobytes] = program.error.trim().split('\n').at(-1).split(' ').map(Number);
  return {
    out,
    status: await program.ended,
    ms: performance.now() - program.startedMs,
    firstOutputMs: program.firstOutputMs ?? 0,
    processorSeconds: user + system,
    megabytes: kilobytes / 1024,
  };
}
