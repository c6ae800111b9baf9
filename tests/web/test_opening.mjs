// Whoever proposes to open a private group, or votes on that, first reads what becomes public.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Client as Agent } from '../../cluster/hive.d/client.mjs';
import { binaryDirectory, Cluster, until } from '../process/support/cluster.mjs';
import { launch, open, press, sees, signIn } from './support/browser.mjs';
import { editRule, tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const OPENS = 'All earlier names, texts and open ballots become public';
const FILE = {
  title: 'Rules',
  policies: { plain: { title: 'Majority', method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    amend: {
      may: ['rules'],
      steps: [{ name: 'vote', kind: 'vote', policy: 'plain', open_for: 86_400_000 }],
    },
  },
};

test('opening a private group', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ben', { name: 'Ben Sample', kind: 'person' });
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await team.submit('chair', 'constitution.apply', { file: FILE });
  const site = cluster.webUrl();
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('ben'));

  await t.test('the author reads it in the review', async () => {
    await page.goto(`${site}/rules`);
    await editRule(page, 'Reading and joining', 'Only members can read.', () =>
      tick(page, 'Anybody can read, also who voted how.'),
    );
    await press(page, 'Review the draft');
    await sees(page, OPENS);
    await press(page, 'Propose this change');
  });

  await t.test('voters read it on the ballot, on the command line and over MCP', async () => {
    const { id } = await until(
      'the poll',
      async () => (await cluster.json(['poll', 'list'])).items[0],
    );
    await page.goto(`${site}/polls/${id}`);
    await sees(page, OPENS);
    const { out, status } = await cluster.conclave(['vote', id, 'yes']);
    assert.deepEqual([out.replace(/\s+/g, ' ').includes(OPENS), status], [true, 2]);
    const agent = await Agent.start({
      command: path.join(binaryDirectory, 'conclave'),
      args: ['mcp', '--confirm', 'never'],
      env: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: team.keyFile('ben') },
    });
    t.after(() => agent.close());
    assert.ok(JSON.stringify(await agent.call('poll_get', { id })).includes(OPENS));
  });
});
