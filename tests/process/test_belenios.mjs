// Holds a secret poll of each method on a real cluster, and lets belenios-tool check its export. The tool shares no code with Conclave.
// Each poll has a revote, and a copied ballot that a lying node lets in. Then a trustee is lost. Last, the tool must refuse spoiled archives.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client, newKey, signCommand } from './second-client/client.mjs';
import { BASE_POINT, readArchive, signBallot, writeArchive } from './support/belenios.mjs';
import { Cluster, binaryDirectory, run, sourceDirectory, until } from './support/cluster.mjs';

const LIAR = 3; // this node checks no proofs
const VOTERS = ['chair', 'ada', 'bob', 'cy']; // and eve, whose ballots are void
const OPTIONS = ['fox', 'owl', 'cat'].flatMap((id) => ['--option', id]);
const question = (id, policy) => ['--question', `${id},policy=${policy},title=Which?`];

// `first` is the ballot that the chair replaces. `result` is counted by hand, in the form of Belenios: abstentions first, the digits 1, 2, 4
// and 3 of each score, and rankings with the rank of each option and of `none`. `tally` is a part of what the cluster must say.
const POLLS = {
  yesno: {
    questions: question('q', 'simple-majority'),
    first: 'q=no', ballots: ['q=yes', 'q=yes', 'q=no', 'q=abstain'],
    result: [[1, 2, 1]],
    tally: (tally) => assert.deepEqual([tally.yes[0], tally.no[0], tally.abstain[0]], ['2', '1', '1']),
  },
  approval: {
    questions: [...question('q', 'approval'), ...OPTIONS],
    first: 'q=cat', ballots: ['q=fox,owl', 'q=fox', 'q=owl,fox', 'q=abstain'],
    result: [[1, 3, 2, 0]],
    tally: (tally) => assert.deepEqual(tally.result.approvals, { fox: '3', owl: '2', cat: '0' }),
  },
  score: {
    questions: [...question('q', 'marks'), ...OPTIONS.slice(0, 4)],
    first: 'q=fox:0,owl:10', ballots: ['q=fox:10,owl:0', 'q=fox:7,owl:2', 'q=fox:8,owl:5', 'q=abstain'],
    result: [[1, 3, 2, 3, 2, 1, 1, 1, 0]],
    tally: (tally) => assert.deepEqual(tally.result.sums, { fox: '25', owl: '7' }),
  },
  ranked: {
    questions: [...question('q', 'ranked'), ...OPTIONS],
    first: 'q=cat', ballots: ['q=owl,fox,cat', 'q=owl=cat,none', 'q=fox,owl', 'q=abstain'],
    result: [[[0, 0, 0, 0], [0, 1, 1, 2], [1, 2, 0, 0], [2, 1, 3, 0]]],
    tally: (tally) => assert.deepEqual([tally.result.winners, tally.result.pairs.owl.fox], [['owl'], '2']),
  },
  stv: {
    questions: [...question('q', 'seats'), ...OPTIONS, '--winners', '2'],
    first: 'q=owl', ballots: ['q=fox,cat', 'q=fox,cat,owl', 'q=fox,cat', 'q=cat'],
    result: [[[0, 0, 1], [1, 0, 2], [1, 0, 2], [1, 3, 2]]],
    tally: (tally) => assert.deepEqual(tally.result.winners, ['fox', 'cat']),
  },
  mixed: {
    questions: [...question('q', 'marks'), ...question('r', 'seats'), ...OPTIONS, ...question('y', 'simple-majority')],
    first: 'q=0 r=cat y=no', ballots: ['q=9 r=fox y=yes', 'q=3 r=owl,fox y=yes', 'q=abstain r=fox,cat,owl y=no', 'q=4 r=abstain y=yes'],
    result: [[1, 1, 2, 2, 1], [[0, 0, 0], [1, 0, 0], [1, 3, 2], [2, 1, 0]], [0, 3, 1]],
    tally: (tally) => assert.equal(tally.score_sum, '16'),
  },
};

