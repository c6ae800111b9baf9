// Tests that a changed log cannot be verified. A cluster decides commands of most kinds. Then every
// single place of an export, a backup and a receipt is changed (support/changes.mjs), and `conclave
// verify` must name each change.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { decode, encode } from './second-client/client.mjs';
import { changeAll, parsed, sealed, withItem } from './support/changes.mjs';
import { Cluster, until } from './support/cluster.mjs';
import { lastEntryWithin } from './support/recount.mjs';
import { byTier } from './support/tier.mjs';

const NOBODY = '127.0.0.1:1'; // no node listens here

async function decideMuch(cluster, receipts) {
  const keys = {};
  const write = (name, value) => {
    const file = path.join(cluster.directory, name);
    fs.writeFileSync(file, JSON.stringify(value));
    return file;
  };
  const chair = (...words) => cluster.json(words);
  const as = (who, ...words) => cluster.json(words, { key: keys[who], environment: { CONCLAVE_RECEIPTS: receipts } });
  const open = (id, ...words) => chair('poll', 'open', id, '--title', `Title of ${id}`, '--for', '1h', ...words);
  keys.ada = await cluster.admit('ada', '--class', 'general', '--name', 'Ada');
  keys.bob = await cluster.admit('bob', '--class', 'general', '--kind', 'person', '--weight', '3');
  keys.cyd = await cluster.admit('cyd', '--role', 'expert:technical');
  keys.dan = await cluster.admit('dan');
  await chair('policy', 'put', 'marks', write('marks', { method: 'score', min: 1, max: 10, pass: [60, 100, '>='] }));
  await chair('policy', 'put', 'careful', write('careful', {
    method: 'yesno', pass: [1, 2, '>'], quorum: [1, 4, 'heads'],
    veto: { class: 'general', trigger: 'explicit', justification: 5, share_of: 'roll', reject: [2, 3], revise: [1, 3] },
    experts: { domain: 'technical', approvals: 1, objections: 0 },
  }));
  await as('ada', 'proposal', 'submit', 'P-001', '--title', 'A charter', '--body', 'We the models.', '--category', 'charter');
  await as('ada', 'proposal', 'revise', 'P-001', '--body', 'We the models, and our people.');
  await as('bob', 'proposal', 'submit', 'P-002', '--title', 'Nothing', '--body', 'Let us wait.');
  await as('bob', 'proposal', 'withdraw', 'P-002', '--reason', 'waited long enough');

  await open('first', '--policy', 'careful', '--proposal', 'P-001', '--question', 'mark,policy=marks,title=How good?');
  await as('ada', 'vote', 'first', 'P-001=yes', 'mark=7', '--why', 'P-001=It is short.', '--yes');
  await as('bob', 'vote', 'first', 'P-001=no', '--why', 'P-001=It is much too short.', '--veto', 'P-001', '--yes');
  await as('cyd', 'vote', 'first', 'P-001=yes', '--review', 'P-001=approve', '--yes');
  await chair('member', 'update', 'dan', '--status', 'suspended');
  await chair('poll', 'close', 'first', '--yes');
  await open('second', '--question', 'q,title=Shall we?');
  for (const who of ['ada', 'bob', 'cyd']) await as(who, 'vote', 'second', 'yes', '--yes'); // answers the only question
  await chair('poll', 'close', 'second', '--yes');
  await open('third', '--question', 'q,supersedes=second/q,title=Shall we still?');
  for (const who of ['ada', 'bob', 'cyd']) await as(who, 'vote', 'third', 'q=yes', '--yes');
  await chair('poll', 'close', 'third', '--yes');
  for (const attempt of ['fourth', 'fifth']) {
    await open(attempt, '--question', 'q,supersedes=third/q,title=Shall we not?');
    for (const who of ['ada', 'bob', 'cyd']) await as(who, 'vote', attempt, 'q=no', '--yes');
    await chair('poll', 'close', attempt, '--yes');
  }
  await open('off', '--question', 'q,title=What for?');
  await chair('poll', 'cancel', 'off', '--reason', 'nobody knows');

  await as('ada', 'member', 'rotate-key');
  await chair('member', 'revoke', 'dan', '--reason', 'key lost');
  await chair('cluster', 'set', '--auto-replace', '60s');
  await chair('cluster', 'archive', '--before', '5');
  await chair('poll', 'open', 'short', '--title', 'Short', '--for', '1s', '--question', 'q,title=Quick?');
  const refused = await cluster.conclave(['vote', 'first', 'P-001=yes', '--yes'], { key: keys.cyd });
  assert.equal(refused.status, 6, refused.error);
  await until('the leader closes a poll', async () => (await cluster.json(['poll', 'show', 'short'])).state === 'closed');
  await until('receipts of all ballots', async () => (await cluster.conclave(['receipt', '--pending'], { environment: { CONCLAVE_RECEIPTS: receipts } })).status === 0);
}

