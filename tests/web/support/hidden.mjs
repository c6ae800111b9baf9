// Opens sealed and secret polls, and casts ballots in them with the modules of the pages. The cluster needs a gateway and trustees.
import { until } from '../../process/support/cluster.mjs';
import { clientModule } from './page_module.mjs';

const { hiddenBallot } = await clientModule('hidden/ballot.ts');
const { signedTerms } = await clientModule('hidden/terms.ts');

const DAY_MS = 86_400_000;
const PATIENCE_MS = 120_000;

export class HiddenPolls {
  constructor(cluster, team) {
    this.site = cluster.webUrl();
    this.team = team;
  }

  // Returns an answer of the HTTP API, or null for the status 404.
  async get(address) {
    const answer = await fetch(`${this.site}/api/v1/${address}`);
    if (!answer.ok && answer.status !== 404) throw new Error(`${address}: ${await answer.text()}`);
    return answer.ok ? answer.json() : null;
  }

  // Waits until the poll is in this phase and round, and returns it.
  reaches(id, phase, round = 1) {
    return until(`${id} is ${phase} in round ${round}`, async () => {
      const poll = await this.get(`polls/${id}`);
      return poll.hidden.phase === phase && poll.hidden.round === String(round) && poll;
    }, PATIENCE_MS);
  }

  // Opens a poll as the chair. By default it has one question `q`, of yes or no.
  open(id, title, more) {
    return this.team.submit('chair', 'poll.open', { id, title, open_for_ms: DAY_MS, questions: [{ id: 'q', title, policy: 'simple-majority' }], ...more });
  }

  // Waits for the key of a round, and returns {poll, terms}.
  async ready(id, round = 1) {
    const poll = await this.reaches(id, 'open', round);
    return { poll, terms: signedTerms(await this.get(`polls/${id}/key`), this.team.cluster.toString('hex'), poll) };
  }

  async authorOf(id, member) {
    return { voter: (await this.get(`polls/${id}/roll?member=${member}`)).items[0], member: await this.get(`members/${member}`) };
  }

  // Casts a ballot for each member of `ballots`. A ballot is a list of answers, or only the `a` of the first question.
  async cast(id, ballots, round = 1) {
    const ready = await this.ready(id, round);
    for (const [member, given] of Object.entries(ballots)) {
      const earlier = await this.get(`polls/${id}/ballots/${member}`);
      const answers = given[0]?.q ? given : [{ q: ready.poll.questions[0].question, a: given }];
      await this.team.submit(member, 'ballot.cast', await hiddenBallot({ ...ready, earlier }, await this.authorOf(id, member), answers));
    }
  }

  // Closes the last round of a poll as the chair, and waits for the decision.
  async decide(id, round = 1) {
    await this.team.submit('chair', 'poll.close', { id });
    return this.reaches(id, 'ended', round);
  }
}

// Adds hidden polls to the team of world.mjs. "blind" and "ballot-box" are open, "twice" is in its second round, and "revised" and "ranking" are
// decided.
export async function fillHidden(cluster, team) {
  const polls = new HiddenPolls(cluster, team);
  const twice = { hidden: 'sealed', second: { for_ms: DAY_MS } };
  const options = ['Fox', 'Owl', 'Cat'].map((title) => ({ id: title.toLowerCase(), title }));
  await polls.open('blind', 'Shall we move?', { hidden: 'sealed' });
  await polls.open('ballot-box', 'Does Zoe join?', { hidden: 'secret' });
  await polls.open('twice', 'A second server?', twice);
  await polls.open('revised', 'A longer lunch?', twice);
  await polls.open('ranking', 'Our mascot', { hidden: 'secret', questions: [{ id: 'q', title: 'Our mascot', policy: 'ranked', options }] });
  for (const id of ['blind', 'ballot-box']) await polls.cast(id, { bob: 'yes', cleo: 'no' });
  for (const id of ['twice', 'revised']) {
    await polls.cast(id, { ada: 'yes', bob: 'yes', cleo: [{ q: 'q', a: 'no', why: 'It costs too much.' }], dan: 'no', mia: 'yes', leo: 'abstain' });
    await team.submit('chair', 'poll.close', { id });
  }
  const roll = (await polls.get('polls/ranking/roll')).items;
  await polls.cast('ranking', Object.fromEntries(roll.map(({ member }, at) => [member, at % 3 ? ['owl', 'fox'] : ['cat', 'owl', 'fox']])));
  await polls.cast('revised', { cleo: [{ q: 'q', a: 'yes', why: 'Ada has convinced me.' }] }, 2);
  await Promise.all([polls.decide('ranking'), polls.decide('revised', 2), polls.reaches('twice', 'open', 2)]);
}
