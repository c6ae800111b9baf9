// Tests `conclave trustee` on real clusters: how trustees are made and named, what they need of the nodes, and what they keep on disk.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Clock } from './support/clock.mjs';
import { Cluster, binaryDirectory, run } from './support/cluster.mjs';
import { Assembly, yesNo } from './support/trustees.mjs';

const TRUSTEES = ['trustee1', 'trustee2', 'trustee3'];

test('trustees of a cluster with TLS that only members may read', async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true, trustees: true });
  const assembly = await Assembly.of(cluster);
  await cluster.json(['cluster', 'set', '--reads', 'members']);
  const fails = async (status, args, options) => {
    const result = await cluster.conclave(args, options);
    assert.equal(result.status, status, result.error);
    return result.error;
  };

  await t.test('those of init have added and named themselves', async () => {
    const { need, trustees } = await cluster.json(['trustee', 'list']);
    assert.equal(need, '2');
    assert.deepEqual(trustees.map(({ id, operator, named }) => [id, operator, named]), TRUSTEES.map((id) => [id, 'chair', true]));
    assert.match((await cluster.conclave(['trustee', 'list'])).out, /^trustee2 +chair +new polls [^]*^chair runs enough of them to do so alone\.$/m);
    for (const name of ['', 'secret']) assert.equal(fs.statSync(assembly.file('trustee1', name)).mode & 0o077, 0);
  });

  await t.test('a directory has one process, which dumps no core', async () => {
    for (const verb of ['run', 'point']) assert.match(await fails(2, ['trustee', verb, assembly.file('trustee1')]), /the trustee in \S+ is running/);
    assert.match(await fails(2, ['trustee', 'run', cluster.directory]), /there is no trustee in/);
    assert.match(fs.readFileSync(`/proc/${assembly.pid('trustee1')}/limits`, 'utf8'), /^Max core file size +0 +0 /m);
  });

  await t.test('the seed of a secret poll is overwritten when the poll has ended', async () => {
    await assembly.hold('secret', '--secret');
    const link = path.join(cluster.directory, 'link'); // keeps the file's blocks in reach
    fs.linkSync(assembly.file('trustee1', 'polls/secret.poll'), link);
    assert.ok(fs.readFileSync(link).some((byte) => byte !== 0));
    const { out: archived } = await run('sh', ['-c', 'tar -c --exclude-caches trustee1 | tar -t'], { directory: cluster.data });
    assert.ok(archived.includes('trustee1/secret\n') && !archived.includes('secret.poll'), archived);
    await assembly.close('secret');
    await assembly.passes('secret');
    await assembly.until('the notes are erased', () => TRUSTEES.every((trustee) => assembly.notes(trustee).length === 0));
    assert.ok(fs.readFileSync(link).every((byte) => byte === 0));
  });

  await t.test('the ballots of two open polls are checked, a second vote too, and again after a restart', async () => {
    const checked = (poll, count) => new RegExp(`checked the ballots so far" poll=${poll} ballots=${count}$`, 'm');
    const polls = ['first', 'second'];
    for (const poll of polls) await assembly.hold(poll, '--secret');
    for (const trustee of TRUSTEES) for (const poll of polls) await assembly.says(trustee, checked(poll, 3));
    await cluster.json(['vote', 'first', 'q=yes']);
    for (const trustee of TRUSTEES) await assembly.says(trustee, checked('first', 4));
    const logged = assembly.log('trustee1').length;
    await cluster.local('restart', 'trustee1');
    await assembly.until('trustee1 has checked the last ballots again', () => checked('first', 3).test(assembly.log('trustee1').slice(logged)));
    assert.deepEqual(await assembly.released('first'), []);
    await assembly.close('first');
    await assembly.passes('first'); // `second` stays open, and must not keep the trustees busy
  });

  await t.test('an idle trustee takes no processor time to speak of', async () => {
    const ticks = () => fs.readFileSync(`/proc/${assembly.pid('trustee1')}/stat`, 'utf8').split(' ').slice(13, 15).reduce((sum, one) => sum + Number(one), 0);
    const [before, begun] = [ticks(), Date.now()];
    await sleep(3500); // the time that is measured: it includes one check of the node
    assert.ok((ticks() - before) * 10 <= 0.02 * (Date.now() - begun), `${ticks() - before} ticks of 10 ms`);
  });

  await t.test('nothing is sent without synced notes, and that poll stops no other', async () => {
    const notes = TRUSTEES.map((trustee) => assembly.file(trustee, 'polls/stuck.poll'));
    for (const file of notes) fs.symlinkSync('nowhere', file); // stops root too
    await assembly.open('stuck', ...yesNo, '--sealed');
    for (const trustee of TRUSTEES) await assembly.says(trustee, /nothing is sent" poll=stuck/);
    await assembly.hold('free', '--sealed');
    await assembly.close('free');
    await assembly.passes('free');
    assert.doesNotMatch((await cluster.conclave(['log', '--limit', '1000'])).out, /trustee\.\w+ stuck/);
    for (const file of notes) fs.rmSync(file);
    for (const trustee of TRUSTEES) await cluster.local('restart', trustee); // ends their pause
    await assembly.reaches('stuck', 'open');
    await cluster.json(['poll', 'cancel', 'stuck', '--reason', 'It was a test.']);
  });

  await t.test('a member runs a trustee, and the replaced one finishes its poll', async (t) => {
    const directory = path.join(cluster.data, 'trustee4'); // so that cluster/local can run it
    await assembly.hold('earlier', '--sealed');
    assert.match(await fails(2, ['trustee', 'name']), /give 3 to 7 trustees, or --none/);
    const made = await cluster.conclave(['trustee', 'new', 'trustee-ada', directory, '--no-add', '--json'], { key: '/no/key' });
    await cluster.json(['trustee', 'add', 'trustee-ada', '--public-key', JSON.parse(made.out).key], { key: assembly.keys.ada });
    await cluster.json(['trustee', 'new', 'trustee-bob', path.join(cluster.data, 'trustee5')], { key: assembly.keys.bob });
    assert.match(await fails(2, ['trustee', 'new', 'trustee-cy', directory]), /already has the trustee trustee-ada/);
    for (const trustee of ['trustee4', 'trustee5']) await cluster.local('restart', trustee);
    await assembly.says('trustee4', /a node cannot be followed.*not_active/);
    await cluster.json(['trustee', 'name', 'trustee1', 'trustee-ada', 'trustee-bob']);
    const listed = (await cluster.conclave(['trustee', 'list'])).out;
    assert.match(listed, /^trustee-ada +ada +new polls [^]*^trustee2 +chair +earlier polls /m);
    assert.doesNotMatch(listed, /alone/);
    await assembly.hold('later', '--secret');
    await cluster.local('kill', 'trustee1');
    t.after(() => cluster.local('restart', 'trustee1'));
    for (const poll of ['earlier', 'later']) await assembly.close(poll);
    for (const poll of ['earlier', 'later']) await assembly.passes(poll);
    assert.deepEqual(new Set(await assembly.released('earlier')), new Set(['trustee2 trustee.share', 'trustee3 trustee.share']));
  });

  await t.test('a log with a withheld text and an archive is replayed', async () => {
    await assembly.hold('old', '--sealed');
    await cluster.json(['proposal', 'submit', 'P-1', '--title', 'A leak', '--body', 'The password is swordfish-77.']);
    await cluster.json(['text', 'withhold', 'swordfish-77', '--ground', 'secret', '--yes']);
    const { index } = await cluster.json(['cluster', 'archive', '--before', '20']);
    await assembly.until('all nodes may archive', async () => (await cluster.status()).nodes.every(({ status }) => Number(status?.applied) >= Number(index)));
    await cluster.local('down');
    for (const node of [1, 2, 3]) {
      const archived = await run(path.join(binaryDirectory, 'conclaved'), ['archive', '--before', '20', path.join(cluster.data, `node${node}`)]);
      assert.equal(archived.status, 0, archived.error);
    }
    fs.rmSync(path.join(cluster.data, 'node1/archive'), { recursive: true }); // the first node of all three trustees
    await cluster.local('up');
    await assembly.close('old');
    await assembly.passes('old');
  });
});

