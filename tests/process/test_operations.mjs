// Runs the marked commands of the operators' pages on a live cluster, and compares their output
// with the pages. support/manual.mjs explains the marks. The pages speak of hosts, so `toLocal` and
// `shownLocally` translate them for a cluster on this machine. Hidden steps can use the variables
// in `environment`, and `end-nodes PID_FILE...`, which stops nodes and waits until they have ended.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, sourceDirectory } from './support/cluster.mjs';
import { read, readSections, runTasks, stepsOf } from './support/manual.mjs';
import { byTier } from './support/tier.mjs';

// In this order, because each task leaves the cluster to the next one, and a restore ends it.
const documents = [
  'docs/reference/INIT.md',
  'docs/operating/DEPLOYING.md',
  'docs/operating/OPERATIONS.md',
  'docs/operating/NODES.md',
  'docs/reference/OPERATING.md',
  'docs/operating/BACKUPS.md',
];
// Tasks that belong elsewhere in that order. Each is moved directly before the other task, in turn.
const runsBefore = {
  'Add a node with a ticket': 'Standbys and the leader',
  'Replace a node with a ticket': 'Replace the CA',
  'Move a node': 'Replace the CA',
  Archive: 'Recover from the remaining disks',
  'ConclaveBackupBad, ConclaveBackupIncomplete, ConclaveBackupOld, ConclaveBackupMissing': 'Archive',
  'Restore by hand': 'Archive',
};
// These tasks run as the first chair. All others run with a key that has only the power `nodes`.
const forChairs = [
  'A cluster on three machines',
  'Who may read',
  'Make somebody an operator',
  'A chair has lost the key',
  'A member floods the others',
];
// These tasks use a chair's powers, so they cannot run under a constitution.
const needChairs = [...forChairs, 'ConclavePollOverdue, ConclavePollSlow'];
const hiddenSteps = 'tests/process/support/runbook_steps.md';

// Returns a line of shown output without what differs on this machine: the cluster's name, the data
// directory, and uptimes, which have two words after a minute.
const shownLocally = (line) =>
  line
    .replace(/^(cluster +)hive /, '$1... ')
    .replace(/\/var\/lib\/conclave-node-hive[^\s:]*/, '...')
    .replace(/^( +\d +\S+:7201 .*? )\d+s\b/, '$1...');

// Returns [{task, steps}] for all pages in the order in which they run, with the hidden steps in their places.
function readTasks() {
  const unused = new Map(readSections(hiddenSteps).slice(1).map(({ heading, blocks }) => [heading, blocks]));
  const expand = (block) => {
    if (!block.insert) return [block];
    const blocks = unused.get(block.insert);
    assert.ok(unused.delete(block.insert), `"${block.insert}" is not in ${hiddenSteps}, or is inserted twice`);
    return blocks.map((one) => ({ ...one, hidden: true }));
  };
  const tasks = documents.flatMap(readSections).map(({ heading, blocks }) => ({ task: heading, steps: stepsOf(blocks.flatMap(expand)) }))
    .filter((task) => task.steps.length > 0);
  assert.deepEqual([...unused.keys()], [], 'no page inserts these steps');
  for (const step of tasks.flatMap(({ steps }) => steps)) step.prints = step.prints.map(shownLocally);
  const indexOf = (name) => tasks.findIndex(({ task }) => task === name);
  assert.deepEqual([...Object.entries(runsBefore).flat(), ...needChairs].filter((name) => indexOf(name) < 0), [], 'no page has these tasks');
  for (const [name, next] of Object.entries(runsBefore)) {
    const [moved] = tasks.splice(indexOf(name), 1);
    tasks.splice(indexOf(next), 0, moved);
  }
  return tasks;
}

