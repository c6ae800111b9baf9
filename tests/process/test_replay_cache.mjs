// Tests the replays that checks, trustees and the verification of backups keep on disk.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { parsed, sealed } from './support/changes.mjs';
import { Clock } from './support/clock.mjs';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { ask } from './support/node.mjs';
import { Relay } from './support/relay.mjs';
import { Assembly } from './support/trustees.mjs';

const [IN_FORCE, FAILED, OPEN] = [0, 10, 12];
const program = path.join(binaryDirectory, 'conclave');

const open = (cluster, id) =>
  cluster.json(['poll', 'open', id, '--title', id, '--for', '1h', '--question', 'q,title=Pizza?']);

async function decide(cluster, id, answer) {
  await cluster.json(['vote', id, answer, '--yes']);
  if ((await cluster.json(['poll', 'show', id])).state === 'open')
    await cluster.json(['poll', 'close', id, '--yes']);
}

// Returns whether the check has continued from its cache.
async function continues(cluster, id, expected, { words = [], ...options } = {}) {
  const { status, out, error } = await cluster.conclave(
    ['decision', 'check', `${id}/q`, '--json', '--timeout', '60s', ...words],
    options,
  );
  assert.equal(status, expected, out + error);
  return JSON.parse(out).cached_index !== '0';
}

function damage(file, text = 'Pizza?') {
  const bytes = fs.readFileSync(file, 'latin1');
  assert.ok(bytes.includes(text));
  fs.writeFileSync(file, bytes.replaceAll(text, text.toUpperCase()), 'latin1');
}

// Returns a directory for the option `programs`, whose `conclave` has these bytes.
function programs(cluster, bytes) {
  const directory = fs.mkdtempSync(path.join(cluster.directory, 'programs-'));
  fs.writeFileSync(path.join(directory, 'conclave'), bytes, { mode: 0o755 });
  return directory;
}

test('checks', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const at = (...names) => path.join(cluster.directory, ...names);
  const { cluster: id } = await cluster.json(['cluster', 'show']);
  const state = at('cache', id, 'state');
  const cached = (options) => continues(cluster, 'a', IN_FORCE, options);
  await open(cluster, 'a');

  await t.test('the second check reads only new entries', async () => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    assert.equal(await continues(cluster, 'a', OPEN), false);
    await decide(cluster, 'a', 'yes');
    assert.equal(await cached({ endpoints: relay.endpoint }), true);
    assert.ok(
      relay.requests.some(
        ({ method, params }) => method === 'log.read' && params.limit === 1000 && params.from > 2,
      ),
    );
    assert.deepEqual(
      [state, path.dirname(state)].map((file) => fs.statSync(file).mode & 0o777),
      [0o600, 0o700],
    );
  });

  await t.test('a spoiled cache is rebuilt', async () => {
    const spoilers = {
      damaged: () => damage(state),
      truncated: () => fs.truncateSync(state, 3 * 4096),
      empty: () => fs.truncateSync(state),
      'writable by others': () => fs.chmodSync(state, 0o666),
      ...(process.getuid() === 0 && { 'of another user': () => fs.chownSync(state, 1, 1) }),
      'of another build': () =>
        cached({
          programs: programs(cluster, Buffer.concat([fs.readFileSync(program), Buffer.from('x')])),
        }),
    };
    for (const [name, spoil] of Object.entries(spoilers)) {
      const { ctimeMs } = fs.statSync(state);
      await until('a change gets another timestamp', () => Date.now() > ctimeMs + 20);
      await spoil();
      assert.deepEqual([await cached(), await cached()], [false, true], name);
    }
  });

  await t.test(
    'the cache is in the home directory, and may be copied, off or unusable',
    async () => {
      const inHome = (HOME, CI = '') =>
        cached({ environment: { HOME, CI, CONCLAVE_CACHE: '', XDG_CACHE_HOME: '' } });
      fs.cpSync(at('cache'), at('home/.cache/conclave'), { recursive: true });
      assert.deepEqual(
        [await inHome(at('home')), await inHome(''), await inHome('/dev/null')],
        [true, false, false],
      );
      assert.equal(await cached({ environment: { CONCLAVE_CACHE: 'off' } }), false);
      assert.equal(await inHome(at('home'), 'true'), false);
      const locked = programs(
        cluster,
        `#!/bin/sh\nexec flock '${at('cache', id, 'LOCK')}' '${program}' "$@"`,
      );
      const full = programs(
        cluster,
        `#!/bin/bash\ntrap '' XFSZ; ulimit -f 8; CONCLAVE_CACHE='${at('full')}' exec '${program}' "$@"`,
      );
      for (const directory of [locked, full]) {
        const { status, error } = await cluster.conclave(['decision', 'check', 'a/q'], {
          programs: directory,
        });
        assert.equal(status, IN_FORCE, error);
        assert.match(error, /the cache .* cannot be used/);
      }
    },
  );

  await t.test('checks run together, and a waiting one leaves the cache to others', async () => {
    await open(cluster, 'b');
    const before = fs.statSync(state).mtimeMs;
    const waiting = continues(cluster, 'b', FAILED, { words: ['--wait', '5m'] });
    await until('it has saved its replay', () => fs.statSync(state).mtimeMs !== before);
    assert.ok((await Promise.all([cached(), cached(), cached()])).includes(true));
    await decide(cluster, 'b', 'no');
    assert.equal(await waiting, true);
  });

  await t.test(
    'a cache that is ahead or on a fork adopts nothing, and the fork is reported',
    async () => {
      const remembering = { environment: { CONCLAVE_RECEIPTS: at('receipts') } };
      const copyWhileDown = async (from, to) => {
        await cluster.local('down');
        fs.rmSync(to, { recursive: true, force: true });
        assert.equal((await run('cp', ['-a', from, to])).status, 0);
        await cluster.local('up');
      };
      await open(cluster, 'c');
      await copyWhileDown(cluster.data, at('snapshot'));
      await decide(cluster, 'c', 'yes');
      assert.equal(await continues(cluster, 'c', IN_FORCE, remembering), true);
      fs.cpSync(at('cache'), at('forked'), { recursive: true });
      await copyWhileDown(at('snapshot'), cluster.data);
      const behind = await cluster.conclave(['decision', 'check', 'c/q', '--timeout', '60s']);
      assert.equal(behind.status, OPEN);
      assert.match(behind.error, /an earlier check has proven a longer or another log/);
      await decide(cluster, 'c', 'no');
      await open(cluster, 'd');
      assert.equal(
        await continues(cluster, 'c', FAILED, { environment: { CONCLAVE_CACHE: at('forked') } }),
        false,
      );
      const { error } = await cluster.conclave(['decision', 'check', 'c/q', '--json'], remembering);
      assert.equal(JSON.parse(error).code, 'fork');
    },
  );
});

