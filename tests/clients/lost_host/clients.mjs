// Every kind of client, for site.mjs. A client gets the site, its member's id and a scope with
// `after`, starts, and returns a function that it fulfils for a poll's id. A voter votes yes there.
// A follower waits until it has learnt that the poll was opened.
/* global document, location */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import readline from 'node:readline';
import { Client } from '../../../cluster/hive.d/client.mjs';
import { binaryDirectory, sourceDirectory, until } from '../../process/support/cluster.mjs';
import { launch, open, press, signIn, waitFor } from '../../web/support/browser.mjs';
import { URL } from './site.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');
const source = (file) => path.join(sourceDirectory, file);
const esbuild = createRequire(source('tools/conclave-web/pages/'))('esbuild');

function bundle(options) {
  const entryPoints = [source('tools/clients/typescript/src/index.ts')];
  return esbuild.build({ entryPoints, bundle: true, write: false, ...options });
}

function start(scope, [program, ...args], environment) {
  const env = { ...process.env, ...environment };
  const child = spawn(program, args, { env });
  child.errors = '';
  child.stderr.on('data', (data) => (child.errors += data));
  scope.after(() => child.kill('SIGKILL'));
  return child;
}

// For a program that reads `vote POLL q yes`, and answers `ok`.
function voter(child) {
  const lines = readline.createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (poll) => {
    child.stdin.write(`vote ${poll} q yes\n`);
    assert.equal((await lines.next()).value, 'ok', child.errors || undefined);
  };
}

// For a program that prints the ids of polls in quotes.
function follower(child) {
  let text = '';
  child.stdout.on('data', (data) => (text += data));
  return (poll) =>
    until(`news of ${poll}`, () => {
      assert.equal(child.exitCode, null, child.errors);
      return text.includes(`"${poll}"`);
    });
}

const command = (way) => (site, as) => async (poll) => {
  const { receipt_pending } = await site.conclave(['vote', poll, 'q=yes'], { as, way });
  if (receipt_pending) await site.conclave(['receipt', poll], { as, way });
};

const library = (way) => (site, member, scope) => {
  const { CONCLAVE_ENDPOINTS, CONCLAVE_CA, CONCLAVE_KEY } = site.environment(member, way);
  const words = [path.join(binaryDirectory, 'library-voter'), CONCLAVE_KEY];
  return voter(
    start(scope, [...words, ...CONCLAVE_ENDPOINTS.split(',')], { VOTER_CA: CONCLAVE_CA }),
  );
};

const watch = (way) => (site, member, scope) =>
  follower(
    start(scope, [CONCLAVE, 'watch', '--json', '--from', '1'], site.environment(member, way)),
  );

const NODE_PROGRAM = `
  import readline from 'node:readline';
  const { Conclave, Key } = await import(process.argv[1]);
  const { CONCLAVE_ENDPOINTS, CONCLAVE_KEY } = process.env;
  const conclave = await Conclave.connect(CONCLAVE_ENDPOINTS.split(','), await Key.read(CONCLAVE_KEY));
  if (process.argv[2] === 'follow')
    for await (const event of conclave.events({ after: 0 })) console.log(JSON.stringify(event));
  for await (const line of readline.createInterface(process.stdin)) {
    await conclave.receipt(await conclave.vote(line.split(' ')[1], 'yes'));
    console.log('ok');
  }`;

const typescript = (way, role) => async (site, member, scope) => {
  const file = site.file(`${member}.mjs`);
  fs.writeFileSync(file, (await bundle({ format: 'esm' })).outputFiles[0].text);
  const words = [process.execPath, '--input-type=module', '-e', NODE_PROGRAM, file, role];
  const environment = { ...site.environment(member, way), NODE_EXTRA_CA_CERTS: site.certificate };
  return (role === 'follow' ? follower : voter)(start(scope, words, environment));
};

const PYTHON_PROGRAM = `
import json, os, sys
from conclave import Conclave, Key
urls, key, ca = (os.environ["CONCLAVE_" + name] for name in ("ENDPOINTS", "KEY", "CA"))
assembly = Conclave(urls.split(","), Key.read(key), ca=ca)
for event in assembly.events(0) if sys.argv[1] == "follow" else []:
    print(json.dumps(event))
for line in sys.stdin:
    assembly.receipt(assembly.vote(line.split()[1], "yes"))
    print("ok")`;

