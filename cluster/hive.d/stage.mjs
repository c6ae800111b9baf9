// Runs the members of cluster/hive, kills nodes meanwhile, and prints what happens: stage.mjs HOME DIRECTORY SEED [COMMAND]...
//
// The cluster must be running, with the members and the constitution. HOME/keys has the keys of the members. Each COMMAND replaces the program of one
// simulated member. Writes to DIRECTORY the conversations of the members, and the acknowledged commands for proof.mjs (told.json).
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { askers, author, blind, chair, characters, employable, proposal, survey } from './characters.mjs';
import { draw, shuffle } from './choice.mjs';
import { Conversations } from './conversations.mjs';
import { Crew } from './crew.mjs';
import { Nodes, conclave, until, waited } from './nodes.mjs';
import { heading, say, speak } from './telling.mjs';

const DAY_MS = 86_400_000;
const LOOK_MS = 5; // between two reads of the conversations

const REVIEW = 3; // its place among the phases

const vote = `${proposal.id}-vote`; // the poll about the proposal

// The phases of the demonstration. `has` returns whether a tool call belongs to the phase. After `after` such calls, the leader and the given
// number of `followers` are killed while the next call is being processed.
const phases = (seed) => [{
  title: 'Survey',
  text: `The chair has ${Object.keys(survey.questions).length} small questions, such as "${survey.questions.jokes}" A further one is answered by a ` +
    `ranking: "${survey.choice.title}" All vote at once.`,
  has: ({ tool, args }) => tool === 'vote_cast' && args.poll === survey.id,
  after: 0,
}, {
  title: 'Blind first, then one revision',
  text: `"${blind.title}" These ballots are sealed: until the close, no node and no member can read them. Only you see them here. Then they are ` +
    'opened, and everybody may revise once.',
  has: ({ tool, args }) => tool === 'vote_cast' && args.poll === blind.id,
  after: Infinity,
}, {
  title: 'Discussion',
  text: `Dan has the task to ${survey.task.replace(/^P/, 'p')}. He asks others: ${askers.map((name) => `${name} is ${characters[name].trait}`).join(', ')}.`,
  has: ({ tool }) => ['proposal_submit', 'comment_add'].includes(tool),
  after: 3 + draw(4, seed, 'discussion'),
}, {
  title: 'Review',
  text: 'The leader and two experts read what came of it. One objection is enough to return it to its author, and then all review it again.',
  has: ({ tool }, isReviewed) => tool === 'review_give' || (isReviewed && tool === 'proposal_revise'),
  after: 1,
}, {
  title: 'Vote',
  text: 'All members find the vote in their to-do list. 80 of 100 must agree.',
  has: ({ tool, args }) => tool === 'vote_cast' && args.poll === vote,
  after: 1 + draw(4, seed, 'vote'),
  followers: 1,
}];

// Returns the time at which the command of a call was signed. The request id is AUTHOR:NONCE, and the nonce begins with this time.
const signedAt = ({ answer }) => Number(`0x${answer.request.split(':')[1].slice(0, 16)}`);

const lines = (text) => text.split('\n').filter(Boolean);

// For each tool, a function from the arguments of a call to the text that is printed about it, and a short remark. `text` is the previous text of
// the proposal.
const tellings = {
  proposal_submit: ({ title, body }) => [`proposes "${title}":\n${lines(body).join('\n')}`],
  proposal_revise: ({ body }, text) => [`revises the text, and adds:\n${lines(body).filter((line) => !text.includes(line)).join('\n')}`],
  comment_add: ({ body, kind }) => [body, kind === 'comment' ? '' : kind],
  review_give: ({ verdict, reason }) => [reason, verdict === 'approve' ? 'approves' : 'objects'],
  vote_cast: ({ answers }) => [answers.length > 1 ? answers.map(({ answer }) => answer.padEnd(3)).join(' ') : `${answers[0].answer}: ${answers[0].why ?? ''}`],
};

