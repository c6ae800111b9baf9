// Tests `conclave mcp` with three versions of the official client libraries of the Model Context Protocol: each reads a poll and votes. Each also
// shows a form to the user for conformance_server.c.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Client as Client2 } from '@modelcontextprotocol/client';
import { StdioClientTransport as Transport2 } from '@modelcontextprotocol/client/stdio';
import { Client as Client1 } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport as Transport1 } from '@modelcontextprotocol/sdk/client/stdio.js';
import { ElicitRequestSchema as Elicit1 } from '@modelcontextprotocol/sdk/types.js';
import { Client as Client2025 } from 'mcp-2025-06/client/index.js';
import { StdioClientTransport as Transport2025 } from 'mcp-2025-06/client/stdio.js';
import { ElicitRequestSchema as Elicit2025 } from 'mcp-2025-06/types.js';
import { Cluster, binaryDirectory, run } from '../process/support/cluster.mjs';

// The version, client class, transport class and options of each library. The last item identifies `elicitation/create` to the client when the test
// sets a handler for it.
const clients = [
  ['2.6.0', Client2, Transport2, {}, 'elicitation/create'],
  ['2.6.0 with revision 2026-07-28', Client2, Transport2, { versionNegotiation: { mode: { pin: '2026-07-28' } } }, 'elicitation/create'],
  ['1.32.3', Client1, Transport1, {}, Elicit1],
  ['1.17.5', Client2025, Transport2025, {}, Elicit2025],
];

test('clients ask a person', { timeout: 120_000 }, async (t) => {
  for (const [generation, Client, Transport, options, elicit] of clients) {
    await t.test(generation, async () => {
      const client = new Client({ name: 'test', version: '1' }, { ...options, capabilities: { elicitation: {} } });
      const asked = [];
      client.setRequestHandler(elicit, ({ params }) => {
        asked.push(params.message);
        return { action: 'accept', content: { username: 'ada', email: 'ada@example.org' } };
      });
      await client.connect(new Transport({ command: path.join(binaryDirectory, 'mcp-conformance-server') }));
      const result = await client.callTool({ name: 'test_elicitation', arguments: { message: 'Who are you?' } });
      await client.close();
      assert.deepEqual(asked, ['Who are you?']);
      assert.equal(JSON.parse(result.content[0].text).user.content.username, 'ada');
    });
  }
});

test('clients of three generations vote', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const key = await cluster.admit('ada');
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--for', '1h', '--question', 'pizza,title=Shall there be pizza?']);
  for (const [generation, Client, Transport, options] of clients) {
    await t.test(generation, async () => {
      const client = new Client({ name: 'test', version: '1' }, options);
      await client.connect(new Transport({
        command: path.join(binaryDirectory, 'conclave'), args: ['mcp', '--confirm', 'never', '--key', key],
        env: { ...process.env, CONCLAVE_ENDPOINTS: cluster.endpoints(), XDG_DATA_HOME: path.join(cluster.directory, 'data') },
      }));
      const { tools } = await client.listTools();
      assert.ok(tools.some((tool) => tool.name === 'vote_cast'));
      const read = await client.callTool({ name: 'poll_get', arguments: { id: 'lunch' } });
      const { seen } = JSON.parse(read.content[0].text);
      const why = `So says ${generation}.`;
      const cast = await client.callTool({ name: 'vote_cast', arguments: { poll: 'lunch', seen, answers: [{ question: 'pizza', answer: 'yes', why }] } });
      assert.ok(!cast.isError, cast.content[0].text);
      await client.close();
      const ballot = await cluster.json(['ballot', 'show', 'lunch', 'ada']);
      assert.equal(ballot.answers[0].why, why);
    });
  }
});

test('on a terminal, the command says how to register it', async () => {
  const { out } = await run('script', ['-qec', `"${path.join(binaryDirectory, 'conclave')}" mcp`, '/dev/null']);
  for (const client of ['claude', 'codex', 'gemini']) assert.match(out, new RegExp(`${client} mcp add .*conclave`));
});
