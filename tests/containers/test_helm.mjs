// Installs the Helm chart with the real Helm into a real API server, and runs the pods that the real StatefulSet controller makes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { Assembly, untroubled, votersIn } from './support/assembly.mjs';
import { Kubelet } from './support/kubelet.mjs';
import { Kubernetes } from './support/kubernetes.mjs';
import { Machine, must } from './support/machine.mjs';

const chart = path.join(sourceDirectory, 'cluster/helm/conclave');
const HOST = 'vote.example.org';

test('the chart passes lint, and refuses wrong values', async () => {
  await must('helm', ['lint', '--strict', chart, '--set', 'founding.officer=alice']);
  for (const [release, values, says] of [
    ['hive', 'replicas=3', /set founding.officer/],
    ['hive', 'founding.officer=alice,replicas=0', /replicas/],
    ['hive', 'founding.officer=alice,replica=5', /replica/],
    ['hive', 'founding.officer=alice,founding.operator=olga', /needs founding.operatorKey/],
    ['hive', 'founding.officer=alice,mail.relay=smtps://smtp.example.org:465', /needs mail.from/],
    ['hive', 'founding.officer=alice,mail.from=a@example.org,mail.relay=smtps://a:b@example.org', /relay/],
    ['hive', 'founding.officer=alice,offsite.copyTo=store:hive', /needs offsite.secret/],
    ['hive', `founding.officer=alice,ingress.host=${HOST}`, /set proxies/],
    ['a'.repeat(25), 'founding.officer=alice', /at most 24/],
  ]) {
    const { status, error } = await run('helm', ['template', release, chart, '--set', values]);
    assert.equal(status, 1, values);
    assert.match(error, says);
  }
});

test('the packaged chart names the image of its version', async (t) => {
  const out = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-chart-'));
  t.after(() => fs.rmSync(out, { recursive: true }));
  const [version] = (await run(path.join(sourceDirectory, 'tools/version'), [])).out.split(' ');
  await must(path.join(sourceDirectory, 'tools/packages'), ['--out', out, 'chart']);
  const options = [path.join(out, `conclave-${version}.tgz`), '--set', 'founding.officer=alice'];
  await must('helm', ['lint', '--strict', ...options]);
  assert.ok((await run('helm', ['template', 'hive', ...options])).out.includes(`conclave:${version}"`));
});

// Defines a resource type of the Prometheus operator, without its schema.
function defineType(kubernetes, kind) {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return kubernetes.call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: `${plural}.monitoring.coreos.com` },
    spec: { group: 'monitoring.coreos.com', scope: 'Namespaced', names: { kind, plural }, versions: [{ name: 'v1', served: true, storage: true, schema }] },
  });
}

