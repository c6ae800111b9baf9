// Breaks the parts of three hosts, and checks what `status --check`, `todo` and `trustee list` say, at the nodes and through a gateway.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Client } from './second-client/client.mjs';
import { Cluster, until } from './support/cluster.mjs';
import { Hosts } from './support/hosts.mjs';

const namesOf = (troubles = []) =>
  troubles.map(({ kind, node }) => (node ? `${kind}:${node}` : kind)).join(' ');

test('the troubles of hosts', async (t) => {
  const hosts = await Hosts.open(t);
  const site = `http://localhost:${hosts.base + 201}`;
  const metrics = hosts.file('backup.prom');
  const startWeb = (n) =>
    hosts.launch(n, 'web', [
      'conclave-web',
      '--config',
      hosts.of(n, 'web/web.ini'),
      '--backup-metrics',
      n === 2 ? metrics : '',
    ]);
  const startNode = (n) =>
    hosts.launch(n, 'node', [
      'conclaved',
      '--config',
      hosts.of(n, 'node/conclaved.ini'),
      '--services',
      'gateway',
    ]);
  const { token, invitation } = await hosts.found(1, '--site', site);
  for (const n of [1, 2, 3]) {
    if (n > 1) await hosts.join(n, token);
    startNode(n);
    startWeb(n);
    hosts.start(n, ['trustee']);
  }
  await hosts.voters([1, 2, 3]);
  await hosts.json(['join'], { input: invitation });
  const { public_key: key } = await hosts.json(['key', 'new', 'bob'], { as: 'bob' });
  await hosts.json(['member', 'admit', 'bob', '--public-key', key]);

  const gateway = { environment: { CONCLAVE_ENDPOINTS: site, CONCLAVE_CA: '' } };
  const asHost = (n) => ({ environment: hosts.backupVariables(n) });
  const finds = async (names, status = names === '' ? 0 : 1) => {
    let last;
    for (const options of [{}, gateway])
      await hosts
        .until(`status --check finds "${names}"`, async () => {
          last = await hosts.conclave(['status', '--check', '--json'], options);
          return last.status === status && namesOf(JSON.parse(last.out || '{}').troubles) === names;
        })
        .catch((error) => assert.fail(`${JSON.stringify(last)}\n${error.message}`));
  };
  const todoHas = async (names) => {
    for (const options of [{}, gateway])
      await hosts.until(
        `todo has "${names}"`,
        async () => namesOf((await hosts.json(['todo'], options)).troubles) === names,
      );
  };
  const backUp = async (verb, ...more) =>
    (await hosts.conclave(['backup', verb, ...more, '--metrics', metrics], asHost(2))).status;
  const parts = hosts.file('parts');

  await t.test('all is well before the first night, and cron hears nothing', async () => {
    await hosts.until('three trustees run', async () => {
      const { trustees } = await hosts.json(['trustee', 'list']);
      return trustees.filter(({ state }) => state === 'running').length === 3;
    });
    await finds('');
    const { out, error } = await hosts.conclave(['status', '--check']);
    assert.equal(out + error, '');
    assert.equal((await hosts.json(['todo'])).troubles, undefined);
  });

  await t.test('a check that cannot see everything fails', async () => {
    assert.equal((await hosts.conclave(['status', '--check'], { as: 'nobody' })).status, 4);
    assert.equal(
      (await hosts.conclave(['status', '--check'], { as: 'nobody', ...gateway })).status,
      4,
    );
  });

  await t.test('a backup that never runs', async () => {
    fs.utimesSync(hosts.of(2, 'web/reader.key'), new Date(), new Date(Date.now() - 37 * 3_600_000));
    await finds('backup_missing:2');
    assert.deepEqual(
      [await backUp('save', '--incremental', parts), await backUp('verify', parts)],
      [0, 0],
    );
    await finds('');
  });

  await t.test('a backup that cannot be saved, also after a restart of the node', async () => {
    assert.notEqual(await backUp('save', hosts.file('no/such/directory')), 0);
    assert.match(
      fs.readFileSync(metrics, 'utf8'),
      /^conclave_backup_saved_timestamp_seconds [1-9]/m,
    );
    await finds('backup_failed:2');
    await hosts.stop(2, ['node']);
    startNode(2);
    await finds('backup_failed:2');
  });

  await t.test('only holders of the power nodes find it in todo', async () => {
    await todoHas('backup_failed:2');
    await hosts.until('the sentence', async () =>
      /^! The last backup on node 2 \(127.0.0.1\) has failed.*conclave host backup/.test(
        (await hosts.conclave(['todo'])).out,
      ),
    );
    assert.equal((await hosts.json(['todo'], { as: 'bob' })).troubles, undefined);
    assert.equal((await hosts.json(['todo', 'alice'], { as: 'bob' })).troubles, undefined);
    const status = await hosts.json(['status']);
    assert.equal(status.health, 'healthy');
  });

  await t.test('a backup without its copy, or without the addresses', async () => {
    assert.equal(await backUp('verify', parts, '--copy-to', `${metrics}/below-a-file`), 1);
    await todoHas('backup_uncopied:2');
    assert.equal(await backUp('verify', parts), 0);
    fs.appendFileSync(metrics, 'conclave_backup_private_outdated 1\n');
    await finds('backup_incomplete:2');
  });

  await t.test('a backup that is old, or damaged', async () => {
    const saved = Math.floor(Date.now() / 1000) - 37 * 3600;
    fs.writeFileSync(
      metrics,
      `#\nconclave_backup_verify_status 8\nconclave_backup_saved_timestamp_seconds ${saved}\n`,
    );
    await finds('backup_old:2');
    const part = fs.readFileSync(`${parts}/000001.backup`);
    fs.writeFileSync(`${parts}/000001.backup`, Buffer.from(part).fill('~', 1000, 1004));
    assert.equal(await backUp('verify', parts), 1);
    await finds('backup_failed:2');
    fs.writeFileSync(`${parts}/000001.backup`, part);
    assert.equal(await backUp('verify', parts), 0);
    await finds('');
  });

  await t.test('a host reports only to its own node, and a member to none', async () => {
    const report = (environment) => hosts.conclave(['backup', 'report', metrics], { environment });
    assert.equal(
      (await report({ ...hosts.backupVariables(2), CONCLAVE_ENDPOINTS: hosts.endpoint(3) })).status,
      5,
    );
    assert.equal((await report({})).status, 5);
    assert.equal(
      (
        await report({
          ...hosts.backupVariables(2),
          CONCLAVE_ENDPOINTS: `${hosts.endpoint(3)},${hosts.endpoint(2)}`,
        })
      ).status,
      0,
    );
    const { nodes } = await hosts.json(['status']);
    assert.equal(
      nodes[2].status.services.some(({ service }) => service === 'backup'),
      false,
    );
  });

  await t.test('a report is bounded, and strangers do not get its words', async () => {
    const connect = () =>
      Client.connect(hosts.endpoint(1), fs.readFileSync(hosts.of(1, 'web/ca.pem')));
    const [host, stranger] = [await connect(), await connect()];
    const seed = Buffer.from(
      fs.readFileSync(hosts.of(1, 'web/reader.key'), 'utf8').split('\n')[1],
      'base64url',
    );
    await host.prove({ member: 'cluster:reader', seed });
    const stuck = { service: 'mail', state: 'failed', detail: '535 wrong password\u001b[2J' };
    for (const wrong of [{ service: 'other' }, { state: 'none' }, { detail: 'x'.repeat(301) }])
      await assert.rejects(host.call('host.report', { ...stuck, ...wrong }), {
        code: 'bad_request',
      });
    for (const options of [{}, gateway])
      await hosts.until('the words reach the officer', async () => {
        await host.call('host.report', stuck);
        const { out } = await hosts.conclave(['todo'], options);
        return /Mail is stuck on node 1.*535 wrong password/.test(out) && !out.includes('\u001b');
      });
    const { services } = await stranger.call('status', {});
    assert.deepEqual(Object.keys(services.find(({ service }) => service === 'mail')), [
      'service',
      'state',
      'age_ms',
      'time',
    ]);
    await assert.rejects(stranger.call('host.reports', {}), { code: 'proof_needed' });
    await assert.rejects(stranger.call('host.report', stuck), { code: 'proof_needed' });
    await host.call('host.report', { service: 'mail', state: 'ok' });
    for (const client of [host, stranger]) client.close();
  });

  await t.test(
    'a gateway that does not come back with its host, and a trustee that dies',
    async () => {
      await hosts.json([
        'poll',
        'open',
        'board',
        '--title',
        'Board',
        '--for',
        '1d',
        '--question',
        'q,title=Yes?',
        '--sealed',
      ]);
      await hosts.until('the poll has its key', async () =>
        /; 1 may be lost/.test((await hosts.conclave(['poll', 'show', 'board'])).out),
      );
      await hosts.stop(3);
      await finds('node_down:3');
      await todoHas('node_down:3');
      startNode(3);
      await finds('trustee_of_host:3 gateway_stopped:3');
      for (const options of [{ as: 'bob' }, { as: 'bob', ...gateway }])
        await hosts.until('the poll has no trustee to spare', async () =>
          /silent\)[^]*; 0 more may be lost/.test(
            (await hosts.conclave(['poll', 'show', 'board'], options)).out,
          ),
        );
      startWeb(3);
      hosts.start(3, ['trustee']);
      await finds('');
    },
  );

  await t.test("the first host's gateway works and starts without its node", async () => {
    hosts.programs.get('1 node').child.kill('SIGSTOP');
    await todoHas('node_down:1');
    hosts.programs.get('1 node').child.kill('SIGCONT');
    await hosts.stop(1, ['node', 'web']);
    startWeb(1);
    await finds('node_down:1');
    startNode(1);
    await finds('');
  });

  await t.test('without a quorum, and with hosts that hang', async () => {
    for (const n of [2, 3]) hosts.programs.get(`${n} node`).child.kill('SIGSTOP');
    await finds('quorum node_down:2 node_down:3', 5);
    for (const options of [{}, gateway]) {
      await hosts.until('todo fails, and names the troubles', async () => {
        const { status, error } = await hosts.conclave(
          ['todo', '--json', '--timeout', '5s'],
          options,
        );
        return (
          status === 5 && namesOf(JSON.parse(error).troubles) === 'quorum node_down:2 node_down:3'
        );
      });
      assert.equal(
        (await hosts.conclave(['todo', '--timeout', '2s'], { as: 'bob', ...options })).out,
        '',
      );
    }
    for (const n of [2, 3]) hosts.programs.get(`${n} node`).child.kill('SIGCONT');
    await finds('');
  });
});

