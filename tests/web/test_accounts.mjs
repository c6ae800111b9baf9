// Compares every rendering of a decision with its ballots. A meeting takes the decisions of
// support/accounts/cases.mjs, and support/accounts/stranger.mjs reads what each front end says.
// CONCLAVE_RENDERINGS=FILE keeps the texts.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Client } from '../../cluster/hive.d/client.mjs';
import { setTime } from '../mcp/support/time.mjs';
import { Clock } from '../process/support/clock.mjs';
import { binaryDirectory, Cluster, until } from '../process/support/cluster.mjs';
import {
  ELECTIONS,
  MOTIONS,
  NAMES,
  PREAMBLE,
  RULES,
  STRAW_POLLS,
  VOTE_MS,
} from './support/accounts/cases.mjs';
import {
  DELEGATES,
  drawBallots,
  faultsInSum,
  questionFor,
  VOTERS,
} from './support/accounts/generated.mjs';
import { faultsIn } from './support/accounts/stranger.mjs';
import { launch, open, sees, waitFor } from './support/browser.mjs';
import { Chats } from './support/chats.mjs';
import { askMailer, startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const DECISIONS = [...MOTIONS, ...STRAW_POLLS, ...ELECTIONS];
const ROUND_MS = VOTE_MS + 60_000;

async function begin(t) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const clock = new Clock(path.join(folder, 'clock'));
  const { environment } = clock;
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true, environment });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const [id, name] of Object.entries(NAMES)) {
    const status = id === 'nora' ? 'applicant' : 'active';
    await team.admit(id, { name, kind: 'person', status, weight: id === 'max' ? 5 : 1 });
  }
  const relay = await startMail(t, cluster);
  const site = cluster.webUrl();
  for (const member of ['ada', 'bob']) await subscribe(site, team, relay, member);
  await askMailer(site, team, 'ada', 'change', { choices: { summaries: 'off' } });
  const run = async (...words) => {
    const { status, out, error } = await cluster.conclave(words, { environment });
    assert.equal(status, 0, error);
    return out;
  };
  const get = async (route) => (await fetch(`${site}/api/v1/${route}`)).json();
  const chats = await Chats.start(t);
  const state = path.join(cluster.directory, 'chat');
  const hook = path.join(cluster.directory, 'slack.url');
  fs.writeFileSync(hook, chats.urls.slack, { mode: 0o600 });
  const announce = () => run('notify', '--once', '--state', state, '--slack', hook, '--site', site);
  return { cluster, clock, team, relay, site, run, get, chats, announce };
}

// --- The meeting ---

async function prepare({ team, get }) {
  await team.submit('chair', 'constitution.apply', { file: JSON.parse(JSON.stringify(RULES)) });
  for (const member of ['di', 'ed']) await team.submit(member, 'delegation.set', { to: 'ada' });
  for (const { id, title, body, category } of MOTIONS.filter((motion) => motion.category))
    await team.submit('fox1', 'proposal.submit', { id, title, body, category });
  const { id, title, body } = MOTIONS.find(({ concerns }) => concerns);
  await team.submit('nora', 'proposal.submit', { id, title, body, track: 'admit' });
  const running = async () => (await get('groups/auditor')).election?.proposal;
  const main = await until('the election', running, 30_000);
  for (const member of ['fox1', 'fox2']) {
    const nomination = { id: `for-${member}`, title: 'Nomination', body: '', track: 'nominate' };
    await team.submit(member, 'proposal.submit', { ...nomination, main, member });
  }
  ELECTIONS.forEach((each, i) =>
    Object.assign(each, { id: main, poll: `${main}-vote${i === 0 ? '' : '-2'}` }),
  );
  const time = { at: Date.now() + 60_000, for_ms: 6 * ROUND_MS };
  for (const group of ['assembly', 'partners'])
    await team.submit('chair', 'meeting.call', {
      id: group,
      title: 'Spring meeting',
      group,
      ...time,
    });
}

async function raise({ team, get }) {
  const { id, title, body, amends } = MOTIONS.find((motion) => motion.amends);
  await until('the debate', async () => !(await get(`proposals/${amends}`)).step.meeting, 30_000);
  const amendment = { id, title, body, track: 'amend', main: amends, main_revision: 1 };
  await team.submit('fox2', 'proposal.submit', amendment);
}

async function ask({ team }, { poll, title, policy, options }) {
  const listed = Object.entries(options).map(([id, title]) => ({ id, title }));
  const questions = [{ id: 'q', title, policy, options: listed }];
  const classes = ['assembly'];
  await team.submit('ada', 'poll.open', {
    id: poll,
    title,
    questions,
    classes,
    open_for_ms: VOTE_MS,
  });
}

