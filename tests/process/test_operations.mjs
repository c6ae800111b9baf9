// Runs the marked commands of the pages in docs/operating, and of the guides to voting and constitutions, on live clusters.
// Compares their output with the pages.
//
//   ```sh run         Bash runs the block, which must end with status 0; with `sh run=5`, with status 5. The variables that OPERATIONS.md
//                     names are set. A variable that a block exports is also set in the later visible blocks under the same heading.
//   ```sh run each    runs on each of INIT's three machines, with `n` set.
//   ```text prints    the expected output of the block before. Each line must appear, in this order, and `...` stands for any text. The
//                     command is repeated until the output matches, for three minutes at most.
//   <!--test:NAME-->  inserts the blocks under the heading NAME in support/runbook_steps.md, which the reader does not need. In them,
//                     `end-nodes PID_FILE...` stops nodes and waits until they have ended.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';
import { byTier } from './support/tier.mjs';

// In this order, because each task leaves the cluster to the next one, and a restore ends it.
const documents = ['docs/reference/INIT.md', ...['DEPLOYING', 'OPERATIONS', 'NODES', 'BACKUPS'].map((name) => `docs/operating/${name}.md`)];
// Tasks of INIT that belong in the middle of that order. Each runs directly before the task that continues from it.
const runsBefore = { 'Add a node with a ticket': 'Standbys and the leader', 'Restore by hand': 'Archive' };
// These tasks run as the first chair. All others run with a key that has only the power `nodes`.
const forChairs = ['A cluster on three machines', 'Who may read', 'A chair has lost the key', 'A member floods the others'];
// These tasks use a chair's powers, or read what a chair has done, so they cannot run under a constitution.
const needChairs = [...forChairs, 'Who did what', 'ConclavePollOverdue, ConclavePollSlow'];
const votingGuides = ['docs/guides/START.md', 'docs/guides/VOTES.md']; // the second continues the first
const constitutionPages = ['docs/guides/CONSTITUTION.md', 'docs/reference/CONSTITUTION.md'];
const hiddenSteps = 'tests/process/support/runbook_steps.md';
const read = (file) => fs.readFileSync(path.join(sourceDirectory, file), 'utf8');

// Returns [{heading, blocks}] in the order of the file. A block is {mark, content, place} or {insert}.
function readSections(file) {
  const sections = [];
  const lines = read(file).split('\n');
  for (let i = 0; i < lines.length; i++) {
    const heading = /^#+ (.*)$/.exec(lines[i]);
    const insert = /^<!--test:(.*)-->$/.exec(lines[i]);
    const fence = /^```(\S.*)$/.exec(lines[i]);
    if (heading) sections.push({ heading: heading[1], blocks: [] });
    if (insert) sections.at(-1).blocks.push({ insert: insert[1] });
    if (!fence) continue;
    const place = `${file}:${i + 1}`;
    const content = [];
    while (lines[++i] !== '```') {
      assert.ok(i < lines.length, `${place}: the block has no end`);
      content.push(lines[i]);
    }
    sections.at(-1).blocks.push({ mark: fence[1], content, place });
  }
  return sections;
}

// Returns [{command, status, each, prints, hidden, place}].
function stepsOf(blocks) {
  const steps = [];
  for (const { mark, content, place, hidden } of blocks) {
    const marked = /^sh run(?:=(\d+))?( each)?$/.exec(mark);
    if (marked) steps.push({ command: content.join('\n'), status: Number(marked[1] ?? 0), each: Boolean(marked[2]), prints: [], hidden, place });
    else if (mark === 'text prints') steps.at(-1).prints = content;
    else assert.ok(!mark.includes('run'), `${place}: "${mark}" is no mark`);
  }
  return steps;
}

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
  const indexOf = (name) => tasks.findIndex(({ task }) => task === name);
  assert.deepEqual([...Object.entries(runsBefore).flat(), ...needChairs].filter((name) => indexOf(name) < 0), [], 'no page has these tasks');
  for (const [name, next] of Object.entries(runsBefore)) {
    const [moved] = tasks.splice(indexOf(name), 1);
    tasks.splice(indexOf(next), 0, moved);
  }
  return tasks;
}

// Returns whether the output has all expected lines, in order. `...` stands for any text within a line.
function matches(printed, wanted) {
  const rest = printed.split('\n').map((line) => line.trim());
  return wanted.every((line) => {
    const pattern = new RegExp(`^${line.trim().split('...').map((part) => part.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&').replace(/ +/g, ' +')).join('.*')}$`);
    const at = rest.findIndex((one) => pattern.test(one));
    if (at >= 0) rest.splice(0, at + 1);
    return at >= 0;
  });
}

