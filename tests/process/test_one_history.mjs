// Tests that a cluster does not start twice under one id, and that clients notice if it has a second history nevertheless.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Client as Agent } from '../../cluster/hive.d/client.mjs';
import { decode, encode, newKey, signCommand } from './second-client/client.mjs';
import { Cluster, binaryDirectory, run, takePortBase, until } from './support/cluster.mjs';
import { Node, ask } from './support/node.mjs';

const NODES = [1, 2, 3];
const conclaved = path.join(binaryDirectory, 'conclaved');
const read = (file) => fs.readFileSync(file, 'utf8');
const sizeOf = (receipt) => Number(/^conclave\/[0-9a-f]{32}\n(\d+)$/m.exec(read(receipt))[1]);

// Makes the files of a cluster of one node in `directory`.
async function makeSingle(directory, portBase) {
  const made = await run(path.join(binaryDirectory, 'conclave'), ['init', '--name', 'one', '--chair', 'chair', '--key', `${directory}.key`,
    '--out', directory, '--node', `1=127.0.0.1:${portBase + 1},127.0.0.1:${portBase + 101}`, '--json']);
  assert.equal(made.status, 0, made.error);
  const config = ['--config', path.join(directory, 'node1.ini')];
  return { config, first: [...config, '--bootstrap', path.join(directory, 'genesis')], data: path.join(directory, 'node1'),
    note: path.join(directory, 'started', `${JSON.parse(made.out).cluster}.1`) };
}

async function startAndStop(t, log, args) {
  fs.rmSync(log, { force: true });
  const node = new Node(t, log, ...args).start();
  await until('the node starts or ends', () => node.text().includes('msg="started"') || node.process.exitCode !== null);
  await node.end();
  assert.match(node.text(), /msg="started"/);
  return node.text();
}

