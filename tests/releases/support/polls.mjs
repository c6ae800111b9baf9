// Holds seeded random polls of every method. With so few voters, ties and rare outcomes are common.
import { Random } from '../../chaos/lib/random.mjs';
import { callPatiently } from '../../process/support/chair.mjs';
import { inParallel, until } from '../../process/support/cluster.mjs';

const VOTERS = ['ada', 'bob', 'cyd', 'dan', 'eve', 'fay'];
const VETO_GROUP = ['ada', 'bob'];
const EXPERTS = ['cyd', 'dan'];
const OPTIONS = ['fox', 'owl', 'cat', 'elk', 'bee'];

export const methodsOf = (version) => [
  'yesno',
  'score',
  ...(version >= 4 ? ['approval', 'ranked', 'stv'] : []),
];

export const outcomesOf = (version) => [
  'passed',
  'failed',
  'no_quorum',
  'rejected_by_veto',
  'to_revision',
  'experts_missing',
  'cancelled',
  ...(version >= 4 ? ['tied'] : []),
];

function drawPolicy(random, method, hasOptions) {
  const pass = random.pick([
    [1, 2, '>'],
    [1, 2, '>='],
    [2, 3, '>='],
  ]);
  const base = random.pick(['decisive', 'cast', 'eligible']);
  const policy = {
    method,
    ...{
      yesno: { pass, base },
      score: { pass, min: 0, max: 2 },
      approval: { pass, base },
      ranked: { unranked: random.pick(['last', 'skip']), none: random.chance(0.5) },
      stv: {},
    }[method],
  };
  if (hasOptions) policy.tie = method === 'stv' ? 'listed' : random.pick(['said', 'listed']);
  if (random.chance(0.3)) policy.quorum = [2, 3, random.pick(['heads', 'weight'])];
  const hasVeto = method !== 'stv' && random.chance(0.3);
  if (hasVeto) {
    policy.veto = {
      class: 'elders',
      trigger: 'explicit',
      share_of: 'roll',
      reject: [1, 1],
      revise: [1, 2],
    };
  } else if (method !== 'stv' && random.chance(0.3)) {
    policy.experts = { domain: 'law', approvals: 1, objections: 0 };
  }
  return policy;
}

function drawAnswer(random, voter, { id, policy, options }) {
  const some = random
    .shuffle(options)
    .slice(0, random.between(policy.unranked === 'skip' ? 2 : 1, options.length || 1));
  const perOption = (draw) =>
    options.length > 0 ? Object.fromEntries(options.map((option) => [option, draw()])) : draw();
  const answer = { q: id, a: some };
  if (policy.method === 'yesno') answer.a = random.pick(['yes', 'yes', 'no']);
  if (policy.method === 'score') answer.a = perOption(() => random.between(0, 2));
  if (random.chance(0.1)) answer.a = 'abstain';
  if (policy.veto && VETO_GROUP.includes(voter) && random.chance(0.7)) {
    Object.assign(answer, {
      a: 'abstain',
      veto: options.length > 0 ? some : true,
      why: 'Größer als „nötig“.',
    });
  }
  if (policy.experts && EXPERTS.includes(voter))
    answer.review = perOption(() => random.pick(['approve', 'object']));
  return answer;
}

