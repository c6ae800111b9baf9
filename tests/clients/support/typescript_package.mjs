// Makes the TypeScript package from its sources, and installs it outside the checkout.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { run, sourceDirectory } from '../../process/support/cluster.mjs';
import { byTier } from '../../process/support/tier.mjs';

export const FOLDER = 'tools/clients/typescript';
export const inCheckout = (file) => path.join(sourceDirectory, file);

// Runs a program that must succeed, and returns its output.
export async function succeed(directory, [program, ...args], environment = {}) {
  const { status, out, error } = await run(program, args, { directory, environment, timeoutMs: 600_000 });
  assert.equal(status, 0, `${program} ${args.join(' ')}\n${out}${error}`);
  return out;
}

// Returns the blocks of JavaScript in a page of the manual.
export const examplesIn = (file) => [...fs.readFileSync(inCheckout(file), 'utf8').matchAll(/^```js\n(.*?)^```$/gms)].map(([, code]) => code);

const NPM = { npm_config_prefer_offline: 'true', npm_config_audit: 'false', npm_config_fund: 'false' };

export class Workspace {
  constructor(t) {
    this.directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-client-'));
    t.after(() => fs.rmSync(this.directory, { recursive: true, force: true }));
    this.repository = path.join(this.directory, 'repository');
    fs.cpSync(inCheckout(FOLDER), path.join(this.repository, FOLDER), { recursive: true, filter: (file) => !/\/(node_modules|dist)$/.test(file) });
  }

  #project(name) {
    const project = path.join(this.directory, name);
    fs.mkdirSync(project);
    fs.writeFileSync(path.join(project, 'package.json'), '{"private": true, "type": "module"}\n');
    return project;
  }

  // Returns a new project that has installed the package's tarball with npm.
  async fromTarball() {
    const sources = path.join(this.directory, 'sources');
    fs.cpSync(path.join(this.repository, FOLDER), sources, { recursive: true });
    fs.symlinkSync(inCheckout(`${FOLDER}/node_modules`), path.join(sources, 'node_modules'));
    const name = (await succeed(sources, ['npm', 'pack', '--silent'], NPM)).trim();
    const project = this.#project('by-npm');
    await succeed(project, ['npm', 'install', path.join(sources, name)], NPM);
    assert.deepEqual(fs.readFileSync(path.join(project, 'node_modules/conclave-client/LICENSE')), fs.readFileSync(inCheckout('LICENSE')));
    return project;
  }

  // Returns new projects that have installed the package from a folder of a git repository: with pnpm, and in the long tier with npm.
  async fromGit() {
    const git = ['git', '-c', 'user.name=Test', '-c', 'user.email=test@example.org'];
    for (const words of [['init', '-q'], ['add', '.'], ['commit', '-qm', 'The package']]) await succeed(this.repository, [...git, ...words]);
    const project = this.#project('by-pnpm');
    const pnpm = [inCheckout('tests/clients/node_modules/.bin/pnpm'), '--store-dir', path.join(this.directory, 'store')];
    const commit = (await succeed(this.repository, ['git', 'rev-parse', 'HEAD'])).trim();
    const source = `git+file://${this.repository}#${commit}&path:/${FOLDER}`;
    await succeed(project, [...pnpm, 'add', `--allow-build=conclave-client@${source}`, source], NPM);
    if (byTier(true, false)) return [project];
    const second = this.#project('by-npm-from-git');
    const [line] = /npm install 'git.*/.exec(fs.readFileSync(inCheckout('docs/guides/PROGRAMS.md'), 'utf8'));
    await succeed(second, ['sh', '-c', line.replace('URL#COMMIT', `file://${this.repository}#${commit}`)], NPM);
    return [project, second];
  }
}
