// A simulated member of cluster/hive: member.mjs NAME SEED PATIENCE [ASKED]...
//
// It reads its to-do list over the Model Context Protocol, and does every item: it comments, resolves its own questions, reviews and votes.
// It knows the other members only by what they write. PATIENCE is the number of ballots for which it waits before it votes. The member with the
// arguments ASKED is the author: it submits the proposal, asks these members one after the other, replies to them, and revises the text.
//
// CONCLAVE_MCP_CONFIG names the client configuration. The program ends when the member has voted.
import fs from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { blind, characters, examples, proposal, survey } from './characters.mjs';
import { pick } from './choice.mjs';
import { Client, ToolError } from './client.mjs';
import { Mind } from './opinions.mjs';

const PAUSE_MS = 100; // between two requests for the to-do list
const COMMENTS_MAX = 100;
const REFUSALS_MAX = 5; // refused calls in a row before the program gives up

const subject = `proposal/${proposal.id}`;

class Member {
  constructor(client, name, seed, patience, asked) {
    Object.assign(this, { client, name, seed, patience, asked });
    this.mind = new Mind(name, seed);
    this.sways = false; // true while a swaying member has its first ballot in the survey
    this.leads = false; // true for the author during the discussion
    this.isDone = false;
  }

  // Returns the proposal as {text, revision, reviews}.
  async proposal() {
    const { text, revision, reviews } = await this.client.call('proposal_get', { id: proposal.id, reviews: true });
    return { text: text.quote, revision, reviews };
  }

  async comments() {
    const { items } = await this.client.call('comment_list', { on: subject, limit: COMMENTS_MAX });
    return items.map((comment) => ({ ...comment, body: comment.body.quote, isOwn: comment.author === this.name }));
  }

  say(body, more = {}) {
    return this.client.call('comment_add', { on: subject, body, ...more });
  }

  // --- Items of the to-do list ---

  // Replies to a member who asks for an opinion.
  async answer({ reply_to }) {
    if (this.asked.length > 0) return; // the author answers in lead()
    if (!reply_to) return; // the discussion step invites everybody, but the members have spoken before the reviews
    const { text } = await this.proposal();
    const discussion = (await this.comments()).filter(({ isOwn }) => !isOwn).map((comment) => comment.body);
    const { kind, body } = this.mind.comment(text, discussion);
    await this.say(body, { kind, reply_to });
  }

  // Resolves the member's own question or concern after a reply. Keeps a concern open until the text of the proposal covers its topic.
  async settle({ comment }) {
    const { kind, body } = (await this.comments()).find((item) => item.comment === comment);
    if (kind === 'concern' && !this.mind.isSettled(body, (await this.proposal()).text)) return;
    await this.client.call('comment_resolve', { comment });
  }

  async review({ id }) {
    const { text, revision } = await this.proposal();
    await this.client.call('review_give', { id, revision, ...this.mind.review(text) });
  }

  // Revises the proposal after the experts have returned it to its author.
  async mend() {
    const { reviews, revision } = await this.proposal();
    const objections = reviews.filter((review) => review.verdict === 'object' && review.revision === revision);
    await this.revise(objections.map(({ reason }) => reason.quote));
  }

  async vote({ poll: id }) {
    const poll = await this.client.call('poll_get', { id });
    if (id === blind.id) return this.voteBlindly(poll);
    const isSurvey = id === survey.id;
    if (!isSurvey && poll.voted < this.patience) return;
    const { habit } = this.mind.character;
    const answers = habit === 'follower' ? await this.example(id) : this.opinion(poll, isSurvey);
    if (!answers) return;
    await this.cast(poll, answers);
    this.sways = isSurvey && habit === 'swaying';
    this.isDone = !isSurvey;
  }

  // --- Voting ---

  cast({ id, seen }, answers) {
    return this.client.call('vote_cast', { poll: id, seen, answers });
  }

  opinion({ questions }, isSurvey) {
    return isSurvey ? this.mind.answers(questions) : [{ question: questions[0].question, ...this.mind.vote(questions[0].text.quote) }];
  }

