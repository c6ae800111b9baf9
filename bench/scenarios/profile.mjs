// Where the processors' time goes under load, sampled by perf.
//
// Runs three nodes with TLS. It needs the right to sample the whole machine.
//
//   --connections N  connections of the load (default 4)
//   --pipeline N     pending requests on each (default 250)
//   --questions N    questions of each ballot (default 1)
//   --mode ballots|reads|mixed           the requests (default ballots)
//   --ballot-checks every_node|receiver  the nodes that check a ballot (default every_node)
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../lib/cluster.mjs';
import { printHead, printRow } from '../lib/figures.mjs';
import { installed, succeed } from '../lib/programs.mjs';

const PROGRAMS = { 'conclave-bench': 'load generator', swapper: 'idle' };
const SHOWN_PERCENT = 0.5;

// Reads a line of `perf script`: COMMAND SECONDS: ADDRESS (LIBRARY)
function sampleOf(line) {
  const [, program, seconds, file] = /^\s*(.*?)\s+([\d.]+):\s+\w+ \((.*)\)/.exec(line) ?? [];
  const library = file?.replace(/.*\/|[[\]]|\.so.*|\.kallsyms/g, '');
  const place = program === 'conclaved' ? `nodes: ${library}` : PROGRAMS[program];
  return { seconds: Number(seconds), place: place ?? 'other programs' };
}

export default async function ({ connections, pipeline, questions, mode, ballotChecks }) {
  const perf = installed('perf', 'linux-perf');
  const cluster = await startCluster({ tls: true, ballotChecks });
  const [data, text] = ['samples', 'lines'].map((name) => path.join(cluster.directory, name));
  const under = [perf, 'record', '--quiet', '--all-cpus', '--freq', '2000', '--output', data, '--'];
  const values = { connections, pipeline, questions, mode, warm: 1, seconds: 4 };
  await cluster.generate(values, { under, echo: true });
  await succeed('sh', [
    '-c',
    'exec "$0" script -i "$1" -F comm,time,ip,dso >"$2"',
    perf,
    data,
    text,
  ]);

  // The generator signs its ballots first. The load covers the 3 s before the last half second.
  const all = fs.readFileSync(text, 'utf8').trim().split('\n').map(sampleOf);
  const end = all.at(-1).seconds - 0.5;
  const samples = all.filter(({ seconds }) => seconds >= end - 3 && seconds < end);
  const percents = {};
  for (const { place } of samples) percents[place] = (percents[place] ?? 0) + 100 / samples.length;
  printHead('place', '%');
  for (const [place, percent] of Object.entries(percents).sort((a, b) => b[1] - a[1])) {
    if (percent >= SHOWN_PERCENT) printRow(place, percent);
  }
}
