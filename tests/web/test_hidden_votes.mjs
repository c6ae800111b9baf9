// Members vote in sealed and secret polls in a browser, with real trustees: every method, the second round, and trustees that are down or replaced.
// No answer may be stored in the browser or sent in the clear. CONCLAVE_SCREENSHOTS=DIR saves pictures of each state.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import path from 'node:path';
import test from 'node:test';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Node } from '../process/support/node.mjs';
import { byTier } from '../process/support/tier.mjs';
import { choose, confirm, fieldOf, fillIn, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { startGateway } from './support/gateway.mjs';
import { HiddenPolls } from './support/hidden.mjs';
import { faultsOf, keyboardFaultsOf, settled } from './support/looks.mjs';
import { clientModule } from './support/page_module.mjs';
import { storedIn, textOf } from './support/people.mjs';
import { editRule } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const { sealedBallot } = await clientModule('hidden/sealed.ts');

const DAY_MS = 86_400_000;
const VIEWS = process.env.CONCLAVE_SCREENSHOTS ? [[320, 'dark'], [390, 'light'], [1280, 'light']] : byTier([[320, 'light']], [[320, 'light'], [1280, 'dark']]);
const NAMES = { ada: 'Ada Example', ben: 'Ben Sample', carla: 'Carla Muster' };
const PLANTED = 'Marmalade pays for it.';
const OPTIONS = ['Lake', 'City', 'Farm'].map((title) => ({ id: title.toLowerCase(), title }));
const TRUSTEES = ['trustee1', 'trustee2', 'trustee3'];

const pick = async (page, label) => (await fieldOf(page, label)).evaluate((field) => field.click());
const lacks = async (page, pattern) => assert.doesNotMatch(await textOf(page), pattern);

// Waits for the texts, and checks the accessibility of the page.
async function looks(page, name, ...texts) {
  for (const text of texts) await sees(page, text);
  await settled(page);
  assert.deepEqual(await faultsOf(page, name, VIEWS), []);
}

// Answers the requests for which `answer` returns a response, until the returned function is called.
async function intercept(page, answer) {
  const handle = (request) => (answer(request) ? request.respond(answer(request)) : request.continue());
  await page.setRequestInterception(true);
  page.on('request', handle);
  return async () => {
    page.off('request', handle);
    await page.setRequestInterception(false);
  };
}

async function openByForm({ page, site, polls }) {
  await page.goto(`${site}/chair/open-poll`);
  await fillIn(page, 'Question', 'Shall we buy a new mower?');
  await pick(page, 'Secret');
  await press(page, 'More choices');
  await fillIn(page, 'Short name in the address', 'mower');
  await pick(page, 'Members who are away can let others vote for them');
  await sees(page, 'This vote cannot be secret. Members can let others vote for them.');
  await press(page, 'Open the vote');
  await sees(page, 'Choose who sees the answers first.'); // it must not open with less secrecy than was chosen
  await pick(page, 'Members who are away can let others vote for them');
  await pick(page, 'Sealed, with one revision');
  await choose(page, 'Length of the second round', String(3 * DAY_MS));
  await looks(page, 'form', 'Zora Founder runs most of the trustees');
  await confirm(page, 'Open the vote', 'The vote opens at once.');
  await sees(page, 'This vote is sealed.');
  const { hidden } = await polls.get('polls/mower');
  assert.deepEqual([hidden.mode, hidden.second_for_ms], ['sealed', String(3 * DAY_MS)]);
}

async function firstRound({ page, polls }) {
  const { terms } = await polls.ready('mower');
  await looks(page, 'sealed ballot', 'only 2 of the 3 trustees together could read it', 'Zora Founder, runs enough trustees', 'You also trust this website');
  assert.deepEqual(await keyboardFaultsOf(page, 'sealed ballot'), []);
  await page.evaluate(() => { // Puppeteer does not report binary bodies
    const { fetch: send } = globalThis;
    globalThis.sent = [];
    globalThis.fetch = (url, options) => { globalThis.sent.push(`${url} ${String.fromCharCode(...options?.body ?? [])}`); return send(url, options); };
  });
  await pick(page, 'No');
  await press(page, 'Add a reason');
  await fillIn(page, 'Your reason (optional)', PLANTED);
  const isAnswer = /Marmalade|answers|entries|"a\\?":/;
  assert.doesNotMatch(await storedIn(page), isAnswer);
  const stop = await intercept(page, (request) => request.method() === 'POST' && { status: 503, contentType: 'application/json', body: '{}' });
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your ballot is not confirmed yet');
  assert.match(await storedIn(page), /ballot\.cast/);
  assert.doesNotMatch(await storedIn(page), isAnswer);
  await stop();
  await looks(page, 'sealed voted', 'Your vote is in.', 'A second round follows', 'Your receipt proves');
  assert.doesNotMatch(await storedIn(page), isAnswer);
  const sent = (await page.evaluate(() => globalThis.sent)).join('\n');
  assert.match(sent, /ballot\.cast/);
  assert.doesNotMatch(sent, isAnswer);

  await page.reload();
  await polls.cast('mower', { ada: [{ q: 'q1', a: 'yes', why: 'The old one costs more in repairs.' }], ben: 'no' });
  await polls.team.submit('carla', 'ballot.cast', { poll: 'mower', number: 1, key: terms.key, hidden: sealedBallot(terms, 'carla', [{ q: 'q1', a: 'perhaps' }]) });
  await looks(page, 'sealed turnout', 'Your answer is sealed.', 'Who has voted', 'Everybody has voted.');
  await lacks(page, /Marmalade|repairs|\d yes|Result so far/);
  await press(page, 'Check it');
  await looks(page, 'sealed receipt', 'Proven.', 'its receipt does not show the answer');
}

async function secondRound({ page, site, polls, pageOf }) {
  await page.goto(`${site}/chair/polls/mower`);
  await confirm(page, 'Close the vote now', 'the second round begins');
  await polls.ready('mower', 2);
  await page.goto(site);
  await sees(page, 'The first answers are public');
  await page.goto(`${site}/polls/mower`);
  await looks(page, 'second round', 'This was your first answer.', '1 yes, 2 no', 'The old one costs more in repairs.');
  await press(page, 'Change my vote');
  await pick(page, 'Yes');
  await fillIn(page, 'Your reason (optional)', 'Ada is right.');
  await press(page, 'Cast my vote: Yes');
  await press(page, 'See the vote');
  await sees(page, 'Your answer is sealed.');

  const carla = await pageOf('carla', '/polls/mower');
  await looks(carla, 'void ballot', 'Your ballot was void, so it does not count.');
  await carla.browserContext().close();

  await polls.decide('mower', 2);
  await looks(page, 'both counts', 'We decided on', 'You changed your answer in the second round.', '2 yes, 1 no', '1 yes, 2 no', 'Void ballots, which do not count: 1');
  await press(page, 'The record of this decision');
  await looks(page, 'both counts, decision', 'On the record', 'What changed in the second round', PLANTED, 'Ada is right.', '1 yes, 2 no');
}

// The browser's ballot breaks each tie between the other three, so the results show that it was counted as it was meant.
async function voteByEveryMethod({ page, site, polls }, hidden, ranking) {
  const id = `${hidden}-${ranking}`;
  const withOptions = { options: OPTIONS, order: 'fixed' };
  const questions = [{ id: 'go', title: 'Do we go?', policy: 'simple-majority' }, { id: 'mood', title: 'How keen are you?', policy: 'score' },
    { id: 'ticks', title: 'Where would you go?', policy: 'approval', options: OPTIONS }, { id: 'marks', title: 'How good is each?', policy: 'marks', ...withOptions },
    { id: 'order', title: 'In which order?', policy: ranking, options: OPTIONS }];
  await polls.open(id, 'Our trip', { hidden, questions });
  await page.goto(`${site}/polls/${id}`);
  await pick(page, 'Yes');
  if (hidden === 'secret') {
    await press(page, 'Review my ballot');
    await sees(page, 'Please choose an answer.');
    await lacks(page, /Add a reason/);
  }
  await pick(page, '4');
  await pick(page, 'Farm');
  for (const [option, score] of [['lake', '9'], ['city', '3'], ['farm', '0']]) await page.type(`[id="answer-marks/${option}"]`, score);
  for (const title of ['City', 'Lake']) {
    await (await waitFor(page, title, (wanted) => [...document.querySelectorAll('.rank')].find((row) => row.innerText.includes(wanted)), title)).evaluate((row) => row.click());
  }
  await press(page, 'Review my ballot');
  await press(page, 'Cast my vote');
  await sees(page, 'Your vote is in.');
  const ballot = (go, ticks, order) => [{ q: 'go', a: go }, { q: 'mood', a: 1 }, { q: 'ticks', a: ticks }, { q: 'marks', a: { lake: 1, city: 2, farm: 10 } }, { q: 'order', a: order }];
  await polls.cast(id, { ada: ballot('yes', ['lake'], ['city', 'lake']), ben: ballot('no', ['farm'], ['lake', 'city']), carla: ballot('abstain', [], 'abstain') });
  const [go, mood, ticks, marks, order] = (await polls.decide(id)).questions;
  assert.deepEqual([go.yes[0], go.no[0], go.abstain[0], mood.score_sum], ['2', '1', '1', '7']);
  assert.deepEqual([ticks.result.approvals, marks.result.sums], [{ lake: '1', city: '0', farm: '2' }, { lake: '12', city: '9', farm: '30' }]);
  assert.deepEqual(order.result.winners, ['city']);
  await press(page, 'See the result');
  if (hidden === 'sealed') return sees(page, 'Cast by Ben Sample');
  await press(page, 'All rankings, without names');
  await looks(page, `secret result, ${ranking}`, '2 ballots', 'Your answer is secret.', 'Who has voted');
  return lacks(page, /Cast by/);
}

async function waitForTrustees({ page, site, polls, cluster }) {
  const trustees = async (command) => { for (const id of TRUSTEES.slice(1)) await cluster.local(command, id); };
  await trustees('stop');
  await polls.open('shed', 'Shall Ben look after the shed?', { hidden: 'secret' });
  await polls.open('lost', 'Shall we paint the gate?', { hidden: 'sealed', open_within_ms: 1000 });
  await page.goto(`${site}/polls/shed`);
  await pick(page, 'Yes');
  await looks(page, 'secret ballot, preparing', 'This vote is secret.', 'The trustees are making the key');
  await press(page, 'Cast my vote: Yes');
  await looks(page, 'waiting for the key', 'Your ballot is sent as soon as the trustees are ready.');
  await trustees('restart');
  await looks(page, 'secret voted', 'Your vote is in.', 'Not even this browser has kept it.');
  await press(page, 'Change my vote');
  await fieldOf(page, 'Yes');
  assert.equal(await page.$('.ballot :checked'), null);
  await pick(page, 'No');
  await press(page, 'Cast my vote: No');
  await sees(page, 'This replaced your 1 earlier ballot.');
  await page.goto(`${site}/chair/polls/shed`);
  await sees(page, 'A secret vote can close early only when everybody has voted.');
  await polls.cast('shed', { ada: 'yes', ben: 'yes', carla: 'yes' });
  await polls.cast('lost', { chair: 'yes' });

  await trustees('stop');
  await confirm(page, 'Close the vote now', 'Everybody has voted.');
  await sees(page, 'The vote has closed, and is being counted.');
  await polls.decide('lost');
  await page.goto(`${site}/polls/lost`);
  await looks(page, 'not opened', 'Nothing was decided', 'The ballots were never opened', 'Your ballot was never opened.');
  await lacks(page, /0 yes/);
  await page.goto(`${site}/polls`);
  await sees(page, 'Secret · Being counted');
  await page.goto(`${site}/polls/shed`);
  await looks(page, 'opening', 'Being counted', 'No answer yet from', 'Your answer is secret.');
  await lacks(page, /Change my vote|Close or cancel|Give more time/);
  await trustees('restart');
  await looks(page, 'secret result', 'We decided on', '3 yes, 1 no');
}

async function loadOnlyWhenNeeded({ polls, pageOf }) {
  const loadsCryptography = async (id) => {
    const page = await pageOf('ada', `/polls/${id}`);
    await pick(page, 'Yes');
    await press(page, 'Cast my vote: Yes');
    await sees(page, 'Your receipt proves');
    const scripts = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => name.endsWith('.js')));
    await page.browserContext().close();
    return (await Promise.all(scripts.map(async (url) => (await fetch(url)).text()))).some((code) => code.includes('bproof0'));
  };
  await polls.open('plain', 'Tea?');
  await polls.open('tea', 'Tea?', { hidden: 'secret' });
  assert.deepEqual([await loadsCryptography('plain'), await loadsCryptography('tea')], [false, true]);
}

