// Plants a secret in the texts about people, keys and rules, takes it down with one command, and looks for it in the answers.
// test_withheld.mjs does so for proposals and polls, behind every door.
import assert from 'node:assert/strict';
import { createHash, randomBytes, sign } from 'node:crypto';
import path from 'node:path';
import test from 'node:test';
import { keyOf, makeCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { leaks, SECRET } from './support/leaks.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const TIMEOUT_MS = 60_000;
const GUESSED = 'Mira Primer';
const sha256 = (text) => createHash('sha256').update(text).digest();
const newKey = () => keyOf(randomBytes(32));

// Returns the keys of an invitation and of an open link.
async function plant(team) {
  let count = 0;
  const text = () => `Text ${++count} has ${SECRET} in it`;
  const proven = (member, { publicKey: key, privateKey } = newKey()) => (
    { key, proof: sign(null, Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, key, Buffer.from(member)]), privateKey) });
  const [invitation, used, poster, laptop] = [newKey(), newKey(), newKey(), newKey()];
  await team.submit('chair', 'cluster.describe', { name: text(), logo: Buffer.from(`\x89PNG\r\n\x1a\n${text()}`, 'latin1') });
  await team.admit('mia', { name: text(), kind: 'model', model: text() });
  await team.admit('leo');
  await team.submit('chair', 'member.invite', { people: [{ id: 'ida', name: text(), link: invitation.publicKey }, { id: 'joe', name: text(), link: used.publicKey }] });
  await team.submitByLink(used, 'joe', 'member.join', { ...proven('joe'), name: text(), device: text() });
  await team.submit('mia', 'member.add-key', { ...proven('mia', laptop), name: text() });
  await team.submit('mia', 'member.add-key', { ...proven('mia'), name: text(), spare: 'passkey' });
  await team.submit('mia', 'member.remove-key', { key: laptop.publicKey, reason: text() });
  await team.submit('chair', 'link.open', { key: poster.publicKey, until: Date.now() + DAY_MS, most: 5, name: text() });
  await team.submitByLink(poster, 'chair', 'member.ask', { id: 'm-0123456789ab', name: text(), ...proven('m-0123456789ab') });
  const options = ['mia', 'leo', 'joe'].map((id) => ({ id, member: id, title: text(), description: text() }));
  await team.submit('chair', 'policy.put', { id: 'pick', policy: { title: text(), method: 'approval', pass: [1, 2, '>'] } });
  await team.submit('chair', 'poll.open', { id: 'e', title: text(), open_for_ms: DAY_MS, questions: [{ id: 'q', title: text(), policy: 'pick', none: text(), options }] });
  await team.submit('mia', 'poll.withdraw', { id: 'e', question: 'q', option: 'mia', reason: text() });
  await team.submit('chair', 'poll.cancel', { id: 'e', reason: text() });
  await team.submit('chair', 'text.withhold', { digests: sha256('other'), ground: 'other', reason: text() });
  await team.submit('chair', 'text.restore', { withholding: 1, reason: text() });
  const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: DAY_MS };
  const rules = (words) => ({
    title: words(), text: words(), groups: { board: { title: words(), initial: ['chair', 'joe'] }, cooks: { initial: ['leo'] } },
    powers: { moderate: ['board'], 'group:cooks': ['board'] },
    policies: { majority: { title: words(), method: 'yesno', pass: [1, 2, '>'] } },
    tracks: { amend: { title: words(), for: words(), may: ['rules', 'group:cooks'], steps: [{ name: 'talk', kind: 'discussion', at_least: DAY_MS, at_most: 2 * DAY_MS, late: 'next' }, vote] } },
  });
  const { sha256: replaces } = await team.submit('chair', 'constitution.apply', { file: rules(() => 'Rules') });
  await team.submit('chair', 'group.remove', { group: 'cooks', members: ['leo'], reason: text() });
  const amended = { ...rules(text), groups: { board: { title: text() }, cooks: {} } };
  await team.submit('mia', 'proposal.submit', { id: 'A', title: 'Amend', body: 'B', track: 'amend', effects: [{ 'constitution.apply': { file: amended, replaces, source: text() } }] });
  await team.submit('mia', 'proposal.submit', { id: 'E', title: 'Dismiss', body: 'B', track: 'amend', effects: [{ 'group.remove': { group: 'cooks', all: true, reason: text() } }] });
  return { invitation, poster };
}

test('the texts about people, keys and rules can be withheld', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const { invitation, poster } = await plant(team);
  const read = async (route) => (await fetch(`${cluster.webUrl()}/api/v1/${route}`)).text();
  const whose = ({ publicKey, privateKey }) => {
    const time = Buffer.alloc(8);
    time.writeBigUInt64BE(BigInt(Date.now() + 600_000));
    const signature = sign(null, Buffer.concat([Buffer.from('conclave whose v1\n'), team.cluster, time, publicKey]), privateKey);
    return `keys/${publicKey.toString('hex')}?not_after=${time.readBigUInt64BE()}&signature=${signature.toString('hex')}`;
  };
  const routes = ['status', 'health', 'cluster?words=true', 'logo', 'members?words=true', 'members/mia', 'members/joe', 'members/ida', 'groups/board/holders', 'links', 'asks',
    whose(invitation), whose(poster), 'polls/e?words=true', 'decisions/e/q?words=true', 'withholdings', 'notices?words=true', 'proposals/A?words=true', 'proposals/E?words=true',
    'plan?proposal=A', 'search?q=text', 'log/events?from=1', 'log/entries?from=1', 'reports?period=all', 'reports?period=all&format=html', 'calendar'];
  const routesWithSecret = async () => {
    const answers = await Promise.all(routes.map(read));
    return routes.filter((_, i) => leaks(answers[i]));
  };
  assert.deepEqual(await routesWithSecret(), routes, 'a route that never has the secret proves nothing');

  await t.test('no answer has them, and the export verifies', async () => {
    await cluster.json(['text', 'withhold', SECRET, '--ground', 'secret', '--yes']);
    await until('the gateway knows it', async () => JSON.parse(await read('withholdings')).items.length === 2);
    await until('the cached health has expired', async () => !leaks(await read('health')));
    assert.deepEqual(await routesWithSecret(), []);
    const file = path.join(cluster.directory, 'export.jsonl');
    await cluster.json(['export', '--out', file]);
    await cluster.json(['verify', '--export', file]);
  });

  await t.test('a refused withholding does not confirm a guess of the text', async () => {
    const body = { digests: sha256(GUESSED), ground: 'personal' };
    const { command } = makeCommand({ cluster: team.cluster, author: 'mia', key: team.key('mia'), kind: 'text.withhold', body, lifetimeMs: DAY_MS / 2 });
    const { code, index } = await team.connection.call('submit', { command }, TIMEOUT_MS);
    assert.equal(code, 'not_chair');
    const hasHash = async () => (await team.connection.call('log.read', { from: index }, TIMEOUT_MS)).items
      .some(({ commands }) => commands.some((each) => Buffer.from(each.command).includes(body.digests)));
    assert.ok(await hasHash());
    await team.submit('chair', 'text.withhold', body);
    assert.ok(!await hasHash());
  });
});
