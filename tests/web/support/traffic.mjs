// Counts the bytes that a page of Chromium transfers.
import { until } from '../../process/support/cluster.mjs';

export const PAGE_BYTES = 300_000;
const QUIET_MS = 400; // a page is idle if it has waited for no answer for this time
const PATIENCE_MS = 120_000;

export class Traffic {
  #requests = new Map();
  #changedMs = 0;

  static async of(page) {
    const traffic = Object.assign(new Traffic(), { page, session: await page.createCDPSession() });
    const on = (name, note) => traffic.session.on(`Network.${name}`, (event) => {
      const request = traffic.#requests.get(event.requestId);
      if (request) note(request, event);
      if (request && !request.isStream) traffic.#changedMs = performance.now();
    });
    let current = null; // the previous page can still send requests, whose end is never reported
    traffic.session.on('Network.requestWillBeSent', ({ requestId, loaderId, type, request: { url } }) => {
      if (type === 'Document') {
        traffic.#requests.clear();
        current = loaderId;
      }
      if (loaderId !== current || !url.startsWith('http')) return;
      traffic.#requests.set(requestId, { url, isStream: url.includes('/api/v1/events'), body: 0, sent: 0, isDone: false });
    });
    on('dataReceived', (request, { dataLength }) => { request.body += dataLength; });
    on('loadingFinished', (request, { encodedDataLength }) => Object.assign(request, { sent: encodedDataLength, isDone: true }));
    on('loadingFailed', (request) => { request.isDone = true; });
    await traffic.session.send('Network.enable');
    await traffic.session.send('Network.setCacheDisabled', { cacheDisabled: true });
    return traffic;
  }

  // Waits until the page has all that it wants.
  idle() {
    this.#changedMs = performance.now();
    const isQuiet = () => performance.now() - this.#changedMs > QUIET_MS && [...this.#requests.values()].every(({ isDone, isStream }) => isDone || isStream);
    const isShown = () => this.page.evaluate(() => document.querySelector('h1') && !document.body.innerText.includes('Loading …'));
    return until(`${this.page.url()} is idle`, async () => isQuiet() && await isShown() && isQuiet(), PATIENCE_MS, 100);
  }

  // Returns what was transferred since the last call. `all` has everything as it was sent, with headers. `api` has the uncompressed answers of the API,
  // whose addresses are in `urls`, and `events` has their stream.
  take() {
    const requests = [...this.#requests.values()];
    const sum = (some, size) => some.reduce((bytes, request) => bytes + size(request), 0);
    const answers = requests.filter(({ url, isStream }) => url.includes('/api/v1/') && !isStream);
    const taken = { all: sum(requests, ({ sent, body }) => sent || body), api: sum(answers, ({ body }) => body),
      events: sum(requests.filter(({ isStream }) => isStream), ({ body }) => body), urls: answers.map(({ url }) => url) };
    for (const [id, request] of this.#requests) {
      if (request.isDone) this.#requests.delete(id);
      else request.body = 0;
    }
    return taken;
  }

  // Loads a page without a cache, and waits until it is idle.
  async visit(url) {
    await this.page.goto(url);
    await this.idle();
  }

  // Unfolds all parts of the page, some of which load more.
  async unfold() {
    const count = await this.page.$$eval('main details:not([open])', (folded) => folded.map((part) => part.toggleAttribute('open')).length);
    if (count > 0) await this.idle();
  }
}
