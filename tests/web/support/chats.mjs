// Mocks of Slack, Discord, Matrix and Teams. Each refuses a request that does not have the form and
// the limits in the service's documentation, and works out what a reader would see. Discord's
// Markdown is parsed by discord-markdown-parser. Chromium shows Matrix's HTML, and Teams's card with
// Microsoft's renderer.
import assert from 'node:assert/strict';
import http from 'node:http';
import { fileURLToPath } from 'node:url';
import discordMarkdown from 'discord-markdown-parser';
import { launch } from './browser.mjs';

export const SECRET = 'hunter2';
export const ROOM = '!a/b:example.org';
export const SERVICES = ['slack', 'discord', 'matrix', 'teams'];

const hasKeys = (object, ...keys) => assert.deepEqual(Object.keys(object).sort(), keys.sort());

// In Slack, every mention and link is in angle brackets.
function slackText(text) {
  assert.ok(text.length >= 1 && text.length <= 3000);
  assert.doesNotMatch(text, /[<>]|&(?!amp;|lt;|gt;)/);
  return text.replace(/&(amp|lt|gt);/g, (_, name) => ({ amp: '&', lt: '<', gt: '>' })[name]);
}

// Each function checks a request, and returns {text, links}. A link is [address, what it shows].
const readers = {
  slack({ method, url }, body) {
    assert.equal(`${method} ${url}`, `POST /slack/${SECRET}`);
    hasKeys(body, 'text', 'mrkdwn', 'blocks', 'unfurl_links', 'unfurl_media');
    assert.deepEqual([body.mrkdwn, body.unfurl_links, body.unfurl_media], [false, false, false]);
    assert.ok(body.blocks.length <= 50);
    slackText(body.text);
    const links = [];
    const parts = body.blocks.map((block) => {
      if (block.type === 'section') {
        assert.deepEqual(block.text, { type: 'plain_text', text: block.text.text, emoji: false });
        return slackText(block.text.text);
      }
      const link = /^<(https?:[^<>|\s]+)>$/.exec(block.elements[0].text)[1];
      assert.deepEqual(block, { type: 'context', elements: [{ type: 'mrkdwn', text: `<${link}>`, verbatim: true }] });
      links.push([link, link]);
      return link;
    });
    return { text: parts.join('\n'), links };
  },

  discord({ method, url }, body) {
    assert.equal(`${method} ${url}`, `POST /discord/${SECRET}?thread_id=7&wait=true`);
    assert.deepEqual(body, { content: body.content, allowed_mentions: { parse: [] }, flags: 1 << 2 });
    assert.ok(body.content.length >= 1 && body.content.length <= 2000);
    const links = [];
    const parts = discordMarkdown.parse(body.content, 'extended').map((node) => {
      if (node.type === 'br' || node.type === 'newline') return '\n';
      if (node.type === 'twemoji') return node.name;
      if (node.type === 'text') return node.content;
      assert.match(node.type, /^(autolink|link)$/, body.content);
      links.push([node.target, node.content[0].content]);
      return node.content[0].content;
    });
    return { text: parts.join(''), links };
  },

  async matrix({ method, url, headers }, body, page) {
    assert.match(`${method} ${url}`, /^PUT \/matrix\/_matrix\/client\/v3\/rooms\/%21a%2[fF]b%3[aA]example\.org\/send\/m\.room\.message\/\w+$/);
    assert.equal(headers.authorization, `Bearer ${SECRET}`);
    assert.deepEqual(body, { msgtype: 'm.notice', body: body.body, format: 'org.matrix.custom.html', formatted_body: body.formatted_body, 'm.mentions': {} });
    assert.ok(Number(headers['content-length']) < 64_000);
    const { tags, ...shown } = await page.evaluate((html) => {
      document.body.innerHTML = html;
      return { text: document.body.innerText, links: [...document.links].map((a) => [a.href, a.innerText]),
        tags: [...document.body.querySelectorAll(':not(a, br)')].map((element) => element.tagName) };
    }, body.formatted_body);
    assert.deepEqual(tags, []);
    assert.equal(shown.text, body.body);
    return shown;
  },

  async teams({ method, url, headers }, body, page) {
    assert.equal(`${method} ${url}`, `POST /teams?sig=${SECRET}`);
    const card = body.attachments[0].content;
    assert.deepEqual(body, { type: 'message', attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content: card }] });
    assert.ok(Number(headers['content-length']) < 28_000);
    hasKeys(card, '$schema', 'type', 'version', 'body'); // a mention needs `msteams`
    assert.ok(card.body.every(({ type }) => type === 'RichTextBlock')); // a TextBlock has Markdown
    const { faults, text, links } = await page.evaluate((json) => {
      const { AdaptiveCard, SerializationContext, Versions } = window.AdaptiveCards;
      const context = new SerializationContext(Versions.v1_2);
      const parsed = new AdaptiveCard();
      parsed.parse(json, context);
      const found = [...Array(context.eventCount).keys()].map((i) => context.getEventAt(i)).concat(parsed.validateProperties().validationEvents);
      document.body.replaceChildren(parsed.render());
      return { faults: found.map(({ message }) => message), text: document.body.innerText, links: [...document.links].map((a) => [a.href, a.innerText]) };
    }, card);
    assert.deepEqual(faults, []);
    return { text: text.replaceAll('\u2060', ''), links };
  },
};

const ACCEPTED = { slack: [200, 'ok'], discord: [200, '{"id":"1"}'], matrix: [200, '{"event_id":"$1"}'], teams: [202, ''] };

export class Chats {
  // The accepted messages of each service: {lines, links}.
  messages = Object.fromEntries(SERVICES.map((service) => [service, []]));
  requests = 0;
  // Returns [status, body, headers] to refuse a valid request.
  refuse = () => null;
  #transactions = new Set();

  static async start(t) {
    const chats = new Chats();
    const page = await (await launch(t)).newPage();
    await page.addScriptTag({ path: fileURLToPath(new URL('../node_modules/adaptivecards/dist/adaptivecards.min.js', import.meta.url)) });
    const server = http.createServer(async (request, response) => {
      const [status, body, headers] = await chats.#answer(request, page).catch((error) => {
        chats.error = error;
        return [400, 'invalid_payload'];
      });
      response.writeHead(status, headers).end(body);
    });
    await new Promise((done) => server.listen(0, '127.0.0.1', done));
    t.after(() => server.close());
    const origin = `http://127.0.0.1:${server.address().port}`;
    chats.urls = { slack: `${origin}/slack/${SECRET}`, discord: `${origin}/discord/${SECRET}?thread_id=7`, matrix: `${origin}/matrix/`, teams: `${origin}/teams?sig=${SECRET}` };
    return chats;
  }

  async #answer(request, page) {
    this.requests++;
    const service = /\w+/.exec(request.url)[0];
    assert.equal(request.headers['content-type'], 'application/json');
    const json = new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(await request.toArray()));
    const { text, links } = await readers[service](request, JSON.parse(json), page);
    for (const [address, shown] of links) assert.equal(shown, address);
    const refusal = await this.refuse(service);
    if (refusal) return refusal;
    if (service !== 'matrix' || !this.#transactions.has(request.url)) {
      this.messages[service].push({ lines: text.split('\n').filter((line) => line !== ''), links: links.map(([address]) => address) });
    }
    this.#transactions.add(request.url);
    return ACCEPTED[service];
  }

  // Returns and forgets the messages of a service.
  take(service) {
    assert.ifError(this.error);
    return this.messages[service].splice(0);
  }
}
