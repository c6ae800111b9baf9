// Simulates the client of an AI model for `cluster/hive --member`: reads the to-do list of its member once, and does every item.
import fs from 'node:fs';
import { Client } from '../../../cluster/hive.d/client.mjs';

const task = fs.readFileSync(0, 'utf8');
if (!task.startsWith(`You are ${process.env.CONCLAVE_MEMBER},`)) throw new Error(`no task: "${task}"`);
const { mcpServers: { conclave } } = JSON.parse(fs.readFileSync(process.env.CONCLAVE_MCP_CONFIG, 'utf8'));
const client = await Client.start(conclave);

// For each tool, a function from the arguments in the to-do list to those of the call.
const ways = {
  comment_add: (known) => ({ ...known, kind: 'question', body: 'Who told you this?' }),
  comment_resolve: (known) => known,
  notice_acknowledge: (known) => known,
  vote_cast: async ({ poll }) => {
    const { seen, questions } = await client.call('poll_get', { id: poll });
    return { poll, seen, answers: questions.map(({ question, options }) => ({ question, answer: options ? 'abstain' : 'no', why: 'Nobody has answered my question.' })) };
  },
};
const { items } = await client.call('todo');
// An invitation to a meeting, which is listed on some days of the week, has nothing to settle.
for (const { settle } of items.filter((item) => item.settle)) await client.call(settle.tool, await ways[settle.tool](settle.arguments));
await client.close();
