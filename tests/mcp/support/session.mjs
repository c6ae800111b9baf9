// Talks to `conclave mcp` through the official client library, as the client of an agent does.
import assert from 'node:assert/strict';
import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { binaryDirectory } from '../../process/support/cluster.mjs';
import { unattended } from './ask.mjs';

// Returns the environment variables with which `conclave` acts as this member.
export function environmentOf(cluster, member) {
  return { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, `${member}.key`), CONCLAVE_RECEIPTS: 'off',
    XDG_DATA_HOME: path.join(cluster.directory, 'data') };
}

// Starts `conclave mcp` for a member of the team. Returns {call, refusal}: `call` calls a tool that must succeed, and `refusal` one that must fail.
// `person` responds to the server's forms. `revision` is the only protocol revision that the client supports.
export async function startAgentFor(t, cluster, member, { args = [], person, revision }) {
  const client = new Client({ name: 'test', version: '1' },
    { capabilities: person ? { elicitation: {} } : {}, ...(revision ? { versionNegotiation: { mode: { pin: revision } } } : {}) });
  if (person) client.setRequestHandler('elicitation/create', ({ params }) => person(params));
  await client.connect(new StdioClientTransport({
    command: path.join(binaryDirectory, 'conclave'), args: ['mcp', ...(person ? args : unattended(args))], env: { ...process.env, ...environmentOf(cluster, member) },
  }));
  t.after(() => client.close());
  const ask = async (name, given, fails) => {
    const { content, structuredContent, isError = false } = await client.callTool({ name, arguments: given });
    assert.equal(isError, fails, `${name} ${JSON.stringify(given)}: ${content[0].text}`);
    return fails ? content[0].text : structuredContent;
  };
  return { client, call: (name, given = {}) => ask(name, given, false), refusal: (name, given = {}) => ask(name, given, true) };
}

export const startAgent = (t, cluster, member, ...args) => startAgentFor(t, cluster, member, { args });
