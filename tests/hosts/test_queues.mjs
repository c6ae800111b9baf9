// Runs docs/examples/feed-queue.sh by the manual's lines, with RabbitMQ and with kcat. Neither Debian nor conda-forge has Kafka's broker, so kcat
// talks to librdkafka's mock. The brokers listen on the lab's loopback, and end with the lab.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import {
  binaryDirectory,
  Cluster,
  run,
  sourceDirectory,
  until,
} from '../process/support/cluster.mjs';

const TITLE = '-e $(touch run) `touch run` "a" \'b\' \\n %s * payload=x Grüße مرحبا';
const PATIENCE_MS = 600_000;
const directory = fs.mkdtempSync('/run/queues-');
const library = path.join(process.env.CONCLAVE_TOOLS, '../lib');
const manual = fs
  .readFileSync(path.join(sourceDirectory, 'docs/guides/NOTIFICATIONS.md'), 'utf8')
  .split('\n');
const documented = (start) => manual.find((line) => line.startsWith(start));
const environment = {
  HOME: directory,
  LC_ALL: 'C.UTF-8',
  PATH: `${directory}:${sourceDirectory}/docs/examples:${binaryDirectory}:${process.env.PATH}`,
};
const attempt = (script) => run('bash', ['-ec', script], { directory, environment });

async function shell(script) {
  const { status, out, error } = await attempt(script);
  assert.equal(status, 0, `${script}\n${out}${error}`);
  return out;
}

// Starts a script. `crash` kills all its processes, and `said` has its output.
function start(t, script) {
  const child = spawn('bash', ['-ec', script], {
    cwd: directory,
    env: { ...process.env, ...environment },
    detached: true,
  });
  const ended = once(child, 'exit');
  const runs = () => child.exitCode === null && child.signalCode === null;
  const wait = (what, condition) =>
    until(
      what,
      () => {
        assert.ok(runs(), service.said);
        return condition();
      },
      PATIENCE_MS,
    );
  const service = {
    said: '',
    input: child.stdin,
    wait,
    says: (pattern) => wait(String(pattern), () => pattern.exec(service.said)),
    crash() {
      if (runs()) process.kill(-child.pid, 'SIGKILL');
      return ended;
    },
  };
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      service.said += data;
    });
  t.after(service.crash);
  return service;
}

async function rabbitmq(t) {
  await shell(`install ${library}/rabbitmq/plugins/rabbitmq_management-*/priv/www/cli/rabbitmqadmin .
    printf '%s\n' listeners.tcp=none management.tcp.ip=127.0.0.1 distribution.listener.interface=127.0.0.1 >rabbitmq.conf
    echo '[rabbitmq_management].' >plugins`);
  let server;
  const up = () => {
    server = start(
      t,
      `ERL_EPMD_ADDRESS=127.0.0.1 ERL_AFLAGS='-kernel inet_dist_use_interface {127,0,0,1}' RABBITMQ_NODENAME=rabbit@localhost \
      RABBITMQ_CONFIG_FILE=~/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=~/plugins RABBITMQ_MNESIA_BASE=~/data RABBITMQ_LOG_BASE=~/log rabbitmq-server`,
    );
    return server.says(/completed with \d+ plugins/);
  };
  await up();
  const early = start(t, documented('feed-queue.sh rabbitmq'));
  await early.says(/Trying again/); // the queue is missing
  await early.crash();
  await shell(documented('rabbitmqadmin'));
  const read = async () =>
    JSON.parse(
      await shell(
        'rabbitmqadmin -f raw_json get queue=conclave count=1000 ackmode=ack_requeue_false',
      ),
    )
      .map(({ payload }) => payload)
      .join('');
  return { up, down: () => server.crash(), read };
}

async function kafka(t) {
  const mock = start(
    t,
    `python3 ${sourceDirectory}/tests/hosts/support/mock_kafka.py ${library}/librdkafka.so.1`,
  );
  [environment.BROKERS] = await mock.says(/127\.0\.0\.1:\d+(?=\n)/);
  const set = (state) => () => {
    mock.said = '';
    mock.input.write(`${state}\n`);
    return mock.says(/done/);
  };
  return {
    up: set('up'),
    down: set('down'),
    read: () => shell('kcat -b "$BROKERS" -C -t conclave -e'),
  };
}

async function feed(t, cluster, name, broker) {
  const line = documented(`feed-queue.sh ${name}`);
  const open = (id) =>
    cluster.json([
      'poll',
      'open',
      `${name}-${id}`,
      `--title=${TITLE}`,
      '--question',
      'q,title=Yes?',
      '--for',
      '1d',
    ]);
  const file = path.join(directory, `${name}-${environment.CONCLAVE_CLUSTER}.place`);
  let feeder = start(t, line);
  const passes = ({ index }) =>
    feeder.wait(
      `index ${index}`,
      () => fs.existsSync(file) && parseInt(fs.readFileSync(file, 'utf8'), 10) >= Number(index),
    );
  await passes(await open('first'));
  await open('during-a-crash');
  await feeder.crash();
  const missed = await open('without-a-feeder');
  feeder = start(t, line);
  await passes(missed);
  await broker.down();
  const last = await open('without-a-broker');
  await feeder.says(/Trying again/);
  await feeder.crash();
  feeder = start(t, line);
  await feeder.says(/Trying again/);
  await broker.up();
  await passes(last);
  await feeder.crash();
  assert.doesNotMatch(
    await shell("ss -Hltn | awk '{ print $4 }'"),
    /^(?!127\.0\.0\.1:|\[::1\]:)./m,
  );

  const messages = (await broker.read())
    .trimEnd()
    .split('\n')
    .filter((message, i, all) => message !== all[i - 1]);
  assert.equal(
    `${messages.join('\n')}\n`,
    await shell(`conclave watch --json --from 1 --count ${messages.length}`),
  );
  const polls = messages
    .map((message) => JSON.parse(message))
    .filter(({ type, poll }) => type === 'poll.opened' && poll.startsWith(name));
  assert.deepEqual(
    polls.map(({ title }) => title),
    Array(4).fill(TITLE),
  );
  assert.ok(!fs.existsSync(path.join(directory, 'run')));
}

test('no event is lost if the feeder or the broker crashes', { timeout: 1_800_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  Object.assign(environment, {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: path.join(cluster.data, 'chair.key'),
  });
  [environment.CONCLAVE_CLUSTER] = /\b[0-9a-f]{32}\b/.exec(await shell('conclave status'));
  for (const broker of [kafka, rabbitmq])
    await t.test(broker.name, async (own) => feed(own, cluster, broker.name, await broker(own)));
  const other = await attempt(
    `CONCLAVE_CLUSTER=${'1'.repeat(32)} ${documented('feed-queue.sh kafka')}`,
  );
  assert.ok(other.status > 0 && other.error.includes(environment.CONCLAVE_CLUSTER), other.error);
});
