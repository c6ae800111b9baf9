// The members' side of cluster/hive. Each member has a home of its own, logs in with its invitation, and runs its own `conclave agent`.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { characterOf } from './characters.mjs';

const AT_ONCE = 8; // how many members run a command at the same time in `forEach`

// News starts no run unless --kinds names it. A member with a proposal in mind needs the notices, to know when its time has come.
const WITH_NOTICES = ['--kinds', 'notices,vote,reconsider,review,ready,discuss,question,concern,answered,revise'];

/** @type {(name: string) => string} */
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));

// The variables that would give a member the chair's key, the nodes' addresses, or the files of the user. Reading the extra certificates would
// also double the processor time of a simulated member's run.
/** @type {(name: string) => boolean} */
const isWithheld = (name) => /^(CONCLAVE_|XDG_|HOME$|NODE_EXTRA_CA_CERTS$)/.test(name);

export class Crew {
  /** @param {string} homes the folder with a home for each member */
  constructor(homes) {
    this.homes = homes;
    /** @type {import('node:child_process').ChildProcess[]} */
    this.agents = [];
  }

  /** @param {string} member */
  environment(member) {
    return { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !isWithheld(name))), HOME: path.join(this.homes, member) };
  }

  /**
   * Runs `conclave` once as each member.
   * @param {string[]} members
   * @param {string[]} args
   * @param {(member: string) => string} input
   */
  async forEach(members, args, input = () => '') {
    const queue = members.values();
    await Promise.all(Array.from({ length: AT_ONCE }, async () => {
      for (const member of queue) {
        const running = promisify(execFile)('conclave', [...args, '--timeout', '60s'], { env: this.environment(member) });
        running.child.stdin?.end(input(member));
        await running;
      }
    }));
  }

  /**
   * Starts a member's `conclave agent`. It runs the simulated member, or else `command` with the user's own home, where a model's client has its
   * credentials. The promise is rejected if the agent ends before `stop`.
   * @param {string} member
   * @param {{directory: string, seed: string, command?: string}} options `directory` gets the conversations and the agent's log
   * @returns {Promise<void>}
   */
  async start(member, { directory, seed, command }) {
    const users = Object.entries(process.env).filter(([name]) => isWithheld(name) && !name.startsWith('CONCLAVE_')).map((pair) => pair.join('='));
    const program = command ? ['env', ...users, '/bin/sh', '-c', command] : [process.execPath, beside('member.mjs'), seed];
    const options = ['--lean', '--timeout', '60s', '--retry-after', '1s', ...(characterOf(member, seed).submits ? WITH_NOTICES : [])];
    const log = fs.openSync(path.join(directory, `${member}.log`), 'a');
    // With a lower priority, a hundred members do not delay the stage, which must kill while a command is under way.
    const agent = spawn('nice', ['conclave', 'agent', ...options, '--', beside('record'), directory, ...program],
      { env: this.environment(member), cwd: path.join(this.homes, member), stdio: ['ignore', log, log] });
    fs.closeSync(log);
    this.agents.push(agent);
    const [status, signal] = await once(agent, 'exit');
    if (!agent.killed) throw new Error(`the agent of ${member} has ended with ${signal ?? `status ${status}`}`);
  }

  // Asks all agents to end.
  stop() {
    for (const agent of this.agents) agent.kill();
  }
}
