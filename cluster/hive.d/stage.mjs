// Starts the agents of cluster/hive, prints what the members do, and kills nodes and a gateway meanwhile. It signs nothing.
//
// stage.mjs HOMES DIRECTORY SEED ROUND [COMMAND]...
//
// The members have logged in, each in its folder of HOMES. ROUND is the length of a discussion in seconds. Each COMMAND replaces the program of one
// simulated member. DIRECTORY gets the conversations of the members, and their summary for proof.mjs (told.json).
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { employable } from './characters.mjs';
import { Conversations } from './conversations.mjs';
import { Run, costsOf } from './costs.mjs';
import { Crew } from './crew.mjs';
import { Faults } from './faults.mjs';
import { alarm, heading, say, speak } from './telling.mjs';
import { amendment, election, proposal } from './texts.mjs';

/** @typedef {import('./conversations.mjs').Call} Call */

const LOOK_MS = 500; // between two looks at the cluster
const CALL_MS = 90_000; // after this time without an answer, the run of a call has ended
const SILENCE_MS = 120_000; // after this time and three rounds without any call, the story is stuck
const BALLOTS_SHOWN = 12; // in each poll, besides the changed ones

// The decisions in their order. Each begins with the first task or call that names its proposal.
const decisions = [{
  id: amendment.id,
  title: 'An amendment',
  text: 'The notice of the new constitution wakes Eva. She reads the file, and finds that it needs a change.',
}, {
  id: election.id,
  title: 'An election',
  text: 'The amendment is in force, so the cluster begins an election for the vacant seat.',
}, {
  id: proposal.id,
  title: 'A proposal, and a blind vote',
  text: 'The new leader gives the first review, and two experts the second. Then all discuss it. The ballots are sealed, and only you see them ' +
    'here. After the first round they are opened, and everybody may change their answer once.',
}];

/** @type {(id: string) => (call: Call) => boolean} */
const votesOn = (id) => ({ tool, args }) => tool === 'vote_cast' && args.poll === `${id}-vote`;

/** @type {(id: string) => (call: Call) => boolean} */
const debates = (id) => ({ tool, args }) => (tool === 'review_give' && args.id === id) || (tool === 'comment_add' && args.on === `proposal/${id}`);

// The victims are killed while a call that `hits` waits for its answer, once `after` such calls for each member have been acknowledged.
/** @type {{during: string, victims: import('./faults.mjs').Victim[], hits: (call: Call) => boolean, after: number}[]} */
const plan = [
  { during: 'the vote on the amendment', victims: ['leader'], hits: votesOn(amendment.id), after: 0.1 },
  { during: 'the election', victims: ['gateway'], hits: votesOn(election.id), after: 0.1 },
  { during: 'reviews and discussion', victims: ['leader'], hits: debates(proposal.id), after: 0 },
  { during: 'the blind round', victims: ['leader', 'follower'], hits: votesOn(proposal.id), after: 0.1 },
];

// For each tool, a function from the arguments of a call to the text that is printed about it, and a short remark.
/** @type {Record<string, (args: Record<string, any>) => [string, string?]>} */
const tellings = {
  proposal_submit: ({ title, body, member }) => (member ? [body, 'nominates'] : [`proposes "${title}":\n${body.replace(/\n\n.*\n\n/s, ' [...]\n').replace('\n\n', '\n')}`]),
  proposal_revise: ({ body }) => [body?.split('\n').at(-1) ?? '', 'revises'],
  comment_add: ({ body, kind }) => [body, kind === 'comment' ? undefined : kind],
  review_give: ({ verdict, reason }) => [reason ?? '', verdict === 'approve' ? 'approves' : 'objects'],
  vote_cast: ({ answers: [{ answer, why }] }) => [why ? `${answer}: ${why}` : `votes for ${answer}`],
};

class Stage {
  /** @param {string[]} args */
  constructor([homes, directory, seed, round, ...commands]) {
    this.options = { directory, seed, commands, limitMs: SILENCE_MS + 3000 * Number(round) };
    this.members = fs.readdirSync(homes);
    this.crew = new Crew(homes);
    this.faults = new Faults();
    this.plan = plan.map((step) => ({ ...step, acknowledged: 0 }));
    this.begun = 0; // how many decisions have begun
    /** @type {Map<string, Run[]>} */
    this.runs = new Map(this.members.map((member) => [member, []]));
    /** @type {{member: string, tool: string, args: object, request: string}[]} the acknowledged commands */
    this.told = [];
    this.ballots = 0; // in the decision that is under way
    this.lastCall = Date.now();
    this.conversations = new Conversations(directory, this.members, (member, tasks, calls) => this.hear(member, tasks, calls));
  }

  // Begins the next decision.
  begin() {
    const { title, text } = decisions[this.begun++];
    this.sumUp();
    heading(title);
    say(text);
  }

  sumUp() {
    if (this.ballots > BALLOTS_SHOWN) say(`${this.ballots - BALLOTS_SHOWN} more ballots are not shown.`);
    this.ballots = 0;
  }

