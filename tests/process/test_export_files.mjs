// Tests what exports and backups cost and leave behind: an export of some entries reads only their
// decisions, and an interrupted one leaves no file, also on a file system without O_TMPFILE.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { parsed } from './support/changes.mjs';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';

const PATIENT = ['--timeout', '60s']; // a busy machine may cause an election
const decisionsOf = (text) => parsed(text).filter(({ schema }) => schema === 'conclave.decision.v1');

// Listens on a free port until the test ends. Returns the address.
async function listen(t, onConnection) {
  const server = net.createServer((socket) => onConnection(socket.on('error', () => {})));
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(null)));
  t.after(() => server.close());
  return `127.0.0.1:${/** @type {net.AddressInfo} */ (server.address()).port}`;
}

function openFiles(pid) {
  return fs.readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
    try {
      return [fs.readlinkSync(`/proc/${pid}/fd/${fd}`)];
    } catch {
      return []; // it was closed meanwhile
    }
  });
}

test('exports and backups', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const exported = async (args, options) => {
    const result = await cluster.conclave(['export', ...args, ...PATIENT], options);
    assert.equal(result.status, 0, result.error);
    return result.out;
  };
  const open = (poll, questions, duration = '1h') => cluster.json(['poll', 'open', poll, '--title', poll, '--for', duration,
    ...Array.from({ length: questions }, (_, i) => ['--question', `q${i},policy=simple-majority,title=Shall we?`]).flat()]);

  await t.test('some entries have their own decisions, and read no others', async (range) => {
    await open('b', 1);
    const from = (await cluster.json(['poll', 'close', 'b', '--yes'])).index;
    await open('a', 2);
    await cluster.json(['poll', 'cancel', 'a', '--reason', 'Too early.']);
    await open('a-1', 1, '1s'); // its decisions come before those of "a", because "-" is less than "/"
    await until('the deadline has passed', async () => (await cluster.conclave(['decision', 'show', 'a-1/q0'])).status === 0);
    const to = (await cluster.json(['decision', 'show', 'a-1/q0'])).index;
    for (const poll of ['0', 'a0', 'z']) {
      await open(poll, 60);
      await cluster.json(['poll', 'close', poll, '--yes']);
    }

    const all = decisionsOf(await exported([]));
    assert.equal(all.length, 184);
    let receivedBytes = 0;
    const endpoints = await listen(range, (client) => {
      const node = net.connect(cluster.portBase + 101, '127.0.0.1').on('error', () => {});
      client.pipe(node).on('data', (data) => { receivedBytes += data.length; }).pipe(client);
    });
    const text = await exported(['--from', from, '--to', to], { endpoints });
    assert.deepEqual(decisionsOf(text).map(({ id }) => id), ['a-1/q0', 'a/q0', 'a/q1', 'b/q0']);
    assert.ok(receivedBytes > 2000 && receivedBytes < 2 * text.length, `${receivedBytes} bytes were received for ${text.length}`);
    for (let first = 1; first <= Number(to) + 4; first++) {
      assert.deepEqual(decisionsOf(await exported(['--from', String(first), '--to', String(first + 2)])),
        all.filter(({ index }) => Number(index) >= first && Number(index) <= first + 2), `from ${first}`);
    }
  });

  const directory = path.join(cluster.directory, 'out');
  const file = path.join(directory, 'hive');
  fs.mkdirSync(directory);
  const isUnchanged = (why) => {
    assert.deepEqual(fs.readdirSync(directory), ['hive'], why);
    assert.equal(fs.readFileSync(file, 'utf8'), 'old', why);
  };
  const silent = await listen(t, (socket) => socket.resume());
  const withoutUnnamed = { LD_PRELOAD: path.join(binaryDirectory, 'test-cut-off.so'), NO_UNNAMED_FILES: '1' };
  const skip = process.getuid() !== 0 && 'only root may list the open files of conclave';

  for (const args of [['export', '--out', file], ['backup', 'save', '--force', file]]) {
    for (const environment of [{}, withoutUnnamed]) {
      await t.test(`${args[0]} leaves no unfinished file${environment === withoutUnnamed ? ' without O_TMPFILE' : ''}`, { skip }, async () => {
        fs.writeFileSync(file, 'old');
        const lost = await cluster.conclave([...args, '--timeout', '100ms'], { endpoints: silent, environment });
        assert.equal(lost.status, 5, lost.error);
        isUnchanged('no cluster');

        const full = await run('sh', ['-c', 'trap "" XFSZ; ulimit -f 8; exec "$@"', 'sh', path.join(binaryDirectory, 'conclave'), ...args, ...PATIENT],
          { environment: { ...environment, CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') } });
        assert.equal(full.status, 1);
        assert.match(full.error, /hive cannot be written: File too large/);
        isUnchanged('no space');

        for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL']) {
          let child;
          const ended = cluster.conclave([...args, '--timeout', '100s'], { endpoints: silent, environment, started: (started) => { child = started; } });
          await until('it has its file and waits for the node', () => {
            const names = openFiles(child.pid);
            return names.some((name) => name.startsWith(`${directory}/`)) && names.filter((name) => name.startsWith('socket:')).length > 3;
          });
          child.kill(signal);
          assert.equal((await ended).signal, signal);
          if (signal === 'SIGKILL' && environment === withoutUnnamed) {
            assert.match(fs.readdirSync(directory).sort().join(' '), /^hive hive\.[0-9a-f]{16}\.partial$/);
          } else {
            isUnchanged(signal);
          }
        }

        assert.equal((await cluster.conclave([...args, ...PATIENT], { environment })).status, 0);
        assert.deepEqual(fs.readdirSync(directory), ['hive'], 'the next run removes what a killed one has left');
        assert.equal((await cluster.conclave(['verify', '--export', file])).status, 0);
      });
    }
  }

  await t.test('an export that waits for a checkpoint makes the nodes hurry', async (hurry) => {
    let sent = '';
    const endpoints = await listen(hurry, (client) => {
      const node = net.connect(cluster.portBase + 101, '127.0.0.1').on('error', () => {});
      client.on('data', (data) => { sent += data.toString('latin1'); }).pipe(node).pipe(client);
    });
    let count = 0;
    await until('an export to begin before the next regular checkpoint', async () => {
      const { index } = await open(`late-${count++}`, 1);
      assert.ok((await exported([], { endpoints })).includes(`"index":"${index}"`));
      return sent.includes('record.receipt');
    });
  });

  await t.test('a replaced file stays whole for those who still have it', async () => {
    const old = Buffer.alloc(9 * 1024 * 1024, 'old'); // large enough to be freed in steps
    fs.writeFileSync(file, old);
    const reader = fs.openSync(file, 'r');
    await exported(['--out', file]);
    assert.ok(fs.readFileSync(reader).equals(old));
    fs.closeSync(reader);
    fs.writeFileSync(file, old);
    fs.linkSync(file, `${file}.link`);
    await exported(['--out', file]);
    assert.ok(fs.readFileSync(`${file}.link`).equals(old));
    await exported(['--out', `${file}.link`]);
    assert.equal((await cluster.conclave(['verify', '--export', `${file}.link`])).status, 0);
  });

  await t.test('only a regular file is replaced', async () => {
    const result = await cluster.conclave(['export', '--out', directory]);
    assert.equal(result.status, 2);
    assert.match(result.error, /is not a regular file/);
  });
});
