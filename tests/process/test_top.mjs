// Tests conclave top in a real terminal (tmux): nodes that fail and return, and votes. Also tests
// its output to pipes, and the to-do list, which a terminal shows first.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import path from 'node:path';
import test from 'node:test';
import { Cluster, run, until, binaryDirectory } from './support/cluster.mjs';

// A terminal of a separate tmux server that runs one command.
class Terminal {
  static async open(t, directory, command, columns, lines) {
    const terminal = new Terminal();
    terminal.socket = `${directory}/tmux`;
    t.after(() => terminal.tmux('kill-server')); // do this while the socket exists, because the end of the cluster removes it
    const result = await terminal.tmux('new-session', '-d', '-s', 'top', '-x', String(columns), '-y', String(lines), command);
    assert.equal(result.status, 0, result.error);
    return terminal;
  }

  tmux(...args) {
    return run('tmux', ['-S', this.socket, '-f', '/dev/null', ...args], { environment: { LC_ALL: 'C.UTF-8', TERM: 'xterm-256color' } });
  }

  async text() {
    return (await this.tmux('capture-pane', '-p', '-t', 'top')).out;
  }

  // Waits until the screen matches, and returns it.
  shows(pattern) {
    let text = '';
    return until(`the screen to show ${pattern}`, async () => {
      text = await this.text();
      return pattern.test(text) ? text : null;
    }).catch((error) => { throw new Error(`${error.message}; it shows:\n${text}`); });
  }
}

