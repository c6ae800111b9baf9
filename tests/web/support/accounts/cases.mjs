// Decisions of every method and outcome, with their ballots. The expected results are counted by
// hand. The assembly is ada, bob, cy, di, ed and the two members named Di Fox. Where proxies count,
// ada votes for di and ed. Among the partners, max has the weight 5.

export const NAMES = {
  ada: 'Ada Lind',
  bob: 'Bob Sample',
  cy: 'Cy Young',
  di: 'Dinah Moe',
  ed: 'Ed Marsh',
  fox1: 'Di Fox',
  fox2: 'Di Fox',
  max: 'Max Stone',
  nora: 'Nora Applicant',
};

export const VOTE_MS = 10 * 60_000;

const vote = (policy, more) => ({
  name: 'vote',
  kind: 'vote',
  by: ['assembly'],
  policy,
  open_for: VOTE_MS,
  meeting: {},
  ...more,
});
const debate = (takes) => ({
  name: 'debate',
  kind: 'discussion',
  at_least: VOTE_MS,
  at_most: VOTE_MS,
  late: 'next',
  takes: [takes],
});
const track = (name, ...steps) => ({ [name]: { categories: [name], steps } });
const majority = { method: 'yesno', pass: [1, 2, '>'] };
const veto = { class: 'partners', trigger: 'explicit', share_of: 'roll' };

export const RULES = {
  title: 'Bylaws',
  default_category: 'plain',
  groups: {
    assembly: { initial: ['ada', 'bob', 'cy', 'di', 'ed', 'fox1', 'fox2'] },
    partners: { initial: ['ada', 'bob', 'max'] },
    board: { initial: ['chair', 'ada'] },
    auditor: { title: 'Auditor', seats: 1, term: 365 * 86_400_000 },
  },
  powers: {
    'meetings:assembly': ['board'],
    'meetings:partners': ['board'],
    polls: ['board'],
    rules: ['board'],
  },
  policies: {
    majority,
    thirds: { method: 'yesno', pass: [2, 3, '>='] },
    quorate: { ...majority, quorum: [2, 3, 'heads'] },
    sealed: { ...majority, hidden: 'sealed' },
    secret: { ...majority, hidden: 'secret' },
    vetoed: { ...majority, veto: { ...veto, revise: [1, 3], reject: [1, 3] } },
    returned: { ...majority, veto: { ...veto, revise: [1, 3], reject: [1, 1] } },
    points: { method: 'score', min: 0, max: 10, pass: [1, 2, '>'] },
    most: { method: 'approval', pass: [0, 1, '>='] },
    ranked: { method: 'ranked', unranked: 'last', tie: 'listed' },
    transfer: { method: 'stv', tie: 'listed' },
  },
  tracks: {
    ...track('plain', vote('majority')),
    ...track('proxied', vote('quorate', { delegation: { quorum: true } })),
    ...track('weighed', vote('majority', { by: ['partners'] })),
    ...track('debated', { ...debate('amend'), meeting: {} }, vote('majority')),
    ...Object.assign(
      ...['thirds', 'quorate', 'sealed', 'secret', 'vetoed', 'returned', 'points'].map((name) =>
        track(name, vote(name)),
      ),
    ),
    amend: { effects: [{ 'proposal.amend': {} }], steps: [vote('majority')] },
    admit: { admits: true, steps: [vote('majority')] },
    election: {
      elects: { group: 'auditor', before: 30 * 86_400_000 },
      steps: [debate('nominate'), vote('most', { routes: { tied: 'vote' } })],
    },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    bylaws: { may: ['rules'], steps: [{ ...vote('majority'), meeting: undefined }] },
  },
};

export const PREAMBLE = 'Whereas the roof leaks into the choir stalls.';
const LONG = Array.from({ length: 300 }, (_, i) => `Whereas reason number ${i} holds.`).join(
  '\n\n',
);
const ACCOUNTS = '\tIncome\tExpenses\nConcerts\t4,100\t900\nHall\t\t2,750';

const motion = (id, title, category, ballots, outcome, votes, more) => ({
  id,
  poll: `${id}-vote`,
  title,
  category,
  body: `Resolved, that the matter ${id} is settled.`,
  ballots,
  outcome,
  votes,
  ...more,
});
const threeToTwo = { ada: 'yes', bob: 'yes', cy: 'yes', di: 'no', ed: 'no' };
const vetoed = { ...threeToTwo, ada: { a: 'no', veto: true, why: 'It is too dear.' }, di: 'yes' };