test('trustees that belong to no host, where reads are public', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true, web: true });
  const states = async () =>
    (await cluster.json(['trustee', 'list'])).trustees.map(({ state }) => state).join(' ');
  await until('all trustees run', async () => (await states()) === 'running running running');
  await cluster.json([
    'poll',
    'open',
    'board',
    '--title',
    'Board',
    '--for',
    '1d',
    '--question',
    'q,title=Yes?',
    '--sealed',
  ]);
  const shown = async () => (await cluster.conclave(['poll', 'show', 'board'])).out;
  await until('the poll has its key', async () => /1 may be lost/.test(await shown()));
  await cluster.local('kill', 'trustee1');
  await cluster.local('kill', 'trustee3');
  await until('two are silent', async () => (await states()) === 'silent running silent');
  await until('the poll says so', async () =>
    /cannot be counted without 1 of the silent ones/.test(await shown()),
  );
  assert.match(
    (await cluster.conclave(['status'])).out,
    /^! The trustee trustee3, which chair runs, is silent/m,
  );
  assert.equal((await fetch(new URL('api/v1/troubles', cluster.webUrl()))).status, 401);
});

test("a node's certificate that ends soon is renewed", async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true });
  const renew = async (...more) => {
    const certificates = `${cluster.data}/certs`;
    const renewed = await cluster.conclave(['certs', 'renew', '--dir', certificates, ...more]);
    assert.equal(renewed.status, 0, renewed.error);
    for (const node of [1, 2, 3]) process.kill(cluster.pid(node), 'SIGHUP');
  };
  const check = () => cluster.conclave(['status', '--check']);
  await renew('--days', '3');
  await until('the advice', async () => /`conclave certs renew`/.test((await check()).out));
  await renew();
  await until('the end of the trouble', async () => (await check()).status === 0);
});

test('a certificate authority that ends soon is replaced', async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true });
  const check = () => cluster.conclave(['status', '--check']);
  const certs = async (...words) => {
    const done = await cluster.conclave(['certs', ...words, '--dir', `${cluster.data}/certs`]);
    assert.equal(done.status, 0, done.error);
    for (const node of [1, 2, 3]) process.kill(cluster.pid(node), 'SIGHUP');
  };
  const replace = async (...more) => {
    await certs('rotate', ...more);
    await certs('renew');
    await certs('retire');
  };
  await replace('--days', '3');
  await until('the advice', async () => /`conclave certs rotate`/.test((await check()).out));
  await replace();
  await until('the end of the trouble', async () => (await check()).status === 0);
});
