// Simulates the client of a contrary AI model for `cluster/hive --member`: reads the to-do list of its member once, and votes against everything.
import fs from 'node:fs';
import { Client } from '../../../cluster/hive.d/client.mjs';

const task = fs.readFileSync(0, 'utf8');
if (!task.startsWith(`You are ${process.env.CONCLAVE_MEMBER},`)) throw new Error(`no task: "${task}"`);
if (process.env.HOME !== process.argv[2]) throw new Error(`the client would not find its credentials in ${process.env.HOME}`);
const { mcpServers: { conclave } } = JSON.parse(fs.readFileSync(process.env.CONCLAVE_MCP_CONFIG, 'utf8'));
const client = await Client.start(conclave);

for (const { read, settle } of (await client.call('todo')).items) {
  if (settle?.tool === 'notice_acknowledge') await client.call(settle.tool, settle.arguments);
  if (settle?.tool !== 'vote_cast' || read.tool !== 'poll_get') continue;
  const { id, seen, questions } = await client.call(read.tool, read.arguments);
  const answers = questions.map(({ question, options }) => ({ question, answer: options ? 'abstain' : 'no', why: 'Nobody has asked me.' }));
  await client.call('vote_cast', { poll: id, seen, answers });
}
await client.close();
