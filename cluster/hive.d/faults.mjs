// Kills nodes and gateways of the cluster in CONCLAVE_LOCAL_DIR, and restarts them.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

/**
 * @typedef {import('./conversations.mjs').Call} Call
 * @typedef {'leader' | 'follower' | 'gateway'} Victim
 * @typedef {object} Killing
 * @property {string} during
 * @property {string[]} names the killed processes, such as node3 or gateway1
 * @property {Call[]} calls the commands that were waiting for their answers
 * @property {number} at
 * @property {boolean} isOver true once the processes are being restarted
 */

/** @type {(file: string) => number} */
const readNumber = (file) => Number(fs.readFileSync(path.join(process.env.CONCLAVE_LOCAL_DIR ?? '', file), 'utf8'));

/**
 * Returns whether a node says that it is the leader of Raft. A node that was just killed says nothing, nor one that has closed an idle connection.
 * @param {number} node
 */
async function leads(node) {
  const metrics = await fetch(`http://127.0.0.1:${readNumber('port') + 200 + node}/metrics`).then((answer) => answer.text()).catch(() => '');
  return metrics.includes('conclave_raft_role{role="leader"} 1');
}

/**
 * Throws if a node has ended.
 * @param {number} node
 */
function requireRunning(node) {
  // A zombie has an empty command line. The link `exe` would tell too, but a node lets only root read it.
  const file = `/proc/${readNumber(`node${node}.pid`)}/cmdline`;
  if (!fs.existsSync(file) || fs.readFileSync(file).length === 0) throw new Error(`node ${node} has ended by itself`);
}

export class Faults {
  constructor() {
    /** @type {Killing[]} */
    this.killings = [];
    /** @type {string[]} the nodes, the leader first. Empty while the leader is not known, or the cluster has not recovered */
    this.nodes = [];
    /** @type {Promise<unknown> | undefined} */
    this.restarting = undefined;
  }

  // Finds out which node leads, unless processes are still down. Asks all nodes only if the last leader has stepped down.
  async look() {
    const count = this.killings.length;
    if (this.killings.at(-1)?.isOver === false) return;
    await this.restarting;
    const nodes = Array.from({ length: readNumber('nodes') }, (_, i) => i + 1);
    if (this.nodes.length > 0 && await leads(Number(this.nodes[0].slice('node'.length)))) return;
    const leader = nodes[(await Promise.all(nodes.map(leads))).indexOf(true)];
    if (count !== this.killings.length) return;
    nodes.forEach(requireRunning);
    this.nodes = leader ? [leader, ...nodes.filter((node) => node !== leader)].map((node) => `node${node}`) : [];
  }

  /**
   * Kills processes with SIGKILL. Returns undefined instead if the cluster is not ready for that.
   * @param {string} during
   * @param {Victim[]} victims
   * @param {Call[]} calls
   */
  strike(during, victims, calls) {
    if (this.nodes.length === 0) return undefined;
    const names = victims.map((victim) => ({ leader: this.nodes[0], follower: this.nodes[1], gateway: 'gateway1' })[victim]);
    for (const name of names) process.kill(readNumber(name === 'gateway1' ? 'web.pid' : `${name}.pid`), 'SIGKILL');
    this.nodes = [];
    this.killings.push({ during, names, calls, at: Date.now(), isOver: false });
    return this.killings.at(-1);
  }

  /**
   * Restarts the killed processes if a command that began after the killing was acknowledged. That proves that the members got on without them.
   * @param {number} began
   */
  revive(began) {
    const last = this.killings.at(-1);
    if (!last || last.isOver || began <= last.at) return;
    last.isOver = true;
    const local = fileURLToPath(new URL('../local', import.meta.url));
    this.restarting = Promise.all(last.names.map((name) => promisify(execFile)(local, ['restart', name.replace('node', '')])));
  }
}
