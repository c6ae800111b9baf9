// A member joins and votes in WebKit. Each vote loads the page anew, so the key comes from the
// browser's storage. WebKitGTK has neither Apple's cryptography nor its passkeys.
import assert from 'node:assert/strict';
import test from 'node:test';
import { HiddenPolls } from './support/hidden.mjs';
import { invite, startGroup } from './support/people.mjs';
import { WebKit } from './support/webkit.mjs';

const NAME = 'Søren Eksempel';
const TIE = { chair: 'yes', ben: 'yes', carla: 'no', dan: 'no' }; // the browser's ballot decides

async function join({ browser, chair, site, named }) {
  await browser.goto(await invite(chair, site, NAME));
  await browser.sees('Ada Lind invited you');
  await browser.screenshot('invitation');
  assert.equal((await named(NAME))[0].joined, false);
  await browser.click(`Join as ${NAME}`);
  await browser.click('Go on without a way back');
  await browser.click('I accept that I may be locked out');
  await browser.sees(`, ${NAME}.`);
  assert.equal((await named(NAME))[0].joined, true);
}

async function vote({ browser, site }, poll, answer) {
  await browser.goto(`${site}/polls/${poll}`);
  await browser.click(answer);
  await browser.screenshot(`${poll}-ballot`);
  await browser.click(`Cast my vote: ${answer}`);
  await browser.sees('Your vote is in.');
  await browser.sees('Your receipt proves');
}

async function voteOpenly(group) {
  const { polls, named } = group;
  await polls.open('open', 'A new roof?');
  await vote(group, 'open', 'Yes');
  const [{ id }] = await named(NAME);
  assert.equal((await polls.get(`polls/open/ballots/${id}`)).answers[0].a, 'yes');
}

async function breakTie(group, hidden, answer, expected) {
  const { browser, polls } = group;
  await polls.open(hidden, 'Shall we buy a new mower?', { hidden });
  await polls.cast(hidden, TIE);
  await vote(group, hidden, answer);
  const [{ yes, no }] = (await polls.decide(hidden)).questions;
  assert.equal(`${yes[0]} yes, ${no[0]} no`, expected);
  await browser.click('See the result'); // this link appears by a live update
  await browser.sees(expected);
  await browser.screenshot(`${hidden}-result`);
}

test('a member uses WebKit', async (t) => {
  const browser = await WebKit.launch(t);
  t.diagnostic(`WebKitGTK ${browser.version}`);
  const started = await startGroup(t, 'chrome', { trustees: true });
  const group = { ...started, browser, polls: new HiddenPolls(started.cluster, started.team) };
  for (const id of ['ben', 'carla', 'dan']) await group.team.admit(id);

  await t.test('joins by a link', () => join(group));
  await t.test('casts an open ballot', () => voteOpenly(group));
  await t.test('casts a sealed ballot', () => breakTie(group, 'sealed', 'No', '2 yes, 3 no'));
  await t.test('casts a secret ballot', () => breakTie(group, 'secret', 'Yes', '3 yes, 2 no'));
});
