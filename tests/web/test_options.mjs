// One ballot has a text and its rivals. Voters see what each of them does, and a casting vote resolves their tie.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from '../process/support/cluster.mjs';
import { inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const TALK_MS = 10_000;
const ENDS_EARLY = { revote: 'final', early_close: { min_open_ms: 0 } };
const vote = (name, by, policy) => ({ name, kind: 'vote', by: [by], policy, open_for: DAY_MS });
const invite = (member) => [{ 'group.add': { group: 'guests', members: [member] } }];

const file = {
  title: 'Bylaws',
  default_category: 'motion',
  groups: { guests: {}, council: { initial: ['ada', 'bob'] }, leader: { seats: 1, initial: ['ada'] } },
  policies: {
    most: { method: 'yesno', pass: [1, 2, '>'] },
    ranked: { method: 'ranked', unranked: 'last', ...ENDS_EARLY },
    casting: { method: 'approval', most: 1, pass: [1, 2, '>'], ...ENDS_EARLY },
  },
  tracks: {
    motion: { categories: ['motion'], may: ['group:guests'], steps: [
      { name: 'debate', kind: 'discussion', at_least: TALK_MS, at_most: TALK_MS, late: 'next', takes: ['rival'] },
      { ...vote('vote', 'council', 'ranked'), routes: { passed: 'enact', tied: 'casting' } },
      vote('casting', 'leader', 'casting'),
      { name: 'enact', kind: 'enact' }] },
    rival: { effects: [{ 'option.add': {} }], steps: [] },
    amend: { may: ['rules'], steps: [vote('vote', 'members', 'most')] },
  },
};

async function look(page, name) {
  await waitFor(page, 'the whole page', () => !document.body.innerText.includes('Loading'));
  if (process.env.CONCLAVE_SCREENSHOTS) await page.screenshot({ fullPage: true, path: path.join(process.env.CONCLAVE_SCREENSHOTS, `${name}.png`) });
  assert.deepEqual(await inspect(page), [], name);
}

async function pick(page, title) {
  const row = await waitFor(page, `the row of ${title}`, (wanted) => [...document.querySelectorAll('.ballot :is(.rank, label)')].find((one) => one.innerText.includes(wanted)), title);
  await row.click();
}

async function rankOnThePages({ site, ada }) {
  await ada.goto(`${site}/proposals/party`);
  await press(ada, 'Go to the vote');
  for (const title of ['Invite Cy', 'Invite Dee']) await pick(ada, title);
  await press(ada, 'Read the proposal “Invite Dee”');
  for (const text of ['Dee comes.', 'If “Invite Dee” wins, it:', 'adds dee to the group guests']) await sees(ada, text);
  await look(ada, 'rivals');
  await press(ada, 'Review my ballot');
  await sees(ada, 'Is this your ballot?');
  await look(ada, 'rivals-review');
  await press(ada, 'Cast my vote');
  await sees(ada, 'Your vote is in.');
}

async function rankAsAnAgent({ tool }) {
  const poll = await tool('poll_get', { id: 'party-vote' });
  assert.equal(poll.kind, undefined);
  for (const member of ['cy', 'dee']) assert.ok(JSON.stringify(poll).includes(`adds ${member} to the group guests`), member);
  await tool('vote_cast', { poll: 'party-vote', seen: poll.seen, answers: [{ question: 'party', answer: ['other', 'party'] }] });
}

async function breakTheTie({ site, ada, get, tool }) {
  await ada.goto(`${site}/proposals/party`);
  await (await ada.waitForSelector('main a[href$="party-vote-2"]')).click();
  await sees(ada, 'A runoff: an earlier vote ended in a tie');
  assert.match((await tool('poll_get', { id: 'party-vote-2' })).kind, /^a runoff/);
  assert.equal((await get('polls/party-vote')).casting, undefined);
  assert.match((await get('polls/party-vote?words=true&language=en')).questions[0].words.reason, /tied for 1 seat, so a vote on the tied options follows in the step “casting”\.$/);
  await pick(ada, 'Invite Dee');
  assert.deepEqual((await get('polls/party-vote-2')).questions[0].options.map(({ id }) => id).sort(), ['other', 'party']);
  await look(ada, 'casting');
  await press(ada, 'Cast my vote: Invite Dee');
  await waitFor(ada, 'the result', () => !document.body.innerText.includes('Vote open'));
  await look(ada, 'result');
  await ada.goto(`${site}/proposals/other`);
  await sees(ada, 'Dee comes.');
  await look(ada, 'winner');
  await ada.goto(`${site}/proposals/party`);
  await sees(ada, 'Cy comes.');
  await sees(ada, 'The vote chose “Invite Dee” instead.');
  await look(ada, 'loser');
  assert.match((await get('proposals/nobody?words=true&language=de')).words.why, /^Diese Option wurde in der Abstimmung über .* nicht gewählt\.$/);
  assert.match(JSON.stringify((await tool('proposal_get', { id: 'party' })).step.why), /the vote chose other instead/);
  const stages = await Promise.all(['party', 'other', 'nobody'].map(async (id) => (await get(`proposals/${id}`)).stage));
  assert.deepEqual(stages, ['rejected', 'accepted', 'rejected']);
}

test('a vote on rival texts', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'cy', 'dee']) await team.admit(id);
  await team.submit('chair', 'constitution.apply', { file });
  await team.submit('cy', 'proposal.submit', { id: 'party', title: 'Invite Cy', body: 'Cy comes.', category: 'motion', effects: invite('cy') });
  await team.submit('dee', 'proposal.submit', { id: 'other', title: 'Invite Dee', body: 'Dee comes.', main: 'party', effects: invite('dee') });
  await team.submit('bob', 'proposal.submit', { id: 'nobody', title: 'No guests', body: 'We stay among us.', main: 'party' });
  const site = cluster.webUrl();
  const ada = await open(await launch(t), site);
  await signIn(ada, site, team.keyFile('ada'));
  const tool = async (name, given) => {
    const _meta = { 'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {} };
    const input = `${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: given, _meta } })}\n`;
    const { out } = await run(path.join(binaryDirectory, 'conclave'), ['mcp', '--confirm', 'never'], { input, environment: {
      CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: team.keyFile('bob'), CONCLAVE_RECEIPTS: 'off', XDG_DATA_HOME: path.join(cluster.directory, 'data') } });
    const { content, structuredContent, isError } = JSON.parse(out).result;
    assert.ok(!isError, content.at(-1).text);
    return structuredContent ?? JSON.parse(content.at(-1).text);
  };
  const get = async (address) => (await fetch(`${site}/api/v1/${address}`)).json();
  const world = { site, ada, get, tool };
  await t.test('rank on the pages', () => rankOnThePages(world));
  await t.test('rank as an agent', () => rankAsAnAgent(world));
  await t.test('the casting vote', () => breakTheTie(world));
  assert.deepEqual(ada.faults, []);
});

