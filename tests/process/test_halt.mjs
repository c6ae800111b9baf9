// Walks a halt and its end on five nodes while members vote. The nodes run conclaved-with-faults (tests/faults/seeded.h). First a command
// fails an assertion, and then another one crashes the processes. A chair sets each aside. Every acknowledged ballot must be where it was
// acknowledged, and the build without the fault must get the same digest and root when it rebuilds, joins, audits, recovers and restores.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, inParallel, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';
import { commandsOf, recountYesNo, withoutCopies } from './support/recount.mjs';

const ids = [1, 2, 3, 4, 5];
const choices = ['yes', 'no', 'abstain'];
const entriesOf = (text) => text.split('\n').filter((line) => line.startsWith('{"schema":"conclave.entry.v1"'));

// Makes a directory of programs whose conclaved has seeded faults, and returns it.
function linkFaulty(directory) {
  fs.mkdirSync(directory);
  fs.symlinkSync(path.join(binaryDirectory, 'conclaved-with-faults'), path.join(directory, 'conclaved'));
  fs.symlinkSync(path.join(binaryDirectory, 'conclave'), path.join(directory, 'conclave'));
  return directory;
}

// Waits until all nodes are halted at one place, and returns it.
const haltOf = (cluster) => until('all nodes are halted', async () => {
  const { health, nodes } = await cluster.status();
  return health === 'halted' && nodes.every(({ status }) => status?.halted) && nodes[0].status.halted;
});

// Lets members vote until `stop` is called. `acknowledged` has the ballots, and `refusals` the error messages.
function startVoting(cluster, voters, receipts) {
  const voting = { acknowledged: [], refusals: [], stopped: false };
  let turn = 0;
  const loops = Promise.all([0, 1, 2].map(async () => {
    while (!voting.stopped) {
      const mine = turn++;
      const answer = choices[Math.floor(mine / voters.length) % 3];
      const result = await cluster.conclave(['vote', 'first', `q=${answer}`, '--yes', '--json', '--timeout', '5s'],
        { key: voters[mine % voters.length], environment: mine % 4 === 0 ? { CONCLAVE_RECEIPTS: receipts } : {} });
      if (result.status === 0) voting.acknowledged.push({ answer, ...JSON.parse(result.out) });
      else voting.refusals.push(result.out + result.error);
    }
  }));
  voting.more = (count) => {
    const wanted = voting.acknowledged.length + count;
    return until(`${count} more ballots`, () => voting.acknowledged.length >= wanted);
  };
  voting.stop = () => { voting.stopped = true; return loops; };
  return voting;
}

