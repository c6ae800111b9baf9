// Tests how pages help members to a new site, and that they offer passkeys only where those work.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, run, until } from '../process/support/cluster.mjs';
import { launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { answers, startFollower, visit } from './support/following.mjs';
import { faultsOf } from './support/looks.mjs';
import { addAuthenticator, clearStorage, invite, textOf } from './support/people.mjs';
import { declineWayBack } from './support/way_back.mjs';

const VIEWS = [
  [390, 'light'],
  [1280, 'dark'],
];

const arrives = (page, url) =>
  waitFor(page, url, (wanted) => location.href.startsWith(wanted), url);

async function start(t, options) {
  const cluster = await Cluster.start(t, 3);
  const port = cluster.portBase + 250;
  const follow = async (site, more) => {
    await cluster.json(['cluster', 'describe', '--site', site]);
    const gateway = startFollower(t, cluster, { listen: `127.0.0.1:${port}`, ...more });
    await answers(site);
    return gateway;
  };
  const browser = await launch(t, options?.name, options?.launch);
  const device = async (url) => open(await browser.createBrowserContext(), url);
  return { cluster, port, follow, device, key: path.join(cluster.data, 'chair.key') };
}

test('members and invited people get from a former site to the present one', async (t) => {
  const { cluster, port, follow, device, key } = await start(t);
  const [old, present] = ['old', 'new'].map((name) => `http://${name}.localhost:${port}`);
  const move = async (site) => {
    await cluster.json(['cluster', 'describe', '--site', site]);
    await until('the move', async () => (await visit(old)).text.includes(`data-site="${site}"`));
  };
  await follow(old);
  const chair = await device(old);
  await addAuthenticator(chair);
  await signIn(chair, old, key);
  await press(chair, 'Save a passkey');
  await sees(chair, 'With any of these');
  const invitation = await invite(chair, old, 'Mira Primer');
  await move(present);

  // The browser has forgotten its key, and the passkey belongs to the former site.
  await clearStorage(chair);
  await chair.goto(`${present}/sign-in`);
  await sees(chair, 'Did you use');
  const faults = await faultsOf(chair, 'moved sign-in', VIEWS);
  await press(chair, old);
  await press(chair, 'Sign in with a passkey');
  await sees(chair, 'Take my account there');
  await sees(chair, `The group has moved to ${present}.`);
  faults.push(...(await faultsOf(chair, 'moved member', VIEWS)));
  const spares = async () => (await cluster.json(['member', 'show', 'chair'])).spares;
  assert.deepEqual(
    (await spares()).map(({ purpose }) => purpose),
    ['passkey'],
    'no link without a click',
  );
  await press(chair, 'Take my account there');
  await arrives(chair, `${present}/join`);
  await waitFor(chair, 'the button', () => document.querySelector('button.main')).then((button) =>
    button.click(),
  );
  await press(chair, 'Save a passkey');
  await sees(chair, 'Saved.');
  await chair.reload();
  await sees(chair, 'Signed in as');
  assert.doesNotMatch(await textOf(chair), /has moved|Save a passkey/);

  const mira = await device(invitation);
  await sees(mira, 'The group has moved');
  faults.push(...(await faultsOf(mira, 'moved invitation', VIEWS)));
  await press(mira, 'Open this page there');
  await arrives(mira, invitation.replace(old, present));
  await press(mira, 'Join as Mira Primer');
  await declineWayBack(mira);
  await sees(mira, 'Signed in as');

  // Browsers keep keys apart by path too.
  await move(`${present}/vote`);
  await mira.goto(`${present}/people`);
  await press(mira, 'I’m signed in there already');
  await arrives(mira, `${present}/vote/people`);
  await mira.goto(`${present}/people`);
  await press(mira, 'Take my account there');
  await press(mira, 'Sign in as Mira Primer');
  await sees(mira, 'Signed in as');
  assert.ok(mira.url().startsWith(`${present}/vote`));
  assert.deepEqual(faults, []);
});

test('no address at a former site makes the link to the present one lead elsewhere', async (t) => {
  const { cluster, port, follow, device } = await start(t);
  const [old, present] = ['old', 'new'].map((name) => `http://${name}.localhost:${port}`);
  await follow(`${old}/vote`);
  await cluster.json(['cluster', 'describe', '--site', present]);
  await answers(present);
  const page = await device(`${old}/vote@other.localhost/join`);
  await sees(page, 'Open this page there');
  assert.equal(await page.$eval('.moved a.main', (link) => link.origin), present);
});

// Makes a certificate for vote.test, by a CA that no browser knows.
async function privateCertificate(directory) {
  const request = 'req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256';
  for (const words of [
    `${request} -subj /CN=CA -keyout ca.key -out ca.pem`,
    `${request} -subj /CN=vote.test -addext subjectAltName=DNS:vote.test -addext basicConstraints=CA:FALSE -CA ca.pem -CAkey ca.key -keyout site.key -out site.pem`,
  ])
    assert.equal((await run('openssl', words.split(' '), { directory })).status, 0);
  return {
    certificate: path.join(directory, 'site.pem'),
    'certificate-key': path.join(directory, 'site.key'),
  };
}

// No test here has a virtual authenticator, because Chromium then skips its check of certificates.
test('a certificate that browsers distrust leads to the recovery code', async (t) => {
  const args = [
    '--no-sandbox',
    '--no-proxy-server',
    '--host-resolver-rules=MAP vote.test 127.0.0.1',
  ];
  const { cluster, port, follow, device, key } = await start(t, {
    name: 'wholeChrome',
    launch: { acceptInsecureCerts: true, args },
  });
  const site = `https://vote.test:${port}`;
  const offersNone = async (page, url) => {
    await signIn(page, url, key);
    for (const address of ['/account', '/']) {
      await page.goto(url + address);
      await sees(page, 'Get a recovery code');
      assert.doesNotMatch(await textOf(page), /Save a passkey|A passkey lets/);
    }
  };
  const gateway = await follow(site);
  const page = await device(`${site}/sign-in`);
  await sees(page, 'I have a recovery code');
  assert.doesNotMatch(await textOf(page), /Sign in with a passkey/);
  await press(page, 'Why is there no passkey?');
  await sees(page, 'certificate is self-signed');
  await press(page, 'Sign in with a passkey');
  await sees(page, 'doesn’t trust the site’s certificate. Use a recovery code');
  assert.deepEqual(await faultsOf(page, 'self-signed', VIEWS), []);
  await offersNone(page, site);
  await gateway.stop();

  await follow(site, await privateCertificate(cluster.directory));
  await page.goto(`${site}/account`);
  await press(page, 'Save a passkey');
  await sees(page, 'doesn’t trust the site’s certificate. Use a recovery code');
  await offersNone(page, `https://127.0.0.1:${port}`);
  await page.evaluateOnNewDocument(() => delete globalThis.PublicKeyCredential);
  await page.goto(`${site}/account`);
  await sees(page, 'Get a recovery code');
  assert.doesNotMatch(await textOf(page), /Save a passkey/);
});
