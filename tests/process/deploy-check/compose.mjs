// Follows the instructions in the head comment of a compose file, without Docker. Runs the commands of the comment as they are, except those
// of docker, and the program of each container with its files at the container's paths. Needs root, and network and mount namespaces of its
// own (unshare).
//
//   compose.mjs COMPOSE_FILE DIRECTORY      prints what the last command of the comment prints
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import YAML from 'yaml';

const [file, directory] = process.argv.slice(2);
const text = fs.readFileSync(file, 'utf8');
const { services } = YAML.parse(text, { merge: true });
const USER = 1000; // runs the commands of the comment: not root

const comment = text.split('\n').filter((line) => line.startsWith('#   ')).map((line) => line.slice(4)).join('\n').replaceAll('\\\n', '');
const commands = comment.split('\n').filter((line) => !line.startsWith('docker '));
const last = commands.pop();
const shell = (command, options) => execFileSync('setpriv', ['--reuid', USER, '--regid', USER, '--clear-groups', 'bash', '-c', command],
  { cwd: directory, encoding: 'utf8', env: { PATH: process.env.PATH, HOME: directory }, ...options });

fs.chownSync(directory, USER, USER);
const isNode = (service) => service.entrypoint[0] === 'conclaved';
for (const service of Object.values(services).filter(isNode)) execFileSync('ip', ['address', 'add', `${service.networks.cluster.ipv4_address}/32`, 'dev', 'lo']);
for (const command of commands) {
  if (command.startsWith('sudo ')) execFileSync('bash', ['-c', command.slice(5)], { cwd: directory });
  else shell(command);
}

// Starts the program of a container, with a new volume.
function start(service) {
  const mounts = service.volumes.filter((volume) => volume.startsWith('./')).map((volume) => volume.split(':'));
  const data = fs.mkdtempSync(path.join(directory, 'data-'));
  fs.chownSync(data, 999, 999);
  fs.chmodSync(directory, 0o755);
  const script = `set -e; mount -t tmpfs tmpfs /mnt; cd ${directory}
    ${mounts.map(([from, to]) => `mkdir -p "/mnt$(dirname ${to})"; if [ -d ${from} ]; then mkdir /mnt${to}; else touch /mnt${to}; fi; mount --bind ${from} /mnt${to}`).join('\n')}
    exec setpriv --reuid 999 --regid 999 --clear-groups --no-new-privs --bounding-set=-all "$@" ${isNode(service) ? `--data-dir ${data}` : ''}`;
  const command = service.entrypoint.map((word) => (word.startsWith('/made/') ? `/mnt${word}` : word));
  if (isNode(service)) command[command.indexOf('--http-address') + 1] = `${service.networks.cluster.ipv4_address}:7301`;
  return spawn('unshare', ['--mount', 'bash', '-c', script, 'node', ...command], { stdio: ['ignore', 'ignore', 'inherit'] });
}

const nodes = Object.values(services).map(start);
const ended = nodes.map((node) => once(node, 'exit'));
try {
  for (let tries = 0; ; tries++) {
    try {
      const said = shell(last, { stdio: ['ignore', 'pipe', 'pipe'] });
      if (said.includes(': healthy') && shell(last.replace(/status$/, 'trustee list')).includes('Any 2 of')) {
        process.stdout.write(said);
        break;
      }
    } catch (error) {
      if (tries === 50) throw error;
    }
    if (tries === 50) throw new Error(`not healthy, or without trustees: ${last}`);
    await sleep(200);
  }
} finally {
  for (const node of nodes) node.kill();
}
await Promise.all(ended); // so that their ports are free

const [status] = await once(start(services.node1), 'exit');
if (status !== 2) throw new Error(`a node with a new volume was not refused: it ended with ${status}`);
