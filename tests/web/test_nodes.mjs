// A group that has no key in a terminal: its officer signs in with the link of `conclave host found`, appoints an operator, and adds a node.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory, takePortBase, until } from '../process/support/cluster.mjs';
import { choose, confirm, fieldOf, launch, open, press, sees, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import { pageModule } from './support/page_module.mjs';
import { invite, textOf } from './support/people.mjs';
import { declineWayBack } from './support/way_back.mjs';

test('the pages write a join token as the command line does', async () => {
  const { joinTokenText } = await pageModule('lib/join_token.ts');
  const vector = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'tests/unit/support/token_vector.json'), 'utf8'));
  const [cluster, caHash, seed] = [vector.cluster, vector.ca_hash, vector.seed].map((hex) => Buffer.from(hex, 'hex'));
  assert.equal(await joinTokenText({ cluster, caHash, seed, addresses: vector.addresses }), vector.text);
  assert.equal(await joinTokenText({ cluster, caHash, seed, addresses: [...vector.addresses, 'no address', ','] }), vector.text);
});

// Makes hosts in directories of this machine, and runs their programs until the test ends.
async function openHosts(t) {
  const portBase = await takePortBase();
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  const children = [];
  const end = (child) => child.exitCode === null && child.signalCode === null && new Promise((resolve) => child.on('exit', resolve).kill('SIGKILL'));
  t.after(async () => {
    await Promise.all(children.map(end));
    fs.rmSync(directory, { recursive: true, force: true });
  });
  const start = (host, program, settings) => {
    children.push(spawn(path.join(binaryDirectory, program), ['--config', path.join(directory, `host${host}`, settings)], { stdio: 'ignore' }));
    return children.at(-1);
  };
  const setUp = (host, words, input) => run(path.join(binaryDirectory, 'conclave'), ['host', ...words, '--dir', path.join(directory, `host${host}`),
    '--address', '127.0.0.1', '--peer-port', `${portBase + host}`, '--client-port', `${portBase + 100 + host}`,
    '--web-listen', `127.0.0.1:${portBase + 250 + host}`, '--timeout', '60s', '--json'], { input });
  return { site: `http://localhost:${portBase + 251}`, setUp, start, end };
}

// Presses "Add a node", and returns the token and the options of the command that the page shows.
async function addNode(page) {
  const shown = () => page.$$eval('[aria-labelledby=new-nodes] code', (all) => all.map((code) => code.textContent));
  const before = await shown();
  await press(page, 'Add a node');
  const command = await until('a new command', async () => (await shown()).find((each) => !before.includes(each)));
  const [, token, options] = /^echo (conclave1_[\w-]+) \| sudo conclave host join(.*)$/.exec(command);
  return { token, options: options.split(' ').slice(1) };
}

const hasNoToken = (page) => waitFor(page, 'no open token', () => !document.body.innerText.includes('End this token'));

test('a group adds nodes from the pages', { timeout: 600_000 }, async (t) => {
  const { site, setUp, start, end } = await openHosts(t);
  const found = await setUp(1, ['found', '--name', 'hive', '--officer', 'alice', '--nodes', '1', '--site', site]);
  assert.equal(found.status, 0, found.error);
  const first = JSON.parse(found.out);
  start(1, 'conclaved', 'node/conclaved.ini');
  start(1, 'conclave-web', 'web/web.ini');
  await until('the gateway answers', () => fetch(`${site}/api/v1`).then((answer) => answer.ok, () => false));
  const browser = await launch(t);
  const device = async (url) => open(await browser.createBrowserContext(), url);
  const join = async (host, { token, options = [] }) => {
    const { status, error } = await setUp(host, ['join', ...options], token);
    assert.equal(status, 0, error);
    return start(host, 'conclaved', 'node/conclaved.ini');
  };
  const officer = await device(first.invitation);
  let operator;

  await t.test('the first steps fit a cluster of one node that only members may read', async () => {
    await press(officer, 'Sign in as alice');
    await sees(officer, 'Signed in as');
    await officer.goto(site);
    await sees(officer, 'Only members can read.');
    await sees(officer, 'With three servers, voting goes on');
    assert.deepEqual(await faultsOf(officer, 'first-steps'), []);
  });

  await t.test('the officer ends a token', async () => {
    await officer.goto(`${site}/cluster`);
    await sees(officer, 'Nodes that can still join: 1.');
    await confirm(officer, 'End this token', 'No further node can join with it.');
    await hasNoToken(officer);
    const refused = await setUp(9, ['join'], first.token);
    assert.notEqual(refused.status, 0);
    assert.match(refused.error, /token/);
  });

  await t.test('the officer makes a member an operator', async () => {
    operator = await device(await invite(officer, site, 'Bob Sample'));
    await press(operator, 'Join as Bob Sample');
    await sees(operator, 'Signed in as');
    await declineWayBack(operator);
    await operator.goto(`${site}/cluster`);
    await sees(operator, 'There is only one node.');
    assert.doesNotMatch(await textOf(operator), /Add a node/);
    await officer.goto(`${site}/people`);
    await press(officer, 'Bob Sample');
    await officer.bringToFront();
    await (await fieldOf(officer, 'Operators')).click();
    await confirm(officer, 'Change the groups', 'can add and remove servers');
    await sees(operator, 'Add a node');
  });

  await t.test('the operator adds nodes, and replaces a lost node', async () => {
    const second = await addNode(operator);
    assert.deepEqual(await faultsOf(operator, 'new-nodes'), []);
    await join(2, second);
    await hasNoToken(operator);
    const third = await join(3, await addNode(operator));
    await sees(operator, 'Healthy: all 3 nodes are up');
    await end(third);
    await choose(operator, 'It replaces a node that is lost for good', '3');
    const fourth = await addNode(operator);
    assert.deepEqual(fourth.options, ['--replace', '3']);
    await join(4, fourth);
    await waitFor(operator, 'node 4 in place of node 3', () => /Node 4/.test(document.body.innerText) && !/Node 3/.test(document.body.innerText));
  });

  assert.deepEqual([...officer.faults, ...operator.faults], []);
});
