// `conclave login` and contexts: a user who has only an address or a link, and no variables.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');
const UNSET = Object.fromEntries(['CONCLAVE_ENDPOINTS', 'CONCLAVE_KEY', 'CONCLAVE_CA', 'CONCLAVE_CONTEXT', 'CONCLAVE_RECEIPTS', 'CONCLAVE_SITE',
  'XDG_CONFIG_HOME', 'XDG_DATA_HOME', 'XDG_STATE_HOME', 'https_proxy', 'HTTPS_PROXY', 'all_proxy', 'no_proxy', 'NO_PROXY'].map((name) => [name, undefined]));

// A user with an empty home directory.
class User {
  constructor(cluster, name) {
    this.home = path.join(cluster.directory, `home of ${name}`);
    fs.mkdirSync(this.home);
    this.environment = { ...UNSET, HOME: this.home, PATH: `${binaryDirectory}:${process.env.PATH}` };
  }

  file(name) {
    return path.join(this.home, '.config/conclave', name);
  }

  run(args, options = {}) {
    return run(CONCLAVE, ['--timeout', '60s', ...args], { directory: this.home, ...options, environment: { ...this.environment, ...options.environment } });
  }

  async json(args, options) {
    const { status, out, error } = await this.run([...args, '--json'], options);
    assert.equal(status, 0, `${args.join(' ')}: ${error}`);
    return JSON.parse(out);
  }

  async refusal(args, options) {
    const { status, error } = await this.run(args, options);
    assert.notEqual(status, 0, args.join(' '));
    return error;
  }

  // Runs a line that a command has printed.
  async paste(line, environment = {}) {
    const { status, out, error } = await run('sh', ['-c', `${line} --timeout 60s`], { environment: { ...this.environment, ...environment } });
    assert.equal(status, 0, `${line}: ${error}`);
    return out;
  }

  // Runs a command at a terminal. Each pair of `dialogue` is a question and its answer.
  atTerminal(words, dialogue) {
    const started = (child) => {
      let seen = '';
      child.stdout.on('data', (data) => {
        seen += data;
        if (dialogue.length === 0 || !seen.includes(dialogue[0][0])) return;
        seen = '';
        child.stdin.write(`${dialogue.shift()[1]}\n`);
      });
    };
    return run('script', ['-qec', `conclave ${words} --timeout 60s`, '/dev/null'], { environment: this.environment, input: null, started });
  }

  async names() {
    return (await this.json(['context', 'list'])).items.map((item) => item.name);
  }
}