test('conclave top', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const ada = await cluster.admit('ada');
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea \u202eor coffee', '--for', '2h', '--question', 'q,title=Tea?']);
  await cluster.json(['poll', 'open', 'cake', '--title', 'Cake', '--for', '1h', '--question', 'q,title=Cake?']);

  await t.test('to a pipe, it prints once', async () => {
    await cluster.json(['vote', 'tea', 'q=yes', '--yes'], { key: ada });
    const once = await until('a look while somebody leads', async () => {
      const looked = await cluster.conclave(['top', '--interval', '200ms']); // without a terminal it prints once
      return looked.status !== 5 && looked;
    });
    assert.equal(once.status, 0, once.error);
    assert.match(once.out, /healthy\n\nNODE +ADDRESS +ROLE/);
    assert.match(once.out, /\ncake +0\/2 .* +59m \d+s +Cake\ntea +1\/2 .* +1h 59m +Tea/); // polls are ordered by their end
    assert.match(once.out, /Tea \\u202eor coffee/); // a title cannot send control sequences to the terminal
  });

  await t.test('JSON: the rates are those between two samples', async () => {
    let votes;
    const top = await until('a look while ballots come', async () => { // there are no rates if the machine was paused or during an election
      let looked = false;
      const looking = cluster.conclave(['top', '--interval', '3s', '--json']).finally(() => { looked = true; });
      for (votes = 0; !looked; votes++) await cluster.json(['vote', 'cake', `q=${votes % 2 === 0 ? 'yes' : 'no'}`, '--yes'], { key: ada });
      const { status, out, error } = await looking;
      assert.ok([0, 5].includes(status), error);
      return status === 0 && (votes > 5 || Number(JSON.parse(out).ballots_per_second) > 0) && JSON.parse(out);
    });
    assert.equal(top.schema, 'conclave.top.v1');
    assert.equal(top.nodes.length, 3);
    assert.deepEqual(top.polls.map((poll) => poll.id), ['cake', 'tea']);
    assert.ok(Number(top.ballots_per_second) > 0.3 && Number(top.ballots_per_second) <= votes / 3 + 0.1, `${top.ballots_per_second} of ${votes} votes`);
    assert.ok(Number(top.p50_us) <= Number(top.p99_us) && Number(top.p50_us) > 0, `${top.p50_us} ${top.p99_us}`);
    assert.equal(top.nodes[0].http, cluster.httpAddress(1));
  });

  await t.test('what waits for a member', async (inner) => {
    await cluster.json(['poll', 'open', 'walk', '--title', 'A walk', '--for', '90m', '--question', 'q,title=Walk?']);
    const { items, member } = await cluster.json(['todo'], { key: ada });
    assert.equal(member, 'ada');
    assert.deepEqual(items.map(({ kind, id, command }) => [kind, id, command]), [['vote', 'walk', 'conclave vote walk']]);
    // `conclave` alone shows the list to a person. Programs get the usage error of test_wrong_words.mjs.
    const command = `export CONCLAVE_ENDPOINTS=${cluster.endpoints()} CONCLAVE_KEY=${ada}; ${binaryDirectory}/conclave; ${binaryDirectory}/conclave status; read -r line`;
    const terminal = await Terminal.open(inner, cluster.directory, command, 100, 30);
    await terminal.shows(/vote +A walk\n +conclave vote walk\n`conclave help`[^]*\n1 thing waits for you, due in 1 h \d+ min .*: conclave todo/);
  });

  await t.test('watch --mine follows the list, also when its node dies', async (inner) => {
    const child = spawn(path.join(binaryDirectory, 'conclave'), ['watch', '--mine', '--json', '--count', '2'],
      { env: { ...process.env, CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: ada }, stdio: ['ignore', 'pipe', 'pipe'] });
    inner.after(() => child.kill('SIGKILL'));
    const ended = new Promise((resolve) => { child.on('close', resolve); });
    let out = '';
    let error = '';
    child.stdout.on('data', (data) => { out += data; });
    child.stderr.on('data', (data) => { error += data; });
    const shows = (change, id) => until(`${change} ${id}`, async () => out.split('\n').slice(0, -1).map((line) => JSON.parse(line))
      .some((line) => line.change === change && line.id === id)).catch((failure) => { throw new Error(`${failure.message}\n${out}${error}`); });
    await shows('waits', 'walk');
    await cluster.json(['vote', 'walk', 'q=yes', '--yes'], { key: ada });
    await shows('settled', 'walk');
    await cluster.local('kill', '1'); // the first endpoint, so usually the one that is watched
    await cluster.json(['poll', 'open', 'swim', '--title', 'A swim', '--for', '90m', '--question', 'q,title=Swim?']);
    await shows('new', 'swim');
    assert.equal(await ended, 0);
    await cluster.local('up');
  });

  await t.test('the screen: a node fails and returns, the size changes, q ends the program', async (inner) => {
    const command = `env CONCLAVE_ENDPOINTS=${cluster.endpoints()} ${binaryDirectory}/conclave top --interval 200ms; echo ended with $?; read -r line`;
    const terminal = await Terminal.open(inner, cluster.directory, command, 100, 30);
    const first = await terminal.shows(/healthy/);
    assert.match(first, /\n +1 {2}127\.0\.0\.1:\d+ +(leader|follower) /);
    assert.match(first, /\nq ends/);
    await cluster.json(['vote', 'tea', 'q=no', '--yes']); // the chair's ballot
    await terminal.shows(/\ntea +2\/2 ██████████/);
    await cluster.local('kill', '2');
    await terminal.shows(/degraded, 2 of 3[^]*\n +2 {2}\S+ +down .*refused/);
    await terminal.tmux('resize-window', '-t', 'top', '-x', '50', '-y', '14');
    const small = await terminal.shows(/^(?!.{51})[^]*q ends/);
    assert.ok(small.split('\n').every((line) => line.length <= 50), small);
    await terminal.tmux('resize-window', '-t', 'top', '-x', '80', '-y', '24');
    await cluster.local('kill', '3');
    // The reason does not fit into the table, so it is printed below.
    await terminal.shows(/no quorum[^]*\nnode 1: not ready: leader: none is known: the cluster may have no quorum\n[^]*\nnothing is decided until 2 of 3 voting nodes are up/);
    await terminal.tmux('resize-window', '-t', 'top', '-x', '100', '-y', '30');
    await cluster.local('up');
    await terminal.shows(/healthy[^]*\n +2 {2}\S+ +(leader|follower)/);
    await terminal.tmux('send-keys', '-t', 'top', 'q');
    await terminal.shows(/ended with 0/);
  });

  await t.test('no node answers: it reports this, and keeps trying', async () => {
    await cluster.local('down');
    const once = await cluster.conclave(['top', '--once', '--timeout', '2s']);
    assert.equal(once.status, 5);
    assert.match(once.out, /no quorum[^]*refused/);
    const wrong = await cluster.conclave(['top', '--interval', '1ms']);
    assert.equal(wrong.status, 2);
    assert.match(wrong.error, /from 100ms to 1h/);
  });
});
