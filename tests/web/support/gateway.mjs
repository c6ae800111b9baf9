// Web gateways besides the one that cluster/local starts.
import { spawn } from 'node:child_process';
import path from 'node:path';
import { binaryDirectory, until } from '../../process/support/cluster.mjs';

// Starts a gateway with these options, such as '--key', FILE. Returns {site, child}: its address and its process. The test ends it.
export async function spawnGateway(t, cluster, port, ...options) {
  const child = spawn(path.join(binaryDirectory, 'conclave-web'), ['--listen', `127.0.0.1:${port}`, '--endpoints', cluster.endpoints(), ...options],
    { stdio: 'ignore' });
  t.after(() => child.kill());
  const site = `http://127.0.0.1:${port}`;
  await until('the gateway answers', () => fetch(`${site}/api/v1`).then((answer) => answer.ok, () => false));
  return { site, child };
}

// Does the same, and returns only the address.
export const startGateway = async (...words) => (await spawnGateway(...words)).site;
