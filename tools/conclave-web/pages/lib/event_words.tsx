// Describes events of the log in sentences with links.
import type { ComponentChildren } from 'preact';
import type * as Api from './answers.d.ts';
import { pathOf } from './api.ts';
import { nameWords } from './steps.ts';
import { message } from './words.ts';

const link = (place: string, text: string, ...ids: string[]) => (
  <a href={`/${pathOf(place, ...ids)}`}>{text}</a>
);
const member = (id: string) => link('members', id, id);
const poll = (id: string) => link('polls', id, id);
const proposal = (id: string) => link('proposals', id, id);

/** Returns a link to a subject such as "proposal/H-001". */
function subject(on: string) {
  const [kind, ...ids] = on.split('/');
  const place = {
    proposal: 'proposals',
    poll: 'polls',
    decision: 'decisions',
    meeting: 'meetings',
  }[kind];
  return place ? (
    <>
      {kind} {link(place, ids.join('/'), ...ids)}
    </>
  ) : (
    on
  );
}

const STAGES: Record<string, string> = {
  submitted: 'was submitted',
  voting: 'is voted on',
  accepted: 'was accepted',
  rejected: 'was rejected',
  revision: 'went back to its author',
  withdrawn: 'was withdrawn',
};

const GROUP_CHANGES: Record<string, string> = {
  added: 'was added to',
  elected: 'was elected for the next term in',
  seated: 'began a term in',
  removed: 'was removed from',
  resigned: 'resigned from',
  ended: 'ended a term in',
  left: 'left',
};

const VERDICTS = { approve: 'approved', object: 'objected to' };

const outcomesOf = (decisions: [question: string, outcome: string][]) =>
  decisions
    .map(([question, outcome]) => `${question} (${message(`outcome.final.${outcome}`) ?? outcome})`)
    .join(', ');

/** Maps each value of `type` to the TypeScript type of that event. */
type Events = { [Event in Api.Event as Event['type']]: Event };

const REPAIRS = {
  'cluster.restore': 'restored the cluster from a backup',
  'cluster.set-aside': 'set aside a part of a log entry',
  'cluster.signers': 'changed the signers of checkpoints by hand',
};