/** Stops the cluster, and replaces its files by those of a plain `conclave init`. */
async function initAgain(cluster, options) {
  await cluster.local('wipe');
  const nodes = [1, 2, 3].flatMap((n) => ['--node', `${n}=127.0.0.1:${cluster.portBase + n},${cluster.endpoint(n)}`]);
  await cluster.json(['init', '--name', 'late', '--chair', 'chair', '--out', cluster.data, ...nodes], options);
  fs.writeFileSync(path.join(cluster.data, 'port'), `${cluster.portBase}\n`);
  fs.writeFileSync(path.join(cluster.data, 'nodes'), '3\n');
}

test('trustees that start after a day say what the chair must run', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const yesterday = new Clock(path.join(cluster.directory, 'clock'));
  yesterday.set(-25 * 3_600_000);
  await initAgain(cluster, { environment: yesterday.environment });
  await cluster.local('up');
  const assembly = await Assembly.of(cluster);
  assert.equal((await cluster.json(['trustee', 'list'])).need, '0');
  for (const trustee of TRUSTEES) {
    const [, command] = /have not added and named this trustee".* add="conclave (.*?)"/.exec(assembly.log(trustee));
    await cluster.json(command.split(' '));
  }
  await cluster.json(['trustee', 'name', ...TRUSTEES]);
  await assembly.hold('late', '--sealed');
  await assembly.close('late');
  await assembly.passes('late');
});

test('trustees that start late do not replace those that the chair has named', async (t) => {
  const cluster = await Cluster.start(t, 3);
  await initAgain(cluster);
  await cluster.local('up');
  const others = ['trustee-a', 'trustee-b', 'trustee-c'];
  for (const id of others) {
    const key = path.join(cluster.directory, `${id}.key`);
    await cluster.json(['key', 'new', id, '--key', key]);
    await cluster.json(['trustee', 'add', id, '--public-key', key]);
  }
  await cluster.json(['trustee', 'name', ...others]);
  cluster.trustees = true;
  await cluster.local('up');
  const { trustees } = await cluster.json(['trustee', 'list']);
  assert.deepEqual(trustees.map(({ id, named }) => [id, named]), [...others.map((id) => [id, true]), ...TRUSTEES.map((id) => [id, false])]);
  for (const id of TRUSTEES) assert.ok(!fs.existsSync(path.join(cluster.data, id, 'enrolment')));
});
