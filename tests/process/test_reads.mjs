// Tests that a cluster is private from its start, and that no file and no restore opens it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from './support/cluster.mjs';

const OPENS = /All earlier names, texts and open ballots become public/;
const said = ({ out, error }) => `${out}${error}`.replace(/\s+/g, ' ');

test('a cluster from init is private, and stays so', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const file = (name) => path.join(cluster.directory, name);
  const reads = async () => (await cluster.json(['cluster', 'show'])).reads;
  // Make the files again, without the option with which cluster/local makes them public.
  await cluster.local('wipe', '--yes');
  const nodes = [1, 2, 3].flatMap((n) => [
    '--node',
    `${n}=127.0.0.1:${cluster.portBase + n},${cluster.endpoint(n)}`,
  ]);
  await cluster.json([
    'init',
    '--name',
    'own',
    '--chair',
    'chair',
    '--out',
    cluster.data,
    ...nodes,
  ]);
  fs.writeFileSync(path.join(cluster.data, 'port'), `${cluster.portBase}\n`);
  fs.writeFileSync(path.join(cluster.data, 'nodes'), '3\n');
  await cluster.local('up');

  await t.test('a visitor reads nothing, while trustees and health checks work', async () => {
    const visit = await cluster.conclave(['member', 'list'], { key: file('no.key') });
    assert.notEqual(visit.status, 0);
    assert.equal(await reads(), 'members');
    assert.equal((await cluster.json(['trustee', 'list'])).need, '2');
    for (const route of ['readyz', 'metrics'])
      assert.equal((await fetch(`http://${cluster.httpAddress(1)}/${route}`)).status, 200);
  });

  await t.test('a backup from its public time is not restored beside a later one', async () => {
    await cluster.json(['cluster', 'set', '--reads', 'public', '--yes']);
    await cluster.json(['backup', 'save', '--incremental', file('parts')]);
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    await cluster.json(['backup', 'save', '--incremental', file('parts')]);
    const restore = (backup) => ['restore', file(backup), '--out', file('new'), ...nodes];
    const refused = await cluster.conclave(restore('parts/000001.backup'));
    assert.match(said(refused), /nothing was restored.*000002.backup makes it private/);
    assert.equal(fs.existsSync(file('new')), false);
    await cluster.json(restore('parts'));
  });

  const keys = {};
  for (const id of ['ada', 'bob']) keys[id] = await cluster.admit(id, '--kind', 'person');
  await cluster.json(['constitution', 'new', file('club.yaml'), '--template', 'club']);
  const club = fs
    .readFileSync(file('club.yaml'), 'utf8')
    .replace('initial: []', 'initial: [chair, ada, bob]')
    .replace(/at: \d{4}-/, `at: ${new Date().getFullYear() + 1}-`);
  const send = (verb, text) => {
    fs.writeFileSync(file('rules.yaml'), text);
    return cluster.conclave(['constitution', verb, file('rules.yaml'), '--yes']);
  };

  await t.test('a saved template with `reads: public` is refused', async () => {
    assert.match(said(await send('apply', `${club}reads: public\n`)), /remove `reads: public`/);
    assert.equal((await send('apply', club)).status, 0);
    assert.equal(await reads(), 'members');
  });

  await t.test('the author and the voters of an opening read what becomes public', async () => {
    const renamed = club.replace('title: Rules of the club', 'title: Other');
    assert.match(
      said(await send('propose', `${renamed}reads: public\n`)),
      /amend that key and nothing/,
    );
    const proposed = await send('propose', `${club}reads: public\n`);
    assert.equal(proposed.status, 0, proposed.error);
    assert.match(said(proposed), OPENS);
    const shown = await cluster.conclave(['proposal', 'show', 'amendment-1'], { key: keys.ada });
    assert.match(said(shown), OPENS);
  });
});