const python = (way, role) => (site, member, scope) => {
  const PYTHONPATH = source('tools/clients/python/src');
  const words = ['/usr/bin/python3', '-Buc', PYTHON_PROGRAM, role];
  const child = start(scope, words, { ...site.environment(member, way), PYTHONPATH });
  return (role === 'follow' ? follower : voter)(child);
};

async function mcp(site, member, scope) {
  const env = site.environment(member, 'url');
  const client = await Client.start({
    command: CONCLAVE,
    args: ['mcp', '--confirm', 'never', '--timeout', site.timeout],
    env,
  });
  scope.after(() => client.server.kill('SIGKILL'));
  return async (poll) => {
    const { seen } = await client.call('poll_get', { id: poll });
    await client.call('vote_cast', { poll, seen, answers: [{ question: 'q', answer: 'yes' }] });
  };
}

// Its program votes, and the agent reports that afterwards.
function agent(site, member, scope) {
  const script = `for id in $(echo "$CONCLAVE_ITEMS" | jq -r '.[].id'); do '${CONCLAVE}' vote $id q=yes >/dev/null; done`;
  const words = [CONCLAVE, 'agent', '--json', '--polls', 'news-*', '--', 'sh', '-c', script];
  return follower(start(scope, words, site.environment(member, 'url')));
}

async function notify(site, member, scope) {
  let text = '';
  const server = http.createServer((request, response) =>
    request.on('data', (data) => (text += data)).on('end', () => response.end()),
  );
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  scope.after(() => server.close());
  const [config, secret] = ['ini', 'secret'].map((ending) => site.file(`${member}.${ending}`));
  const webhook = `http://127.0.0.1:${server.address().port}/`;
  fs.writeFileSync(secret, `whsec_${Buffer.alloc(32, 7).toString('base64')}\n`, { mode: 0o600 });
  fs.writeFileSync(config, `[${member}]\nwebhook = ${webhook}\nsecret = ${secret}\n`);
  const state = fs.mkdtempSync(site.file('notify'));
  start(
    scope,
    [CONCLAVE, 'notify', '--config', config, '--state', state],
    site.environment(member, 'url'),
  );
  return (poll) => until(`a message about ${poll}`, () => text.includes(`"${poll}"`));
}

// The poll is sealed, and has a ballot. It is closed, and the trustees open it.
const trustees = (site) => async (poll) => {
  await site.conclave(['poll', 'close', poll, '--yes']);
  const isDecided = async () => (await site.conclave(['poll', 'show', poll])).state !== 'open';
  await until(`${poll} is decided`, isDecided);
};

const BROWSER_OPTIONS = {
  chrome: { args: ['--no-sandbox', '--disable-gpu', '--ignore-certificate-errors'] },
  firefox: { acceptInsecureCerts: true },
};

const startBrowser = (site, scope, options) =>
  launch(scope, site.browser, { ...BROWSER_OPTIONS[site.browser], ...options });

async function pageOf(site, member, scope, options) {
  const page = await open(await startBrowser(site, scope, options), URL);
  await signIn(page, URL, site.file(`${member}.key`));
  return page;
}

const says = (page, text) =>
  waitFor(page, text, (wanted) => document.body.innerText.includes(wanted), text);

async function chooseYes(page) {
  const find = () =>
    [...document.querySelectorAll('label')].find((label) => /^Yes/.test(label.innerText.trim()));
  await (await waitFor(page, 'the ballot', find)).click();
}

async function cast(page) {
  await press(page, 'Cast my vote: Yes');
  await says(page, 'Your receipt proves');
}

// Returns a function that waits until the page has all answers. waitForNetworkIdle also counts the
// requests of earlier documents, and some of those never end.
function watchRequests(page) {
  const loading = new Set();
  page.on('request', (request) => {
    if (!request.url().includes('/api/v1/events')) loading.add(request);
  });
  page.on('framenavigated', () => loading.clear());
  for (const end of ['requestfinished', 'requestfailed'])
    page.on(end, (request) => loading.delete(request));
  return () => until('the page has all answers', () => loading.size === 0);
}

