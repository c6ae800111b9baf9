// Kills nodes and trustees (kill -9) in every phase of sealed, two-round and secret polls. In each poll a minority of the trustees is also lost
// for good, at a phase that the seed chooses. Every poll must open, and count each voter's last acknowledged ballot once.
// belenios-tool checks the count of each secret poll.
//
// CONCLAVE_CHAOS_SEED fixes victims and answers, but not the kernel's scheduling. CONCLAVE_CHAOS_NODES is 3 (the default) or 5.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Random } from '../chaos/lib/random.mjs';
import { Cluster, run, sourceDirectory } from './support/cluster.mjs';
import { byTier } from './support/tier.mjs';
import { Assembly, yesNo } from './support/trustees.mjs';

const seed = process.env.CONCLAVE_CHAOS_SEED ?? String(Date.now());
const KEY = ['join', 'deal', 'confirm'];
const KINDS = {
  sealed: { flags: [...yesNo, '--sealed'], steps: ['share'] },
  second: { flags: [...yesNo, '--sealed', '--second', '1h'], steps: ['share'] },
  secret: { flags: [...yesNo, '--secret'], steps: ['part', 'result'] },
  ranked: { flags: ['--question', 'q,policy=ranked,title=Which?', '--option', 'x=X', '--option', 'y=Y', '--secret'], steps: ['mix', 'part', 'result'] },
};

// Kills a trustee and a node at each phase of one poll, and starts them again.
class Nemesis {
  constructor(assembly, random, poll, lostAt) {
    const { cluster } = assembly;
    const trustees = random.shuffle(Array.from({ length: cluster.nodes }, (_, i) => `trustee${i + 1}`));
    const minority = (cluster.nodes - 1) / 2;
    Object.assign(this, { assembly, cluster, random, poll, lostAt, trustees, doomed: trustees.slice(0, minority), lost: [] });
    Object.assign(this, { struck: new Set(), restarting: new Map(), nodesDown: new Set(), minority, round: 1, ended: false });
    this.watching = this.watch();
  }

  // Strikes as soon as the first trustee has sent a kind of step, while the others are working on theirs.
  async watch() {
    const seen = new Map(this.trustees.map((trustee) => [trustee, this.assembly.log(trustee).length]));
    while (!this.ended) {
      for (const trustee of this.trustees) {
        const log = this.assembly.log(trustee);
        for (const [, kind] of log.slice(seen.get(trustee)).matchAll(new RegExp(`poll=${this.poll} kind=trustee\\.(\\w+)`, 'g'))) {
          if (kind === 'join' && this.struck.has('1 share')) this.round = 2;
          this.strike(kind);
        }
        seen.set(trustee, log.length);
      }
      await sleep(5); // between two looks at the logs
    }
  }

  strike(phase) {
    if (this.struck.has(`${this.round} ${phase}`)) return;
    this.struck.add(`${this.round} ${phase}`);
    if (phase === this.lostAt && this.round === 1) {
      this.lost = this.doomed;
      for (const trustee of this.lost) this.after(trustee, () => this.cluster.local('kill', trustee));
    }
    const trustee = this.random.pick(this.trustees.filter((one) => !this.lost.includes(one)));
    if (!this.restarting.has(trustee)) this.bounce(trustee, this.assembly.pid(trustee));
    const node = this.random.between(1, this.cluster.nodes);
    if (this.nodesDown.size < this.minority && !this.nodesDown.has(node)) {
      this.nodesDown.add(node);
      this.bounce(String(node), this.cluster.pid(node)).then(() => this.nodesDown.delete(node));
    }
  }

  bounce(name, pid) {
    process.kill(pid, 'SIGKILL');
    return this.after(name, async () => {
      await this.assembly.until(`${name} has ended`, async () => (await run('sh', ['-c', `[ $(ls /proc/${pid}/task | wc -l) -le 1 ] && ! grep -q . /proc/${pid}/cmdline`])).status === 0);
      await this.cluster.local('restart', name);
    });
  }

  // Runs an action after the earlier ones on this process.
  after(name, action) {
    const done = (this.restarting.get(name) ?? Promise.resolve()).then(action).catch((error) => { this.failure ??= error; })
      .then(() => { if (this.restarting.get(name) === done) this.restarting.delete(name); });
    this.restarting.set(name, done);
    return done;
  }

  // On a slow machine, a trustee that restarts can miss an attempt, and then counts as lost too. Too many would then be lost, so none is.
  spareIfNeeded({ need, trustees }) {
    if (trustees.filter(({ id, seated }) => seated && !this.doomed.includes(id)).length >= Number(need)) return;
    this.lostAt = null;
    this.revive();
  }

  revive() {
    for (const trustee of this.lost) this.after(trustee, () => this.cluster.local('restart', trustee));
    this.lost = [];
  }

