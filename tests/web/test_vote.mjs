// Members vote in Chromium and Firefox by keyboard, on one cluster. Their browsers stay open while the leader and the web gateway are killed, and
// while they change their votes in other windows. At the end, the tally must be the one that was counted by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, shows, signIn } from './support/browser.mjs';

const MOST_TABS = 80;

// Returns the text and the labels of the element that has the focus.
const focused = (page) => page.evaluate(() => {
  const { activeElement } = document;
  if (activeElement === document.body) return '';
  return `${activeElement.textContent}${[...activeElement.labels ?? []].map((label) => label.textContent).join(' ')}`.trim();
});

// Presses Tab until the element with this text has the focus.
async function tabTo(page, text) {
  for (let i = 0; i < MOST_TABS; i++) {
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
  await shows(page, 'Your vote is missing');
  await press(page, 'Vote: Tea');
  await shows(page, 'Your reason'); // wait for the whole page, or the Tab key would leave it
  await choose(page, 'Yes');
  await tabTo(page, 'Your reason');
  await page.keyboard.type('It keeps <b>me</b> awake.');
  await press(page, 'Continue');
  await shows(page, 'This is what you sign');
  await press(page, 'Sign and send');
  await shows(page, 'Your vote is counted.');
  await shows(page, 'Your receipt proves');
  return { browser, page };
}

// Changes a vote. The leader is killed before the ballot is sent.
async function changeWithoutLeader(page, cluster) {
  await press(page, 'Change my vote');
  await choose(page, 'No');
  await press(page, 'Continue');
  await cluster.local('kill', String(await cluster.leader()));
  await press(page, 'Sign and send');
  await shows(page, 'Your vote is counted.');
  await cluster.local('up');
}

// Changes a vote. The gateway is killed before the ballot is sent, and the window is closed before the gateway runs again.
// In between, the page gets the answer of a gateway that has noticed a fork.
async function changeWithoutGateway({ browser, page }, cluster) {
  await press(page, 'Change my vote');
  await choose(page, 'No');
  await press(page, 'Continue');
  process.kill(Number(fs.readFileSync(path.join(cluster.data, 'web.pid'), 'utf8')), 'SIGKILL');
  await press(page, 'Sign and send');
  await shows(page, 'has not confirmed your ballot yet');
  await page.evaluate(() => { window.fetch = async () => Response.json({ code: 'fork' }, { status: 500 }); });
  await shows(page, 'lost or changed its history');
  await page.close();
  await cluster.local('up');
  const next = await open(browser, `${cluster.webUrl()}/polls/tea`);
  await shows(next, 'Your vote is counted.');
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
  await press(page, 'Continue');
  await press(page, 'Sign and send');
  await shows(page, 'Your vote is counted.');
}

// Ranks options by buttons and the arrow keys. Then changes the ranking by dragging, starting from the first ballot.
async function rank(page, cluster) {
  const file = path.join(cluster.directory, 'mascot.json');
  const options = [['fox', 'A fox'], ['owl', 'An owl'], ['cat', 'A cat']].map(([id, title]) => ({ id, title }));
  fs.writeFileSync(file, JSON.stringify({ title: 'Mascot', open_for_ms: 3_600_000, questions: [{ id: 'animal', title: 'Which animal?', policy: 'ranked', options }] }));
  await cluster.json(['poll', 'open', 'mascot', '--file', file]);
  const ballot = async () => (await cluster.json(['ballot', 'show', 'mascot', 'ada'])).answers[0].a;

  await page.goto(`${cluster.webUrl()}/polls/mascot`);
  await shows(page, 'Nothing is ranked yet');
  await press(page, 'Continue');
  await shows(page, 'Please choose an answer.');
  await pressNamed(page, 'Rank 1st: A fox');
  await pressNamed(page, 'Rank 2nd: An owl');
  await pressNamed(page, 'Rank 3rd: A cat');
  await (await page.waitForSelector('aria/Up: A cat')).focus();
  await page.keyboard.press('ArrowUp');
  await shows(page, 'You send: 1. A fox, 2. A cat, 3. An owl');
  await page.keyboard.press('ArrowUp'); // the button moved, and still has the focus
  await pressNamed(page, 'Equal to the one above: An owl');
  await shows(page, 'You send: 1. A cat, 2. A fox and An owl equal');
  assert.doesNotMatch(await page.evaluate(() => document.body.innerText), /Please choose/);
  await send(page);
  assert.deepEqual(await ballot(), ['cat', ['fox', 'owl']]);

  await shows(page, 'Change my vote');
  await press(page, 'Change my vote');
  const owl = await page.waitForSelector('[data-option=owl] .handle');
  await owl.scrollIntoView();
  const handle = await owl.clickablePoint();
  await page.mouse.move(handle.x, handle.y);
  await page.mouse.down();
  const cat = await (await page.$('[data-option=cat]')).boundingBox();
  await page.mouse.move(handle.x, cat.y + cat.height / 4);
  await page.mouse.up();
  await shows(page, 'You send: 1. An owl, 2. A cat, 3. A fox');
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
  await shows(other, 'your 2nd ballot');
  const page = await changeWithoutGateway(firefox, cluster);

  // ada changes her vote in her other window, which now gets events from the new gateway.
  await press(other, 'Change my vote');
  await choose(other, 'Abstain');
  await press(other, 'Continue');
  await press(other, 'Sign and send');
  await shows(other, 'Your vote is counted.');
  await shows(chromium.page, 'your 3rd ballot');

  // The ballots of ada were yes, no and abstain, and those of ben yes and no. The chair did not vote.
  const { questions: [tally] } = await cluster.json(['tally', 'tea']);
  assert.deepEqual([tally.yes, tally.no, tally.abstain], [['0', '0'], ['1', '1'], ['1', '1']]);
  await shows(page, '0 yes, 1 no, 1 abstained');
  await Promise.all([checkReceipt(other, cluster, ada), shows(chromium.page, '0 yes, 1 no, 1 abstained')]);
  await rank(other, cluster);
  assert.deepEqual([chromium.page.faults, other.faults, page.faults], [[], [], []]);
});
