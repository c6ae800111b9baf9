// Invitations, sign-in links and recovery codes on the command line. Keys and codes are checked with node:crypto.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from './support/cluster.mjs';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const PKCS8_ED25519 = Buffer.from('302e020100300506032b657004220420', 'hex');

function publicKeyOf(purpose, secret) {
  const seed = Buffer.from(crypto.hkdfSync('sha256', secret, '', `conclave ${purpose} v1`, 32));
  const key = crypto.createPrivateKey({ key: Buffer.concat([PKCS8_ED25519, seed]), format: 'der', type: 'pkcs8' });
  return crypto.createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
}

test('joining a cluster with TLS that only members may read', async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true });
  const file = (name, text) => {
    const where = path.join(cluster.directory, name);
    if (text !== undefined) fs.writeFileSync(where, text);
    return where;
  };
  // A newcomer has neither the endpoints nor the CA. Nothing listens on this port of the cluster's range.
  const stranger = (key, input) => ({ key: file(key), input, endpoints: `127.0.0.1:${cluster.portBase + 199}`, environment: { CONCLAVE_CA: '' } });
  const refusal = async (args, options) => {
    const { status, error } = await cluster.conclave([...args, '--timeout', '60s'], options);
    assert.notEqual(status, 0);
    return error;
  };
  const members = async () => (await cluster.json(['member', 'list'])).items;
  await cluster.json(['cluster', 'set', '--reads', 'members']);

  await t.test('a program joins with the link alone, and votes', async () => {
    const { out: link } = await cluster.conclave(['invite', '--name', 'Aria', '--id', 'aria', '--kind', 'model', '--timeout', '60s']);
    await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--question', 'q,title=Tea?', '--for', '1h']);
    const joined = await cluster.json(['join'], stranger('aria.key', link));
    assert.deepEqual([joined.id, joined.waits, joined.endpoints], ['aria', false, cluster.endpoints()]);
    assert.equal(fs.readFileSync(joined.ca, 'utf8'), fs.readFileSync(path.join(cluster.data, 'certs/ca.pem'), 'utf8'));
    const { out } = await cluster.conclave(['join'], stranger('aria.key', link));
    assert.ok(out.endsWith(`\nCONCLAVE_ENDPOINTS=${cluster.endpoints()}\nCONCLAVE_CA=${joined.ca}\n`), out);
    await cluster.json(['vote', 'tea', 'q=yes', '--yes'], { key: file('aria.key') });
    assert.equal((await cluster.json(['join'], stranger('aria.key', `\ufeff\r\n<${link.trim()}>\r\n`))).id, 'aria', 'a second run finds the first');
    assert.match(await refusal(['join'], stranger('thief.key', link)), /the link is used.*\n.*--dispute/);
    assert.equal(fs.existsSync(file('thief.key')), false);
    await cluster.json(['join', '--dispute'], stranger('thief.key', link));
    assert.equal((await cluster.json(['member', 'show', 'aria'])).disputed, true);
  });

  await t.test('a list of 300 is invited once', async () => {
    const rows = Array.from({ length: 300 }, (_, i) => `Søren;Eksempel ${i}`);
    const list = (count) => file('people.csv', Buffer.from(`\ufeffFirst name;Last name\r\n${rows.slice(0, count).join('\r\n')}\r\n`, 'utf16le'));
    assert.equal((await cluster.json(['invite', list(300), '--check'])).items.length, 300);
    const first = await cluster.json(['invite', list(120)]);
    const rest = await cluster.json(['invite', list(300), '--accept', 'namesakes']);
    assert.deepEqual([first.items.length, rest.items.length, (await members()).length], [120, 180, 302]);
    const [renewed] = (await cluster.json(['invite', '--name', 'SØREN EKSEMPEL 0', '--again'])).items;
    assert.equal(renewed.id, first.items[0].id);
    assert.match((await cluster.conclave(['notice', 'list'])).out, new RegExp(`chair made a new invitation link for\\s+${renewed.id},`));
    assert.match(await refusal(['join'], stranger('soren.key', first.items[0].link)), /the link is replaced/);
    assert.equal((await cluster.json(['join'], stranger('soren.key', renewed.link))).name, 'Søren Eksempel 0');
  });

  await t.test('a code fence around a list is no person', async () => {
    const { out } = await cluster.conclave(['invite', '--check', file('fenced.csv', '```csv\nname,email\nAnn Lee,ann@example.org\n```\n')]);
    assert.equal(out, 'Ann Lee\tann@example.org\n');
  });

  await t.test('wrong input names its cause', async () => {
    const error = await refusal(['invite', file('bad.csv', 'name,email,kind\nAda,ada.example.org,\nBen,,robot\nCy,,\ncy,,\ndee@example.org,,\n')]);
    for (const line of [/:2: "ada.example.org" is not one mail address/, /:3: "robot": write person, model or service/, /:5: "cy" may be "Cy" in line 4/,
      /:6: .*names stay in the log/, /nobody was invited/]) assert.match(error, line);
    assert.equal((await members()).length, 302);
    assert.match(await refusal(['invite', '--name', 'Eve', '--for', '91d']), /at most 90d/);
    assert.match(await refusal(['invite', '--name', 'Eve', '--site', 'vote.example.org']), /https:/);
    assert.match(await refusal(['join'], { key: file('x.key'), input: 'https://example.org/join#abc' }), /cut off/);
    assert.match(await refusal(['join'], { key: file('x.key'), input: `conclave:join#${'A'.repeat(22)}&nodes=127.0` }), /cut off/);
    assert.match(await refusal(['join'], { key: file('x.key'), input: '' }), /standard input/);
    assert.match(await refusal(['join'], { key: file('x.key'), input: `conclave:join#${'A'.repeat(22)}` }), /does not know the link/);
  });

  await t.test('a recovery code restores access until a new one ends it', async () => {
    const { code } = await cluster.json(['key', 'code'], { key: file('aria.key') });
    assert.match(code, /^(\w{4}-){6}\w{4}$/);
    const bits = [...code.replaceAll('-', '')].reduce((sum, letter) => sum * 32n + BigInt(ALPHABET.indexOf(letter)), 0n).toString(16).padStart(35, '0');
    const secret = Buffer.from(bits.slice(0, 32), 'hex');
    assert.equal(bits.slice(32), crypto.createHash('sha256').update(secret).digest('hex').slice(0, 3));
    assert.deepEqual((await cluster.json(['member', 'show', 'aria'])).spares.map(({ key }) => key), [publicKeyOf('code', secret)]);

    const mistyped = code.slice(0, -1) + (code.endsWith('7') ? '8' : '7');
    assert.match(await refusal(['key', 'restore'], { key: file('new.key'), input: mistyped }), /typing error/);
    await cluster.json(['key', 'restore'], { key: file('new.key'), input: code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o') });
    await cluster.json(['key', 'code'], { key: file('new.key') });
    assert.match(await refusal(['key', 'restore'], { key: file('newer.key'), input: code }), /the code has ended/);
    assert.match((await cluster.conclave(['key', 'list', 'aria'])).out, /spare: code/);
    await cluster.json(['key', 'remove', 'code'], { key: file('new.key') });
    assert.deepEqual((await cluster.json(['key', 'list', 'aria'])).spares, []);
  });

  await t.test('a sign-in link works once', async () => {
    const { link } = await cluster.json(['key', 'link', '--site', 'https://vote.example.org/']);
    const [, secret] = /^https:\/\/vote\.example\.org\/join#([\w-]{22})$/.exec(link);
    assert.deepEqual((await cluster.json(['member', 'show', 'chair'])).spares.map(({ key }) => key), [publicKeyOf('link', Buffer.from(secret, 'base64url'))]);
    assert.equal((await cluster.json(['join'], { key: file('second.key'), input: link })).id, 'chair');
    assert.match(await refusal(['join'], { key: file('third.key'), input: link }), /the link is used/);
  });

  await t.test('the export verifies', async () => {
    await cluster.json(['export', '--out', file('log.jsonl')]);
    await cluster.json(['verify', '--export', file('log.jsonl')]);
  });
});
