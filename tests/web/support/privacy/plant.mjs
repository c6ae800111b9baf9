// Fills a group with marks. The officer and two new members stay in the group.
import assert from 'node:assert/strict';
import { createHash, randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import { keyOf } from '../../../chaos/lib/rpc.mjs';
import { until } from '../../../process/support/cluster.mjs';
import { DAY_MS } from './group.mjs';

export const sha256 = (text) => createHash('sha256').update(text).digest();

// These stand for a new mark in the body of a command.
export const [NAME, TITLE, TEXT, BALLOT] = ['name', 'title', 'text', 'ballot'].map(Symbol);

function withMarks(marks, value, label) {
  if (typeof value === 'symbol') return marks.make(value.description, label);
  if (Array.isArray(value)) return value.map((item) => withMarks(marks, item, label));
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withMarks(marks, item, `${label} ${key}`)]),
  );
}

// Sends a command with new marks, and returns its result.
export const plant = (group, author, kind, body, key) =>
  group.submit(author, kind, withMarks(group.marks, body, kind), key);

// Returns the fields with which a command adds `key` to the account of `member`.
export function newKey(group, member, key = keyOf(randomBytes(32))) {
  const parts = ['conclave member.add-key v1\n', group.cluster, key.publicKey, member];
  const statement = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return { key: key.publicKey, proof: sign(null, statement, key.privateKey) };
}

export async function admitMarked(group, more = {}) {
  const id = group.marks.make('id', 'the id of a member');
  const body = { id, key: group.key(id).publicKey, name: NAME, kind: 'person', ...more };
  await plant(group, group.officer, 'member.admit', body);
  return id;
}

export async function openPoll(group, more = {}) {
  const id = group.marks.make('id', 'the id of a poll');
  const questions = [{ id: 'q', title: TITLE, policy: 'simple-majority' }];
  const body = { id, title: TITLE, open_for_ms: 60 * DAY_MS, questions, ...more };
  await plant(group, group.officer, 'poll.open', body);
  return id;
}

export async function propose(group, author, more = {}) {
  const id = group.marks.make('id', 'the id of a proposal');
  await plant(group, author, 'proposal.submit', { id, title: TITLE, body: TEXT, ...more });
  return id;
}

// Lets a stranger ask to join by an open link, and returns the stranger's id.
export async function askToJoin(group, link) {
  const id = `m-${randomBytes(6).toString('hex')}`;
  const request = { by: link.publicKey, id, name: NAME, ...newKey(group, id, group.key(id)) };
  await plant(group, group.officer, 'member.ask', request, link);
  return id;
}

async function plantPeople(group, { officer, ben, as }) {
  const picture = fs.readFileSync(new URL('../logo.png', import.meta.url));
  const logo = Buffer.concat([picture, Buffer.from(group.marks.make('text', 'the logo'))]);
  await as(officer, 'cluster.describe', { logo });
  const model = await admitMarked(group, { kind: 'model', model: NAME });
  await as(model, 'member.describe', { model: NAME, specialization: TEXT });
  await as(officer, 'member.update', { id: model, name: NAME, model: NAME, reason: TEXT });
  await as(model, 'member.leave', { reason: TEXT });
  await as(officer, 'member.revoke', { id: model, reason: TEXT });

  await as(ben, 'member.rename', { name: NAME });
  const device = newKey(group, ben);
  await as(ben, 'member.add-key', { ...device, name: NAME });
  await as(ben, 'member.remove-key', { key: device.key, reason: TEXT });

  const [signIn, invitation, open] = [1, 2, 3].map(() => keyOf(randomBytes(32)));
  await as(ben, 'member.add-key', { ...newKey(group, ben, signIn), spare: 'passkey' });
  await as(
    ben,
    'member.sign-in',
    { by: signIn.publicKey, ...newKey(group, ben), device: NAME },
    signIn,
  );
  const id = group.marks.make('id', 'the id of an invitee');
  const invitee = { id, name: NAME, status: 'applicant', link: invitation.publicKey };
  await as(officer, 'member.invite', { people: [invitee] });
  const joining = { by: invitation.publicKey, ...newKey(group, id), device: NAME, name: NAME };
  await as(id, 'member.join', joining, invitation);
  const end = Date.now() + 60 * DAY_MS;
  await as(officer, 'link.open', { key: open.publicKey, until: end, most: 9, name: NAME });
  await askToJoin(group, open);
  return { openLink: open };
}

