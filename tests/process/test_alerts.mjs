// Tests the alert rules of cluster/prometheus: with promtool and invented series, and with a real
// Prometheus that watches a real cluster while nodes are killed. There, minutes in the rules become
// seconds.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Cluster, run, sourceDirectory, until } from './support/cluster.mjs';
import { byTier } from './support/tier.mjs';

const directory = path.join(sourceDirectory, 'cluster/prometheus');
const rules = fs.readFileSync(path.join(directory, 'rules.yml'), 'utf8');
const invented = ['rules_test.yml', 'rules_backup_test.yml', 'rules_slow_test.yml']; // the slow one last

function freePort() {
  return new Promise((resolve) => {
    const server = net.createServer();
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

test('promtool accepts the syntax, and thresholds hold on both sides', { timeout: 1_500_000 }, async (t) => {
  for (const args of [['check', 'rules', 'rules.yml'], ['check', 'config', 'prometheus.yml'], ['test', 'rules', ...invented]]) {
    const result = await run('promtool', args, { directory });
    assert.equal(result.status, 0, `promtool ${args.join(' ')}\n${result.out}${result.error}`);
  }
  // The invented series fail if a threshold differs from the one in the charter.
  const scratch = fs.mkdtempSync('/tmp/conclave-rules-');
  t.after(() => fs.rmSync(scratch, { recursive: true }));
  for (const file of invented) fs.copyFileSync(path.join(directory, file), path.join(scratch, file));
  const changes = [
    ['ratio_rate5m > 0.05', 'ratio_rate5m > 0.07'], ['ratio_rate5m > 0.05', 'ratio_rate5m > 0.03'],
    ['> 1.5 * conclave', '> 1.7 * conclave'], ['> 1.5 * conclave', '> 1.3 * conclave'],
    ['used_ratio > 0.85', 'used_ratio > 0.87'], ['used_ratio > 0.85', 'used_ratio > 0.83'],
    ['or conclave_ready == 0\n        for: 5m', 'or conclave_ready == 0\n        for: 6m'],
    ['(sum by (job, assembly) (conclave_ready) > 0)\n        for: 5m', '(sum by (job) (conclave_ready) > 0)\n        for: 4m'],
    ['overdue_seconds) > 60', 'overdue_seconds) > 180'], ['polls_slow) > 0', 'polls_slow) > 2'],
    ['taken_total[15m])) > 0', 'taken_total[15m])) > 2'],
    ['offset_seconds) > 0.5', 'offset_seconds) > 0.7'], ['offset_seconds) > 0.5', 'offset_seconds) > 0.3'],
    ['offset_seconds) > 0.5\n        for: 5m', 'offset_seconds) > 0.5\n        for: 6m'],
    ['< 30 * 86400', '< 31 * 86400'], ['< 30 * 86400', '< 29 * 86400'], ['< 7 * 86400', '< 8 * 86400'], ['< 7 * 86400', '< 6 * 86400'],
    ['> 2 * 86400', '> 3 * 86400'], ['> 2 * 86400', '> 1 * 86400'],
  ];
  for (const [from] of changes) assert.ok(rules.includes(from), from);
  for (const [from, to] of changes.filter((_, i) => i % byTier(5, 1) === 0)) {
    fs.writeFileSync(path.join(scratch, 'rules.yml'), rules.replace(from, to));
    let isNoticed = false;
    for (const file of invented) isNoticed ||= (await run('promtool', ['test', 'rules', file], { directory: scratch })).status === 1;
    assert.ok(isNoticed, `no series notices "${to}"`);
  }
});

class Prometheus {
  static async start(t, cluster) {
    const prometheus = new Prometheus();
    const home = path.join(cluster.directory, 'prometheus');
    prometheus.port = await freePort();
    fs.mkdirSync(home);
    fs.writeFileSync(path.join(home, 'rules.yml'), rules.replace(/\b(\d+)m\b/g, '$1s').replace('[1d] offset 1h', '[1m] offset 10s'));
    const targets = [1, 2, 3].map((node) => `'${cluster.httpAddress(node)}'`).join(', ');
    fs.writeFileSync(path.join(home, 'prometheus.yml'),
      `global: { scrape_interval: 500ms, scrape_timeout: 500ms, evaluation_interval: 500ms }\nrule_files: [rules.yml]\n` +
      `scrape_configs: [{ job_name: conclave, static_configs: [{ targets: [${targets}] }] }]\n`);
    const child = spawn('prometheus', ['--config.file', path.join(home, 'prometheus.yml'), '--storage.tsdb.path', path.join(home, 'data'),
      '--web.listen-address', `127.0.0.1:${prometheus.port}`], { stdio: ['ignore', 'ignore', fs.openSync(path.join(home, 'log'), 'w')] });
    t.after(() => new Promise((resolve) => {
      child.once('exit', resolve);
      child.kill('SIGTERM');
    }));
    await until('Prometheus', () => prometheus.get('/-/ready').catch(() => null));
    return prometheus;
  }

  async get(page) {
    const answer = await fetch(`http://127.0.0.1:${this.port}${page}`);
    return answer.ok ? answer.text() : null;
  }

  async query(expression) {
    const answer = JSON.parse(await this.get(`/api/v1/query?query=${encodeURIComponent(expression)}`) ?? '{"status":"refused"}');
    assert.equal(answer.status, 'success', expression);
    return answer.data.result;
  }

  // Returns the firing alerts with their subjects: ["ConclaveNodeDown critical 127.0.0.1:7302",
  // ...].
  async firing() {
    const { data } = JSON.parse(await this.get('/api/v1/alerts'));
    return data.alerts.filter((alert) => alert.state === 'firing')
      .map(({ labels }) => [labels.alertname, labels.severity, labels.instance ?? ''].join(' ').trim()).sort();
  }
}

test('a real Prometheus notices that a real cluster loses its nodes', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const prometheus = await Prometheus.start(t, cluster);
  const chair = path.join(cluster.data, 'chair.key');
  const write = (timeout, options) => cluster.conclave(['member', 'update', 'chair', '--name', 'chair', '--timeout', timeout, '-q'], { key: chair, ...options });
  // If a busy machine delays a scrape, these rules see a node down until the next one. Therefore
  // wrong alerts must end, and correct ones must stay.
  const onlyFiring = (pattern, wanted) => until(`of ${pattern} only [${wanted}] to fire`, async () => {
    const alerts = (await prometheus.firing()).filter((alert) => pattern.test(alert));
    return alerts.length === wanted.length && wanted.every((alert) => alerts.includes(alert));
  });

  await t.test('all well: every node is scraped as OpenMetrics, and no alert fires', async () => {
    await until('three nodes scraped', async () => (await prometheus.query('up == 1')).length === 3 && (await prometheus.query('conclave_ready == 1')).length === 3);
    for (let i = 0; i < 5; i++) assert.equal((await write('20s')).status, 0);
    await until('rates', async () => (await prometheus.query('conclave:command_seconds:mean5m > 0')).length === 1);
    await onlyFiring(/Down|Failures|Poll/, []);
    // OpenMetrics names this family without `_info`. A parser of the other format would not
    // recognise it as info.
    const metadata = JSON.parse(await prometheus.get('/api/v1/targets/metadata?metric=conclave_build'));
    assert.equal(metadata.data[0]?.type, 'info');
  });

  await t.test('every expression of the dashboard is valid, and all but those about rare events show data', async () => {
    const dashboard = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'cluster/grafana/conclave.json'), 'utf8'));
    const expressions = dashboard.panels.flatMap((panel) => panel.targets ?? []).map((target) => target.expr);
    assert.ok(expressions.length > 25);
    const silent = [];
    for (const expression of expressions) {
      const result = await prometheus.query(expression.replaceAll('$job', 'conclave').replaceAll('$__rate_interval', '1h'));
      if (result.length === 0) silent.push(expression);
    }
    // there are no refusals and no open polls
    assert.ok(silent.every((expression) => /refusals|polls_open_voted/.test(expression)), silent.join('\n'));
  });

  await t.test('one node killed: a critical alert for this node only', async () => {
    const leader = await cluster.leader();
    const killed = (leader % 3) + 1;
    await cluster.local('kill', String(killed));
    const wanted = `ConclaveNodeDown critical ${cluster.httpAddress(killed)}`;
    await onlyFiring(/Down|Poll/, [wanted]);
    await cluster.local('restart', String(killed));
    await until('the alert to end', async () => !(await prometheus.firing()).includes(wanted));
  });

  await t.test('two nodes killed: alerts that the cluster is down and that requests fail', async () => {
    const leader = await cluster.leader();
    const others = [1, 2, 3].filter((node) => node !== leader);
    for (const node of others) await cluster.local('kill', String(node));
    await until('ConclaveDown and ConclaveApiFailures', async () => {
      assert.notEqual((await write('500ms', { endpoints: cluster.endpoint(leader) })).status, 0);
      const alerts = await prometheus.firing();
      return alerts.includes('ConclaveDown critical') && alerts.includes('ConclaveApiFailures critical') ? alerts : null;
    });
    await cluster.local('up');
    await until('all alerts to end', async () => {
      await write('500ms');
      return (await prometheus.firing()).every((alert) => !/Down|Failures/.test(alert));
    });
  });
});
