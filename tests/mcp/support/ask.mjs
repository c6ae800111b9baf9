// Sends a list of requests to `conclave mcp` without a client library, so that a test sees exactly what an agent gets.
import assert from 'node:assert/strict';
import path from 'node:path';
import { binaryDirectory, run } from '../../process/support/cluster.mjs';

// Returns the options for a server whose client may be unable to ask a person.
export const unattended = (args) => (args.includes('--confirm') ? args : ['--confirm', 'auto', ...args]);

export const call = (name, args = {}) => ({ method: 'tools/call', name, arguments: args });
export const prompt = (name, args) => ({ method: 'prompts/get', name, arguments: args });

// Starts `conclave mcp`, and sends requests to it. Returns {responses, out, error}, with the responses in the order of the requests. The program can
// read `passphrase` from file descriptor 3.
export async function askAgent(cluster, key, requests, { args = [], capabilities = {}, environment = {}, passphrase = '' } = {}) {
  const _meta = { 'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': capabilities };
  const lines = requests.map(({ method, ...params }, id) => JSON.stringify({ jsonrpc: '2.0', id, method, params: { ...params, _meta } }));
  const { out, error } = await run('bash', ['-c', 'exec "$0" "$@" 3<<<"$PASSPHRASE"', path.join(binaryDirectory, 'conclave'), 'mcp', '--key', key, ...unattended(args)],
    { input: `${lines.join('\n')}\n`, environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_RECEIPTS: 'off', XDG_DATA_HOME: path.join(cluster.directory, 'data'), PASSPHRASE: passphrase, ...environment } });
  const responses = [];
  for (const line of out.split('\n').filter(Boolean)) {
    const response = JSON.parse(line);
    responses[response.id] = response;
  }
  assert.equal(responses.filter(Boolean).length, requests.length, error);
  return { responses, out, error };
}
