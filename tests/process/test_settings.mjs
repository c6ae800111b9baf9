// Tests settings and arguments as people type them: reloads after a change of the INI file, paths
// that look like comments, blanks after commas, and `-` in place of a path.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';

// Starts a server with an INI file. Returns a function that changes the file, reloads the server,
// and resolves to the log's new lines once they match `last`.
async function startServer(t, program, file, flags, ready) {
  const child = spawn(path.join(binaryDirectory, program), ['--config', file, ...flags]);
  const ended = once(child, 'exit');
  t.after(() => child.kill() && ended);
  let log = '';
  child.stderr.on('data', (bytes) => (log += bytes));
  await until(`${program} runs`, () => child.exitCode !== null || log.includes(ready));
  assert.equal(child.exitCode, null, log);
  return async (change, last) => {
    log = '';
    fs.writeFileSync(file, change(fs.readFileSync(file, 'utf8')));
    child.kill('SIGHUP');
    await until(`${program} logs ${last}`, () => last.test(log));
    return log;
  };
}

const changedKeys = (log) =>
  [...log.matchAll(/needs a restart.* key="?(\w+)/g)].map(([, key]) => key);

test('settings and arguments', { timeout: 120_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const directory = path.join(cluster.directory, 'club #2');
  fs.mkdirSync(directory);
  const conclave = (line) => cluster.conclave(line.split(' '), { directory });

  await t.test('`-` is never the name of a file', async () => {
    for (const line of [
      'backup save -',
      'backup verify -',
      'backup save --incremental -',
      'backup save good --metrics -',
      'key new ada --key -',
      'cluster ticket 1 --out -',
      'witness - --once',
      'import minutes -',
    ]) {
      const { status, error } = await conclave(line);
      assert.equal(status, 2, line);
      assert.match(error, /needs a path, not -/);
    }
    assert.match((await conclave('calendar --all --out -')).out, /^BEGIN:VCALENDAR/);
    assert.match((await conclave('export --out -')).out, /"genesis"/);
    const twice = await conclave('proposal submit p --title P --file - --effects -');
    assert.match(twice.error, /only one input can be -/);
    assert.deepEqual(fs.readdirSync(directory), []);
  });

  await t.test('blanks around commas', async () => {
    const endpoints = `${cluster.endpoint(1)} , ${cluster.endpoint(1)}, `;
    await cluster.json(['member', 'update', 'chair', '--class', 'east, west'], { endpoints });
    assert.deepEqual((await cluster.json(['member', 'show', 'chair'])).classes, ['east', 'west']);
  });

  await t.test("a poll's file is taken whole, or refused with the cause", async () => {
    const questions = 'for: 1h\nquestions: [{id: q, title: Q, policy: simple-majority}]\n';
    const open = (start, ...options) =>
      cluster.conclave(['poll', 'open', 'p', '--file', '-', ...options], {
        input: start + questions,
      });
    assert.match((await open('title:\n')).error, /:1: title has no value/);
    assert.match((await open('title: Motion #12\n')).error, /:1: # would cut this value off/);
    assert.match((await open('title: T\nsecret: yes\n')).error, /:2: secret must be true or false/);
    assert.match(
      (await open('title: T\n', '--question', 'r,title=R')).error,
      /both have questions/,
    );
    assert.equal((await open('title: "Motion #12" #1 on the agenda\n')).status, 0);
    assert.equal((await cluster.json(['poll', 'show', 'p'])).title, 'Motion #12');
  });

  await t.test('an empty value of a required setting is refused', async () => {
    const file = path.join(cluster.directory, 'empty.ini');
    fs.writeFileSync(file, '[cluster]\nendpoints =\n');
    const { status, error } = await run(path.join(binaryDirectory, 'conclave-web'), [
      '--config',
      file,
    ]);
    assert.equal(status, 2);
    assert.match(error, /empty\.ini:2: endpoints is empty/);
  });

  await t.test('a reload of a node names the changed settings', async (t) => {
    const node = `1=${cluster.endpoint(7)}, ${cluster.endpoint(8)}`;
    const init = ['init', '--name', 'new', '--chair', 'chair', '--node', node, '--out', directory];
    await cluster.json([...init, '--tls']);
    const file = path.join(directory, 'node1.ini');
    const flags = ['--bootstrap', path.join(directory, 'genesis'), '--log-level', 'info'];
    const reload = await startServer(t, 'conclaved', file, flags, 'msg="started"');
    assert.ok(fs.existsSync(path.join(directory, 'node1', 'log')));
    const reloaded = /certificates were reloaded.*node1\.pem/;
    const overridden = await reload((text) => text.replace('= info', '= warn'), reloaded);
    assert.deepEqual(changedKeys(overridden), []);
    const renamed = await reload((text) => text.replace('node1.pem', 'renewed.pem'), reloaded);
    assert.deepEqual(changedKeys(renamed), ['certificate']);
    const broken = await reload((text) => `[nodes]\n${text}`, reloaded);
    assert.match(broken, /a restart would fail.*node1\.ini:1: there is no section/);
  });

  await t.test('a reload of a gateway names the changed settings', async (t) => {
    const file = path.join(directory, 'web.ini');
    fs.writeFileSync(file, `[web]\nlisten = ${cluster.endpoint(9)} # local\npath = /vote\n`);
    const flags = ['--endpoints', cluster.endpoints()];
    const reload = await startServer(t, 'conclave-web', file, flags, 'msg="serving"');
    const log = await reload((text) => text.replace('path = /vote', ''), /msg="reloaded"/);
    assert.deepEqual(changedKeys(log), ['path']);
  });
});
