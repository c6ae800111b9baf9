// Runs one table of situations through every way of voting. All must end with the same ballot in
// the log. Also tests what only the pages do with a ballot that waited, and without a quorum.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Client } from '../../cluster/hive.d/client.mjs';
import { Conclave, Key } from '../../tools/clients/typescript/src/index.ts';
import { binaryDirectory, Cluster, run, sourceDirectory } from '../process/support/cluster.mjs';
import { launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const OPTIONS = { None: 'No fee', Abstain: 'Leave it to the board', raise: 'A higher fee' };

// `elsewhere` is cast first, on another device. `given` is what the member then enters at the door.
// If the door refuses it for a dropped answer, she enters all of `counts`.
const SITUATIONS = {
  'an option named None': { given: { roof: 'yes', fee: ['None'] } },
  'an option named Abstain': { given: { roof: 'no', fee: ['Abstain'] } },
  'none of the options': { given: { roof: 'abstain', fee: [] } },
  'an abstention beside such an option': { given: { roof: 'yes', fee: 'abstain' } },
  'a change of mind on a second device': {
    elsewhere: { roof: 'yes', fee: ['raise'] },
    given: { roof: 'no', fee: ['None'] },
  },
  'a correction of one answer': {
    elsewhere: { roof: 'yes', fee: ['raise'] },
    given: { roof: 'no' },
    counts: { roof: 'no', fee: ['raise'] },
  },
};

const listed = (ballot) => Object.entries(ballot).map(([q, a]) => ({ q, a }));

// Returns the pairs of question and answer as people type them.
const typed = (ballot) =>
  listed(ballot).map(({ q, a }) => {
    if (Array.isArray(a)) return [q, a[0] ?? '@none'];
    return [q, q === 'fee' ? `@${a}` : a];
  });

// --- The doors. Each returns a function that casts a ballot, and returns the refusal or ''. ---

const commandLine =
  ({ cluster }, key) =>
  async (poll, ballot) => {
    const answers = typed(ballot).map((pair) => pair.join('='));
    const { status, error } = await cluster.conclave(['vote', poll, ...answers], { key });
    return status === 0 ? '' : error;
  };

async function mcp({ t, cluster }, key) {
  const client = await Client.start({
    command: path.join(binaryDirectory, 'conclave'),
    args: ['mcp', '--confirm', 'never', '--key', key],
    env: { CONCLAVE_ENDPOINTS: cluster.endpoints(), HOME: cluster.directory },
  });
  t.after(() => client.close());
  return async (poll, ballot) => {
    const { seen } = await client.call('poll_get', { id: poll });
    const answers = typed(ballot).map(([question, answer]) => ({ question, answer }));
    return client.call('vote_cast', { poll, seen, answers }).then(() => '', String);
  };
}

const library =
  ({ cluster }, key) =>
  async (poll, ballot) => {
    const answers = typed(ballot);
    const input = `${answers.length === 1 ? 'vote' : 'ballot'} ${poll} ${answers.flat().join(' ')}\n`;
    const program = path.join(binaryDirectory, 'library-voter');
    const { out } = await run(program, [key, cluster.endpoint(1)], { input });
    return out === 'ok\n' ? '' : out;
  };

async function typescript({ site }, key) {
  const conclave = await Conclave.connect(site, await Key.read(key));
  return (poll, ballot) =>
    conclave.vote(poll, listed(ballot)).then(
      () => '',
      ({ code }) => code,
    );
}

const PYTHON = `import json, sys
from conclave import Conclave, Key
Conclave(sys.argv[1], Key.read(sys.argv[2])).vote(sys.argv[3], json.load(sys.stdin))`;

const python =
  ({ site }, key) =>
  async (poll, ballot) => {
    const environment = { PYTHONPATH: path.join(sourceDirectory, 'tools/clients/python/src') };
    const options = { environment, input: JSON.stringify(listed(ballot)) };
    const { status, error } = await run(
      '/usr/bin/python3',
      ['-Bc', PYTHON, site, key, poll],
      options,
    );
    return status === 0 ? '' : error;
  };

async function choose(page, place, label) {
  const find = (at, wanted) => {
    const question = document.querySelectorAll('.ballot .asked').item(at);
    const nameOf = ({ innerText }) => innerText.trim().split('\n')[0].toLowerCase();
    const labels = [...(question?.querySelectorAll('label') ?? [])];
    return labels.find((each) => nameOf(each) === wanted.toLowerCase());
  };
  await (await waitFor(page, label, find, place, label)).click();
}

async function fill(page, ballot) {
  for (const { q, a } of listed(ballot))
    await choose(
      page,
      q === 'roof' ? 0 : 1,
      Array.isArray(a) ? (OPTIONS[a[0]] ?? 'None of these') : a,
    );
  await press(page, 'Review my ballot');
}

async function pageOf({ t, site }, key) {
  const page = await open(await launch(t), site);
  await signIn(page, site, key);
  return page;
}

async function pages(world, key) {
  const page = await pageOf(world, key);
  return async (poll, ballot, hasVoted) => {
    await page.goto(`${world.site}/polls/${poll}`);
    if (hasVoted) await press(page, 'Change my vote');
    await fill(page, ballot);
    await press(page, 'Cast my vote');
    await sees(page, 'Your vote is in.');
    return '';
  };
}

const DOORS = { commandLine, mcp, library, typescript, python, pages };

// --- The tests ---

function ask({ team }, id) {
  const options = Object.entries(OPTIONS).map(([option, title]) => ({ id: option, title }));
  const questions = [
    { id: 'roof', title: 'A new roof?', policy: 'yes-or-no' },
    { id: 'fee', title: 'Which fee?', policy: 'choose-one', options },
  ];
  return team.submit('chair', 'poll.open', { id, title: id, open_for_ms: 3_600_000, questions });
}

const voteElsewhere = ({ team }, member, poll, ballot) =>
  team.submit(member, 'ballot.cast', { poll, answers: listed(ballot) });

async function counted({ cluster }, poll, member) {
  const { answers } = await cluster.json(['ballot', 'show', poll, member]);
  return Object.fromEntries(answers.map(({ q, a }) => [q, a]));
}

async function runTable(world, member) {
  const vote = await DOORS[member](world, world.team.keyFile(member));
  for (const [i, [name, situation]] of Object.entries(SITUATIONS).entries()) {
    const { elsewhere, given, counts = given } = situation;
    const poll = `p${i}`;
    if (elsewhere) await voteElsewhere(world, member, poll, elsewhere);
    const refusal = await vote(poll, given, Boolean(elsewhere));
    if (refusal !== '' && counts !== given) {
      assert.match(refusal, /answer_dropped|would be lost/, name);
      assert.deepEqual(await counted(world, poll, member), elsewhere, name);
      assert.equal(await vote(poll, counts), '', name);
    } else {
      assert.equal(refusal, '', name);
    }
    assert.deepEqual(await counted(world, poll, member), counts, name);
  }
}

async function refuseAmbiguousWords(world) {
  for (const door of [commandLine, mcp, library]) {
    const vote = await door(world, world.team.keyFile('ada'));
    assert.match(await vote('p0', { fee: ['none'] }), /two meanings here: write None .* @none/);
  }
}

async function comeBackOnline(world, page) {
  await page.goto(`${world.site}/polls/p1`);
  await fill(page, { roof: 'yes', fee: ['raise'] });
  await page.setOfflineMode(true);
  await press(page, 'Cast my vote');
  await sees(page, 'Your ballot is not confirmed yet');
  await page.goto('about:blank');
  const later = { roof: 'no', fee: ['None'] };
  await voteElsewhere(world, 'ada', 'p1', later);
  await page.setOfflineMode(false);
  await page.goto(world.site);
  await sees(page, 'It does not count, because you have voted since.');
  await (await page.$('main .note a')).click();
  await sees(page, 'This one counts:');
  await sees(page, 'You voted on');
  assert.deepEqual(await counted(world, 'p1', 'ada'), later);
}

async function leaveADraftUnchanged({ site, team }, page) {
  await page.goto(`${site}/polls/p1`);
  await press(page, 'Change my vote');
  await sees(page, 'Keep my present vote');
  await team.submit('chair', 'poll.cancel', { id: 'p1', reason: 'The roof has fallen in' });
  await sees(page, 'The roof has fallen in');
  await sees(page, 'You voted on');
  assert.equal(await page.$('.unsent'), null);
}

async function checkAReplacedReceipt(world, page) {
  await page.goto(`${world.site}/polls/p2`);
  await fill(page, { roof: 'yes', fee: [] });
  await press(page, 'Cast my vote');
  await press(page, 'Check it');
  await sees(page, 'Proven.');
  await voteElsewhere(world, 'ada', 'p2', { roof: 'no', fee: [] });
  await page.reload();
  await sees(page, 'Proven, but replaced.');
}

async function reloadWithoutAQuorum({ cluster, site }, page) {
  await page.goto(`${site}/polls/p3`);
  await fill(page, { roof: 'yes', fee: [] });
  for (const node of ['2', '3']) await cluster.local('stop', node);
  await press(page, 'Cast my vote');
  await sees(page, 'Your ballot is not confirmed yet');
  await page.reload();
  await sees(page, 'pages cannot load');
  await sees(page, 'Your ballot is not confirmed yet');
  await cluster.local('restart', '2');
  await sees(page, 'Your vote is in.');
}

test('every door casts the ballot that the member meant', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const world = { t, cluster, team, site: cluster.webUrl() };
  for (const member of [...Object.keys(DOORS), 'ada']) await team.admit(member, { kind: 'person' });
  for (const i of Object.keys(SITUATIONS).keys()) await ask(world, `p${i}`);
  for (const door of Object.keys(DOORS)) await t.test(door, () => runTable(world, door));
  await t.test('an ambiguous word is refused', () => refuseAmbiguousWords(world));

  const page = await pageOf(world, team.keyFile('ada'));
  await t.test('a ballot that waited on a phone', () => comeBackOnline(world, page));
  await t.test('an unchanged draft', () => leaveADraftUnchanged(world, page));
  await t.test('the receipt of a replaced ballot', () => checkAReplacedReceipt(world, page));
  await t.test('a poll while most nodes are down', () => reloadWithoutAQuorum(world, page));
});
