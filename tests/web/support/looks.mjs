// Checks that every page must pass: accessibility, narrow screens, the keyboard, and the size of a first page.
// CONCLAVE_SCREENSHOTS=DIR saves pictures of the checked pages there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { sourceDirectory } from '../../process/support/cluster.mjs';
import { inspect, waitFor } from './browser.mjs';

export const FIRST_PAGE_BYTES = 100_000;
export const PHONE_AND_DESKTOP = [[320, 'light'], [1280, 'dark']];

// Returns an address for every page. Reads them from the table in app.tsx, so that new pages are covered, too. `examples` has the values for
// ":id" and the like, by the part of the path before it.
export function allAddresses(examples) {
  const source = fs.readFileSync(path.join(sourceDirectory, 'tools/conclave-web/pages/app.tsx'), 'utf8');
  const patterns = [...source.matchAll(/^ {2}\[\s*'(\/[^']*)',\s+async/gm)].map(([, pattern]) => pattern);
  assert.ok(patterns.length >= 8, 'the table of pages in app.tsx was not found');
  return patterns.map((pattern) => pattern.replace(/([\w-]+)((\/:\w+)+)/g, (_, place, names) => {
    const values = examples[place] ?? [];
    assert.equal(values.length, names.split('/').length - 1, `there is no example for ${pattern}`);
    return [place, ...values].join('/');
  }));
}

export const settled = (page) => waitFor(page, 'the whole page', () => document.querySelector('h1') && !document.body.innerText.includes('Loading'));

// Runs in the page. Returns the short words that are broken over several lines, because their text has too little room.
function brokenWords() {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const broken = [];
  while (texts.nextNode()) {
    const node = texts.currentNode;
    if (node.parentElement.closest('.unseen, .hidden, .tools, .me, thead') || !node.parentElement.checkVisibility()) continue;
    for (const { 0: word, index } of node.data.matchAll(/(?<!\S)[A-Za-z]{2,10}(?!\S)/g)) {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      if (new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => top)).size > 1) broken.push(word);
    }
  }
  return broken;
}

// Returns a line for each fault of the page in each of `views`, which are widths with a colour scheme. A view without a scheme keeps the browser's.
export async function faultsOf(page, name, views = PHONE_AND_DESKTOP) {
  const faults = [];
  for (const [width, scheme] of views) {
    await page.setViewport({ width, height: 800 });
    if (scheme) await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: scheme }]);
    const found = [...await inspect(page), ...(await page.evaluate(brokenWords)).map((word) => `broken word: ${word}`)];
    faults.push(...found.map((fault) => `${name} at ${width} px, ${scheme ?? 'any scheme'}: ${fault}`));
    if (process.env.CONCLAVE_SCREENSHOTS && scheme) {
      await page.screenshot({ fullPage: true, path: path.join(process.env.CONCLAVE_SCREENSHOTS, `${name.replace(/\W/g, '_')}-${width}-${scheme}.png`) });
    }
  }
  return [...faults, ...page.faults.splice(0).map((fault) => `${name}: ${fault}`)];
}

// Runs in the page. Marks the control that has the focus as reached. Returns its faults, or null if the focus has left the page or gone round.
function visitFocused() {
  const control = document.activeElement;
  const reached = (globalThis.reached ??= []);
  if (control === reached.at(-1) && control.matches('input[type^=date], input[type=time]')) return []; // each part of a date takes a Tab
  if (control === document.body || reached.includes(control)) return null;
  reached.push(control);
  const shown = control.closest('label:has(.unseen, .hidden)') ?? control;
  const [{ left, right, top, bottom }] = shown.getClientRects();
  const onTop = document.elementFromPoint((left + right) / 2, Math.max(1, top + Math.min(10, (bottom - top) / 2)));
  return [getComputedStyle(shown).outlineStyle === 'none' && 'no focus ring', !shown.contains(onTop) && 'focus is covered']
    .filter(Boolean).map((fault) => `${fault}: ${control.outerHTML.slice(0, 120)}`);
}

// Runs in the page. Returns the controls that the keyboard has not reached. Arrow keys lead from one radio button to the others of its name.
function unreached() {
  const isReached = (control) => globalThis.reached.some((each) => each === control || (control.type === 'radio' && each.name === control.name));
  return [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('a[href], button, input, select, textarea, summary')]
    .filter((control) => control.checkVisibility() && !control.disabled && !isReached(control))
    .map((control) => `not reached: ${control.outerHTML.slice(0, 120)}`);
}

// Presses Tab until the focus has been everywhere. Returns a line for each control that it misses, or at which it cannot be seen.
export async function keyboardFaultsOf(page, name) {
  const faults = [];
  for (let left = 2; left > 0;) { // the focus may start in the middle of the page, so it passes the end once
    await page.keyboard.press('Tab');
    const found = await page.evaluate(visitFocused);
    if (found) faults.push(...found);
    else left -= 1;
  }
  return [...faults, ...await page.evaluate(unreached)].map((fault) => `${name}: ${fault}`);
}

// Loads a page of Chromium with an empty cache. Returns `ms`, the time until `selector` matches, and the compressed sizes of the page's files
// without the answers of the API: `bytes` of those that it needs before it shows anything, and `allBytes` with those that it then loads on demand.
export async function arrive(page, url, selector) {
  await page.goto('about:blank');
  await (await page.createCDPSession()).send('Network.clearBrowserCache');
  const { identifier } = await page.evaluateOnNewDocument((wanted) => {
    new MutationObserver((_, observer) => {
      if (document.querySelector('h1')) globalThis.shownAfter ??= performance.now();
      if (!document.querySelector(wanted)) return;
      globalThis.usableAfter = performance.now();
      observer.disconnect();
    }).observe(document, { childList: true, subtree: true });
  }, selector);
  await page.goto(url);
  await page.removeScriptToEvaluateOnNewDocument(identifier);
  await waitFor(page, selector, () => globalThis.usableAfter && !document.querySelector('.loading'));
  return page.evaluate(() => {
    const loaded = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')].filter(({ name }) => !name.includes('/api/'));
    const sizeOf = (files) => files.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
    return { bytes: sizeOf(loaded.filter(({ startTime }) => startTime < globalThis.shownAfter)), allBytes: sizeOf(loaded), ms: globalThis.usableAfter };
  });
}
