// Tests what browsers, a gateway that keeps running, and both client packages make of a log that has
// lost its end: by a rollback of the disk, and by restores from a backup.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import test from 'node:test';
import { Cluster, sourceDirectory, until } from '../process/support/cluster.mjs';
import { Node } from '../process/support/node.mjs';
import { choose, fieldOf, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { spawnGateway } from './support/gateway.mjs';
import { faultsOf, settled } from './support/looks.mjs';
import { makeReceipt, newKey } from './support/made_receipt.mjs';
import { clientModule } from './support/page_module.mjs';
import { textOf } from './support/people.mjs';
import { Team } from './support/world.mjs';

const { Conclave, Key } = await clientModule('index.ts');

const teamOf = (t, cluster) => {
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  return team;
};

const openPoll = (team, title, policy = 'simple-majority') =>
  team.submit('chair', 'poll.open', {
    id: title.toLowerCase(),
    title,
    open_for_ms: 3_600_000,
    questions: [{ id: 'q', title: 'Shall we?', policy }],
  });

const visit = (page, address) => page.goto(new URL(address, page.url()).href);

async function vote(page, poll, answer, isChange = false) {
  await visit(page, `/polls/${poll}`);
  if (isChange) await press(page, 'Change my vote');
  await (await fieldOf(page, answer)).evaluate((field) => field.click());
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your vote is in.');
  await sees(page, 'Download my receipt');
}

async function looks(page, name, ...texts) {
  for (const text of texts) await sees(page, text);
  await settled(page);
  const views = process.env.CONCLAVE_SCREENSHOTS ? undefined : [[320]];
  assert.deepEqual(await faultsOf(page, `restore ${name}`, views), []);
}

const storedReceipts = (page) =>
  page.evaluate(async () => {
    const result = (request) =>
      new Promise((resolve) => {
        request.onsuccess = () => resolve(request.result);
      });
    const database = await result(indexedDB.open('conclave-receipts'));
    return result(database.transaction('receipts').objectStore('receipts').getAll());
  });

const storedClose = (page, poll) =>
  until(
    `the browser has the close of ${poll}`,
    async () => (await storedReceipts(page)).find((each) => each.poll === poll && each.outcomes),
    60_000,
  );

// Returns a function that runs a statement in one Python process, and returns its Problem or {}.
function startPython(t) {
  const program = `
import json, sys
from conclave import *
for line in sys.stdin:
    try:
        exec(line)
        print("{}", flush=True)
    except Problem as problem:
        print(json.dumps(vars(problem)), flush=True)`;
  const child = spawn('/usr/bin/python3', ['-B', '-c', program], {
    env: { PYTHONPATH: path.join(sourceDirectory, 'tools/clients/python/src') },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  t.after(() => child.kill());
  const lines = readline.createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (statement) => {
    child.stdin.write(`${statement}\n`);
    return JSON.parse((await lines.next()).value);
  };
}

test('a log that has lost its end', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  let team = teamOf(t, cluster);
  const startSite = () =>
    spawnGateway(
      t,
      cluster,
      cluster.portBase + 252,
      '--state-dir',
      file('gateway'),
      '--key',
      team.keyFile('chair'),
    );
  const { site, child: gateway } = await startSite();
  const deadSite = `http://127.0.0.1:${cluster.portBase + 253}`;
  const hello = async () => (await fetch(`${site}/api/v1`)).json();
  const browser = await launch(t);
  async function admit(id) {
    await team.admit(id);
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(id));
    return page;
  }
  async function restore(name) {
    const address = `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`;
    await cluster.json(['restore', file('backup'), '--out', file(name), '--node', address]);
    team = teamOf(t, cluster);
    return new Node(t, file(`${name}.log`), '--config', file(`${name}/node1.ini`)).start(
      '--bootstrap',
      file(`${name}/genesis`),
      '--restore',
      file('backup'),
    );
  }

  const ada = await admit('ada');
  for (const title of ['Budget', 'Fence', 'Roof']) await openPoll(team, title);
  await vote(ada, 'fence', 'Yes');
  await vote(ada, 'roof', 'No');
  await cluster.json(['backup', 'save', file('backup')]);

  // All of this is lost.
  const policy = {
    title: 'Quick',
    method: 'yesno',
    pass: [1, 2, '>'],
    revote: 'final',
    early_close: { min_open_ms: 0 },
  };
  await team.submit('chair', 'policy.put', { id: 'quick', policy });
  await openPoll(team, 'Pond', 'quick');
  await team.submit('chair', 'ballot.cast', { poll: 'pond', answers: [{ q: 'q', a: 'yes' }] });
  await vote(ada, 'pond', 'Yes');
  const closing = await storedClose(ada, 'pond');
  await visit(ada, `/verify?receipt=${closing.id}`);
  await sees(ada, 'Proven.');
  await team.submit('chair', 'poll.close', { id: 'roof' });
  await visit(ada, '/');
  await storedClose(ada, 'roof');
  await vote(ada, 'fence', 'No', true);
  await vote(ada, 'budget', 'No');
  const ben = await admit('ben');
  const ballots = (await storedReceipts(ada)).filter(({ outcomes }) => !outcomes);
  const [kept, lost] = ['roof', 'budget'].map((id) => ballots.find(({ poll }) => poll === id));

  const { cluster: formerId } = await hello();
  const connect = (...more) => Conclave.connect([site, ...more]);
  const [reader, follower] = [await connect(), await connect()];
  const { index } = await reader.get('cluster');
  const following = { after: index, types: ['task.added'] };
  const waiting = follower
    .events(following)
    .next()
    .catch((problem) => problem);
  const spread = await connect(deadSite);
  const python = startPython(t);
  await python(`a, b, c = map(Conclave, ["${site}", "${site}", ["${site}", "${deadSite}"]])`);
  const pythonWaiting = python(`next(a.events(${index}, "task.added"))`);

  await cluster.local('down');
  let node = await restore('second');

  await t.test('programs are told the period and the new id, and keep the old one', async () => {
    const problems = [
      await waiting,
      await reader.get('polls').catch((problem) => problem),
      await spread
        .events(following)
        .next()
        .catch((problem) => problem),
      await pythonWaiting,
      await python('b.get("polls")'),
      await python('next(c.events())'),
    ];
    const { cluster: id, restored } = await hello();
    assert.ok(kept.time <= restored.lost_from && restored.lost_from < lost.time);
    const end = new Date(Number(restored.lost_from)).toISOString().slice(0, 19);
    for (const { code, message, restored: told } of problems) {
      assert.equal(code, 'wrong_cluster', message);
      assert.deepEqual([told.cluster, told.lost_from], [id, restored.lost_from]);
      assert.match(message, new RegExp(`restored from a backup.* from ${end}.* new id ${id}`));
    }
    assert.deepEqual([reader.cluster, follower.cluster], [formerId, formerId]);
  });

  await t.test('programs hold receipts against the present log', async () => {
    const chair = await Conclave.connect(
      site,
      await Key.parse(fs.readFileSync(team.keyFile('chair'), 'utf8')),
    );
    const inPython = ({ text }) =>
      python(`Conclave("${site}").check_receipt(${JSON.stringify(text)})`);
    assert.equal((await chair.checkReceipt(kept.text)).cluster, formerId);
    assert.deepEqual(await inPython(kept), {});
    // The ballot's place lies beyond the end at first, and then has another command.
    for (let last = 0; last <= Number(lost.index);) {
      await assert.rejects(chair.checkReceipt(lost.text), { code: 'not_in_log' });
      assert.equal((await inPython(lost)).code, 'not_in_log');
      last = Number((await chair.vote('budget', 'yes')).index);
    }
  });

  await t.test('tabs that stayed open are told', async () => {
    await looks(ada, 'poll', 'Your ballot on Budget was lost. Please cast it again.', 'backup');
    await sees(ben, 'and this device was added later.');
  });

  await t.test('Home lists all losses', async () => {
    await visit(ada, '/');
    await looks(
      ada,
      'home',
      'Our records were restored from a backup.',
      'Your ballot on Budget was lost. Please cast it again.',
      'Your ballot on Fence was lost. Your earlier ballot counts again.',
      'Your ballot on Pond was lost. The vote itself was lost too.',
      'Pond had already ended',
      'Adopted, 2 to 0',
      'Roof had already ended',
      'Not adopted, 0 to 1',
    );
    assert.doesNotMatch(await textOf(ada), /ballot on Roof/);
    await visit(ada, '/polls/pond');
    await sees(ada, 'The vote itself was lost too.');
    fs.writeFileSync(file('close.tlog-proof'), closing.text);
    const proof = await cluster.json([
      'verify',
      file('close.tlog-proof'),
      '--offline',
      '--cluster',
      formerId,
    ]);
    assert.match(JSON.stringify(proof), /"closing".*"pond"/);
  });

  await t.test('"Check a receipt" says no more than is true', async () => {
    await visit(ada, `/verify?receipt=${kept.id}`);
    await sees(ada, 'Proven. The record has the ballot');
    await visit(ada, `/verify?receipt=${closing.id}`);
    await sees(ada, 'Missing from the record. The receipt shows that pond was due to close.');
    await visit(ada, `/verify?receipt=${lost.id}`);
    await looks(ada, 'receipt', 'Missing from the record.');
    await ada.setOfflineMode(true);
    await ada.$$eval('.list button', (buttons) => buttons.at(-1).click());
    await sees(ada, 'Whether the record still has it could not be checked.');
    assert.doesNotMatch(await textOf(ada), /The record has the/);
    await ada.setOfflineMode(false);
  });

  await t.test(
    'the browser keeps an anchor, past which the first node proves nothing',
    async () => {
      const anchor = await ada.evaluate((id) => localStorage[`conclave-anchor ${id}`], formerId);
      assert.equal(JSON.parse(anchor), lost.text);
      const [author, old] = [newKey(), newKey()];
      const [honest, forged] = [1, 2].map(() =>
        makeReceipt({ author, old, next: [newKey(), newKey()] }),
      );
      const name = `conclave-anchor ${/^conclave\/(.*)/m.exec(honest)[1]}`;
      await ada.evaluate((...item) => localStorage.setItem(...item), name, JSON.stringify(honest));
      for (const [text, verdict] of [
        [honest, 'It is from another group.'],
        [forged, 'Not proven:'],
      ]) {
        await choose(ada, 'Or its text', text);
        await press(ada, 'Check the text');
        await sees(ada, verdict);
      }
    },
  );

  await t.test('the notes end when the member has acted, on any device', async () => {
    await vote(ada, 'budget', 'No');
    await team.submit('ada', 'ballot.cast', { poll: 'fence', answers: [{ q: 'q', a: 'no' }] });
    await visit(ada, '/');
    for (const count of [3, 2, 1]) {
      await waitFor(
        ada,
        `${count} notes`,
        (n) => document.querySelectorAll('div.note.warn').length === n,
        count,
      );
      await press(ada, 'Got it');
    }
    await press(ada, 'Our records were restored from a backup.');
    await press(ada, 'Mark all as read');
    await waitFor(ada, 'no unread notice', () => !document.body.innerText.includes('Unread'));
    await visit(ada, '/');
    await sees(ada, 'Nothing needs you at the moment.');
  });

  await t.test('the result of a repeated vote shows the earlier one', async () => {
    await team.submit('chair', 'poll.close', { id: 'roof' });
    await visit(ada, '/decisions/roof/q');
    await looks(ada, 'decision', 'Roof had already ended', 'backup');
    await visit(ada, '/');
  });

  await t.test('a second restore, whose log is longer, and which only members read', async () => {
    gateway.kill();
    await node.end();
    node = await restore('third');
    await until('the node answers', () =>
      team.submit('chair', 'cluster.set', { reads: 'members' }).then(
        () => true,
        () => false,
      ),
    );
    for (let n = 0; n < 20; n++) await team.admit(`new-${n}`);
    await startSite();
    await sees(ada, 'Your ballot on Budget was lost.');
    await visit(ben, '/');
    await looks(ben, 'key', 'and this device was added later.');
  });

  await t.test('an officer is told that her code restores', async () => {
    const chair = await open(await browser.createBrowserContext(), site);
    await signIn(chair, site, team.keyFile('chair'));
    await team.submit('chair', 'cluster.describe', { site });
    await visit(chair, '/');
    await sees(chair, 'nobody who may do it has a code');
    await press(chair, 'Get a recovery code');
    await sees(chair, 'Getting back in');
    await press(chair, 'Get a recovery code');
    await looks(chair, 'code', 'It also restores our backups');
  });

  await t.test('a rollback under the same id', async () => {
    await node.end();
    fs.cpSync(file('third'), file('snapshot'), { recursive: true });
    node.start();
    await vote(ada, 'roof', 'Yes', true);
    await node.end();
    fs.rmSync(file('third'), { recursive: true });
    fs.renameSync(file('snapshot'), file('third'));
    node.start();
    await visit(ada, '/polls/roof');
    await sees(ada, 'Your ballot on Roof was lost.');
    await visit(ada, '/verify');
    await press(ada, 'Check');
    await sees(ada, 'Missing from the record.');
  });
});
