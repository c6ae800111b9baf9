// Members amend, move, nominate and second: on the pages, on the command line, and as agents.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run } from '../process/support/cluster.mjs';
import { confirm, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const vote = { name: 'vote', kind: 'vote', policy: 'most', open_for: DAY_MS };
const second = { name: 'second', kind: 'review', by: ['members'], approvals: 1, objections: 'ignore', within: DAY_MS };
const talk = (...takes) => ({ name: 'debate', kind: 'discussion', at_least: DAY_MS, at_most: DAY_MS, late: 'next', takes });

const file = {
  title: 'Bylaws',
  default_category: 'motion',
  groups: { board: { title: 'The board', seats: 1, term: 365 * DAY_MS }, helpers: {} },
  policies: { most: { method: 'yesno', pass: [1, 2, '>'], revote: 'final', early_close: { min_open_ms: 0 } }, ranked: { method: 'ranked', unranked: 'last' } },
  tracks: {
    motion: { categories: ['motion'], may: ['group:helpers'], steps: [talk('change', 'postpone'), vote] },
    choice: { categories: ['choice'], steps: [talk('rival'), { ...vote, policy: 'ranked' }] },
    change: { effects: [{ 'proposal.amend': {} }], steps: [second, vote] },
    postpone: { effects: [{ 'proposal.move': { to: 'postpone' } }], steps: [second, vote] },
    rival: { effects: [{ 'option.add': {} }], steps: [second] },
    election: { elects: { group: 'board', before: 42 * DAY_MS }, steps: [talk('nominate'), { ...vote, policy: 'ranked' }] },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    amend: { may: ['rules'], steps: [vote] },
  },
};

async function look(page, name) {
  await waitFor(page, 'the whole page', () => !document.body.innerText.includes('Loading'));
  if (process.env.CONCLAVE_SCREENSHOTS) await page.screenshot({ fullPage: true, path: path.join(process.env.CONCLAVE_SCREENSHOTS, `${name}.png`) });
  await page.setViewport({ width: 320, height: 800 });
  assert.deepEqual(await inspect(page), [], name);
  await page.setViewport({ width: 1280, height: 800 });
}

async function carry({ team }, id) {
  for (const voter of ['ada', 'bob', 'cy']) await team.submit(voter, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a: 'yes' }] });
}

async function amendOnThePages(world) {
  const { team, site, ada, bob, get } = world;
  await team.submit('cy', 'proposal.submit', { id: 'dues', title: 'Dues', body: 'The dues are 20 a year.' });
  await ada.goto(`${site}/proposals/dues`);
  await press(ada, 'Propose an amendment');
  await fillIn(ada, 'Your change in a few words', 'Dues of 30');
  await press(ada, 'Submit the proposal');
  await sees(ada, 'You have not changed the text.');
  await fillIn(ada, 'The text as it should be', 'The dues are 30 a year.');
  await press(ada, 'Submit the proposal');
  await sees(ada, 'replaces what “Dues” (version 1) says and does');
  await look(ada, 'amendment-form');
  await press(ada, 'Yes, submit this');
  await sees(ada, 'It belongs to Dues.');
  await sees(ada, 'What it changes');
  await look(ada, 'amendment');

  await bob.goto(`${site}/proposals/dues`);
  await confirm(bob, 'Second it', 'What it changes');
  await sees(bob, 'First we decide on Dues of 30.');
  await press(bob, 'Motion to postpone');
  await press(bob, 'Make this motion');
  await sees(bob, 'Motion to postpone by bob');
  await look(bob, 'debate');
  await press(bob, 'Go to the vote');
  await waitFor(bob, 'the change on the ballot', () => document.querySelector('.diff ins')?.textContent.includes('30'));
  await carry(world, (await get('proposals?main=dues')).items[0].id);
  await bob.goto(`${site}/proposals/dues`);
  await sees(bob, 'The dues are 30 a year.');
}

async function nominateOnThePages({ site, ada, bob }) {
  await ada.goto(`${site}/proposals/election.board.1`);
  await fillIn(ada, 'Candidate', 'bob');
  await (await ada.waitForSelector('.picks button')).click();
  await press(ada, 'Nominate');
  await sees(ada, 'You nominate bob in this election.');
  await (await ada.waitForSelector('.ask button.main')).click();
  await sees(ada, 'Nomination by ada');
  await look(ada, 'candidates');
  await bob.goto(`${site}/proposals/election.board.1`);
  await (await bob.waitForSelector('[aria-labelledby=attached] li a')).click();
  await confirm(bob, 'Withdraw as a candidate', 'The proposal ends for good.');
  await sees(bob, 'This was withdrawn.');
}