// Holds a poll with a question for each of the five methods, or with five of those that exist.
async function holdPoll(team, { version, seed }, number) {
  const random = new Random(seed, `poll/${number}`);
  const poll = `poll-${number}`;
  const methods = methodsOf(version);
  const drawn = [0, 1, 2, 3, 4].map((i) => {
    const method = methods[i % methods.length];
    const hasOptions =
      version >= 4 && (method === 'score' ? random.chance(0.5) : method !== 'yesno');
    return {
      id: `q${number}-${i}`,
      policy: drawPolicy(random, method, hasOptions),
      options: hasOptions ? OPTIONS.slice(0, random.between(2, OPTIONS.length)) : [],
    };
  });
  for (const { id, policy } of drawn) await team.submit('chair', 'policy.put', { id, policy });
  const questions = drawn.map(({ id, policy, options }) => ({
    id,
    title: id,
    policy: id,
    ...(options.length > 0 && {
      options: options.map((option) => ({ id: option, title: option })),
      winners: policy.veto || policy.experts ? 1 : random.between(1, options.length - 1),
    }),
  }));
  await team.submit('chair', 'poll.open', {
    id: poll,
    title: poll,
    open_for_ms: 3_600_000,
    classes: ['voters'],
    questions,
    ...(version >= 4 && random.chance(0.3) && { delegation: {} }),
  });
  for (const voter of random.shuffle(VOTERS).slice(0, number % (VOTERS.length + 1))) {
    await team.submit(voter, 'ballot.cast', {
      poll,
      answers: drawn.map((question) => drawAnswer(random, voter, question)),
    });
  }
  if (number % 10 === 9)
    await team.submit('chair', 'poll.cancel', { id: poll, reason: 'Too early.' });
  else await team.submit('chair', 'poll.close', { id: poll });
}

// Holds the polls whose decisions have links, a changed roll, or an end that nobody has ordered.
async function holdSpecialPolls(team, version) {
  const open = async (id, question, answer, more = {}) => {
    const questions = [{ id: 'q', title: id, policy: 'simple-majority', ...question }];
    await team.submit('chair', 'poll.open', {
      id,
      title: id,
      open_for_ms: 3_600_000,
      classes: ['elders'],
      questions,
      ...more,
    });
    for (const voter of answer ? VETO_GROUP : [])
      await team.submit(voter, 'ballot.cast', { poll: id, answers: [{ q: 'q', a: answer }] });
  };
  const close = (id) => team.submit('chair', 'poll.close', { id });
  const decide = (id, question, answer) => open(id, question, answer).then(() => close(id));

  await team.submit('ada', 'proposal.submit', { id: 'old', title: 'Old', body: 'Old.' });
  await decide('first', { proposal: 'old' }, 'no');
  await decide('second', { proposal: 'old', supersedes: 'first/q' }, 'yes');
  await decide('third', { proposal: 'old', supersedes: 'second/q' }, 'no');
  if (version >= 4) {
    await team.submit('ada', 'proposal.submit', {
      id: 'new',
      title: 'New',
      body: 'New.',
      replaces: ['old'],
    });
    await decide('replacing', { proposal: 'new' }, 'yes');
  }
  const policy = {
    method: 'yesno',
    pass: [1, 2, '>'],
    revote: 'final',
    early_close: { min_open_ms: 0 },
  };
  await team.submit('chair', 'policy.put', { id: 'quick', policy });
  await open('settled', { policy: 'quick' }, 'yes');
  await open('expired', {}, null, { open_for_ms: 1000 });
  await open('shrunk', {}, 'yes');
  await team.submit('chair', 'member.revoke', { id: 'bob', reason: 'The key is lost.' });
  await close('shrunk');
  await until(
    'all polls have ended',
    async () =>
      (await callPatiently(team.connection, 'poll.list', { state: 'open' })).items.length === 0,
  );
}

// `team` is a Team of tests/web/support/world.mjs, and `version` the state machine version.
export async function holdPolls(team, { version, seed, count }) {
  for (const id of VOTERS) {
    await team.admit(id, {
      weight: id === 'eve' ? 2 : 1,
      classes: VETO_GROUP.includes(id) ? ['voters', 'elders'] : ['voters'],
      roles: EXPERTS.includes(id) ? ['expert:law'] : [],
    });
  }
  if (version >= 4) await team.submit('fay', 'delegation.set', { to: 'eve' });
  await inParallel([...Array(count).keys()], 4, (number) =>
    holdPoll(team, { version, seed }, number),
  );
  await holdSpecialPolls(team, version);
}
