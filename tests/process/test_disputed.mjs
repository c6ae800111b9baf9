// Tests backups that only the auditor's second opinion objects to. conclave-wrong-auditor has a seeded bug: it counts each answer twice, and
// forgets added keys. It must still restore the cluster's own state, and still refuse what was forged.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { parsed, sealed } from './support/changes.mjs';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';

test('a bug in the auditor does not prevent a restore', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const program = (name) => async (status, ...args) => {
    const environment = { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') };
    const result = await run(path.join(binaryDirectory, name), args, { directory: cluster.directory, environment });
    assert.equal(result.status, status, `${name} ${args.join(' ')}\n${result.out}${result.error}`);
    return result.out + result.error;
  };
  const [right, wrong] = ['conclave', 'conclave-wrong-auditor'].map(program);
  const disputed = async (backup) => JSON.parse(await wrong(9, 'backup', 'verify', backup, '--json')).disputed;
  const save = (...args) => right(0, 'backup', 'save', '--timeout', '100s', ...args);
  const place = ['--node', `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`];

  const ada = await cluster.admit('ada');
  for (const poll of ['one', 'two']) await cluster.json(['poll', 'open', poll, '--title', poll, '--for', '1h', '--question', 'q,policy=simple-majority,title=Q']);
  await cluster.json(['vote', 'one', 'q=yes', '--yes'], { key: ada });
  const closed = await cluster.json(['poll', 'close', 'one', '--yes']);
  await save('--incremental', 'parts');
  const request = await cluster.json(['key', 'request', 'ada', '--key', file('phone.key')]);
  await cluster.json(['key', 'add', request.request], { key: ada });
  const voted = await cluster.json(['vote', 'two', 'q=no', '--yes'], { key: file('phone.key') });
  await save('--incremental', 'parts');
  await save('hive.backup');
  for (const node of ['1', '2', '3']) await cluster.local('kill', node);
  const lines = parsed(fs.readFileSync(file('hive.backup'), 'utf8'));
  const despite = ['--despite-entry', voted.index];

  await t.test('a disputed backup is still copied off-site', async () => {
    await wrong(9, 'backup', 'verify', 'parts', '--copy-to', file('store'));
    await wrong(0, 'backup', 'rehearse', 'store', ...despite);
  });

  await t.test('verify names the entry, and ends with status 9', async () => {
    await right(0, 'backup', 'verify', 'parts');
    const miscounted = await disputed('parts/000001.backup');
    assert.equal(miscounted.index, closed.index);
    assert.match(miscounted.message, /decision one\/q was published with answers = 1; its ballots say 2/);
    assert.equal((await disputed('parts')).index, voted.index);
    const said = await wrong(9, 'backup', 'verify', 'hive.backup', '--metrics', 'backup.prom');
    assert.match(said, new RegExp(`^disputed [^]*differs at entry ${voted.index}: .*signature[^]*--despite-entry ${voted.index}\n`));
    const metrics = fs.readFileSync(file('backup.prom'), 'utf8');
    assert.match(metrics, /^conclave_backup_verify_status 9$/m);
    assert.match(metrics, new RegExp(`^conclave_backup_saved_timestamp_seconds ${lines[0].taken.slice(0, -3)}$`, 'm'));
  });

  await t.test('restore needs that entry', async () => {
    const hint = new RegExp(`add --despite-entry ${voted.index}\n`);
    assert.match(await wrong(1, 'restore', 'hive.backup', '--out', 'never', ...place), hint);
    assert.match(await wrong(1, 'restore', 'hive.backup', '--out', 'never', ...place, '--despite-entry', closed.index), hint);
    await wrong(2, 'restore', 'hive.backup', '--out', 'never', ...place, '--despite-entry', 'all');
    assert.match(await wrong(4, 'restore', 'hive.backup', '--out', 'never', ...place, ...despite, '--key', ada), /neither an active chair nor an operator/);
    assert.ok(!fs.existsSync(file('never')));
  });

  await t.test('the proof is never waived', async () => {
    const at = (copy, kind) => copy.find(({ schema }) => schema === `conclave.${kind}.v1`);
    const changes = {
      signature: (copy) => {
        const command = copy.find(({ index, commands }) => index === voted.index && commands).commands[Number(voted.position)];
        const bytes = Buffer.from(command.command, 'base64url');
        bytes[bytes.length - 40] ^= 1;
        command.command = bytes.toString('base64url');
      },
      digest: (copy) => { copy[0].digest = '0'.repeat(32); },
      outcome: (copy) => { at(copy, 'decision').outcome = 'failed'; },
      'a missing decision': (copy) => {
        copy.splice(copy.indexOf(at(copy, 'decision')), 1);
        at(copy, 'end').decisions = '0';
      },
      checkpoint: (copy) => { at(copy, 'proof').note = at(copy, 'proof').note.replace(/\n\d+\n/, '\n999\n'); },
    };
    for (const [name, change] of Object.entries(changes)) {
      const copy = structuredClone(lines);
      change(copy);
      fs.writeFileSync(file('forged.backup'), sealed(copy));
      t.diagnostic(`${name}: ${(await wrong(1, 'backup', 'verify', 'forged.backup')).replace(/\n/g, ' ')}`);
      await wrong(1, 'restore', 'forged.backup', '--out', 'never', ...place, ...despite);
    }
  });

  // Restores a backup, starts its node, and checks the new cluster with both auditors.
  const restore = async (t, backup, out) => {
    assert.match(await wrong(0, 'restore', backup, '--out', out, ...place, ...despite), new RegExp(`despite +the auditor's second opinion on entry ${voted.index}`));
    const node = new Node(t, file(`${out}.log`), '--config', file(`${out}/node1.ini`)).start('--bootstrap', file(`${out}/genesis`), '--restore', file(backup));
    await until('the restored cluster', async () => (await cluster.conclave(['cluster', 'show'])).status === 0);
    assert.deepEqual((await cluster.json(['tally', 'two'])).questions[0].no.map(Number), [1, 1]);
    await save(`${out}.backup`);
    await node.end();
    // The right auditor compares its own digest with the one that the wrong auditor let the chair sign.
    await right(0, 'backup', 'verify', `${out}.backup`);
    assert.equal((await disputed(`${out}.backup`)).index, voted.index);
  };

  await t.test('the restored cluster has the same state', (t) => restore(t, 'hive.backup', 'new'));

  await t.test('so has one that is recovered from a disk', async (t) => {
    await program('conclaved')(0, 'recover', '--out', 'recovered.backup', 'new/node1');
    await restore(t, 'recovered.backup', 'again');
  });
});