class Stage {
  constructor(home, directory, seed, commands) {
    Object.assign(this, { home, directory, seed, commands });
    this.members = Object.keys(characters);
    this.conversations = new Conversations(directory, this.members);
    this.nodes = new Nodes();
    this.calls = [];
    this.told = []; // the acknowledged calls that signed a command
    this.text = ''; // the present text of the proposal
    this.phases = phases(seed).map((phase) => ({ ...phase, calls: 0, hasBegun: false, isStruck: false }));
  }

  // Returns the phase to which a call belongs, or undefined.
  phaseOf(call) {
    return this.phases.find(({ has }) => has(call, this.phases[REVIEW].calls > 0));
  }

  // Reads new messages, prints the commands in them, and kills nodes if the current phase requires it.
  look() {
    const answered = this.conversations.read();
    this.calls.push(...answered);
    const signed = answered.filter(({ signs, isDone }) => signs && isDone).sort((a, b) => signedAt(a) - signedAt(b));
    for (const call of signed) {
      this.tell(call);
      this.told.push(call);
      this.nodes.revive(call);
    }
    this.strike();
  }

  // Kills the leader while a command waits for its answer, once in each phase.
  strike() {
    const waiting = this.conversations.waiting();
    for (const call of waiting.filter(({ signs }) => signs)) {
      const phase = this.phaseOf(call);
      if (!phase || phase.isStruck || phase.calls < phase.after) continue;
      this.begin(phase);
      phase.isStruck = this.nodes.strike(phase.title.toLowerCase(), phase.followers ?? 0, call.member, waiting.length);
      return;
    }
  }

  // Prints the title and description of a phase before its first call.
  begin(phase) {
    if (phase.hasBegun) return;
    phase.hasBegun = true;
    heading(phase.title);
    say(phase.text);
  }

  tell(call) {
    const { member, tool, args } = call;
    const phase = this.phaseOf(call);
    if (phase) {
      this.begin(phase);
      phase.calls++;
    }
    if (!tellings[tool]) return;
    const [text, mark] = tellings[tool](args, this.text);
    this.text = tool.startsWith('proposal_') ? args.body : this.text;
    speak(member, text, mark);
  }

  // Runs the programs of all members. The returned promise resolves when all have voted.
  perform() {
    const crew = new Crew(this.home, this.directory);
    const employed = employable.slice(0, this.commands.length);
    // The author asks all but one of these members, so that the experts may find a missing topic.
    const [forgotten] = shuffle(employable.filter((name) => !employed.includes(name)), this.seed, 'forgotten');
    const asked = shuffle(askers.filter((name) => name !== forgotten), this.seed, 'asked');
    // The place in this order is the number of ballots for which a member waits. The hasty and the swaying member vote first. The follower is not
    // in the list, because it waits for the ballot of one member.
    const others = this.members.filter((name) => !employed.includes(name) && !characters[name].habit);
    const order = ['hugo', 'bob', ...shuffle(others, this.seed, 'order')];
    return Promise.all(this.members.map((name) => (employed.includes(name)
      ? crew.employ(name, this.commands[employed.indexOf(name)], proposal.id)
      : crew.simulate(name, this.seed, Math.max(0, order.indexOf(name)), ...(name === author ? asked : [])))));
  }

  async openSurvey() {
    const file = path.join(this.home, 'survey.json');
    const { id, title, options } = survey.choice;
    const questions = Object.entries(survey.questions).map(([question, text]) => ({ id: question, title: text, policy: 'survey' }));
    questions.push({ id, title, policy: 'ranked', options: Object.entries(options).map(([option, text]) => ({ id: option, title: text })) });
    fs.writeFileSync(file, JSON.stringify({ title: survey.title, open_for_ms: DAY_MS, questions }));
    await conclave('poll', 'open', survey.id, '--file', file);
  }

  // Holds the survey until all members have voted, and the swaying one has changed its mind.
  async survey() {
    await this.openSurvey();
    const swaying = this.members.find((name) => characters[name].habit === 'swaying');
    await until('all have voted', async () => {
      const { items } = await conclave('ballot', 'list', survey.id);
      return items.length === this.members.length && items.some(({ member, ballot }) => member === swaying && ballot === '2');
    });
    await conclave('poll', 'close', survey.id, '--yes');
  }

