// Founds clusters with the Compose file, the chart and the programs of the release 432eb99b, and goes on with today's. They get mail at once,
// at their old state machine version.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { sourceDirectory, until } from '../process/support/cluster.mjs';
import { untroubled, votersIn } from './support/assembly.mjs';
import { Compose } from './support/compose.mjs';
import { Kubelet } from './support/kubelet.mjs';
import { Kubernetes } from './support/kubernetes.mjs';
import { Machine, podman } from './support/machine.mjs';

const oldSource = path.join(process.env.CONCLAVE_OLD_BIN_DIR, 'source');

test('the volumes of the release', async (t) => {
  const machine = await Machine.start(t);
  const relay = await machine.relay(t);

  await machine.story(t, {
    'come up with the new Compose file': async () => {
      const compose = new Compose(machine);
      const backup = () => compose.container('backup');
      const assembly = compose.assembly();
      // The release asks for more open files than some machines allow.
      const limits = path.join(machine.directory, 'limits.json');
      const node = { ulimits: { nofile: 16384 } };
      fs.writeFileSync(
        limits,
        JSON.stringify({ services: { node1: node, node2: node, node3: node } }),
      );
      await podman('tag', 'conclave:release', 'conclave:0.1.0');
      await compose.up({ COMPOSE_FILE: `${oldSource}/cluster/container/compose.yml:${limits}` });
      await votersIn(backup, 3);
      await assembly.begin(await compose.invitation(), compose.ca());
      await compose.down();

      await podman('tag', 'conclave:built', 'conclave:local');
      await compose.up({
        RELAY: relay.url,
        RELAY_CA: relay.ca,
        MAIL_FROM: 'vote@example.org',
        OFFICER_MAIL: 'alice@example.org',
      });
      assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
      await relay.next('alice@example.org', /test/i);
      await assembly.count('trip');
      await assembly.useLibraries(relay, 'https://localhost:8443');
      await untroubled(backup);
      await compose.down();
    },

    'come up with the new chart and the old values': async () => {
      const kubernetes = await Kubernetes.start(t, machine.directory, 'club');
      const kubelet = new Kubelet(t, kubernetes, machine);
      const backup = () => kubelet.pods.get('hive-0').containers.get('backup');
      const podsWith = (name) =>
        until(
          `three pods with the container ${name}`,
          () => {
            if (kubelet.error) throw kubelet.error;
            return (
              [...kubelet.pods.values()].filter(
                ({ ready, containers }) => ready && containers.has(name),
              ).length === 3
            );
          },
          undefined,
          100,
        );
      kubelet.image = 'conclave:release';
      await kubernetes.helm(
        'install',
        'hive',
        path.join(oldSource, 'cluster/helm/conclave'),
        '--set',
        'founding.officer=alice,minReadySeconds=0',
      );
      await podsWith('node');
      await votersIn(backup, 3);

      kubelet.image = 'conclave:built';
      await kubernetes.helm(
        'upgrade',
        'hive',
        path.join(sourceDirectory, 'cluster/helm/conclave'),
        '--reuse-values',
      );
      await podsWith('mailer');
      assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
      await untroubled(backup);
      kubelet.end();
    },
  });
});
