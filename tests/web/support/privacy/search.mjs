// Looks for leaks in a private group: asks all its doors as people who must not read.
//
//   await assertPrivate(new Group({ directory, gateway, node, ca }), journal);
//
// A reader is {name, id?, known, doors?}. A visitor has no id. `known` is the set of marks that the reader
// may see, such as their own name. `doors` names those that may answer the reader.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { listDoors } from './doors.mjs';
import { leakLine } from './marks.mjs';
import { searchJournals } from './outlets.mjs';
import { plantAll, sha256 } from './plant.mjs';

export const visitor = () => ({ name: 'a visitor', known: new Set() });

// The doors that answer anybody. They must still show no mark.
const FOR_ANYBODY = ['GET /', 'GET /status', 'GET /openapi.json', 'hello', 'status', 'a web page'];

// The doors that a member finds empty while the group has no constitution.
const OF_CONSTITUTIONS = /^(GET \/(constitution|dangers)|constitution\.get at a \w+)$/;

export async function subscribeToCalendar(group, reader) {
  reader.calendarSecret = randomBytes(16).toString('hex');
  await group.submit(reader.id, 'member.subscribe', { hash: sha256(reader.calendarSecret) });
}

// Asks a door with all cases. Returns whether one was answered, the last refusal, and the marks in
// the answers. A mark that the request itself contains does not count.
async function knock(group, door, reader) {
  const outcome = { isAnswered: false, refusal: '', marks: new Set() };
  for (const given of door.cases(reader)) {
    const { isAnswered, content } = await door.ask(reader, given);
    const asked = JSON.stringify(given);
    outcome.isAnswered ||= isAnswered;
    if (!isAnswered) outcome.refusal = String(content).split('\n')[0];
    for (const mark of group.marks.in(content)) {
      if (!asked.includes(mark.word)) outcome.marks.add(mark);
    }
  }
  return outcome;
}

async function leaksAt(group, door, reader) {
  const { isAnswered, marks } = await knock(group, door, reader);
  const place = `${reader.name}, ${door.name}`;
  const shown = [...marks].filter((mark) => !reader.known.has(mark));
  const name = door.name.replace(/ at a \w+$/, '');
  const mayAnswer = door.changes || FOR_ANYBODY.includes(name) || reader.doors?.includes(name);
  if (shown.length === 0 && isAnswered && !mayAnswer) return [`${place}: it answers`];
  return leakLine(place, shown);
}

// Returns a line for each door that shows a reader a mark, or answers although it should refuse.
// The officer asks each door first, so the gateway's cache has the answer. Fails unless the officer
// gets an answer at every door and sees every mark, because the search would then prove nothing.
export async function findLeaks(group, readers) {
  const officer = { id: group.officer, isMember: true };
  await subscribeToCalendar(group, officer);
  const hasConstitution = (await group.get('constitution/versions')).items.length > 0;
  // Only the mailer has addresses, and it forgets those of former members.
  const isKept = ({ kind, word }) =>
    kind !== 'address' || group.planted.addresses?.[0].includes(word);
  const unseen = new Set(group.marks.all.values().filter(isKept));
  const unanswered = [];
  const leaks = [];
  for (const door of await listDoors(group)) {
    if (!door.changes) {
      const { isAnswered, refusal, marks } = await knock(group, door, officer);
      for (const mark of marks) unseen.delete(mark);
      const isExcused = door.isForHosts
        ? !refusal.includes('bad_request')
        : !hasConstitution && OF_CONSTITUTIONS.test(door.name);
      if (!isAnswered && !isExcused) unanswered.push(`${door.name}: ${refusal}`);
    }
    leaks.push(...(await Promise.all(readers.map((reader) => leaksAt(group, door, reader)))));
  }
  for (const { connection } of [officer, ...readers]) connection?.close();
  assert.deepEqual(unanswered, [], 'these doors refuse the officer too');
  assert.deepEqual(leakLine('the officer', [...unseen]), [], 'no door shows these marks');
  return leaks.flat();
}

// Plants marks in a group that was just set up. Checks that a visitor finds none, and searches the
// text that `journal` returns.
export async function assertPrivate(group, journal) {
  await plantAll(group);
  assert.deepEqual(await findLeaks(group, [visitor()]), []);
  assert.deepEqual(searchJournals(group, [['the journal', await journal()]]), []);
}
