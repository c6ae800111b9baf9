// What a ranking costs, and the closing of a large poll while others vote, for each method.
//
//   ballots  ballots that rank 10 options, and ballots with yes or no, in turn
//   yesno    closes a poll with yes or no
//   ranked   closes a ranked poll with 10 options
//   stv      closes a poll with 20 options and 5 seats
//
//   --rounds N    rounds of the part ballots (default 5)
//   --seconds N   duration of their measurements (default 4)
//   --voters N    voters of a closed poll; the default is the most for stv (default 99999)
//   --closings N  polls that each part closes (default 1)
//   --tls         nodes and clients use TLS
//
// A poll in which everybody has voted is closed, and then one without ballots. Meanwhile 64 clients
// cast 1,000 ballots a second in another poll. The longest time in which none of them gets an answer
// shows how long the nodes were busy.
import { pause, startCluster } from '../lib/cluster.mjs';
import { compareInTurn, printHead, printRow, repeat } from '../lib/figures.mjs';

const BESIDE = { voters: 1000, connections: 64, rate: 1000 };
const QUESTIONS = {
  yesno: {},
  ranked: { options: 10 },
  stv: { options: 20, policy: 'seats', seats: 5 },
};

function compareBallots(cluster, { rounds, seconds }) {
  const measure = (question) => async () => {
    const run = await cluster.load({ connections: 4, pipeline: 64, seconds, ...question });
    return { 'ballots a second': run.per_second };
  };
  return compareInTurn(rounds, { ranking: measure(QUESTIONS.ranked), 'yes or no': measure({}) });
}

// Returns the cells of a row.
async function measureClosing(cluster, question, { voters, seconds }) {
  await cluster.fill(voters, { voters, ...question });
  const { items } = await cluster.json(['poll', 'list', '--state', 'open']);
  const full = items.at(-1).id;
  const empty = `empty-${Date.now()}`;
  const terms = ['--title', 'Empty', '--question', 'q,title=Is it?', '--for', '1h'];
  await cluster.json(['poll', 'open', empty, ...terms]);
  const quiet = await cluster.load({ ...BESIDE, seconds });

  const closeMs = async (poll) => (await cluster.timed(['poll', 'close', poll, '--yes'])).ms;
  async function closeBoth() {
    await pause(5000); // the other ballots are signed in the first second or two
    return [await closeMs(full), await closeMs(empty)];
  }
  const before = cluster.elections();
  const [run, closedMs] = await Promise.all([cluster.load({ ...BESIDE, seconds: 8 }), closeBoth()]);
  const othersMs = [run.longest_gap_us, run.p99_us, quiet.p99_us].map((us) => us / 1000);
  return [...closedMs, ...othersMs, cluster.elections() - before];
}

export default async function (options) {
  const cluster = await startCluster({ tls: options.tls });
  if (options.parts.includes('ballots')) await compareBallots(cluster, options);
  const methods = options.parts.filter((part) => part in QUESTIONS);
  if (methods.length === 0) return;
  const others = ['no answer for others, ms', 'their p99, ms', 'without a closing'];
  printHead(`${options.voters} voters`, 'closed, ms', 'an empty poll, ms', ...others, 'elections');
  for (const method of methods) {
    await repeat(options.closings, async () =>
      printRow(method, ...(await measureClosing(cluster, QUESTIONS[method], options))),
    );
  }
}
