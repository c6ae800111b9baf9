// What the tests of trustees share: a cluster with voters, and short forms for its sealed and secret polls and for its trustees' files.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { until } from './cluster.mjs';

export const yesNo = ['--question', 'q,title=Shall we?'];

export class Assembly {
  // `options` are those of cluster.conclave, such as other endpoints.
  constructor(cluster, options = {}) {
    Object.assign(this, { cluster, options, keys: { chair: path.join(cluster.data, 'chair.key') } });
  }

  // Returns an assembly whose voters are the chair and these members.
  static async of(cluster, members = ['ada', 'bob']) {
    const assembly = new Assembly(cluster);
    for (const id of members) assembly.keys[id] = await cluster.admit(id);
    return assembly;
  }

  json(args, options) { return this.cluster.json(args, { ...this.options, ...options }); }

  show(poll) { return this.json(['poll', 'show', poll]); }

  open(poll, ...flags) { return this.json(['poll', 'open', poll, '--title', poll, '--for', '1h', ...flags]); }

  // Waits until the poll is in this phase, and returns it.
  reaches(poll, phase, round = 1) {
    return this.until(`${poll} is ${phase} in round ${round}`, async () => {
      const shown = await this.show(poll);
      return shown.hidden.phase === phase && Number(shown.hidden.round) === round && shown;
    });
  }

  // Opens a poll with one question, in which the voters answer yes, no, yes, and so on.
  async hold(poll, ...flags) {
    await this.open(poll, ...yesNo, ...flags);
    await this.reaches(poll, 'open');
    for (const [i, key] of Object.values(this.keys).entries()) await this.json(['vote', poll, i % 2 === 0 ? 'q=yes' : 'q=no'], { key });
  }

  // Closes a round, and does not wait for the trustees.
  close(poll, round = 1) {
    return this.until(`${poll} is closed`, async () => {
      const { hidden } = await this.show(poll);
      if (hidden.phase !== 'open' || Number(hidden.round) !== round) return true;
      await this.cluster.conclave(['poll', 'close', poll, '--yes', '--timeout', '1s'], this.options);
      return false;
    });
  }

  // Waits for the decision of the question q.
  async decision(poll) {
    await this.until(`${poll} is decided`, async () => (await this.show(poll)).state !== 'open');
    return this.json(['decision', 'show', `${poll}/q`]);
  }

  // Expects the decision of a poll in which three have voted as in `hold`.
  async passes(poll) {
    const { outcome, tally } = await this.decision(poll);
    assert.deepEqual([outcome, tally.yes[0], tally.no[0]], ['passed', '2', '1']);
  }

  // Returns the commands in the log that could open a poll, also refused ones, as "AUTHOR KIND".
  async released(poll) {
    const { status, out, error } = await this.cluster.conclave(['log', '--limit', '1000', '--timeout', '60s'], this.options);
    assert.equal(status, 0, error);
    return [...out.matchAll(new RegExp(` (trustee\\.(?:share|mix|part|result)) ${poll} by (\\S+)`, 'g'))].map(([, kind, author]) => `${author} ${kind}`);
  }

  file(trustee, name = '') { return path.join(this.cluster.data, trustee, name); }

  log(trustee) { return fs.readFileSync(`${this.file(trustee)}.log`, 'utf8'); }

  pid(trustee) { return Number(fs.readFileSync(`${this.file(trustee)}.pid`, 'utf8')); }

  // Returns the polls on which a trustee has notes.
  notes(trustee) { return fs.readdirSync(this.file(trustee, 'polls')).filter((name) => name.endsWith('.poll')).map((name) => name.slice(0, -5)); }

  says(trustee, pattern) { return this.until(`${trustee} logs ${pattern}`, () => pattern.test(this.log(trustee))); }

  // Like `until`, with the ends of the logs in its error.
  until(what, condition) {
    return until(what, condition).catch((error) => { throw new Error(`${error.message}\n${this.cluster.logTails()}`); });
  }
}