test('the bars of an election show whom the cap has skipped', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const employers = { ada: 'Acme', bob: 'Acme', cy: 'Other' };
  for (const id of Object.keys(employers)) await team.admit(id);
  const steps = [{ ...file.tracks.motion.steps[0], takes: ['nominate'] }, vote('vote', 'leader', 'count')];
  await team.submit('chair', 'constitution.apply', { file: {
    title: 'Bylaws',
    groups: { leader: file.groups.leader, board: { seats: 2, cap: 1, term: 365 * DAY_MS } },
    policies: { most: file.policies.most, count: { method: 'ranked', unranked: 'last', ...ENDS_EARLY } },
    tracks: { amend: file.tracks.amend, election: { elects: { group: 'board', before: DAY_MS }, steps },
      nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] } } } });
  const main = 'election.board.1';
  const election = async () => (await fetch(`${cluster.webUrl()}/api/v1/proposals/${main}`)).json();
  await until('the election', async () => (await election()).step);
  for (const [member, affiliation] of Object.entries(employers)) {
    await team.submit(member, 'member.affiliate', { affiliation });
    await team.submit(member, 'proposal.submit', { id: `n-${member}`, title: member, body: '', main, member });
  }
  const poll = await until('the vote', async () => (await election()).step.poll);
  await team.submit('ada', 'ballot.cast', { poll, answers: [{ q: main, a: ['ada', 'bob', 'cy'] }] });
  await until('the seats', async () => (await election()).stage === 'accepted');
  const page = await open(await launch(t), cluster.webUrl());
  await page.goto(`${cluster.webUrl()}/polls/${poll}`);
  await page.waitForSelector('.race');
  const marks = await page.$$eval('.race .runner > div:last-child', (rows) => rows.map((row) => row.innerText.toLowerCase().replace(/\s+/g, ' ')));
  assert.deepEqual(marks, ['ada won', 'bob skipped', 'cy won', 'none of these']);
  await look(page, 'skipped');
});

