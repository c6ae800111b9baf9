// Compares the log of a run of cluster/hive with what its members were told: proof.mjs DIRECTORY
//
// It asks no node. DIRECTORY has the acknowledged commands from the members' recorded conversations (told.json), their receipts (receipts/), the
// exported log (log.jsonl), and the result of `conclave verify` on that log and these receipts (verified.json).
//
// Exit status: 0 if everything agrees, else 1
import fs from 'node:fs';
import path from 'node:path';
import { amendment, election, proposal } from './texts.mjs';

/**
 * @typedef {{member: string, tool: string, args: Record<string, any>, request: string}} Told
 * @typedef {{request: string, author: string, kind: string, code: string, body: Record<string, any>, place: string}} Command
 */

/** @type {(name: string) => string} */
const read = (name) => fs.readFileSync(path.join(process.argv[2], name), 'utf8');
/** @type {(items: any[]) => any[]} */
const firstOfEachRequest = (items) => [...new Map([...items].reverse().map((item) => [item.request, item])).values()].reverse();

const summary = JSON.parse(read('told.json'));
const verified = JSON.parse(read('verified.json'));
const lines = read('log.jsonl').trim().split('\n').map((line) => JSON.parse(line));

/** @type {Told[]} a repeated call has the same request id, and counts once */
const told = firstOfEachRequest(summary.told);
/** @type {Command[]} */
const logged = lines.filter(({ schema }) => schema === 'conclave.entry.v1').flatMap(({ index, commands = [] }) => (
  commands.map((/** @type {object} */ command, /** @type {number} */ position) => ({ ...command, place: `${index}-${position}` }))));
const start = logged.findIndex(({ kind, body, code }) => kind === 'member.revoke' && body.id === 'chair' && code === 'ok');
const later = logged.slice(start + 1);
/** @type {Map<string, Command>} a command that was sent again is in the log again, with the same request id and without effect */
const accepted = new Map(firstOfEachRequest(later.filter(({ code }) => code === 'ok')).map((command) => [command.request, command]));
const ballots = told.filter(({ tool }) => tool === 'vote_cast');

/** @type {(id: string) => any} */
const tallyOf = (id) => lines.find((line) => line.schema === 'conclave.decision.v1' && line.question === id)?.tally;

/**
 * Returns the answers of the last acknowledged ballot of each member.
 * @param {string} id the proposal
 * @returns {string[]}
 */
const answersTo = (id) => [...new Map(ballots.filter(({ args }) => args.poll === `${id}-vote`).map(({ member, args }) => [member, args.answers[0].answer])).values()];

// Each check returns the sentence that it proves, and calls `expect` for the facts behind it.
/** @type {((expect: (isRight: unknown, fault: string) => void) => string)[]} */
const checks = [
  (expect) => {
    for (const { member, tool, args, request } of told) {
      const command = accepted.get(request);
      expect(command?.author === member, `${tool} of ${member}: the log has no command ${request}`);
      for (const text of ['title', 'body', 'verdict', 'reason']) {
        expect(!command || !args[text] || command.body[text] === args[text], `${tool} of ${member}: the log has another ${text}`);
      }
    }
    const requests = new Set(told.map(({ request }) => request));
    for (const { request, author, kind } of accepted.values()) {
      expect(requests.has(request) || !summary.members.includes(author), `${kind} of ${author}: ${request} took effect, but was never acknowledged`);
    }
    return `${told.length} acknowledged commands took effect once, and the members caused no others`;
  },
  (expect) => {
    expect(start >= 0, 'the key of the chair was never revoked');
    const others = later.filter(({ author }) => !summary.members.includes(author));
    for (const { author, kind, place } of others) expect(author.startsWith('trustee') && kind.startsWith('trustee.'), `${kind} of ${author} came after the start, at ${place}`);
    return `no person signed a command after the start: ${later.length - others.length} are by the AI models, and ${others.length} by the trustees`;
  },
  (expect) => {
    for (const id of [amendment.id, proposal.id]) {
      for (const answer of ['yes', 'no', 'abstain']) {
        const [cast, counted] = [answersTo(id).filter((given) => given === answer).length, Number(tallyOf(id)?.[answer][0])];
        expect(cast === counted, `${id}: ${cast} members answered ${answer}, and ${counted} were counted`);
      }
    }
    return 'both votes were counted as the members cast them';
  },
  (expect) => {
    const last = verified.constitution.versions.at(-1);
    expect(last.proposal === amendment.id, `the constitution in force is not that of ${amendment.id}`);
    expect(last.decisions.includes(`${proposal.id}-vote/${proposal.id}`), `${proposal.id} was not decided under the amended constitution`);
    const sealed = [...accepted.values()].filter(({ body }) => body.poll === `${proposal.id}-vote` && body.hidden && !body.answers);
    const cast = ballots.filter(({ args }) => args.poll === `${proposal.id}-vote`);
    expect(cast.length > 0 && sealed.length === cast.length, `${sealed.length} of the ${cast.length} ballots on ${proposal.id} were sealed`);
    return `the amendment is in force: all ${cast.length} ballots on the next proposal were sealed`;
  },
  (expect) => {
    const seated = tallyOf(election.id)?.election.seated[0];
    const approvals = answersTo(election.id).flatMap((answer) => answer.split(',')).filter((name) => name !== 'abstain');
    /** @type {(name: string) => number} */
    const votes = (name) => approvals.filter((approved) => approved === name).length;
    expect(votes(seated) > 0 && approvals.every((name) => votes(name) <= votes(seated)), `${seated} was seated without the most votes`);
    const review = [...accepted.values()].find(({ kind, body }) => kind === 'proposal.review' && body.id === proposal.id);
    expect(review?.author === seated, `the first review of ${proposal.id} is not by the leader`);
    return `${seated} was elected with ${votes(seated)} votes, and has acted as the leader`;
  },
  (expect) => {
    const receipts = new Set(fs.readdirSync(path.join(process.argv[2], 'receipts')));
    for (const { member, args, request } of ballots) {
      expect(receipts.has(`${args.poll}.${member}.${accepted.get(request)?.place}.tlog-proof`), `${member} has no receipt for ${request}`);
    }
    expect(verified.whole && Number(verified.receipts) === receipts.size, `verify has proven ${verified.receipts} of ${receipts.size} receipts`);
    return `each of the ${ballots.length} ballots has a receipt in its voter's home, and the log agrees with all`;
  },
];

for (const check of checks) {
  /** @type {string[]} */
  const faults = [];
  const proven = check((isRight, fault) => isRight || faults.push(fault));
  console.log(faults.length > 0 ? faults.map((fault) => `   WRONG  ${fault}`).join('\n') : `   ok  ${proven}`);
  if (faults.length > 0) process.exitCode = 1;
}
