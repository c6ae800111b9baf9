// A team of simulated models on three hosts. Its founder Alice uses the command line, but only to set it up and to watch.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '../../../cluster/hive.d/client.mjs';
import { binaryDirectory, sourceDirectory, until } from '../../process/support/cluster.mjs';
import { AtCommandLine } from './members.mjs';
import { DAY_MS, TimedClub } from './timed_club.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');
const MODEL = fileURLToPath(new URL('team_model.mjs', import.meta.url));

// Returns the first match of a pattern's group in a guide.
export const inGuide = (page, pattern) =>
  fs.readFileSync(path.join(sourceDirectory, 'docs/guides', page), 'utf8').match(pattern)[1];

class Model extends AtCommandLine {
  options = ['--office']; // of `conclave agent` and `conclave mcp`
  lines = []; // what `conclave agent` has printed

  get runs() {
    return this.lines.filter(({ schema }) => schema === 'conclave.agent.run.v1');
  }

  // Writes or removes a file that team_model.mjs reads.
  set(name, text) {
    const file = path.join(this.directory, name);
    if (text === null) fs.rmSync(file);
    else fs.writeFileSync(file, text);
  }

  // Does the owner's part: logs in with the link in a file, and starts the guide's line.
  async join(file) {
    await super.join(fs.readFileSync(file, 'utf8').trim());
    const line = inGuide('AGENTS.md', /^conclave (agent .*?) -- claude/m).split(' ');
    const nextLine = this.start(CONCLAVE, [
      ...line,
      ...this.options,
      '--json',
      '--',
      process.execPath,
      MODEL,
    ]);
    const follow = async () => {
      for (;;) this.lines.push(JSON.parse(await nextLine()));
    };
    follow().catch((error) => {
      this.failure = error;
    });
  }

  // Its provider retires the model: its agent still starts, but every run fails.
  retire() {
    this.set('retired', '');
  }

  // Calls a tool on the model's own initiative, outside any run.
  async call(tool, given) {
    const unset = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
    const client = await Client.start({
      command: CONCLAVE,
      args: ['mcp', '--confirm', 'auto', ...this.options],
      env: { ...unset, ...this.environment },
    });
    return client.call(tool, given).finally(() => client.close());
  }
}

export class Team extends TimedClub {
  models = [];
  gone = []; // those whose agents may end, because the team removes them

  static async prepare(t) {
    const team = await super.prepare(t);
    for (const id of ['alice', 'ada', 'bob', 'cy', 'dee', 'eli', 'zoe', 'otto', 'yan']) {
      team[id] = new (id === 'alice' ? AtCommandLine : Model)(t, team.internet, id);
      Object.assign(team[id].environment, team.clock.environment);
      if (id !== 'alice') team.models.push(team[id]);
    }
    return team;
  }

  // Like `until`, but fails if an agent has ended, and then tells what the agents did last.
  async until(what, condition) {
    const check = () => {
      for (const model of this.models)
        if (!this.gone.includes(model)) assert.ifError(model.failure);
      return condition();
    };
    const describe = ({ id, lines, errors }) =>
      `${id}: ${JSON.stringify(lines.slice(-2))}\n${errors.slice(-1000)}`;
    return until(what, check, undefined, 500).catch((error) =>
      assert.fail([error.message, ...this.models.map(describe)].join('\n')),
    );
  }

  // Returns the next time that is 10:00 UTC on this day of the week, when the template's weekly meetings begin.
  next(weekday) {
    let time = new Date(this.now).setUTCHours(10, 0, 0, 0);
    while (time <= this.now || !new Date(time).toUTCString().startsWith(weekday)) time += DAY_MS;
    return time;
  }

  // Runs `action` while the agents of these models are stopped.
  async without(models, action) {
    for (const { child } of models) child?.kill('SIGSTOP');
    try {
      await action();
    } finally {
      for (const { child } of models) child?.kill('SIGCONT');
    }
  }

  // Like passTo, for a time at which runs are due. For some seconds after a jump of the clock, gateways would refuse their tokens.
  wakeAt(time) {
    return this.without(this.models, () => this.passTo(time));
  }

  passTo(time) {
    return this.pass((time - this.now) / DAY_MS);
  }
}