  // Holds the blind round until all members have voted, and the second one until those have revised who follow others.
  async blindVote() {
    const file = path.join(this.home, 'blind.json');
    const questions = [{ id: blind.question, title: blind.title, policy: 'survey' }];
    fs.writeFileSync(file, JSON.stringify({ title: blind.title, open_for_ms: DAY_MS, hidden: 'sealed', second: { for_ms: DAY_MS }, questions }));
    await conclave('poll', 'open', blind.id, '--file', file);
    const ballotsOf = (member) => this.told.filter((call) => call.member === member && call.tool === 'vote_cast' && call.args.poll === blind.id).length;
    await until('all have voted blindly', () => this.members.every((member) => ballotsOf(member) > 0));
    say('The chair closes the first round. The trustees open it, and make a new key for the second.');
    await conclave('poll', 'close', blind.id, '--yes');
    const followers = this.members.filter((name) => ['follower', 'swaying'].includes(characters[name].habit));
    await until('the followers have revised', () => followers.every((member) => ballotsOf(member) > 1));
    await conclave('poll', 'close', blind.id, '--yes');
    await until('the second round is opened', async () => (await conclave('poll', 'show', blind.id)).state !== 'open');
  }

  // Gives the first review to each revision of the proposal, until its vote opens.
  async review() {
    await until('the vote is open', async () => {
      const { stage, step } = await conclave('proposal', 'show', proposal.id);
      if (stage === 'submitted' && step.name === 'initial-review') {
        this.look();
        this.begin(this.phases[REVIEW]);
        const reason = 'All have spoken, and no concern is open.';
        speak(chair, reason, 'approves');
        await conclave('proposal', 'review', proposal.id, '--approve', '--reason', reason);
      }
      return stage === 'voting';
    });
  }

  // Acts as the chair: holds two polls, gives the author the task, reviews the proposal after its discussion, and casts the last ballot.
  async preside(performance) {
    await this.survey();
    await this.blindVote();
    await conclave('task', 'add', `${survey.id}/${survey.choice.id}`, survey.task, '--owner', author);
    await until('the discussion is over', async () => {
      const { revision } = await conclave('proposal', 'show', proposal.id).catch(() => ({})); // not submitted yet
      return Number(revision) > 1 && (await conclave('comment', 'list', proposal.id)).items.every(({ kind, open }) => kind !== 'concern' || !open);
    });
    await this.review();
    await performance;
    this.look();
    const reason = 'You have to live with it, so you decide.';
    speak(chair, `abstain: ${reason}`);
    await conclave('vote', vote, `${proposal.id}=abstain`, '--why', `${proposal.id}=${reason}`, '--yes');
    await until('the vote has ended', async () => (await conclave('poll', 'show', vote)).state !== 'open');
  }

  async run() {
    const performance = this.perform();
    let isOver = false;
    let failure = null;
    const watching = this.nodes.watch(() => isOver);
    Promise.all([performance, this.preside(performance)]).catch((error) => { failure = error; }).finally(() => { isOver = true; });
    while (!isOver) {
      this.look();
      await pause(LOOK_MS);
    }
    if (failure) throw failure;
    this.look();
    await watching;
    await this.nodes.settle();
  }

  // Prints the longest wait for an answer after each killing.
  tellWaits() {
    heading('The killed nodes');
    for (const killing of this.nodes.killings) {
      const { phase, nodes, member, waiting } = killing;
      killing.longest_ms = Math.max(...this.calls.map((call) => waited(call, killing)));
      say(`In the ${phase}: ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(' and ')}, during a command of ${member}. Requests under way: ` +
        `${waiting}. The longest wait for an answer: ${killing.longest_ms} ms.`);
    }
  }
}

const [home, directory, seed, ...commands] = process.argv.slice(2);
const stage = new Stage(home, directory, seed, commands);
try {
  await stage.run();
  stage.tellWaits();
  fs.writeFileSync(path.join(directory, 'told.json'), `${JSON.stringify({ told: stage.told, killings: stage.nodes.killings }, null, 1)}\n`);
} catch (error) {
  console.error(`cluster/hive: ${error.message}`);
  process.exit(1);
}
