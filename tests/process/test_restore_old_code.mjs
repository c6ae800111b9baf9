// A recovery code that is no longer valid is told which part of the backup it can still restore.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Hosts } from './support/hosts.mjs';

test('an old recovery code', async (t) => {
  const hosts = await Hosts.open(t);
  const { invitation } = await hosts.found(1, '--site', `http://localhost:${hosts.base + 201}`);
  hosts.start(1, ['node', 'web']);
  await hosts.voters([1]);
  await hosts.json(['join'], { input: invitation });
  const parts = hosts.file('parts');
  const save = () => hosts.json(['backup', 'save', '--incremental', parts]);
  const newCode = async () => (await hosts.json(['key', 'code'])).code;
  const node = `1=127.0.0.1:${hosts.base + 2},${hosts.endpoint(2)}`;
  const restore = (backup, input) =>
    hosts.conclave(['restore', backup, '--code', '--out', hosts.file('new'), '--node', node], {
      input,
    });

  await save();
  const old = await newCode();
  await save();
  await hosts.json(['proposal', 'submit', 'tea', '--title', 'Tea', '--body', 'We buy tea.']);
  await save();
  const brief = await newCode();
  await newCode();
  await save();

  await t.test('a code that was valid at the end of no part gets no such advice', async () => {
    const { status, error } = await restore(parts, brief);
    assert.equal(status, 4);
    assert.doesNotMatch(error, /\.backup/);
  });

  await t.test('the refusal names the last part, which the code then restores', async () => {
    const { status, error } = await restore(parts, old);
    assert.equal(status, 4);
    assert.match(error, /all later acts are lost.* name the part 000003\.backup/);
    const restored = await restore(`${parts}/000003.backup`, old);
    assert.equal(restored.status, 0, restored.error);
  });
});