const check = (directory) => run(path.join(sourceDirectory, 'tools/check-belenios'), [directory]);

async function start(t) {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const programs = path.join(cluster.directory, 'bin');
  fs.mkdirSync(programs);
  fs.symlinkSync(path.join(binaryDirectory, 'conclaved-without-signatures'), path.join(programs, 'conclaved'));
  fs.symlinkSync(path.join(binaryDirectory, 'conclave'), path.join(programs, 'conclave'));
  await cluster.local('stop', String(LIAR));
  cluster.programs = programs;
  await cluster.local('restart', String(LIAR));
  cluster.programs = binaryDirectory;

  const keys = { chair: path.join(cluster.data, 'chair.key') };
  for (const member of VOTERS.slice(1)) keys[member] = await cluster.admit(member);
  const eve = newKey();
  await cluster.json(['member', 'admit', 'eve', '--public-key', Buffer.from(eve.publicKey).toString('hex')]);
  const marks = path.join(cluster.directory, 'marks.json');
  fs.writeFileSync(marks, JSON.stringify({ method: 'score', min: 0, max: 10, pass: [1, 2, '>='] }));
  await cluster.json(['policy', 'put', 'marks', marks]);
  const liar = await Client.connect(cluster.endpoint(LIAR));
  t.after(() => liar.close());
  return { cluster, keys, eve, liar };
}

async function copyBallot({ eve, liar }, poll) {
  const hello = await liar.call('hello');
  await liar.prove({ member: 'eve', seed: eve.seed });
  const { hidden: { key } } = await liar.call('poll.get', { id: poll });
  const { items: [{ hidden }] } = await liar.call('poll.box', { id: poll });
  const command = signCommand({ cluster: hello.cluster, author: 'eve', seed: eve.seed, kind: 'ballot.cast', body: { poll, number: 1, key, hidden } });
  await liar.call('submit', { command });
}

async function vote(world, id, poll) {
  const { cluster, keys } = world;
  await cluster.json(['poll', 'open', id, '--title', 'Mascot', '--secret', '--for', '1h', ...poll.questions]);
  const cast = (member, answers) => cluster.json(['vote', id, ...answers.split(' ')], { key: keys[member] });
  await cast('chair', poll.first);
  await Promise.all(VOTERS.map((member, index) => cast(member, poll.ballots[index])));
  await copyBallot(world, id);
}

// Closes the poll, and expects that the cluster, the tool and the hand count agree. Returns the directory of the archive.
async function closeAndCheck(t, { cluster }, id, poll) {
  await cluster.json(['poll', 'close', id, '--yes']);
  await until(`${id} is decided`, async () => (await cluster.json(['poll', 'show', id])).state === 'closed');
  poll.tally((await cluster.json(['tally', id])).questions[0]);
  const directory = path.join(cluster.directory, id);
  const exported = await cluster.json(['export', '--belenios', id, directory]);
  assert.deepEqual([exported.ballots, exported.void, path.dirname(exported.file)], ['4', '1', directory]);
  const { status, out, error } = await check(directory);
  t.diagnostic(`${error}${out}`.trim().split('\n').filter((line) => !line.includes(directory)).join(' | '));
  assert.equal(status, 0, error);
  assert.match(error, /all checks passed/);
  assert.match(out, /^belenios-tool 3\.[^]*^4 ballots are valid/m);
  const { result } = JSON.parse(out.trim().split('\n').at(-1));
  assert.deepEqual(result.map((values) => (Array.isArray(values[0]) ? values.sort() : values)), poll.result);
  return directory;
}

async function expectRefusal(cluster, args, status, message) {
  const result = await cluster.conclave(['export', ...args]);
  assert.match(result.error, message);
  assert.equal(result.status, status);
}

// --- Spoiled archives. Each has one fault, and right hashes and signatures. ---

const payloads = (archive, type) => archive.events.filter((event) => event.type === type).map((event) => event.payload);
const spoil = (proof) => { proof.response = String(BigInt(proof.response) + 1n); };