async function cast({ cluster, clock, team, get }, { poll, id, ballots, hidden, closesEarly }) {
  const isOpen = async () => (await get(`polls/${poll}`)).state === 'open';
  await until(`the vote ${poll}`, isOpen, 30_000);
  const { questions } = await get(`polls/${poll}`);
  const optionOf = (member) => questions[0].options.find((each) => each.member === member).id;
  for (const [member, given] of Object.entries(ballots)) {
    const a = poll.startsWith('election') ? given.map(optionOf) : given;
    const options = { key: team.keyFile(member), environment: clock.environment };
    if (hidden) await cluster.json(['vote', poll, a, '--yes', '--timeout', '100s'], options);
    else
      await team.submit(member, 'ballot.cast', {
        poll,
        answers: [{ q: id, ...(a.veto ? a : { a }) }],
      });
  }
  if (closesEarly) await team.submit('chair', 'poll.close', { id: poll });
}

async function meet(world) {
  const { cluster, clock, get, announce } = world;
  await announce();
  await setTime(cluster, clock, 120_000);
  await raise(world);
  for (const round of [1, 2, 3]) {
    const decisions = DECISIONS.filter((decision) => (decision.round ?? 1) === round);
    for (const decision of decisions) {
      if (decision.isStraw) await ask(world, decision);
      await cast(world, decision);
    }
    await setTime(cluster, clock, 120_000 + round * ROUND_MS);
    for (const { poll } of decisions)
      await until(
        `the end of ${poll}`,
        async () => (await get(`polls/${poll}`)).state !== 'open',
        60_000,
      );
    await announce();
  }
  await setTime(cluster, clock, 8 * ROUND_MS);
}

// --- The renderings. Each reader returns a function that finds the text about one decision. ---

const linksTo = (text, { poll }) => new RegExp(`/polls/${poll}$`, 'm').test(text);

// Returns the part of a text that has the decision's title in its first line. Two have one title.
function partOf(parts, decision) {
  const found = parts.filter((part) => part.trim().split('\n')[0].includes(decision.title));
  const own = found.filter(
    (part) => !decision.amendedTo || !/amendment to/i.test(part.trim().split('\n')[0]),
  );
  return own[Math.max(ELECTIONS.indexOf(decision), 0)] ?? '';
}

async function readMail({ relay }) {
  const find = (decision) =>
    relay
      .all('ada@example.org', /^Result|^What is new/)
      .flatMap(({ text }) => text.split('\n\n'))
      .find((paragraph) => linksTo(paragraph, decision) && paragraph.includes('has ended'));
  await until('the results', () => DECISIONS.every(find), 30_000).catch(() => {}); // `compare` names the missing ones
  return (decision) => find(decision) ?? '';
}

function readChat({ chats }) {
  const announcements = chats
    .take('slack')
    .flatMap(({ lines }) => lines.join('\n').split(/\n(?=Result: |A vote has|Notice: )/));
  return (decision) =>
    announcements.find((text) => text.startsWith('Result') && linksTo(text, decision)) ?? '';
}

async function readList({ run }) {
  const rows = (await run('decision', 'list', '--all')).split('\n');
  return ({ poll, id }) => rows.find((row) => row.startsWith(`${poll}/${id} `)) ?? '';
}