async function plantProposals(group, { officer, ben, cy, as }) {
  const policy = { title: TITLE, for: TEXT, method: 'ranked', unranked: 'last' };
  await as(officer, 'policy.put', { id: 'marked', policy });
  const steps = [
    { name: 'review', kind: 'review', by: 'chair', approvals: 1, within: 60 * DAY_MS },
    { name: 'talk', kind: 'discussion', at_least: 60 * DAY_MS, at_most: 60 * DAY_MS },
    { name: 'vote', kind: 'vote', policy: 'simple-majority', open_for: DAY_MS },
  ];
  await as(officer, 'track.put', { id: 'marked', track: { title: TITLE, for: TEXT, steps } });
  const withdrawn = await propose(group, ben, { track: 'marked' });
  await as(officer, 'proposal.review', { id: withdrawn, verdict: 'object', reason: TEXT });
  await as(officer, 'proposal.move', { id: withdrawn, to: 'talk', why: TEXT });
  await as(ben, 'proposal.withdraw', { id: withdrawn, reason: TEXT });

  const proposal = await propose(group, ben, { category: TEXT });
  await as(ben, 'proposal.revise', { id: proposal, title: TITLE, category: TEXT, body: TEXT });
  const on = `proposal/${proposal}`;
  const comment = Number(
    (await as(cy, 'comment.add', { on, kind: 'question', body: TEXT })).comment,
  );
  await as(cy, 'comment.edit', { comment, body: TEXT });
  const hidden = Number((await as(cy, 'comment.add', { on, body: TEXT })).comment);
  await as(officer, 'comment.hide', { comment: hidden, reason: TEXT });
  await as(cy, 'comment.add', { on, body: TEXT });
  const digests = sha256(group.sent.at(-1).body.body);
  const taken = await as(officer, 'text.withhold', { digests, ground: 'other', reason: TEXT });
  await as(officer, 'text.restore', { withholding: Number(taken.withholding), reason: TEXT });
  const due = Date.now() + DAY_MS;
  const added = await as(ben, 'task.add', { on, title: TITLE, note: TEXT, owner: ben, due });
  const task = Number(added.task);
  await as(ben, 'task.update', { task, title: TITLE, note: TEXT });
  return { proposals: [proposal, withdrawn], comment, task };
}

async function plantMeetings(group, { officer, as }) {
  const call = async (at, more) => {
    const id = group.marks.make('id', 'the id of a meeting');
    const texts = { title: TITLE, place: TEXT, agenda: [TEXT] };
    await as(officer, 'meeting.call', { id, ...texts, at, for_ms: 3_600_000, ...more });
    return id;
  };
  const at = Date.now() + 2 * DAY_MS;
  const weekly = await call(at, { repeat: 'weekly' });
  await as(officer, 'meeting.update', { id: weekly, title: TITLE, place: TEXT, agenda: [TEXT] });
  const day = new Date(at).toISOString().slice(0, 10);
  await as(officer, 'meeting.set-occurrence', {
    id: weekly,
    day,
    status: 'cancelled',
    reason: TEXT,
  });
  await as(officer, 'meeting.cancel', { id: await call(at), reason: TEXT });
  return { meetings: [weekly] };
}

const choices = () => ({
  id: 'q',
  title: TITLE,
  policy: 'marked',
  none: TITLE,
  options: ['a', 'b', 'c'].map((id) => ({ id, title: TITLE, description: TEXT })),
});