// Adds the valid ballot of a new voter, which belenios-tool makes, but not to the encrypted tally.
async function omitBallot(archive, directory) {
  const tool = async (...args) => {
    const result = await run(process.env.BELENIOS_TOOL ?? 'belenios-tool', args, { directory });
    assert.equal(result.status, 0, result.error);
    return result.out;
  };
  const read = (ending) => JSON.parse(fs.readFileSync(path.join(directory, fs.readdirSync(directory).find((name) => name.endsWith(ending))), 'utf8'));
  const [setup] = payloads(archive, 'Setup');
  fs.mkdirSync(directory);
  await tool('setup', 'generate-credentials', '--uuid', setup.election.uuid, '--group', 'Ed25519', '--count', '1');
  setup.credentials.push(read('.pubcreds')[0].split(',')[0]);
  writeArchive(directory, { ...archive, events: archive.events.slice(0, 1) });
  fs.writeFileSync(path.join(directory, 'credential'), Object.values(read('.privcreds'))[0]);
  fs.writeFileSync(path.join(directory, 'choice'), '[[0,0,1]]');
  const payload = JSON.parse(await tool('election', 'generate-ballot', '--privcred', 'credential', '--choice', 'choice'));
  archive.events.splice(1, 0, { type: 'Ballot', payload });
  Object.assign(payloads(archive, 'EncryptedTally')[0], { num_tallied: 5, total_weight: 5 });
}

const REFUSED = /the tool refuses the archive/;
const BAD_BALLOT = /the tool refuses the archive|the ballot \w+ is not valid/; // `election verify` finds it only sometimes
// Each row has the poll, the expected message and the change. The gaps of `election verify` show only in a poll without shuffles.
const FAULTS = {
  key: ['mixed', REFUSED, (archive) => spoil(payloads(archive, 'Setup')[0].trustees[0][1].verification_keys[0].pok)],
  ballot: ['yesno', BAD_BALLOT, (archive) => {
    const [ballot] = payloads(archive, 'Ballot');
    spoil(ballot.answers[0].individual_proofs[1][0]);
    signBallot(ballot, VOTERS[0]);
  }],
  copy: ['yesno', BAD_BALLOT, (archive) => { // two voters copy each other, so the tally stays right
    const ballots = payloads(archive, 'Ballot');
    [ballots[0].answers, ballots[1].answers] = [ballots[1].answers, ballots[0].answers];
    ballots.forEach((ballot, index) => signBallot(ballot, VOTERS[index]));
  }],
  shuffle: ['mixed', REFUSED, (archive) => { // the last shuffle doubles a ranking, and all later steps fit it
    const parts = payloads(archive, 'PartialDecryption').flatMap(({ payload }) => [payload.decryption_factors[1], payload.decryption_proofs[1]]);
    for (const list of [payloads(archive, 'Shuffle').at(-1).payload.ciphertexts[0], ...parts, payloads(archive, 'Result')[0].result[1]]) list[0] = list[1];
  }],
  factor: ['mixed', REFUSED, (archive) => { payloads(archive, 'PartialDecryption')[0].payload.decryption_factors[1][0] = BASE_POINT; }],
  'proof of a factor': ['mixed', REFUSED, (archive) => spoil(payloads(archive, 'PartialDecryption')[0].payload.decryption_proofs[1][0])],
  tally: ['yesno', /the tool refuses the archive|the encrypted tally is not the sum/, omitBallot],
  result: ['mixed', REFUSED, (archive) => { payloads(archive, 'Result')[0].result[2][1]++; }],
  'no result': ['yesno', /the archive has no result/, (archive) => archive.events.pop()],
};

