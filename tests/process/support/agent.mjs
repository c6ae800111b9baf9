// Simulates the client of a contrary AI model for `cluster/hive --member`: reads its task, and votes against everything.
import fs from 'node:fs';
import { Client } from '../../../cluster/hive.d/client.mjs';

const task = fs.readFileSync(0, 'utf8');
if (!task.startsWith(`You are ${process.env.CONCLAVE_MEMBER},`)) throw new Error(`no task: "${task}"`);
if (process.env.HOME !== process.argv[2]) throw new Error(`the client would not find its credentials in ${process.env.HOME}`);
const { mcpServers: { conclave } } = JSON.parse(fs.readFileSync(process.env.CONCLAVE_MCP_CONFIG, 'utf8'));
const client = await Client.start(conclave);

for (const { kind, read, settle } of task.split('\n').filter((line) => line.startsWith('{')).map((line) => JSON.parse(line))) {
  if (kind === 'ready') await client.call(settle.tool, { ...settle.arguments, revision: read.result.revision });
  if (kind !== 'vote') continue;
  const { id, seen, questions } = read.result ?? await client.call(read.tool, read.arguments);
  const answers = questions.map(({ question, options }) => ({ question, answer: options ? 'abstain' : 'no', why: 'Nobody has asked me.' }));
  await client.call('vote_cast', { poll: id, seen, answers });
}
await client.close();
