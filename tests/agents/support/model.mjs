// A scripted model on loopback, which speaks the streaming APIs of Anthropic (Messages), OpenAI (Responses) and Google (generateContent).
// Whatever it is asked, it reads its to-do list, reads the first poll there, and votes yes. If its task quotes a poll, it reads the discussion
// and votes. It knows only what the client passes on.
import { once } from 'node:events';
import http from 'node:http';
import { json as readJson } from 'node:stream/consumers';

export const REASON = 'It can be divided.';
export const LAST_WORDS = 'The script has ended.';

// Returns the object in a tool's result. Clients put their own text around it.
const objectIn = (result) => JSON.parse(result.slice(result.indexOf('{'), result.lastIndexOf('}') + 1));

// Returns the poll that a task of `conclave agent --lean` quotes, anywhere in a request.
function quotedPoll(value) {
  if (typeof value !== 'string') return Object.values(value ?? {}).map(quotedPoll).find(Boolean);
  const line = /^\{"kind":"vote".*/m.exec(value);
  return line && JSON.parse(line[0]).read.result;
}

function vote({ id, seen, questions }) {
  return { tool: 'vote_cast', input: { poll: id, seen, answers: questions.map(({ question }) => ({ question, answer: 'yes', why: REASON })) } };
}

// Returns the next tool call after the tools' `results` so far, or nothing at the end.
function nextCall(results, quoted) {
  if (quoted) return [{ tool: 'other_tool', input: { name: 'comment_list', arguments: { on: `poll/${quoted.id}` } } }, vote(quoted)][results.length];
  if (results.length === 0) return { tool: 'todo', input: {} };
  if (results.length === 1) return { tool: 'poll_get', input: objectIn(results[0]).items.find(({ settle }) => settle?.tool === 'vote_cast').read.arguments };
  return results.length > 2 ? null : vote(objectIn(results[1]));
}

const textOf = (content) => (typeof content === 'string' ? content : content.map((part) => part.text ?? '').join('\n'));

// Claude Code may list only the names of tools. The model must then load a tool with `ToolSearch` before it calls it.
function toolUse({ tool, input }, id, request) {
  const name = `mcp__conclave__${tool}`;
  if (request.tools.some((offered) => offered.name === name)) return { id: `call_${id}`, name, input };
  return { id: `search_${id}`, name: 'ToolSearch', input: { query: `select:${name}` } };
}

// For each API: its path, whether a request offers Conclave's tools, the tools' results in a request, and the events of an answer.
const anthropic = {
  path: /\/v1\/messages(\?|$)/,
  hasTools: (request) => request.tools?.length > 0 && JSON.stringify(request).includes('mcp__conclave__vote_cast'),
  results: (request) => request.messages.flatMap(({ content }) => content).filter((part) => part.tool_use_id?.startsWith('call_')).map(({ content }) => textOf(content)),
  events(call, id, request) {
    const use = call && toolUse(call, id, request);
    return [
      { type: 'message_start', message: { id: `msg_${id}`, type: 'message', role: 'assistant', model: request.model, content: [], usage: { input_tokens: 1, output_tokens: 1 } } },
      { type: 'content_block_start', index: 0, content_block: use ? { type: 'tool_use', ...use, input: {} } : { type: 'text', text: '' } },
      { type: 'content_block_delta', index: 0, delta: use ? { type: 'input_json_delta', partial_json: JSON.stringify(use.input) } : { type: 'text_delta', text: LAST_WORDS } },
      { type: 'content_block_stop', index: 0 },
      { type: 'message_delta', delta: { stop_reason: use ? 'tool_use' : 'end_turn' }, usage: { output_tokens: 1 } },
      { type: 'message_stop' },
    ];
  },
};

// Codex gives its model one tool, `exec`, whose JavaScript calls the tools of MCP servers.
const codeOf = (call) => `text((await tools.mcp__conclave__${call.tool}(${JSON.stringify(call.input)})).content[0].text)`;

const openai = {
  path: /\/v1\/responses$/,
  hasTools: (request) => JSON.stringify(request.input).includes('mcp__conclave'),
  results: (request) => request.input.filter(({ type }) => type === 'custom_tool_call_output').map(({ output }) => textOf(output)),
  events: (call, id) => [
    { type: 'response.created', response: { id: `resp_${id}` } },
    {
      type: 'response.output_item.done',
      item: call
        ? { type: 'custom_tool_call', call_id: `call_${id}`, name: 'exec', input: codeOf(call) }
        : { type: 'message', id: `msg_${id}`, role: 'assistant', content: [{ type: 'output_text', text: LAST_WORDS }] },
    },
    { type: 'response.completed', response: { id: `resp_${id}` } },
  ],
};

const candidate = (part) => ({ candidates: [{ content: { role: 'model', parts: [part] }, finishReason: 'STOP' }] });

const google = {
  path: /:streamGenerateContent/,
  hasTools: (request) => request.tools?.some((group) => group.functionDeclarations?.some(({ name }) => name === 'mcp_conclave_vote_cast')),
  results: (request) => request.contents.flatMap(({ parts }) => parts).flatMap((part) => part.functionResponse?.response ?? []).map(({ output, error }) => output ?? error),
  events: (call) => [candidate(call ? { functionCall: { name: `mcp_conclave_${call.tool}`, args: call.input } } : { text: LAST_WORDS })],
};

// Runs the model until the test `t` ends. Returns its `url`, its `failures` to follow the script, and the `results` of the tools in its latest
// conversation, which are null until a client offers it Conclave's tools. `request` is the text of the latest request with them.
export async function startModel(t) {
  const model = { results: null, failures: [] };
  let answers = 0;

  async function answer(request, response) {
    const api = [anthropic, openai, google].find(({ path }) => path.test(request.url));
    if (request.url.endsWith(':generateContent')) { // Gemini CLI asks a small model how hard the task is
      const text = JSON.stringify({ complexity_reasoning: 'A vote.', complexity_score: 1 });
      response.setHeader('Content-Type', 'application/json').end(JSON.stringify(candidate({ text })));
      return;
    }
    if (!api) {
      response.writeHead(404).end();
      return;
    }
    const body = await readJson(request);
    const acts = api.hasTools(body); // clients also ask for titles and summaries
    if (acts) Object.assign(model, { results: api.results(body), request: JSON.stringify(body) });
    const events = api.events(acts ? nextCall(model.results, quotedPoll(body)) : null, ++answers, body);
    response.setHeader('Content-Type', 'text/event-stream');
    response.end(events.map((event) => `${event.type ? `event: ${event.type}\n` : ''}data: ${JSON.stringify(event)}\n\n`).join(''));
  }

  const server = http.createServer((request, response) => answer(request, response).catch((error) => {
    model.failures.push(`${error} after ${JSON.stringify(model.results)}`);
    response.writeHead(400, { 'Content-Type': 'application/json' }).end(JSON.stringify({ error: { message: String(error) } }));
  }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  model.url = `http://127.0.0.1:${server.address().port}`;
  return model;
}
