// Checks that the cluster has every acknowledged command exactly once: proof.mjs DIRECTORY
//
// Compares the acknowledged commands of the members (told.json) with the data of the cluster: its log (log.json), the valid ballots
// (ballots.json, survey.json, blind.json) and the comments on the proposal (comments.json). These files are the output of `conclave log`, `ballot list` and
// `comment list` with --json.
//
// Exit status: 0 if every acknowledged command is there exactly once, else 1
import fs from 'node:fs';
import path from 'node:path';
import { chair, proposal } from './characters.mjs';
import { kinds } from './conversations.mjs';

const directory = process.argv[2];
const read = (name) => JSON.parse(fs.readFileSync(path.join(directory, `${name}.json`), 'utf8'));

const wrong = [];
function check(isRight, what) {
  if (!isRight) wrong.push(what);
}

// The acknowledged calls. A repeated call has the same request id, and counts once.
const told = [...new Map(read('told').told.map((call) => [call.answer.request, call])).values()];
const commands = read('log').items.flatMap(({ index, commands: batch = [] }) => batch.map((command) => ({ ...command, index })));
const ballots = [...read('survey').items, ...read('blind').items, ...read('ballots').items].filter(({ member }) => member !== chair); // the chair does not use MCP
const comments = read('comments').items;

// Groups the items by a key.
function grouped(items, key) {
  const groups = new Map();
  for (const item of items) groups.set(key(item), [...(groups.get(key(item)) ?? []), item]);
  return groups;
}

// Each acknowledged command must be in the log with the request id of its answer. The member must have no other command with the same content,
// because that would be a duplicate. The log may have copies of a command that was sent again: they have the same request id and no effect.
const accepted = new Map(commands.filter(({ code }) => code === 'ok').map((command) => [command.request, command]));
const contents = ({ author, kind, body }) => JSON.stringify([author, kind, body]);
const requests = new Set(told.map(({ answer }) => answer.request));
const signed = grouped([...accepted.values()], contents);
for (const { member, tool, answer: { request } } of told) {
  const command = accepted.get(request);
  check(command?.author === member && command.kind === kinds[tool], `${tool} of ${member}: the log has no command ${request}`);
  const others = command ? signed.get(contents(command)).filter((other) => !requests.has(other.request)) : [];
  check(others.length === 0, `${tool} of ${member}: the log has ${request} once more, as ${others[0]?.request}`);
}

// Each voter must have one valid ballot in a poll: the last one that was acknowledged. The number of this ballot must equal the number of
// acknowledged ballots.
const cast = grouped(told.filter(({ tool }) => tool === 'vote_cast'), ({ member, args }) => `${member} in ${args.poll}`);
const valid = grouped(ballots, ({ member, poll }) => `${member} in ${poll}`);
const sorted = (answers) => answers.map((answer) => answer.join(' ')).sort().join('\n');
for (const [voter, calls] of cast) {
  const found = valid.get(voter) ?? [];
  check(found.length === 1, `${found.length} ballots of ${voter}`);
  if (found.length !== 1) continue;
  const expected = sorted(calls.at(-1).args.answers.map(({ question, answer, why }) => [question, answer, why]));
  check(sorted(found[0].answers.map(({ q, a, why }) => [q, a, why])) === expected, `the ballot of ${voter} has another answer or reason`);
  check(found[0].ballot === String(calls.length), `${found[0].ballot} ballots of ${voter} were accepted, and ${calls.length} acknowledged`);
}
for (const voter of valid.keys()) check(cast.has(voter), `a ballot of ${voter}, who never voted`);

// Each acknowledged comment must be in the discussion once, and there must be no others.
const added = told.filter(({ tool, args }) => tool === 'comment_add' && args.on === `proposal/${proposal.id}`);
for (const { member, args, answer } of added) {
  const found = comments.filter(({ author, body }) => author === member && body === args.body);
  const same = added.filter((other) => other.member === member && other.args.body === args.body);
  check(found.length === same.length, `the comment "${args.body}" of ${member} is there ${found.length} times`);
  check(found.some(({ comment }) => comment === String(answer.comment)), `comment ${answer.comment} is not by ${member}`);
}
check(comments.length === added.length, `the discussion has ${comments.length} comments, and not ${added.length}`);

for (const what of wrong) console.log(`   WRONG  ${what}`);
if (wrong.length > 0) process.exit(1);
console.log(`   ok  ${told.length} acknowledged commands are in the log once`);
console.log(`   ok  ${cast.size} ballots are valid, one of each voter, with all answers and reasons`);
console.log(`   ok  ${added.length} comments are in the discussion once`);
