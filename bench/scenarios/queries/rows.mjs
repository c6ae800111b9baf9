// The rows of `bench/run queries`, and how they are measured. Each row is [area, operation, measure]. `measure(hive)` returns {ms, note}.
import path from 'node:path';
import { run } from '../../../tests/process/support/cluster.mjs';
import { prose, times } from '../../../tests/process/support/prose.mjs';
import { launch, signIn } from '../../../tests/web/support/browser.mjs';
import { Traffic } from '../../../tests/web/support/traffic.mjs';
import { median, repeat } from '../../lib/figures.mjs';
import { processorMs, threadMs } from '../../lib/machine.mjs';
import { DAY_MS, proposal } from './data.mjs';

const SAMPLES = 5;
const REQUESTS = 10; // to the node, in one sample
const MAX_LOG_INDEX = 2n ** 63n - 1n;

// --- Processor time ---

// Returns the time of the node's event loop, which answers queries and applies commands.
const nodeMs = ({ nodePid }) => threadMs(nodePid);

const gatewayMs = ({ gatewayPid }) => processorMs(gatewayPid);

const typicalSample = async (sample) => median(await repeat(SAMPLES, (number) => sample(number - 1)), ({ ms }) => ms);

// --- Requests to the node ---

// Measures a request. `prepare` returns what the requests need, such as things to change. `send` gets it, and the number of the request.
const request = (send, prepare = () => null) => async (hive) => {
  const prepared = await prepare(hive);
  return typicalSample(async (sample) => {
    const begunMs = nodeMs(hive);
    for (let i = 0; i < REQUESTS; i++) await send(hive, sample * REQUESTS + i, prepared);
    return { ms: (nodeMs(hive) - begunMs) / REQUESTS };
  });
};

const query = (method, params) => request((hive) => hive.ask(method, typeof params === 'function' ? params(hive) : params));

// --- Commands of the command line ---

const command = (...args) => (hive) => typicalSample(async () => {
  const begunMs = nodeMs(hive);
  const result = await run('bash', ['-c', 'TIMEFORMAT="%U %S"; time /usr/bin/time -f %M "$@" >/dev/null', 'bash', path.join(hive.programs, 'conclave'), ...args],
    { environment: hive.commandEnvironment });
  if (result.status !== 0) throw new Error(`conclave ${args.join(' ')}: ${result.error}`);
  const [kilobytes, userSeconds, systemSeconds] = result.error.trim().split(/\s+/).slice(-3).map(Number);
  return { ms: nodeMs(hive) - begunMs + 1000 * (userSeconds + systemSeconds), note: `${(kilobytes / 1024).toFixed(0)} MB` };
});

// --- Pages ---

// Opens a tab in which the chair is signed in.
export async function openTab(scope, hive) {
  hive.browser ??= await launch(scope);
  const tab = await (await hive.browser.createBrowserContext()).newPage();
  await signIn(tab, hive.site, hive.chairKey);
  await tab.goto('about:blank');
  hive.traffic = await Traffic.of(tab);
}

// Returns the addresses that a page requests from the HTTP API, except the stream of events, and the member's troubles, which need a proof.
async function requestsOf({ traffic, site }, address) {
  await traffic.visit(site + address);
  const { urls } = traffic.take();
  await traffic.page.goto('about:blank');
  return urls.filter((url) => !url.includes('/troubles?'));
}

// Measures the requests of a page. The log entry before them, and the header, keep the gateway from answering from its cache.
const page = (address) => async (hive) => {
  const urls = await requestsOf(hive, typeof address === 'function' ? address(hive) : address);
  return typicalSample(async () => {
    await hive.touch();
    const begunMs = nodeMs(hive) + gatewayMs(hive);
    let bytes = 0;
    for (const url of urls) {
      const answer = await fetch(url, { headers: { 'Conclave-Index': String(MAX_LOG_INDEX) } });
      if (!answer.ok && answer.status !== 404) throw new Error(`${url}: status ${answer.status}: ${await answer.text()}`); // 404: no ballot of a member
      bytes += (await answer.arrayBuffer()).byteLength;
    }
    return { ms: nodeMs(hive) + gatewayMs(hive) - begunMs, note: `${(bytes / 1000).toFixed(0)} kB` };
  });
};

