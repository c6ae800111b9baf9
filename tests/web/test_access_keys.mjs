// Tests links and spare keys at the doors of a real cluster that only members may read: the gateway and the nodes. Keys and statements are made as
// docs/reference/PROTOCOL.md describes them.
import assert from 'node:assert/strict';
import { hkdfSync, randomBytes, sign } from 'node:crypto';
import path from 'node:path';
import test from 'node:test';
import { keyOf, makeCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { startGateway } from './support/gateway.mjs';
import { bearer, whose } from './support/token.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;

function derived(purpose) {
  const secret = randomBytes(16);
  return { secret, ...keyOf(Buffer.from(hkdfSync('sha256', secret, '', `conclave ${purpose} v1`, 32))) };
}

test('links and spare keys', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { roles: ['chair'] });
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  const api = `${await startGateway(t, cluster, cluster.portBase + 252, '--key', team.keyFile('chair'))}/api/v1`;
  await until('the gateway wants a token', async () => (await fetch(`${api}/members`)).status === 401);

  const ask = async (key, more) => (await fetch(`${api}/${whose({ cluster: team.cluster, key, ...more })}`)).json();
  const command = (author, key, kind, body) => makeCommand({ cluster: team.cluster, author, key, kind, body, lifetimeMs: HOUR_MS }).command;
  const post = async (body) => (await fetch(`${api}/commands`, { method: 'POST', body })).json();
  const codeOf = (answer) => answer.code ?? answer.error.code;
  const reads = async (member, key) => (await fetch(`${api}/members`, { headers: bearer({ cluster: team.cluster, member, key }) })).status;
  const proved = (member, { publicKey, privateKey }) => ({ key: publicKey,
    proof: sign(null, Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, publicKey, Buffer.from(member)]), privateKey) });
  const entering = (kind, member, by, device) => command(member, by, kind, { by: by.publicKey, ...proved(member, device) });
  const logged = async () => (await cluster.json(['cluster', 'show'])).counts.commands;
  const invite = async (id) => {
    const link = derived('link');
    await team.submit('chair', 'member.invite', { people: [{ id, name: `Name of ${id}`, link: link.publicKey }] });
    return link;
  };

  const link = await invite('mira');
  await team.submit('chair', 'poll.open', { id: 'tea', title: 'Tea', open_for_ms: HOUR_MS, questions: [{ id: 'q', title: 'Q', policy: 'simple-majority' }] });
  const ballot = (key) => command('mira', key, 'ballot.cast', { poll: 'tea', answers: [{ q: 'q', a: 'yes' }] });
  const devices = Array.from({ length: 4 }, () => keyOf(randomBytes(32)));
  let phone;

  await t.test('a link learns whose it is, and neither reads nor votes', async () => {
    const { state, member, name, members, inviter, poll } = await ask(link);
    assert.deepEqual([state, member, name, members, inviter.id, poll.title], ['valid', 'mira', 'Name of mira', '3', 'chair', 'Tea']);
    assert.equal(codeOf(await ask(link, { signer: devices[0] })), 'bad_signature');
    assert.equal(codeOf(await ask(devices[0])), 'not_found');
    assert.equal(await reads('mira', link), 401);
    assert.equal(codeOf(await post(ballot(link))), 'bad_signature');
    await assert.rejects(team.connection.call('submit', { command: ballot(link) }, 60_000), /bad_signature|signature/);
  });

  await t.test('one of four joins at once wins, and votes at once', async () => {
    const joins = devices.map((device) => entering('member.join', 'mira', link, device));
    const replies = await Promise.all(joins.map(post));
    assert.deepEqual(replies.map(codeOf).sort(), ['key_revoked', 'key_revoked', 'key_revoked', 'ok']);
    const winner = replies.findIndex((reply) => reply.code === 'ok');
    phone = devices[winner];
    assert.equal(codeOf(await post(ballot(phone))), 'ok');
    assert.equal(await reads('mira', phone), 200);
    assert.equal((await post(joins[winner])).index, replies[winner].index, 'a join that is sent again gets its first reply');
  });

  await t.test('a used link adds nothing to the log, and does not tell who is a member', async () => {
    const before = await logged();
    const reasons = [];
    for (const member of ['mira', 'ada', 'nobody']) {
      const reply = await team.connection.call('submit', { command: entering('member.join', member, link, keyOf(randomBytes(32))) }, 60_000);
      reasons.push(`${reply.reason} ${reply.index}`);
    }
    assert.deepEqual(reasons, ['signer_ended 0', 'signer_unknown 0', 'signer_unknown 0']);
    assert.equal(await logged(), before);
  });

  await t.test('a recovery code adds a device key, and does nothing else', async () => {
    const code = derived('code');
    const tablet = keyOf(randomBytes(32));
    assert.equal(codeOf(await post(command('mira', phone, 'member.add-key', { ...proved('mira', code), spare: 'code' }))), 'ok');
    assert.equal(await reads('mira', code), 401);
    assert.equal(codeOf(await post(ballot(code))), 'bad_signature');
    assert.equal(codeOf(await post(entering('member.sign-in', 'mira', code, tablet))), 'ok');
    assert.equal(await reads('mira', tablet), 200);
  });

  await t.test('a second officer confirms a strict join by its letters', async () => {
    await cluster.json(['cluster', 'set', '--confirm-joins', 'on']);
    const key = path.join(cluster.directory, 'ben.key');
    const joined = await cluster.json(['join'], { key, input: `conclave:join#${(await invite('ben')).secret.toString('base64url')}` });
    assert.equal(joined.waits, true);
    assert.deepEqual((await cluster.json(['member', 'list', '--invited'])).items.map(({ id }) => id), ['ben']);
    assert.match((await cluster.conclave(['member', 'show', 'ben'])).out, /by chair; the join waits for confirmation/);
    const confirm = (officer, letters) => cluster.conclave(['member', 'confirm', 'ben', letters, '--timeout', '60s'], { key: team.keyFile(officer) });
    assert.match((await confirm('ada', joined.check_letters.slice(0, -1))).error, /not the 16 check letters/);
    assert.match((await confirm('ada', '0000-0000-0000-0000')).error, /not the 16 check letters/);
    assert.match((await confirm('chair', joined.check_letters)).error, /another officer/);
    assert.equal((await confirm('ada', joined.check_letters.toLowerCase().replaceAll('-', ' '))).status, 0);
    assert.equal((await cluster.json(['member', 'show', 'ben'], { key })).joined, true);
  });
});
