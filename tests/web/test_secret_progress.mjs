// While a browser makes a secret ballot, its page shows a bar that rises in the same way for all
// answers. `bench/run phone` measures the speed. CONCLAVE_SCREENSHOTS=DIR saves pictures.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, sees, signIn, waitFor } from './support/browser.mjs';
import { HiddenPolls } from './support/hidden.mjs';
import { faultsOf } from './support/looks.mjs';
import { clientModule } from './support/page_module.mjs';
import { fillBallot, openElection, watchCasting } from './support/phone.mjs';
import { Team } from './support/world.mjs';

const { embed, secretBallot } = await clientModule('hidden/secret.ts');

const VIEWS = [
  [390, 'light'],
  [320, 'dark'],
];

// Runs in the page. Once the bar is half full, holds the calculation at its next pause, until
// `resume` is called. The clock jumps ahead, so that even a fast machine pauses at every step.
function holdHalfway() {
  const now = performance.now.bind(performance);
  let aheadMs = 0;
  performance.now = () => now() + (aheadMs += 100);
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (message) {
    const post = () => postMessage.call(this, message);
    if (!globalThis.resume && document.querySelector('progress')?.position >= 0.5) {
      delete performance.now;
      globalThis.resume = post;
    } else post();
  };
}

// Taps the button twice, and returns while half of the ballot is made.
async function castHalf(page, button) {
  await button.scrollIntoView();
  await page.evaluate(holdHalfway);
  await button.evaluate((element) => {
    element.click();
    element.click();
  });
  await waitFor(page, 'half of the ballot', () => globalThis.resume);
}

function assertRises(values) {
  assert.ok(values.length > 10, String(values));
  assert.ok(
    values.every((value, at) => at === 0 || value > values[at - 1]),
    String(values),
  );
  assert.equal(values.at(-1), 1);
}

async function showProgress({ polls, pageOf }, id) {
  const page = await pageOf('ada', id);
  const button = await fillBallot(page, ['Chen', 'Hana', 'Emil']);
  await page.evaluate(watchCasting);
  await castHalf(page, button);
  const bar = await page.$('::-p-aria(Your answer is being locked. Keep this page open.)');
  assert.equal(await bar.evaluate((element) => element.tagName), 'PROGRESS');
  assert.ok(await bar.isIntersectingViewport());
  assert.doesNotMatch(await page.$eval('.ballot', (ballot) => ballot.innerHTML), /chen/i);
  assert.deepEqual(await faultsOf(page, `progress, ${id}`, VIEWS), []);
  await page.evaluate(() => globalThis.resume());
  await sees(page, 'Your vote is in.');
  assertRises((await page.evaluate(() => globalThis.watched)).values);
  assert.equal(await page.$('progress'), null);
  assert.equal((await polls.get(`polls/${id}`)).ballots, '1');
}

async function failHalfway({ polls, pageOf }) {
  const page = await pageOf('ben', 'approval');
  await castHalf(page, await fillBallot(page, ['Gus']));
  await page.evaluate(() => {
    crypto.getRandomValues = () => {
      delete crypto.getRandomValues;
      throw new Error('There are no random numbers.');
    };
    globalThis.resume();
  });
  await sees(page, 'Your vote was not sent.');
  await sees(page, 'There are no random numbers.');
  assert.equal(await page.$('progress'), null);
  assert.equal(await polls.get('polls/approval/ballots/ben'), null);

  const button = await fillBallot(page, []); // the form has kept the answer
  await page.evaluate(watchCasting);
  await button.click();
  await sees(page, 'Your vote is in.');
  const { values } = await page.evaluate(() => globalThis.watched);
  assert.equal(values[0], 0);
  assertRises(values);
}

async function compareAnswers({ polls }, id) {
  const { terms } = await polls.ready(id);
  const progressOf = async (a) => {
    const values = [];
    await secretBallot(terms, 'ada', [{ q: 'q', a }], (value) => values.push(value));
    return values;
  };
  const ofAbstention = await progressOf('abstain');
  assertRises(ofAbstention);
  assert.deepEqual(await progressOf(['jun']), ofAbstention);
  assert.deepEqual(await progressOf(['chen', 'hana', 'emil']), ofAbstention);
}

test('a long search for the point of a ranking counts no further steps', async () => {
  const counts = [];
  await embed([0, 3, 5, 6, 2], async (steps) => counts.push(steps)); // found by trying
  assert.deepEqual(counts, [...Array(64).fill(1), ...Array(64).fill(0)]);
});

test('the progress of a secret ballot', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'ben']) await team.admit(id, { kind: 'person' });
  const polls = new HiddenPolls(cluster, team);
  const browser = await launch(t);
  const pageOf = async (member, id) => {
    const page = await open(await browser.createBrowserContext(), polls.site, { width: 390 });
    await signIn(page, polls.site, team.keyFile(member));
    await page.goto(`${polls.site}/polls/${id}`);
    return page;
  };
  const world = { polls, pageOf };
  for (const method of ['approval', 'stv']) {
    await openElection(polls, method, method);
    await t.test(`${method}: the bar rises, and two taps cast one ballot`, () =>
      showProgress(world, method),
    );
    await t.test(`${method}: all answers have the same steps`, () => compareAnswers(world, method));
  }
  await t.test('a failure removes the bar, and says why', () => failHalfway(world));
});
