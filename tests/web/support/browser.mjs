// Real browsers for tests of the web pages: Debian's Chromium and Firefox, without a window.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import puppeteer from 'puppeteer-core';
import { until } from '../../process/support/cluster.mjs';
import { byTier } from '../../process/support/tier.mjs';

const PATIENCE_MS = 60_000;
const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const wholeChrome = { executablePath: '/usr/bin/chromium', args: ['--no-sandbox', '--disable-gpu'] };
// The same engine without the browser around it, which needs half the processor time. It has no back/forward cache.
const chromeShell = { ...wholeChrome, executablePath: '/usr/bin/chromium-headless-shell', headless: 'shell' };
const programs = {
  chrome: byTier(chromeShell, wholeChrome),
  wholeChrome,
  firefox: { executablePath: '/usr/bin/firefox-esr', args: [] },
};

// Starts a browser with an empty profile: launch(t, 'firefox'). The browser stops at the end of the test. Of `t`, only the method `after` is used.
export async function launch(t, browser = 'chrome', options = {}) {
  const started = await puppeteer.launch({ browser: browser === 'firefox' ? browser : 'chrome', headless: true, ...programs[browser], ...options });
  t.after(() => started.close());
  return started;
}

// Opens a page. `faults` of the returned page collects errors of its scripts and violations of its security policy.
export async function open(browser, url, { width = 1280, height = 800, scheme } = {}) {
  const page = await browser.newPage();
  page.faults = [];
  page.on('pageerror', (error) => page.faults.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error' && !/Failed to load resource/.test(message.text())) page.faults.push(message.text());
  });
  if ((await page.browser().version()).startsWith('Chrome')) { // otherwise Chrome hides background tabs, which then get no events
    await (await page.createCDPSession()).send('Emulation.setFocusEmulationEnabled', { enabled: true });
  }
  await page.setViewport({ width, height });
  if (scheme) await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: scheme }]);
  await page.goto(url);
  await page.waitForSelector('h1');
  return page;
}

// Closes a page that may be loading itself again. Chromium drops a request to close that meets a navigation (crbug.com/536385539), and
// `page.close()` then never returns. So ask until the page is gone.
export async function closePage(page) {
  let failure = '';
  const hasGone = () => {
    if (page.isClosed()) return true;
    page.close().catch((error) => { failure = error.message; }); // fails if an earlier request has succeeded meanwhile
    return false;
  };
  await until('the page closes', hasGone, PATIENCE_MS, 50).catch((error) => assert.fail(`${error.message}\n${failure}`));
}

// Waits until `find(...args)` returns a true value in the page, and returns a handle of that value. Fails with the text that the page shows.
// Puppeteer's waitForFunction does not serve: it needs eval, which the pages' security policy forbids in Firefox 140.
export async function waitFor(page, what, find, ...args) {
  let failure = '';
  const look = async () => {
    const found = await page.evaluateHandle(find, ...args);
    return await found.evaluate((value) => Boolean(value)) ? found : null;
  };
  const lookAgain = (error) => { failure = `the last error: ${error.message}`; }; // looks fail while the page navigates
  return until(what, () => look().catch(lookAgain), PATIENCE_MS, 50).catch(async (error) => assert.fail(
    [error.message, `${page.url()} shows:`, await page.evaluate(() => document.body.innerText), ...page.faults, failure].join('\n')));
}

// Waits until the page shows this text.
export async function shows(page, text) {
  await waitFor(page, `the text "${text}"`, (wanted) => document.body.innerText.includes(wanted), text);
}

// Returns the field with this label, as soon as there is one.
export const fieldOf = (page, label) => waitFor(page, `the field "${label}"`, (wanted) => [...document.querySelectorAll('label')]
  .find((element) => element.checkVisibility() && element.innerText.trim().split('\n')[0] === wanted)?.control, label);

// Presses Enter on the link or button with this text, as soon as there is one. Firefox gives the keyboard only to the page in front.
export async function press(page, text) {
  await page.bringToFront();
  const found = await waitFor(page, `the link or button "${text}"`, (wanted) => [...document.querySelectorAll('a, button, summary')]
    .find((element) => element.checkVisibility() && !element.disabled && element.innerText.trim().split('\n')[0] === wanted), text);
  await found.focus();
  await page.keyboard.press('Enter');
}

// Waits until the page shows this text. Pages load news only while somebody sees them.
export async function sees(page, text) {
  await page.bringToFront();
  await shows(page, text);
}

// Types into the field with this label, in place of what it has.
export async function fillIn(page, label, text) {
  await page.bringToFront();
  const found = await fieldOf(page, label);
  await found.evaluate((field) => { field.focus(); field.select(); });
  await page.keyboard.type(text);
}

// Sets the value of a list or of a time, which a keyboard types differently in each country.
// A list can get its options after it has appeared.
export async function choose(page, label, value) {
  const found = await fieldOf(page, label);
  await waitFor(page, `the option "${value}" of "${label}"`,
    (field, text) => !field.options || [...field.options].some((option) => option.value === String(text)), found, value);
  await found.evaluate((field, text) => {
    field.value = text;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }, value);
}

// Presses the button, reads the effect, and confirms it.
export async function confirm(page, label, effect) {
  await press(page, label);
  await sees(page, effect);
  await sees(page, 'Nothing is sent yet.');
  await press(page, `Yes: ${label}`);
}

// Signs in with a key file, as a person does on the page /account.
export async function signIn(page, site, keyFile) {
  await page.goto(`${site}/account`);
  await press(page, 'I have a key file');
  const input = await waitFor(page, 'the field for a key file', () => document.querySelector('input[type=file]'));
  await input.uploadFile(keyFile);
  await shows(page, 'Signed in as');
}

// Returns a line for each violation of WCAG 2.2 AA or of axe's best practices on the page, and one if the page is wider than the window.
export async function inspect(page) {
  if (!await page.evaluate(() => 'axe' in globalThis)) await page.evaluate(fs.readFileSync(axeFile, 'utf8'));
  return page.evaluate(async () => {
    const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
    const { violations } = await globalThis.axe.run(document, { runOnly: tags });
    const found = violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map((node) => node.html).slice(0, 3).join(' ')}`);
    if (document.documentElement.scrollWidth > innerWidth) found.push(`wider than the window: ${document.documentElement.scrollWidth} px`);
    return found;
  });
}
