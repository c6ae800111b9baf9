// What the transparency log costs, and how long a receipt takes among millions of leaves.
//
//   ballots   a usual cluster and one of conclaved-without-record, in turn
//   receipts  inclusion proofs and receipts from a tree in LMDB, with 1 and 64 commands an entry
//
//   --rounds N           rounds (default 5)
//   --seconds N          duration of a measurement (default 4)
//   --connections N,...  clients (default 64,256)
//   --leaves N           size of the tree (default 10000000)
//
// conclaved-without-record hashes no leaves and signs no checkpoints. It is built only on request.
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../lib/cluster.mjs';
import { compareInTurn, sum } from '../lib/figures.mjs';
import { built, programsWith, succeed } from '../lib/programs.mjs';
import { scoped, temporaryDirectory } from '../lib/scope.mjs';

async function ballots({ rounds, seconds, connections }) {
  const measure = (cluster) => async () => {
    const figures = {};
    for (const run of await cluster.loads({ pids: cluster.pids(), connections, seconds })) {
      const us = (1e6 * sum(run.nodes.map((node) => node.cores))) / run.per_second;
      figures[`${run.connections} clients, ballots a second`] = run.per_second;
      figures[`${run.connections} clients, µs a ballot on all nodes`] = us;
    }
    return figures;
  };
  const programs = programsWith({ conclaved: 'conclaved-without-record' });
  await compareInTurn(rounds, {
    'with the log': measure(await startCluster()),
    without: measure(await startCluster({ programs })),
  });
}

async function receipts({ leaves }) {
  for (const commands of [1, 64]) {
    await scoped(() => {
      const directory = temporaryDirectory();
      fs.mkdirSync(path.join(directory, 'state'));
      return succeed(built('conclave-receipt-cost'), [directory, leaves, commands], { echo: true });
    });
  }
}

export default async function (options) {
  for (const part of options.parts) await scoped(() => ({ ballots, receipts })[part](options));
}