async function refuseFalseKeys({ polls, pageOf, site }) {
  await polls.open('coffee', 'Coffee?', { hidden: 'secret' });
  await polls.ready('coffee');
  const lies = { '/polls/coffee/key': await polls.get('polls/tea/key'), '/record/receipt': await polls.get('record/receipt?poll=plain&member=ada') };
  for (const [route, answer] of Object.entries(lies)) {
    const page = await pageOf('ben', '/');
    await intercept(page, (request) => request.url().includes(route) && { contentType: 'application/json', body: JSON.stringify(answer) });
    await page.goto(`${site}/polls/coffee`);
    await sees(page, 'The key of this vote failed its check');
    await pick(page, 'Yes');
    await press(page, 'Cast my vote: Yes');
    await looks(page, 'false key', 'Your vote was not sent.', 'The key of this vote failed its check');
    await page.browserContext().close();
  }
  assert.equal((await polls.get('polls/coffee')).ballots, '0');
}

// The page moves the focus when it has checked the key again. Until then, it could take the focus from the next button.
async function acceptTrustees(page) {
  await press(page, 'Accept these trustees');
  await waitFor(page, 'the end of the question, and the focus on the ballot',
    () => !document.body.innerText.includes('Accept these trustees') && document.activeElement.matches('.ballot'));
}

