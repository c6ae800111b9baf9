// Stores each event of a Conclave cluster exactly once in the JetStream stream `conclave`: node feed.mjs [NATS_SERVER]
//
// The id of each message is the place of its event in the log: index and position. So after a crash, the program continues after the last
// stored message. It stores a message only if the stream still ends with the previous one (`lastSequence`). If another feeder has written to
// the stream, the program ends, and must be started again.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const STREAM = 'conclave';

// Returns the sequence number of the last message, and the place from which to continue.
async function findPlace(manager) {
  const { state } = await manager.streams.info(STREAM);
  if (state.last_seq === 0) return { sequence: 0, from: '1' };
  const last = await manager.streams.getMessage(STREAM, { seq: state.last_seq });
  if (!last) throw new Error('the last message was deleted from the stream, so the place to continue from is unknown');
  const [index, position] = last.header.get('Nats-Msg-Id').split(':').map(Number);
  return { sequence: state.last_seq, from: `${index}:${position + 1}` };
}

const connection = await connect({ servers: process.argv[2] ?? '127.0.0.1:4222' });
const manager = await jetstreamManager(connection);
await manager.streams.add({ name: STREAM, subjects: [`${STREAM}.>`] }); // has no effect if the stream exists
const queue = manager.jetstream();
const place = await findPlace(manager);
let { sequence } = place;

const watch = spawn('conclave', ['watch', '--json', '--from', place.from], { stdio: ['ignore', 'pipe', 'inherit'] });
const ended = once(watch, 'exit');
process.on('exit', () => watch.kill());
for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => process.exit(0));
for await (const line of createInterface({ input: watch.stdout })) {
  const event = JSON.parse(line);
  const stored = await queue.publish(`${STREAM}.${event.type}`, line, {
    msgID: `${event.index}:${event.position}`,
    expect: { lastSequence: sequence },
  });
  sequence = stored.seq;
}
const [status] = await ended;
process.exit(status ?? 1);