test('a node is bootstrapped only once', async (t) => {
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  t.after(() => fs.rmSync(scratch, { recursive: true, force: true }));
  const portBase = await takePortBase();
  const log = path.join(scratch, 'log');
  const refused = async (args) => {
    const { status, error } = await run(conclaved, args);
    assert.equal(status, 2, error);
    assert.match(error, /--bootstrap: this node has run before .*--join.*conclave restore/);
    return error;
  };

  await t.test('neither another directory nor a wiped one is accepted, but the old one is', async (t) => {
    const { first, data } = await makeSingle(path.join(scratch, 'twice'), portBase);
    await startAndStop(t, log, first);
    assert.ok((await refused([...first, '--data-dir', path.join(scratch, 'elsewhere')])).includes(`with its data in ${fs.realpathSync(data)} `));
    await startAndStop(t, log, first);
    fs.rmSync(data, { recursive: true });
    await refused(first);
  });

  await t.test('a node without a note, as releases leave it, gets one that follows its data', async (t) => {
    const { config, first, data, note } = await makeSingle(path.join(scratch, 'upgraded'), portBase);
    await startAndStop(t, log, first);
    fs.rmSync(path.dirname(note), { recursive: true });
    await startAndStop(t, log, config);
    assert.equal(read(note), `${fs.realpathSync(data)}\n`);
    fs.renameSync(data, `${data}.moved`);
    await startAndStop(t, log, [...config, '--data-dir', `${data}.moved`]);
    assert.match(await refused(first), /with its data in \S+node1\.moved /);
  });

  await t.test('a node that cannot keep its note warns, and runs', async (t) => {
    const { first, note } = await makeSingle(path.join(scratch, 'read-only'), portBase);
    fs.writeFileSync(path.dirname(note), ''); // a file in place of the directory stops root too
    assert.match(await startAndStop(t, log, first), /level=warn .*msg="cannot record that this node has run/);
  });

  await t.test('a first start that is killed at any sync can be repeated', async (t) => {
    if ((await run('sh', ['-c', 'strace -o /dev/null true'])).status !== 0) return t.skip('strace does not work here');
    const { first, data, note } = await makeSingle(path.join(scratch, 'killed'), portBase);
    const outcomes = new Set();
    for (const call of ['fsync', 'fdatasync']) { // strace counts each call separately
      for (let nth = 1, reached = false; !reached; nth++) {
        for (const file of [data, path.dirname(note)]) fs.rmSync(file, { recursive: true, force: true });
        let text = '';
        const started = (child) => child.stderr.on('data', (piece) => {
          text += piece;
          const pid = !reached && /msg="started".* pid=(\d+)/.exec(text)?.[1];
          reached ||= Boolean(pid);
          if (pid) run('kill', ['-KILL', pid]); // fails if strace was faster
        });
        await run('strace', ['-o', '/dev/null', '-e', `trace=${call}`, '-e', `inject=${call}:signal=KILL:when=${nth}`, conclaved, ...first], { started });
        assert.ok(nth < 100, text);
        outcomes.add(`${text.includes('msg="bootstrapped"')} ${fs.existsSync(note)}`);
        await startAndStop(t, log, first);
        assert.ok(fs.existsSync(note));
      }
    }
    assert.deepEqual([...outcomes].sort(), ['false false', 'true false', 'true true'], 'kills before the identity, before the note, and after it');
    // A kill between creating the checkpoint's file and writing it.
    fs.rmSync(path.join(data, 'checkpoint'), { force: true });
    fs.writeFileSync(path.join(data, 'checkpoint.new'), '');
    await startAndStop(t, log, first);
  });
});

test('clients notice a second history', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const disk = (node) => path.join(cluster.data, `node${node}`);
  const { cluster: id } = await cluster.json(['cluster', 'show']);
  const keeping = (root, more) => ({ environment: { CONCLAVE_RECEIPTS: file(root) }, ...more });
  const kept = (root) => fs.readdirSync(file(`${root}/${id}`)).filter((name) => name.endsWith('.tlog-proof')).map((name) => file(`${root}/${id}/${name}`));
  const commandCount = async () => (await cluster.json(['cluster', 'show'])).counts.commands;
  const touch = ['member', 'update', 'chair', '--name', 'chair'];
  const forks = async (words, options) => {
    const before = await commandCount();
    const { status, error } = await cluster.conclave([...words, '--json', '--timeout', '60s'], options);
    assert.equal(status, 1, error);
    assert.equal(JSON.parse(error).code, 'fork', error);
    assert.equal(await commandCount(), before, 'nothing was sent');
    return JSON.parse(error).message;
  };
  const allSigned = () => until('a final checkpoint of the whole log on all nodes', async () => {
    const answers = await Promise.all(NODES.map((node) => ask(cluster.portBase + 100 + node, 'record.checkpoint', {})));
    return answers.every(({ result }) => result && result.final === result.size) && answers[0].result.size;
  });
  const startNodes = async () => {
    const nodes = NODES.map((node) => new Node(t, file(`node${node}.log`), '--node-id', String(node), '--data-dir', disk(node)).start());
    await cluster.is('healthy');
    return nodes;
  };
  const copyDisks = async (from, to) => {
    for (const node of NODES) {
      fs.rmSync(to(node), { recursive: true, force: true });
      assert.equal((await run('cp', ['-a', '--sparse=always', from(node), to(node)])).status, 0);
    }
  };
  const startGateway = async () => {
    const child = spawn(path.join(binaryDirectory, 'conclave-web'), ['--listen', new URL(cluster.webUrl()).host, '--endpoints', cluster.endpoints(),
      '--state-dir', file('gateway')], { stdio: 'ignore' });
    const ended = new Promise((resolve) => { child.on('exit', resolve); });
    const stop = () => { child.kill(); return ended; };
    t.after(stop);
    await until('the gateway answers', () => fetch(`${cluster.webUrl()}/api/v1`).then((answer) => answer.ok, () => false));
    return stop;
  };
  const { seed, publicKey } = newKey();
  const post = async (kind = 'ballot.cast', body = { poll: 'lunch', answers: [{ q: 'q', a: 'yes' }] }) => (await fetch(`${cluster.webUrl()}/api/v1/commands`, {
    method: 'POST', headers: { 'Content-Type': 'application/octet-stream' },
    body: signCommand({ cluster: Buffer.from(id, 'hex'), author: 'web', seed, kind, body }) })).json();

  await cluster.json(['member', 'admit', 'web', '--public-key', Buffer.from(publicKey).toString('hex')]);
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--for', '1h', '--question', 'q,policy=simple-majority,title=Pizza?']);
  await cluster.local('down');
  await copyDisks(disk, (node) => file(`snapshot${node}`));
  let nodes = await startNodes();

  // The first history. The voter has only a receipt, as from a release. The others have none.
  let stopGateway = await startGateway();
  const voteByGateway = () => until('a ballot through the gateway', async () => {
    const reply = await post();
    assert.ok(reply.code === 'ok' || reply.retryable, JSON.stringify(reply));
    return reply.code === 'ok';
  });
  await voteByGateway();
  const gatewayKnows = await allSigned();
  await voteByGateway(); // the gateway fetches a checkpoint after each command, and this one covers the first ballot
  const ballot = await cluster.json(['vote', 'lunch', 'q=yes'], keeping('voter'));
  await until('the receipt', async () => (await cluster.conclave(['receipt', '--pending'], keeping('voter'))).status === 0);
  fs.rmSync(file(`voter/${id}/.checkpoint`), { force: true });
  const [receipt] = kept('voter');
  const receiptText = read(receipt);
  const signedSize = await allSigned();
  await cluster.json(touch, keeping('chair'));
  assert.equal(sizeOf(file(`chair/${id}/.checkpoint`)), signedSize);
  const agent = await Agent.start({ command: path.join(binaryDirectory, 'conclave'), args: ['mcp', '--confirm', 'never'],
    env: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key'), CONCLAVE_RECEIPTS: file('agent'), XDG_DATA_HOME: file('data') } });
  t.after(() => agent.close());
  await agent.call('comment_add', { on: 'poll/lunch', body: 'In the first history.' });
  await until('the gateway remembers its ballot', () => fs.existsSync(file(`gateway/${id}/.checkpoint`)) && sizeOf(file(`gateway/${id}/.checkpoint`)) >= gatewayKnows);
  const firstSize = await allSigned();

  await t.test('a receipt for the same leaf leaves the file as it is', async () => {
    await cluster.json(['receipt', 'lunch'], keeping('voter'));
    assert.deepEqual(kept('voter').map(read), [receiptText]);
  });

  await t.test('--out moves an earlier receipt aside', async () => {
    fs.mkdirSync(file(`out/${id}`), { recursive: true });
    const out = file(`out/${id}/mine.tlog-proof`);
    fs.writeFileSync(out, receiptText);
    await cluster.json(['receipt', 'lunch', 'web', '--out', out]);
    assert.notEqual(read(out), receiptText);
    assert.deepEqual(kept('out').filter((name) => name !== out).map(read), [receiptText]);
  });

  await t.test('a damaged memory is replaced, and raises no alarm', async () => {
    fs.mkdirSync(file(`damaged/${id}`), { recursive: true });
    fs.writeFileSync(file(`damaged/${id}/.checkpoint`), receiptText.replace(`\n${sizeOf(receipt)}\n`, '\n999999\n'));
    await cluster.json(touch, keeping('damaged'));
    assert.equal(sizeOf(file(`damaged/${id}/.checkpoint`)), firstSize);
  });

  await t.test('a node that lags raises no alarm', async () => {
    await nodes[2].end();
    await cluster.json(['vote', 'lunch', 'q=no'], keeping('late'));
    await until('the receipt', async () => (await cluster.conclave(['receipt', '--pending'], keeping('late'))).status === 0);
    for (const node of nodes) await node.end();
    nodes[2].start();
    await until('node 3 answers', () => ask(cluster.portBase + 103, 'hello', {}).then(() => true, () => false));
    const alone = await cluster.conclave([...touch, '--json', '--timeout', '1s'], keeping('late', { endpoints: cluster.endpoint(3) }));
    assert.equal(alone.status, 5, alone.error);
    nodes[0].start();
    await cluster.json(touch, keeping('late', { endpoints: cluster.endpoint(3) }));
    assert.deepEqual(fs.readdirSync(file(`late/${id}`)).filter((name) => name.startsWith('fork-')), []);
  });

  for (const node of nodes) await node.end();
  await copyDisks((node) => file(`snapshot${node}`), disk);
  nodes = await startNodes();

  await t.test('after snapshots of all disks were put back, a vote fails and the evidence is kept', async () => {
    const message = await forks(['vote', 'lunch', 'q=no'], keeping('voter'));
    assert.ok(read(/the evidence is in (.*)$/.exec(message)[1]).includes(receiptText));
    assert.deepEqual(kept('voter').map(read), [receiptText]);
  });

  await t.test('a client without receipts notices by its checkpoint', () => forks(touch, keeping('chair')));

  await t.test('an agent that stayed connected notices', async () => {
    const before = await commandCount();
    await assert.rejects(agent.call('comment_add', { on: 'poll/lunch', body: 'In the second history.' }), /lost or changed its history/);
    assert.equal(await commandCount(), before);
  });

  await t.test('the gateway notices, also after its restart', async () => {
    const before = await commandCount();
    const settled = () => until('an answer', async () => { const reply = await post(); return !reply.retryable && reply.code; });
    assert.equal(await settled(), 'fork');
    await stopGateway();
    stopGateway = await startGateway();
    for (let i = 0; i < 10; i++) assert.equal(await settled(), 'fork'); // the first ballot makes the pipeline connect
    assert.equal(await commandCount(), before);
  });

  await t.test('a command goes to an endpoint that has the first history, with a warning', async () => {
    // Stands in for a node of the first history: it shows the voter's root, and accepts any command.
    const root = Buffer.from(/^conclave\/\w+\n\d+\n(.*)$/m.exec(receiptText)[1], 'base64');
    const answers = { hello: { cluster: Buffer.from(id, 'hex') }, 'record.checkpoint': { size: firstSize, final: 0 },
      'record.proof': { root, hashes: [] }, submit: { code: 'ok', index: 777, position: 0, result: {} } };
    const server = net.createServer((socket) => socket.on('data', (request) => {
      const [, number, method] = decode(request);
      socket.write(encode([1, number, answers[method] ? null : ['unknown_method', method, {}], answers[method] ?? null]));
    }).on('error', () => socket.destroy()));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.after(() => server.close());
    const before = await commandCount();
    const { status, out, error } = await cluster.conclave([...touch, '--timeout', '60s'],
      keeping('voter', { endpoints: `${cluster.endpoint(await cluster.leader())},127.0.0.1:${server.address().port}` }));
    assert.equal(status, 0, error);
    assert.match(out, /log 777/);
    assert.match(error, /^conclave: using another node, because one says that the cluster has lost/);
    assert.equal(await commandCount(), before);
  });

  await t.test('cluster.set-aside is not held back', async () => {
    const { code } = await post('cluster.set-aside', {});
    assert.ok(['not_chair', 'bad_request', 'unknown_kind'].includes(code), code);
  });

  await t.test('a second history that has grown longer is noticed too', async () => {
    for (let i = 0; i <= firstSize; i++) await cluster.json(['vote', 'lunch', 'q=no']);
    assert.ok(await allSigned() > firstSize);
    await forks(['vote', 'lunch', 'q=no'], keeping('voter'));
    await forks(touch, keeping('chair'));
    assert.equal(sizeOf(file(`chair/${id}/.checkpoint`)), signedSize, 'the second history is not remembered');
  });

  await t.test('a receipt with another leaf for the same place is kept beside the first', async () => {
    // An election may have put an entry without commands at the ballot's index, so look for the leaf's number.
    const numberOf = (text) => /^index (\d+)$/m.exec(text)[1];
    let index = Number(ballot.index) - 5;
    await until('the same leaf number in the second history', async () => {
      const { status, out } = await cluster.conclave(['receipt', '--index', String(++index), '--out', '-']);
      return status === 0 && numberOf(out) === numberOf(receiptText);
    }, 60_000);
    const words = ['receipt', '--index', String(index)];
    await cluster.json(words, keeping('second'));
    const [name] = kept('second');
    const second = read(name);
    fs.writeFileSync(name, receiptText);
    assert.match(await forks(words, keeping('second')), /signed two different commands/);
    assert.equal(read(name), receiptText);
    assert.deepEqual(kept('second').map(read).sort(), [receiptText, second].sort());
  });

  await t.test('if only members may read, a member notices, and a stranger gets the usual refusal', async () => {
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    await forks(touch, keeping('chair'));
    assert.equal((await cluster.conclave(['key', 'new', 'stranger', '--key', file('stranger.key')])).status, 0);
    const codeOf = async (options) => JSON.parse((await cluster.conclave([...touch, '--json'], { ...options, key: file('stranger.key') })).error).code;
    assert.equal(await codeOf(keeping('stranger')), await codeOf({}));
  });

  await t.test('a member who moves the directory away accepts the second history', async () => {
    fs.renameSync(file(`voter/${id}`), file('first-history'));
    await cluster.json(['vote', 'lunch', 'q=no'], keeping('voter'));
  });
});