async function askAboutOtherTrustees({ page, site, polls }) {
  await polls.team.submit('ada', 'trustee.add', { id: 'trustee-ada', key: keyOf(randomBytes(32)).publicKey });
  await page.goto(`${site}/rules`);
  await press(page, 'Name other trustees');
  await pick(page, 'trustee-ada (ada)');
  await confirm(page, 'Name these trustees', 'Votes that are open keep their trustees.');
  await press(page, 'Who are the trustees?');
  await looks(page, 'rules', 'trustee-ada, run by Ada Example', 'It takes 3 of them');
  await polls.open('fence', 'Shall we mend the fence?', { hidden: 'sealed' }); // the new trustee does not run, so the others go on without it
  await page.goto(`${site}/polls/fence`);
  await pick(page, 'Yes');
  await press(page, 'Cast my vote: Yes');
  await looks(page, 'other trustees', 'Your vote was not sent.', 'This vote has other trustees', 'trustee-ada, run by Ada Example (new)');
  assert.equal((await polls.get('polls/fence')).ballots, '0');
  await acceptTrustees(page);
  await press(page, 'Cast my vote: Yes');
  await sees(page, 'Your vote is in.');
}

async function hideByRules({ page, site, polls }) {
  await polls.team.submit('chair', 'track.put', { id: 'quick', track: { title: 'Quick', steps: [{ name: 'vote', kind: 'vote', policy: 'simple-majority', open_for: DAY_MS }] } });
  await page.goto(`${site}/rules`);
  await press(page, 'Change the rules');
  await editRule(page, 'Simple majority', 'Each vote says who sees the answers.', () => pick(page, 'Answers are sealed until the close.'));
  await editRule(page, 'Quick', 'The way of counting says who sees the answers.', () => pick(page, 'Answers are sealed until the close.'));
  await editRule(page, 'Quick', 'no second round', () => fillIn(page, 'How many', '2'));
  await press(page, 'Review the draft');
  await press(page, 'Change the rules now');
  const step = await until('the new track', async () => (await polls.get('tracks/quick')).track.steps.find(({ hidden }) => hidden));
  assert.deepEqual([step.hidden, step.second, (await polls.get('policies/simple-majority')).policy.hidden], ['sealed', String(2 * DAY_MS), 'sealed']);
  await page.goto(`${site}/chair/open-poll`);
  await sees(page, 'The rule that you chose demands hidden answers.');
  assert.deepEqual(await page.$$eval('[name=hiding]', (fields) => fields.map(({ value, checked }) => [value, checked])), [['sealed', true], ['revised', false], ['secret', false]]);
}

