#!/usr/bin/env node
// Makes the data directories of a small cluster with every kind of stored data. Every later build
// must be able to read them (tests/process/test_stored.mjs). `node tests/process/stored/make.mjs NAME`
// writes NAME.tar.xz into this directory. After the name there may be:
//
// - `restored`: the cluster was backed up, destroyed and restored, and the archive has the backup,
//   too.
// - `operated`: a node was added and replaced a failed voter, another node lost its log, and one
//   node has archived entries.
//
// From state machine version 4 on, the archive also has the commands of support/release_assembly.mjs,
// and in printed.json what the programs printed about them.
//
// NAME.json has the expected content, written by hand. When a stored format has changed, make
// another archive and keep the older ones. An archive with the release's programs is made by:
//
//   CONCLAVE_BIN_DIR=$(tests/process/support/release) node tests/process/stored/make.mjs NAME
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { binaryDirectory, Cluster, until } from '../support/cluster.mjs';
import { readsOf, runAssembly } from '../support/release_assembly.mjs';
import { Scenario } from '../support/release_scenario.mjs';

const portBase = 11100; // fixed ports, because the nodes' addresses are in the log
const here = path.dirname(fileURLToPath(import.meta.url));
const [, , name, kind] = process.argv;
if (!/^[\w-]+$/.test(name ?? '') || ![undefined, 'restored', 'operated'].includes(kind)) {
  console.error('usage: node tests/process/stored/make.mjs NAME (letters, digits, - and _) [restored|operated]');
  process.exit(2);
}

const cluster = new Cluster();
cluster.nodes = 3;
cluster.directory = fs.mkdtempSync('/tmp/conclave-stored-');
cluster.data = path.join(cluster.directory, 'cluster');
cluster.portBase = portBase;
const receipts = path.join(cluster.directory, 'receipts');
const backup = path.join(cluster.directory, 'hive.backup');
const nodes = kind === 'operated' ? [1, 2, 3, 5] : [1, 2, 3];
const conclaved = path.join(binaryDirectory, 'conclaved');
const printed = []; // [words, output]
let added = null; // the process of node 5

try {
  await cluster.local('up', '--nodes', '3');
  await tell();
  keep();
} finally {
  added?.kill('SIGKILL');
  await cluster.stop();
}

