// Tests the pages and mails in German, Portuguese and Arabic: the choice of a language, joining and voting, the size of a first page, the layout
// on a phone, and that no English is left in Arabic. The expected words are written here, so a catalogue that swaps Yes and No fails.
import assert from 'node:assert/strict';
import { hkdfSync, randomBytes } from 'node:crypto';
import test from 'node:test';
import { catalogueOf } from '../../tools/conclave-web/pages/sentences.mjs';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { fieldOf, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { arrive, FIRST_PAGE_BYTES } from './support/looks.mjs';
import { askMailer, startMail } from './support/mail.mjs';
import { declineWayBack } from './support/way_back.mjs';
import { fill, fillOptions } from './support/world.mjs';

const DAY_MS = 86_400_000;

const WORDS = {
  de: { browser: 'de-CH', name: 'Jürgen', title: 'Ein neues Dach', yes: 'Ja', no: 'Nein', abstain: 'Enthaltung', join: 'Als Jürgen beitreten',
    cast: 'Stimme abgeben', done: 'Deine Stimme ist angekommen.', invitation: 'Ada Lind lädt dich zu local ein', result: 'Ergebnis: Ein neues Dach', passed: 'Angenommen' },
  pt: { browser: 'pt-BR', name: 'João', title: 'Um telhado novo', yes: 'Sim', no: 'Não', abstain: 'Abstenção', join: 'Ingressar como João',
    cast: 'Enviar meu voto', done: 'Seu voto foi registrado.', invitation: 'Ada Lind convida você para local', result: 'Resultado: Um telhado novo', passed: 'Aprovada' },
  ar: { browser: 'ar-EG', name: 'ليلى', title: 'سقف جديد', yes: 'نعم', no: 'لا', abstain: 'امتناع', join: 'انضم باسم ليلى',
    cast: 'أرسل صوتي', done: 'سُجّل صوتك.', invitation: 'دعوة من Ada Lind للانضمام إلى local', result: 'النتيجة: سقف جديد', passed: 'أُقرّ' },
};

const MAIN_PAGES = ['/', '/polls/H-004-vote', '/polls/retreat', '/polls/autumn', '/decisions/H-001-vote/H-001', '/decisions/autumn/hosts', '/proposals/H-002',
  '/people', '/people/invite', '/chair/open-poll', '/rules', '/account', '/history', '/meetings/weekly', '/reports', '/polls/none', '/meetings/none'];

/** What an Arabic page may have in Latin letters, besides the texts and ids of members. */
const LATIN = /https?:\/\/\S+|ed25519:\S+|\S+@example\.org|\b(English|Deutsch|Português|Conclave|Markdown|CSV|vCard|PDF|HTML|UTC|GMT|local)\b/g;
/** The ids that the preset rules use for groups and categories, and the name of the first member. */
const PRESET_IDS = ['chair', 'technical', 'architecture', 'breaking', 'security'];

// --- Browsers ---

/** Opens a page with an empty storage and cache, in a browser whose user has asked for these languages. */
async function deviceOf(browser, languages, url, width = 320) {
  const page = await (await browser.createBrowserContext()).newPage();
  page.faults = [];
  page.on('pageerror', (error) => page.faults.push(error.message));
  const session = await page.createCDPSession();
  await session.send('Emulation.setUserAgentOverride', { userAgent: await browser.userAgent(), acceptLanguage: languages });
  await session.send('Emulation.setFocusEmulationEnabled', { enabled: true });
  await session.send('Emulation.setTimezoneOverride', { timezoneId: 'UTC' });
  await page.setViewport({ width, height: 800 });
  await page.goto(url);
  await settled(page);
  return page;
}

async function settled(page) {
  const language = await page.waitForSelector('h1').then(() => page.evaluate(() => document.documentElement.lang));
  const loading = language === 'en' ? 'Loading …' : catalogueOf(language).get('Loading …');
  await waitFor(page, 'the end of loading', (text) => !document.body.innerText.includes(text), loading);
}

/** Returns the page's language, its direction, and the languages of the catalogues that it has loaded. */
const languageOf = (page) => page.evaluate(() => [document.documentElement.lang, document.dir,
  performance.getEntriesByType('resource').flatMap(({ name }) => /\/assets\/(\w+)-.*\.json$/.exec(name)?.[1] ?? [])]);

async function chooseLanguage(page, language) {
  await Promise.all([page.waitForNavigation(), page.select('select.language', language)]);
  await settled(page);
}

// --- The choice of a language ---

async function checkChoice({ browser, site }) {
  const cases = [['pt-BR', 'pt', 'ltr'], ['de-CH,en', 'de', 'ltr'], ['ar-EG', 'ar', 'rtl'], ['fr-FR,de', 'de', 'ltr'], ['en-US,de', 'en', 'ltr'], ['ja', 'en', 'ltr']];
  for (const [wishes, language, direction] of cases) {
    const page = await deviceOf(browser, wishes, `${site}/sign-in`);
    assert.deepEqual(await languageOf(page), [language, direction, language === 'en' ? [] : [language]], wishes);
    await page.browserContext().close();
  }
  const page = await deviceOf(browser, 'de', `${site}/sign-in`);
  await sees(page, 'KI-Modell');
  await chooseLanguage(page, 'ar');
  await page.goto(site);
  await settled(page);
  assert.deepEqual(await languageOf(page), ['ar', 'rtl', ['ar']]);
  await sees(page, 'نموذج ذكاء اصطناعي');
  await chooseLanguage(page, 'en');
  assert.deepEqual(await languageOf(page), ['en', 'ltr', []]);
  await page.browserContext().close();
}

// --- Joining and voting ---

/** Invites a person, and returns the secret of the link. */
async function invite(team, id, name, fields = {}) {
  const secret = randomBytes(16);
  const link = keyOf(Buffer.from(hkdfSync('sha256', secret, '', 'conclave link v1', 32))).publicKey;
  await team.submit('ada', 'member.invite', { people: [{ id, name, link, ...fields }] });
  return secret.toString('base64url');
}

async function joinAndVote({ browser, site, team, relay }, language) {
  const words = WORDS[language];
  const id = `member-${language}`;
  const secret = await invite(team, id, words.name);
  await team.submit('ada', 'member.update', { id, classes: [id] }); // to be the only voter
  await askMailer(site, team, 'ada', 'invite', { language, people: [{ id, secret, address: `${id}@example.org` }] });
  const { subject, links: [link] } = await relay.next(`${id}@example.org`);
  assert.equal(subject, words.invitation);
  const openPoll = (answer) => team.submit('ada', 'poll.open', { id: `${language}-${answer}`, title: words.title, open_for_ms: DAY_MS, classes: [id],
    questions: [{ id: 'q', title: words.title, policy: 'simple-majority' }] });
  const page = await deviceOf(browser, words.browser, link);
  await sees(page, words.join);
  assert.deepEqual(await inspect(page), []);
  if (language === 'ar') assert.deepEqual(await englishOn(page, team), []);
  await press(page, words.join);
  await waitFor(page, 'the end of joining', () => location.pathname !== '/join');

  for (const answer of ['yes', 'no', 'abstain']) {
    await openPoll(answer);
    await page.goto(`${site}/polls/${language}-${answer}`);
    const choice = await (await fieldOf(page, words[answer])).evaluateHandle((field) => field.labels[0]);
    await choice.evaluate((label) => label.scrollIntoView({ block: 'center' }));
    await choice.tap();
    await press(page, `${words.cast}: ${words[answer]}`);
    await sees(page, words.done);
    const ballot = await (await fetch(`${site}/api/v1/polls/${language}-${answer}/ballots/${id}`)).json();
    assert.equal(ballot.answers[0].a, answer);
  }
  assert.deepEqual(page.faults, []);
  await page.browserContext().close();

  await team.submit('ada', 'poll.close', { id: `${language}-yes` });
  const { text } = await relay.next(`${id}@example.org`, new RegExp(`^${words.result}$`));
  assert.ok(text.includes(`\n  ${words.passed}`), text);
  if (language === 'ar') assert.deepEqual(englishIn(relay.all(`${id}@example.org`).flatMap((mail) => [mail.subject, mail.text]), team), []);
}

async function measureFirstPages({ browser, site, team }, language) {
  const secret = await invite(team, `guest-${language}`, 'Kim');
  const page = await deviceOf(browser, language, site);
  const home = await arrive(page, site, 'h1');
  const invitation = await arrive(page, `${site}/join#${secret}`, 'button.main');
  const poll = await arrive(page, `${site}/polls/lunch`, 'h1');
  assert.deepEqual(await languageOf(page), [language, language === 'ar' ? 'rtl' : 'ltr', [language]]);
  await page.browserContext().close();
  // A poll shows its question first. It then loads the discussion and the votes so far, which are outside the limit.
  const sizes = [home.allBytes, invitation.allBytes, poll.bytes];
  const summary = `${language}: Home, an invitation and a poll have ${sizes.join(', ')} bytes, and all parts of the poll ${poll.allBytes}`;
  assert.ok(sizes.every((bytes) => bytes > 10_000 && bytes < FIRST_PAGE_BYTES), summary);
  return summary;
}

// --- The main pages ---

const stringsOf = (value) => (typeof value === 'string' ? [value] : typeof value === 'object' && !ArrayBuffer.isView(value) ? Object.values(value).flatMap(stringsOf) : []);

/** Returns those of `texts` that have Latin words which no member has written, or an escaped mark of direction. */
function englishIn(texts, team) {
  const written = [...new Set([...team.sent.flatMap(stringsOf), ...PRESET_IDS])].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`(?<![a-z])(${written.map((text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|')})(?![a-z])`, 'gi');
  return [...new Set(texts.filter((text) => /[a-z]{3}|\\u\d/i.test(text.replace(LATIN, '').replace(pattern, ''))))];
}