async function showInOtherLanguages({ pageOf }) {
  const page = await pageOf('ben', '/polls/coffee');
  for (const [language, text] of [['de', 'Diese Abstimmung ist geheim.'], ['pt', 'Esta votação é secreta.'], ['ar', 'هذا التصويت سرّي.']]) {
    await waitFor(page, 'the choice of a language', () => document.querySelector('select.language'));
    await Promise.all([page.waitForNavigation(), page.select('select.language', language)]);
    await looks(page, `secret ballot, ${language}`, text);
    await lacks(page, /trustees|\bvote\b|ballot/i);
  }
  await page.browserContext().close();
}

// The key was made for the former cluster, so no receipt shows its trustees.
async function voteAfterRestore(t, { cluster, browser, polls }) {
  const file = (name) => path.join(cluster.directory, name);
  await cluster.json(['backup', 'save', file('backup')]);
  await cluster.local('down');
  await cluster.json(['restore', file('backup'), '--out', file('new'), '--node', `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`]);
  new Node(t, file('new.log'), '--config', file('new/node1.ini'), '--bootstrap', file('new/genesis'), '--restore', file('backup')).start();
  const site = await startGateway(t, cluster, cluster.portBase + 252);
  const page = await open(await browser.createBrowserContext(), site);
  await signIn(page, site, polls.team.keyFile('ada'));
  await page.goto(`${site}/polls/fence`);
  await sees(page, 'This browser cannot prove who the trustees of this vote are.');
  for (const text of ['The poll was extended', 'key of this poll may be known']) await sees(page, text);
  await acceptTrustees(page);
  await pick(page, 'No');
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your vote is in.');
}

