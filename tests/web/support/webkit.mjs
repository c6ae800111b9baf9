// Debian's WebKitGTK, which has the engine of Safari. Puppeteer cannot drive it, so this file speaks
// WebDriver (https://www.w3.org/TR/webdriver2/). The browser needs a display, which Xvfb provides.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { takePortBase, until } from '../../process/support/cluster.mjs';

const PATIENCE_MS = 120_000;

export class WebKit {
  #home = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-webkit-'));
  #children = [];
  #url;

  // Starts a browser with an empty profile. It stops at the end of the test.
  static async launch(t) {
    const browser = new WebKit();
    t.after(() => browser.#close());
    await browser.#open();
    return browser;
  }

  async #start(program, args, environment) {
    const child = spawn(program, args, {
      detached: true, // the driver's process group includes the browser
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { PATH: process.env.PATH, HOME: this.#home, LANG: 'C.UTF-8', ...environment },
    });
    await once(child, 'spawn').catch((error) =>
      assert.fail(`${error.message}: tools/setup --long installs ${program}`),
    );
    this.#children.unshift(child);
    return child;
  }

  async #open() {
    const screen = await this.#start('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp']);
    const [display] = await once(screen.stdout, 'data', {
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    const port = (await takePortBase()) + 1;
    await this.#start('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], {
      DISPLAY: `:${Number(display)}`,
      DBUS_SESSION_BUS_ADDRESS: 'disabled:', // or GTK starts a bus that outlives the test
      NO_AT_BRIDGE: '1',
    });
    this.#url = `http://127.0.0.1:${port}`;
    await until('WebKitWebDriver listens', () => this.#call('status').catch(() => null));
    const { sessionId, capabilities } = await this.#call('session', { capabilities: {} });
    this.#url += `/session/${sessionId}`;
    this.version = capabilities.browserVersion;
  }

  async #close() {
    for (const child of this.#children) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      process.kill(-child.pid, 'SIGTERM');
      await once(child, 'exit');
    }
    fs.rmSync(this.#home, { recursive: true, maxRetries: 5 });
  }

  async #call(command, body) {
    const request = body && { method: 'POST', body: JSON.stringify(body) };
    const answer = await fetch(`${this.#url}/${command}`, request);
    const { value } = await answer.json();
    assert.ok(answer.ok, `WebDriver, ${command}: ${value?.error}: ${value?.message}`);
    return value;
  }

  #evaluate(action, ...args) {
    return this.#call('execute/sync', { script: `return (${action})(...arguments)`, args });
  }

  // Waits until `find(text)` returns a true value in the page. Fails with the text that the page shows.
  async #waitFor(text, find) {
    try {
      return await until(`"${text}"`, () => this.#evaluate(find, text), PATIENCE_MS, 100);
    } catch (error) {
      const shown = await this.#evaluate(() => document.body.innerText);
      throw new Error(`${error.message}\nThe page shows:\n${shown}`, { cause: error });
    }
  }

  async goto(url) {
    await this.#call('url', { url });
  }

  // Waits until the page shows this text.
  async sees(text) {
    await this.#waitFor(text, (wanted) => document.body.innerText.includes(wanted));
  }

  // Clicks with the mouse on the link, button or label with this text, as soon as there is one.
  async click(text) {
    const reference = await this.#waitFor(text, (wanted) =>
      [...document.querySelectorAll('a, button, label')].find(
        (element) =>
          element.checkVisibility() &&
          !element.disabled &&
          element.innerText.trim().split('\n')[0] === wanted,
      ),
    );
    await this.#call(`element/${Object.values(reference)[0]}/click`, {});
  }

  // Saves a picture of the page if CONCLAVE_SCREENSHOTS names a directory.
  async screenshot(name) {
    const directory = process.env.CONCLAVE_SCREENSHOTS;
    if (!directory) return;
    fs.writeFileSync(
      path.join(directory, `webkit-${name}.png`),
      await this.#call('screenshot'),
      'base64',
    );
  }
}