// Runs the tasks on a new cluster. `appoint(cluster)` gives the power `nodes` to the applicant `ops`.
async function runRunbook(t, tasks, appoint) {
  const cluster = await Cluster.start(t, 3);
  const chairKey = path.join(cluster.data, 'chair.key');
  const operatorKey = await cluster.admit('ops', '--status', 'applicant');
  await appoint(cluster);

  // Make `cluster/local` use this cluster.
  const home = path.join(cluster.directory, 'runbook');
  for (const folder of ['cluster', 'bin']) fs.mkdirSync(path.join(home, folder), { recursive: true });
  fs.writeFileSync(path.join(home, 'cluster/local'),
    `#!/bin/sh\nexec '${sourceDirectory}/cluster/local' --dir '${cluster.data}' --port ${cluster.portBase} "$@"\n`, { mode: 0o755 });
  // `end-nodes PID_FILE...` stops nodes and waits until all their threads have ended. The first thread may be a zombie before the others
  // end, and stays one if no process waits for orphans, as in many containers.
  fs.writeFileSync(path.join(home, 'bin/end-nodes'), `#!/bin/bash
pids=$(cat "$@")
kill $pids
for pid in $pids; do
    while [ -d /proc/$pid ] && ! { grep -q '^State:.Z' /proc/$pid/status && [ "$(ls /proc/$pid/task | wc -l)" -le 1 ]; } 2>/dev/null; do sleep 0.05; done
done
`, { mode: 0o755 });
  // Each of the three machines of INIT is a directory with the files of the package. Their commands run as the user of the test.
  const onMachine = (text, node) => text.replace(/\/(etc|var\/lib)\/conclave\b/g, (place) => path.join(home, `machine${node}`, place));
  for (const node of [1, 2, 3]) {
    for (const folder of ['/etc/conclave', '/var/lib/conclave']) fs.mkdirSync(onMachine(folder, node), { recursive: true });
    fs.writeFileSync(onMachine('/etc/conclave/conclaved.ini', node), onMachine(read('cluster/package/conclaved.ini'), node));
  }
  const asMachine = (command, node) => `set -e; n=${node}\n${onMachine(command
    .replace('sudo systemctl enable --now conclaved', 'conclaved --config /etc/conclave/conclaved.ini </dev/null >machine$n/log 2>&1 &')
    .replace(/sudo (runuser -u conclave -- )?|-o conclave /g, ''), node)}`;
  // End the nodes that a failed task has left.
  t.after(() => {
    const restored = ['new', 'again'].flatMap((made) => [1, 2, 3].map((node) => `${made}/node${node}.pid`));
    const created = [1, 2, 3].map((node) => `machine${node}/var/lib/conclave/LOCK`);
    for (const file of [...created, ...restored, ...[1, 2, 3, 4, 5, 6].map((node) => `node${node}.pid`)]) {
      try {
        process.kill(Number(fs.readFileSync(path.join(home, file), 'utf8')), 'SIGKILL');
      } catch { /* it has ended, or was never started */ }
    }
  });
  const environment = {
    CONCLAVE_BIN_DIR: binaryDirectory,
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    OFFICER_KEY: chairKey,
    PATH: `${binaryDirectory}:${path.join(home, 'bin')}:${process.env.PATH}`,
    DIRECTORY: home,
    ...Object.fromEntries([1, 2, 3].flatMap((node) => [[`PEER${node}`, `127.0.0.1:${cluster.portBase + node}`], [`CLIENT${node}`, cluster.endpoint(node)]])),
    DATA1: path.join(cluster.data, 'node1'),
    DATA2: path.join(cluster.data, 'node2'),
    DATA3: path.join(cluster.data, 'node3'),
    ...Object.fromEntries([1, 2, 3].flatMap((node) => [[`MOVED_PEER${node}`, `127.0.0.2:${cluster.portBase + node}`], [`MOVED_CLIENT${node}`, `127.0.0.2:${cluster.portBase + 100 + node}`]])),
    ...Object.fromEntries([4, 5, 6].flatMap((node) => [[`PORT${node}`, String(cluster.portBase + node)], [`CLIENT${node}`, String(cluster.portBase + 100 + node)]])),
    ...Object.fromEntries([1, 2, 3].map((node) => [`HTTP${node}`, `http://${cluster.httpAddress(node)}`])),
  };

  // The pages' addresses become local ones. 10.0.0.1 to 3 are the cluster that INIT creates. Later
  // machines of that network join the test's cluster, which moves to 10.0.1.N and is restored at
  // 10.0.2.N.
  const localAddress = (_, network, node, port) => {
    const offset = (network === '0' && node <= 3 ? 4 : 0) + (port === '7201' ? 100 : 0);
    return `127.0.0.${network === '1' ? 2 : 1}:${cluster.portBase + offset + Number(node)}`;
  };
  const here = (command) => command.replace(/10\.0\.([012])\.(\d):(7[12]01)/g, localAddress);
  // A command for a host acts on node 1.
  const haltedEntry = "$(conclave status --json | jq -r 'first(.nodes[].status.halted // empty).entry')";
  const toLocal = (command) =>
    here(command)
      .replace(/sudo (runuser -u conclave -- )?/g, '')
      .replace(/\/var\/lib\/conclave(-node-hive)?(?=\s|$)/g, '"$DATA1"')
      .replace('http://127.0.0.1:7301', environment.HTTP1)
      .replace('--key ops.key', `--key '${operatorKey}'`)
      .replace(/set-aside \d+/, () => `set-aside ${haltedEntry} --timeout 1m`);

  for (const task of tasks) {
    const CONCLAVE_KEY = forChairs.includes(task.task) ? chairKey : operatorKey;
    await runTasks(t, [task], { directory: home, environment: { ...environment, CONCLAVE_KEY } }, (command, step) => (
      step.each ? [1, 2, 3].map((node) => asMachine(here(command), node)) : [toLocal(command)]));
  }
}

test('the runbook', { timeout: 1_500_000 }, async (t) => {
  const tasks = readTasks();
  assert.ok(tasks.length >= 30 && tasks.flatMap((task) => task.steps).length >= 100);
  await runRunbook(t, tasks, (cluster) => cluster.json(['member', 'update', 'ops', '--add-role', 'operator']));
});

test('the runbook under a constitution', { timeout: 1_500_000, skip: byTier('only in the long tests', false) }, async (t) => {
  const tasks = readTasks().filter(({ task }) => !needChairs.includes(task));
  await runRunbook(t, tasks, async (cluster) => {
    const file = path.join(cluster.directory, 'rules.json');
    fs.writeFileSync(file, JSON.stringify({
      title: 'Rules',
      groups: { operator: {} },
      powers: { nodes: ['operator'] },
      policies: { plain: { method: 'yesno', base: 'eligible', pass: [1, 2, '>'] } },
      tracks: { motion: { categories: ['general'], may: ['rules'], steps: [{ name: 'vote', kind: 'vote', policy: 'plain', open_for: '7d' }] } },
    }));
    await cluster.json(['member', 'update', 'ops', '--add-role', 'operator', '--status', 'active']);
    await cluster.json(['constitution', 'apply', file, '--yes']);
  });
});

test('each alert has a task', () => {
  const rules = read('cluster/prometheus/rules.yml');
  const headings = documents.map(read).join('\n').match(/^##+ .*$/gm).join('\n');
  const alerts = new Set([...rules.matchAll(/alert: (\w+)/g)].map((match) => match[1]));
  assert.ok(alerts.size >= 8);
  for (const alert of alerts) assert.match(headings, new RegExp(`\\b${alert}\\b`));
});
