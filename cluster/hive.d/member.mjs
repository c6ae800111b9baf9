// One run of a simulated member of cluster/hive, which `conclave agent` starts in place of a model's client: member.mjs SEED
//
// It reads its task, does every item over the Model Context Protocol, and ends. Like a model, it remembers nothing from earlier runs, and
// knows the other members only by what they write. CONCLAVE_MEMBER names the member, and CONCLAVE_MCP_CONFIG the configuration of its server.
//
// Exit status: 0, or 1 if a tool has refused a call. That happens when others were faster, for example if a vote has ended meanwhile.
import fs from 'node:fs';
import { amended } from './amendment.mjs';
import { experts } from './characters.mjs';
import { Client, ToolError } from './client.mjs';
import { Mind } from './opinions.mjs';
import { amendment, election, proposal, sayings } from './texts.mjs';

/** @typedef {{tool: string, arguments: Record<string, any>, result?: any}} Suggestion a call that an item suggests, perhaps with its answer */
/** @typedef {{kind: string, read?: Suggestion, settle?: Suggestion, poll?: any}} Item */

class Member {
  /**
   * @param {Client} client
   * @param {{name: string}[]} tools those that the server lists for this run
   * @param {Mind} mind
   */
  constructor(client, tools, mind) {
    this.client = client;
    this.tools = tools;
    this.mind = mind;
  }

  /**
   * @param {string} name
   * @param {object} args
   */
  call(name, args = {}) {
    return this.tools.some((tool) => tool.name === name) ? this.client.call(name, args) : this.client.call('other_tool', { name, arguments: args });
  }

  /**
   * Returns the comments on a proposal as one text.
   * @param {string} id
   */
  async discussion(id) {
    const { items } = await this.call('comment_list', { on: `proposal/${id}` });
    return items.map((/** @type {{body: {quote: string}}} */ { body }) => body.quote).join('\n');
  }

  /**
   * Submits a proposal. If it has effects, the first call only shows them, and the second confirms that they were read.
   * @param {Record<string, string>} fields
   */
  async submit(fields) {
    try {
      await this.call('proposal_submit', fields);
    } catch (error) {
      if (!(error instanceof ToolError && error.details?.seen)) throw error;
      await this.call('proposal_submit', { id: fields.id, seen: error.details.seen });
    }
  }

  // Submits the member's own proposal, if it has one and the time has come. The ordinary proposal waits for a leader, who gives its first review.
  async takeInitiative() {
    const { submits } = this.mind.character;
    if (!submits) return;
    const { id } = submits === 'amendment' ? amendment : proposal;
    const { items } = await this.call('proposal_list');
    if (items.some((/** @type {{id: string}} */ item) => item.id === id)) return;
    if (submits === 'amendment') {
      const { file } = await this.call('constitution_get', { file: true });
      await this.submit({ ...amendment, constitution: amended(file.quote) });
    } else if ((await this.call('group_list', { group: 'leader' })).items.length > 0) {
      await this.submit(proposal);
    }
  }

  /**
   * Comments on a proposal that is being discussed, or nominates a candidate in an election.
   * @param {{id: string, text: {quote: string}}} read
   */
  async discuss({ id, text }) {
    const { nominates: member, raises } = this.mind.character;
    if (id === election.id) {
      if (!member) return;
      const body = sayings.nomination.replace('NAME', member);
      await this.submit({ id: `for-${member}`, title: `${member} for leader`, body, track: 'nominate', main: id, member });
    } else if (raises) {
      const comment = this.mind.comment(id, `${text.quote}\n${await this.discussion(id)}`);
      if (comment) await this.call('comment_add', { on: `proposal/${id}`, ...comment });
    }
  }

