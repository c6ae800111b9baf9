// How long nodes are silent while hundreds of polls open, or a thousand end at once.
//
// Prints for each burst the longest time that any node took to answer `status`, which is asked every
// 2 ms, and the number of elections. It installs the npm packages of tests/process/second-client.
//
//   --members N  voters (default 50000)
//   --open-s N   time from the opening of the first poll to the end of all polls (default 60)
import { submitAll } from '../../tests/process/support/chair.mjs';
import { pause, startCluster, until } from '../lib/cluster.mjs';
import { printHead, printRow, times } from '../lib/figures.mjs';
import { describeMachine } from '../lib/machine.mjs';
import { Silence } from '../lib/silence.mjs';

// Returns a policy with a class of its own, which gives its polls a roll of their own.
function ownPolicy(i) {
  const shares = { reject: [1, 1], revise: [1, 1], share_of: 'roll' };
  const veto = { class: `class-${i}`, trigger: 'explicit', ...shares, justification: 1 };
  const policy = { method: 'yesno', pass: [1, 2, '>'], veto };
  return { kind: 'policy.put', body: { id: `own-${i}`, policy } };
}

function newWeight(i) {
  return { kind: 'member.update', body: { id: `voter-${String(i).padStart(7, '0')}`, weight: 2 } };
}

export default async function ({ members, openS }) {
  const cluster = await startCluster();
  await cluster.load({ voters: members, seconds: 1, warm: 0 }); // admits the voters
  const silence = new Silence(cluster);
  const submit = async (count, make) =>
    submitAll(cluster, await cluster.leader(), times(count, make));
  await submit(250, ownPolicy);

  const closesAtMs = Date.now() + openS * 1000;
  function poll(id, policy = 'simple-majority') {
    const questions = [{ id: 'q', title: 'Q', policy }];
    return { kind: 'poll.open', body: { id, title: id, closes_at: closesAtMs, questions } };
  }
  async function burst(what, act) {
    const { silentMs, elections, tookMs, result = {} } = await silence.during(act);
    printRow(what, silentMs, elections, tookMs / 1000, JSON.stringify(result));
  }

  console.log(`${members} members, ${describeMachine()}`);
  printHead('burst', 'silent, ms', 'elections', 'took, s', 'answers');
  await burst('250 polls opened, one electorate', () => submit(250, (i) => poll(`a${i}`)));
  await burst('250 polls opened, a roll each', () => submit(250, (i) => poll(`b${i}`, `own-${i}`)));
  await submit(500, (i) => poll(`c${i}`));
  await burst('1,000 members changed', () => submit(1000, newWeight));
  await burst('1,000 polls end', async () => {
    await pause(Math.max(0, closesAtMs - Date.now()));
    const lastPoll = () => cluster.json(['poll', 'show', 'c499']);
    await until('all are closed', async () => (await lastPoll()).state === 'closed');
  });
}