// --- The rows ---

const on = 'proposal/talk';

// Rows that only read.
export const READS = [
  ['comments', 'first page of the long thread', query('comment.list', { on })],
  ['comments', 'its last page', query('comment.list', { on, last: 100 })],
  ['comments', 'its first 10 open questions', query('comment.list', { on, open: true, limit: 10 })],
  ['tracks', 'show a proposal', query('proposal.get', { id: 'talk' })],
  ['tracks', 'first 10 proposals that are underway', query('proposal.list', { underway: true, limit: 10 })],
  ['tasks', 'first 10 unfinished tasks', query('task.list', { unfinished: true, limit: 10 })],
  ['tasks', 'overdue tasks †', query('task.list', (hive) => ({ due_before: hive.now(), limit: 1000 }))],
  ['tasks', 'overdue decisions †', query('decision.overdue', {})],
  ['todo', 'of a member †', query('todo', { member: 'member-7' })],
  ['todo', 'of the chair †', query('todo', { member: 'chair' })],
  ['todo', '`conclave todo` †', command('todo')],
  ['reports', '`conclave report --period day` †', command('report', '--period', 'day')],
  ['reports', '`conclave report --period quarter` †', command('report', '--period', 'quarter')],
  ['reports', '`conclave report` of the first day †', (hive) => command('report', '--period', hive.firstDay)(hive)],
  ['meetings', '`conclave meeting agenda` †', command('meeting', 'agenda')],
  ['meetings', '`conclave calendar` †', command('calendar')],
  ['pages', 'home †', page('/')],
  ['pages', 'polls †', page('/polls')],
  ['pages', 'a poll with many ballots', page((hive) => `/polls/${hive.largePoll}`)],
  ['pages', 'proposals †', page('/proposals')],
  ['pages', 'the proposal with the long thread †', page('/proposals/talk')],
  ['pages', 'decisions', page('/decisions')],
  ['pages', 'tasks', page('/tasks')],
  ['pages', 'members', page('/people')],
  ['pages', 'a member', page('/members/member-7')],
  ['pages', 'for chairs †', page('/new')],
  ['pages', 'open a poll †', page('/chair/open-poll')],
  ['pages', 'make a proposal', page('/submit')],
  ['pages', 'calendar †', page('/calendar')],
  ['pages', 'report of the week †', page('/reports')],
];

// Returns a function that submits proposals on the track charter, whose first step needs the chair's review. It returns their ids.
const proposals = (prefix) => async (hive) => {
  const ids = times(SAMPLES * REQUESTS, (i) => `${prefix}-${i}`);
  await hive.submitAll('proposal.submit', ids.map((id, i) => ['member-1', { ...proposal(id, i), track: 'charter' }]));
  return ids;
};

const task = (hive, i) => ({ on, title: prose(i, 5), owner: 'member-7', due: hive.now() + DAY_MS });
const tasks = (hive) => hive.submitAll('task.add', times(SAMPLES * REQUESTS, (i) => ['chair', task(hive, i)]));

// Rows that add data. They are measured last.
export const WRITES = [
  ['comments', 'add one to the long thread', request((hive, i) => hive.submit('member-1', 'comment.add', { on, body: prose(i, 40) }))],
  ['tracks', 'submit a proposal', request((hive, i) => hive.submit('member-1', 'proposal.submit', proposal(`new-${i}`, i)))],
  ['tracks', 'review it, which begins the next step', request((hive, i, ids) => hive.submit('chair', 'proposal.review', { id: ids[i], verdict: 'approve' }), proposals('reviewed'))],
  ['tracks', 'move it to its vote, which opens a poll', request((hive, i, ids) => hive.submit('chair', 'proposal.move', { id: ids[i], to: 'vote', why: 'Agreed' }), proposals('moved'))],
  ['tasks', 'add one', request((hive, i) => hive.submit('chair', 'task.add', task(hive, i)))],
  ['tasks', 'finish one', request((hive, i, added) => hive.submit('member-7', 'task.update', { task: added[i].task, status: 'done' }), tasks)],
];