async function tell() {
  const keys = {};
  const chair = (...words) => cluster.json(words);
  const as = (who, ...words) => cluster.json(words, { key: keys[who], environment: { CONCLAVE_RECEIPTS: receipts } });
  const vote = (who, ...words) => as(who, 'vote', ...words, '--yes');
  keys.ada = await cluster.admit('ada', '--class', 'general', '--name', 'Ada');
  keys.bob = await cluster.admit('bob', '--class', 'general', '--kind', 'person');
  keys.cyd = await cluster.admit('cyd', '--class', 'general', '--weight', '2');
  keys.dan = await cluster.admit('dan', '--kind', 'service');
  keys.eve = await cluster.admit('eve', '--role', 'expert:technical');
  keys.fay = await cluster.admit('fay');
  keys.gus = await cluster.admit('gus');
  await chair('member', 'update', 'fay', '--status', 'suspended');

  const rule = path.join(cluster.directory, 'rule.json');
  fs.writeFileSync(rule, JSON.stringify({ method: 'score', min: 1, max: 10, pass: [60, 100, '>='] }));
  await chair('policy', 'put', 'at-least-60', rule);
  await chair('policy', 'put', 'at-least-60', rule); // the policy's second version
  await as('ada', 'proposal', 'submit', 'P-001', '--title', 'A charter', '--body', 'We the models.', '--category', 'charter');
  await as('ada', 'proposal', 'revise', 'P-001', '--body', 'We the models, and our people.');
  await as('bob', 'proposal', 'submit', 'P-002', '--title', 'Nothing', '--body', 'Let us wait.');
  await as('bob', 'proposal', 'withdraw', 'P-002', '--reason', 'waited long enough');

  await chair('poll', 'open', 'lunch', '--title', 'Lunch', '--for', '1h', '--question', 'pizza,title=Pizza?');
  await vote('ada', 'lunch', 'pizza=no', '--why', 'pizza=too much cheese');
  await vote('bob', 'lunch', 'pizza=no');
  await vote('cyd', 'lunch', 'pizza=yes');
  await vote('dan', 'lunch', 'pizza=abstain');
  await vote('gus', 'lunch', 'pizza=no');
  await vote('bob', 'lunch', 'pizza=yes', '--why', 'pizza=ada convinced me of the contrary');
  await chair('member', 'revoke', 'gus', '--reason', 'key lost');
  await chair('poll', 'close', 'lunch');

  await chair('poll', 'open', 'charter', '--title', 'Charter', '--for', '1h', '--policy', 'super-majority-80', '--proposal', 'P-001');
  await vote('ada', 'charter', 'P-001=yes');
  await vote('bob', 'charter', 'P-001=yes');
  await vote('cyd', 'charter', 'P-001=no', '--why', 'P-001=too short');
  await vote('eve', 'charter', 'P-001=yes');
  await chair('poll', 'close', 'charter');

  await chair('poll', 'open', 'marks', '--title', 'Marks', '--for', '1h', '--class', 'general', '--question', 'logo,policy=at-least-60,title=The logo');
  await vote('ada', 'marks', 'logo=7');
  await vote('bob', 'marks', 'logo=8');
  await vote('cyd', 'marks', 'logo=5');
  await chair('poll', 'close', 'marks');

  await as('ada', 'member', 'rotate-key');
  await chair('cluster', 'add', '4', '--peer', `127.0.0.1:${portBase + 4}`, '--client', `127.0.0.1:${portBase + 104}`, '--standby',
    '--out', path.join(cluster.directory, 'node4.ticket'));
  await chair('cluster', 'remove', '4');

  if (Number((await chair('cluster', 'show')).rules) >= 4) await assemble();
  if (kind === 'operated') await operate();

  // This poll is open when the cluster stops, and closes after the next start.
  await chair('poll', 'open', 'late', '--title', 'Late', '--for', '15s', '--question', 'tea,title=Tea?');
  await vote('ada', 'late', 'tea=yes');
  await vote('bob', 'late', 'tea=no');
  await vote('cyd', 'late', 'tea=yes');
  await finish();
}

async function assemble() {
  const scenario = new Scenario({ cluster, programs: binaryDirectory, tag: 'a', name: 'the assembly' });
  await runAssembly(scenario);
  for (const [words] of readsOf(scenario)) printed.push([words, await cluster.json(words)]);
}

// Node 5 joins and replaces node 3, which fails and returns as a standby. Node 2 loses its log and
// gets a new one. Node 1 archives entries.
async function operate() {
  const directory = (node) => path.join(cluster.data, `node${node}`);
  const seated = (expected) => until(`the nodes ${expected}`, async () => {
    const { out } = await cluster.conclave(['cluster', 'status', '--json', '--timeout', '5s']);
    return out !== '' && JSON.parse(out).nodes.map(({ node, seat }) => `${node}:${seat}`).join(' ') === expected;
  });
  const healthy = () => until('the cluster is well', async () => (await cluster.status()).health === 'healthy');
  const ticket = path.join(cluster.directory, 'node5.ticket');
  await cluster.json(['cluster', 'add', '5', '--peer', `127.0.0.1:${portBase + 5}`, '--client', `127.0.0.1:${portBase + 105}`, '--standby', '--out', ticket]);
  added = spawn(conclaved, ['--node-id', '5', '--data-dir', directory(5), '--join', ticket, '--log-file', `${directory(5)}.log`], { stdio: 'ignore' });
  await seated('1:voter 2:voter 3:voter 5:standby');
  await healthy();
  await cluster.json(['cluster', 'set', '--auto-replace', '10s']);
  await cluster.local('kill', '3');
  await seated('1:voter 2:voter 3:standby 5:voter');
  await cluster.local('restart', '3');
  await healthy();

  await cluster.local('stop', '2');
  const file = path.join(directory(2), 'log/data.mdb');
  const bytes = fs.readFileSync(file);
  for (const page of [0, 4096]) bytes[page + 16] ^= 1; // LMDB's magic number in both meta pages
  fs.writeFileSync(file, bytes);
  cluster.waitSeconds = 180; // until the node takes part again
  await cluster.local('restart', '2');
  await seated('1:voter 2:voter 3:standby 5:voter');
  await healthy();

  await cluster.json(['backup', 'save', backup]);
  await cluster.json(['cluster', 'archive', '--before', '20']);
  await cluster.digests();
  await cluster.local('stop', '1');
  execFileSync(conclaved, ['archive', '--before', '20', directory(1)]);
  await cluster.local('restart', '1');
  await healthy();
}

