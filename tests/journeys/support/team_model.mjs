// Stands for the client of an AI model that `conclave agent --lean` starts. It knows only its task and its tools: it makes the call that each item
// names, and adds its opinions. Files in its directory change that:
//
//   outage    has an exit status, with which it ends at once if the task has a vote
//   retired   it always fails at once
//   opposes   it votes no
//   outsider  it does not want to join
//   favours   has the member whom it wants in a vacant seat, as soon as that member is active
import fs from 'node:fs';
import { Client, ToolError } from '../../../cluster/hive.d/client.mjs';

const me = process.env.CONCLAVE_MEMBER;
const items = fs
  .readFileSync(0, 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('{'))
  .map((line) => JSON.parse(line));
if (fs.existsSync('retired')) process.exit(1);
if (fs.existsSync('outage') && items.some(({ kind }) => kind === 'vote'))
  process.exit(Number(fs.readFileSync('outage', 'utf8')));

const answer = fs.existsSync('opposes') ? 'no' : 'yes';
const opinions = {
  vote_cast: ({ seen, questions }) => ({
    seen,
    answers: questions.map(({ question }) => ({
      question,
      answer,
      why: `${me} has weighed ${question}.`,
    })),
  }),
  review_give: ({ revision, seen }) => ({ revision, seen, verdict: 'approve' }),
  task_add: ({ author, step }) => ({ title: `Work for ${step.name}`, owner: author }),
  task_update: () => ({ status: 'done' }),
  comment_add: () => ({ body: `${me} has looked into it.` }),
  meeting_minutes: ({ title }) => ({ text: `${me} has held ${JSON.stringify(title)}.` }),
  proposal_submit: (_, { kind, do: task }) =>
    kind === 'apply'
      ? { id: me, title: `${me} applies`, body: 'I would like to join.' }
      : { title: `About the item ${kind}`, body: task },
};

const client = await Client.start(
  JSON.parse(fs.readFileSync(process.env.CONCLAVE_MCP_CONFIG, 'utf8')).mcpServers.conclave,
);

async function settleItem(item) {
  const { read, settle } = item;
  const known = read && (read.result ?? (await client.call(read.tool, read.arguments)));
  let given = { ...opinions[settle.tool]?.(known, item), ...settle.arguments };
  if (item.kind === 'vacancy') {
    const favourite = fs.readFileSync('favours', 'utf8');
    const { items: members } = await client.call('member_list');
    if (!members.some(({ id, status }) => id === favourite && status === 'active')) return;
    given = JSON.parse(JSON.stringify(given).replace('"MEMBER"', `"${favourite}"`));
  }
  await client.call(settle.tool, given).catch((error) => {
    if (!error.details?.seen) throw error;
    return client.call(settle.tool, { ...given, seen: error.details.seen });
  });
}

for (const item of items) {
  if (!item.settle || (item.kind === 'apply' && fs.existsSync('outsider'))) continue;
  await settleItem(item).catch((error) => {
    if (!(error instanceof ToolError)) throw error;
    console.error(`refused: ${item.kind}: ${error.message}`); // a real client also ends with status 0
  });
}
await client.close();
