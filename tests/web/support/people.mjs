// Steps that tests of joining, signing in and recovery share.
import path from 'node:path';
import { setTime } from '../../mcp/support/time.mjs';
import { Cluster, until } from '../../process/support/cluster.mjs';
import { fillIn, launch, open, press, sees, signIn, waitFor } from './browser.mjs';
import { Team } from './world.mjs';

// Starts a cluster and a browser in which the chair, Ada Lind, is signed in. `device(address)` opens a page that has a storage of its own, and
// `faults()` returns the errors of all pages. The site has a host name, because passkeys do not work at an IP address.
export async function startGroup(t, browserName = 'chrome', clusterOptions = {}) {
  const cluster = await Cluster.start(t, 3, { web: true, ...clusterOptions });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.submit('chair', 'member.rename', { name: 'Ada Lind' });
  const site = cluster.webUrl().replace('127.0.0.1', 'localhost');
  const browser = await launch(t, browserName, { env: { ...process.env, ...clusterOptions.environment } }); // such as a shifted clock
  const pages = [];
  const device = async (address, options) => {
    pages.push(await open(await browser.createBrowserContext(), new URL(address, site).href, options));
    return pages.at(-1);
  };
  const chair = await device('/account');
  await signIn(chair, site, path.join(cluster.data, 'chair.key'));
  const member = async (id) => cluster.json(['member', 'show', id]);
  const named = async (name) => (await cluster.json(['member', 'list'])).items.filter((each) => each.name === name);
  return { cluster, team, site, chair, device, member, named, faults: () => pages.flatMap((page) => page.faults) };
}

// Sets a shifted clock, and waits until every node goes by it, and the gateway tells it to pages.
export async function reachOffset(cluster, clock, offsetMs) {
  const reachedMs = Date.now() + offsetMs;
  await setTime(cluster, clock, offsetMs);
  await until('the new time', async () => Number((await (await fetch(`${cluster.webUrl()}/api/v1/`)).json()).time) >= reachedMs);
}

// Sets a shifted clock past a deadline, and waits until the log has an entry of the new time.
export async function passDeadline(cluster, clock, offsetMs) {
  const reachedMs = Date.now() + offsetMs;
  clock.set(offsetMs);
  await until('an entry of the new time', async () => Number((await cluster.json(['log', '--limit', '1'])).items[0].time) >= reachedMs);
}

export const textOf = (page) => page.evaluate(() => document.body.innerText);

// Returns the link that the page offers for copying under this name.
export const linkIn = async (page, label) => (await waitFor(page, `the link "${label}"`,
  (wanted) => [...document.querySelectorAll('input')].find((input) => input.getAttribute('aria-label') === wanted)?.value, label)).jsonValue();

// Returns the recovery code or the check letters that the page shows.
export const lettersIn = async (page) => (await waitFor(page, 'letters', () => document.querySelector('.letters')?.innerText)).jsonValue();

// Invites one person in a group without a mailer, and returns the link.
export async function invite(officer, site, name) {
  await officer.goto(`${site}/people/invite`);
  await fillIn(officer, 'Names and email addresses', name);
  if (name.includes('<')) { // the page asks about such a name
    await press(officer, 'Confirm or correct');
    await fillIn(officer, 'Name', name);
    await press(officer, 'Include this person');
  }
  await press(officer, 'Invite 1 person as a member');
  const link = await linkIn(officer, `Link for ${name}`);
  await press(officer, 'All handed over: forget these links');
  await press(officer, 'Yes, forget them');
  await sees(officer, 'Paste a list');
  return link;
}

// Gives a page of Chromium a virtual authenticator, which verifies its user at once.
export async function addAuthenticator(page, { hasPrf = true } = {}) {
  const session = await page.createCDPSession();
  await session.send('WebAuthn.enable');
  await session.send('WebAuthn.addVirtualAuthenticator', { options: { protocol: 'ctap2', ctap2Version: 'ctap2_1', transport: 'internal',
    hasResidentKey: true, hasUserVerification: true, isUserVerified: true, hasPrf } });
}

// Returns all that the page has stored, as one text. The commands in receipts and unsent ballots are decoded.
export async function storedIn(page) {
  const text = await page.evaluate(async () => {
    const finished = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result); });
    const stored = [{ ...localStorage }, { ...sessionStorage }, history.state, location.href, document.cookie];
    for (const { name } of await indexedDB.databases()) {
      const database = await finished(indexedDB.open(name));
      for (const store of database.objectStoreNames) stored.push(await finished(database.transaction(store).objectStore(store).getAll()));
      database.close();
    }
    return JSON.stringify(stored);
  });
  return [text, ...text.match(/[\w+/-]{100,}/g)?.map((coded) => Buffer.from(coded, 'base64').toString('latin1')) ?? []].join('\n');
}

// Deletes all that the site has stored in Chromium, as Safari does after a week. The page keeps its authenticator.
export async function clearStorage(page) {
  const { origin } = new URL(page.url());
  await page.goto(`${origin}/licenses.txt`);
  await (await page.createCDPSession()).send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
}
