// Tests bits that flip on a node's disk while the node is stopped. The node must find and report
// them, even if no request reads the damaged data.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';
import { flipBit, hidingBit } from './support/disk_places.mjs';

// Flips a bit in every copy of a text in a file. Returns the number of copies.
function turnBit(file, text) {
  const bytes = fs.readFileSync(file);
  let count = 0;
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) {
    bytes[at] ^= 0x20;
    count++;
  }
  fs.writeFileSync(file, bytes);
  return count;
}

const logOf = (cluster, node) => fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8') +
  fs.readFileSync(path.join(cluster.data, `node${node}.err`), 'utf8');

test('damage', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const body = path.join(cluster.directory, 'body.md');
  for (let i = 0; i < 20; i++) {
    fs.writeFileSync(body, `The text number ${String(i).padStart(2, '0')} of the test. `.repeat(100));
    await cluster.json(['proposal', 'submit', `P-${i}`, '--title', `Title number ${i}`, '--file', body]);
  }
  const digests = await cluster.digests();
  assert.equal(new Set(digests).size, 1);
  const node = (await cluster.leader()) % 3 + 1;

  await t.test('in the state: the node reports it, stops, and rebuilds the state from the log', async () => {
    await cluster.local('stop', String(node));
    assert.ok(turnBit(path.join(cluster.data, `node${node}/state/data.mdb`), 'Title number 7') > 0);
    await cluster.local('restart', String(node)).catch(() => {}); // it may stop before the command sees it run
    await until('it stops', () => !cluster.runs(node));
    assert.match(logOf(cluster, node), /does not match|do not match/);
    await cluster.local('restart', String(node));
    assert.match(logOf(cluster, node), /the state on disk cannot be trusted .*: it is rebuilt from the log/);
    assert.equal(new Set(await cluster.digests()).size, 1);
  });

  await t.test('in the log: the entry is fetched from another node, this is reported, and the node continues to vote', async () => {
    await cluster.local('stop', String(node));
    const file = path.join(cluster.data, `node${node}/log/data.mdb`);
    assert.ok(turnBit(file, 'The text number 11') > 0);
    await cluster.local('restart', String(node));
    await until('it is repaired', () => /the damaged log entry was repaired/.test(logOf(cluster, node)));
    assert.match(logOf(cluster, node), /an entry of the log is damaged: it is fetched from another node, and until then this one does not vote/);
    await until('both are counted', async () => {
      const page = await cluster.http(node, '/metrics');
      return /^conclave_log_repairs_total 1$/m.test(page?.text) && /^conclave_scrub_findings_total\{store="log"\} 1$/m.test(page.text);
    });
    await until('it is ready', async () => (await cluster.http(node, '/readyz'))?.status === 200);
    // Once more with only one other node up, so that this node's vote is needed.
    const other = [1, 2, 3].find((one) => one !== node);
    await cluster.local('kill', String(other));
    await cluster.json(['proposal', 'submit', 'after', '--title', 'After', '--file', body]);
    await cluster.local('restart', String(other));
    assert.equal(new Set(await cluster.digests()).size, 1);
    const shown = await cluster.json(['proposal', 'show', 'P-11'], { endpoints: cluster.endpoint(node) });
    assert.match(JSON.stringify(shown), /The text number 11 of the test\. The text number 11/);
  });

  await t.test('in the log and the state at once: the state is rebuilt while the log is repaired', async () => {
    await cluster.local('stop', String(node));
    assert.ok(turnBit(path.join(cluster.data, `node${node}/log/data.mdb`), 'The text number 05') > 0);
    fs.rmSync(path.join(cluster.data, `node${node}/state`), { recursive: true });
    await cluster.local('restart', String(node));
    assert.equal(new Set(await cluster.digests()).size, 1);
    assert.match(logOf(cluster, node), /an entry of the log was repaired from another node/);
  });

  // Damages a key above the leaves so that it is still in order but hides entries. A search does
  // not notice this. The scrub begins some seconds after a start. If it has already passed the
  // place, the next start finds the damage, and the test tries again.
  const hideWhileItRuns = async (store, tree, remade) => {
    const file = path.join(cluster.data, `node${node}/${store}/data.mdb`);
    const seen = () => logOf(cluster, node).split(new RegExp(`/${store}: a tree of the store is damaged|cannot store the ${store}`)).length;
    const before = seen();
    const remadeBefore = logOf(cluster, node).split(remade).length;
    for (let tries = 0; seen() === before; tries++) {
      assert.ok(tries < 5, 'it was never found while the node ran');
      await cluster.local('restart', String(node));
      await until('its last write is stored', () => Date.now() - fs.statSync(file).mtimeMs > 300);
      const place = hidingBit(file, tree);
      assert.ok(place, `${store}: there is nothing above the leaves`);
      assert.equal(flipBit(file, place), false);
      await until('it is found, or everything was read', async () => !cluster.runs(node) ||
        /^conclave_scrub_rounds_total [1-9]/m.test((await cluster.http(node, '/metrics'))?.text ?? ''), 60_000);
    }
    assert.ok(!cluster.runs(node));
    await cluster.local('restart', String(node)).catch(() => {}); // with a new log it needs longer to start
    await until('it is made anew', () => logOf(cluster, node).split(remade).length > remadeBefore);
    await until('it is ready', async () => (await cluster.http(node, '/readyz'))?.status === 200);
    assert.equal(new Set(await cluster.digests()).size, 1);
  };

  await t.test('in the search tree of the state while the node runs: it stops, and rebuilds the state', () =>
    hideWhileItRuns('state', 'value', 'it is rebuilt from the log'));

  await t.test('in the search tree of the log while the node runs: it stops, and returns with a new log', async () => {
    const short = path.join(cluster.directory, 'short.md');
    fs.writeFileSync(short, 'A few words. '.repeat(60));
    for (let i = 0; i < 20; i++) { // long entries have their own pages, so these need more than one leaf
      await cluster.json(['proposal', 'submit', `S-${i}`, '--title', `Short ${i}`, '--file', short]);
    }
    await hideWhileItRuns('log', 'entry', 'a new log takes the place of the damaged one');
  });

  await t.test('beyond repair: the node reports it, is removed, returns with a new log, and votes', async () => {
    await cluster.local('stop', String(node));
    const file = path.join(cluster.data, `node${node}/log/data.mdb`);
    const bytes = fs.readFileSync(file);
    // The entry's header is 32 bytes before its data. The data begins with the batch's array,
    // version and time, long before the text.
    const at = bytes.indexOf('The text number 13');
    assert.ok(at > 0);
    bytes[at - (at % 4096) + 16 + 8] ^= 1; // the entry has its own pages, whose head has 16 bytes; this byte is in the entry's term
    fs.writeFileSync(file, bytes);
    await cluster.local('restart', String(node)).catch(() => {}); // it needs longer to start
    await until('it comes back', () => /a new log takes the place of the damaged one/.test(logOf(cluster, node)));
    assert.match(logOf(cluster, node), /the log is damaged beyond repair: this node takes no part until the others have removed it from the configuration/);
    await until('it votes', async () => {
      const { nodes } = await cluster.status();
      const entry = nodes.find((one) => Number(one.node) === node);
      return entry.up && entry.status.seat === 'voter' && (await cluster.http(node, '/readyz'))?.status === 200;
    });
    const kept = fs.readdirSync(path.join(cluster.data, `node${node}`)).filter((name) => name.startsWith('log.damaged-'));
    assert.equal(kept.length, 1);
    // Its vote counts: with another node down, a write needs it.
    const other = [1, 2, 3].find((one) => one !== node);
    await cluster.local('kill', String(other));
    await cluster.json(['proposal', 'submit', 'late', '--title', 'Late', '--file', body]);
    await cluster.local('restart', String(other));
    assert.equal(new Set(await cluster.digests()).size, 1);
  });

  await t.test('two of three nodes: neither is removed, and both report what they wait for', async () => {
    const other = [1, 2, 3].find((one) => one !== node);
    for (const one of [node, other]) {
      await cluster.local('stop', String(one));
      const file = path.join(cluster.data, `node${one}/log/data.mdb`);
      const bytes = fs.readFileSync(file);
      bytes[16] ^= 1; // LMDB's magic number in its first page
      fs.writeFileSync(file, bytes);
    }
    cluster.waitSeconds = 5; // they cannot take part
    for (const one of [node, other]) await cluster.local('restart', String(one)).catch(() => {});
    for (const one of [node, other]) {
      const answer = await until('it says why', async () => {
        const ready = await cluster.http(one, '/readyz');
        return ready?.status === 503 && /the other nodes have not removed it from the configuration yet/.test(ready.text) && ready;
      });
      assert.match(answer.text, /its log is damaged/);
    }
    // They do not answer clients. The remaining node reports what they do.
    const shown = await cluster.conclave(['status']);
    assert.equal(shown.status, 5);
    for (const one of [node, other]) assert.match(shown.out, new RegExp(`\n +${one} +\\S+ +repairs .*its log was lost: it returns automatically once`));
    assert.match(shown.out, /nothing is decided until 2 of 3 voting nodes are up: start the ones that are down/);
    const left = [1, 2, 3].find((one) => one !== node && one !== other);
    await until('the one that is left says so too', async () =>
      /degraded: take no part: node \d \(repairs: its log was lost\), node \d \(repairs: its log was lost\)/.test((await cluster.http(left, '/readyz?verbose'))?.text));
  });
});
