// Operations on a cluster while its members vote: nodes that join, ballots that are cast at the
// same time, and checks of these ballots.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, inParallel, until } from './cluster.mjs';
import { commandsOf, recountYesNo } from './recount.mjs';

export const width = 8; // concurrent command lines

// A node that cluster/local does not know. It is started with a ticket, and stopped at the end of
// the test. A test may set `environment` to further variables.
export class JoiningNode {
  constructor(t, cluster, id) {
    Object.assign(this, { cluster, id, directory: path.join(cluster.directory, `node${id}`), log: path.join(cluster.directory, `node${id}.log`) });
    t.after(() => this.stop());
  }

  get ticket() { return path.join(this.cluster.directory, `node${this.id}.ticket`); }
  get peer() { return `127.0.0.1:${this.cluster.portBase + this.id}`; }
  get client() { return `127.0.0.1:${this.cluster.portBase + 100 + this.id}`; }

  start(...more) { this.run('--node-id', String(this.id), '--data-dir', this.directory, ...more); }

  run(...words) {
    const log = fs.openSync(this.log, 'a');
    this.process = spawn(path.join(binaryDirectory, 'conclaved'), words, { stdio: ['ignore', log, log], env: { ...process.env, ...this.environment } });
    fs.closeSync(log);
    this.ended = new Promise((resolve) => this.process.on('exit', (status) => resolve(status)));
  }

  async stop() {
    if (!this.process || this.process.exitCode !== null || this.process.signalCode !== null) return;
    this.process.kill('SIGTERM');
    await this.ended;
  }
}

export class Drill {
  constructor(cluster) { Object.assign(this, { cluster, polls: [], endpoints: [] }); }

  command(...args) {
    return this.cluster.conclave(args, { endpoints: this.endpoints.join(','), directory: this.cluster.directory });
  }

  async ok(...args) {
    const result = await this.command(...args);
    assert.equal(result.status, 0, `conclave ${args.join(' ')}: ${result.out}${result.error}`);
    return result.out;
  }

  async refused(status, pattern, ...args) {
    const result = await this.command(...args);
    assert.equal(result.status, status, `conclave ${args.join(' ')}: ${result.out}${result.error}`);
    assert.match(result.error, pattern);
  }

  async seats() {
    const result = await this.command('cluster', 'status', '--json', '--timeout', '5s');
    if (result.status === 5 || result.out === '') return ''; // there is no leader at the moment, so try again
    assert.equal(result.status, 0, result.error);
    const { nodes, voters } = JSON.parse(result.out);
    const shown = nodes.map(({ node, seat, wanted, state }) => `${node}:${seat}${wanted === seat ? '' : `(${wanted})`}${state === 'leader' ? '*' : ''}`);
    // A node that is being removed is no longer listed, but votes until the removal.
    const going = Number(voters) - nodes.filter(({ seat }) => seat === 'voter').length;
    return [...shown, ...(going > 0 ? [`${going} more to go`] : [])].join(' ');
  }

  // Waits until the nodes have one of these lists of roles, whichever node leads. Returns the list.
  seated(...ways) {
    let last;
    return until(`the nodes ${ways.join(' or ')}`, async () => {
      last = await this.seats();
      return ways.find((way) => last.replace('*', '') === way);
    }).catch((error) => { throw new Error(`${error.message}; they are ${last}\n${this.cluster.logTails()}`); });
  }

  // Like Cluster.transferLeadership, but also works for nodes that were added later.
  transferLeadership(id, timeoutMs) {
    return until(`node ${id} leads`, async () => {
      if ((await this.seats()).includes(`${id}:voter*`)) return true;
      await this.command('cluster', 'transfer', String(id), '--timeout', '5s');
      return false;
    }, timeoutMs);
  }

  // Commits a write, and so all earlier entries. The leader shows a change of the nodes before others have it. If it fails then, the earlier
  // nodes are still the voters, and may have no majority.
  commitAll() { return this.ok('member', 'update', 'chair', '--name', 'chair', '--timeout', '60s'); }

  // Lets all voters vote in a new poll with this name while `operation` runs.
  async during(name, operation) {
    const { cluster } = this;
    await this.ok('poll', 'open', name, '--title', name, '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?');
    const started = performance.now();
    const operated = operation().then(() => performance.now() - started);
    const outcomes = await inParallel(this.keys, width, async (key, voter) => {
      const choice = ['yes', 'no', 'abstain'][(voter + this.polls.length) % 3];
      const begun = performance.now();
      const result = await cluster.conclave(['vote', name, `q=${choice}`, '--yes', '--json', '--timeout', '100s'], { key, endpoints: this.endpoints.join(',') });
      assert.ok([0, 5, 7].includes(result.status), `voter ${voter}: exit ${result.status}: ${result.error}`);
      return { choice, took: performance.now() - begun, acknowledged: result.status === 0 };
    });
    const took = outcomes.map((outcome) => outcome.took).sort((a, b) => a - b);
    this.polls.push({ name, outcomes, seconds: (await operated) / 1000, p99: took[Math.floor(took.length * 0.99)], median: took[took.length >> 1] });
  }

  // Checks that each acknowledged ballot is counted once, and that the tally of each of these nodes
  // ({id: endpoint}) equals a recount of the log. Returns the number of acknowledged ballots.
  async verify(t, nodes) {
    const { cluster } = this;
    const commands = commandsOf(await this.ok('export'));
    let acknowledged = 0;
    for (const { name, outcomes, seconds, median, p99 } of this.polls) {
      const recount = recountYesNo(commands, name, 'q');
      for (const [voter, outcome] of outcomes.entries()) {
        if (!outcome.acknowledged) continue;
        acknowledged++;
        assert.equal(recount.ballots.get(`voter-${voter}`), outcome.choice, `${name}: the acknowledged ballot of voter-${voter}`);
      }
      for (const [member, times] of recount.accepted) assert.equal(times, 1, `${name}: ${member} was accepted ${times} times`);
      for (const [id, endpoint] of Object.entries(nodes)) {
        const answer = await cluster.json(['tally', name], { endpoints: endpoint });
        const [tally] = answer.questions;
        assert.deepEqual([tally.yes[0], tally.no[0], tally.abstain[0]].map(Number), [recount.yes, recount.no, recount.abstain],
          `${name}: the tally of node ${id} against a recount of the log`);
      }
      t.diagnostic(`${name.padEnd(20)} ${outcomes.filter((outcome) => outcome.acknowledged).length} of ${outcomes.length} acknowledged, 0 lost, 0 doubled; `
        + `the operation took ${seconds.toFixed(1)} s; a vote by command line: median ${median.toFixed(0)} ms, p99 ${p99.toFixed(0)} ms`);
    }
    return acknowledged;
  }
}