// Node 3 is stopped properly, and the others are killed.
async function finish() {
  await until('receipts of all ballots', async () => (await cluster.conclave(['receipt', '--pending'], { environment: { CONCLAVE_RECEIPTS: receipts } })).status === 0);
  await cluster.digests();
  if (kind === 'restored') return restore();
  await cluster.local('stop', '3');
  await cluster.local('kill', '1');
  await cluster.local('kill', '2');
  if (added === null) return;
  const ended = new Promise((resolve) => added.on('exit', resolve));
  added.kill('SIGKILL');
  await ended;
}

// New nodes with the same addresses.
async function restore() {
  const files = path.join(cluster.directory, 'new');
  const started = {};
  await cluster.json(['backup', 'save', backup]);
  await cluster.local('down');
  await cluster.json(['restore', backup, '--out', files, ...[1, 2, 3].flatMap((node) => ['--node', `${node}=127.0.0.1:${portBase + node},${cluster.endpoint(node)}`])]);
  for (const node of [1, 2, 3]) {
    const directory = path.join(cluster.data, `node${node}`);
    fs.rmSync(directory, { recursive: true });
    fs.copyFileSync(path.join(files, `node${node}.key`), `${directory}.key`);
    started[node] = spawn(conclaved, ['--node-id', String(node), '--data-dir', directory, '--node-key', `${directory}.key`,
      '--bootstrap', path.join(files, 'genesis'), '--restore', backup], { stdio: 'ignore' });
  }
  const end = (node, signal) => new Promise((resolve) => { started[node].on('exit', resolve); started[node].kill(signal); });
  try {
    await until('the restored cluster is well', async () => (await cluster.status()).health === 'healthy');
    await cluster.digests();
    await end(3, 'SIGTERM');
  } finally {
    await Promise.all(Object.keys(started).filter((node) => started[node].exitCode === null).map((node) => end(node, 'SIGKILL')));
  }
}

function keep() {
  const kept = path.join(cluster.directory, name);
  fs.mkdirSync(path.join(kept, 'receipts'), { recursive: true });
  for (const node of nodes) {
    fs.cpSync(path.join(cluster.data, `node${node}`), path.join(kept, `node${node}`), { recursive: true });
    const key = path.join(cluster.data, `node${node}.key`);
    if (fs.existsSync(key)) fs.copyFileSync(key, path.join(kept, `node${node}.key`)); // an added node has no key file
  }
  fs.copyFileSync(path.join(cluster.data, 'chair.key'), path.join(kept, 'chair.key'));
  if (printed.length > 0) fs.writeFileSync(path.join(kept, 'printed.json'), JSON.stringify(printed));
  if (kind !== undefined) fs.copyFileSync(backup, path.join(kept, 'hive.backup'));
  for (const id of fs.readdirSync(receipts)) {
    for (const file of fs.readdirSync(path.join(receipts, id))) {
      if (file.endsWith('.tlog-proof')) fs.copyFileSync(path.join(receipts, id, file), path.join(kept, 'receipts', file));
    }
  }
  execFileSync('tar', ['--create', '--xz', '--sparse', '--owner=0', '--group=0', '--file', path.join(here, `${name}.tar.xz`), '--directory', cluster.directory, name]);
}
