// Every page, command, start, backup and restore in a hive's first year, and in its tenth.
//
// A hive of 100 lives under the template `team` on one node, whose clock is set forward day by day.
// In a week it has 15 proposals, of which 10 reach a vote with reasons, two straw polls, four
// meetings, three of them with minutes and tasks, and seven backups. Every four weeks a member joins
// and another leaves. A year has two amendments, and two votes on experts. That makes 74,000 commands
// and 150 MB a year. Filling is fastest if TMPDIR is in memory.
//
// Processor time is that of all our programs together, without the browser. kB is what a command
// prints or a page asks for. $DONE is a proposal of four weeks ago, and $OLD one of the second week.
// It installs the npm packages of tests/process/second-client and tests/web.
//
//   --data DIR     keep the filled hives there, or use those that are there, with their ports
//   --years N,...  the ages to compare (default 1,10)
//   --rounds N     runs of each quick row, from 1 to 7 (default 3)
//   backups        the nightly backup
//   pages          each page in Chromium, and the calendar's feed
//   services       the start of gateway, mailer, notify and agent
//   tools          the tools of `conclave mcp`
//   commands       the commands that read, and the usual ones that write
//   whole          what reads the whole log: checks, exports, a full backup and a restore
//   rare           the other commands of members, once each; some need an amendment first
//   tokens         the tokens with which hosts join
//   trustees       the starts of a trustee, a sealed poll and a secret one
//   nodes          the commands of operators, and the start of a second node
//   rehearsal      the rehearsal of a restore
import { printHead, printRow } from '../lib/figures.mjs';
import { processorMs } from '../lib/machine.mjs';
import { scoped, temporaryDirectory } from '../lib/scope.mjs';
import { commands } from './years/commands.mjs';
import { fill, isFilled, revive } from './years/fill.mjs';
import { pages, services, tools } from './years/fronts.mjs';
import { DAY_MS } from './years/hive.mjs';
import { Meter } from './years/meter.mjs';
import { rare } from './years/rare.mjs';
import { nodes, rehearsal, tokens, trustees } from './years/servers.mjs';
import { printReasons, requireAllCommands } from './years/untimed.mjs';

async function findExamples(hive) {
  const [OLD, DONE, VOTING] = [7, hive.day - 28, hive.day - 7].map((day) => `P-${day}-0`);
  const questionOf = async (id) =>
    (await hive.ask('poll.get', { id: `${id}-vote` })).questions[0].question;
  const { items, index } = await hive.ask('ballot.list', { poll: `${DONE}-vote` });
  return {
    ...{ OLD, DONE, VOTING, INDEX: index - 10, VOTER: items[10].member },
    WEEK_AGO: new Date(hive.now - 7 * DAY_MS).toISOString().replace(/\.\d+/, ''),
    QUESTION: await questionOf(VOTING),
    DONE_QUESTION: await questionOf(DONE),
    DECISION: `${DONE}-vote/${await questionOf(DONE)}`,
    OLD_DECISION: `${OLD}-vote/${await questionOf(OLD)}`,
  };
}

async function startNode(meter, name, ...how) {
  const { hive } = meter;
  const start = async () => {
    await hive.start(...how);
    return { clientMs: processorMs(hive.node.child.pid) };
  };
  meter.nodePid = 0;
  await meter.measure(name, start, 1);
  meter.nodePid = hive.node.child.pid;
}

// A rejection can end a poll that the log entry does not name, which the backup must then find.
async function backups(meter) {
  const { hive } = meter;
  await hive.submit('leader', 'proposal.reject', { id: `P-${hive.day - 6}-0`, reason: 'No' });
  await meter.command('backup save --incremental nightly --fast', { rounds: 1 });
}

async function whole(meter) {
  const { hive } = meter;
  const once = (line, name) => meter.command(line, { rounds: 1, name });
  for (const line of [
    'decision check $DONE',
    'backup verify nightly --cache home',
    'decision export records',
  ]) {
    await once(line);
    await once(line, `\`${line}\` again`);
  }
  await once('text find nowhere');
  await once('backup inspect nightly');
  await once('backup save full.backup --fast');
  await once(`restore nightly --out restored ${hive.nodeOptions.join(' ')}`, '`restore nightly`');
  await hive.stop();
  const files = { bootstrap: hive.file('restored/genesis'), restore: hive.file('nightly') };
  await startNode(meter, 'start of the restored node', 'restored', files);
}

// Each series of parts gets a new copy of the hive, because it changes the rules or the nodes.
const SERIES = [
  [backups, pages, services, tools, commands, whole],
  [rare, tokens],
  [trustees],
  [rehearsal, nodes],
];

async function measureSeries(hive, series, rounds) {
  const meter = new Meter(hive, rounds);
  await startNode(meter, 'start of the node');
  hive.examples = await findExamples(hive);
  for (const part of series) await scoped(() => part(meter));
  return meter.rows;
}

async function measureAge(data, years, { rounds, parts }) {
  const rows = [];
  for (const series of SERIES) {
    const chosen = series.filter(({ name }) => parts.includes(name));
    if (chosen.length === 0) continue;
    rows.push(
      ...(await scoped(async () => measureSeries(await revive(data, years), chosen, rounds))),
    );
  }
  return new Map(rows);
}

export default async function ({ data = temporaryDirectory(), years: ages, ...options }) {
  if (!ages.every((years) => isFilled(data, years))) await scoped(() => fill(data, ages));
  const results = [];
  for (const years of ages) results.push(await measureAge(data, years, options));
  const heads = (unit) => ages.map((years) => `${unit}, year ${years}`);
  printHead('what', ...heads('processor ms'), 'ratio', ...heads('ms'), ...heads('kB'));
  for (const name of results[0].keys()) {
    const cells = (key) => results.map((rows) => rows.get(name)[key]);
    const used = cells('processorMs');
    printRow(name, ...used, used.at(-1) / used[0], ...cells('ms'), ...cells('kB'));
  }
  printReasons();
  const hasAllParts = SERIES.flat().every(({ name }) => options.parts.includes(name));
  if (hasAllParts) await requireAllCommands([...results[0].keys()]);
}