test('trustees and backups', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const assembly = await Assembly.of(cluster);
  const at = (...names) => path.join(cluster.directory, ...names);
  const part = (directory, number) => at(directory, `${String(number).padStart(6, '0')}.backup`);
  const save = () => cluster.json(['backup', 'save', '--incremental', at('parts'), '--fast']);
  const verifying = (directory) => [
    'backup',
    'verify',
    at(directory),
    '--cache',
    at(`${directory}-cache`),
  ];
  const verify = (options) => cluster.json(verifying('parts'), options);
  const fill = async (ballots) => {
    const { status, error } = await run(path.join(binaryDirectory, 'conclave-bench'), [
      '--endpoint',
      cluster.endpoints(),
      '--key',
      assembly.keys.chair,
      ...`--requests ${ballots} --voters 500 --polls ${ballots / 500} --connections 2 --pipeline 100 --warm 0 --seconds 100`.split(
        ' ',
      ),
    ]);
    assert.equal(status, 0, error);
  };
  await assembly.hold('secret', '--secret');

  await t.test('a killed trustee continues, unless its replay is damaged', async () => {
    await assembly.hold('sealed', '--sealed');
    for (const n of [1, 2, 3]) await cluster.local('kill', `trustee${n}`);
    damage(assembly.file('trustee2', 'replay/state'), 'chair');
    await cluster.local('up');
    await assembly.close('sealed');
    await assembly.passes('sealed');
    await assembly.says('trustee1', /msg="replaying the log".* from=(?!1\n)/);
    await assembly.says('trustee2', /( from=1\n[^]*){2}/);
    assert.doesNotMatch(assembly.log('trustee1'), /the replay has failed/);
  });

  await t.test('a large backup is verified from its new parts, with the same result', async () => {
    await save();
    assert.deepEqual([(await verify()).cached, (await verify()).cached], [undefined, undefined]);
    await fill(10_000);
    await save();
    const { index } = await verify();
    assert.deepEqual((await verify()).cached, { parts: '2', opinion_index: index });
    await save();
    assert.equal((await verify()).cached.parts, '2');
    fs.cpSync(at('parts-cache'), at('third-night'), { recursive: true });
    await open(cluster, 'a');
    await decide(cluster, 'a', 'no');
    await save();
    const [nightly, whole] = [
      await verify(),
      await cluster.json(['backup', 'verify', at('parts')]),
    ];
    assert.deepEqual(
      [nightly.cached, whole.cached],
      [{ parts: '3', opinion_index: index }, undefined],
    );
    for (const name of [
      'entries',
      'commands',
      'signatures',
      'decisions',
      'leaves',
      'reach',
      'whole',
    ])
      assert.equal(nightly[name], whole[name], name);
    assert.match(
      (await cluster.conclave(verifying('parts'))).out,
      new RegExp(`the parts up to 4\n.*second opinion .* ends at entry ${index},`),
    );
  });

  await t.test('damage and forgery are found in old and new parts', async () => {
    const read = (number) => parsed(fs.readFileSync(part('copy', number), 'utf8'));
    const isDecision = ({ schema }) => schema === 'conclave.decision.v1';
    const rewrite = (number, change) =>
      fs.writeFileSync(part('copy', number), sealed(read(number).map(change)));
    const spoilers = [
      [/000001.backup.* damaged/, () => damage(part('copy', 1), 'Shall we?')],
      [
        /published twice/,
        () => rewrite(4, (line) => (isDecision(line) ? read(1).find(isDecision) : line)),
      ],
      [
        /published as "cancelled"/,
        () => rewrite(4, (line) => (isDecision(line) ? { ...line, outcome: 'cancelled' } : line)),
      ],
      [
        /published as "cancelled"/,
        () => {
          rewrite(1, (line) => (isDecision(line) ? { ...line, outcome: 'cancelled' } : line));
          for (const number of [2, 3, 4]) {
            const previous = JSON.parse(
              fs
                .readFileSync(part('copy', number - 1), 'utf8')
                .trim()
                .split('\n')
                .at(-1),
            ).sha256;
            rewrite(number, (line, i) => (i === 0 ? { ...line, previous } : line));
          }
        },
      ],
    ];
    for (const [message, spoil] of spoilers) {
      fs.cpSync(at('parts'), at('copy'), { recursive: true });
      fs.cpSync(at('third-night'), at('copy-cache'), { recursive: true });
      spoil();
      const { status, error } = await cluster.conclave(verifying('copy'));
      assert.equal(status, 1, error);
      assert.match(error, message);
    }
  });

  await t.test('a new part without a checkpoint is verified only in part', async () => {
    await save();
    fs.cpSync(at('parts'), at('copy'), { recursive: true });
    fs.cpSync(at('parts-cache'), at('copy-cache'), { recursive: true });
    const lines = parsed(fs.readFileSync(part('copy', 5), 'utf8'));
    fs.writeFileSync(
      part('copy', 5),
      sealed(lines.filter(({ schema }) => !/checkpoint|proof/.test(schema))),
    );
    assert.equal((await cluster.conclave(verifying('copy'))).status, 8);
  });

  await t.test('replays continue through and after a change of the signers', async () => {
    assert.equal(await continues(cluster, 'a', FAILED), false);
    await cluster.json(['cluster', 'remove', '3', '--force']);
    await until(
      'new signers have signed',
      async () =>
        (await ask(cluster.portBase + 101, 'record.checkpoint', {})).result?.links?.length > 0,
    );
    for (const id of ['b', 'c']) {
      await open(cluster, id);
      assert.equal(await continues(cluster, id, OPEN), true);
      await save();
      assert.ok((await verify()).cached);
    }
  });

  await t.test(
    'everything is verified after damage, a secret poll, much growth, or a week',
    async () => {
      const clock = new Clock(at('clock'));
      const causes = {
        damage: () => damage(at('parts-cache/verified/state')),
        secret: () =>
          assembly
            .close('secret')
            .then(() => assembly.passes('secret'))
            .then(save),
        growth: () => fill(3000).then(save),
        week: () => clock.set(7 * 86_400_000),
      };
      const isCached = async () => 'cached' in (await verify({ environment: clock.environment }));
      for (const [name, cause] of Object.entries(causes)) {
        await cause();
        assert.deepEqual([await isCached(), await isCached()], [false, true], name);
      }
      assert.equal(
        (await cluster.conclave(['backup', 'verify', part('parts', 1), '--cache', at('other')]))
          .status,
        2,
      );
    },
  );
});