  /**
   * Takes note of a member's new runs and answered calls. A run counts for the decision that is under way at its last call.
   * @param {string} member
   * @param {string[]} tasks
   * @param {Call[]} calls
   */
  hear(member, tasks, calls) {
    const runs = this.runs.get(member) ?? [];
    if (tasks.some((task) => task.includes(`"id":"${decisions[this.begun]?.id}"`))) this.begin();
    runs.push(...tasks.map((task) => new Run(task, decisions[this.begun - 1].id)));
    for (const call of calls) {
      if (call.args.id && call.args.id === decisions[this.begun]?.id) this.begin();
      runs[runs.length - 1].add(call);
      runs[runs.length - 1].decision = decisions[this.begun - 1].id;
      this.lastCall = Date.now();
      if (call.result?.structuredContent?.repeated !== undefined) this.acknowledge(call);
    }
    this.strike();
  }

  /** @param {Call} call */
  acknowledge(call) {
    const { member, tool = '', args, result } = call;
    const { request, repeated, replaced } = result?.structuredContent ?? {};
    this.told.push({ member, tool, args, request });
    if (repeated) return;
    this.faults.revive(call.began);
    for (const step of this.plan) step.acknowledged += Number(step.hits(call));
    if (!tellings[tool] || args.verdict === 'ready' || (tool === 'vote_cast' && !replaced && ++this.ballots > BALLOTS_SHOWN)) return;
    const [text, mark] = tellings[tool](args);
    speak(member, text, replaced ? 'changes' : mark);
  }

  // Kills the victims of a step of the plan if its time has come.
  strike() {
    const waiting = this.conversations.waiting();
    const step = this.plan.find(({ hits, after, acknowledged }) => acknowledged >= Math.floor(after * this.members.length) && waiting.some(hits));
    const killing = step && this.faults.strike(step.during, step.victims, waiting.filter(step.hits));
    if (!killing) return;
    this.plan.splice(this.plan.indexOf(step), 1);
    alarm(`killed: ${killing.names.join(' and ')}${step.victims[0] === 'leader' ? `; ${killing.names[0]} was leading` : ''}`);
  }

  // Returns whether the last decision has been made. Throws if the story cannot go on.
  async isOver() {
    if (Date.now() - this.lastCall > this.options.limitMs) throw new Error(`no member has done anything for ${this.options.limitMs / 1000} seconds`);
    // Stopping a run in the middle of a call could leave a command in the log that was never acknowledged.
    if (Date.now() - this.lastCall < LOOK_MS || this.conversations.waiting().some(({ began }) => Date.now() - began < CALL_MS)) return false;
    const { stdout } = await promisify(execFile)('conclave', ['proposal', 'list', '--json', '--timeout', '60s']);
    /** @type {{id: string, stage: string, step?: {stuck: string | null}}[]} */
    const items = JSON.parse(stdout).items;
    const failed = items.find(({ id, stage, step }) => step?.stuck || (stage === 'rejected' && [amendment.id, election.id].includes(id)));
    if (failed) throw new Error(`${failed.id} has failed. If the members came too late, give them more time with --thinking`);
    return items.some(({ id, stage }) => id === proposal.id && ['accepted', 'rejected'].includes(stage));
  }

  async watch() {
    while (!await this.isOver()) await Promise.all([this.faults.look(), pause(LOOK_MS)]);
    this.crew.stop();
  }

  async run() {
    const { directory, seed, commands } = this.options;
    await this.faults.look();
    this.begin();
    const agents = this.members.map((member) => this.crew.start(member, { directory, seed, command: commands[employable.indexOf(member)] }));
    await Promise.all([this.watch(), ...agents]);
    this.conversations.close();
    this.sumUp();
    this.faults.revive(Infinity);
    await this.faults.restarting;
    await this.crew.forEach(this.members, ['receipt', '--pending']);
    const killings = this.faults.killings.map(({ during, names, calls, at }) => (
      { during, names, waiting: calls.length, longest_ms: Math.max(...calls.map(({ ended = at }) => ended - at)) }));
    const costs = await costsOf(decisions.map(({ id }) => id), [...this.runs.values()].flat());
    const summary = { members: this.members, employed: commands.length, told: this.told, killings, costs };
    fs.writeFileSync(path.join(directory, 'told.json'), `${JSON.stringify(summary, null, 1)}\n`);
  }

  // Returns the last lines that the agents of the first members and of the commands have printed.
  logs() {
    const shown = [...employable.slice(0, this.options.commands.length), 'eva', 'dan'];
    return shown.map((member) => path.join(this.options.directory, `${member}.log`)).filter((file) => fs.existsSync(file))
      .map((file) => `${path.basename(file)} ends with:\n${fs.readFileSync(file, 'utf8').trim().split('\n').slice(-6).join('\n')}`).join('\n');
  }
}

const stage = new Stage(process.argv.slice(2));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
process.on('exit', () => stage.crew.stop());
await stage.run().catch((error) => {
  console.error(`cluster/hive: ${error.message}\n${stage.logs()}`);
  process.exit(1);
});