// Runs each task as a subtest. `scriptsOf(command, step)` returns the scripts that run a step, all at once, with the `options` of `run`.
async function runTasks(t, tasks, options, scriptsOf) {
  for (const { task, steps } of tasks) {
    await t.test(task, async () => {
      let exported = ''; // variables exported by earlier blocks of this task
      for (const step of steps) {
        const command = step.hidden ? step.command : exported + step.command;
        const deadline = Date.now() + 180_000;
        for (;;) {
          const results = await Promise.all(scriptsOf(command, step).map((one) => run('bash', ['-c', one], options)));
          const wrong = results.find((result) => result.status !== step.status || !matches(result.out, step.prints));
          if (!wrong) break;
          const { status, out, error } = wrong;
          // Repeat a command if its output is compared, because it may come too early. Run other commands once, because they may change
          // something.
          if (Date.now() > deadline || step.prints.length === 0) {
            assert.fail(`${step.place}: ${step.command}\nended with ${status}, printed:\n${out}${error}\nwanted ${step.status} and:\n${step.prints.join('\n')}`);
          }
          await new Promise((resolve) => setTimeout(resolve, 200)); // between two attempts
        }
        if (!step.hidden) exported += (step.command.match(/^export .*$/gm) ?? []).map((line) => `${line}\n`).join('');
      }
    });
  }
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

  // INIT creates a cluster on the machines 10.0.0.N. Replace their addresses by free local ports.
  const here = (command) => command
    .replace(/10\.0\.0\.([123]):7([12])01/g, (_, node, kind) => `127.0.0.1:${cluster.portBase + 4 + Number(node) + (kind === '2' ? 100 : 0)}`);

  for (const task of tasks) {
    const CONCLAVE_KEY = forChairs.includes(task.task) ? chairKey : operatorKey;
    await runTasks(t, [task], { directory: home, environment: { ...environment, CONCLAVE_KEY } }, (command, step) => (
      step.each ? [1, 2, 3].map((node) => asMachine(here(command), node)) : [here(command)]));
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

// Runs the pages in order on a new cluster, as its first chair. They must have at least `leastTasks` headings with commands.
async function runGuides(t, pages, leastTasks, options = {}) {
  const tasks = pages.flatMap(readSections).map(({ heading, blocks }) => ({ task: heading, steps: stepsOf(blocks) }))
    .filter((task) => task.steps.length > 0);
  assert.ok(tasks.length >= leastTasks);
  const cluster = await Cluster.start(t, 3, options);
  const environment = {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: path.join(cluster.data, 'chair.key'),
    PATH: `${binaryDirectory}:${process.env.PATH}`,
  };
  await runTasks(t, tasks, { directory: cluster.directory, environment }, (command) => [`set -eo pipefail\n${command}`]);
}

test('the first vote, and the guide to running votes', (t) => runGuides(t, votingGuides, 10));

test('the guide to sealed and secret votes', (t) => runGuides(t, [votingGuides[0], 'docs/guides/HIDDEN_VOTES.md'], 6, { trustees: true }));

test('the guide to constitutions', (t) => runGuides(t, constitutionPages, 7));

// Reads the names of commands in sentences, without arguments: "`conclave cluster ticket 3`" ->
// "conclave cluster ticket".
test('the commands that sentences mention exist', async () => {
  const pages = [...documents, ...constitutionPages, 'docs/guides/HIDDEN_VOTES.md'];
  const text = pages.map(read).join('\n').replace(/^```[^]*?^```$/gm, '');
  const named = [...text.matchAll(/`(conclaved?(?: [a-z]+)+)(?= [^`]*`|`)/g)].map((match) => match[1]);
  const commands = [...new Set(named)];
  assert.ok(commands.length >= 15, commands.join());
  for (const command of commands) {
    const [program, ...words] = command.split(' ');
    const { status, error } = await run(path.join(binaryDirectory, program), [...words, '--help']);
    assert.equal(status, 0, `${command}: ${error}`);
  }
});

test('each alert has a task', () => {
  const rules = read('cluster/prometheus/rules.yml');
  const headings = documents.map(read).join('\n').match(/^##+ .*$/gm).join('\n');
  const alerts = new Set([...rules.matchAll(/alert: (\w+)/g)].map((match) => match[1]));
  assert.ok(alerts.size >= 8);
  for (const alert of alerts) assert.match(headings, new RegExp(`\\b${alert}\\b`));
});

// Returns the anchor of a heading, as GitHub and GitLab create it.
const anchor = (heading) => heading.toLowerCase().replace(/[^\w\- ]/g, '').replace(/ /g, '-');

// Returns the paths of the Markdown files in and below a folder.
const pagesIn = (folder) => fs.readdirSync(path.join(sourceDirectory, folder), { withFileTypes: true }).flatMap((entry) => {
  if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : pagesIn(`${folder}/${entry.name}`);
  return entry.name.endsWith('.md') ? [`${folder}/${entry.name}`] : [];
});

test('links lead to existing files and headings', () => {
  const prose = (page) => read(page).replace(/^```[^]*?^```$/gm, '');
  const anchors = (page) => [...prose(page).matchAll(/^#+ (.*)$/gm)].map((match) => anchor(match[1]));
  const links = ['README.md', ...pagesIn('docs'), ...pagesIn('cluster')].flatMap((page) => [...prose(page).matchAll(/\]\(([\w./-]*)(?:#([^)]+))?\)/g)]
    .map(([text, file, to]) => ({ page, text, target: file ? path.join(path.dirname(page), file) : page, to })));
  assert.ok(links.filter(({ to }) => to).length >= 100);
  const broken = links.filter(({ target, to }) => !fs.existsSync(path.join(sourceDirectory, target)) || (to && !anchors(target).includes(to)));
  assert.deepEqual(broken.map(({ page, text }) => `${page}: ${text}`), []);
});

test('the index lists every page', () => {
  const index = read('docs/README.md');
  const pages = pagesIn('docs').map((page) => path.relative('docs', page));
  assert.deepEqual(pages.filter((page) => page !== 'README.md' && !index.includes(`](${page})`)), []);
});

test('a missing line is noticed', () => {
  assert.ok(matches('a  b\nc d\n', ['a b', 'c ...']));
  assert.ok(!matches('c d\na b\n', ['a b', 'c ...']), 'in order');
  assert.ok(!matches('a b\n', ['a']), 'the whole line');
});
