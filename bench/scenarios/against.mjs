// This version against another one, in turn, under the loads of `throughput`.
//
// Each measurement has a new cluster. `--programs DIR` is required, and names the other version.
// tests/process/support/release builds the last release. The parts are those of `throughput`:
//
//   ballots    at the leader
//   failover   kill -9 of the leader
//   followers  on request
//   pipeline   on request
//   questions  on request
//   reads      on request
//   gateway    on request
//
//   --rounds N     how often each version is measured (default 5)
//   --seconds N    duration of a measurement (default 4)
//   --failovers N  kills of the leader in each round (default 10)
//   --voters N     members that vote (default 10000)
//   --tls          nodes, gateway and clients use TLS
//   --out DIR      keeps the results there, in new-ROUND and other-ROUND
import path from 'node:path';
import { binaryDirectory } from '../../tests/process/support/cluster.mjs';
import { compareInTurn, median } from '../lib/figures.mjs';
import { UsageError } from '../lib/options.mjs';
import { built } from '../lib/programs.mjs';
import { scoped } from '../lib/scope.mjs';
import { measureParts } from './throughput.mjs';

function figuresOf({ runs, gapsUs }) {
  const figures = {};
  for (const [name, list] of Object.entries(runs)) {
    for (const run of list) {
      figures[`${name}, ${run.connections} clients, a second`] = run.per_second;
      figures[`${name}, ${run.connections} clients, p99 ms`] = run.p99_us / 1000;
    }
  }
  if (gapsUs) {
    figures['failover, median ms'] = median(gapsUs) / 1000;
    figures['failover, worst ms'] = Math.max(...gapsUs) / 1000;
  }
  return figures;
}

export default async function (options) {
  if (options.programs === binaryDirectory)
    throw new UsageError('--programs names no other version');
  built('conclaved', options.programs);
  const version = (name, programs) => async (round) => {
    const out = options.out && path.join(options.out, `${name}-${round}`);
    return figuresOf(await scoped(() => measureParts({ ...options, repeat: 1, programs, out })));
  };
  await compareInTurn(options.rounds, {
    new: version('new', binaryDirectory),
    other: version('other', options.programs),
  });
}
