// Runs the commands of the guides to votes, proposals, meetings and constitutions, and compares
// their output. tests/web/test_pictures_voting.mjs runs those that need a meeting to take place.
import test from 'node:test';
import { runGuides } from './support/manual.mjs';

const START = 'docs/guides/START.md';

test('the first vote, and the guide to running votes', (t) =>
  runGuides(t, [START, 'docs/guides/VOTES.md'], 10));

test('the guides to meetings and proposals', (t) =>
  runGuides(t, [START, 'docs/guides/MEETINGS.md', 'docs/guides/TRACKS.md'], 10));

test('the guide to sealed and secret votes', (t) =>
  runGuides(t, [START, 'docs/guides/HIDDEN_VOTES.md'], 6, { trustees: true }));

test('the guide to constitutions', (t) =>
  runGuides(t, ['docs/guides/CONSTITUTION.md', 'docs/reference/CONSTITUTION.md'], 7));
