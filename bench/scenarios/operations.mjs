// Every maintenance operation, while members vote. Fails if a ballot is lost or counted twice.
//
// Each operation has a new cluster of three nodes. The ballots are an open loop, and their latency
// counts from when they were due. Afterwards every acknowledged ballot must be in the exported log,
// and the tallies of all nodes must equal a recount of the log. No ballot may be refused.
// It installs the npm packages of tests/process/second-client.
//
//   nothing          nothing (10 s)
//   add              add a voter
//   promote          promote a standby
//   demote           demote a voter
//   remove           remove the leader
//   replace          replace a dead node
//   transfer         transfer leadership
//   auto_replace     auto-replace after 10 s: the leader dies, and a standby replaces it
//   grow_and_shrink  grow from 3 to 5, shrink to 3 others
//   kill             kill -9 of the leader, until another one leads
//   rolling_restart  rolling restart of all three
//   rolling_upgrade  rolling upgrade from the last release, until the cluster has raised its version
//   catch_up         a new node catches up with a log of 24 MB
//   disk_full        the disk of a follower is full, and then has space again
//   repair           a damaged log entry is restored from another node
//   log_lost         a node that lost its log returns with a new one
//   scrub            a whole scrub of a node with 24 MB
//   archive          a follower is stopped, archives old entries of 24 MB, and is started
//   backup           backup save, 24 MB
//   restore          restore drill: a backup of 24 MB becomes a second cluster
//
//   --rate N     ballots a second (default 200)
//   --voters N   members that vote, each with a connection (default 100)
//   --seconds N  voting time before and after the operation (default 5)
//   --quick      only transfer and kill, with one second before and after
//   --out FILE   also writes the table to this file
import fs from 'node:fs';
import { pause, startCluster } from '../lib/cluster.mjs';
import { head, row } from '../lib/figures.mjs';
import { describeMachine, nowMs } from '../lib/machine.mjs';
import { scoped } from '../lib/scope.mjs';
import { Load } from './operations/load.mjs';
import { Site, operations } from './operations/rows.mjs';

const WARM_MS = 1000;

async function measure(cluster, { prepare, run, finish }, { voters, rate, seconds }) {
  const load = new Load({ cluster, endpoints: cluster.endpoints().split(','), voters, rate });
  const site = new Site(cluster, load);
  const prepared = await prepare?.(site);
  await load.prepare();
  await load.start();
  await pause(WARM_MS + seconds * 1000);
  const fromMs = nowMs();
  await run(site, prepared);
  const toMs = nowMs();
  await pause(seconds * 1000);
  await load.stop();
  const before = load.latencies(load.startedMs + WARM_MS, fromMs);
  const during = load.latencies(fromMs, toMs);
  const after = load.latencies(toMs, Infinity);
  await finish?.(site, prepared);
  const { acknowledged, lost, doubled, unanswered, refused } = await load.verify(
    await site.drill.ok('export'),
  );
  const latencies = [before.p99, during.p99, after.p99, during.worst];
  const faults = `${lost} lost, ${doubled} doubled, ${unanswered} unanswered, ${refused.length} refused`;
  return {
    cells: [(toMs - fromMs) / 1000, acknowledged, lost, doubled, ...latencies],
    fault: lost + doubled + unanswered + refused.length > 0 && `${faults} ${refused[0] ?? ''}`,
  };
}

async function measureOnNewCluster(operation, options) {
  const cluster = await startCluster({ programs: operation.programs?.() });
  return measure(cluster, operation, options).catch((error) => ({
    fault: `${error.stack}\n${cluster.logTails()}`, // the logs are deleted with the cluster
  }));
}

export default async function (options) {
  if (options.quick) Object.assign(options, { parts: ['transfer', 'kill'], seconds: 1 });
  const lines = [];
  function print(line) {
    lines.push(line);
    console.log(line);
  }
  let status = 0;
  const latencies = ['p99 before, ms', 'during', 'after', 'longest wait during, ms'];
  print(head('operation', 'seconds', 'acknowledged', 'lost', 'doubled', ...latencies));
  for (const name of options.parts) {
    const { cells, fault } = await scoped(() => measureOnNewCluster(operations[name], options));
    if (cells) print(row(options.titles[name], ...cells));
    if (!fault) continue;
    console.error(`bench/run: ${name}: ${fault}`);
    status = 1;
  }
  print(`\n${options.voters} voters, ${options.rate} ballots a second, ${describeMachine()}`);
  if (options.out) fs.writeFileSync(options.out, `${lines.join('\n')}\n`);
  return status;
}
