// Holds the secret polls of `bench/run waits`.
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../../lib/cluster.mjs';

const CONNECTIONS = 8;
const ELECTION = { voters: 400, seconds: 180, question: { options: 10, seats: 3 } };

export const POLLS = {
  poll: { voters: 2000, seconds: 40 },
  burst: { voters: 2000 },
  election: { ...ELECTION, policy: { method: 'approval', most: 3, pass: [1, 2, '>'] } },
  stv: { ...ELECTION, policy: { method: 'stv', tie: 'listed' } },
};

// Returns the cluster, the poll's id, and the times `cast.us` and `decide.us` (bench/load/hidden.h).
export async function holdPoll({ voters, seconds, question, policy }, programs, divide) {
  const cluster = await startCluster({ trustees: true, programs });
  if (policy) {
    const file = path.join(cluster.directory, 'policy.json');
    fs.writeFileSync(file, JSON.stringify(policy));
    await cluster.json(['policy', 'put', 'election', file]);
  }
  const figures = await cluster.generate({
    hidden: 'secret',
    voters: Math.max(4, Math.ceil(voters / divide)) - 1, // the chair votes too
    'cast-seconds': seconds && Math.ceil(seconds / divide),
    policy: policy && 'election',
    target: 'all',
    connections: CONNECTIONS,
    ...question,
  });
  return { cluster, ...JSON.parse(figures) };
}