async function voteInFirefox(t, { site, polls }) {
  const page = await open(await launch(t, 'firefox'), site);
  await signIn(page, site, polls.team.keyFile('carla'));
  await page.goto(`${site}/polls/tea`);
  await pick(page, 'No');
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your vote is in.');
  await polls.cast('tea', { chair: 'yes', ben: 'abstain' });
  const [{ yes, no }] = (await polls.decide('tea')).questions;
  assert.deepEqual([yes[0], no[0], page.faults], ['2', '1', []]);
}

test('sealed and secret votes', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.submit('chair', 'member.rename', { name: 'Zora Founder' });
  for (const [id, name] of Object.entries(NAMES)) await team.admit(id, { name, kind: 'person' });
  for (const [id, max] of [['score', 5], ['marks', 10]]) await team.submit('chair', 'policy.put', { id, policy: { title: id, method: 'score', min: 0, max, pass: [1, 2, '>='] } });
  const site = cluster.webUrl();
  const browser = await launch(t);
  const pageOf = async (member, address) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(member));
    await page.goto(site + address);
    return page;
  };
  const world = { cluster, site, browser, pageOf, polls: new HiddenPolls(cluster, team), page: await pageOf('chair', '/') };
  await t.test('the form offers what can work', () => openByForm(world));
  await t.test('a sealed answer is neither stored nor sent in the clear', () => firstRound(world));
  await t.test('a second round shows both counts, who changed, and a void ballot', () => secondRound(world));
  for (const [hidden, ranking] of [['sealed', 'ranked'], ['sealed', 'seats'], ['secret', 'ranked'], ['secret', 'seats']]) {
    await t.test(`every method: ${hidden}, ${ranking}`, () => voteByEveryMethod(world, hidden, ranking));
  }
  await t.test('only a hidden poll loads the cryptography', () => loadOnlyWhenNeeded(world));
  await t.test('a secret ballot of Firefox', (own) => voteInFirefox(own, world));
  await t.test('a false key or receipt stops the ballot', () => refuseFalseKeys(world));
  await t.test('the ballot is in the language of the voter', () => showInOtherLanguages(world));
  await t.test('pages wait for trustees that are down', () => waitForTrustees(world));
  await t.test('a voter is asked about other trustees', () => askAboutOtherTrustees(world));
  await t.test('the rules can demand hidden answers', () => hideByRules(world));
  await t.test('a sealed vote goes on after a restore', (own) => voteAfterRestore(own, world));
});
