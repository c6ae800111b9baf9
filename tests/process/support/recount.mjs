// An independent count: reads an exported log, decodes the commands, and counts the accepted
// ballots. It shares no code with the cluster. The envelope's format is from docs/reference/PROTOCOL.md, and
// npm's @msgpack/msgpack decodes it.
import { createRequire } from 'node:module';
import path from 'node:path';
import { sourceDirectory } from './cluster.mjs';

const clientDirectory = path.join(sourceDirectory, 'tests/process/second-client');
const { decode } = createRequire(path.join(clientDirectory, 'package.json'))('@msgpack/msgpack');

// Returns the commands of an export in log order. Each line is an entry in JSON, and "commands" has
// each command as base64url with its result code.
export function commandsOf(exported) {
  const commands = [];
  for (const line of exported.split('\n')) {
    if (line === '') continue;
    const entry = JSON.parse(line);
    if (!Array.isArray(entry.commands)) continue; // lines of decisions, and the last line
    for (const [position, command] of entry.commands.entries()) {
      const [envelope, signature] = decode(Buffer.from(command.command, 'base64url'));
      const [version, cluster, author, nonce, notAfter, kind, body] = decode(envelope);
      commands.push({
        index: Number(entry.index), position, code: command.code, envelope, signature, version, cluster, author,
        nonce: Buffer.from(nonce).toString('hex'), notAfter, kind, body,
      });
    }
  }
  return commands;
}

// Returns the index of the last entry whose leaves are all among the first `size` leaves of the log
// (docs/reference/RECORD.md, "Leaves").
export function lastEntryWithin(exported, size) {
  let leaves = 0;
  let index = 0;
  for (const line of exported.split('\n').filter((text) => text.startsWith('{"schema":"conclave.entry.v1"'))) {
    const { index: place, closes, commands, notices = [] } = JSON.parse(line);
    const count = (closes.length > 0) + (notices.length > 0) + commands.length;
    leaves += count;
    if (leaves > size) break;
    if (count > 0) index = Number(place);
  }
  return index;
}

// Removes copies. A command that was sent again, for instance after a change of the leader, may be
// in the log twice. Only the first occurrence had an effect.
export function withoutCopies(commands) {
  const settled = new Set();
  return commands.filter(({ author, nonce, code }) => {
    const identity = `${author}:${nonce}:${code}`;
    const usesNonce = code === 'ok' || code === 'set_aside';
    const copy = usesNonce && settled.has(identity);
    if (usesNonce) settled.add(identity);
    return !copy;
  });
}

// Counts a yesno question of a poll in which all members have the weight 1 and may replace their
// ballots. Returns {yes, no, abstain, ballots: Map member -> answer, accepted: Map member ->
// times}.
export function recountYesNo(commands, poll, question) {
  const ballots = new Map();
  const accepted = new Map();
  for (const command of withoutCopies(commands)) {
    if (command.kind !== 'ballot.cast' || command.code !== 'ok' || command.body.poll !== poll) continue;
    const answer = command.body.answers.find((entry) => entry.q === question);
    ballots.set(command.author, answer?.a);
    accepted.set(command.author, (accepted.get(command.author) ?? 0) + 1);
  }
  const count = (choice) => [...ballots.values()].filter((answer) => answer === choice).length;
  return { yes: count('yes'), no: count('no'), abstain: count('abstain'), ballots, accepted };
}
