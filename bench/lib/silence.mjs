// Measures how long nodes are silent. A separate thread asks every node for its status again and again, so that the work of the main thread
// does not count as waiting.
import { setTimeout as pause } from 'node:timers/promises';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { connect } from '../../tests/process/support/chair.mjs';
import { threadMs } from './machine.mjs';
import { scope } from './scope.mjs';

const PAUSE_MS = 2; // between two requests to a node; a silence can be longer than measured by this much

// Asks the nodes until the thread is ended. Answers each message with the worst times since the one before, after every node has
// answered a further request. So a silence that is still going on is included.
async function probe(nodes) {
  let worst = { silentMs: 0, busyMs: 0 };
  const ask = async ({ pid, connection }) => {
    const [askedMs, usedMs] = [performance.now(), threadMs(pid)];
    await connection.call('status', {}, 600_000);
    worst.silentMs = Math.max(worst.silentMs, performance.now() - askedMs);
    worst.busyMs = Math.max(worst.busyMs, threadMs(pid) - usedMs);
  };
  const connected = nodes.map(({ pid, endpoint }) => ({ pid, connection: connect({ endpoint: () => endpoint }) }));
  parentPort.on('message', async () => {
    await Promise.all(connected.map(ask));
    parentPort.postMessage(worst);
    worst = { silentMs: 0, busyMs: 0 };
  });
  await Promise.all(connected.map(async (node) => {
    for (;;) {
      await ask(node);
      await pause(PAUSE_MS);
    }
  }));
}

export class Silence {
  constructor(cluster) {
    this.cluster = cluster;
    const nodes = Array.from({ length: cluster.nodes }, (_, i) => ({ pid: cluster.pid(i + 1), endpoint: cluster.endpoint(i + 1) }));
    this.worker = new Worker(new URL(import.meta.url), { workerData: nodes });
    scope.after(() => this.worker.terminate());
  }

  worst() {
    return new Promise((resolve, reject) => {
      this.worker.once('error', reject).once('message', (worst) => {
        this.worker.off('error', reject);
        resolve(worst);
      }).postMessage('');
    });
  }

  async term() {
    return Math.max(...(await this.cluster.status()).nodes.map(({ status }) => Number(status?.term ?? 0)));
  }

  // Runs the async function `act`, and returns:
  //   silentMs   the longest time that a node took to answer
  //   busyMs     the most processor time that a node's event loop used while a request waited; other programs hardly change it
  //   elections, tookMs, and the `result` of `act`
  async during(act) {
    const before = await this.term();
    await this.worst();
    const begunMs = performance.now();
    const result = await act();
    const tookMs = performance.now() - begunMs;
    return { ...await this.worst(), elections: await this.term() - before, tookMs, result };
  }
}

if (!isMainThread) await probe(workerData);
