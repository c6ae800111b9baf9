// One round: clients start and work once, the leader's host is lost, and all work again at once.
import assert from 'node:assert/strict';
import { CLIENTS } from './clients.mjs';
import { FAULTS } from './site.mjs';

const FLAGS = { sealed: ['--sealed'], secret: ['--secret'], closing: ['--sealed'] };
let polls = 0;

// Opens the polls of the clients, except for the news. Returns the id for each kind.
async function prepare(site, clients) {
  const ids = {};
  for (const kind of new Set(clients.map(({ poll }) => poll))) {
    ids[kind] = `${kind}-${++polls}-x`;
    if (kind !== 'news') await site.openPoll(ids[kind], ...(FLAGS[kind] ?? []));
    if (kind === 'closing') await site.conclave(['vote', ids[kind], 'q=yes']);
  }
  for (const { poll, work } of clients) await work.ready?.(ids[poll]);
  return ids;
}

// Returns the seconds of each client, or its error.
async function workAtOnce(site, clients, ids, limitMs) {
  const begunMs = performance.now();
  const news = ids.news && site.openPoll(ids.news);
  const late = new Promise((resolve) => setTimeout(resolve, limitMs, Infinity).unref());
  const timed = async ({ name, poll, work }) => {
    const seconds = work(ids[poll]).then(() => (performance.now() - begunMs) / 1000);
    return [name, await Promise.race([seconds.catch((error) => error), late])];
  };
  const [results] = await Promise.all([Promise.all(clients.map(timed)), news]);
  return Object.fromEntries(results);
}

// Checks that the log has exactly one ballot of each client that has reported success.
async function checkBallots(site, clients, ids, results) {
  const voters = clients.filter(({ poll }) => ['open', 'sealed', 'secret'].includes(poll));
  for (const { name, poll } of voters.filter(({ name }) => Number.isFinite(results[name]))) {
    const ballot = await site.conclave(['ballot', 'show', ids[poll], name]);
    assert.equal(ballot.ballot, '1', name);
  }
}

// Returns {healthy, faulty}, each with the seconds of each client. In their place, a client that has
// failed has its error, and one that is not done after `limitMs` has Infinity.
export async function playRound(site, names, fault, position, limitMs) {
  await site.restartGateways({ forBrowsers: names.some((name) => CLIENTS[name].isBrowser) });
  const bad = await site.leader();
  const steps = [];
  const scope = { after: (step) => steps.push(step) };
  site.arrange(bad, position);
  try {
    const started = names.map(async (name) => {
      const { poll, start } = CLIENTS[name];
      return { name, poll, work: await start(site, name, scope) };
    });
    const clients = await Promise.all(started);
    const play = async (before) => {
      const ids = await prepare(site, clients);
      await before?.();
      const results = await workAtOnce(site, clients, ids, limitMs);
      await checkBallots(site, clients, ids, results);
      // Lists of open polls and of duties show only the first ones.
      for (const id of [ids.open, ids.sealed, ids.secret, ids.news].filter(Boolean))
        await site.conclave(['poll', 'cancel', id, '--reason', 'done']);
      return results;
    };
    await play(); // all are connected now
    const healthy = await play();
    const faulty = await play(async () => scope.after(await FAULTS[fault](site, bad)));
    return { healthy, faulty };
  } finally {
    for (const step of steps.reverse()) await step();
  }
}
