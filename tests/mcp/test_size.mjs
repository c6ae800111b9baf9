// Tests the list of tools of `conclave mcp`. A model reads all of it in every session, so it must stay below 6,000 tokens.
import assert from 'node:assert/strict';
import os from 'node:os';
import test from 'node:test';
import { countTokens } from '@anthropic-ai/tokenizer';
import { get_encoding as getEncoding } from 'tiktoken';
import { askAgent } from './support/ask.mjs';

const TOKENS_LIMIT = 6000;

// Only --read-only changes the list, and makes it shorter. The list needs neither a cluster nor a key.
const nowhere = { endpoints: () => '127.0.0.1:1', directory: os.tmpdir() };
const { out, responses: [{ result: { tools } }] } = await askAgent(nowhere, 'none.key', [{ method: 'tools/list' }]);

test('the whole answer stays below 6,000 tokens', (t) => {
  const counts = { o200k_base: getEncoding('o200k_base').encode(out).length, '@anthropic-ai/tokenizer': countTokens(out) };
  t.diagnostic(`${tools.length} tools, ${out.length} bytes, tokens: ${JSON.stringify(counts)}`);
  assert.ok(tools.some(({ name }) => name === 'vote_cast'));
  for (const [tokenizer, count] of Object.entries(counts)) assert.ok(count < TOKENS_LIMIT, `${count} tokens by ${tokenizer}`);
});

// Gemini's API knows only a part of JSON Schema, and wants one type for each value. OpenAI's wants `items` for each array.
test('the schemas have only keywords that all providers accept', () => {
  const keywords = ['type', 'description', 'properties', 'required', 'additionalProperties', 'items', 'minItems', 'enum', 'format'];
  const check = (schema, where) => {
    assert.deepEqual(Object.keys(schema).filter((keyword) => !keywords.includes(keyword)), [], where);
    assert.ok(['object', 'array', 'string', 'integer', 'boolean'].includes(schema.type), where);
    if (schema.type === 'array') check(schema.items, `${where}[]`);
    for (const name of schema.required ?? []) assert.ok(name in schema.properties, where);
    for (const [name, property] of Object.entries(schema.properties ?? {})) check(property, `${where}.${name}`);
  };
  for (const { name, description, inputSchema } of tools) {
    assert.match(name, /^[a-z_]{1,40}$/);
    assert.match(description, /\.$/);
    check(inputSchema, name);
  }
});