  /**
   * Votes in a poll for the first time. A member who asks questions first reads the answers.
   * @param {{id: string, seen: string, questions: {question: string, text: {quote: string}, options?: {id: string}[]}[]}} poll
   */
  async vote({ id, seen, questions: [{ question, text, options }] }) {
    const asks = ['question', 'concern'].includes(this.mind.character.raises ?? '');
    const ballot = options ? this.mind.choose(options.map((option) => option.id))
      : this.mind.vote(question, `${text.quote}\n${asks ? await this.discussion(question) : ''}`);
    await this.call('vote_cast', { poll: id, seen, answers: [{ question, ...ballot }] });
  }

  /**
   * Votes again after the blind round, if the member follows others and has answered differently.
   * @param {string} poll
   * @param {any} [quoted] the poll, if the task has it
   */
  async reconsider(poll, quoted) {
    const { habit } = this.mind.character;
    if (!habit) return;
    const { seen, questions: [{ question, count }] } = quoted ?? await this.call('poll_get', { id: poll });
    if (!seen) return;
    /** @type {(member: string) => Promise<import('./opinions.mjs').Ballot>} */
    const ballotOf = async (member) => {
      const { answers: [{ answer, why }] } = await this.call('ballot_get', { poll, member });
      return { answer, why: why.quote };
    };
    const ballot = habit === 'swaying' ? this.mind.swayed(count) : await ballotOf(this.mind.pick(experts, 'example'));
    if (ballot.answer === (await ballotOf(this.mind.name)).answer) return;
    await this.call('vote_cast', { poll, seen, answers: [{ question, ...ballot }] });
  }

  /**
   * Reads what an item of the task is about, and settles it. Leaves the items that are not part of the story, such as the planning of work.
   * @param {Item} item
   */
  async handle({ kind, read: reading, settle, poll }) {
    if (!reading || !settle) return;
    const read = reading.result ?? await this.call(reading.tool, reading.arguments);
    /** @type {(more?: object) => Promise<unknown>} */
    const finish = (more) => this.call(settle.tool, { ...settle.arguments, ...more });
    switch (kind) {
      case 'notices':
        await this.takeInitiative(); // first, so that the member is woken again if this fails
        return finish();
      case 'discuss':
        return this.discuss(read);
      case 'ready':
        await this.discuss(read);
        return finish({ revision: read.revision });
      case 'question':
      case 'concern':
        return finish({ body: this.mind.reply(read.items[0].body.quote) });
      case 'answered':
        return finish();
      case 'review':
        return finish({ revision: read.revision, ...this.mind.review(read.id, read.text.quote, experts.includes(this.mind.name)) });
      case 'revise': {
        const objections = read.reviews.flatMap((/** @type {{verdict: string, reason: {quote: string}}} */ { verdict, reason }) => (
          verdict === 'object' ? [reason.quote] : []));
        return finish({ revision: read.revision, body: this.mind.revised(read.text.quote, objections) });
      }
      case 'vote':
        return read.seen && this.vote(read); // a poll that has closed meanwhile has no code
      case 'reconsider':
        return this.reconsider(settle.arguments.poll, poll);
    }
  }

  /**
   * Does every item of the task. Returns false if a call was refused.
   * @param {string} task
   */
  async run(task) {
    let isDone = true;
    for (const item of task.split('\n').filter((line) => line.startsWith('{'))) {
      try {
        await this.handle(JSON.parse(item));
      } catch (error) {
        if (!(error instanceof ToolError)) throw error;
        console.error(error.message);
        isDone = false;
      }
    }
    return isDone;
  }
}

const { CONCLAVE_MEMBER: name = '', CONCLAVE_MCP_CONFIG: configuration = '' } = process.env;
const { mcpServers: { conclave } } = JSON.parse(fs.readFileSync(configuration, 'utf8'));
const earlier = name.length % 2 === 1; // some members use the earlier protocol
const client = await Client.start(conclave, { earlier });
// In each run, the client of a model gets the server's instructions and tools. The earlier protocol has the instructions in `initialize`.
if (!earlier) await client.request('server/discover', {});
const { tools } = await client.request('tools/list', {});
process.exitCode = await new Member(client, tools, new Mind(name, process.argv[2])).run(fs.readFileSync(0, 'utf8')) ? 0 : 1;
await client.close();