  async end() {
    this.ended = true;
    await this.watching;
    this.revive();
    await Promise.all(this.restarting.values());
    if (this.failure) throw this.failure;
  }
}

// Lets every voter vote, the first and some others twice. Returns the last acknowledged answers, true for yes or for x before y.
async function voteAll(assembly, nemesis, random, poll, isRanked) {
  const answers = Object.values(assembly.keys).map((key, i) => ({ key, all: Array.from({ length: i === 0 ? 2 : random.between(1, 2) }, () => random.chance(0.5)) }));
  await Promise.all(answers.map(async ({ key, all }) => {
    for (const answer of all) {
      const text = isRanked ? (answer ? 'q=x>y' : 'q=y>x') : (answer ? 'q=yes' : 'q=no');
      await assembly.json(['vote', poll, text, '--timeout', '100s'], { key });
      nemesis.strike('vote');
    }
  }));
  return answers.map(({ all }) => all.at(-1));
}

// Expects belenios-tool to accept the poll's archive, and to find these answers in it.
async function checkWithBelenios(assembly, poll, isRanked, answers) {
  const directory = path.join(assembly.cluster.directory, `${poll}-archive`);
  await assembly.json(['export', '--belenios', poll, directory]);
  const { status, out, error } = await run(path.join(sourceDirectory, 'tools/check-belenios'), [directory]);
  assert.equal(status, 0, out + error);
  const [result] = JSON.parse(out.trim().split('\n').at(-1)).result;
  const sides = isRanked ? [0, 1].map((option) => result.filter((ranks) => ranks[option] === 1).length) : result.slice(1);
  assert.deepEqual(sides, [true, false].map((side) => answers.filter((answer) => answer === side).length));
}

async function holdPoll(assembly, random, poll, kind, lostAt) {
  const nemesis = new Nemesis(assembly, random, poll, lostAt);
  const rounds = [];
  try {
    await assembly.open(poll, ...KINDS[kind].flags);
    nemesis.strike('open');
    for (let round = 1; round <= (kind === 'second' ? 2 : 1); round++) {
      nemesis.spareIfNeeded((await assembly.reaches(poll, 'open', round)).hidden);
      rounds.push(await voteAll(assembly, nemesis, random, poll, kind === 'ranked'));
      const closing = assembly.close(poll, round);
      nemesis.strike('close');
      await closing;
    }
    const { tally, hidden } = await assembly.decision(poll);
    const split = (answers) => [true, false].map((side) => String(answers.filter((answer) => answer === side).length));
    const counted = kind === 'ranked' ? [tally.result.pairs.x.y, tally.result.pairs.y.x] : [tally.yes[0], tally.no[0]];
    assert.deepEqual([...counted, hidden.void], [...split(rounds.at(-1)), '0']);
    if (kind === 'second') {
      assert.deepEqual([hidden.first.yes[0], hidden.first.no[0]], split(rounds[0]));
      assert.equal(Number(hidden.changed), rounds[0].filter((answer, i) => answer !== rounds[1][i]).length);
    }
  } finally {
    await nemesis.end();
  }
  if (KINDS[kind].flags.includes('--secret')) await checkWithBelenios(assembly, poll, kind === 'ranked', rounds[0]);
}

const nodes = Number(process.env.CONCLAVE_CHAOS_NODES ?? 3);

test(`${nodes} nodes and trustees, seed ${seed}`, { timeout: 1_700_000 }, async (t) => {
  const cluster = await Cluster.start(t, nodes, { trustees: true });
  const assembly = await Assembly.of(cluster, ['ada', 'bob', 'cy', 'dee']);
  const random = new Random(seed, `trustees ${nodes}`);
  for (const [kind, { steps }] of Object.entries(KINDS)) {
    // A loss while a key is made costs 10 s, so the short tier has it only in one poll and in the second round of another.
    const late = ['vote', 'close', ...steps];
    for (const lostAt of byTier([random.pick(kind === 'secret' ? ['open', ...KEY] : late)], ['open', ...KEY, ...late])) {
      await t.test(`${kind}: a minority is lost at ${lostAt}`, () => holdPoll(assembly, random, `${kind}-${lostAt}`, kind, lostAt));
    }
  }
  await t.test('all seeds are erased, and the log verifies', async () => {
    const trustees = Array.from({ length: nodes }, (_, i) => `trustee${i + 1}`);
    await assembly.until('the notes are erased', () => trustees.every((trustee) => assembly.notes(trustee).length === 0));
    for (const trustee of trustees) assert.doesNotMatch(assembly.log(trustee), /level=error|false step|seed of this poll is lost|^conclave:/m);
    const backup = path.join(cluster.directory, 'backup');
    await cluster.json(['backup', 'save', backup]);
    await cluster.json(['backup', 'verify', backup]);
  });
});
