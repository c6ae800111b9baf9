// The first of three hosts runs again from a snapshot of its first minute, and signs a second log.
// That must neither pass `decision check` nor stop the trustees (RECORD.md, "Trust anchors").
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { makeCertificate } from './support/certificate.mjs';
import { binaryDirectory, run } from './support/cluster.mjs';
import { Hosts } from './support/hosts.mjs';
import { Node } from './support/node.mjs';

const FAILED = 10;
const IGNORED = /not signed by the trust anchor's signers/;
const words = (line) => line.split(' ');
const expect = ({ status, out, error }, wanted, pattern) => {
  assert.equal(status, wanted, out + error);
  assert.match(out + error, pattern);
};

test('the first host alone', { timeout: 600_000 }, async (t) => {
  const hosts = await Hosts.open(t);
  const site = `https://vote.test:${hosts.base + 201}`;
  const tls = await makeCertificate(
    hosts.directory,
    'vote.test',
    'rsa:2048',
    '-addext',
    'subjectAltName=DNS:vote.test',
  );
  const options = hosts.options.bind(hosts);
  hosts.options = (n) => [
    ...options(n).slice(0, -1),
    `127.0.0.${n}:${hosts.base + 201}`,
    ...['--certificate', tls.certificate, '--certificate-key', tls.key],
  ];
  const at = (nodes, more) => ({
    environment: { CONCLAVE_ENDPOINTS: nodes.map((n) => hosts.endpoint(n)).join(), ...more },
  });
  const group = at([2, 3]);
  const alone = at([1], { CONCLAVE_KEY: hosts.of(1, 'host/founding.key') });
  const memory = {
    CONCLAVE_RECEIPTS: hosts.file('receipts'),
    XDG_CONFIG_HOME: hosts.file('config'),
  };
  const anchor = hosts.file('anchor');
  const logOf = (n) => fs.readFileSync(hosts.file(`trustee${n}.log`), 'utf8');
  const decide = async (answer, side) => {
    await hosts.json(words('poll open d --title D --question q,title=Deploy? --for 1h'), side);
    await hosts.json(['vote', 'd', answer], side);
    await hosts.json(words('poll close d --yes'), side);
  };
  const check = (side, ...more) =>
    hosts.conclave([...words('decision check d/q --timeout 60s'), ...more], side);

  const { token, invitation, cluster } = await hosts.found(1, '--reads', 'public', '--site', site);
  assert.equal((await run('cp', ['-a', hosts.of(1), hosts.file('snapshot')])).status, 0);
  hosts.start(1, ['node', 'trustee']);
  for (const n of [2, 3]) {
    await hosts.join(n, token);
    hosts.start(n, ['node', 'web', 'trustee']);
  }
  await hosts.json(['join'], { input: invitation });
  await hosts.voters([1, 2, 3]);
  const anchorOf = (n) => hosts.of(n, `trustee/anchor-${cluster}`);
  await hosts.until('all trustees have anchors', () =>
    [1, 2, 3].every((n) => fs.existsSync(anchorOf(n))),
  );
  await decide('no', group);
  for (const poll of ['a', 'b', 'c', 'e', 'f', 'g']) {
    await hosts.json(words(`poll open ${poll} --title S --question q,title=Q --for 1h --sealed`));
    await hosts.json(['vote', poll, 'yes', '--yes']);
  }
  await hosts.json(['receipt', '--index', '2', '--out', anchor]);
  await hosts.json(['login', hosts.endpoint(2), '--key', hosts.file('alice.key')], at([], memory));
  await hosts.json(['witness', hosts.file('witness'), '--once']);
  const opens = async (poll) => {
    await hosts.json(['poll', 'close', poll, '--yes'], group);
    assert.equal((await hosts.json(['decision', 'show', `${poll}/q`], group)).outcome, 'passed');
  };

  await t.test('its trustee follows the other nodes, also after a restart', async () => {
    await hosts.stop(1);
    await hosts.stop(3, ['trustee']);
    hosts.start(1, ['trustee']);
    await opens('a');
  });

  await hosts.stop(1);
  hosts.lose(1);
  fs.renameSync(hosts.file('snapshot'), hosts.of(1));
  const copied = await run(path.join(binaryDirectory, 'conclaved'), [
    'copied',
    'stopped',
    hosts.of(1, 'node/conclaved.ini'),
  ]);
  assert.equal(copied.status, 0, copied.error);
  hosts.start(1, ['node', 'web']);
  await decide('yes', alone);

  await t.test('without an anchor, one honest endpoint is enough', async () => {
    expect(await check(at([1])), 0, /only one node vouches/);
    expect(await check(group), FAILED, /only one node vouches for these signers/);
    assert.equal((await check(group, '--anchor', anchor)).error, '');
    expect(await check(at([1, 2])), 1, /the endpoints disagree/);
    expect(await check(at([2, 1])), 1, /the endpoints disagree/);
  });

  await t.test('with an anchor, the false log is ignored', async () => {
    expect(await check(at([1]), '--anchor', anchor), 1, IGNORED);
    expect(await check(at([1, 2]), '--anchor', anchor), FAILED, IGNORED);
    expect(await check(at([1], memory)), 1, IGNORED);
    expect(await check(at([1, 2], memory)), FAILED, IGNORED);
    expect(await check(group, '--anchor', tls.certificate), 1, /--anchor/);
    expect(await hosts.conclave(['vote', 'b', 'yes'], at([2], memory)), 0, /receipt/);
    const short = hosts.file('short');
    await hosts.json(['receipt', 'd', '--out', short], alone);
    const verify = ['verify', short, '--anchor', anchor];
    expect(await hosts.conclave([...verify, '--offline']), 0, /only the log confirms/);
    expect(await hosts.conclave(verify, alone), 1, IGNORED);
    expect(await hosts.conclave(verify, group), 1, /missing from the present log/);
    const propose = words('proposal submit P --title P --body P');
    expect(await hosts.conclave(propose, at([1, 2], memory)), 0, IGNORED);
    expect(await hosts.conclave(['audit'], at([1], memory)), 1, IGNORED);
    expect(await hosts.conclave(['witness', hosts.file('witness'), '--once'], at([1])), 5, IGNORED);
    assert.doesNotMatch(fs.readdirSync(hosts.file('receipts', cluster)).join(), /fork/);
  });

  await t.test('a restore of the false log does not confirm its receipts', async (t) => {
    const [backup, endpoint] = [hosts.file('backup'), `127.0.0.1:${hosts.base + 109}`];
    const made = (name = '') => hosts.file('restored', name);
    await hosts.json(['backup', 'save', backup], alone);
    const node = `1=127.0.0.1:${hosts.base + 9},${endpoint}`;
    await hosts.json(['restore', backup, '--out', made(), '--node', node], alone);
    const restoring = ['--bootstrap', made('genesis'), '--restore', backup];
    new Node(t, made('log'), '--config', made('node1.ini'), ...restoring).start();
    const there = at([], { CONCLAVE_ENDPOINTS: endpoint, CONCLAVE_CA: '' });
    await hosts.json(['receipt', '--index', '2', '--out', made('anchor')], there);
    const verify = (file) => hosts.json(['verify', hosts.file('short'), '--anchor', file], there);
    assert.equal((await verify(anchor)).before_anchor, true);
    // Whoever accepts a restore names its anchor, which also proves the receipts from before it.
    assert.equal((await verify(made('anchor'))).in_present_log, true);
  });

  const startTrustee = (nodes) => {
    const endpoints = nodes.map((n) => `${hosts.endpoint(n)}\n`).join('');
    fs.writeFileSync(hosts.of(3, 'trustee/endpoints'), endpoints);
    fs.writeFileSync(hosts.file('trustee3.log'), '');
    hosts.start(3, ['trustee']);
  };
  const meetsFalseLogFirst = async (poll, pattern, nodes = [1, 3]) => {
    startTrustee(nodes);
    await opens(poll);
    assert.match(logOf(3), pattern);
    await hosts.stop(3, ['trustee']);
  };
  await t.test('a restarted trustee meets the false log first', () =>
    meetsFalseLogFirst('b', IGNORED),
  );

  await t.test('the false log grows longer than the true one', async () => {
    const size = async (side) =>
      Number(JSON.parse((await check(side, '--json')).out).checkpoint.size);
    for (let i = (await size(group)) + 10; i > 0; i--)
      await hosts.json(['member', 'update', 'alice', '--name', `Alice ${i}`], alone);
    assert.ok((await size(alone)) > (await size(group)));
    await hosts.json(['receipt', 'd', '--out', hosts.file('later')], alone);
    expect(
      await hosts.conclave(['verify', hosts.file('later'), '--anchor', anchor], alone),
      1,
      IGNORED,
    );
    await meetsFalseLogFirst('c', IGNORED);
  });

  await t.test('a trustee whose anchor is damaged needs one honest endpoint', async () => {
    fs.writeFileSync(anchorOf(3), 'damaged');
    await meetsFalseLogFirst('e', /anchor cannot be read[^]*the first node alone/);
  });

  const skip = (await run('unshare', ['-rm', 'true'])).status !== 0 && 'it needs mount namespaces';
  await t.test('one name has three gateways, and only members may read', { skip }, async () => {
    await hosts.json(words('cluster set --reads members'), group);
    const throughName = (order, key, ...more) => {
      fs.writeFileSync(hosts.file('hosts'), order.map((n) => `127.0.0.${n} vote.test\n`).join(''));
      return run(
        'unshare',
        [
          '-rm',
          'sh',
          '-c',
          'mount --bind "$0" /etc/hosts && exec "$@"',
          hosts.file('hosts'),
          path.join(binaryDirectory, 'conclave'),
          ...words('decision check d/q --timeout 60s'),
          ...['-e', site, '--ca', tls.certificate, '--key', key, ...more],
        ],
        { environment: { RESOLV_MULTI: 'on', no_proxy: '*', CONCLAVE_RECEIPTS: 'off' } },
      );
    };
    const alice = hosts.file('alice.key');
    expect(await throughName([1], alice), 0, /only one node vouches/);
    expect(await throughName([2, 3], alice), FAILED, /d\/q/);
    expect(await throughName([1, 2, 3], alice), 1, /the endpoints disagree/);
    expect(await throughName([1, 2, 3], alice, '--anchor', anchor), FAILED, IGNORED);
    expect(await throughName([1, 2, 3], hosts.of(1, 'host/founding.key')), 4, /refuses a read/);
  });

  await t.test('the first host adds a node of its own', async () => {
    await hosts.join(4, token);
    hosts.start(4, ['node']);
    await hosts.until('both sign the false log', async () => {
      return /only one node vouches for these signers/.test((await check(at([1]))).error);
    });
    expect(await check(at([1, 2])), 1, /the endpoints disagree/);
    expect(await check(at([1, 2]), '--anchor', anchor), FAILED, IGNORED);
  });

  await t.test('a trustee without an anchor waits if its endpoints are split evenly', async () => {
    fs.rmSync(anchorOf(3));
    startTrustee([1, 3]);
    await hosts.until('it has doubted both logs', () =>
      /(leave that host out[^]*){2}/.test(logOf(3)),
    );
    await hosts.stop(3, ['trustee']);
    assert.doesNotMatch(fs.readdirSync(hosts.of(3, 'trustee')).join(), /anchor|fork/);
  });

  await t.test('otherwise it takes the log of most of its endpoints', async () => {
    await meetsFalseLogFirst('f', /the first node alone/, [1, 2, 3]);
    fs.rmSync(anchorOf(3));
    await meetsFalseLogFirst('g', IGNORED, [3]);
  });
});
