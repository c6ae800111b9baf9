// Searches the places to which a host sends a group's data by itself. Each function returns a line
// for each leak, and fails if the place is empty, because the search would then prove nothing.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { until } from '../../../process/support/cluster.mjs';
import { DAY_MS } from './group.mjs';
import { BALLOT, openPoll, plant, TEXT, TITLE } from './plant.mjs';

export const OFFSITE = 'store:backups/hive';

// Makes the news that mails and chats announce: a meeting, a poll, a ballot and a result. Calls
// `announced` with the poll's title before it casts the ballot, and after the result.
async function holdVote(group, policy, announced) {
  const { officer, planted } = group;
  const id = group.marks.make('id', 'the id of a meeting');
  const meeting = { id, title: TITLE, place: TEXT, at: Date.now() + DAY_MS, for_ms: 60_000 };
  await plant(group, officer, 'meeting.call', meeting);
  const questions = [{ id: 'q', title: TITLE, policy }];
  const poll = await openPoll(group, { questions, open_for_ms: DAY_MS });
  const { title } = group.sent.at(-1).body;
  await announced(title);
  const answers = [{ q: 'q', a: 'yes', why: BALLOT }];
  await plant(group, planted.ben, 'ballot.cast', { poll, answers });
  await plant(group, officer, 'poll.close', { id: poll });
  await announced(title);
}

// Holds a vote, and waits for its mails to a member. Only the voter may get a ballot by mail, and
// only its owner an address. `lateDeliveries` searches the mails to former members.
export async function searchMails(group, policy) {
  const { relay, marks, planted } = group;
  const [address] = planted.addresses;
  await holdVote(group, policy, (title) => relay.next(address, new RegExp(title)));
  return relay.mails.flatMap(({ to, raw }) =>
    marks.leaksIn([['a mail', raw]], ({ kind, word }) =>
      kind === 'address' ? to.includes(word) : kind !== 'ballot',
    ),
  );
}

// A chat may have readers outside the group, so it gets only the titles and ids of what it announces.
export async function searchChats(t, group, policy) {
  const posts = [];
  const server = http.createServer(async (request, response) => {
    posts.push([`the chat ${request.url.split('/')[1]}`, Buffer.concat(await request.toArray())]);
    response.end(request.url === '/slack' ? 'ok' : '{}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const [config, token] = ['chats.ini', 'token'].map((name) => path.join(group.directory, name));
  const services = ['slack', 'discord', 'teams', 'matrix'];
  const section = (name) =>
    `[#${name}]\n${name} = http://127.0.0.1:${server.address().port}/${name}\n`;
  const matrix = `room = !a:example.org\ntoken = ${token}\n`;
  fs.writeFileSync(config, services.map(section).join('') + matrix, { mode: 0o600 });
  fs.writeFileSync(token, 'token\n', { mode: 0o600 });
  await holdVote(group, policy, async (title) => {
    const before = posts.length;
    await group.run(group.officer, ['notify', '--once', '--config', config, '--state', 'chats']);
    const told = posts.slice(before).filter(([, body]) => body.includes(title));
    assert.equal(new Set(told.map(([chat]) => chat)).size, services.length);
  });
  return group.marks.leaksIn(posts, ({ kind }) => kind === 'title' || kind === 'id');
}

function* filesBelow(directory, place) {
  for (const name of fs.readdirSync(directory, { recursive: true })) {
    const file = path.join(directory, name);
    yield [`${place}, the name of a file`, name];
    if (fs.statSync(file).isFile())
      yield [`${place}, ${path.basename(name)}`, fs.readFileSync(file)];
  }
}

// Runs the host's nightly backup, with a copy to OFFSITE on a WebDAV server.
export async function searchOffsite(t, group) {
  const { hosts, marks } = group;
  const [store, config] = ['store', 'rclone.conf'].map((name) => hosts.file(name));
  const address = `127.0.0.1:${hosts.base + 7}`;
  fs.mkdirSync(store);
  fs.writeFileSync(config, `[store]\ntype = webdav\nurl = http://${address}\nvendor = other\n`);
  group.environment.RCLONE_CONFIG = config;
  const options = { env: { PATH: process.env.PATH, RCLONE_CONFIG: config }, stdio: 'ignore' };
  const server = spawn('rclone', ['serve', 'webdav', store, '--addr', address], options);
  t.after(() => server.kill());
  await until('the store', () =>
    fetch(`http://${address}`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );

  const parts = hosts.of(1, 'backup/parts');
  for (const words of [
    ['save', '--incremental', parts],
    ['verify', parts, '--copy-to', OFFSITE],
  ]) {
    const said = await group.run('nobody', ['backup', ...words, '--metrics', 'backup.prom'], {
      environment: hosts.backupVariables(1),
    });
    fs.appendFileSync(hosts.file('backup.log'), said);
  }
  assert.notDeepEqual(marks.leaksIn(filesBelow(parts, 'the backup on the host')), []);
  assert.notDeepEqual(fs.readdirSync(store), []);
  return marks.leaksIn(filesBelow(store, 'the off-site store'));
}

// Metrics need no login, so they must not even have an id.
export async function searchMetrics(group) {
  const pages = [['the metrics of the backup', fs.readFileSync(group.hosts.file('backup.prom'))]];
  for (const address of group.metrics) pages.push([address, await (await fetch(address)).text()]);
  for (const [, text] of pages) assert.match(String(text), /^conclave_/m);
  return group.marks.leaksIn(pages);
}

// `journals` is a list of [name, text]. Operators need ids to act on a line, but nothing else.
export function searchJournals(group, journals) {
  for (const [name, text] of journals) assert.ok(text.length > 0, `${name} is empty`);
  return group.marks.leaksIn(journals, ({ kind }) => kind === 'id');
}

export const journalsOf = ({ hosts }) =>
  fs
    .readdirSync(hosts.directory)
    .filter((name) => name.endsWith('.log'))
    .map((name) => [`the journal ${name}`, fs.readFileSync(hosts.file(name))]);