test('login and contexts', async (t) => {
  const [club, other] = await Promise.all([Cluster.start(t, 3, { web: true }), Cluster.start(t, 3, { tls: true })]);
  await club.local('up', '--https', '--gateways', '2');
  const [url, secondUrl] = [250, 252].map((port) => `https://127.0.0.1:${club.portBase + port}`);
  const ca = path.join(club.data, 'gateway.pem');
  const fingerprint = new crypto.X509Certificate(fs.readFileSync(ca)).fingerprint256;
  const invite = async (cluster, id, ...more) => (await cluster.json(['invite', '--name', id, '--id', id, ...more])).items[0].link;
  const openPoll = (cluster, id) => cluster.json(['poll', 'open', id, '--title', id, '--question', 'q,title=Yes?', '--for', '1h']);
  const voters = async (cluster, id) => (await cluster.json(['ballot', 'list', id])).items.map((item) => item.member);
  await club.json(['cluster', 'describe', '--name', 'Garden Club']);
  await other.json(['cluster', 'set', '--reads', 'members']);
  const ada = new User(club, 'ada');

  await t.test('a link is enough, once the self-signed certificate is trusted', async () => {
    const input = await invite(club, 'ada', '--site', url);
    assert.ok((await ada.refusal(['login'], { input })).includes(`fingerprint is ${fingerprint}`));
    assert.match(await ada.refusal(['login', '--fingerprint', '00'.repeat(32)], { input }), /has another fingerprint/);
    assert.equal(fs.existsSync(ada.file('')), false, 'nothing is stored');
    const done = await ada.json(['login', '--fingerprint', fingerprint.replaceAll(':', '').toLowerCase()], { input });
    assert.deepEqual([done.name, done.member, done.state, done.current, done.endpoints], ['garden-club', 'ada', 'signed_in', true, [url]]);
    assert.equal(fs.statSync(done.key).mode & 0o777, 0o600);
    assert.deepEqual(await ada.json(['login', input]), done, 'a second run finds the first');
    assert.deepEqual(await ada.json(['login', `${url}/`]), done);
    await openPoll(club, 'tea');
    await ada.json(['vote', 'tea', 'q=yes', '--yes']);
    assert.deepEqual(await voters(club, 'tea'), ['ada']);
    assert.ok((await ada.json(['key', 'link'])).link.startsWith(`${url}/join#`));
    const behindProxy = new User(club, 'somebody behind a proxy');
    await behindProxy.json(['login', url.replace('//', '//user:sesame@'), '--ca', ca, '--key', done.key]);
    assert.deepEqual((await behindProxy.json(['context', 'show'])).endpoints, [url]);
    assert.ok((await behindProxy.json(['key', 'link'])).link.startsWith(`${url}/join#`));
  });

  await t.test('a second assembly has its own key, CA and receipts', async () => {
    const done = await ada.json(['login', '--name', 'work', '--keep-current'], { input: await invite(other, 'ada') });
    assert.deepEqual([done.current, done.endpoints, done.key], [false, other.endpoints().split(','), ada.file('keys/work.key')]);
    await openPoll(other, 'tea');
    const [item] = (await ada.json(['todo', '--context', 'work'])).items;
    await ada.paste(`${item.command} q=no --yes`, { CONCLAVE_ENDPOINTS: club.endpoints(), CONCLAVE_KEY: path.join(club.data, 'chair.key') });
    assert.deepEqual([await voters(other, 'tea'), await voters(club, 'tea')], [['ada'], ['ada']]);
    const clusters = (await ada.json(['context', 'list'])).items.map((context) => context.cluster);
    assert.deepEqual(fs.readdirSync(path.join(ada.home, '.local/share/conclave/receipts')).sort(), clusters.sort());
  });

  await t.test('a link cannot pose as another site, or change a context', async () => {
    const stranger = new User(club, 'stranger');
    const link = await invite(club, 'fay', '--site', url);
    const asPart = (text) => `&ca=${Buffer.from(text).toString('base64url')}`;
    assert.match(await stranger.refusal(['login'], { input: link + asPart(fs.readFileSync(ca)) }), /is not signed by a CA/);
    assert.match(await stranger.refusal(['login', '--ca', ca], { input: link.replace('/join', '/@localhost/join') }), /has an @ after a \//);
    fs.writeFileSync(path.join(stranger.home, 'fay.invalid'), link);
    assert.match(await stranger.refusal(['login', 'fay.invalid']), /is a file/);
    assert.match(await stranger.refusal(['login', '../x']), /HOST:PORT/);
    assert.equal(fs.existsSync(stranger.file('')), false, 'nothing is stored');

    const before = await ada.json(['context', 'list']);
    const input = (await ada.json(['key', 'link'])).link.replace(url, secondUrl);
    assert.match(await ada.refusal(['login', '--name', 'garden-club'], { input }), /the link is for .* but the context garden-club is at/);
    const [start, itsCa] = (await ada.json(['key', 'link', '--context', 'work'])).link.split('&ca=');
    await ada.json(['login', '--keep-current'], { input: start + asPart(Buffer.from(itsCa, 'base64url').toString().repeat(2)) });
    assert.deepEqual(await ada.json(['context', 'list']), before);
  });

  await t.test('other endpoints never get the key of a context', async () => {
    const elsewhere = { environment: { CONCLAVE_ENDPOINTS: club.endpoints() } };
    assert.match(await ada.refusal(['vote', 'tea', 'q=no', '--yes'], elsewhere), /there is no key file .*conclave\/key /);
    assert.match(await ada.refusal(['todo', '--endpoint', club.endpoints()], { environment: { CONCLAVE_CONTEXT: 'work' } }), /no key file/);
    assert.match(await ada.refusal(['todo', '--context', 'work', '--endpoint', club.endpoints()]), /--endpoint has another address/);
    assert.match(await ada.refusal(['todo'], { environment: { ...elsewhere.environment, CONCLAVE_CONTEXT: 'work' } }), /CONCLAVE_ENDPOINTS has another/);
    assert.match((await ada.run(['context', 'list'], elsewhere)).error, /unset CONCLAVE_ENDPOINTS/);
    const joined = await ada.json(['join', '--ca', ca], { input: await invite(club, 'joiner', '--site', url) });
    assert.deepEqual([joined.id, joined.file, joined.endpoints], ['joiner', ada.file('key'), url]);
    fs.rmSync(ada.file('key'));
  });

  await t.test('another cluster at the address is refused, and the hint cures a restore', async () => {
    const file = ada.file('contexts/garden-club.json');
    const stored = JSON.parse(fs.readFileSync(file));
    fs.writeFileSync(file, JSON.stringify({ ...stored, cluster: 'ab'.repeat(16) }));
    for (const args of [['vote', 'tea', 'q=no', '--yes'], ['poll', 'list'], ['watch'], ['member', 'rename', 'Eve'], ['login', url]]) {
      assert.match(await ada.refusal(args), /wrong_cluster\)\n.*confirms the new id/, args[0]);
    }
    assert.match(await ada.refusal(['login', url, '--cluster', 'cd'.repeat(16)]), /wrong_cluster/);
    await ada.paste(/`(conclave login .*)`/.exec(await ada.refusal(['todo']))[1]);
    assert.deepEqual(JSON.parse(fs.readFileSync(file)), stored);
  });

  await t.test('edited files work, or name their fault', async () => {
    const file = ada.file('contexts/garden-club.json');
    const text = fs.readFileSync(file, 'utf8');
    for (const encoding of ['utf8', 'utf16le']) {
      fs.writeFileSync(file, `\ufeff${text.replaceAll('\n', '\r\n')}`, encoding);
      fs.writeFileSync(ada.file('current-context'), '\ufeff garden-club\r\n\r\n', encoding);
      assert.equal((await ada.json(['todo'])).member, 'ada');
    }
    for (const [edited, fault] of [[text.replace('],', ']'), /garden-club.json:5: /], [text.replace('"key"', '"keys"'), /did you mean "key"/],
      [text.replace(/"cluster": "./, '"cluster": "'), /32 hexadecimal digits/], [text.replace('https://', ''.padEnd(2, ':')), /endpoint 1 is neither/],
      [text.replace('"keys/', '"~/'), /without ~/], ['[]', /"cluster" must be/]]) {
      fs.writeFileSync(file, edited);
      assert.match(await ada.refusal(['todo']), fault);
      assert.match((await ada.json(['context', 'list'])).items[0].problem, fault);
    }
    assert.equal((await ada.json(['todo', '--context', 'work'])).member, 'ada');
    fs.writeFileSync(file, text);
    fs.writeFileSync(ada.file('current-context'), 'one\ntwo\n');
    assert.match(await ada.refusal(['todo']), /must have only the name/);
    await ada.json(['context', 'use', 'garden-club']);
    assert.match(await ada.refusal(['todo', '--context', '../key']), /cannot name a context/);
    assert.match(await ada.refusal(['todo', '--context', 'wrok']), /did you mean work/);
  });

  await t.test('renaming and removing leave the key, and no login replaces it', async () => {
    const key = fs.readFileSync(ada.file('keys/garden-club.key'));
    assert.match(await ada.refusal(['context', 'rename', 'garden-club', 'work']), /already/);
    await ada.json(['context', 'rename', 'garden-club', 'garden']);
    assert.equal((await ada.json(['context', 'show'])).name, 'garden');
    const input = await invite(club, 'bob', '--site', url);
    assert.match(await ada.refusal(['login', '--name', 'garden'], { input }), /has the key of ada/);
    assert.match(await ada.refusal(['login', '--name', 'work', '--ca', ca], { input }), /not that of the context work/);
    const { out } = await ada.run(['context', 'remove', 'garden']);
    assert.equal((await ada.json(['login', '--ca', ca], { input })).key, ada.file('keys/garden-club-2.key'));
    assert.match(await ada.paste(/`(.*)`/.exec(out)[1]), /signed in to Garden Club as ada/);
    assert.deepEqual(await ada.names(), ['garden-club-ada', 'garden-club', 'work']);
    assert.deepEqual(fs.readFileSync(ada.file('keys/garden-club.key')), key);
    const completion = await run('bash', ['-c', 'source <(conclave completion bash); COMP_WORDS=(conclave todo --context w); COMP_CWORD=3; _conclave; echo "${COMPREPLY[@]}"'],
      { environment: ada.environment });
    assert.equal(completion.out, 'work\n');
  });

  await t.test('concurrent logins lose nothing', async () => {
    const operator = new User(club, 'operator');
    const ids = ['a1', 'a2', 'a3', 'a4', 'a5', 'a6'];
    const links = [];
    for (const id of ids) links.push(await invite(club, id, '--site', url));
    await Promise.all(links.map((input) => operator.json(['login', '--endpoint', `${url},${secondUrl}`, '--ca', ca], { input })));
    const { items } = await operator.json(['context', 'list']);
    assert.deepEqual(items.map((item) => item.member).sort(), ids);
    assert.ok(items.every((item) => item.endpoints.length === 2));
  });

  await t.test('an address alone reads, finds the default key, or makes one to be admitted', async () => {
    const carol = new User(club, 'carol');
    assert.equal((await carol.json(['login', url, '--ca', ca])).state, 'reading');
    assert.equal((await carol.json(['poll', 'list'])).items.length, 1);
    const members = ['login', other.endpoints(), '--ca', path.join(other.data, 'certs/ca.pem')];
    assert.match(await carol.refusal(members), /only members may read.*\n.*--member ID/);
    assert.match(await carol.refusal([...members, '--key', path.join(club.data, 'chair.key')]), /does not know the key/);
    const { out } = await carol.run(['login', url, '--member', 'carol']);
    assert.match(await carol.refusal(['login', url, '--wait', '1ms']), /nobody has accepted the key/);
    const waiting = carol.run(['login', url, '--wait', '2m']);
    await club.json(/conclave (member admit .*)/.exec(out)[1].split(' '));
    assert.match((await waiting).out, /signed in to Garden Club as .*carol/);
    assert.deepEqual(await carol.names(), ['garden-club']);
    fs.copyFileSync(path.join(other.data, 'chair.key'), carol.file('key'));
    assert.deepEqual(await carol.json(members).then((done) => [done.member, done.key]), ['chair', carol.file('key')]);
  });

  await t.test('a new device signs in by a request or a code, also after its key has ended', async () => {
    const laptop = new User(club, 'laptop');
    const asked = await laptop.json(['login', url, '--ca', ca, '--member', 'ada', '--device', 'laptop']);
    await ada.json(['key', 'add', asked.request]);
    assert.equal((await laptop.json(['login', url])).state, 'signed_in');
    await ada.json(['key', 'remove', 'laptop']);
    assert.match(await laptop.refusal(['login', url]), /has ended/);
    const again = await laptop.json(['login', url, '--code'], { input: (await ada.json(['key', 'code'])).code });
    assert.deepEqual([again.name, again.state, again.key], [asked.name, 'signed_in', laptop.file('keys/garden-club-2.key')]);
  });

  await t.test('at a terminal, a new code ends the old one only when it is kept', async () => {
    const codes = async () => (await ada.json(['key', 'list', 'ada'])).spares.filter(({ purpose }) => purpose === 'code').map(({ key }) => key);
    const old = await codes();
    assert.match((await ada.atTerminal('key code', [['[y/N]', 'n']])).out, /Your old code still works/);
    assert.deepEqual(await codes(), old);
    const [code] = /(\w{4}-){6}\w{4}/.exec((await ada.atTerminal('key code', [['[y/N]', 'y']])).out);
    assert.equal((await new User(club, 'tablet').json(['login', url, '--ca', ca, '--code'], { input: code })).state, 'signed_in');
  });

  await t.test('a stranger asks once with an open link', async () => {
    const dan = new User(club, 'dan');
    const { link } = await club.json(['link', 'open', '--site', url]);
    assert.match(await dan.refusal(['login', link, '--ca', ca]), /--as NAME/);
    const asked = await dan.json(['login', link, '--ca', ca, '--as', 'Dan']);
    assert.deepEqual([asked.state, await dan.json(['login', link, '--as', 'Dan'])], ['waiting', asked]);
    await club.json(['link', 'answer', asked.member, 'active']);
    assert.equal((await dan.json(['login', url])).state, 'signed_in');
  });

  await t.test('at a terminal it asks about the certificate and the way, also behind a proxy', async (inner) => {
    const tunnels = [];
    const proxy = net.createServer((client) => client.once('data', (head) => {
      tunnels.push(head.toString().split(' ')[1]);
      const server = net.connect(club.portBase + 250, '127.0.0.1', () => client.write('HTTP/1.1 200 OK\r\n\r\n'));
      server.on('error', () => client.destroy()).pipe(client).on('error', () => server.destroy()).pipe(server);
    }));
    await new Promise((resolve) => proxy.listen(0, '127.0.0.1', resolve));
    inner.after(() => proxy.close());
    const eve = new User(club, 'eve');
    const hidden = `localhost:${club.portBase + 199}`; // nothing listens there, so only the proxy leads to the gateway
    eve.environment.https_proxy = `http://127.0.0.1:${proxy.address().port}`;
    assert.notEqual((await eve.atTerminal(`login https://${hidden}`, [['[y/N]', 'n']])).status, 0);
    const { status, out } = await eve.atTerminal(`login https://${hidden}`,
      [['[y/N]', 'y'], ['Choose 1 to 4', '9'], ['Choose 1 to 4', '1'], ['Paste it', await invite(club, 'eve', '--site', url)]]);
    assert.equal(status, 0, out);
    assert.ok(out.includes(fingerprint));
    assert.match(out, /signed in to Garden Club as eve/);
    assert.deepEqual([...new Set(tunnels)], [hidden]);
  });

  await t.test('an agent and its command act as the member of their context', async () => {
    await openPoll(club, 'cake');
    const { status, error } = await ada.run(['agent', '--context', 'garden-club', '--once', '--kinds', 'vote', '--', 'sh', '-c',
      'conclave vote cake q=yes --yes --timeout 60s && cat "$CONCLAVE_MCP_CONFIG"'], { environment: { CONCLAVE_KEY: path.join(club.data, 'chair.key') } });
    assert.equal(status, 0, error);
    assert.match(error, /"--context",\s*"garden-club"/);
    assert.deepEqual(await until('the ballot', () => voters(club, 'cake')), ['bob']);
  });
});