test('to-do items and mails say what a member can do', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob']) await team.admit(id, { kind: 'person' });
  const nominations = { name: 'nominations', kind: 'discussion', at_least: 7 * DAY_MS, at_most: 7 * DAY_MS, late: 'next', takes: ['nominate'] };
  const check = { name: 'check', kind: 'review', by: ['members'], approvals: 1, within: DAY_MS, routes: { objected: 'postpone' } };
  await team.submit('chair', 'cluster.describe', { mail_defaults: 'all' }); // or a request to sponsor waits for the digest
  await team.submit('chair', 'constitution.apply', { file: {
    title: 'Bylaws',
    groups: { board: { seats: 1, term: 365 * DAY_MS } },
    policies: file.policies,
    tracks: { amend: file.tracks.amend, motion: { categories: ['motion'], steps: [check] },
      lazy: { categories: ['lazy'], steps: [{ name: 'check', kind: 'review', by: ['members'], approvals: 0, at_least: 3 * DAY_MS }] },
      seconded: { categories: ['seconded'], steps: [{ ...check, routes: {}, objections: 'ignore' }, vote('vote', 'members', 'most')] },
      election: { elects: { group: 'board', before: 30 * DAY_MS }, steps: [nominations, vote('vote', 'members', 'ranked')] },
      nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] } } } });
  const relay = await startMail(t, cluster);
  await subscribe(site, team, relay, 'bob');
  const main = 'election.board.1';
  await until('the election', async () => (await fetch(`${site}/api/v1/proposals/${main}`)).ok);
  const bob = await open(await launch(t), site);
  await signIn(bob, site, team.keyFile('bob'));
  await bob.goto(site);
  await sees(bob, 'This election takes candidates now');
  await team.submit('ada', 'proposal.submit', { id: 'n-bob', title: 'Bob for the board', body: '', main, member: 'bob' });
  const mail = await relay.next('bob@example.org', /^You were nominated, and can withdraw until the vote opens: Bob for the board/);
  assert.ok(mail.links.includes(`${site}/proposals/n-bob`));
  await team.submit('bob', 'proposal.submit', { id: 'roof', title: 'A new roof', body: 'Text', category: 'motion' });
  await team.submit('ada', 'proposal.review', { id: 'roof', verdict: 'object', reason: 'Not this year.' });
  await relay.next('bob@example.org', /^Your proposal was postponed, and you can start it again/);
  for (const [category, subject] of [['lazy', /^You can object: Paint$/], ['seconded', /^You can sponsor this proposal: Paint$/]]) {
    await team.submit('ada', 'proposal.submit', { id: category, title: 'Paint', body: 'Text', category });
    await relay.next('bob@example.org', subject);
  }

  const { out } = await cluster.conclave(['todo', '--key', team.keyFile('bob')]);
  assert.match(out, /nominated +Bob for the board \(you were nominated[^]*conclave proposal withdraw n-bob/);
  assert.match(out, /postponed +A new roof \(your proposal was postponed[^]*conclave proposal repeat roof/);
  await bob.goto(site);
  for (const text of ['You were nominated', 'Your proposal was postponed']) await sees(bob, text);
  await look(bob, 'nominated');
});
