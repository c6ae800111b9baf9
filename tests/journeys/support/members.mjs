// Members with each kind of client. They know only the site's name. Each has `join(link)` and `vote(poll, answer)`, and all but the command line
// keep running between votes, with their connections open.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import { home } from '../../hosts/support/assembly.mjs';
import { binaryDirectory, run, sourceDirectory, until } from '../../process/support/cluster.mjs';
import { fieldOf, launch, open, press, sees } from '../../web/support/browser.mjs';
import { SITE } from './internet.mjs';
import { keepMailedLink } from '../../web/support/way_back.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');
const inCheckout = (file) => path.join(sourceDirectory, file);

class Member {
  errors = ''; // what its program has written to standard error

  constructor(t, internet, name) {
    const id = name.toLowerCase();
    Object.assign(this, {
      t,
      internet,
      name,
      id,
      address: `${id}@example.org`,
      directory: path.join(home, id),
    });
    fs.mkdirSync(this.directory, { recursive: true });
    this.environment = {
      PATH: process.env.PATH,
      HOME: this.directory,
      LANG: 'C.UTF-8',
      ...internet.environment,
    };
  }

  // Starts a program that runs until the test ends. Returns a function that waits for its next line of output.
  start(program, args, environment) {
    const child = spawn(program, args, {
      cwd: this.directory,
      env: { ...this.environment, ...environment },
    });
    const lines = readline.createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    child.stderr.on('data', (data) => {
      this.errors += data;
    });
    this.t.after(() => child.kill());
    this.child = child;
    return async () =>
      (await lines.next()).value ?? assert.fail(`${this.name}'s program has ended: ${this.errors}`);
  }
}

export class AtCommandLine extends Member {
  // Runs `conclave`, and returns {status, out, error}.
  attempt(...args) {
    const unset = Object.fromEntries(
      Object.keys(process.env)
        .filter((name) => /^(CONCLAVE|XDG)_/.test(name))
        .map((name) => [name, undefined]),
    );
    return run(this.program ?? CONCLAVE, args, {
      directory: this.directory,
      environment: { ...unset, ...this.environment },
    });
  }

  async run(...args) {
    const { status, out, error } = await this.attempt(...args);
    assert.equal(status, 0, `${this.name}: conclave ${args.join(' ')}\n${out}${error}`);
    return out;
  }

  async json(...args) {
    return JSON.parse(await this.run(...args, '--json'));
  }
  async join(link) {
    await this.run('login', link);
  }
  async vote(poll, answer) {
    await this.run('vote', poll, answer);
  }
}

// `conclave agent` with a simulated model, which votes no as soon as it is woken.
export class Agent extends AtCommandLine {
  answer = 'no';
  #runs = [];

  async join(link) {
    await super.join(link);
    this.wake();
  }

  wake() {
    const nextLine = this.start(CONCLAVE, [
      'agent',
      '--json',
      '--',
      process.execPath,
      inCheckout('tests/journeys/support/model.mjs'),
    ]);
    const follow = async () => {
      for (;;) this.#runs.push(JSON.parse(await nextLine()));
    };
    follow().catch((error) => {
      this.failure = error;
    });
  }

  async vote(poll) {
    await until(`${this.name} has voted in ${poll}`, () => {
      assert.ifError(this.failure);
      assert.deepEqual(
        this.#runs.filter(({ outcome }) => outcome && !['done', 'outage'].includes(outcome)),
        [],
        this.errors,
      );
      return fs.existsSync(path.join(this.directory, `voted-${poll}`));
    });
  }
}

class WithProgram extends AtCommandLine {
  async join(link) {
    const [program, script, environment] = this.command;
    this.nextLine = this.start(
      program,
      [inCheckout(`tests/journeys/support/${script}`), link, 'member.key'],
      environment,
    );
    assert.equal(await this.nextLine(), 'joined');
  }

  async vote(poll, answer) {
    this.child.stdin.write(`${poll} ${answer}\n`);
    assert.equal(await this.nextLine(), 'voted');
  }
}

export class WithTypeScript extends WithProgram {
  command = [process.execPath, 'program.mjs'];
}

export class WithPython extends WithProgram {
  command = [
    '/usr/bin/python3',
    'program.py',
    { PYTHONPATH: inCheckout('tools/clients/python/src'), PYTHONDONTWRITEBYTECODE: '1' },
  ];

  // The package cannot encrypt ballots, so its key does that at the command line.
  async vote(poll, answer) {
    await (poll.startsWith('secret')
      ? this.run('vote', poll, answer, '--endpoint', SITE, '--key', 'member.key')
      : super.vote(poll, answer));
  }
}

export class InBrowser extends Member {
  async join(link) {
    const browser = await launch(this.t, 'chrome', {
      args: ['--no-sandbox', '--disable-gpu', ...this.internet.browserArguments],
    });
    this.page = await open(browser, link, { width: 390, height: 844 });
    await press(this.page, `Join as ${this.name}`);
    await sees(this.page, `Signed in as ${this.name}`);
    await this.page.goto(SITE); // an open vote would come first
    this.mailedLink = await keepMailedLink(this.page);
  }

  // Taps a link of the open page, as far as the pages can follow it without loading again.
  async #tap(target) {
    await until(`a link to ${target}`, () =>
      this.page.evaluate((href) => {
        const link = [...globalThis.document.links].find((each) => each.pathname === href);
        link?.click();
        return Boolean(link);
      }, target),
    );
  }

  // Waits on Home until the poll shows up, votes, and returns to Home.
  async vote(poll, answer) {
    const label = answer[0].toUpperCase() + answer.slice(1);
    await this.#tap(`/polls/${poll}`);
    await (await fieldOf(this.page, label)).evaluate((field) => field.click());
    await press(this.page, `Cast my vote: ${label}`);
    await sees(this.page, 'Your vote is in.');
    await this.#tap('/');
  }
}
