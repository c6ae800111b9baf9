// How long the machine's processors stall, which distorts other measurements.
//
// One thread for each processor reads the clock in a loop. A gap of more than a millisecond means
// that the thread did not run. The first measurement is with an idle disk. During the second one,
// 4 KiB are repeatedly written and synced in TMPDIR. A host that limits the processor time of a
// virtual machine, including the work for its disk, stops all its processors at once. The kernel of
// the virtual machine does not count this as stolen time.
//
//   --seconds S  duration of a measurement (default 5)
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { printHead, printRow, sum } from '../lib/figures.mjs';
import { describeMachine, nowMs } from '../lib/machine.mjs';
import { temporaryDirectory } from '../lib/scope.mjs';

const PAUSE_MS = 1;

// Returns the pauses of this thread, each as [begin, end].
function watch(untilMs) {
  const pauses = [];
  let last = nowMs();
  while (last < untilMs) {
    const next = nowMs();
    if (next - last >= PAUSE_MS) pauses.push([last, next]);
    last = next;
  }
  return pauses;
}

async function writeUntil(untilMs) {
  const { O_CREAT, O_WRONLY, O_DSYNC } = fs.constants;
  const name = path.join(temporaryDirectory(), 'blocks');
  const file = await fs.promises.open(name, O_CREAT | O_WRONLY | O_DSYNC);
  const block = Buffer.alloc(4096, 1);
  let writes = 0;
  for (; nowMs() < untilMs; writes++) {
    await file.write(block, 0, block.length, (writes % 1024) * block.length);
  }
  await file.close();
  return writes;
}

async function measure(seconds, withDisk) {
  const untilMs = nowMs() + seconds * 1000;
  const start = () => new Worker(new URL(import.meta.url), { workerData: untilMs });
  const watched = os.cpus().map(async () => (await once(start(), 'message'))[0]);
  const writes = withDisk ? await writeUntil(untilMs) : 0;
  const [first, ...others] = await Promise.all(watched);
  const isShared = ([begin, end]) =>
    others.every((pauses) => pauses.some(([from, to]) => begin < to && from < end));
  const lengths = first.filter(isShared).map(([begin, end]) => end - begin);
  printRow(writes / seconds, lengths.length, sum(lengths) / seconds / 10, Math.max(0, ...lengths));
}

export default async function ({ seconds }) {
  console.log(describeMachine());
  printHead('synced writes a second', 'stalls of all processors', '% of the time', 'longest, ms');
  await measure(seconds, false);
  await measure(seconds, true);
}

if (!isMainThread) parentPort.postMessage(watch(workerData));
