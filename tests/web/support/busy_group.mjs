// A group of ten members and an applicant under a template, with the ids that pages make. It has some of all that happens in a year.
import { generateKeyPairSync } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { decode } from '../../chaos/lib/rpc.mjs';
import { Clock } from '../../process/support/clock.mjs';
import { Cluster, sourceDirectory, until } from '../../process/support/cluster.mjs';
import { idOf, newKey } from './club.mjs';
import { bearer } from './token.mjs';
import { Team } from './world.mjs';

const DAY_MS = 86_400_000;
const NAMES = [
  'Ada',
  'Ben',
  'Carla',
  'Diego',
  'Greta',
  'Hugo',
  'Imani',
  'Jonas',
  'Kaisa',
  'Noor',
].map((name) => `${name} Example`);
const [ada, ben, carla, diego, greta, hugo, imani, jonas, kaisa, noor] = NAMES.map(idOf);
export const people = { officer: ada, member: diego, applicant: noor, lost: hugo, gone: jonas };

export class BusyGroup {
  offsetMs = 0;
  proposals = 0;

  static async start(t, template) {
    const group = new this();
    const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
    group.clock = new Clock(path.join(directory, 'offset'));
    group.cluster = await Cluster.start(t, 3, {
      web: true,
      trustees: true,
      environment: group.clock.environment,
    });
    group.team = new Team(group.cluster.data, group.cluster.portBase + 101);
    const { now } = Date;
    t.mock.method(Date, 'now', () => now() + group.offsetMs); // commands expire by the cluster's clock
    t.after(() => group.team.close());
    t.after(() => fs.rmSync(directory, { recursive: true }));
    await group.found(template);
    return group;
  }

  async get(address) {
    return (await fetch(`${this.cluster.webUrl()}/api/v1/${address}`)).json();
  }

  reaches(id, stage) {
    return until(
      `the stage ${stage} of ${id}`,
      async () => (await this.get(`proposals/${id}`)).stage === stage,
    );
  }

  // Sets the clock to just after the deadline of a proposal's step.
  async endStep(id) {
    const { step } = await this.get(`proposals/${id}`);
    this.offsetMs += Number(step.due) + 60_000 - Date.now();
    this.clock.set(this.offsetMs);
    await until(
      `the end of a step of ${id}`,
      async () => JSON.stringify((await this.get(`proposals/${id}`)).step) !== JSON.stringify(step),
    );
    await until('the gateway checks tokens by the new time', () => this.acceptsNewTime());
  }

  async acceptsNewTime() {
    const { Authorization } = bearer({
      cluster: Buffer.from((await this.get('')).cluster, 'hex'),
      member: 'nobody',
      key: generateKeyPairSync('ed25519'),
    });
    const address = `${this.cluster.webUrl()}/api/v1/members`;
    const refusal = await (await fetch(address, { headers: { Authorization } })).text();
    return !refusal.includes('15 minutes at most');
  }

  // The office of auditor is empty, so that its secret election begins at once.
  async found(template) {
    const templates = JSON.parse(
      fs.readFileSync(
        path.join(sourceDirectory, 'tools/conclave-web/pages/lib/templates.json'),
        'utf8',
      ),
    );
    const file = { ...decode(Buffer.from(templates[template], 'base64url')), reads: 'public' };
    for (const [name, initial] of Object.entries({
      board: [ada, ben, carla],
      president: [ada],
      secretary: [ben],
    })) {
      if (file.groups[name]) file.groups[name].initial = initial;
    }
    const election = Object.values(file.tracks).find(({ elects }) => elects);
    file.groups.auditor = { title: 'Auditor', seats: 1, term: 365 * DAY_MS };
    file.tracks['elect-auditor'] = {
      ...election,
      title: 'Elect the auditor',
      elects: { ...election.elects, group: 'auditor' },
    };
    file.policies.election.hidden = 'secret';
    await this.team.submit('chair', 'member.rename', { name: 'Zora Founder' });
    for (const name of NAMES)
      await this.team.admit(idOf(name), {
        name,
        kind: 'person',
        status: idOf(name) === noor ? 'applicant' : 'active',
      });
    await this.team.submit('chair', 'constitution.apply', { file });
    this.file = file;
  }

  // Submits a proposal on the first track that `fits`, and seconds it if need be. Returns its id.
  async propose(author, title, fits, more = {}) {
    const id = `P-${String(++this.proposals).padStart(3, '0')}`;
    const [track, { categories, steps }] = Object.entries(this.file.tracks).find(([, each]) =>
      fits(each),
    );
    await this.team.submit(author, 'proposal.submit', {
      id,
      title,
      body: 'It is time.',
      track,
      ...(categories && { category: categories[0] }),
      ...more,
    });
    if (steps[0].kind === 'review')
      await this.team.submit(greta, 'proposal.review', { id, verdict: 'approve' });
    return id;
  }

  async amend(title, change) {
    const file = structuredClone(this.file);
    change(file);
    const replaces = Buffer.from((await this.get('constitution?version=1')).sha256, 'hex');
    return this.propose(carla, title, ({ may }) => may?.includes('rules'), {
      effects: [{ 'constitution.apply': { file, replaces, base: 1 } }],
    });
  }

  // Two vote yes and one no, which is the least that passes two thirds at the quorum.
  async vote(id) {
    await this.reaches(id, 'voting');
    for (const [voter, a] of [
      [ada, 'yes'],
      [ben, 'yes'],
      [greta, 'no'],
    ])
      await this.team.submit(voter, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a }] });
  }

  // Nobody votes on the application, so it will lack a quorum.
  async beginBusiness() {
    const as = (...words) => this.team.submit(...words);
    const motion = await this.propose(diego, 'Mend the roof', ({ categories }) => categories);
    const on = `proposal/${motion}`;
    await as(greta, 'comment.add', { on, kind: 'question', body: 'What does the roof cost?' });
    await as(diego, 'task.add', {
      on,
      title: 'Ask for a price',
      owner: diego,
      due: Date.now() + DAY_MS,
    });
    await as(ada, 'meeting.call', {
      id: 'spring-2027-03-01',
      title: 'Spring meeting',
      at: Date.now() + 11 * DAY_MS,
      for_ms: 7_200_000,
      agenda: [on],
    });
    const application = await this.propose(
      noor,
      'Noor applies',
      ({ admits, from }) => admits || from?.includes('applicants'),
    );
    const suspension = await this.propose(
      ben,
      'Suspend Kaisa',
      ({ may }) => may?.includes('membership'),
      { effects: [{ 'member.update': { id: kaisa, status: 'suspended' } }] },
    );
    await this.vote(suspension);
    await this.reaches('election.auditor.1', 'submitted');
    for (const [i, member] of [greta, imani].entries()) {
      await as(member, 'proposal.submit', {
        id: `a-7k2m9xq${i}`,
        title: 'Nomination',
        body: '',
        main: 'election.auditor.1',
        track: 'nominate',
        member,
      });
    }
    const key = newKey(this.team, hugo);
    for (const officer of [ada, ben]) {
      await as(officer, 'member.recover', { id: hugo, ...key });
      await as(officer, 'departure.record', { id: jonas, reason: 'He moved away.' });
    }
    return { motion, application, suspension };
  }
}
