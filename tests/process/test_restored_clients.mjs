// Tests what the clients of a cluster learn when it is restored from a backup, three times over.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { Client } from '../../cluster/hive.d/client.mjs';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';

const program = (name) => path.join(binaryDirectory, name);

// Starts a program in the background. `text` collects all that it prints.
function start(t, name, args, environment) {
  const job = { text: '' };
  job.ended = run(program(name), args, {
    environment,
    timeoutMs: 600_000,
    started: (child) => {
      job.stop = () => {
        child.kill();
        return job.ended;
      };
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (data) => {
          job.text += data;
        });
    },
  });
  job.says = (pattern) =>
    until(pattern, () => new RegExp(pattern, 's').test(job.text), 60_000).catch(() =>
      assert.fail(`${args[0]} lacks ${pattern}: ${job.text}`),
    );
  t.after(() => job.stop());
  return job;
}

test('clients learn of a restore', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (...names) => path.join(cluster.directory, ...names);
  const user = (name, variables) => {
    const env = {
      HOME: file(name),
      XDG_CONFIG_HOME: '',
      XDG_DATA_HOME: '',
      XDG_STATE_HOME: '',
      CONCLAVE_ENDPOINTS: '',
      CONCLAVE_KEY: '',
      CONCLAVE_RECEIPTS: file(name, 'receipts'),
      ...variables,
    };
    const exits = async (status, ...args) => {
      const result = await run(program('conclave'), args, { environment: env });
      assert.equal(result.status, status, `${args.join(' ')}: ${result.out}${result.error}`);
      return result.out + result.error;
    };
    const mcp = async () => {
      const client = await Client.start({
        command: program('conclave'),
        args: ['mcp', '--confirm', 'never'],
        env,
      });
      t.after(() => client.close());
      await client.call('todo');
      return client;
    };
    const lost = async () =>
      Object.fromEntries(
        JSON.parse(await exits(0, 'todo', '--json'))
          .items.filter((item) => item.lost)
          .map((item) => [`${item.kind} ${item.id}`, item.detail]),
      );
    return {
      env,
      exits,
      mcp,
      lost,
      does: (...args) => exits(0, ...args),
      starts: (...args) => start(t, 'conclave', args, env),
    };
  };
  const open = (id, length = '1d') =>
    cluster.json([
      'poll',
      'open',
      id,
      '--title',
      id,
      '--question',
      'q,title=Agreed?',
      '--for',
      length,
    ]);
  const vote = async (voter, poll, answer) => {
    await voter.does('vote', poll, answer);
    return JSON.parse(await voter.does('receipt', poll, '--json')).file;
  };
  const clusterId = async () => (await cluster.json(['status'])).cluster;
  const backUp = () => cluster.json(['backup', 'save', '--force', file('night.backup')]);
  let node = { stop: () => cluster.local('down') };
  const restore = async (name) => {
    await node.stop();
    await cluster.json([
      'restore',
      file('night.backup'),
      '--out',
      file(name),
      '--node',
      `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`,
    ]);
    node = start(t, 'conclaved', [
      '--config',
      file(name, 'node1.ini'),
      '--bootstrap',
      file(name, 'genesis'),
      '--restore',
      file('night.backup'),
    ]);
    await cluster.json(['poll', 'list']);
    return clusterId();
  };

  // Ada pins nothing. Bob has a context, and uses a gateway that outlives the cluster.
  const chair = user('chair', {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: path.join(cluster.data, 'chair.key'),
  });
  const ada = user('ada', {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: await cluster.admit('ada'),
  });
  const bob = user('bob');
  start(t, 'conclave-web', [
    '--listen',
    new URL(cluster.webUrl()).host,
    '--endpoints',
    cluster.endpoints(),
    '--address-requests',
    '0',
  ]);
  await bob.does('login', cluster.webUrl(), '--name', 'club', '--key', await cluster.admit('bob'));
  const first = await clusterId();
  for (const id of ['budget', 'roof', 'tea', 'late']) await open(id);
  const kept = await vote(ada, 'budget', 'yes');
  await backUp();
  await open('quick', '3s');
  const revision = await vote(ada, 'budget', 'no');
  await vote(ada, 'tea', 'no');
  const bobs = await vote(bob, 'tea', 'no');
  await open('gone');
  await vote(ada, 'gone', 'yes');
  for (const voter of [chair, ada, bob]) await voter.does('vote', 'roof', 'no', '--no-receipt');
  await chair.does('poll', 'close', 'roof', '--yes');
  for (const [one, poll] of [
    [chair, 'roof'],
    [ada, 'roof'],
    [ada, 'quick'],
  ]) {
    await until(
      `the proof of ${poll}`,
      async () =>
        (await one.does('poll', 'show', poll)) &&
        fs.existsSync(path.join(one.env.CONCLAVE_RECEIPTS, first, `.closed/${poll}.outcome`)),
      60_000,
    );
  }
  // A ballot that was acknowledged, but whose receipt never came.
  const { index, time, position } = JSON.parse(
    await ada.does('vote', 'late', 'no', '--no-receipt', '--json'),
  );
  const {
    items: [entry],
  } = await (await fetch(`${cluster.webUrl()}/api/v1/log/entries?from=${index}&limit=1`)).json();

  const agentArgs = ['agent', '--kinds', 'vote', '--', 'true'];
  const notifyArgs = ['notify', '--command', 'printenv CONCLAVE_TEXT >>"$HOME/told"'];
  const told = (name) =>
    fs.existsSync(file(name, 'told')) ? fs.readFileSync(file(name, 'told'), 'utf8') : '';
  const [free, pinned] = [ada, bob].map((one) => ({
    agent: one.starts(...agentArgs),
    notify: one.starts(...notifyArgs),
    watch: one.starts('watch', '--from', index),
    mine: one.starts('watch', '--mine'),
  }));
  const named = user('named', { ...chair.env, CONCLAVE_CLUSTER: first });
  const namedAgent = named.starts(...agentArgs);
  const witness = ada.starts('witness', file('witness'), '--interval', '200ms');
  await open('ready');
  for (const job of [
    free.agent,
    free.watch,
    free.mine,
    pinned.agent,
    pinned.watch,
    pinned.mine,
    namedAgent,
  ])
    await job.says('ready');
  await until(
    'the notifications',
    () => told('ada').includes('ready') && told('bob').includes('ready'),
  );
  await witness.says('cosigned');
  const [freeMcp, pinnedMcp] = [await ada.mcp(), await bob.mcp()];
  const idleMcp = await bob.mcp(); // sees no outage, because its gateway stays up
  const waiting = pinnedMcp.call('todo_wait').then(JSON.stringify, String);
  await pinnedMcp.call('poll_list'); // the wait has begun
  const gate = ada.starts('decision', 'check', 'tea/q', '--wait', '5m', '--cluster', first);

  const second = await restore('second');
  fs.writeFileSync(
    file('ada/receipts', first, 'late.ada.00.pending'),
    JSON.stringify({ index, position, time, command: entry.commands[position].command }),
  );
  const claim = `the node says that \\w+ restored the cluster ${first} from a backup, and that everything from 2.*Z to .* was lost. The new id is ${second}`;

  await t.test('clients without a pin say it and go on', async () => {
    for (const job of Object.values(free)) await job.says(`${claim}; going on`);
    await free.agent.says('going on.*run 1 .*vote budget');
    await free.mine.says('going on.*budget');
    await assert.rejects(freeMcp.call('poll_list'), new RegExp(`${claim}.*Call .todo`));
    assert.match(JSON.stringify(await freeMcp.call('todo')), /in budget was lost/);
  });

  await t.test('a pinned id stays until its owner replaces it', async () => {
    const login = ['login', cluster.webUrl(), '--name', 'club', '--cluster', second];
    const refusal = new RegExp(`${claim}.*${login.join(' ')}`, 's');
    for (const job of Object.values(pinned)) await job.says(refusal);
    assert.match(await waiting, refusal);
    await assert.rejects(idleMcp.call('poll_list'), refusal);
    for (const args of [['todo'], ['vote', 'tea', 'no'], ['verify', bobs]])
      assert.match(await bob.exits(4, ...args), refusal);
    for (const job of Object.values(pinned)) assert.doesNotMatch(job.text, /going on/);
    await bob.does(...login);
    await assert.rejects(pinnedMcp.call('todo'), /going on/);
    assert.match(JSON.stringify(await pinnedMcp.call('todo')), /in tea was lost/);
    await pinned.agent.says('going on.*run 1 .*vote tea');
    await open('afterwards');
    for (const job of [free.watch, pinned.watch, pinned.mine]) await job.says('afterwards');
    await until(
      'the notifications',
      () => told('ada').includes('afterwards') && told('bob').includes('afterwards'),
    );
    for (const job of [...Object.values(pinned), ...Object.values(free)]) await job.stop();
    const before = told('bob');
    await bob.does(...notifyArgs, '--once');
    assert.equal(told('bob'), before);

    for (const job of [namedAgent, witness]) {
      await job.says(`${claim}.*CONCLAVE_CLUSTER=${second}`);
      assert.equal((await job.ended).status, 4);
    }
    await gate.says(`${claim}.*--cluster ${second}`);
    for (const args of [agentArgs, ['audit']])
      assert.match(await named.exits(4, ...args), new RegExp(claim));
    assert.match(
      await ada.does(
        'witness',
        file('witness'),
        '--count',
        '1',
        '--interval',
        '200ms',
        '--cluster',
        second,
      ),
      /cosigned/,
    );
  });

  await t.test('receipts are held against the present log', async () => {
    assert.match(await ada.exits(1, 'verify', revision), /missing from the present log/);
    assert.match(
      await ada.does('verify', revision, '--offline'),
      /not checked whether the log still has it/,
    );
    for (const id of [first, second])
      assert.equal(
        JSON.parse(await ada.does('verify', kept, '--cluster', id, '--json')).in_present_log,
        true,
      );
    await assert.rejects(
      freeMcp.call('receipt_verify', { receipt: fs.readFileSync(revision, 'utf8') }),
      /missing from the present log/,
    );
    assert.equal(
      (await freeMcp.call('receipt_verify', { receipt: fs.readFileSync(kept, 'utf8') })).proven,
      true,
    );
  });

  await t.test('proof of an earlier close is shown', async () => {
    const proof =
      /roof had already closed at .*\.closed\/roof\.\d+-0\.tlog-proof proves.*proven outcome was q: failed/;
    assert.match(await chair.does('poll', 'show', 'roof'), proof);
    assert.match(await ada.does('vote', 'roof', 'yes', '--no-receipt'), proof);
    assert.match(await ada.exits(1, 'audit'), proof);
    await cluster.json(['poll', 'close', 'roof', '--yes']);
    assert.match(
      JSON.parse(await ada.does('decision', 'show', 'roof/q', '--json')).warnings[0],
      proof,
    );
    for (const [tool, args] of [
      ['poll_get', { id: 'roof' }],
      ['decision_get', { poll: 'roof', question: 'q' }],
    ]) {
      const { restored } = await freeMcp.call(tool, args);
      assert.match(restored, /restored from a backup.*is lost; the poll was extended to/);
    }
    assert.match((await ada.lost())['lost quick'], /was shown as closed.*reported as q: no_quorum/);
  });

  await t.test('a lost ballot is named until it is cast again or its poll is over', async () => {
    const lost = await ada.lost();
    assert.deepEqual(Object.keys(lost).sort(), [
      'lost gone',
      'lost quick',
      'lost roof',
      'vote budget',
      'vote late',
      'vote tea',
    ]);
    assert.match(lost['vote budget'], /your earlier ballot counts/);
    assert.match(lost['lost gone'], /the poll was lost too/);
    assert.match(await bob.exits(1, 'audit'), /in tea was lost in a restore; cast it again/);
    await vote(bob, 'tea', 'no');
    assert.match(await bob.does('audit'), /you have voted again/);
    await cluster.json(['poll', 'close', 'tea', '--yes']);
    assert.equal((await ada.lost())['vote tea'], undefined);
  });

  await t.test('further restores, also of one backup, and if only members may read', async () => {
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    await backUp();
    const third = await restore('third');
    assert.match(
      await named.exits(4, 'audit'),
      new RegExp(`a member restored the cluster ${first}.*earlier restores.*${third}`),
    );
    for (const poll of ['budget', 'late']) assert.ok((await ada.lost())[`vote ${poll}`], poll);
    await vote(ada, 'budget', 'no');
    assert.equal((await ada.lost())['vote budget'], undefined);
    await vote(ada, 'afterwards', 'no');
    const notify = ada.starts(...notifyArgs);
    await open('third');
    await until('the notification', () => told('ada').includes('third'), 60_000);
    await notify.says(`going on with the cluster ${await restore('fourth')}`);
    await open('fourth');
    await until('the notification', () => told('ada').includes('fourth'), 60_000);
    assert.ok((await ada.lost())['vote afterwards']);
    const sibling = user('sibling', { ...chair.env, CONCLAVE_CLUSTER: third });
    assert.match(await sibling.exits(4, ...notifyArgs, '--once'), /confirms the new id/);
  });
});

test('a client reports a new CA, and goes on after the login', async (t) => {
  const old = await Cluster.start(t, 3, { tls: true });
  const environment = {
    HOME: old.directory,
    XDG_CONFIG_HOME: '',
    XDG_DATA_HOME: '',
    XDG_STATE_HOME: '',
    CONCLAVE_ENDPOINTS: '',
    CONCLAVE_KEY: '',
    CONCLAVE_CA: '',
  };
  const login = async (cluster) =>
    cluster.json(
      [
        'login',
        cluster.endpoints(),
        '--name',
        'club',
        '--key',
        path.join(cluster.data, 'chair.key'),
        '--ca',
        path.join(cluster.data, 'certs/ca.pem'),
        '--cluster',
        (await cluster.json(['status'])).cluster,
      ],
      { environment },
    );
  await login(old);
  const agent = start(t, 'conclave', ['agent', '--', 'true'], environment);
  await agent.says('waiting for work');
  await old.local('down');
  const fresh = await Cluster.start(t, 3, { tls: true, portBase: old.portBase });
  await agent.says(
    'a certificate was refused.*restored from a backup.*conclave login .* --ca FILE',
  );
  await login(fresh);
  await agent.says('going on.*waiting for work');
  await agent.stop();
});
