// Tests that the gateways of an assembly show one certificate, and that a pinned self-signed one leads to its successors.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import fs from 'node:fs';
import https from 'node:https';
import test from 'node:test';
import { Clock } from './support/clock.mjs';
import { run } from './support/cluster.mjs';
import { address, NAME, resolveTo, shown, SITE, Site } from './support/site.mjs';

const DAY_MS = 86_400_000;
const NOTICE = /has a new certificate, which its former one vouches for/;
const ALL = [1, 2, 3];

const fingerprintOf = (file) => new X509Certificate(fs.readFileSync(file)).fingerprint256;
const contextOf = (site, home) =>
  JSON.parse(fs.readFileSync(site.file(home, '.config/conclave/contexts/club.json')));

// Lets a member pin what host `n` shows at an address.
async function pin(site, home, n, { url = SITE, name = NAME, ...options } = {}) {
  resolveTo([n]);
  const { fingerprint256 } = await shown(n, { name });
  const { status, error } = await site.member(
    home,
    [
      'login',
      url,
      '--read-only',
      '--name',
      'club',
      '--fingerprint',
      fingerprint256,
      '--timeout',
      '90s',
    ],
    options,
  );
  assert.equal(status, 0, error);
}

async function endorsementsOf(n) {
  const resolve = `${NAME}:443:${address(n)}`;
  return (await run('curl', ['-sk', '--resolve', resolve, `${SITE}/endorsements.pem`])).out;
}

// Runs a query while the name leads to these hosts. Returns what the command has printed on standard error.
async function reaches(site, home, numbers, options) {
  resolveTo(numbers);
  const { status, error } = await site.member(home, ['poll', 'list', '--timeout', '90s'], options);
  assert.equal(status, 0, `${home} at ${numbers}: ${error}`);
  return error;
}

test("new hosts show the first one's certificate, and an operator's files reach all", async (t) => {
  const site = Site.open(t);
  const first = await site.add(1);

  await t.test('a host that joins never shows another one', async () => {
    for (const n of [2, 3]) assert.equal((await site.add(n)).fingerprint256, first.fingerprint256);
    assert.equal(fingerprintOf(site.state(3, 'self-signed.pem')), first.fingerprint256);
    assert.equal(fs.statSync(site.state(3, 'certificates.json')).mode & 0o777, 0o600);
    assert.equal((await shown(3, { name: '' })).subjectAltName, `IP Address:${address(3)}`);
    await pin(site, 'ann', 3);
    for (const n of ALL) assert.equal(await reaches(site, 'ann', [n]), '');
  });

  const give = async (n, options) => {
    await site.join(n, '', ...options);
    await site.stop(n, ['web']);
    await site.boot(n);
    return (certificate) => certificate.fingerprint256 === fingerprintOf(options[1]);
  };

  await t.test('files of one host, and their renewal', async () => {
    await site.certificate('ca', { isCa: true });
    await site.agree(
      ALL,
      await give(2, await site.certificate('own', { issuer: 'ca', days: 300 })),
    );
    assert.match(await reaches(site, 'ann', [1]), NOTICE);
    await site.certificate('own', { issuer: 'ca' });
    site.reload(2);
    await site.agree(
      ALL,
      (certificate) => certificate.fingerprint256 === fingerprintOf(site.file('own.pem')),
    );
    assert.match(await reaches(site, 'ann', [3]), NOTICE);
  });

  await t.test(
    "a host's own files win there, but another issuer does not displace the others' certificate",
    async () => {
      const isStranger = await give(3, await site.certificate('stranger', { days: 3000 }));
      assert.ok(isStranger(await shown(3)));
      await site.stop(2, ['web']);
      // The new host asks host 1, and then host 3.
      assert.equal((await site.add(4)).fingerprint256, fingerprintOf(site.file('own.pem')));
      assert.equal((await shown(1)).fingerprint256, fingerprintOf(site.file('own.pem')));
    },
  );

  await t.test('files near their end are reported, and healthy ones are not', async () => {
    const clock = new Clock(site.file('clock'));
    assert.deepEqual(await site.certificateTroubles(), []);
    clock.set(-360 * DAY_MS);
    await give(3, await site.certificate('late', { environment: clock.environment }));
    await site.until('it is a trouble', async () => (await site.certificateTroubles()).length > 0);
  });
});