/** Does the same for all texts and labels of a page, also folded ones. Skips Markdown, code, and texts that are marked as English. */
async function englishOn(page, team) {
  return englishIn(await page.evaluate(() => [document.title, ...[...document.querySelectorAll('#app *')]
    .filter((element) => !element.closest('.markdown, code, pre, [lang=en]')).flatMap((element) => [
      ...[...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data),
      ...['aria-label', 'title', 'placeholder', 'alt'].map((name) => element.getAttribute(name) ?? '')])]), team);
}

async function checkMainPages({ team, site }, page, language) {
  await chooseLanguage(page, language);
  const faults = [];
  for (const address of MAIN_PAGES) {
    await page.goto(site + address);
    await settled(page);
    const found = [...await inspect(page), ...(language === 'ar' ? await englishOn(page, team) : []), ...page.faults.splice(0)];
    faults.push(...found.map((fault) => `${address}: ${fault}`));
  }
  assert.deepEqual(faults, []);
}

/** The cluster gives these to-do items English titles: unread notices, and the call to apply. */
async function checkOwnTitles({ browser, site, team }, page) {
  await invite(team, 'twice', 'سمير');
  await invite(team, 'twice', 'سمير'); // a new link is a notice
  await page.goto(site);
  const secret = await invite(team, 'newcomer', WORDS.ar.name, { status: 'applicant' });
  const newcomer = await deviceOf(browser, 'ar', `${site}/join#${secret}`);
  await press(newcomer, WORDS.ar.join);
  await newcomer.waitForSelector('#spare-offer');
  await newcomer.reload(); // Home alone lacks the sentences of this step
  await newcomer.waitForSelector('#spare-offer');
  assert.deepEqual(await englishOn(newcomer, team), []);
  await declineWayBack(newcomer);
  for (const [home, address] of [[page, '/notices'], [newcomer, '/submit']]) {
    await home.waitForSelector(`main li a[href="${address}"]`);
    assert.deepEqual(await englishOn(home, team), []);
  }
  await newcomer.browserContext().close();
}

