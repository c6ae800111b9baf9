// Members vote in Chromium and Firefox by keyboard, on one cluster. Their browsers stay open while the leader and the web gateway are killed, and
// while they change their votes in other windows. At the end, the tally must be the one that was counted by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, shows, signIn } from './support/browser.mjs';

const TABS_MAX = 80;

// Returns the text and the labels of the element that has the focus.
const focused = (page) => page.evaluate(() => {
  const { activeElement } = document;
  if (activeElement === document.body) return '';
  return `${activeElement.textContent}${[...activeElement.labels ?? []].map((label) => label.innerText.split('\n')[0]).join(' ')}`.trim();
});

// Presses Tab until the element with this text has the focus.
async function tabTo(page, text) {
  for (let i = 0; i < TABS_MAX; i++) {
    await page.keyboard.press('Tab');
    if ((await focused(page)).match(text)) return;
  }
  assert.fail(`the Tab key does not reach "${text}" on ${page.url()}`);
}

async function press(page, text) {
  await tabTo(page, text);
  await page.keyboard.press('Enter');
}

// Chooses an answer. The Tab key reaches one of the answers, and the arrow keys the others.
async function choose(page, answer) {
  await tabTo(page, /^(Yes|No|Abstain)$/);
  await page.keyboard.press(' ');
  while (await focused(page) !== answer) await page.keyboard.press('ArrowRight');
}

// Returns the receipts that a browser keeps, the newest first.
const receiptsIn = (page) => page.evaluate(() => new Promise((resolve, reject) => {
  const opening = indexedDB.open('conclave-receipts');
  opening.onerror = reject;
  opening.onsuccess = () => {
    const request = opening.result.transaction('receipts').objectStore('receipts').getAll();
    request.onsuccess = () => {
      opening.result.close();
      resolve(request.result.sort((a, b) => b.time - a.time));
    };
  };
}));

// Signs in, and votes yes, starting at the first page.
async function vote(t, name, cluster, keyFile) {
  const browser = await launch(t, name);
  const page = await open(browser, cluster.webUrl());
  await signIn(page, cluster.webUrl(), keyFile);
  await page.goto(cluster.webUrl());
  await shows(page, 'Read and vote');
  await press(page, 'Read and vote');
  await shows(page, 'Add a reason'); // wait for the whole page, or the Tab key would leave it
  await choose(page, 'Yes');
  await press(page, 'Add a reason');
  await tabTo(page, 'Your reason');
  await page.keyboard.type('It keeps <b>me</b> awake.');
  await press(page, 'Cast my vote: Yes');
  await shows(page, 'Your vote is in.');
  await shows(page, 'Your receipt proves');
  return { browser, page };
}

// Changes a vote. The leader is killed before the ballot is sent.
async function changeWithoutLeader(page, cluster) {
  await press(page, 'Change my vote');
  await choose(page, 'No');
  await cluster.local('kill', String(await cluster.leader()));
  await press(page, 'Cast my vote: No');
  await shows(page, 'Your vote is in.');
  await cluster.local('up');
}

// Changes a vote. The gateway is killed before the ballot is sent, and the window is closed before the gateway runs again.
// In between, the page gets the answer of a gateway that has noticed a fork.
async function changeWithoutGateway({ browser, page }, cluster) {
  await press(page, 'Change my vote');
  await choose(page, 'No');
  process.kill(Number(fs.readFileSync(path.join(cluster.data, 'web.pid'), 'utf8')), 'SIGKILL');
  await press(page, 'Cast my vote: No');
  await shows(page, 'Your ballot is not confirmed yet');
  await page.evaluate(() => { window.fetch = async () => Response.json({ code: 'fork' }, { status: 500 }); });
  await shows(page, 'lost or changed their history');
  await page.close();
  await cluster.local('up');
  const next = await open(browser, `${cluster.webUrl()}/polls/tea`);
  await shows(next, 'Your vote is in.');
  return next;
}

// Checks that the page and `conclave verify` accept the receipt, and that both refuse it if a byte is changed.
async function checkReceipt(page, cluster, keyFile) {
  await shows(page, 'Your receipt proves');
  await press(page, 'Check it');
  await shows(page, 'Proven.');
  await shows(page, 'The ballot was signed with the key in this browser.');
  const [{ text }] = await receiptsIn(page);
  const file = path.join(cluster.directory, 'receipt.tlog-proof');
  const verify = async (contents) => {
    fs.writeFileSync(file, contents);
    return (await cluster.conclave(['verify', file, '--public-key', keyFile])).status;
  };
  const changed = text.replace(/\n([^\n]{10})(.)/, (_, before, byte) => `\n${before}${byte === 'A' ? 'B' : 'A'}`);
  assert.deepEqual([await verify(text), await verify(changed)], [0, 1]);
  await page.$eval('#receipt-text', (field, value) => {
    field.value = value;
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }, changed);
  await press(page, 'Check the text');
  await shows(page, 'Not proven:');
}