test('five nodes halt while members vote, and go on', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 5);
  const file = (name) => path.join(cluster.directory, name);
  const conclave = async (status, args, options) => {
    const result = await cluster.conclave(args, { directory: cluster.directory, ...options });
    assert.equal(result.status, status, `conclave ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}`);
    return result;
  };
  linkFaulty(file('faulty'));
  // Restarts nodes with this fault, or with the installed program.
  const restart = async (nodes, fault) => {
    cluster.programs = fault ? file('faulty') : binaryDirectory;
    cluster.environment = fault ? { CONCLAVE_FAULT: fault } : {};
    for (const id of nodes) await cluster.local('restart', String(id));
  };
  const settled = () => until('all nodes have one final tree', async () => {
    const all = (await cluster.status()).nodes.map(({ status }) => status);
    return all.every((status) => status && status.applied === all[0].applied && status.record.final === status.record.size) && all;
  });
  const fingerprints = async () => [...new Set((await settled()).map(({ digest, record }) => `${digest} ${record.root}`))];

  const voters = await inParallel(Array.from({ length: 10 }, (_, i) => `voter-${i}`), 4, (id) => cluster.admit(id));
  await conclave(0, ['poll', 'open', 'first', '--title', 'first', '--for', '2h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const submit = (id) => cluster.conclave(['proposal', 'submit', id, '--title', id, '--body', 'Text', '--timeout', '3s'], { key: voters[0] });
  const clusterId = (await cluster.status()).nodes[0].status.cluster;
  await restart(ids, 'command,assertion,poison-1');
  const voting = startVoting(cluster, voters, file('receipts'));
  t.after(() => voting.stop());
  await voting.more(15);

  await t.test('an assertion: the nodes stay up and name the entry, and one command ends the halt', async () => {
    const pids = ids.map((id) => cluster.pid(id));
    assert.equal((await submit('poison-1')).status, 7);
    const { entry, part, cause } = await haltOf(cluster);
    assert.match(cause, /^assertion at seeded\.c:\d+$/);
    const named = `halted at entry ${entry}, part ${part} (${cause})`;
    const { out } = await conclave(5, ['status']);
    t.diagnostic(out);
    assert.ok(out.includes(`conclave cluster set-aside ${entry} --part ${part}`), out);
    for (const id of ids) {
      await until('/readyz names it', async () => (await cluster.http(id, '/readyz')).text === `not ready: applied: ${named}\n`);
      assert.match((await cluster.http(id, '/metrics')).text, new RegExp(`^conclave_halted_entry ${entry}$`, 'm'));
      assert.match(fs.readFileSync(path.join(cluster.data, `node${id}.log`), 'utf8'), new RegExp(`is halted.*entry=${entry} part="?${part}`));
    }
    await until('voters are told', () => voting.refusals.some((text) => text.includes(`cannot apply entry ${entry}`)));
    assert.match((await conclave(5, ['poll', 'list'])).error, /halted/);
    assert.match((await conclave(0, ['poll', 'list', '--stale'])).out, /first/);
    await conclave(0, ['backup', 'save', '--stale', 'halted.backup']);

    const setAside = (at, key) => cluster.conclave(['cluster', 'set-aside', at, '--part', part, '--timeout', '60s'],
      { key, environment: { CONCLAVE_RECEIPTS: file('receipts') } });
    assert.match((await setAside(entry, voters[1])).error, /only somebody who was a chair/);
    assert.match((await setAside(String(entry - 1))).error, /nothing else can be set aside/);
    await cluster.local('kill', String(await cluster.leader())); // four of five signers suffice
    const done = await setAside(entry);
    assert.equal(done.status, 0, done.error);
    t.diagnostic(done.out);
    await voting.more(15);
    assert.equal(ids.filter((id) => cluster.runs(id) && cluster.pid(id) === pids[id - 1]).length, 4);
    await restart(ids.filter((id) => !cluster.runs(id))); // the build without the fault, which has not seen the warrant
    await cluster.is('healthy');
  });

  await t.test('a crash: the nodes start halted', async () => {
    await restart(ids, 'command,crash,poison-2');
    await submit('poison-2');
    // A service manager would start them again. Those that had not learnt of the commit crash later.
    await until('all nodes have crashed and run again', async () => {
      if (!ids.every((id) => cluster.runs(id))) {
        cluster.waitSeconds = 1;
        await cluster.local('up').catch((error) => t.diagnostic(error.message.split('\n')[0])); // it waits for a write in vain
      }
      // A node writes the file before it dies, so only its answer shows that it runs again.
      return ids.every((id) => fs.existsSync(path.join(cluster.data, `node${id}/CRASHED`)))
        && (await cluster.status()).nodes.every(({ status }) => status?.halted);
    });
    cluster.waitSeconds = undefined;
    const { entry, part, cause } = await haltOf(cluster);
    assert.equal(cause, 'the process crashed');
    await cluster.json(['cluster', 'set-aside', entry, '--part', part]);
    await voting.more(15);
  });
  await voting.stop();
  t.diagnostic(`${voting.acknowledged.length} ballots acknowledged, ${voting.refusals.length} attempts failed`);

  await t.test('a query that fails ends no node', async () => {
    await restart([1], 'query,assertion,member.list');
    const pid = cluster.pid(1);
    assert.match((await conclave(1, ['member', 'list', '--timeout', '60s'], { endpoints: cluster.endpoint(1) })).error, /member\.list failed because of a bug/);
    await until('it is counted', async () => /^conclave_query_failures_total [1-9]/m.test((await cluster.http(1, '/metrics')).text));
    await cluster.json(['member', 'list']); // another node answers
    assert.ok(cluster.runs(1) && cluster.pid(1) === pid);
  });

  await t.test('the build without the fault rebuilds and joins', async () => {
    await cluster.local('stop', '2');
    fs.rmSync(path.join(cluster.data, 'node2/state'), { recursive: true });
    await restart([2, 1]);
    const address = (offset) => `127.0.0.1:${cluster.portBase + offset}`;
    await cluster.json(['cluster', 'add', '6', '--peer', address(6), '--client', address(106), '--standby', '--out', file('six.ticket')]);
    const six = new Node(t, file('six.log'), '--node-id', '6', '--data-dir', file('six')).start('--join', file('six.ticket'));
    await until('six nodes', async () => (await cluster.status()).nodes.filter(({ up }) => up).length === 6);
    assert.equal((await fingerprints()).length, 1);
    await cluster.json(['cluster', 'remove', '6']);
    await six.end();
    await cluster.is('healthy');
  });

  const [{ digest, record, cluster: idNow }] = await settled();
  await conclave(0, ['export', '--out', 'log.jsonl']);
  const exported = fs.readFileSync(file('log.jsonl'), 'utf8');
  // Returns whether a file begins with the exported batches.
  const batchesOf = (text) => entriesOf(text).filter((line) => line.includes('"type":"batch"')).join('\n');
  const continues = (name) => batchesOf(fs.readFileSync(file(name), 'utf8')).startsWith(batchesOf(exported));

  await t.test('nothing else is lost, and the export and the receipts verify', async () => {
    assert.equal(idNow, clusterId);
    const commands = withoutCopies(commandsOf(entriesOf(exported).join('\n')));
    for (const { request, index, position, answer } of voting.acknowledged) {
      const found = commands.filter(({ author, nonce }) => `${author}:${nonce}` === request);
      assert.deepEqual(found.map((command) => [command.index, command.position, command.code, command.body.answers[0].a]),
        [[Number(index), Number(position), 'ok', answer]]);
    }
    assert.deepEqual(commands.filter(({ code }) => code !== 'ok').map(({ body, code }) => [body.id, code]),
      [['poison-1', 'set_aside'], ['poison-2', 'set_aside']]);
    const recount = recountYesNo(commands, 'first', 'q');
    const { questions: [tally] } = await cluster.json(['tally', 'first']);
    assert.deepEqual([tally.yes[0], tally.no[0], tally.abstain[0]].map(Number), [recount.yes, recount.no, recount.abstain]);
    const receipts = fs.readdirSync(file(`receipts/${clusterId}`)).filter((name) => name.endsWith('.tlog-proof'));
    assert.ok(receipts.length > 5);
    await conclave(0, ['verify', '--export', 'log.jsonl', ...receipts.map((name) => file(`receipts/${clusterId}/${name}`))]);
  });

  await t.test('backup, recover and restore', async () => {
    await conclave(0, ['backup', 'save', 'saved.backup']);
    await cluster.local('down');
    const recovered = await run(path.join(binaryDirectory, 'conclaved'), ['recover', '--out', file('recovered.backup'), path.join(cluster.data, 'node3')]);
    assert.equal(recovered.status, 0, recovered.error);
    for (const name of ['saved.backup', 'recovered.backup']) {
      assert.ok(continues(name), name);
      const verified = await cluster.json(['backup', 'verify', file(name)]); // compares the replay with the digest and the checkpoint
      const head = JSON.parse(fs.readFileSync(file(name), 'utf8').split('\n', 1)[0]);
      assert.deepEqual([head.digest, verified.final], [digest, record.size], name);
    }
    const port = cluster.portBase;
    await conclave(0, ['restore', 'saved.backup', '--out', 'new', '--node', `1=127.0.0.1:${port + 1},127.0.0.1:${port + 101}`]);
    const node = new Node(t, file('new.log'), '--config', file('new/node1.ini')).start('--bootstrap', file('new/genesis'), '--restore', file('saved.backup'));
    await cluster.is('healthy');
    await cluster.json(['vote', 'first', 'q=yes', '--yes'], { key: voters[0] });
    await settled();
    await conclave(0, ['export', '--out', 'new.jsonl']);
    await conclave(0, ['verify', '--export', 'new.jsonl']);
    assert.ok(continues('new.jsonl'));
    await node.end();
  });
});

