// State machine versions, for the tests of upgrades and of stored data.
import assert from 'node:assert/strict';
import { until } from './cluster.mjs';

export const RELEASE_VERSION = 7; // the latest one of the last release, which `release` builds
export const LATEST_VERSION = 8; // the latest one of today's programs

// A cluster keeps its version while one of its nodes has this environment.
export const HOLD = { CONCLAVE_HOLD_RAISE: '1' };

// What the auditor of 1.1.0 says at a raise. It asks for a newer program only at a signed
// `cluster.upgrade`, because it takes an unknown internal command for damage.
export const RELEASE_STOPS = /\d+: the entry cannot be applied.*not_proven/;

// Returns the version in force. `group` is anything whose `json` runs the command line.
export async function versionOf(group) {
  return Number((await group.json(['status'])).rules.in_force);
}

// Waits until every node has applied the raise. A failure shows what the cluster waits for.
export async function awaitRaise(group) {
  let seen;
  await until(`state machine version ${LATEST_VERSION}`, async () => {
    seen = await group.json(['status']).catch((error) => ({ error: error.message })); // an election
    return seen.nodes?.every(({ status }) => Number(status?.rules) === LATEST_VERSION);
  }).catch((error) => assert.fail(`${error.message}\n${JSON.stringify(seen)}`));
}
