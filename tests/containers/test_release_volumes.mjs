// Founds clusters with the Compose file, the chart and the programs of the last release, and goes on with today's. They keep their state
// machine version while the raise is held, and then raise it without a key.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { sourceDirectory, until } from '../process/support/cluster.mjs';
import { awaitRaise, RELEASE_VERSION, versionOf } from '../process/support/versions.mjs';
import { untroubled, votersIn } from './support/assembly.mjs';
import { Compose } from './support/compose.mjs';
import { Kubelet } from './support/kubelet.mjs';
import { Kubernetes } from './support/kubernetes.mjs';
import { Machine, podman } from './support/machine.mjs';

const oldSource = path.join(process.env.CONCLAVE_OLD_BIN_DIR, 'source');

// Returns the cluster as the container of the backup sees it, which has no member's key.
function seenBy(backup) {
  const ask = async (...words) =>
    (await backup().exec(['conclave-container', 'ask', ...words])).out;
  return { ask, json: async (words) => JSON.parse(await ask(...words, '--json')) };
}

async function expectHeld(backup) {
  const cluster = seenBy(backup);
  assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
  await until('status names the hold', async () =>
    /CONCLAVE_HOLD_RAISE/.test(await cluster.ask('status')),
  );
  assert.equal(await versionOf(cluster), RELEASE_VERSION);
}

test('the volumes of the release', async (t) => {
  const machine = await Machine.start(t);
  const relay = await machine.relay(t);

  await machine.story(t, {
    'come up with the new Compose file': async () => {
      const compose = new Compose(machine);
      const backup = () => compose.container('backup');
      const assembly = compose.assembly();
      await podman('tag', 'conclave:release', 'conclave:local');
      await compose.up({ COMPOSE_FILE: `${oldSource}/cluster/container/compose.yml` });
      await votersIn(backup, 3);
      await assembly.begin(await compose.invitation(), compose.ca());
      await compose.down();

      await podman('tag', 'conclave:built', 'conclave:local');
      await compose.up({ CONCLAVE_HOLD_RAISE: '1' });
      await expectHeld(backup);
      await compose.down();

      await compose.up({
        RELAY: relay.url,
        RELAY_CA: relay.ca,
        MAIL_FROM: 'vote@example.org',
        OFFICER_MAIL: 'alice@example.org',
      });
      assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
      await awaitRaise(seenBy(backup));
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
      // Runs helm, and waits until all three pods are new and ready.
      const helm = async (...words) => {
        const former = new Set(kubelet.pods.values());
        const isNew = (pod) => pod.ready && !former.has(pod);
        await kubernetes.helm(...words);
        const areReplaced = () => {
          if (kubelet.error) throw kubelet.error;
          return [...kubelet.pods.values()].filter(isNew).length === 3;
        };
        await until('three new pods', areReplaced, 600_000, 100);
      };
      const chart = path.join(sourceDirectory, 'cluster/helm/conclave');
      kubelet.image = 'conclave:release';
      await helm(
        'install',
        'hive',
        path.join(oldSource, 'cluster/helm/conclave'),
        '--set',
        'founding.officer=alice,minReadySeconds=0',
      );
      await votersIn(backup, 3);

      kubelet.image = 'conclave:built';
      await helm('upgrade', 'hive', chart, '--reuse-values', '--set', 'holdRaise=true');
      await expectHeld(backup);
      await helm('upgrade', 'hive', chart, '--reuse-values', '--set', 'holdRaise=false');
      await awaitRaise(seenBy(backup));
      assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
      await untroubled(backup);
      kubelet.end();
    },
  });
});