  // Returns the answers that a follower copies, or undefined if their author has not voted yet. `count` requests the ballots of others, which
  // members do not see by default before they vote.
  async example(poll) {
    const { items } = await this.client.call('ballot_list', { poll, count: true });
    const example = pick(examples, this.seed, 'example');
    return items.find(({ member }) => member === example)?.answers.map(({ question, answer, why }) => ({ question, answer, why: why?.quote }));
  }

  // Changes the member's answers in the survey to the leading ones, once all members have voted.
  async reconsider() {
    const poll = await this.client.call('poll_get', { id: survey.id });
    if (poll.voted < Object.keys(characters).length) return;
    await this.cast(poll, this.mind.swayed(poll.questions));
    this.sways = false;
  }

  // Votes once in each round of the blind poll. In the second round the first ballots are public, and only followers and swaying members act.
  async voteBlindly(poll) {
    const { items } = await this.client.call('ballot_list', { poll: blind.id, count: true });
    if (!items.some(({ member }) => member === this.name)) {
      const [answer, why] = blind.ballots[this.name];
      await this.cast(poll, [{ question: blind.question, answer, why }]);
    } else if (this.mind.character.habit === 'follower') {
      await this.cast(poll, await this.example(blind.id));
    } else if (this.mind.character.habit === 'swaying') {
      await this.cast(poll, this.mind.swayed(poll.questions));
    }
  }

  // --- The author ---

  // Submits the proposal, which is the task that the chair gave to the author.
  async submit({ task }) {
    await this.client.call('proposal_submit', { id: proposal.id, title: proposal.title, category: proposal.category, body: this.mind.first() });
    await this.client.call('task_update', { task, status: 'done', note: `See ${proposal.id}.` });
    this.leads = true;
  }

  // Takes the next step of the discussion: opens it, replies to a comment and asks the next member, or revises the proposal after all have spoken.
  async lead() {
    const comments = await this.comments();
    const own = comments.filter(({ isOwn }) => isOwn);
    const others = comments.filter(({ isOwn }) => !isOwn);
    const next = this.asked.find((member) => !own.some(({ body }) => body.includes(`@${member}`)));
    const open = others.find(({ comment }) => !own.some((reply) => reply.reply_to === comment));
    if (own.length === 0) {
      await this.say(this.mind.opening(next));
    } else if (open) {
      await this.say(this.mind.reply(open.body, next), { reply_to: open.comment });
    } else if (this.asked.every((member) => others.some(({ author }) => author === member))) {
      await this.revise(others.map(({ body }) => body));
      this.leads = false;
    }
  }

  async revise(raised) {
    const { text, revision } = await this.proposal();
    await this.client.call('proposal_revise', { id: proposal.id, revision, body: this.mind.revised(text, raised) });
  }

  // --- The loop ---

  async run() {
    let refusals = 0;
    while (!this.isDone) {
      try {
        await this.look();
        refusals = 0;
      } catch (error) {
        // A call can be refused because another member acted first, for example with an objection. The next to-do list is up to date.
        if (!(error instanceof ToolError) || ++refusals === REFUSALS_MAX) throw error;
        console.error(error.message);
      }
      await pause(PAUSE_MS);
    }
  }

  // Reads the to-do list, and does every item.
  async look() {
    const actions = {
      comment_add: this.answer, comment_resolve: this.settle, review_give: this.review, proposal_revise: this.mend, vote_cast: this.vote,
      task_update: this.submit,
    };
    const { items } = await this.client.call('todo');
    for (const { settle } of items) await actions[settle?.tool]?.call(this, settle.arguments);
    if (this.leads) await this.lead();
    if (this.sways) await this.reconsider();
  }
}

const [name, seed, patience, ...asked] = process.argv.slice(2);
const { mcpServers: { conclave } } = JSON.parse(fs.readFileSync(process.env.CONCLAVE_MCP_CONFIG, 'utf8'));
const client = await Client.start(conclave, { earlier: name.length % 2 === 1 }); // some members use the earlier protocol
await new Member(client, name, seed, Number(patience), asked).run();
await client.close();
