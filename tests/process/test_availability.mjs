// Tests how a report judges availability, with a real Prometheus that has three invented days.
// The target of 99.9 % allows 86.4 s a day, and a sample stands for 15 s.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';

const DAY_S = 86_400;
const SAMPLES = DAY_S / 15;
const FIRST_S = (Math.floor(Date.now() / 1000 / DAY_S) - 5) * DAY_S;

// Each day returns how many of three nodes run at a sample, or null if Prometheus does not.
const DAYS = [
  {
    running: (i) => (i >= 100 && i < 105 ? 1 : 2),
    row: ['ok', 75_000],
    text: 'met the target of 99.9 %: it could decide for 99.91 % of the period.',
  },
  {
    running: (i) => (i % 1000 === 100 ? 1 : 3),
    row: ['critical', 90_000],
    text: 'missed the target of 99.9 %: it could decide for 99.89 % of the period.',
  },
  {
    // The last sample before this gap of 4 minutes covers its first minute.
    running: (i) => (i >= 100 && i < 116 ? null : 3),
    row: ['unknown', null],
    text: 'cannot be shown to have met the target of 99.9 %: it could decide for at least 99.79 % of the period. There is no data for 3 min.',
  },
];

function invent() {
  const lines = [];
  for (let i = 0; i < DAYS.length * SAMPLES; i++) {
    const running = DAYS[Math.floor(i / SAMPLES)].running(i % SAMPLES);
    for (const node of running === null ? [] : [1, 2, 3]) {
      const add = (name, value) =>
        lines.push(
          `${name}{job="conclave",instance="n${node}"} ${Number(value)} ${FIRST_S + i * 15}`,
        );
      add('up', node <= running);
      add('conclave_ready', node <= running && running >= 2);
    }
  }
  return `${lines.join('\n')}\n# EOF\n`;
}

test('availability is judged against 99.9 %', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const cwd = cluster.directory;
  const address = `127.0.0.1:${cluster.portBase + 290}`;
  fs.writeFileSync(`${cwd}/samples`, invent());
  fs.writeFileSync(`${cwd}/prometheus.yml`, '');
  execFileSync(
    'promtool',
    ['tsdb', 'create-blocks-from', 'openmetrics', '--max-block-duration=200h', 'samples', 'tsdb'],
    { cwd },
  );
  const server = spawn(
    'prometheus',
    ['--config.file=prometheus.yml', '--storage.tsdb.path=tsdb', `--web.listen-address=${address}`],
    { cwd, stdio: 'ignore' },
  );
  const ended = once(server, 'exit');
  try {
    await until('Prometheus', () =>
      fetch(`http://${address}/-/ready`).then(
        ({ ok }) => ok,
        () => false,
      ),
    );
    for (const [i, { row, text }] of DAYS.entries()) {
      const day = new Date((FIRST_S + i * DAY_S) * 1000).toISOString().slice(0, 10);
      const { operations, alerts } = await cluster.json(['report', '--period', day], {
        environment: { CONCLAVE_PROMETHEUS: `http://${address}` },
      });
      const found = operations.rows.find(({ name }) => name === 'availability');
      assert.equal(found.text, `The cluster ${text}`);
      assert.deepEqual([found.level, found.value], row);
      assert.equal(
        alerts.some((alert) => alert.text === found.text),
        row[0] === 'critical',
      );
    }
  } finally {
    server.kill();
    await ended;
  }
  assert.match((await cluster.conclave(['report'])).out, /Availability\s+was\s+not\s+measured/);
});
