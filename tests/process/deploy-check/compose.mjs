// Follows the instructions in the head comment of a compose file, without Docker, and holds hidden polls on the cluster. Runs the commands of
// the comment as they are, except those of docker.
//
//   compose.mjs COMPOSE_FILE DIRECTORY
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import YAML from 'yaml';
import { IMAGE_USER, Machine, instructionsOf } from './containers.mjs';

const [file, directory] = process.argv.slice(2);
const text = fs.readFileSync(file, 'utf8');
const { services, networks } = YAML.parse(text, { merge: true });
const machine = new Machine(directory, networks.cluster.ipam.config[0].subnet.replace('.0/24', ''));

const commands = instructionsOf(text).filter((line) => !line.startsWith('docker '));
const status = commands.pop();
for (const command of commands) {
  if (command.startsWith('sudo ')) execFileSync('bash', ['-c', command.slice(5)], { cwd: directory });
  else machine.shell(command);
}

// A named volume is made at its first use, with the owner that its directory has in the image.
function mountOf(volume) {
  const [source, to, mode] = volume.split(':');
  const from = path.join(directory, source);
  if (!source.startsWith('./') && fs.mkdirSync(from, { recursive: true })) fs.chownSync(from, IMAGE_USER, IMAGE_USER);
  return { from, to, readOnly: mode === 'ro' };
}

function start(name) {
  const { entrypoint, volumes, networks: { cluster } } = services[name];
  return machine.start({ name, address: cluster?.ipv4_address, command: entrypoint, mounts: volumes.map(mountOf) });
}

const startAll = () => Object.keys(services).forEach(start);
try {
  startAll();
  await machine.until(status, /: healthy/);
  await machine.holdHiddenPolls(status.replace(/ status$/, ''), startAll);
} finally {
  await machine.stopAll();
}

fs.rmSync(path.join(directory, 'node1'), { recursive: true });
assert.equal(await start('node1'), 2, 'a node with a new volume is refused');
