// The pictures of the manual. CONCLAVE_SCREENSHOTS=docs/pictures makes them again, with pngquant.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { sourceDirectory } from '../../process/support/cluster.mjs';
import { press, waitFor } from './browser.mjs';
import { settled } from './looks.mjs';

const MARGIN_PX = 12;
const MOST_BYTES = 40_000;

function isLinked(name) {
  const guides = path.join(sourceDirectory, 'docs/guides');
  return fs
    .readdirSync(guides)
    .some((file) =>
      fs.readFileSync(path.join(guides, file), 'utf8').includes(`pictures/${name}.png)`),
    );
}

// Runs in the page. Returns the rectangle around these elements, with a margin.
function rectangleAround(margin, ...elements) {
  const boxes = elements.map((element) => element.getBoundingClientRect());
  const edge = (pick, side) => pick(...boxes.map((box) => box[side]));
  const x = Math.max(0, Math.floor(edge(Math.min, 'left') + scrollX - margin));
  const y = Math.max(0, Math.floor(edge(Math.min, 'top') + scrollY - margin));
  const right = Math.min(innerWidth, Math.ceil(edge(Math.max, 'right') + scrollX + margin));
  const bottom = Math.ceil(edge(Math.max, 'bottom') + scrollY + margin);
  return { x, y, width: right - x, height: bottom - y };
}

// Asserts that a guide shows pictures/NAME.png, and saves it if CONCLAVE_SCREENSHOTS names a
// directory. `subject` is a page (what its window shows), the handle of an element, or an array of
// such handles (the rectangle around them).
export async function picture(subject, name) {
  assert.ok(isLinked(name), `no guide shows pictures/${name}.png`);
  const directory = process.env.CONCLAVE_SCREENSHOTS;
  if (!directory) return;
  const elements = subject.goto ? [] : [subject].flat();
  const page = subject.goto ? subject : elements[0].frame.page();
  await page.bringToFront();
  await settled(page);
  await page.evaluate(() => document.activeElement?.blur()); // hides the focus ring
  const viewport = page.viewport();
  let clip;
  if (elements.length > 0) {
    // In a window as high as the page, no fixed bar covers the elements.
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    await page.setViewport({ ...viewport, height: height + 200 });
    clip = await page.evaluate(rectangleAround, MARGIN_PX, ...elements);
  }
  const input = await page.screenshot({ clip, captureBeyondViewport: false });
  await page.setViewport(viewport);
  const small = execFileSync('pngquant', ['--strip', '--nofs', '64', '-'], { input });
  fs.writeFileSync(path.join(directory, `${name}.png`), small);
  assert.ok(small.length < MOST_BYTES, `${name}.png has ${small.length} bytes: crop it`);
}

// Presses a link or button. If that changes the address, waits until the old page has gone, because
// it stays while the next one loads, and may have a button with the same words.
export async function pressAndArrive(page, text) {
  await settled(page);
  await page.evaluate(() => {
    const heading = document.querySelector('h1');
    if (heading) heading.pressedAt = location.pathname;
  });
  await press(page, text);
  await waitFor(page, `the page after "${text}"`, () => {
    const pressedAt = document.querySelector('h1')?.pressedAt;
    return pressedAt === undefined || pressedAt === location.pathname;
  });
}
