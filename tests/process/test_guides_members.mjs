// Runs the commands of the guides for members and officers, and compares their output.
// tests/web/test_pictures_members.mjs follows their steps in a browser.
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { assertShown, readSections, runGuides } from './support/manual.mjs';

const MEMBERS = 'docs/guides/MEMBERS.md';
const INVITATIONS = 'docs/guides/INVITATIONS.md';

const write = (cluster, name, text) => fs.writeFileSync(path.join(cluster.directory, name), text);

function openPoll(cluster) {
  const texts = ['--title', 'Mend the boathouse roof', '--question', 'roof,title=Shall we?'];
  return cluster.json(['poll', 'open', 'roof', ...texts, '--for', '7d']);
}

// Runs `conclave login`. Returns its output, and the variables with which commands use its context.
async function logIn(cluster, ...args) {
  const home = path.join(cluster.directory, 'home');
  const environment = { XDG_CONFIG_HOME: home, CONCLAVE_ENDPOINTS: '', CONCLAVE_KEY: '' };
  const { out } = await cluster.conclave(['login', ...args], { environment });
  return { out, environment };
}

async function prepareOfficer(cluster) {
  const people = ['name,email', 'Mira Novak,mira@example.org', 'Omar Haddad,omar@example.org'];
  write(cluster, 'people.csv', people.join('\n'));
  const blocks = readSections(INVITATIONS).flatMap((section) => section.blocks);
  write(cluster, 'list.csv', blocks.find(({ mark }) => mark === 'csv').content.join('\n'));
  const key = path.join(cluster.data, 'chair.key');
  return (await logIn(cluster, cluster.webUrl(), '--key', key)).environment;
}

async function prepareMember(cluster) {
  await cluster.json(['cluster', 'describe', '--name', 'Riverside Rowing Club']);
  const ben = ['--name', 'Ben Okafor', '--id', 'ben', '--site', cluster.webUrl()];
  const link = (await cluster.conclave(['invite', ...ben])).out.trim();
  await openPoll(cluster);
  const { out, environment } = await logIn(cluster, link);
  assertShown(MEMBERS, 'login', out);
  return environment;
}

async function prepareTexts(cluster) {
  const key = path.join(cluster.directory, 'ben.key');
  await cluster.json(['key', 'new', 'ben', '--key', key]);
  await cluster.json(['member', 'admit', 'ben', '--public-key', key, '--kind', 'person']);
  await openPoll(cluster);
  for (const text of ['Call the roofer at home: 555 0100.', 'The door code is oarlock77.'])
    await cluster.json(['comment', 'add', 'poll/roof', text], { key });
  write(cluster, 'secret.txt', 'oarlock77\n');
  write(cluster, 'accounts.pdf', 'test');
}

test('the guide to invitations', (t) =>
  runGuides(t, [INVITATIONS], 2, { web: true, prepare: prepareOfficer }));

test('the guide for members', (t) =>
  runGuides(t, [MEMBERS], 1, { web: true, prepare: prepareMember }));

test('the guides to documents, and to taking texts down', (t) =>
  runGuides(t, ['docs/guides/DOCUMENTS.md', 'docs/guides/TAKING_DOWN.md'], 4, {
    prepare: prepareTexts,
  }));