const SENTENCES: { [Type in keyof Events]?: (event: Events[Type]) => ComponentChildren } = {
  'ballot.in': (event) => (
    <>
      {member(event.member)} voted in {poll(event.poll)}
    </>
  ),
  'poll.opened': (event) => <>The poll {link('polls', event.title, event.poll)} was opened</>,
  'poll.closed': (event) => (
    <>
      The poll {poll(event.poll)} ended: {outcomesOf(event.decisions)}
    </>
  ),
  'proposal.changed': (event) => (
    <>
      The proposal {proposal(event.proposal)} {STAGES[event.stage] ?? event.stage}
      {event.revision === '1' ? '' : ` (revision ${event.revision})`}
    </>
  ),
  'proposal.step': (event) =>
    event.step && (
      <>
        The proposal {proposal(event.proposal)} began the step “{nameWords(event.step)}”
      </>
    ),
  'proposal.reviewed': (event) => (
    <>
      {member(event.member)} {VERDICTS[event.verdict]} the proposal {proposal(event.proposal)}
    </>
  ),
  'proposal.late': (event) => (
    <>
      The proposal {proposal(event.proposal)} is late in the step “{nameWords(event.step)}”
    </>
  ),
  'proposal.stuck': (event) => (
    <>
      The proposal {proposal(event.proposal)} is stuck:{' '}
      {message(`step.stuck.${event.why}`) ?? event.why}
    </>
  ),
  'proposal.report_due': (event) => (
    <>A report about the proposal {proposal(event.proposal)} is due</>
  ),
  'proposal.enacted': (event) => <>The proposal {proposal(event.proposal)} was enacted</>,
  'constitution.adopted': (event) => (
    <>
      <a href={`/constitution?version=${event.version}`}>Version {event.version}</a> of the
      constitution is in force
    </>
  ),
  'group.changed': (event) => (
    <>
      {member(event.member)} {GROUP_CHANGES[event.change] ?? event.change} the group{' '}
      {link('groups', event.group, event.group)}
    </>
  ),
  'notice.added': (event) => (
    <>
      All members got a <a href="/notices">notice</a>:{' '}
      {message(`notices.kind.${event.kind}`) ?? event.kind}
    </>
  ),
  'proposal.replaced': (event) => (
    <>
      The proposal {proposal(event.proposal)} was replaced by {proposal(event.by)}
    </>
  ),
  'proposal.transferred': (event) => (
    <>
      The proposal {proposal(event.proposal)} went from {member(event.from)} to {member(event.to)}
    </>
  ),
  'comment.added': (event) => (
    <>
      {member(event.author)} wrote a {event.kind} on {subject(event.on)}
    </>
  ),
  'comment.changed': (event) => (
    <>
      {member(event.by)} {event.change} a {event.kind} on {subject(event.on)}
    </>
  ),
  'task.added': (event) => (
    <>
      {member(event.author)} gave {member(event.owner)} the task “{event.title}”
    </>
  ),
  'task.changed': (event) => (
    <>
      The task “{event.title}” of {member(event.owner)} is {event.status}
    </>
  ),
  'meeting.called': (event) => (
    <>
      {member(event.author)} called the meeting {link('meetings', event.title, event.meeting)}
    </>
  ),
  'meeting.changed': (event) => (
    <>The meeting {link('meetings', event.title, event.meeting)} was changed</>
  ),
  'meeting.occurrence': (event) => (
    <>
      One occurrence of the meeting {link('meetings', event.title, event.meeting)} was{' '}
      {event.status === 'regular' ? 'restored' : event.status}
    </>
  ),
  'meeting.cancelled': (event) => (
    <>The meeting {link('meetings', event.title, event.meeting)} was cancelled</>
  ),
  'member.changed': (event) => (
    <>
      {member(event.member)} was admitted or changed ({event.status})
    </>
  ),
  'member.key-added': (event) => <>A key of {member(event.member)} was added</>,
  'member.key-removed': (event) => (
    <>
      A key of {member(event.member)} was {event.ended}
    </>
  ),
  'member.invited': (event) => (
    <>
      {member(event.by)} invited {member(event.member)}
    </>
  ),
  'member.joined': (event) => <>{member(event.member)} joined</>,
  'member.disputed': (event) => <>The invitation of {member(event.member)} was disputed</>,
  'member.signed-in': (event) => <>{member(event.member)} signed in on a new device</>,
  'member.spare-added': (event) => <>{member(event.member)} added a way to sign in</>,
  'member.spare-removed': (event) => <>A way for {member(event.member)} to sign in has ended</>,
  'joining.changed': (event) =>
    event.confirm_joins ? 'A second officer must confirm each join' : 'Joins need no confirmation',
  'recovery.changed': (event) => (
    <>
      The recovery of {member(event.member)} changed ({event.change})
    </>
  ),
  'link.changed': (event) => (
    <>
      {member(event.by)} {event.change} an open link
    </>
  ),
  'ask.changed': (event) =>
    event.state === 'waiting' ? 'Somebody asked to join' : 'A request to join was answered',
  'leader.changed': (event) => `Node ${event.leader} is the leader now`,
  'delegation.changed': (event) => (
    <>
      {member(event.member)}{' '}
      {event.to ? (
        <>lets {member(event.to)} vote for them</>
      ) : (
        'no longer lets anybody vote for them'
      )}{' '}
      ({event.scope})
    </>
  ),
  'policy.changed': (event) => `The policy ${event.policy} has version ${event.version} now`,
  'track.changed': (event) => `The track ${event.track} has version ${event.version} now`,
  'node.changed': (event) =>
    `Node ${event.node} is ${event.role === 'removed' ? 'removed' : `a ${event.role}`} now`,
  'seat.taken': (event) => `Node ${event.by} has replaced node ${event.node}`,
  'cluster.changed': () => 'Settings of the cluster were changed',
  'cluster.repaired': (event) => (
    <>
      {member(event.by)} {REPAIRS[event.command]}
    </>
  ),
  'cluster.upgraded': (event) => `State machine version ${event.rules} is in force`,
  'checks.changed': (event) =>
    event.ballot_checks === 'receiver'
      ? 'Only the receiving node checks the signature of a ballot'
      : 'Every node checks the signature of a ballot',
  'archive.allowed': (event) => `Entries before ${event.before} may be archived`,
  'time.set': () => "The cluster's time was set back",
};

const sentenceOf = <Type extends keyof Events>(type: Type, event: Events[Type]) =>
  SENTENCES[type]?.(event) ?? type;

/**
 * Returns a sentence about an event, or "" if another event of the same log entry already describes
 * it.
 */
export const wordsOf = (event: Api.Event) => sentenceOf(event.type, event);