test('a changed log does not verify', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const verify = (...words) => cluster.conclave(['verify', ...words], { endpoints: NOBODY });
  const verifyExport = (name) => verify('--export', name);
  await decideMuch(cluster, file('receipts'));
  await cluster.json(['export', '--out', file('export')]);
  await cluster.json(['backup', 'save', file('backup')]);
  const lines = parsed(fs.readFileSync(file('export'), 'utf8'));
  const { cluster: id } = lines[0];
  const receipts = fs.readdirSync(file(`receipts/${id}`)).filter((name) => name.endsWith('.tlog-proof')).map((name) => file(`receipts/${id}/${name}`));

  for (const name of ['export', 'backup']) {
    await t.test(`single changes of the ${name}`, async () => {
      // The commands and decisions of a backup are the export's, so only the long tier changes all their fields again.
      const pattern = name === 'backup' ? byTier(/^(?!.*(\.tally\.|commands\[[\w.-]+\]\.(?!command)))/, /^/) : /^/;
      const { count, places, missed } = await changeAll(file(name), verifyExport, pattern);
      const kinds = new Set(places.map((place) => /commands\[([\w.-]+)\]/.exec(place)?.[1]).filter(Boolean));
      t.diagnostic(`${name}: ${count} changes, ${missed.length} of them not named; commands of ${kinds.size} kinds`);
      assert.deepEqual(missed, []);
      assert.ok(kinds.size >= 15, [...kinds].join(' '));
    });
  }

  // Changes a copy of the export's lines with `change` and verifies the result.
  const verifyChanged = async (change) => {
    fs.writeFileSync(file('changed'), sealed(change(structuredClone(lines))));
    return verifyExport(file('changed'));
  };
  const fails = async (pattern, change) => {
    const { status, out, error } = await verifyChanged(change);
    assert.equal(status, 1, out);
    assert.match(error, pattern);
  };
  const isEntry = ({ schema }) => schema === 'conclave.entry.v1';
  const lastEntry = Number(lines.findLast(isEntry).index);

  await t.test('commands in entries that nodes do not read', async () => {
    const { commands: [ballot] } = lines.find(({ commands }) => Array.isArray(commands) && commands[0]?.kind === 'ballot.cast');
    const barrier = lines.findIndex(({ type }) => type === 'barrier');
    await fails(new RegExp(`log ${lines[barrier].index}: this entry is no batch`), (all) => withItem(all, barrier, { ...all[barrier], commands: [ballot] }));
    await fails(/unknown type of entry/, (all) => withItem(all, barrier, { ...all[barrier], type: 'note', commands: [ballot] }));
  });

  await t.test('a text in the place of links', async () => {
    await fails(/"links" is not a list/, (all) => all.map((line) => (line.schema === 'conclave.checkpoint.v1' ? { ...line, links: 'signed by all' } : line)));
  });

  await t.test('an export that stops early', async () => {
    await fails(/the file has no end line/, (all) => all.slice(0, -1));
    await fails(/the log ends with \d+ leaves, and the checkpoint that came with the log is of a tree of \d+/, (all) => {
      const kept = all.filter((line) => line.index === undefined || Number(line.index) < lastEntry);
      const count = (schema) => String(kept.filter((line) => line.schema === schema).length);
      const commands = String(kept.filter(isEntry).reduce((sum, line) => sum + line.commands.length, 0));
      return withItem(kept, -1, { ...kept.at(-1), entries: count('conclave.entry.v1'), commands, decisions: count('conclave.decision.v1') });
    });
  });

  await t.test('an end that no majority has signed', async () => {
    const older = fs.readFileSync(receipts[0], 'utf8').split('\n\n').slice(1).join('\n\n');
    const size = older.split('\n')[1];
    const tail = await verifyChanged((all) => all.map((line) => (line.schema === 'conclave.checkpoint.v1' ? { schema: line.schema, size, note: older } : line)));
    assert.equal(tail.status, 8, tail.error);
    const [, upTo] = /signed the log up to entry (\d+), at 20.*; no majority is known to have signed the entries after it, up to (\d+)/.exec(tail.out);
    assert.equal(Number(upTo), lastEntryWithin(fs.readFileSync(file('export'), 'utf8'), Number(size)));
    const none = await verifyChanged((all) => all.filter(({ schema }) => schema !== 'conclave.checkpoint.v1'));
    assert.equal(none.status, 8, none.error);
    assert.match(none.out, /no node is known to have signed this log/);
  });

  await t.test('an export up to a requested entry', async () => {
    const decision = (all, id) => all.find((line) => line.schema === 'conclave.decision.v1' && line.id === id);
    const superseding = decision(lines, 'third/q');
    assert.equal(decision(lines, 'second/q').superseded_by, 'third/q');
    assert.deepEqual(decision(lines, 'third/q').upheld_by, ['fourth/q', 'fifth/q']);
    const upTo = Number(superseding.index) - 1;
    await cluster.json(['export', '--out', file('part'), '--to', String(upTo)]);
    const part = parsed(fs.readFileSync(file('part'), 'utf8'));
    assert.equal(Number(part.findLast(isEntry).index), upTo);
    assert.equal(decision(part, 'second/q').superseded_by, null, 'what came later is not told');
    const verified = await verifyExport(file('part'));
    assert.equal(verified.status, 8, verified.error);
    assert.match(verified.out, /no node is known to have signed this log/);
    assert.doesNotMatch(verified.out, /^ {2}not proven: /m);
    // The release's command line exports the links that exist when the command ends. They may be later than the last exported entry.
    const linked = { ...decision(part, 'second/q'), superseded_by: 'third/q', upheld_by: ['fourth/q'] };
    const released = await verifyChanged(() => part.map((line) => (line.id === linked.id ? linked : line)));
    assert.equal(released.status, 8, released.error);
    assert.match(released.out, /not proven: decision second\/q: "superseded_by" names "third\/q", which is not decided in this export/);
    assert.match(released.out, /not proven: decision second\/q: "upheld_by" names "fourth\/q"/);
    await cluster.json(['export', '--out', file('all'), '--to', '1000000']);
    const all = await verifyExport(file('all')); // the export does not wait until nodes have signed the last entries
    assert.ok([0, 8].includes(all.status), all.error);
    assert.match(all.out, /a majority of the nodes has signed the log up to entry|all of it is proven/);
  });

  await t.test('single changes of a receipt', async () => {
    const text = fs.readFileSync(receipts[0], 'utf8');
    const [, extra] = text.split('\n');
    const parts = decode(Buffer.from(extra.slice('extra '.length), 'base64'));
    const verifyParts = async (changed) => {
      fs.writeFileSync(file('changed'), text.replace(extra, `extra ${Buffer.from(encode(changed)).toString('base64')}`));
      return verify(file('changed'));
    };
    assert.equal((await verifyParts(parts)).status, 0, 'packed again, it is the same');
    const names = ['version', 'leaf', 'genesis', 'command', 'reply'];
    assert.equal(parts.length, names.length);
    for (const [i, name] of names.entries()) {
      const part = parts[i];
      const other = name === 'version' ? part + 1 : Buffer.from(part);
      if (name !== 'version') other[other.length >> 1] ^= 1;
      assert.equal((await verifyParts(withItem(parts, i, other))).status, 1, `another ${name}`);
      const { status, out } = await verifyParts(withItem(parts, i, null));
      // Missing optional parts are not shown.
      if (name === 'command') assert.match(out, /a command whose bytes are not in the receipt/);
      else assert.equal(status, name === 'reply' ? 0 : 1, `no ${name}`);
    }
    assert.equal((await verifyParts([...parts, null])).status, 1, 'one part more');
  });
});
