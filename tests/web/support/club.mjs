// Fills a cluster with a club of 48 invented people after some months: a constitution, a logo, decisions, an election, open votes, a discussion, a
// meeting, invitations, requests to join, recoveries, and a text that was taken down.
import { createHash, hkdfSync, randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { decode, keyOf } from '../../chaos/lib/rpc.mjs';
import { sourceDirectory } from '../../process/support/cluster.mjs';
import { askMailer, subscribe } from './mail.mjs';
import { Team } from './world.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const FIRST_NAMES = ['Ada', 'Ben', 'Carla', 'Diego', 'Greta', 'Hugo', 'Imani', 'Jonas', 'Kaisa', 'Leila', 'Mateo', 'Nadia', 'Olek', 'Priya', 'Quentin', 'Rosa',
  'Søren', 'Tomás', 'Uma', 'Viktor', 'Wanda', 'Yusuf'];
const LAST_NAMES = ['Example', 'Sample', 'Muster', 'Ejemplo', 'Beispiel', 'Exemple', 'Mfano'];
const NAMES = [...Array.from({ length: 42 }, (_, i) => `${FIRST_NAMES[i % FIRST_NAMES.length]} ${LAST_NAMES[i % LAST_NAMES.length]}`), 'نور مثال', '王示例'];
const INVITEES = ['Mira Primer', 'Lena Exempel', 'Omar Örnek'];

const sha256 = (text) => createHash('sha256').update(text).digest();
export const idOf = (name) => `m-${sha256(name).toString('hex').slice(0, 12)}`;
const voters = NAMES.map(idOf);
const [ada, ben, carla, diego, greta, hugo, imani, jonas] = voters;
const noor = idOf('نور مثال');
export const people = { ada, ben, carla, diego, greta, hugo, imani, jonas, mira: idOf(INVITEES[0]) };

const board = [ada, carla, diego];
const candidates = [[ada, 'Secretary since 2019.'], [carla, 'I would fix the water supply first.'], [diego, 'More events for families.'],
  [noor, 'I keep the bees, and the books.'], [ben, 'Shorter meetings.']];
const candidateOptions = candidates.map(([member, description], i) => ({ id: `o${i}`, title: NAMES[voters.indexOf(member)], member, description }));

// Returns the secret of a new link, and its key.
function newLink() {
  const secret = randomBytes(16);
  return { secret: secret.toString('base64url'), key: keyOf(Buffer.from(hkdfSync('sha256', secret, '', 'conclave link v1', 32))) };
}

// Returns the fields with which a command adds a new device key.
export function newKey(team, member) {
  const { publicKey, privateKey } = keyOf(randomBytes(32));
  return { key: publicKey, proof: sign(null, Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, publicKey, Buffer.from(member)]), privateKey) };
}

// Casts `yes` ballots for yes and `no` for no, and then some abstentions. Ada and Ben do not vote. `reasons` are those of the first of each side.
async function vote(team, poll, q, { yes, no, abstain = 0 }, reasons = {}) {
  const answers = [...Array(yes).fill('yes'), ...Array(no).fill('no'), ...Array(abstain).fill('abstain')];
  await Promise.all(answers.map((a, i) => team.submit(voters[i + 2], 'ballot.cast',
    { poll, answers: [{ q, a, ...(reasons[a] && answers.indexOf(a) === i ? { why: reasons[a] } : {}) }] })));
}

const rank = (team, poll, count) => Promise.all(voters.slice(2, 2 + count).map((voter, i) => {
  const first = [1, 1, 0, 2, 1, 3, 0, 2, 1, 4][i % 10];
  return team.submit(voter, 'ballot.cast', { poll, answers: [{ q: 'q', a: [first, (first + 1 + (i % 2)) % 5, (first + 4) % 5].map((n) => `o${n}`) }] });
}));

async function decide(team) {
  const as = (...words) => team.submit(...words);
  await as('chair', 'policy.put', { id: 'seats', policy: { title: 'Single transferable vote', method: 'stv', tie: 'listed' } });
  const ask = async (id, title, question, cast) => {
    await as(ada, 'poll.open', { id, title, open_for_ms: 7 * DAY_MS, questions: [{ id: 'q', title, policy: 'simple-majority', ...question }] });
    await cast();
    await as(ada, 'poll.close', { id });
  };
  await ask('car-park', 'Pave the car park', {}, () => vote(team, 'car-park', 'q', { yes: 12, no: 27 }));
  await ask('bees', 'Keep two beehives by the orchard', {}, () => vote(team, 'bees', 'q', { yes: 31, no: 8, abstain: 2 },
    { yes: 'Our fruit trees need them, and Noor knows how to keep them.', no: 'My daughter is allergic, and our plot is next to the orchard.' }));
  await as(ada, 'decision.state', { poll: 'bees', question: 'q', text: 'The hives arrive in April. They will stand behind the hedge, away from the path.' });
  for (const [title, owner] of [['Order the hives', ada], ['Put up a sign', imani]]) await as(ada, 'task.add', { on: 'decision/bees/q', title, owner, due: Date.now() + 12 * DAY_MS });
  await ask('board', 'Who shall be on our board?', { policy: 'seats', winners: 3, options: candidateOptions }, () => rank(team, 'board', 41));
}