// The gateways of preview 3 have made a certificate each. The contexts at1, at2 and at3 pin these.
test('contexts of preview 3 reach every gateway', async (t) => {
  const site = await Site.reopen(t, 'contexts-5');
  const { founders } = site.made;
  for (const [home, from] of [
    ['idle', 'at3'],
    ['waiting', 'at2'],
    ['cheated', 'at2'],
    ['slow', 'at2'],
  ]) {
    fs.cpSync(site.file(from), site.file(home), { recursive: true });
  }

  await t.test('the gateways agree on one certificate', async () => {
    for (const n of ALL) await site.upgrade(n);
    await site.agree(ALL, ({ fingerprint256 }) => fingerprint256 === founders);
    await site.until('all have the three keys', () =>
      ALL.every(
        (n) => JSON.parse(fs.readFileSync(site.state(n, 'certificates.json'))).length === 3,
      ),
    );
  });

  await t.test('although the pinned host is off at their first use', async () => {
    await site.stop(2);
    assert.match(await reaches(site, 'at2', [2, 3, 1]), NOTICE);
    await site.boot(2);
    for (const n of ALL) assert.equal(await reaches(site, 'at2', [n]), '');
    for (const n of ALL) assert.equal(await reaches(site, 'at1', [n]), '');
    await reaches(site, 'at3', ALL);
    assert.equal(await reaches(site, 'by-address', []), '');
  });

  await t.test('a server without the keys gets no secret and no trust', async () => {
    await site.certificate('other');
    const genuine = await endorsementsOf(1);
    const [cert, key] = ['pem', 'key'].map((type) =>
      fs.readFileSync(site.file(`other.${type}`), 'utf8'),
    );
    const requests = [];
    const server = https.createServer({ cert, key }, (request, response) => {
      requests.push(
        [request.method, request.url, ...Object.keys(request.headers).sort()].join(' '),
      );
      response.end(cert + genuine.slice(genuine.indexOf('-----BEGIN CONCLAVE ENDORSEMENT')));
    });
    await new Promise((resolve) => {
      server.listen(443, address(7), resolve);
    });
    t.after(() => server.close());
    const context = { ...contextOf(site, 'cheated'), endpoints: [`https://user:secret@${NAME}`] };
    fs.writeFileSync(
      site.file('cheated/.config/conclave/contexts/club.json'),
      JSON.stringify(context),
    );
    resolveTo([7]);
    assert.match(
      (await site.member('cheated', ['poll', 'list'])).error,
      /certificate is not trusted/,
    );
    assert.deepEqual([...new Set(requests)], ['GET /endorsements.pem accept host user-agent']);
    assert.deepEqual(contextOf(site, 'cheated'), context);
  });

  await t.test('a slow request is repeated with the pins that a probe has got', async (slow) => {
    // The second address has the endorsements, but answers no request.
    const genuine = await endorsementsOf(1);
    const [cert, key] = ['pem', 'key'].map((type) => fs.readFileSync(site.file(`other.${type}`)));
    const server = https.createServer({ cert, key }, (request, response) => response.end(genuine));
    await new Promise((resolve) => {
      server.listen(443, address(6), resolve);
    });
    const gateway = site.programs.get('1 web').child;
    slow.after(() => {
      gateway.kill('SIGCONT');
      server.close();
    });
    gateway.kill('SIGSTOP');
    const started = (child) => child.stderr.once('data', () => gateway.kill('SIGCONT'));
    assert.match(await reaches(site, 'slow', [1, 6], { started }), NOTICE);
  });

  const travel = async (days) => {
    await Promise.all(ALL.map((n) => site.stop(n)));
    site.clock.set(site.offsetMs + days * DAY_MS);
    await Promise.all(ALL.map((n) => site.boot(n)));
  };

  await t.test('after the renewal, also a pin that has expired meanwhile', async () => {
    await travel(750);
    await site.agree(ALL, (certificate) => certificate.fingerprint256 !== founders);
    assert.match(await reaches(site, 'at1', [2]), NOTICE);
    await travel(900);
    assert.match(await reaches(site, 'idle', [1]), NOTICE);
  });

  await t.test(
    'running commands follow to a CA of the system, and their contexts drop the pin',
    async () => {
      const key = ['--key', site.of(1, 'host/founding.key')];
      const commands = {
        watch: ['watch'],
        agent: ['agent', '--', 'sh', '-c', 'cat >"$HOME/told"'],
        notify: ['notify', '--command', 'cat >"$HOME/told"'],
        mcp: ['mcp'],
      };
      const running = {};
      await site.certificate('public', { isCa: true });
      resolveTo(ALL);
      for (const [home, words] of Object.entries(commands)) {
        fs.cpSync(site.file('waiting'), site.file(home), { recursive: true });
        const program = (running[home] = { out: '', error: '' });
        program.ended = site.member(
          home,
          [words[0], ...key, '--timeout', '90s', ...words.slice(1)],
          {
            input: null,
            timeoutMs: 600_000,
            environment: { SSL_CERT_FILE: site.file('public.pem') },
            started: (child) => {
              program.child = child;
              child.stdout.on('data', (data) => {
                program.out += data;
              });
              child.stderr.on('data', (data) => {
                program.error += data;
              });
            },
          },
        );
        t.after(() => program.child.kill());
      }
      const _meta = {
        'io.modelcontextprotocol/protocolVersion': '2026-07-28',
        'io.modelcontextprotocol/clientCapabilities': {},
      };
      const askMcp = (id) =>
        running.mcp.child.stdin.write(
          `${JSON.stringify({ jsonrpc: '2.0', id, method: 'tools/call', params: { name: 'todo', arguments: {}, _meta } })}\n`,
        );
      askMcp(1);
      await site.until('all have followed to the shared certificate', () =>
        Object.keys(commands).every(
          (home) => contextOf(site, home).ca !== contextOf(site, 'waiting').ca,
        ),
      );
      await site
        .until('the agent has started', () => running.agent.out.includes('waiting for work'))
        .catch((error) => assert.fail(`${running.agent.error}${error.message}`));

      await site.join(2, '', ...(await site.certificate('trusted', { issuer: 'public' })));
      await site.stop(2, ['web']);
      await site.boot(2);
      await site.agree(ALL, (certificate) => certificate.issuer === 'CN=public');
      await Promise.all(ALL.map((n) => site.stop(n, ['web']))); // ends the connections
      await Promise.all(ALL.map((n) => site.boot(n)));
      await site.json([
        'poll',
        'open',
        'lunch',
        '--title',
        'Lunch',
        '--question',
        'soup,title=Soup',
        '--for',
        '1d',
        ...key,
      ]);
      askMcp(2);
      const told = (home) =>
        running[home].out +
        (fs.existsSync(site.file(home, 'told')) ? fs.readFileSync(site.file(home, 'told')) : '');
      for (const [home, program] of Object.entries(running)) {
        await site
          .until(`${home} tells of the poll`, () => told(home).includes('lunch'))
          .catch((error) => assert.fail(`${program.out}${program.error}${error.message}`));
        program.child.kill();
        assert.equal(
          (await program.ended).error.split('now trusts the CAs of this machine').length - 1,
          home === 'mcp' ? 0 : 1,
        );
        assert.equal(contextOf(site, home).ca, undefined);
      }
    },
  );
});