test('belenios-tool checks the secret polls of a cluster', { timeout: 1_500_000 }, async (t) => {
  const world = await start(t);
  const { cluster } = world;
  const { mixed, ...methods } = POLLS;
  for (const [id, poll] of Object.entries(methods)) {
    await t.test(id, async (t) => {
      await vote(world, id, poll);
      await closeAndCheck(t, world, id, poll);
    });
  }

  const directory = path.join(cluster.directory, 'mixed');
  await t.test('three methods in one poll, whose first trustee is lost after the vote', async (t) => {
    await vote(world, 'mixed', mixed);
    await expectRefusal(cluster, ['--belenios', 'mixed', directory], 6, /poll "mixed" is not decided yet/);
    await cluster.local('kill', 'trustee1');
    const archive = readArchive(await closeAndCheck(t, world, 'mixed', mixed));
    for (const type of ['Shuffle', 'PartialDecryption']) assert.deepEqual(payloads(archive, type).map(({ owner }) => owner).sort(), [2, 3]);
  });

  await t.test('a key of the two trustees that are left', async (t) => {
    await vote(world, 'short', POLLS.ranked);
    const archive = readArchive(await closeAndCheck(t, world, 'short', POLLS.ranked));
    assert.equal(payloads(archive, 'Setup')[0].trustees[0][1].certs.length, 2);
  });

  await t.test('the export is the same each time, and says what its numbers mean', async () => {
    const archive = readArchive(directory);
    const before = fs.readFileSync(path.join(directory, archive.name));
    const { out } = await cluster.conclave(['export', '--belenios', 'mixed', directory]);
    assert.equal(out, `exported 4 ballots to ${directory}/${archive.name}\nleft out 1 void ballot\n`
      + 'q1 is q: abstain, the digits worth 1, 2, 4, 3 above the score 0\n'
      + 'q2 is r: in each ballot, the rank of fox, owl, cat\nq3 is y: abstain, yes, no\n');
    assert.deepEqual(fs.readFileSync(path.join(directory, archive.name)), before);

    // So a spoiled archive differs only by its fault.
    payloads(archive, 'Ballot').forEach((ballot, index) => signBallot(ballot, VOTERS[index]));
    writeArchive(`${directory}-again`, archive);
    assert.deepEqual(fs.readFileSync(path.join(`${directory}-again`, archive.name)), before);
  });

  for (const [name, [poll, message, change]] of Object.entries(FAULTS)) {
    await t.test(`a spoiled archive is refused: ${name}`, async (t) => {
      const archive = readArchive(path.join(cluster.directory, poll));
      await change(archive, `${directory}-${name}-scratch`);
      writeArchive(`${directory}-${name}`, archive);
      const { status, error } = await check(`${directory}-${name}`);
      t.diagnostic(error.trim().split('\n').slice(-2).join(' | '));
      assert.match(error, message);
      assert.equal(status, 1);
    });
  }

  await t.test('only a decrypted secret poll can be exported', async () => {
    const unused = path.join(cluster.directory, 'unused');
    await cluster.json(['poll', 'open', 'plain', '--title', 'Plain', '--for', '1h', ...POLLS.yesno.questions]);
    await cluster.json(['poll', 'open', 'dropped', '--title', 'Dropped', '--secret', '--for', '1h', ...POLLS.yesno.questions]);
    await cluster.json(['poll', 'cancel', 'dropped', '--reason', 'Not needed']);
    await expectRefusal(cluster, ['--belenios', 'plain', unused], 6, /poll "plain" is not secret/);
    await expectRefusal(cluster, ['--belenios', 'dropped', unused], 6, /ended without a decrypted count/);
    await expectRefusal(cluster, ['--belenios', 'nothing', unused], 3, /unknown_poll/);
    await expectRefusal(cluster, ['--belenios', 'yesno'], 2, /needs a directory/);
    await expectRefusal(cluster, ['--belenios', 'yesno', unused, '--out', 'x'], 2, /exclude each other/);
    await expectRefusal(cluster, [unused], 2, /only --belenios takes a directory/);
    await expectRefusal(cluster, ['--belenios', 'yesno', directory], 2, /has the archive of another poll/);
    assert.equal(fs.existsSync(unused), false);
    assert.equal(fs.readdirSync(directory).length, 1);
  });
});