test('the life of a release', async (t) => {
  const machine = await Machine.start(t);
  const kubernetes = await Kubernetes.start(t, machine.directory, 'club');
  const relay = await machine.relay(t, 'vote:a $ecret');
  let kubelet, web, notes, cluster;
  let host = HOST;
  const pod = (ordinal) => kubelet.pods.get(`hive-${ordinal}`);
  const readyPods = () => [...kubelet.pods.values()].filter(({ ready }) => ready);
  const upgrade = (values) => kubernetes.helm('upgrade', 'hive', chart, '--reuse-values', '--set', values);
  const token = async () => atob((await kubernetes.call('GET', 'secrets/hive-token')).data?.token ?? '');
  const wait = (what, condition) => until(what, () => {
    if (kubelet.error) throw kubelet.error;
    return condition();
  }, undefined, 100);
  const voters = async (count) => {
    await wait(`${count} ready pods`, () => readyPods().length === count && kubelet.pods.size === count);
    return votersIn(() => pod(0).containers.get('backup'), count);
  };
  const inBackup = async (ordinal, ...command) => {
    const { status, out, error } = await pod(ordinal).containers.get('backup').exec(command);
    assert.equal(status, 0, out + error);
    return out;
  };
  const loseAndRestore = async (volumes, id) => {
    await kubernetes.helm('uninstall', 'hive');
    for (const ordinal of [0, 1, 2]) await kubelet.kill(`hive-${ordinal}`);
    await kubernetes.kubectl('delete', 'secret/hive-token', ...volumes.flatMap((volume) => [0, 1, 2].map((ordinal) => `pvc/${volume}-hive-${ordinal}`)));
    await kubernetes.helm('install', 'hive', chart, '--set-string',
      `founding.officer=alice,offsite.copyTo=store:backups/hive,offsite.secret=store,restore.cluster=${id},restore.keySecret=restore`);
    assert.deepEqual(await voters(3), [1, 2, 3]);
    assert.match(await inBackup(1, 'conclave-container', 'ask', 'tally', 'lunch'), /2 of 3 in favour/);
    assert.ok(!fs.existsSync(path.join(pod(0).volumes.get('data'), 'host/restore.key')));
  };
  // Deletes claims as CONTAINERS.md says, but the pod gets no time to stop.
  const lose = async (ordinal, ...volumes) => {
    kubelet.held.add(`hive-${ordinal}`);
    for (const volume of volumes) await kubernetes.call('DELETE', `persistentvolumeclaims/${volume}-hive-${ordinal}`);
    await kubelet.kill(`hive-${ordinal}`);
    await wait('new claims', async () => {
      const claims = await Promise.all(volumes.map((volume) => kubernetes.call('GET', `persistentvolumeclaims/${volume}-hive-${ordinal}`)));
      return claims.every((claim) => claim !== null && claim.metadata.deletionTimestamp === undefined);
    });
    kubelet.held.clear();
  };
  const assembly = new Assembly(machine.directory, {
    node: () => `${readyPods()[0].address}:${readyPods()[0].portOf('client')}`,
    gateway: () => {
      const chosen = readyPods().findLast((one) => one.matches(web.selector));
      return { host: chosen.address, port: chosen.portOf(web.ports[0].targetPort), headers: { Host: host, 'X-Forwarded-For': '192.0.2.1' } };
    },
  });

  await machine.story(t, {
    'it installs under Pod Security, with rights to one Secret': async () => {
      for (const kind of ['PodMonitor', 'PrometheusRule']) await defineType(kubernetes, kind);
      await until('the types', () => kubernetes.call('GET', '/apis/monitoring.coreos.com/v1').then((group) => group?.resources.length === 2));
      notes = await kubernetes.helm('install', 'hive', chart, '--set', `founding.officer=alice,ingress.host=${HOST},proxies={10.79.0.0/24},minReadySeconds=0`);
      await until('three pods', async () => (await kubernetes.call('GET', 'pods')).items.length === 3);
      await assert.rejects(kubernetes.call('POST', 'pods', { metadata: { name: 'root' }, spec: { containers: [{ name: 'root', image: 'any' }] } }), /PodSecurity/);
      for (const [verb, object, answer] of [['patch', 'secret/hive-token', 'yes'], ['get', 'secret/hive-tls', 'no'], ['create', 'secrets', 'no']]) {
        assert.equal((await kubernetes.attempt('kubectl', 'auth', 'can-i', verb, object, '--as=system:serviceaccount:club:hive')).out.trim(), answer);
      }
      const { backend: { service } } = (await kubernetes.get('ingress/hive')).spec.rules.find(({ host }) => host === HOST).http.paths[0];
      web = (await kubernetes.call('GET', `services/${service.name}`)).spec;
      assert.equal(web.ports[0].name, service.port.name);
    },

    'pod 0 founds one cluster, although it fails to store the token at first': async () => {
      const role = '/apis/rbac.authorization.k8s.io/v1/namespaces/club/roles/hive';
      const { rules } = await kubernetes.call('GET', role);
      await kubernetes.call('PATCH', role, { rules: [{ ...rules[0], verbs: ['get'] }] });
      kubelet = new Kubelet(t, kubernetes, machine);
      assert.match(await wait('a failure', () => pod(0)?.failures[0]), /403/);
      const founded = fs.readFileSync(path.join(pod(0).volumes.get('data'), 'host/token'), 'utf8').trim();
      await kubernetes.call('PATCH', role, { rules });
      assert.deepEqual(await voters(3), [1, 2, 3]);
      assert.equal(await token(), founded);
      cluster = JSON.parse(await inBackup(0, 'conclave-container', 'ask', 'status', '--json')).cluster;
      await wait('the budget', async () => (await kubernetes.call('GET', '/apis/policy/v1/namespaces/club/poddisruptionbudgets/hive')).status.disruptionsAllowed === 1);
    },

    'the officer gets a link as the notes say, also after a day, and votes through the gateway': async () => {
      const readLink = () => must('bash', ['-c', /kubectl .*invitation.*/.exec(notes)[0]], { environment: kubernetes.environment });
      const first = await readLink();
      assert.ok(first.startsWith(`https://${HOST}/`));
      fs.utimesSync(path.join(pod(0).volumes.get('data'), 'host/container-invited'), 0, 0);
      await kubelet.kill('hive-0');
      await voters(3);
      const invitation = await readLink();
      assert.notEqual(invitation, first);
      await assembly.begin(invitation, await inBackup(0, 'cat', '/data/backup/ca.pem'));
      await assembly.vote('alice', 'yes');
      await untroubled(() => pod(0).containers.get('backup'));
      await until('healthy from outside', async () => /: healthy\n[^]*not asked directly/.test((await assembly.attempt(['status'])).out));
      for (const secret of [await token(), invitation.split('#')[1]]) assert.ok(!kubelet.logs().includes(secret), 'a log has a secret');
      assert.equal((await pod(1).containers.get('web').exec(['find', '/data', '-mindepth', '1', '-maxdepth', '1', '!', '-empty'])).out, '/data/web\n');
      for (const name of ['web', 'backup']) assert.equal((await pod(1).containers.get(name).exec(['test', '-w', '/var/tmp'])).status, 0, name);
    },

    'the group is private': () => assembly.assertPrivate(() => kubelet.logs()),

    'an update gives each pod a new address, and the trustees keep their poll': async () => {
      const before = readyPods().map(({ address }) => address);
      host = 'hive.example.org';
      await kubernetes.kubectl('create', 'secret', 'generic', 'relay', `--from-literal=login=${relay.login}`, `--from-literal=ca=${relay.ca}`);
      await upgrade(`image.tag=next,ingress.host=${host},mail.relay=${relay.url},mail.from=vote@example.org,mail.officer=alice@example.org,mail.secret=relay`);
      await wait('new pods', () => readyPods().filter(({ address }) => !before.includes(address)).length === 3);
      assert.deepEqual(await voters(3), [1, 2, 3]);
      assert.notEqual(await token(), '');
      await assembly.count('trip');
    },

    'the update has brought mail and a new name, and the image has calendars and time zones': async () => {
      await relay.next('alice@example.org', /test/i);
      await assembly.useLibraries(relay, `https://${host}`);
      await untroubled(() => pod(0).containers.get('backup'));
      assert.equal(relay.all('alice@example.org', /test/i).length, 1);
      assert.ok(!kubelet.logs().includes('$ecret'), 'a log has the password');
    },

    'a node is not stopped while the quorum depends on it': async () => {
      kubelet.held.add('hive-2');
      await kubelet.kill('hive-2');
      await wait('two ready pods', () => readyPods().length === 2);
      const began = Date.now();
      assert.equal((await pod(1).containers.get('node').exec(['conclave-container', 'hold', '3'])).status, 0);
      assert.ok(Date.now() - began >= 2000);
      kubelet.held.clear();
      await voters(3);
    },

    'from three to five, without a restart': async () => {
      const before = [0, 1, 2].map(pod);
      await upgrade('replicas=5');
      assert.deepEqual(await voters(5), [1, 2, 3, 4, 5]);
      assert.ok(before.every((one, ordinal) => one === pod(ordinal)));
      await assembly.vote('bob', 'yes');
    },

    'pod 0 loses its data, joins as a new node once the ended token is renewed, and continues its backup': async () => {
      await wait('the first backup', async () => (await pod(0).get({ port: 'backup-metrics', path: '/metrics.txt' })).status === 200);
      const listParts = async () => (await inBackup(0, 'ls', `/backups/${cluster}`)).match(/\d+\.backup/g);
      const parts = await listParts();
      const [{ key }] = JSON.parse(await assembly.conclave(['cluster', 'tokens', '--json'])).items;
      await assembly.conclave(['cluster', 'end-token', key]);
      await lose(0, 'data');
      const [, making, storing] = await wait('the advice', () => /with: conclave (.*?) \| (.*)/.exec(pod(0)?.failures.at(-1)));
      await must('bash', ['-c', storing], { input: await assembly.conclave(making.split(' ')), environment: kubernetes.environment });
      assert.deepEqual(await voters(5), [2, 3, 4, 5, 6]);
      assert.deepEqual(await listParts(), parts);
      await inBackup(0, 'conclave-container', 'backup');
      assert.equal((await listParts()).length, parts.length + 1);
    },

    'without the token and both volumes, pod 0 founds nothing, and joins with a new token': async () => {
      await kubernetes.call('DELETE', 'secrets/hive-token');
      await lose(0, 'data', 'backups');
      assert.match(await wait('a refusal', () => pod(0)?.failures[0]), /cannot read the Secret/);
      await upgrade('replicas=5');
      await wait('another refusal', () => /no token is stored, but a node runs at hive-1.hive/.test(pod(0).failures.at(-1)));
      const renewed = await assembly.conclave(['cluster', 'token', '--nodes', '10', '--for', '365d', '--json']);
      await must('bash', ['-c', "jq '{stringData: {token}}' | kubectl patch secret hive-token --patch-file /dev/stdin"],
        { input: renewed, environment: kubernetes.environment });
      assert.deepEqual(await voters(5), [2, 3, 4, 5, 7]);
      assert.equal(JSON.parse(await inBackup(0, 'conclave-container', 'ask', 'status', '--json')).cluster, cluster);
    },

    'from five to three, with every ballot counted': async () => {
      const { nodes } = JSON.parse(await assembly.conclave(['cluster', 'status', '--json']));
      const leaving = nodes.filter(({ client }) => /^hive-[34]\./.test(client));
      for (const { node } of leaving) await assembly.conclave(['cluster', 'remove', node]);
      await votersIn(() => pod(0).containers.get('backup'), 3);
      await upgrade('replicas=3');
      await voters(3);
      await assembly.vote('carol', 'no');
      await assembly.count('lunch');
    },

    'the monitor finds the metrics, and the rules are those of cluster/prometheus': async () => {
      const { selector, podMetricsEndpoints } = (await kubernetes.get('podmonitor/hive')).spec;
      assert.ok(pod(1).matches(selector.matchLabels));
      const metrics = { conclave: /^conclave_ready 1/m, 'conclave-web': /^conclave_web_ready 1/m, 'conclave-backup': /^conclave_backup_verify_status [08]$/m };
      const jobs = podMetricsEndpoints.map(({ relabelings }) => relabelings.find(({ targetLabel }) => targetLabel === 'job').replacement);
      assert.deepEqual([...jobs].sort(), Object.keys(metrics).sort());
      for (const [i, job] of jobs.entries()) await wait(job, async () => metrics[job].test((await pod(1).get(podMetricsEndpoints[i])).text));
      const { spec } = await kubernetes.get('prometheusrule/hive');
      const source = fs.readFileSync(path.join(sourceDirectory, 'cluster/prometheus/rules.yml'), 'utf8');
      assert.deepEqual(spec.groups.flatMap(({ rules }) => rules.map(({ alert }) => alert)).filter(Boolean), source.match(/(?<=- alert: )\w+/g));
      fs.writeFileSync(path.join(machine.directory, 'rules.json'), JSON.stringify(spec));
      await must('promtool', ['check', 'rules', path.join(machine.directory, 'rules.json')]);
    },

    'after the loss of all data, a new installation continues from the backup': async () => {
      await inBackup(0, 'conclave-container', 'backup');
      await kubernetes.kubectl('create', 'secret', 'generic', 'store', `--from-literal=rclone.conf=${(await machine.store(t)).config}`);
      await kubernetes.kubectl('create', 'secret', 'generic', 'restore', `--from-file=key=${machine.directory}/alice.key`);
      await loseAndRestore(['data'], cluster);
    },

    'after the loss of the backups too, it continues from the off-site copy': async () => {
      await untroubled(() => pod(0).containers.get('backup'));
      await wait('a copy', () => /^conclave_backup_copy_failed 0$/m.test(fs.readFileSync(path.join(pod(0).volumes.get('backups'), 'metrics/metrics.txt'), 'utf8')));
      await loseAndRestore(['data', 'backups'], JSON.parse(fs.readFileSync(path.join(pod(0).volumes.get('data'), 'host/host.json'))).cluster);
    },
  });
  kubelet?.end();
});