async function openVotes(team) {
  const as = (...words) => team.submit(...words);
  await as(ada, 'poll.open', { id: 'fee', title: 'Raise the yearly fee from €40 to €50?', open_for_ms: 3 * DAY_MS,
    description: 'Water cost us a third more last year, and the fee has not changed since 2019. €10 more covers the bill and leaves **€200** for repairs.',
    questions: [{ id: 'q', title: 'Raise the yearly fee from €40 to €50?', policy: 'simple-majority' }] });
  await vote(team, 'fee', 'q', { yes: 20, no: 7, abstain: 2 }, { yes: 'It is still less than a euro a week.', no: 'Let us mend the leaking pipe first.' });
  await as(ada, 'poll.open', { id: 'delegates', title: 'Who represents us at the federation?', open_for_ms: 6 * DAY_MS,
    questions: [{ id: 'q', title: 'Who represents us at the federation?', policy: 'seats', winners: 2, options: candidateOptions }] });
  await rank(team, 'delegates', 17);
}

async function discuss(team) {
  const as = (...words) => team.submit(...words);
  const on = 'proposal/rain';
  const text = (tanks) => `We buy **${tanks} tanks of 1,000 litres** and connect them to the gutters of the sheds.\n\nThe reserve pays for them, up to €900. `
    + 'We install them together on the work day in April.';
  await as(ada, 'proposal.submit', { id: 'rain', title: 'Collect rainwater from the shed roofs', body: text('three') });
  await as(ada, 'proposal.revise', { id: 'rain', body: text('four') });
  const { comment } = await as(ben, 'comment.add', { on, kind: 'concern', body: 'Open tanks breed mosquitoes.' });
  await as(ada, 'comment.add', { on, reply_to: comment, body: 'Good point. The ones that I found have lids.' });
  await as(greta, 'comment.add', { on, kind: 'question', body: 'Can the reserve cover the tanks?' });
  const leak = 'Call the seller at home: 555 0100.';
  await as(jonas, 'comment.add', { on, body: leak });
  await as(carla, 'text.withhold', { digests: sha256(leak), ground: 'personal', reason: 'A private phone number.' });
  await as(imani, 'proposal.submit', { id: 'gate', title: 'Open the gate on Sunday mornings', body: 'Neighbours could walk through from 9 to 12.' });
  const at = new Date(Date.now() + 12 * DAY_MS).setUTCHours(10, 0, 0, 0);
  await as(ada, 'meeting.call', { id: 'spring', title: 'Spring meeting', at, for_ms: 2 * HOUR_MS, place: 'The big shed', agenda: [on, 'The work day in April'] });
}

// Returns the secrets of the links: `invitation` for Mira, and `open` for anybody.
async function invite(team, site, relay) {
  const links = INVITEES.map((name) => ({ id: idOf(name), name, ...newLink() }));
  await team.submit(ada, 'member.invite', { people: links.map(({ id, name, key }) => ({ id, name, link: key.publicKey })) });
  if (relay) await askMailer(site, team, ada, 'invite', { people: links.map(({ id, secret }) => ({ id, secret, address: `${id}@example.org` })) });
  const open = newLink();
  await team.submit(ada, 'link.open', { key: open.key.publicKey, until: Date.now() + 60 * DAY_MS, most: 20, name: 'Poster at the gate' });
  const id = idOf('Tuuli Esimerkki');
  await team.submitByLink(open.key, ada, 'member.ask', { id, name: 'Tuuli Esimerkki', ...newKey(team, id) });
  return { invitation: links[0].secret, open: open.secret };
}

// Ada, Carla and Diego are the board. Hugo's recovery needs a second officer, and that of Jonas waits. With a relay, Ada has an address.
// Returns {team, links}.
export async function fillClub(cluster, relay) {
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  const as = (...words) => team.submit(...words);
  await as('chair', 'cluster.describe', { name: 'Example Gardens', logo: fs.readFileSync(new URL('logo.png', import.meta.url)) });
  await as('chair', 'member.rename', { name: 'Zora Founder' });
  await Promise.all(NAMES.map((name) => team.admit(idOf(name), { name, kind: 'person', roles: idOf(name) === ada ? ['chair'] : [] })));
  if (relay) await subscribe(site, team, relay, ada, 'ada@example.org');
  await decide(team);
  const links = await invite(team, site, relay);
  await openVotes(team);
  const templates = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'tools/conclave-web/pages/lib/templates.json'), 'utf8'));
  const file = decode(Buffer.from(templates.club, 'base64url'));
  file.groups.board.initial = board;
  await as(ada, 'constitution.apply', { file: { ...file, title: 'Rules of Example Gardens', reads: 'members' } });
  await discuss(team);
  await as(carla, 'member.recover', { id: hugo, ...newKey(team, hugo) });
  const key = newKey(team, jonas);
  for (const officer of [carla, diego]) await as(officer, 'member.recover', { id: jonas, ...key });
  return { team, links };
}

// Returns the pages with which people arrive. `usable` selects what they came for, and `isMember` says whether they are signed in.
export const firstPages = ({ invitation }) => [
  { name: 'an invitation', address: `/join#${invitation}`, usable: 'main button.main', isMember: false },
  { name: 'signing in', address: '/sign-in', usable: 'main .way', isMember: false },
  { name: 'a vote', address: '/polls/fee', usable: 'main input[type=radio]', isMember: true },
  { name: 'Home', address: '/', usable: 'main .ahead a', isMember: true },
];
