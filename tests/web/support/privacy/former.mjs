// Makes former members of every kind. Before their membership ends, they open all that could go on
// delivering: a stream of events, a session, a connection that watches, a calendar, and mails.
//
// Each is a reader of search.mjs, with two more fields. `firstLate` is the number of the first mark
// that was planted after the end, and `heard` has what the streams delivered.
import assert from 'node:assert/strict';
import { until } from '../../../process/support/cluster.mjs';
import { askMailer } from './doors.mjs';
import { callNode, DAY_MS } from './group.mjs';
import { admitMarked, askToJoin, openPoll, plant, plantNews, propose, TEXT } from './plant.mjs';
import { subscribeToCalendar } from './search.mjs';
import { adopt } from './setups.mjs';

// These doors may answer a former member, about their own account, receipts and last votes.
const OWN_DOORS = [
  ...['GET /keys/{key}', 'GET /members/{id}', 'member.get', 'GET /todo', 'todo'],
  ...['GET /polls/waiting', 'poll.waiting', 'the tool todo', 'the tool todo_wait'],
  ...['POST /mail/settings', 'POST /mail/change'],
];
// These also answer somebody who is on the roll of an open poll.
const VOTERS_DOORS = [
  ...['GET /cluster', 'cluster.get', 'GET /polls/{id}', 'poll.get', 'the tool poll_get'],
  ...['GET /polls/{id}/roll', 'poll.roll'],
];

// Runs `work`, and lets the reader know the marks that it plants.
async function inSightOf(group, reader, work) {
  const before = group.marks.all.size;
  const result = await work();
  for (const mark of [...group.marks.all.values()].slice(before)) reader.known.add(mark);
  return result;
}

// Gives a member a confirmed mail address with a mark, and returns it.
export async function subscribeToMail(group, id) {
  const address = `${group.marks.make('address', 'a mail address')}@example.org`;
  const choices = { votes: 'now', results: 'now', meetings: 'now', receipts: 'now' };
  const { isAnswered, body } = await askMailer(group, { id }, 'change', { address, choices });
  assert.ok(isAnswered, body.toString());
  const [link] = (await group.relay.next(address)).links;
  const token = new URL(link).hash.slice(1);
  assert.ok((await askMailer(group, {}, 'confirm', { token })).isAnswered);
  (group.planted.addresses ??= []).push(address);
  return address;
}

export async function newcomer(group, name, status = 'active') {
  const reader = { name, known: new Set(), doors: OWN_DOORS };
  await inSightOf(group, reader, async () => {
    reader.id = await admitMarked(group, { status });
    if (group.relay) reader.address = await subscribeToMail(group, reader.id);
  });
  return reader;
}

async function follow(group, id) {
  const stream = await group.open('/api/v1/events', { headers: group.token(id) });
  assert.equal(stream.statusCode, 200);
  let streamed = '';
  stream.on('data', (bytes) => (streamed += bytes));
  const watcher = await group.connect(id);
  assert.ifError((await callNode(watcher, 'watch', {})).error);
  const heard = () => [
    ['an open stream', streamed],
    ['a connection that watches', Buffer.concat(watcher.received)],
  ];
  return {
    heard,
    async hears(news) {
      const has = () => heard().every(([, text]) => text.includes(news));
      await until('the news', () => has() || stream.closed);
      return has();
    },
    close() {
      stream.destroy();
      watcher.close();
    },
  };
}

// Returns a follower that has heard news. A gateway ends a member's stream when it learns that the
// member has changed, which may be just after the stream of a new member has begun.
function followLive(group, id) {
  return until('a stream that lasts', async () => {
    const follower = await follow(group, id);
    return (await follower.hears(await plantNews(group))) ? follower : follower.close();
  });
}

// Lets the reader follow the group, runs `end`, and plants news. Returns the reader.
async function endMembership(group, reader, end) {
  await subscribeToCalendar(group, reader);
  const feed = `/api/v1/calendar?member=${reader.id}&secret=${reader.calendarSecret}`;
  assert.notDeepEqual(group.marks.in((await group.request(feed)).body), []);
  reader.connection = await group.connect(reader.id);
  const [own, control] = [
    await followLive(group, reader.id),
    await followLive(group, group.officer),
  ];

  await inSightOf(group, reader, end);
  reader.firstLate = group.marks.all.size;
  await plantNews(group);
  // Whoever still follows has the first news when the officer has the second.
  assert.ok(await control.hears(await plantNews(group)), 'the stream of the officer has ended');
  reader.heard = own.heard();
  own.close();
  control.close();
  return reader;
}

// Returns a line for each stream or mail that brought a reader a mark from after the end.
export function lateDeliveries(group, readers) {
  return readers.flatMap(({ name, address, heard = [], firstLate }) => {
    const mails = group.relay?.all(address).map(({ raw }) => ['a mail', raw]) ?? [];
    const places = [...heard, ...mails].map(([place, content]) => [`${name}, ${place}`, content]);
    return group.marks.leaksIn(places, ({ number }) => number < firstLate);
  });
}