// `votes` are those for and against, with proxies and weights. `round` counts the rounds of voting.
export const MOTIONS = [
  motion('boat', 'Buy a boat', 'plain', threeToTwo, 'passed', [3, 2]),
  motion('tour', 'Go on tour', 'plain', { ada: 'yes', bob: 'no', cy: 'no' }, 'failed', [1, 2]),
  motion('name', 'Take another name', 'thirds', threeToTwo, 'failed', [3, 2], { share: 2 / 3 }),
  motion('flag', 'Sew a flag', 'quorate', { ada: 'yes', bob: 'yes' }, 'no quorum', [2, 0]),
  motion('hall', 'Rent the hall', 'proxied', { ada: 'yes', bob: 'no', cy: 'no' }, 'passed', [3, 2]),
  motion('van', 'Sell the van', 'weighed', { max: 'yes', ada: 'no', bob: 'no' }, 'passed', [5, 2]),
  motion('gala', 'Hold a gala', 'vetoed', vetoed, 'veto', [3, 2]),
  motion('robe', 'Wear new robes', 'returned', vetoed, 'revision', [3, 2]),
  motion('seal', 'Pay the conductor', 'sealed', threeToTwo, 'passed', [3, 2], { hidden: 'sealed' }),
  motion('hush', 'Change the pianist', 'secret', threeToTwo, 'passed', [3, 2], {
    hidden: 'secret',
  }),
  motion('song', 'Sing in Latin', 'points', { ada: 9, bob: 8, cy: 1 }, 'passed'),
  motion('roof', 'Mend the roof', 'plain', threeToTwo, 'passed', [3, 2], {
    body: `${LONG}\n\nResolved, that we spend 7,250 euros.`,
  }),
  motion('books', 'Approve the accounts', 'plain', threeToTwo, 'passed', [3, 2], {
    body: ACCOUNTS,
  }),
  motion('hello', 'I sing alto', undefined, threeToTwo, 'passed', [3, 2], { concerns: 'nora' }),
  motion('less', 'A smaller rise', undefined, threeToTwo, 'passed', [3, 2], {
    amends: 'dues',
    body: `${PREAMBLE}\n\nThe dues are 135 euros.`,
  }),
  motion('dues', 'Raise the dues to 150 euros', 'debated', threeToTwo, 'passed', [3, 2], {
    body: `${PREAMBLE}\n\nThe dues are 150 euros.`,
    amendedTo: `${PREAMBLE}\n\nThe dues are 135 euros.`,
    round: 2,
  }),
];

const OPTIONS = { oak: 'Oakwood', elm: 'Elmhurst', ash: 'Ashford' };
const straw = (id, title, policy, ballots, winner, more) => ({
  id: 'q',
  poll: id,
  title,
  policy,
  options: OPTIONS,
  ballots,
  outcome: 'passed',
  winner,
  isStraw: true,
  ...more,
});
const ranks = (...ids) => ids.map((id) => [id]);

// `figures` are the approvals, the sums of the scores or the first preferences.
export const STRAW_POLLS = [
  straw(
    'trip',
    'Our next trip',
    'most',
    { ada: ['elm'], bob: ['elm', 'oak'], cy: ['elm'] },
    'elm',
    { figures: { elm: 3, oak: 1, ash: 0 }, closesEarly: true },
  ),
  straw('inn', 'The best inn', 'points', { ada: { oak: 2, elm: 4, ash: 9 } }, 'ash', {
    figures: { ash: 9, elm: 4, oak: 2 },
  }),
  straw(
    'site',
    'The site of the camp',
    'ranked',
    { ada: ranks('oak', 'elm'), bob: ranks('oak', 'ash'), cy: ranks('elm', 'oak') },
    'oak',
  ),
  // Ashford goes out, and its vote gives Elmhurst the quota of 3.
  straw(
    'twin',
    'Our twin town',
    'transfer',
    {
      ada: ranks('oak'),
      bob: ranks('oak'),
      cy: ranks('elm'),
      di: ranks('elm'),
      ed: ranks('ash', 'elm'),
    },
    'elm',
  ),
];

const election = (round, ballots, outcome, more) => ({
  title: 'Election: Auditor',
  options: { fox1: 'Di Fox', fox2: 'Di Fox' },
  round,
  ballots,
  outcome,
  ...more,
});

// The cluster names these polls.
export const ELECTIONS = [
  election(2, { ada: ['fox1'], bob: ['fox2'] }, 'tied'),
  election(3, { ada: ['fox2'], bob: ['fox2'], cy: ['fox1'] }, 'passed', { winner: 'fox2' }),
];
