// A group without trustees votes under `hidden: secret-if-possible`. Every front end says why the ballot is public.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { inspect, launch, open, sees, signIn } from './support/browser.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const WHY = 'Answers are public, because this vote opened before the group had trustees';
const inOneLine = (text) => text.replace(/\s+/g, ' ');

test('a ballot says why it is not yet secret', { timeout: 120_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { kind: 'person' });
  const key = team.keyFile('ada');
  const site = cluster.webUrl();
  const relay = await startMail(t, cluster);
  await subscribe(site, team, relay, 'ada');
  const policy = { method: 'yesno', pass: [1, 2, '>'], hidden: 'secret-if-possible' };
  await team.submit('chair', 'policy.put', { id: 'maybe', policy });
  const questions = [{ id: 'q', title: 'Is Ben our treasurer?', policy: 'maybe' }];
  await team.submit('chair', 'poll.open', {
    id: 'p',
    title: 'Treasurer',
    open_for_ms: 86_400_000,
    questions,
  });

  await until('the mail', () => relay.mails.some(({ text }) => inOneLine(text).includes(WHY)));
  const page = await open(await launch(t), site);
  await page.setViewport({ width: 390, height: 800 });
  await signIn(page, site, key);
  await page.goto(`${site}/polls/p`);
  await sees(page, WHY);
  assert.deepEqual(await inspect(page), []);
  const folder = process.env.CONCLAVE_SCREENSHOTS;
  if (folder)
    await page.screenshot({ path: path.join(folder, 'not-yet-secret.png'), fullPage: true });
  assert.match(
    JSON.stringify(await askAgent(cluster, key, [call('poll_get', { id: 'p' })])),
    new RegExp(WHY),
  );
  for (const words of [
    ['poll', 'show', 'p'],
    ['vote', 'p', 'yes', '--yes'],
  ])
    assert.match(inOneLine((await cluster.conclave(words, { key })).out), new RegExp(WHY));
});
