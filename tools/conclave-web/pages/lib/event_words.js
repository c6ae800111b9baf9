// Describes events of the log in sentences with links.
import { pathOf } from './api.js';
import { html } from './html.js';
import { nameWords } from './steps.js';

/** @typedef {import('./live.js').Event} Event */

const link = (/** @type {string} */ place, /** @type {any} */ text, /** @type {string[]} */ ...ids) => html`<a href=${`/${pathOf(place, ...ids)}`}>${text}</a>`;
const member = (/** @type {string} */ id) => link('members', id, id);
const poll = (/** @type {string} */ id) => link('polls', id, id);
const proposal = (/** @type {string} */ id) => link('proposals', id, id);

/** Returns a link to a subject such as "proposal/H-001". @param {string} on */
function subject(on) {
  const [kind, ...ids] = on.split('/');
  const place = { proposal: 'proposals', poll: 'polls', decision: 'decisions', meeting: 'meetings' }[kind];
  return place ? html`${kind} ${link(place, ids.join('/'), ...ids)}` : on;
}

/** @type {Record<string, string>} */
const OUTCOMES = { no_quorum: 'no quorum', rejected_by_veto: 'vetoed', to_revision: 'returned for revision', experts_missing: 'experts missing' };
/** @type {Record<string, string>} */
const STAGES = { submitted: 'was submitted', voting: 'is voted on', accepted: 'was accepted', rejected: 'was rejected',
  revision: 'went back to its author', withdrawn: 'was withdrawn' };
/** @type {Record<string, string>} */
const STUCK = { no_reviewers: 'nobody can review it', objections: 'there are objections', no_poll: 'its vote could not be opened',
  no_quorum: 'too few members voted', cancelled: 'its vote was cancelled', late: 'it is late' };

/** @param {[question: string, outcome: string][]} decisions */
const outcomesOf = (decisions) => decisions.map(([question, outcome]) => `${question} ${OUTCOMES[outcome] ?? outcome}`).join(', ');

/** @type {Record<string, (event: Event) => any>} */
const SENTENCES = {
  'ballot.in': (event) => html`${member(event.member)} voted in ${poll(event.poll)}`,
  'poll.opened': (event) => html`The poll ${link('polls', event.title, event.poll)} was opened`,
  'poll.closed': (event) => html`The poll ${poll(event.poll)} ended: ${outcomesOf(event.decisions)}`,
  'proposal.changed': (event) => html`The proposal ${proposal(event.proposal)} ${STAGES[event.stage] ?? event.stage}${event.revision === '1' ? '' : ` (revision ${event.revision})`}`,
  'proposal.step': (event) => event.step && html`The proposal ${proposal(event.proposal)} began the step “${nameWords(event.step)}”`,
  'proposal.reviewed': (event) => html`${member(event.member)} ${event.verdict === 'approve' ? 'approved' : 'objected to'} the proposal ${proposal(event.proposal)}`,
  'proposal.late': (event) => html`The proposal ${proposal(event.proposal)} is late in the step “${nameWords(event.step)}”`,
  'proposal.stuck': (event) => html`The proposal ${proposal(event.proposal)} needs a chair: ${STUCK[event.why] ?? event.why}`,
  'proposal.report_due': (event) => html`A report about the proposal ${proposal(event.proposal)} is due`,
  'proposal.replaced': (event) => html`The proposal ${proposal(event.proposal)} was replaced by ${proposal(event.by)}`,
  'proposal.transferred': (event) => html`The proposal ${proposal(event.proposal)} went from ${member(event.from)} to ${member(event.to)}`,
  'comment.added': (event) => html`${member(event.author)} wrote a ${event.kind} on ${subject(event.on)}`,
  'comment.changed': (event) => html`${member(event.by)} ${event.change} a ${event.kind} on ${subject(event.on)}`,
  'task.added': (event) => html`${member(event.author)} gave ${member(event.owner)} the task “${event.title}”`,
  'task.changed': (event) => html`The task “${event.title}” of ${member(event.owner)} is ${event.status}`,
  'meeting.called': (event) => html`${member(event.author)} called the meeting ${link('meetings', event.title, event.meeting)}`,
  'meeting.changed': (event) => html`The meeting ${link('meetings', event.title, event.meeting)} was changed`,
  'meeting.occurrence': (event) => html`One occurrence of the meeting ${link('meetings', event.title, event.meeting)} was ${event.status === 'regular' ? 'restored' : event.status}`,
  'meeting.cancelled': (event) => html`The meeting ${link('meetings', event.title, event.meeting)} was cancelled`,
  'member.changed': (event) => html`${member(event.member)} was admitted or changed (${event.status})`,
  'delegation.changed': (event) => html`${member(event.member)} ${event.to ? html`lets ${member(event.to)} vote for them` : 'no longer lets anybody vote for them'} (${event.scope})`,
  'policy.changed': (event) => `The policy ${event.policy} has version ${event.version} now`,
  'track.changed': (event) => `The track ${event.track} has version ${event.version} now`,
  'node.changed': (event) => `Node ${event.node} is ${event.role === 'removed' ? 'removed' : `a ${event.role}`} now`,
  'seat.taken': (event) => `Node ${event.by} has replaced node ${event.node}`,
  'cluster.changed': () => 'Settings of the cluster were changed',
  'cluster.upgraded': (event) => `State machine version ${event.rules} is in force`,
  'checks.changed': (event) => (event.ballot_checks === 'receiver'
    ? 'Only the receiving node checks the signature of a ballot'
    : 'Every node checks the signature of a ballot'),
  'archive.allowed': (event) => `Entries before ${event.before} may be archived`,
  'time.set': () => 'The cluster\'s time was set back',
};

/** Returns a sentence about an event, or "" if another event of the same log entry already describes it. @param {Event} event */
export const wordsOf = (event) => (SENTENCES[event.type] ?? (() => event.type))(event);