// `ready` shows the poll's page before the host is lost.
async function pages(site, member, scope) {
  const page = await pageOf(site, member, scope);
  const settle = watchRequests(page);
  const ready = async (poll) => {
    await page.goto(`${URL}/polls/${poll}`);
    await chooseYes(page);
    await settle();
  };
  return Object.assign(() => cast(page), { ready });
}

// `ready` shows the list of polls. The poll's page then sends many requests at once.
async function pagesList(site, member, scope) {
  const page = await pageOf(site, member, scope);
  const settle = watchRequests(page);
  const ready = async (poll) => {
    await page.goto(`${URL}/polls`);
    await says(page, poll);
    await settle();
  };
  const vote = async (poll) => {
    await page.click(`main a[href="/polls/${poll}"]`);
    await chooseYes(page);
    await cast(page);
  };
  return Object.assign(vote, { ready });
}

// A member follows a link to the poll after the host is lost. `ready` starts the browser anew.
async function pagesLink(site, member, scope) {
  const profile = { userDataDir: fs.mkdtempSync(site.file('profile')) };
  let page = await pageOf(site, member, scope, profile);
  const ready = async () => {
    await page.browser().close();
    page = await (await startBrowser(site, scope, profile)).newPage();
  };
  const vote = async (poll) => {
    await page.goto(`${URL}/polls/${poll}`, { timeout: 0 });
    await chooseYes(page);
    await cast(page);
  };
  return Object.assign(vote, { ready });
}

async function pagesEvents(site, member, scope) {
  const page = await pageOf(site, member, scope);
  await page.goto(`${URL}/polls`);
  return (poll) => says(page, poll);
}

async function typescriptInBrowser(site, member, scope) {
  const page = await pageOf(site, member, scope);
  await page.evaluate((await bundle({ globalName: 'client' })).outputFiles[0].text);
  const connect = async (text) => {
    const { Conclave, Key } = globalThis.client;
    globalThis.conclave = await Conclave.connect(location.origin, await Key.parse(text));
  };
  await page.evaluate(connect, fs.readFileSync(site.file(`${member}.key`), 'utf8'));
  const vote = async (poll) => {
    await globalThis.conclave.receipt(await globalThis.conclave.vote(poll, 'yes'));
  };
  return (poll) => page.evaluate(vote, poll);
}

// `poll` is the kind of poll that a client gets; "news" is opened only after the host is lost.
export const CLIENTS = {
  vote: { poll: 'open', start: command('url') },
  'vote-sealed': { poll: 'sealed', start: command('url') },
  'vote-secret': { poll: 'secret', start: command('url') },
  'vote-urls': { poll: 'open', start: command('urls') },
  'vote-nodes': { poll: 'open', start: command('nodes') },
  'vote-name': { poll: 'open', start: command('name') },
  library: { poll: 'open', start: library('url') },
  'library-nodes': { poll: 'open', start: library('nodes') },
  'library-name': { poll: 'open', start: library('name') },
  mcp: { poll: 'open', start: mcp },
  typescript: { poll: 'open', start: typescript('url', 'vote') },
  'typescript-urls': { poll: 'open', start: typescript('urls', 'vote') },
  python: { poll: 'open', start: python('url', 'vote') },
  'python-urls': { poll: 'open', start: python('urls', 'vote') },
  agent: { poll: 'news', start: agent },
  watch: { poll: 'news', start: watch('url') },
  'watch-nodes': { poll: 'news', start: watch('nodes') },
  'watch-name': { poll: 'news', start: watch('name') },
  notify: { poll: 'news', start: notify },
  'typescript-events': { poll: 'news', start: typescript('url', 'follow') },
  'python-events': { poll: 'news', start: python('url', 'follow') },
  trustees: { poll: 'closing', start: trustees },
  pages: { poll: 'open', start: pages, isBrowser: true },
  'pages-secret': { poll: 'secret', start: pages, isBrowser: true },
  'pages-list': { poll: 'open', start: pagesList, isBrowser: true },
  'pages-link': { poll: 'open', start: pagesLink, isBrowser: true },
  'pages-events': { poll: 'news', start: pagesEvents, isBrowser: true },
  'typescript-browser': { poll: 'open', start: typescriptInBrowser, isBrowser: true },
};