/** The figure above the seats reads from the right, with the votes in favour first. So must the seats. */
async function checkSeats({ site }, page) {
  await page.goto(`${site}/decisions/H-001-vote/H-001`);
  const leftOf = async (kind) => (await (await page.waitForSelector(`svg.seats > .${kind}`)).boundingBox()).x;
  assert.ok(await leftOf('yes') > await leftOf('no'));
}

async function findSeededEnglish({ team }, page) {
  await page.evaluate(() => document.querySelector('main').append(Object.assign(document.createElement('p'), { textContent: 'Ada Lind has voted' })));
  assert.deepEqual(await englishOn(page, team), ['Ada Lind has voted']);
}

test('languages', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = await fill(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await fillOptions(team);
  const group = { team, site: cluster.webUrl(), relay: await startMail(t, cluster), browser: await launch(t) };

  await t.test('the member’s choice, else the browser’s, else English', () => checkChoice(group));
  const page = await open(group.browser, group.site, { width: 320 });
  await page.emulateTimezone('UTC');
  await signIn(page, group.site, team.keyFile('ada'));
  await t.test('de: the main pages are accessible and fit a phone', () => checkMainPages(group, page, 'de'));
  await t.test('ar: the main pages are accessible, fit a phone, and have no English', () => checkMainPages(group, page, 'ar'));
  await t.test('ar: the to-do list has no English', () => checkOwnTitles(group, page));
  await t.test('ar: yes is on the right', () => checkSeats(group, page));
  await t.test('the check finds seeded English', () => findSeededEnglish(group, page));
  await page.close();
  for (const language of Object.keys(WORDS)) {
    await t.test(`${language}: from the invitation to the result, and Yes is yes`, () => joinAndVote(group, language));
    await t.test(`${language}: a first page is small`, async () => t.diagnostic(await measureFirstPages(group, language)));
  }
});
