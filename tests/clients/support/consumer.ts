// A program that test_typescript.mjs compiles against the installed package. tsc fails if a line
// after @ts-expect-error is accepted.
import { Conclave, Key, Problem, verifyReceipt, type Api } from 'conclave-client';

const conclave = await Conclave.connect(['https://a.example.org'], await Key.read('ada.key'));
const poll: Api.Poll = await conclave.get('polls/{id}', { id: 'lunch', words: true });
const { index } = await conclave.get('cluster');
const reply = await conclave.submit('comment.add', { on: `poll/${poll.id}`, body: 'Why?' });
export const comment: string = reply.result.comment;
export const ballot: string = (await conclave.vote('lunch', [{ q: 'a', a: 3 }])).result.ballot;
export const time: number = (await verifyReceipt(await conclave.receipt(reply), '')).time;
export const texts: string[] = [];
for await (const member of conclave.list('members', { limit: 10 })) texts.push(member.name);
for await (const event of conclave.events({ after: index, types: ['ballot.in'] }))
  texts.push(event.poll, event.member);
export const again = (error: unknown) =>
  error instanceof Problem && error.command && conclave.send(error.command);

// @ts-expect-error: an unknown kind
await conclave.submit('comment.ad', { on: 'poll/lunch', body: 'Why?' });
// @ts-expect-error: a missing field
await conclave.submit('comment.add', { on: 'poll/lunch' });
// @ts-expect-error: an unknown field
await conclave.sign('comment.add', { on: 'poll/lunch', body: 'Why?', title: 'Size' });
// @ts-expect-error: a field of another command's result
texts.push(reply.result.ballot);
// @ts-expect-error: an unknown path
await conclave.get('pols');
// @ts-expect-error: no parameter for the placeholder
await conclave.get('polls/{id}');
// @ts-expect-error: an unknown value of a parameter
await conclave.get('polls', { state: 'opened' });
// @ts-expect-error: not a list
conclave.list('cluster');
// @ts-expect-error: an unknown answer
await conclave.vote('lunch', 'maybe');
// @ts-expect-error: an unknown type of event
conclave.events({ types: ['ballot.out'] });
