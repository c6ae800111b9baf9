// Fills a cluster with a group whose tracks have routes, attached proposals, meetings and elections. Each of them is left in a state that its page
// must explain.
import { until } from '../../process/support/cluster.mjs';
import { Team } from './world.mjs';

const MINUTE_MS = 60_000;
const DAY_MS = 1440 * MINUTE_MS;
const SHORT_MS = 5 * MINUTE_MS;
const NAMES = { ada: 'Ada Example', ben: 'Ben Sample', carla: 'Carla Muster' };
const MEMBERS = Object.keys(NAMES);

const vote = (policy, more) => ({ name: 'vote', kind: 'vote', by: ['core'], policy, open_for: DAY_MS, ...more });
const talk = (name, ms, takes, more) => ({ name, kind: 'discussion', at_least: ms, at_most: ms, late: 'next', takes, ...more });
const election = (group, ms) => ({ elects: { group, before: 42 * DAY_MS }, steps: [talk('nominations', ms, ['nominate']), vote('election', { open_for: ms })] });
const file = {
  title: 'Bylaws',
  groups: {
    core: { initial: MEMBERS },
    council: { title: 'The council', seats: 2, term: 365 * DAY_MS, cap: 1 },
    auditor: { title: 'The auditor', seats: 1, term: 365 * DAY_MS },
  },
  powers: { meetings: ['core'] },
  policies: {
    three: { method: 'yesno', conditions: ['yes >= 3', 'yes > no'], revote: 'final', close_when: 'missing < 1' },
    election: { method: 'approval', pass: [0, 1, '>='] },
    majority: { method: 'yesno', pass: [1, 2, '>'] },
  },
  tracks: {
    code: { categories: ['code'], steps: [
      { name: 'lazy', kind: 'review', by: ['core'], approvals: 0, at_least: 3 * DAY_MS, routes: { done: 'enact', objected: 'vote' } }, vote('three')] },
    trial: { categories: ['trial'], steps: [vote('three', { routes: { failed: 'postpone' } })] },
    motion: { categories: ['motion'], steps: [talk('debate', DAY_MS, ['change'], { meeting: {} }), vote('three')] },
    change: { effects: [{ 'proposal.amend': {} }], steps: [vote('three')] },
    'elect-council': election('council', SHORT_MS),
    'elect-auditor': election('auditor', DAY_MS),
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    amend: { may: ['rules'], steps: [vote('majority', { by: ['members'] })] },
  },
};

// The cluster must run on `clock`. Ada and Ben win the council's election, but have one employer, so Carla is seated in Ben's place.
export async function fillCouncil(cluster, clock) {
  const team = new Team(cluster.data, cluster.portBase + 101);
  const as = (...words) => team.submit(...words);
  const reaches = (id, is) => until(`the next step of ${id}`, async () => is(await (await fetch(`${cluster.webUrl()}/api/v1/proposals/${id}`)).json()));
  const cast = async (id, answers) => {
    await reaches(id, ({ stage }) => stage === 'voting');
    for (const [i, a] of answers.entries()) await as(MEMBERS[i], 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a }] });
  };
  const propose = (id, title, more) => as('ada', 'proposal.submit', { id, title, body: `${title}.`, ...more });
  for (const [id, name] of Object.entries(NAMES)) await team.admit(id, { name, kind: 'person' });
  await as('chair', 'constitution.apply', { file });

  for (const id of ['ada', 'ben']) await as(id, 'member.affiliate', { affiliation: 'Acme' });
  for (const [group, members] of Object.entries({ council: MEMBERS, auditor: ['ben'] })) {
    const main = `election.${group}.1`;
    await reaches(main, ({ stage }) => stage === 'submitted');
    for (const member of members) await as(member, 'proposal.submit', { id: `${member}-${group}`, title: 'Nomination', body: '', main, track: 'nominate', member });
  }
  await as('ada', 'meeting.call', { id: 'spring', title: 'Spring meeting', group: 'core', at: Date.now() + SHORT_MS, for_ms: 120 * MINUTE_MS });
  await propose('dues', 'Dues of 20', { category: 'motion' });
  clock.set(SHORT_MS);
  await cast('election.council.1', [MEMBERS, ['ada', 'ben'], ['ada']]);
  clock.set(3 * SHORT_MS);
  await reaches('election.council.1', ({ stage }) => stage === 'accepted');

  await reaches('dues', ({ debate }) => debate?.takes.length > 0);
  await as('ada', 'meeting.attend', { id: 'spring' });
  await as('ben', 'proposal.submit', { id: 'more', title: 'Dues of 30', body: 'Dues of 30.', main: 'dues', track: 'change' });

  await propose('cache', 'Add a cache', { category: 'code' });
  await propose('tabs', 'Use tabs', { category: 'code' });
  await as('ben', 'proposal.review', { id: 'tabs', verdict: 'object', reason: 'Spaces are better.' });
  await propose('boat', 'Buy a boat', { category: 'trial' });
  await cast('boat', ['yes', 'yes', 'no']);
  await reaches('boat', ({ step }) => step.state === 'postponed');
  return team;
}