async function readReport({ run }) {
  const text = await run('report', '--since', '1d', '--format', 'markdown');
  const decided = text.split(/^## /m).find((section) => section.startsWith('Decided'));
  const items = decided.replaceAll('\\', '').split(/^(?:- |### )/m);
  return (decision) => items.find((item) => item.includes(`${decision.poll}/${decision.id}`)) ?? '';
}

// A motion has a heading, and its amendments and votes are entries. So are the other polls.
function findInMinutes(text, decision) {
  const sections = text.split(/^## /m);
  const motions = sections.find((section) => section.startsWith('Motions')).split(/^### /m);
  const entriesOf = (part) => part.split(/^- /m);
  if (decision.isStraw) {
    const section = sections.find((each) => each.startsWith('Questions')) ?? '';
    return `${section.split('\n')[0]}\n${partOf(entriesOf(section), decision)}`;
  }
  if (decision.amends) return partOf(motions.flatMap(entriesOf), decision);
  const motion = motions.find((part) => part.split('\n')[0].includes(decision.title)) ?? '';
  const [head, ...entries] = entriesOf(motion);
  const votes = entries.filter((entry) => /Vote on the (motion|candidates)|Runoff/.test(entry));
  return head + (votes[Math.max(ELECTIONS.indexOf(decision), 0)] ?? '');
}

const meetingOf = ({ category }) => (category === 'weighed' ? 'partners' : 'assembly');

const readMinutes =
  ({ run }) =>
  async (decision) =>
    findInMinutes(
      (await run('meeting', 'minutes', meetingOf(decision))).replaceAll('\\', ''),
      decision,
    );

async function readPrint({ run, browser }) {
  const page = await browser.newPage();
  return async (decision) => {
    await page.setContent(await run('meeting', 'minutes', meetingOf(decision), '--format', 'html'));
    const text = await page.evaluate(() => {
      const marks = { 'section > h2': '## ', 'article > h3': '### ', '.what': '- ' };
      for (const [selector, mark] of Object.entries(marks))
        for (const each of document.querySelectorAll(selector)) each.prepend(mark);
      return document.body.innerText;
    });
    return findInMinutes(text, decision);
  };
}

async function readAgent({ cluster, clock, team }, t) {
  const agent = await Client.start({
    command: path.join(binaryDirectory, 'conclave'),
    args: ['mcp', '--key', team.keyFile('cy')],
    env: { ...clock.environment, CONCLAVE_ENDPOINTS: cluster.endpoints(), HOME: cluster.directory },
  });
  t.after(() => agent.close());
  return async ({ poll, id }) => {
    const decision = await agent.call('decision_get', { poll, question: id });
    const parts = [decision];
    for (let next = decision.text_in && {}; next; next = parts.at(-1).next)
      parts.push(await agent.call('poll_get', { id: poll, ...next }));
    return parts.map((part) => JSON.stringify(part)).join('\n');
  };
}

async function readPageList({ browser, site }) {
  const page = await open(browser, `${site}/decisions?all=1`);
  await sees(page, MOTIONS[0].title);
  const rows = await page.$$eval('main li', (all) =>
    all.map((row) => [row.querySelector('a')?.pathname ?? '', row.innerText]),
  );
  return ({ poll }) => rows.find(([address]) => address.includes(`/${poll}/`))?.[1] ?? '';
}

async function readPage({ browser, site }) {
  const page = await open(browser, site);
  return async ({ poll, id, body }) => {
    await page.goto(`${site}/decisions/${poll}/${id}`);
    await sees(page, 'How the votes fell');
    if (body) await waitFor(page, 'the text', () => document.querySelector('main .markdown > *'));
    return page.evaluate(() => {
      // The rules and the single ballots follow the account.
      const parts = ['.decided', 'main > .note', '.beside > :first-child', '.aside > :first-child'];
      const shown = parts.flatMap((each) => [...document.querySelectorAll(each)]);
      return shown.map((each) => each.innerText).join('\n');
    });
  };
}

const command =
  (...words) =>
  ({ run }) =>
  ({ poll, id }) =>
    run(...words.map((word) => word.replace('POLL', poll).replace('QUESTION', id)));

const RENDERINGS = {
  mail: { read: readMail, kind: 'whole', isPosted: true },
  chat: { read: readChat, kind: 'line', isPosted: true },
  'decision list': { read: readList, kind: 'line' },
  'decision show': { read: command('decision', 'show', 'POLL/QUESTION'), kind: 'whole' },
  'poll show': { read: command('poll', 'show', 'POLL'), kind: 'figures' },
  record: { read: command('decision', 'show', 'POLL/QUESTION', '--format=madr'), kind: 'whole' },
  report: { read: readReport, kind: 'figures' },
  minutes: { read: readMinutes, kind: 'whole' },
  'printed minutes': { read: readPrint, kind: 'whole' },
  agent: { read: readAgent, kind: 'whole' },
  'page of decisions': { read: readPageList, kind: 'line' },
  'page of a decision': { read: readPage, kind: 'whole' },
};

async function compare(t, world, name) {
  const find = await RENDERINGS[name].read(world, t);
  const faults = [];
  for (const decision of DECISIONS) {
    const text = await find(decision);
    if (process.env.CONCLAVE_RENDERINGS)
      fs.appendFileSync(
        process.env.CONCLAVE_RENDERINGS,
        `===== ${name}: ${decision.poll}\n${text}\n`,
      );
    const found = text === '' ? ['is missing'] : faultsIn(text, decision, RENDERINGS[name], NAMES);
    faults.push(...found.map((fault) => `${name}: ${decision.poll} ${fault}`));
  }
  assert.ok(faults.length === 0, faults.join('\n'));
}

test('what people read is what was decided', { timeout: 900_000 }, async (t) => {
  const world = await begin(t);
  await prepare(world);
  await meet(world);
  world.browser = await launch(t);
  for (const name of Object.keys(RENDERINGS)) await t.test(name, (t) => compare(t, world, name));

  await t.test('printed minutes have a preamble once, and the accounts as a table', async () => {
    const html = await world.run('meeting', 'minutes', 'assembly', '--format', 'html');
    assert.equal(html.split(PREAMBLE).length, 2);
    assert.match(
      html,
      /<td>Hall<\/td>\s*<td align="right"><\/td>\s*<td align="right" nowrap>2,750<\/td>/,
    );
  });

  await t.test('a member of a new group gets the motions in one summary', async () => {
    const summary = () =>
      world.relay.next('bob@example.org', /^Results of “Spring meeting”/, 20_000);
    const mails = [await summary(), await summary()]; // of the partners and of the assembly
    for (const motion of MOTIONS)
      assert.ok(
        mails.some(({ text }) => linksTo(text, motion)),
        motion.poll,
      );
    const titles = new RegExp(MOTIONS.map(({ title }) => title).join('|'));
    assert.deepEqual(
      world.relay.all('bob@example.org', titles).map(({ subject }) => subject),
      [],
    );
  });
});

// --- Generated polls of every method and built-in policy ---

const SEED = Number(process.env.CONCLAVE_SEED ?? 1);
const QUICK_POLICIES = {
  'yes-or-no': { method: 'yesno' },
  'choose-one': { method: 'approval' },
  'choose-several': { method: 'approval' },
  rank: { method: 'ranked' },
};

async function holdPoll({ team, get }, id, policy, known, { hasOptions, delegates }) {
  const questions = [{ id: 'q', title: id, policy, ...questionFor(known, hasOptions) }];
  const delegation = delegates === DELEGATES ? { delegation: {} } : {};
  await team.submit('chair', 'poll.open', {
    id,
    title: id,
    questions,
    open_for_ms: VOTE_MS,
    ...delegation,
  });
  const [{ rule }] = (await get(`polls/${id}`)).questions;
  const { mode, sections, min } = rule.rationale;
  const why = mode === 'required' ? { why: sections.join('\n').padEnd(Number(min) + 1, '.') } : {};
  const ballots = drawBallots(SEED, id, rule, hasOptions);
  for (const [member, a] of Object.entries(ballots))
    await team.submit(member, 'ballot.cast', { poll: id, answers: [{ q: 'q', a, ...why }] });
  await team.submit('chair', 'poll.close', { id });
  return { poll: id, id: 'q', ballots, delegates };
}

async function holdAllPolls(world) {
  const scores = { method: 'score', min: 0, max: 5, pass: [1, 2, '>'] };
  await world.team.submit('chair', 'policy.put', { id: 'scores', policy: scores });
  const stored = (await world.get('policies')).items.map(({ id, policy }) => [id, policy]);
  const polls = [];
  for (const [policy, known] of [...stored, ...Object.entries(QUICK_POLICIES)])
    for (const [end, delegates] of Object.entries({ direct: {}, proxies: DELEGATES })) {
      const hasOptions = known.method === 'score' ? end === 'direct' : known.method !== 'yesno';
      polls.push(
        await holdPoll(world, `${policy}-${end}`, policy, known, { hasOptions, delegates }),
      );
    }
  return polls;
}

async function readWholePage({ browser, site }) {
  const page = await open(browser, site);
  return async ({ poll }) => {
    await page.goto(`${site}/polls/${poll}`);
    await sees(page, 'How the votes fell');
    await waitFor(page, 'the voters', () =>
      [...document.querySelectorAll('summary')].some(({ innerText }) =>
        /did not vote/.test(innerText),
      ),
    );
    return page.$eval('main', ({ innerText }) => innerText);
  };
}

test(`each member is in a result exactly once (seed ${SEED})`, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const site = cluster.webUrl();
  const get = async (route) => (await fetch(`${site}/api/v1/${route}`)).json();
  const run = async (...words) => (await cluster.conclave(words)).out;
  const world = { cluster, team, site, get, run, clock: {}, browser: await launch(t) };
  for (const member of VOTERS) await team.admit(member, { roles: ['expert:technical'] });
  for (const [member, to] of Object.entries(DELEGATES))
    await team.submit(member, 'delegation.set', { to });
  const polls = await holdAllPolls(world);
  const names = ['decision show', 'poll show', 'record', 'agent', 'page of a decision'];
  const readers = { ...RENDERINGS, 'page of a poll': { read: readWholePage } };
  for (const name of [...names, 'page of a poll'])
    await t.test(name, async (t) => {
      const find = await readers[name].read(world, t);
      const faults = [];
      for (const poll of polls)
        for (const fault of faultsInSum(await find(poll), poll))
          faults.push(`${poll.poll} ${fault}`);
      assert.deepEqual(faults, []);
    });
});
