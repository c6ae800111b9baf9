// Shows that the search of test_leaks.mjs works: it finds the known leaks of release 1.1.0.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { endByChair, lateDeliveries, subscribeToMail } from './support/privacy/former.mjs';
import { searchOffsite } from './support/privacy/outlets.mjs';
import { plantAll } from './support/privacy/plant.mjs';
import { findLeaks, visitor } from './support/privacy/search.mjs';
import { adopt, setUpByHost, setUpByInit } from './support/privacy/setups.mjs';

const programs = process.env.CONCLAVE_OLD_BIN_DIR;
const release = { programs, source: path.join(programs, 'source') };
const BALLOTS = 'GET /polls/{poll}/ballots/{member}: ballot.cast answers why';

function assertFound(leaks, beginning) {
  assert.ok(
    leaks.some((line) => line.startsWith(beginning)),
    `${beginning} is not among:\n${leaks.join('\n')}`,
  );
}

test('a cluster from `conclave init` is public', async (t) => {
  const group = await setUpByInit(t, release);
  await plantAll(group);
  assertFound(await findLeaks(group, [visitor()]), `a visitor, ${BALLOTS}`);
});

test('a private group leaks', async (t) => {
  const group = await setUpByHost(t, release);
  await plantAll(group);
  assert.deepEqual(await findLeaks(group, [visitor()]), []);

  await subscribeToMail(group, group.officer);
  const readers = await endByChair(group);
  const leaks = await findLeaks(group, readers);
  for (const name of ['a member who left', 'a retired member', 'a refused applicant']) {
    assertFound(leaks, `${name}, ${BALLOTS}`);
    assertFound(leaks, `${name}, a calendar's secret address`);
  }
  assertFound(lateDeliveries(group, readers), 'a refused applicant, an open stream');
  assertFound(await searchOffsite(t, group), 'the off-site store, 000001.backup');
  await adopt(group, 'team');
  assertFound(await findLeaks(group, [visitor()]), `a visitor, ${BALLOTS}`);
});
