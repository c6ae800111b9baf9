// A real git repository with the protected branch `main`, for the tests of `conclave change`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

export class Repository {
  constructor(directory, files) {
    this.directory = directory;
    fs.mkdirSync(directory, { recursive: true });
    this.git('init', '--initial-branch', 'main');
    this.git('config', 'user.name', 'Ada');
    this.git('config', 'user.email', 'ada@example.org');
    this.commit('The beginning', files);
  }

  git(...words) {
    const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null' };
    return execFileSync('git', words, {
      cwd: this.directory,
      env,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  }

  // Commits files on the present branch. Each is its contents, null to delete it, or a function that gets its place.
  commit(message, files) {
    for (const [name, contents] of Object.entries(files)) {
      const place = path.join(this.directory, name);
      fs.mkdirSync(path.dirname(place), { recursive: true });
      if (contents === null) fs.rmSync(place);
      else if (typeof contents === 'function') contents(place);
      else fs.writeFileSync(place, contents);
    }
    this.git('add', '--all');
    this.git('commit', '--allow-empty', '--cleanup=verbatim', '--message', message);
    return this.git('rev-parse', 'HEAD');
  }

  // Makes a branch from `main` with one commit, and returns its range.
  branch(name, files, message = `Change ${name}`) {
    this.git('checkout', '-B', name, 'main');
    this.commit(message, files);
    return `main..${name}`;
  }

  // Merges a branch as a forge does, by the method `merge`, `squash` or `rebase`.
  merge(name, method = 'merge') {
    assert.equal(this.git('rev-list', `${name}..main`), '', 'the branch is up to date');
    this.git('checkout', 'main');
    this.git(
      'merge',
      { merge: '--no-ff', squash: '--squash', rebase: '--ff-only' }[method],
      '--no-edit',
      name,
    );
    if (method === 'squash') this.git('commit', '--message', `Squash ${name}`);
  }
}