export const leave = (group, reader) =>
  endMembership(group, reader, () => plant(group, reader.id, 'member.leave', { reason: TEXT }));

// Lets the members who stay answer the vote on a proposal. Returns the id of the poll.
async function voteOn(group, id, a) {
  const { poll } = (await group.get(`proposals/${id}`)).step;
  for (const voter of [group.officer, group.planted.ben, group.planted.cy]) {
    await group.submit(voter, 'ballot.cast', { poll, answers: [{ q: id, a }] });
  }
  return poll;
}

// Ends memberships in each way that a group without a constitution has. Returns the readers.
export async function endByChair(group) {
  const byChair = (kind, body) => plant(group, group.officer, kind, body);
  const change = (reader, kind, more) =>
    endMembership(group, reader, () => byChair(kind, { id: reader.id, reason: TEXT, ...more }));
  const retire = (reader) => change(reader, 'member.update', { status: 'retired' });

  const refused = await newcomer(group, 'a refused applicant', 'applicant');
  const poll = await inSightOf(group, refused, async () => {
    const id = await propose(group, refused.id, { track: 'membership' });
    await byChair('proposal.move', { id, to: 'vote', why: TEXT });
    return voteOn(group, id, 'no');
  });
  const stranger = { name: 'a refused stranger', known: new Set(), doors: OWN_DOORS };
  stranger.id = await inSightOf(group, stranger, () => askToJoin(group, group.planted.openLink));
  await byChair('member.answer', { id: stranger.id, status: 'refused' });
  const readers = [
    stranger,
    await endMembership(group, refused, () => byChair('poll.close', { id: poll })),
    await leave(group, await newcomer(group, 'a member who left')),
    await leave(group, await newcomer(group, 'an applicant who left', 'applicant')),
    await retire(await newcomer(group, 'a retired member')),
    await change(await newcomer(group, 'an expelled member'), 'member.revoke'),
  ];

  const voter = await newcomer(group, 'a retired member on the roll of an open poll');
  voter.doors = [...OWN_DOORS, ...VOTERS_DOORS];
  const own = await inSightOf(group, voter, () => openPoll(group));
  group.planted.polls.push(own);
  const answers = [{ q: 'q', a: 'no', why: group.marks.make('ballot', 'a ballot beside theirs') }];
  await group.submit(group.planted.ben, 'ballot.cast', { poll: own, answers });
  return [...readers, await retire(voter)];
}

// Adopts the template `club`, and ends memberships in each of its ways.
// `setClock(time)` sets the cluster's clock.
export async function endInClub(group, setClock) {
  const retired = await newcomer(group, 'a member whom a vote retired');
  const expelled = await newcomer(group, 'a member whom a vote expelled');
  const absent = await newcomer(group, 'a member whose departure was recorded');
  await adopt(group, 'club');

  // A token lasts 15 minutes, so the reader begins to follow just before the deadline.
  const endAt = async (reader, time, hasEnded) => {
    await setClock(time - 60_000);
    return endMembership(group, reader, async () => {
      await setClock(time + 1000);
      await until(`the end for ${reader.name}`, hasEnded);
    });
  };
  const decide = async (reader, author, proposal, a) => {
    const id = await inSightOf(group, reader, () => propose(group, author, proposal));
    const poll = await voteOn(group, id, a);
    const stage = a === 'yes' ? 'accepted' : 'rejected';
    const closesAt = Number((await group.get(`polls/${poll}`)).closes_at);
    return endAt(
      reader,
      closesAt,
      async () => (await group.get(`proposals/${id}`)).stage === stage,
    );
  };
  const remove = (reader, kind, more) => {
    const effects = [{ [kind]: { id: reader.id, ...more } }];
    return decide(reader, group.planted.ben, { track: 'membership', effects }, 'yes');
  };
  const applicant = await newcomer(group, 'an applicant whom a vote refused', 'applicant');
  const readers = [
    await decide(applicant, applicant.id, { track: 'admit' }, 'no'),
    await remove(retired, 'member.update', { status: 'retired' }),
    await remove(expelled, 'member.revoke'),
  ];

  await inSightOf(group, absent, async () => {
    for (const officer of [group.officer, group.planted.ben]) {
      await plant(group, officer, 'departure.record', { id: absent.id, reason: TEXT });
    }
  });
  // The wait begins again if the cluster misses a day of it.
  const waitEnds = async () =>
    Number((await group.get(`departures?member=${absent.id}`)).items[0].until);
  while (Date.now() + DAY_MS < (await waitEnds())) await setClock(Date.now() + DAY_MS - 120_000);
  const hasLeft = async () => (await group.get(`members/${absent.id}`)).status !== 'active';
  return [...readers, await endAt(absent, await waitEnds(), hasLeft)];
}
