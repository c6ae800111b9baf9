// Tests quick questions under the template `club`, and that a takedown finds their texts.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { confirm, fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

test('any member of a club asks quick questions', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'cem', 'dee', 'eli'])
    await team.admit(id, { name: id.toUpperCase() });
  const as = (member, line) => cluster.json(line.split(' '), { key: team.keyFile(member) });
  const refuses = async (member, line, says) =>
    assert.match(
      (await cluster.conclave(line.split(' '), { key: team.keyFile(member) })).error,
      says,
    );
  const site = cluster.webUrl();
  const page = await open(await launch(t), site);
  await page.setViewport({ width: 390, height: 800 });
  await signIn(page, site, team.keyFile('cem'));
  const look = async (name) => {
    assert.deepEqual(await inspect(page), []);
    const folder = process.env.CONCLAVE_SCREENSHOTS;
    if (folder)
      await page.screenshot({ path: path.join(folder, `quick-${name}.png`), fullPage: true });
  };

  await t.test('before the constitution, they decide no proposal', async () => {
    await as('ada', 'proposal submit P --title Tea --body Tea');
    for (const asked of ['--proposal P --policy yes-or-no', '--option P --option x --policy rank'])
      await refuses('chair', `poll open p --title P --for 1h ${asked}`, /only for quick questions/);
    await as('ada', 'proposal withdraw P');
  });

  await t.test('a candidate who has left is named', async () => {
    await as(
      'chair',
      'poll open cook --title Cook --candidate dee --candidate eli --policy choose-one --for 1h',
    );
    await team.submit('chair', 'member.update', { id: 'eli', status: 'retired' });
    await page.goto(`${site}/polls/cook`);
    await sees(page, 'The candidate ELI is no longer a member.');
    await as('chair', 'poll close cook --yes');
  });

  const relay = await startMail(t, cluster);
  await subscribe(site, team, relay, 'bob');
  const file = path.join(cluster.directory, 'club.yaml');
  const out = fs.readFileSync(
    new URL('../../tools/conclave/commands/constitution/templates/club.yaml', import.meta.url),
    'utf8',
  );
  fs.writeFileSync(file, out.replace(/(board: .*initial: )\[\]/, '$1[chair, ada, bob]'));
  await cluster.json(['constitution', 'apply', file, '--yes']);

  await t.test(
    'a tie is a tie, and only the asker and the board can end the question',
    async () => {
      await page.goto(`${site}/chair/open-poll`);
      await sees(page, 'Ask a quick question');
      await fillIn(page, 'Question', 'Which day?');
      await page.click('input[value=choose-one]');
      await fillIn(page, 'Options', 'Monday\nFriday\nSunday');
      await look('form');
      await confirm(page, 'Open the vote', 'The vote opens at once.');
      await sees(page, 'Result so far');
      const id = page.url().split('/').at(-1);
      await as('ada', `vote ${id} o1`);
      await as('dee', `vote ${id} o2`);
      for (const line of [`close ${id} --yes`, `cancel ${id} --reason No`, `extend ${id} --for 1h`])
        await refuses('dee', `poll ${line}`, /not_chair/);
      await as('ada', `poll close ${id} --yes`);
      assert.equal((await as('dee', `decision show ${id}/q1`)).outcome, 'tied');
      await page.reload();
      await sees(page, 'A straw poll');
      await sees(page, '“Monday” and “Friday” are tied.');
      await look('tie');
    },
  );

  await t.test('most votes win without a quorum, and nothing comes into force', async () => {
    for (const [policy, answers, outcome, winners] of [
      ['yes-or-no', ['yes', 'no'], 'failed'],
      ['choose-one', ['a', 'b', 'c', 'b'], 'passed', ['b']],
      ['choose-several', ['a,c', 'c'], 'passed', ['c']],
      ['rank', ['b,a'], 'passed', ['b']],
    ]) {
      const options = winners ? ' --option a --option b --option c' : '';
      await as('dee', `poll open ${policy} --title Well? --policy ${policy} --for 1h${options}`);
      for (const [i, answer] of answers.entries())
        await as(['ada', 'bob', 'cem', 'dee'][i], `vote ${policy} ${answer}`);
      await as('dee', `poll close ${policy} --yes`);
      const decision = await as('dee', `decision show ${policy}/${policy}`);
      assert.deepEqual(
        [decision.outcome, decision.tally.result?.winners, decision.in_force],
        [outcome, winners, false],
      );
    }
    await page.goto(`${site}/polls/yes-or-no`);
    await sees(page, 'A straw poll');
    await look('even');
    await page.goto(site);
    await sees(page, 'Results of quick questions');
    await sees(page, 'Chosen: c');
    await as('dee', 'poll open tea --title Tea? --policy yes-or-no --for 1h');
    await as('ada', 'vote tea yes');
    await as('dee', 'poll close tea --yes');
    await sees(page, 'Straw poll, 1 to 0');
    await look('home');
    await until('the mail of the result', () =>
      relay.mails.some(({ text }) => /Tied\.[^]*A straw poll, which decides nothing/.test(text)),
    );
    await cluster.json(['export', '--out', `${file}.export`]);
    await cluster.json(['verify', '--export', `${file}.export`]);
  });

  await t.test('the reason of a sealed ballot is found only once it is opened', async () => {
    const found = async () =>
      (await as('ada', 'text find ZOE')).items.map(({ excerpt }) => excerpt);
    await as('dee', 'poll open s --title Well? --policy yes-or-no --for 1h --sealed');
    await as('bob', 'vote s yes --why Zoë!');
    assert.deepEqual(await found(), []);
    await as('dee', 'poll close s --yes');
    await until(
      'the ballots are open',
      async () => (await as('dee', 'poll show s')).state === 'closed',
    );
    assert.deepEqual(await found(), ['Zoë!']);
    const officer = await open(await page.browser().createBrowserContext(), site);
    await signIn(officer, site, team.keyFile('ada'));
    await officer.goto(`${site}/withheld`);
    for (const expected of ['Zoë!', 'No text has these words.']) {
      await fillIn(officer, 'Words that the texts contain', 'zoe');
      await press(officer, 'Find the texts');
      await sees(officer, expected);
      if (expected === 'Zoë!') await press(officer, 'Take it down for everybody');
      await sees(officer, 'No. 1');
      await officer.reload();
    }
    assert.deepEqual(await found(), ['Zoë!'], 'members still find it on the command line');
  });
});
