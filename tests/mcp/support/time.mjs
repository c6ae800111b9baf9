import { until } from '../../process/support/cluster.mjs';
import { ask } from '../../process/support/node.mjs';

// Sets the clock, and waits until every node goes by it.
export async function setTime(cluster, clock, offsetMs) {
  const reachedMs = Date.now() + offsetMs;
  clock.set(offsetMs);
  await allNodesReach(cluster, reachedMs);
}

// A node believes a jump only when it has heard the others' clocks, so one can list a meeting that
// has not begun for the leader.
export async function allNodesReach(cluster, reachedMs) {
  for (const endpoint of cluster.endpoints().split(',')) {
    await until(`${endpoint} has the new time`, async () => {
      const { result } = await ask(Number(endpoint.split(':')[1]), 'hello', {});
      return (result.clock ?? result.time) >= reachedMs;
    });
  }
}