// Presses the button with this name for screen readers.
async function pressNamed(page, name) {
  await (await page.waitForSelector(`aria/${name}`)).focus();
  await page.keyboard.press('Enter');
}

async function send(page) {
  await press(page, 'Review my ballot');
  await press(page, 'Cast my vote');
  await shows(page, 'Your vote is in.');
}

// Ranks options, moves one, and lets two share a place. Then changes the ranking, starting from the first ballot.
async function rank(page, cluster) {
  const file = path.join(cluster.directory, 'mascot.json');
  const options = [['fox', 'A fox'], ['owl', 'An owl'], ['cat', 'A cat']].map(([id, title]) => ({ id, title }));
  fs.writeFileSync(file, JSON.stringify({ title: 'Mascot', open_for_ms: 3_600_000, questions: [{ id: 'animal', title: 'Which animal?', policy: 'ranked', options }] }));
  await cluster.json(['poll', 'open', 'mascot', '--file', file]);
  const ballot = async () => (await cluster.json(['ballot', 'show', 'mascot', 'ada'])).answers[0].a;

  await page.goto(`${cluster.webUrl()}/polls/mascot`);
  await shows(page, 'Tap them in the order you prefer.');
  await press(page, 'Choose an answer');
  await shows(page, 'Please choose an answer.');
  for (const name of ['A fox', 'An owl', 'A cat']) await pressNamed(page, `${name}[role="button"]`);
  await press(page, 'Change the order');
  await pressNamed(page, 'Up: A cat');
  await shows(page, 'A cat is your choice number 2.');
  await page.keyboard.press('Enter'); // the button moved, and still has the focus
  await shows(page, 'A cat is your choice number 1.');
  await pressNamed(page, 'Equal to the one above: An owl');
  await shows(page, 'An owl is your choice number 2.');
  assert.doesNotMatch(await page.evaluate(() => document.body.innerText), /Please choose/);
  await send(page);
  assert.deepEqual(await ballot(), ['cat', ['fox', 'owl']]);

  await shows(page, 'Change my vote');
  await press(page, 'Change my vote');
  await press(page, 'Change the order');
  await pressNamed(page, 'Up: An owl');
  await pressNamed(page, 'Down: A cat');
  await send(page);
  assert.deepEqual(await ballot(), ['owl', 'cat', 'fox']);
}

test('members vote in two browsers', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const [ada, ben] = [await cluster.admit('ada'), await cluster.admit('ben')];
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'tea,title=Shall there be tea?']);
  const [chromium, firefox] = await Promise.all([vote(t, 'chrome', cluster, ada), vote(t, 'firefox', cluster, ben)]);

  const other = await open(chromium.browser, `${cluster.webUrl()}/polls/tea`);
  await changeWithoutLeader(chromium.page, cluster);
  await shows(other, 'replaced your 1 earlier ballot');
  const page = await changeWithoutGateway(firefox, cluster);

  // ada changes her vote in her other window, which now gets events from the new gateway.
  await press(other, 'Change my vote');
  await choose(other, 'Abstain');
  await press(other, 'Cast my vote: Abstain');
  await shows(other, 'Your vote is in.');
  await shows(chromium.page, 'replaced your 2 earlier ballots');

  // The ballots of ada were yes, no and abstain, and those of ben yes and no. The chair did not vote.
  const { questions: [tally] } = await cluster.json(['tally', 'tea']);
  assert.deepEqual([tally.yes, tally.no, tally.abstain], [['0', '0'], ['1', '1'], ['1', '1']]);
  await press(page, 'See the votes so far');
  await shows(page, '0 yes, 1 no, 1 abstained');
  await press(chromium.page, 'See the votes so far');
  await Promise.all([checkReceipt(other, cluster, ada), shows(chromium.page, '0 yes, 1 no, 1 abstained')]);
  await rank(other, cluster);
  assert.deepEqual([chromium.page.faults, other.faults, page.faults], [[], [], []]);
});
