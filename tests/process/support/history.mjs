// Fills a cluster with many items of each kind that the command line lists.
import { keyOf, seedOf } from '../../chaos/lib/rpc.mjs';
import { submitAll } from './chair.mjs';

const chunk = 1000; // below the limits of open polls and of coming meetings
const dayMs = 86_400_000;

export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));

// Submits the commands that each of `makers` returns for the numbers below `count`. A maker sees the effects of those before it. The numbers
// of one chunk can be decided in any order.
export async function submitEach(cluster, count, ...makers) {
  const leader = await cluster.leader();
  for (let from = 0; from < count; from += chunk) {
    for (const make of makers) {
      const commands = times(Math.min(chunk, count - from), (i) => make(from + i));
      const codes = await submitAll(cluster, leader, commands, { resends: true });
      if (codes.ok !== commands.length) throw new Error(`the cluster answered ${JSON.stringify(codes)} to ${commands[0].kind}`);
    }
  }
}

export const proposal = (id) => ({ kind: 'proposal.submit', body: { id, title: `The title of ${id}, of usual length`, body: 'A sentence.' } });

export const poll = (id, questions = 1) => ({ kind: 'poll.open', body: { id, title: `The title of ${id}, of usual length`, open_for_ms: dayMs,
  questions: times(questions, (i) => ({ id: `q${i}`, title: `Question ${i} of ${id}?`, policy: 'simple-majority' })) } });

// Adds `count` proposals, and closed polls with a decision each.
export function addDecided(cluster, count) {
  return submitEach(cluster, count, (i) => proposal(`P-${i}`), (i) => poll(`poll-${i}`), (i) => ({ kind: 'poll.close', body: { id: `poll-${i}` } }));
}

// Adds `count` tasks on proposals, cancelled meetings, and comments on the meeting `weekly`. Needs the proposals of addDecided.
export async function addWork(cluster, count) {
  const meeting = (id) => ({ kind: 'meeting.call', body: { id, title: `The meeting ${id}`, at: Date.now() + dayMs, for_ms: 3_600_000 } });
  await submitEach(cluster, count,
    (i) => ({ kind: 'task.add', body: { on: `proposal/P-${i}`, title: `Carry out P-${i}`, owner: 'chair', due: Date.now() + dayMs + i } }),
    (i) => meeting(`meeting-${i}`), (i) => ({ kind: 'meeting.cancel', body: { id: `meeting-${i}` } }));
  await submitEach(cluster, 1, () => meeting('weekly'));
  await submitEach(cluster, count, (i) => ({ kind: 'comment.add', body: { on: 'meeting/weekly', body: `Note ${i}. ${'It has some words. '.repeat(8)}` } }));
}

// Admits `count` members, who all vote in the poll `big`, with a rationale for each of its questions.
export async function addBallots(cluster, count, questions) {
  const keys = times(count, (i) => keyOf(seedOf(`member-${i}`)));
  const answers = times(questions, (i) => ({ q: `q${i}`, a: i % 3 === 0 ? 'no' : 'yes', why: 'A reason that takes half a line.' }));
  await submitEach(cluster, count, (i) => ({ kind: 'member.admit', body: { id: `member-${i}`, key: keys[i].publicKey } }));
  await submitEach(cluster, 1, () => poll('big', questions));
  await submitEach(cluster, count, (i) => ({ kind: 'ballot.cast', body: { poll: 'big', answers }, signer: { author: `member-${i}`, key: keys[i] } }));
}