async function plantPolls(group, { officer, ben, cy, as }) {
  await as(officer, 'poll.cancel', { id: await openPoll(group), reason: TEXT });
  const closed = await openPoll(group, {
    description: TEXT,
    category: TEXT,
    questions: [choices()],
  });
  await as(officer, 'poll.withdraw', { id: closed, question: 'q', option: 'c', reason: TEXT });
  for (const voter of [ben, cy]) {
    await as(voter, 'ballot.cast', { poll: closed, answers: [{ q: 'q', a: ['a'], why: BALLOT }] });
  }
  await as(officer, 'poll.close', { id: closed });
  await as(officer, 'decision.state', { poll: closed, question: 'q', text: TEXT });

  const open = await openPoll(group);
  await as(officer, 'poll.extend', { id: open, closes_at: Date.now() + 61 * DAY_MS, reason: TEXT });
  await as(cy, 'delegation.set', { to: ben, category: TEXT });

  await until('the trustees', async () => {
    return (
      (await group.get('trustees')).trustees.filter(({ named }) => named).length >= group.trustees
    );
  });
  // The poll can end early only if its whole roll votes, and the group may have other members.
  const voters = [officer, ben, cy];
  for (const id of voters)
    await group.run(officer, ['member', 'update', id, '--add-class', 'jury']);
  const hidden = { hidden: 'secret', classes: ['jury'] };
  const secret = await openPoll(group, { ...hidden, questions: [choices()] });
  await Promise.all(voters.map((voter) => group.run(voter, ['vote', secret, 'a,b', '--yes'])));
  await as(officer, 'poll.close', { id: secret });
  await until(
    'the count',
    async () => (await group.get(`polls/${secret}`)).hidden.phase === 'ended',
  );
  return { polls: [open, closed, secret] };
}

// Plants a mark in every kind of text. The group must have no constitution yet.
// Sets `group.planted` to the ids of what it has made.
export async function plantAll(group) {
  await group.greet();
  const [ben, cy] = [await admitMarked(group), await admitMarked(group)];
  const cast = { officer: group.officer, ben, cy, as: (...words) => plant(group, ...words) };
  group.planted = { ben, cy };
  for (const part of [plantPeople, plantProposals, plantMeetings, plantPolls]) {
    Object.assign(group.planted, await part(group, cast));
  }
  await plantNews(group);
}

// Plants new marks in ways that every constitution allows. Returns the last one, which is the title
// of a task, so events and calendars show it.
export async function plantNews(group) {
  const { ben, cy, polls, proposals } = group.planted;
  const on = `proposal/${proposals[0]}`;
  await plant(group, cy, 'comment.add', { on, body: TEXT });
  const answers = [{ q: 'q', a: 'no', why: BALLOT }];
  await plant(group, ben, 'ballot.cast', { poll: polls[0], answers });
  await plant(group, ben, 'task.add', { on, title: TITLE, owner: ben, due: Date.now() + DAY_MS });
  group.news = group.sent.at(-1).body.title;
  return group.news;
}

// Plants the texts that only a constitution allows. The officer and Ben must be on a club's board.
export async function plantInClub(group, setClock) {
  const { ben, cy, meetings } = group.planted;
  const as = (...words) => plant(group, ...words);
  await as(cy, 'member.describe', { affiliation: NAME });
  await as(cy, 'member.affiliate', { affiliation: NAME, reason: TEXT });
  await as(group.officer, 'departure.record', { id: cy, reason: TEXT });
  await as(ben, 'departure.object', { id: cy, reason: TEXT });
  await as(cy, 'proposal.reject', {
    id: await propose(group, cy, { category: 'proposal' }),
    reason: TEXT,
  });
  await as(cy, 'group.remove', { group: 'board', members: [cy], reason: TEXT });

  const id = group.marks.make('id', 'the id of a meeting');
  const at = Date.now() + 60_000;
  await as(group.officer, 'meeting.call', { id, title: TITLE, at, for_ms: 3_600_000 });
  await setClock(at);
  await as(ben, 'meeting.attend', { id });
  await as(group.officer, 'meeting.write-minutes', { id, at, text: TEXT });
  meetings.push(id);
}

// Returns the text fields of the protocol's commands in which no mark was planted, as "KIND FIELD".
export function unplanted(group, commands) {
  const planted = new Set([...group.marks.all.values()].map(({ label }) => label));
  assert.ok(commands.length > 0);
  return commands
    .flatMap(({ name, fields }) =>
      fields.filter(({ type }) => /^\[?str\]?$/.test(type)).map((field) => `${name} ${field.name}`),
    )
    .filter((label) => !planted.has(label));
}
