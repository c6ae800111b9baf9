// Follows the instructions in the head comment of the Kubernetes manifest, without Kubernetes, and holds hidden polls on the cluster. Runs each
// pod's command, with volumes as the kubelet makes them. A node's pod has the address of its service.
//
//   pods.mjs MANIFEST DIRECTORY
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import YAML from 'yaml';
import { Machine, instructionsOf } from './containers.mjs';

const [file, directory] = process.argv.slice(2);
const text = fs.readFileSync(file, 'utf8');
const objects = YAML.parseAllDocuments(text).map((document) => document.toJS());
const addressOf = (pod) => objects.find(({ kind, metadata }) => kind === 'Service' && metadata.name === pod)?.spec.clusterIP;
const machine = new Machine(directory, addressOf('conclave-0').replace(/\.\d+$/, ''));

const stored = new Map(); // the files of each ConfigMap and Secret: [[key, path]]

// Does what `kubectl create` or `kubectl delete` does, or runs another command as it is.
function follow(command) {
  const said = machine.shell(`kubectl() { echo "$@"; }; ${command}`);
  if (!command.startsWith('kubectl ')) return;
  const words = said.trim().split(' ');
  const name = words.findLast((word) => !word.startsWith('--'));
  const files = words.filter((word) => word.startsWith('--from-file=')).map((word) => word.split('=').slice(1));
  stored.set(name, words[0] === 'delete' ? [] : files.map(([key, source]) => (source ? [key, source] : [path.basename(key), key])));
}

// All files of a volume belong to fsGroup. At each mount, the group also gets the right to write a volume that is not read-only.
function makeVolume(pod, { volumes, securityContext: { fsGroup } }, name) {
  const { configMap, secret, emptyDir } = volumes.find((volume) => volume.name === name) ?? {};
  const source = configMap ?? secret;
  const volume = path.join(directory, 'pods', pod, name);
  if (source || emptyDir) fs.rmSync(volume, { recursive: true, force: true });
  fs.mkdirSync(volume, { recursive: true });
  for (const [key, from] of source ? stored.get(source.name ?? source.secretName) : []) {
    // The YAML library reads 0440 as a decimal number, and Kubernetes as an octal one.
    fs.writeFileSync(path.join(volume, key), fs.readFileSync(path.join(directory, from)), { mode: parseInt(source.defaultMode ?? 644, 8) });
  }
  execFileSync('chgrp', ['-R', fsGroup, volume]);
  if (!source) execFileSync('bash', ['-ec', 'chmod -R ug+rwX "$1"; find "$1" -type d -exec chmod g+s {} +', '_', volume]);
  return volume;
}

function startAll() {
  for (const { metadata, spec: { replicas, template: { spec } } } of objects.filter(({ kind }) => kind === 'StatefulSet')) {
    const [{ command, volumeMounts }] = spec.containers;
    for (const name of Array.from({ length: replicas }, (_, ordinal) => `${metadata.name}-${ordinal}`)) {
      const mounts = volumeMounts.map((mount) => ({ from: makeVolume(name, spec, mount.name), to: mount.mountPath, readOnly: mount.readOnly ?? false }));
      machine.start({ name, address: addressOf(name), command, mounts });
    }
  }
}

const commands = instructionsOf(text);
const whenReady = commands.pop();
const conclave = `conclave --ca made/certs/ca.pem --endpoint ${addressOf('conclave-0')}:7201`;
commands.forEach(follow);
try {
  startAll();
  await machine.until(`${conclave} status`, /: healthy/);
  follow(whenReady);
  await machine.holdHiddenPolls(conclave, startAll);
} finally {
  await machine.stopAll();
}
