// The nodes of a run on hosts of their own: namespaces with a network and disks that can fail.
import fs from 'node:fs';
import path from 'node:path';
import { Helper, run } from './process.mjs';
import { World } from './world.mjs';

const prefix = '10.77.0'; // any private network, because the run has its own namespaces

export class HostWorld extends World {
  async openMachines(seed) {
    const start = (name, ...words) => Helper.start(path.join(this.programs, name), ...words);
    this.portBase = 7000;
    this.lan = await start('chaos-lan', String(this.nodes.length), String(seed));
    await this.openHost(await this.lan.tell('namespace 0'), 100);
    for (const node of this.nodes) {
      const backing = path.join(node.directory, 'backing');
      fs.mkdirSync(backing);
      node.disk = await start('chaos-disk', node.mountPoint, backing);
      node.namespace = await this.lan.tell(`namespace ${node.id}`);
      await this.openHost(node.namespace, node.id);
    }
  }

  async openHost(namespace, number) {
    const inside = (...command) => run('nsenter', `--net=${namespace}`, ...command);
    await inside('ip', 'link', 'set', 'lo', 'up');
    await inside('ip', 'link', 'set', 'lan0', 'mtu', '1500', 'up');
    await inside('ip', 'addr', 'replace', `${prefix}.${number}/24`, 'dev', 'lan0');
  }

  addressOf(id) {
    return `${prefix}.${id}`;
  }

  launcher(node) {
    return ['nsenter', `--net=${node.namespace}`];
  }

  // Simulates a power cut and the restart of a machine. Kills the node's process if it still runs.
  async cutPower(node, keepPercent, seed) {
    await this.kill(node);
    return node.disk.tell(`cut ${keepPercent} ${seed}`);
  }

  // Blocks everything that `from` sends to `to`.
  async block(from, to) {
    await run(
      'nsenter',
      `--net=${to.namespace}`,
      'iptables',
      '-w',
      '-A',
      'INPUT',
      '-s',
      `${this.addressOf(from.id)}/32`,
      '-j',
      'DROP',
    );
  }

  async unblockAll() {
    await Promise.all(
      this.nodes.map((node) =>
        run('nsenter', `--net=${node.namespace}`, 'iptables', '-w', '-F', 'INPUT'),
      ),
    );
  }

  async setLinks({ from = '*', to = '*', loss = 0, delayMs = 0, jitterMs = 0 }) {
    await this.lan.tell(
      `link ${from} ${to} ${loss} ${Math.round(delayMs * 1000)} ${Math.round(jitterMs * 1000)}`,
    );
  }

  async close() {
    await super.close();
    await Promise.all(this.nodes.map((node) => node.disk?.end()));
    await this.lan?.end();
  }
}