test('after the remedies for a closing that was set aside, everything can be read and restored', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const text = async (...args) => {
    const { status, out, error } = await cluster.conclave([...args, '--timeout', '60s']);
    assert.equal(status, 0, error);
    return out;
  };
  const restart = async (programs, environment) => {
    Object.assign(cluster, { programs, environment });
    for (const id of ['1', '2', '3']) await cluster.local('restart', id);
  };
  await restart(linkFaulty(file('faulty')), { CONCLAVE_FAULT: 'closing,assertion,boom' });
  for (const id of ['boom-1', 'boom-2']) {
    await text('poll', 'open', id, '--title', id, '--for', '1s', '--question', 'q,title=Shall we?');
    const { entry, part } = await haltOf(cluster);
    await text('cluster', 'set-aside', entry, '--part', part);
    await cluster.is('healthy');
  }
  assert.deepEqual((await cluster.json(['todo'])).items, []);
  assert.doesNotMatch(await text('report'), /has no quorum yet/);
  assert.match(await text('log', '--limit', '1000'), /closing:0 of entry \d+ set aside by chair\n/);

  await restart(binaryDirectory, {});
  await text('poll', 'cancel', 'boom-1', '--reason', 'A bug');
  await text('poll', 'close', 'boom-2', '--yes');
  for (const [id, state] of [['boom-1', 'cancelled'], ['boom-2', 'closed']]) {
    const poll = await cluster.json(['poll', 'show', id]);
    assert.deepEqual([poll.state, poll.closed_early], [state, null]);
  }
  await text('report');
  await text('backup', 'save', file('backup'));
  await text('restore', file('backup'), '--out', file('new'), '--node', '1=127.0.0.1:7101,127.0.0.1:7201');
});