async function useTheCommandLine({ team, conclave }) {
  await team.submit('cy', 'proposal.submit', { id: 'boat', title: 'Boat', body: 'Buy a boat.\n', effects: [{ 'group.add': { group: 'helpers', members: ['cy'] } }] });
  const asked = await conclave('ada', 'proposal', 'amend', 'boat', '--body', 'Buy two boats.\n');
  assert.match(asked, /replaces the text and the effects of boat \(version 1\) with its own\s+- once this text is enacted: adds cy to the group helpers/);
  assert.match(await conclave('ada', 'proposal', 'amend', 'boat', '--body', 'Buy none.', '--revision', '2', '--yes'), /--revision 2: not a whole number from 1 to 1/);
  assert.match(await conclave('ada', 'proposal', 'amend', 'boat', '--body', 'Buy two boats.\n', '--yes'), /submitted ada-boat, revision 1/);
  assert.match(await conclave('bob', 'proposal', 'show', 'ada-boat'), /^title +Change to Boat$/m);
  const diff = await conclave('bob', 'proposal', 'diff', 'ada-boat');
  assert.match(diff, /^-Buy a boat\.\n\+Buy two boats\.$/m);
  assert.doesNotMatch(diff, /effect|title/);
  assert.match(await conclave('bob', 'proposal', 'second', 'ada-boat', '--yes'), /you approved ada-boat/);
  assert.match(await conclave('bob', 'proposal', 'motion', 'boat', 'reject'), /boat takes no such motion now[^]*`conclave proposal motion boat postpone`/);
  assert.match(await conclave('bob', 'proposal', 'motion', 'boat', 'postpone', '--yes'), /postpones the proposal boat[^]*submitted bob-boat/);
  const shown = await conclave('cy', 'proposal', 'show', 'boat');
  assert.match(shown, /waits for +the decision on ada-boat/);
  assert.match(shown, /takes +amendment: conclave proposal amend boat/);
  assert.match(shown, /^bob-boat +motion to postpone/m);
  assert.match(await conclave('cy', 'proposal', 'withdraw', 'boat'), /because "ada-boat" is attached to it and has its sponsors/);

  await team.submit('cy', 'proposal.submit', { id: 'colour', title: 'Red', body: 'Paint it red.', category: 'choice' });
  await team.submit('cy', 'proposal.revise', { id: 'colour', body: 'Paint it all red.' });
  assert.match(await conclave('ada', 'proposal', 'rival', 'colour', '--title', 'Blue', '--body', 'Blue.', '--revision', '1', '--yes'), /revision 1 of proposal "colour"/);
  assert.match(await conclave('ada', 'proposal', 'nominate', 'election.board.1', 'nobody'), /there is no member "nobody"/);
  assert.match(await conclave('ada', 'proposal', 'rival', 'colour', '--title', 'Blue', '--body', 'Paint it blue.', '--yes'), /submitted ada-colour/);
  assert.match(await conclave('ada', 'proposal', 'nominate', 'election.board.1', 'cy', '--yes'), /puts cy on the ballot of election.board.1[^]*submitted cy-election.board.1/);
  assert.match(await conclave('bob', 'proposal', 'show', 'cy-election.board.1'), /^title +cy$/im);
  assert.match(await conclave('ada', 'proposal', 'list', '--to', 'colour'), /^ID.*\nada-colour [^\n]*\n$/);
}

async function useTheTools({ team, tool }) {
  await team.submit('cy', 'proposal.submit', { id: 'hall', title: 'Hall', body: 'Rent a hall.' });
  assert.deepEqual((await tool('proposal_get', { id: 'hall' })).takes, { change: 'amendment', postpone: 'motion to postpone' });
  const motion = { id: 'later', title: 'Later', body: 'It is too early.', main: 'hall', track: 'postpone' };
  const { effects, seen } = await tool('proposal_submit', motion);
  assert.deepEqual(effects, ['postpones the proposal hall']);
  await tool('proposal_submit', { ...motion, seen });
  assert.deepEqual((await tool('proposal_list', { main: 'hall' })).items.map(({ id, is }) => [id, is]), [['later', 'motion to postpone, attached to hall']]);
}

test('attached proposals', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'cy']) await team.admit(id);
  await team.submit('chair', 'constitution.apply', { file });
  const site = cluster.webUrl();
  const browser = await launch(t);
  const [ada, bob] = await Promise.all(['ada', 'bob'].map(async (id) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(id));
    return page;
  }));
  const runAs = (member, args, input) => run(path.join(binaryDirectory, 'conclave'), args, { input, environment: {
    CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: team.keyFile(member), CONCLAVE_RECEIPTS: 'off', XDG_DATA_HOME: path.join(cluster.directory, 'data') } });
  const conclave = async (member, ...args) => {
    const { out, error } = await runAs(member, args);
    return out + error;
  };
  const tool = async (name, given) => {
    const _meta = { 'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {} };
    const { out } = await runAs('bob', ['mcp', '--confirm', 'never'], `${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: given, _meta } })}\n`);
    const { content, structuredContent } = JSON.parse(out).result;
    return structuredContent ?? JSON.parse(content.at(-1).text);
  };
  const get = async (address) => (await fetch(`${site}/api/v1/${address}`)).json();
  const world = { team, site, ada, bob, get, conclave, tool };
  await t.test('amend, second and move on the pages', () => amendOnThePages(world));
  await t.test('nominate on the pages', () => nominateOnThePages(world));
  await t.test('the command line', () => useTheCommandLine(world));
  await t.test('the tools for agents', () => useTheTools(world));
  assert.deepEqual([ada.faults, bob.faults], [[], []]);
});
