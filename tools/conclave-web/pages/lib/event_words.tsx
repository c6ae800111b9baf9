// Describes the events of the log in sentences, with names and titles.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { Name } from '../parts/person.tsx';
import { Subject } from '../parts/subject.tsx';
import { useAnswer } from './answer.ts';
import { t, tx } from './language.tsx';
import { useMember } from './names.ts';
import { nameWords } from './steps.ts';
import { dateTime } from './time.tsx';
import { message } from './words.ts';

/** Maps each value of `type` to the TypeScript type of that event. */
type Events = { [Event in Api.Event as Event['type']]: Event };

const person = (id: string) => <Name id={id} link />;
const poll = (id: string, title?: string) => <Subject on={`poll/${id}`} title={title} />;
const proposal = (id: string) => <Subject on={`proposal/${id}`} />;
const meeting = (event: { meeting: string; title: string }) => (
  <Subject on={`meeting/${event.meeting}`} title={event.title} />
);
const timeOf = (ms: string) => dateTime(Number(ms));

/** The event does not say whether it admits the member, but the member's time of admission does. */
function MemberChanged({ event: { member, status, time } }: { event: Events['member.changed'] }) {
  const name = person(member);
  const isNew = useMember(member)?.time === time;
  switch (status) {
    case 'active':
      return isNew
        ? tx('{name} became a member.', { name })
        : tx('The membership of {name} was updated.', { name });
    case 'applicant':
      return tx('{name} is an applicant.', { name });
    case 'suspended':
      return tx('{name} is suspended.', { name });
    case 'retired':
      return tx('{name} has left.', { name });
    case 'revoked':
      return tx('The membership of {name} was ended for good.', { name });
    default:
      return tx('{name} was added from earlier records.', { name });
  }
}

function pollClosed({ poll: id, by, decisions }: Events['poll.closed']) {
  const vote = poll(id);
  if (by === 'cancelled') return tx('The vote {vote} was cancelled.', { vote });
  const outcome = decisions.length === 1 && message(`outcome.final.${decisions[0][1]}`);
  return outcome
    ? tx('The vote {vote} closed: {outcome}.', { vote, outcome })
    : tx('The vote {vote} closed.', { vote });
}

function proposalChanged({ proposal: id, stage, revision }: Events['proposal.changed']) {
  const title = proposal(id);
  return {
    submitted:
      revision === '1'
        ? tx('{title} was proposed.', { title })
        : tx('Version {number} of {title} was proposed.', { title, number: Number(revision) }),
    voting: tx('{title} went to the vote.', { title }),
    accepted: tx('{title} was adopted.', { title }),
    rejected: tx('{title} was rejected.', { title }),
    revision: tx('{title} went back to its author.', { title }),
    withdrawn: tx('{title} was withdrawn.', { title }),
  }[stage];
}

function groupChanged({ member, group, change }: Events['group.changed']) {
  const values = { name: person(member), group: <Subject on={`group/${group}`} /> };
  return {
    added: tx('{name} was added to {group}.', values),
    elected: tx('{name} was elected to {group} for the next term.', values),
    seated: tx('{name} began a term in {group}.', values),
    removed: tx('{name} was removed from {group}.', values),
    resigned: tx('{name} resigned from {group}.', values),
    ended: tx('The term of {name} in {group} ended.', values),
    left: tx('{name} left {group}.', values),
    paused: tx('{name} paused in {group}.', values),
    absent: tx('{name} became inactive in {group} after missing votes.', values),
    returned: tx('{name} is active in {group} again.', values),
  }[change];
}

function commentAdded({ author, kind, on }: Events['comment.added']) {
  const values = { name: person(author), title: <Subject on={on} /> };
  return {
    comment: tx('{name} commented on {title}.', values),
    question: tx('{name} asked a question about {title}.', values),
    suggestion: tx('{name} made a suggestion for {title}.', values),
    concern: tx('{name} raised a concern about {title}.', values),
  }[kind];
}

function commentChanged({ by, change, on }: Events['comment.changed']) {
  const values = { name: person(by), title: <Subject on={on} /> };
  return {
    edited: tx('{name} edited a comment on {title}.', values),
    hidden: tx('{name} hid a comment on {title}.', values),
    unhidden: tx('{name} restored a comment on {title}.', values),
    resolved: tx('{name} resolved a point about {title}.', values),
    reopened: tx('{name} reopened a point about {title}.', values),
  }[change];
}

function taskChanged({ owner, title, status }: Events['task.changed']) {
  const values = { name: person(owner), title };
  return {
    open: tx('The task “{title}” of {name} is open.', values),
    doing: tx('{name} is working on the task “{title}”.', values),
    done: tx('The task “{title}” of {name} is done.', values),
    dropped: tx('The task “{title}” of {name} was dropped.', values),
  }[status];
}

function occurrenceChanged(event: Events['meeting.occurrence']) {
  const values = { name: person(event.author), title: meeting(event), time: timeOf(event.at) };
  return {
    cancelled: tx('{name} cancelled {title} on {time}.', values),
    moved: tx('{name} moved one date of {title} to {time}.', values),
    regular: tx('{name} restored {title} on {time}.', values),
  }[event.status];
}

function delegationChanged({ member, to, scope }: Events['delegation.changed']) {
  const [kind, id] = scope.split('/');
  const values = {
    name: person(member),
    delegate: to && person(to),
    topic: kind === 'poll' ? poll(id) : id,
  };
  if (kind === 'all')
    return to
      ? tx('{name} lets {delegate} vote for them.', values)
      : tx('{name} no longer lets anybody vote for them.', values);
  return to
    ? tx('{name} lets {delegate} vote for them on {topic}.', values)
    : tx('{name} no longer lets anybody vote for them on {topic}.', values);
}

function OptionWithdrawn({ event }: { event: Events['option.withdrawn'] }) {
  const option = useAnswer('polls/{id}', { id: event.poll })
    .value?.questions.find(({ question }) => question === event.question)
    ?.options?.find(({ id }) => id === event.option);
  const values = { name: person(event.by), option: option?.title ?? '…', vote: poll(event.poll) };
  return option?.member === event.by
    ? tx('{name} withdrew as a candidate from {vote}.', values)
    : tx('{name} withdrew “{option}” from {vote}.', values);
}

function recoveryChanged({ member, by, change, until }: Events['recovery.changed']) {
  const values = { name: person(member), officer: person(by), time: timeOf(until) };
  return {
    confirmed: tx('{officer} confirmed that {name} has lost access.', values),
    withdrawn: tx('{officer} no longer confirms that {name} has lost access.', values),
    waiting: tx('{name} gets access again on {time}, unless they stop this.', values),
    granted: tx('{name} got access again with the help of officers.', values),
    stopped: tx('The recovery of {name} was stopped.', values),
    lapsed: tx('The recovery of {name} lapsed.', values),
    replaced: tx('A vote gave {name} access again, and signed out all their devices.', values),
  }[change];
}

function askChanged({ ask, by, state }: Events['ask.changed']) {
  if (state === 'waiting') return t('Somebody asked to join.');
  const values = { officer: person(by), name: person(ask) };
  return {
    active: tx('{officer} accepted {name} as a member.', values),
    applicant: tx('{officer} accepted {name} as an applicant.', values),
    refused: tx('{officer} declined a request to join.', values),
  }[state];
}

function repaired({ by, command }: Events['cluster.repaired']) {
  const name = person(by);
  return {
    'cluster.restore': tx('{name} restored our records from a backup.', { name }),
    'cluster.set-aside': tx('{name} set aside a command that the servers could not apply.', {
      name,
    }),
    'cluster.signers': tx('{name} changed by hand which servers sign our records.', { name }),
  }[command];
}

const SENTENCES: { [Type in keyof Events]?: (event: Events[Type]) => ComponentChildren } = {
  'ballot.in': (event) =>
    tx('{name} voted on {vote}.', { name: person(event.member), vote: poll(event.poll) }),
  'poll.opened': (event) => tx('The vote {vote} opened.', { vote: poll(event.poll, event.title) }),
  'poll.extended': (event) => {
    const values = { vote: poll(event.poll, event.title), time: timeOf(event.closes_at) };
    return event.by
      ? tx('{name} extended the vote {vote} until {time}.', { name: person(event.by), ...values })
      : tx('Because of an outage, the vote {vote} now closes {time}.', values);
  },
  'option.withdrawn': (event) => <OptionWithdrawn event={event} />,
  'poll.ready': (event) =>
    event.round === '1' ? '' : tx('The second round of {vote} began.', { vote: poll(event.poll) }),
  'poll.opening': (event) =>
    tx('The trustees began to open the vote {vote}.', { vote: poll(event.poll) }),
  'poll.revealed': (event) =>
    tx('The first answers of {vote} became public.', { vote: poll(event.poll) }),
  'trustee.step': () => '',
  'trustee.added': ({ trustee, operator }) =>
    tx('{name} added the trustee {trustee}.', { name: person(operator), trustee }),
  'trustees.changed': () => t('The trustees of sealed and secret votes were changed.'),
  'poll.closed': pollClosed,
  'decision.stated': (event) =>
    tx('{name} wrote a statement on the decision {title}.', {
      name: person(event.by),
      title: <Subject on={`decision/${event.poll}/${event.question}`} />,
    }),
  'proposal.changed': proposalChanged,
  'proposal.step': (event) =>
    event.end === 'postponed'
      ? tx('{title} was postponed.', { title: proposal(event.proposal) })
      : event.step &&
        tx('{title} reached the step “{step}”.', {
          title: proposal(event.proposal),
          step: nameWords(event.step),
        }),
  'proposal.reviewed': (event) => {
    const values = { name: person(event.member), title: proposal(event.proposal) };
    return event.verdict === 'approve'
      ? tx('{name} approved {title}.', values)
      : tx('{name} objected to {title}.', values);
  },
  'proposal.ready': (event) =>
    tx('{name} is ready for the next step of {title}.', {
      name: person(event.member),
      title: proposal(event.proposal),
    }),
  'proposal.late': (event) =>
    tx('{title} is late in the step “{step}”.', {
      title: proposal(event.proposal),
      step: nameWords(event.step),
    }),
  'proposal.stuck': (event) =>
    tx('{title} cannot go on: {reason}.', {
      title: proposal(event.proposal),
      reason: message(`step.stuck.${event.why}`) ?? event.why,
    }),
  'proposal.report_due': (event) =>
    tx('A report on {title} is due.', { title: proposal(event.proposal) }),
  'proposal.enacted': (event) => tx('{title} was enacted.', { title: proposal(event.proposal) }),
  'proposal.replaced': (event) =>
    tx('{title} was replaced by {successor}.', {
      title: proposal(event.proposal),
      successor: proposal(event.by),
    }),
  'proposal.shared': (event) => {
    const values = { name: person(event.to), title: proposal(event.proposal) };
    return {
      offered: tx('{name} was asked to own {title} jointly.', values),
      joined: tx('{name} now owns {title} jointly.', values),
      declined: tx('{name} will not own {title} jointly.', values),
    }[event.state];
  },
  'proposal.transferred': (event) =>
    tx('{name} took over {title} from {former}.', {
      name: person(event.to),
      title: proposal(event.proposal),
      former: person(event.from),
    }),
  'constitution.adopted': ({ version }) => (
    <a href={`/rules?version=${version}`}>
      {t('Version {number} of our rules came into force.', { number: Number(version) })}
    </a>
  ),
  'group.changed': groupChanged,
  'notice.added': ({ kind }) => (
    <a href="/notices">
      {t('All members got a notice: {kind}.', { kind: message(`notices.kind.${kind}`) ?? kind })}
    </a>
  ),
  'comment.added': commentAdded,
  'comment.changed': commentChanged,
  'text.withheld': ({ by }) => (
    <>
      {tx('{name} took a text down.', { name: person(by) })} <a href="/withheld">{t('See why')}</a>
    </>
  ),
  'text.restored': ({ by }) =>
    tx('{name} restored a text that was taken down.', { name: person(by) }),
  'task.added': ({ author, owner, title }) =>
    author === owner
      ? tx('{name} took on the task “{title}”.', { name: person(author), title })
      : tx('{name} gave {owner} the task “{title}”.', {
          name: person(author),
          owner: person(owner),
          title,
        }),
  'task.changed': taskChanged,
  'meeting.called': (event) =>
    tx('{name} called the meeting {title}.', { name: person(event.author), title: meeting(event) }),
  'meeting.changed': (event) =>
    tx('{name} changed the meeting {title}.', {
      name: person(event.author),
      title: meeting(event),
    }),
  'meeting.cancelled': (event) =>
    tx('{name} cancelled the meeting {title}.', {
      name: person(event.author),
      title: meeting(event),
    }),
  'meeting.attendance': ({ meeting: id, member, left }) => {
    const values = { name: person(member), title: <Subject on={`meeting/${id}`} /> };
    return left ? tx('{name} left {title}.', values) : tx('{name} arrived at {title}.', values);
  },
  'meeting.closed': (event) => {
    const values = { name: person(event.author), title: meeting(event) };
    return Number(event.resume_at) > 0
      ? tx('{name} adjourned {title}.', values)
      : tx('{name} closed the meeting {title}.', values);
  },
  'meeting.floor': ({ proposal: id, state }) => {
    const values = { title: <Subject on={`proposal/${id}`} /> };
    if (state === 'carried') return tx('{title} comes first at the next meeting.', values);
    return state === 'taken'
      ? tx('The meeting took up {title}.', values)
      : tx('{title} was put to the vote.', values);
  },
  'meeting.minutes': (event) =>
    tx('{name} published minutes of {title}.', {
      name: person(event.author),
      title: meeting(event),
    }),
  'meeting.occurrence': occurrenceChanged,
  'member.changed': (event) => <MemberChanged event={event} />,
  'member.key-added': ({ member }) => tx('{name} added a device.', { name: person(member) }),
  'member.key-removed': ({ member }) =>
    tx('A device of {name} was signed out.', { name: person(member) }),
  'member.invited': ({ by, member, again }) => {
    const values = { officer: person(by), name: person(member) };
    return again
      ? tx('{officer} made a new invitation for {name}.', values)
      : tx('{officer} invited {name}.', values);
  },
  'member.joined': ({ member, waits }) =>
    waits
      ? tx('{name} used the invitation, and waits for a confirmation.', { name: person(member) })
      : tx('{name} joined.', { name: person(member) }),
  'member.disputed': ({ member }) =>
    tx('Somebody reported that the invitation of {name} was stolen.', { name: person(member) }),
  'member.signed-in': ({ member, purpose }) => {
    const name = person(member);
    return {
      passkey: tx('{name} signed in on a new device with a passkey.', { name }),
      code: tx('{name} signed in on a new device with the recovery code.', { name }),
      link: tx('{name} signed in on a new device with a link.', { name }),
    }[purpose];
  },
  'member.spare-added': ({ member, purpose }) => {
    const name = person(member);
    return {
      passkey: tx('{name} added a passkey.', { name }),
      code: tx('{name} made a recovery code.', { name }),
      link: tx('{name} made a link for signing in.', { name }),
    }[purpose];
  },
  'member.spare-removed': ({ member, purpose }) => {
    const name = person(member);
    return {
      passkey: tx('A passkey of {name} was removed.', { name }),
      code: tx('A recovery code of {name} stopped working.', { name }),
      link: tx('A link for signing in as {name} stopped working.', { name }),
    }[purpose];
  },
  'joining.changed': (event) =>
    event.confirm_joins
      ? t('From now on, a second officer confirms everybody who joins.')
      : t('From now on, joining needs no confirmation.'),
  'member.affiliated': ({ member, affiliation }) => {
    const values = { name: person(member), affiliation: <bdi>{affiliation}</bdi> };
    return affiliation
      ? tx('The affiliation of {name} is now {affiliation}.', values)
      : tx('{name} has no affiliation any more.', values);
  },
  'member.described': ({ member }) => tx('{name} has a new profile.', { name: person(member) }),
  'member.renamed': ({ member, name, was }) => {
    const values = { former: was, name: <Subject on={`member/${member}`} title={name} /> };
    return was
      ? tx('{former} is now called {name}.', values)
      : tx('{name} entered a name.', values);
  },
  'recovery.changed': recoveryChanged,
  'departure.changed': ({ member, change }) =>
    change === 'objected' || change === 'lapsed'
      ? tx('The departure of {name} was stopped.', { name: person(member) })
      : change === 'departed'
        ? tx('{name} has left the group.', { name: person(member) })
        : tx('The departure of {name} was recorded.', { name: person(member) }),
  'link.changed': ({ by, change }) =>
    change === 'opened'
      ? tx('{name} made an open link for asking to join.', { name: person(by) })
      : tx('{name} closed an open link.', { name: person(by) }),
  'ask.changed': askChanged,
  'delegation.changed': delegationChanged,
  'policy.changed': ({ policy, version }) =>
    tx('Version {number} of the voting rule “{title}” was set.', {
      number: Number(version),
      title: nameWords(policy),
    }),
  'track.changed': ({ track, version }) =>
    tx('Version {number} of the procedure “{title}” was set.', {
      number: Number(version),
      title: nameWords(track),
    }),
  'leader.changed': ({ leader }) => t('Server {node} leads now.', { node: leader }),
  'node.changed': ({ node, role }) =>
    ({
      voter: t('Server {node}, which votes, was added or changed.', { node }),
      standby: t('Server {node}, a standby, was added or changed.', { node }),
      removed: t('Server {node} was removed.', { node }),
    })[role],
  'token.changed': ({ by, change, node }) =>
    ({
      made: tx('{name} made a token with which servers can join.', { name: person(by) }),
      used: tx('Server {node} joined with a token of {name}.', { node, name: person(by) }),
      ended: tx('{name} ended a token with which servers could join.', { name: person(by) }),
    })[change],
  'seat.taken': ({ node, by }) =>
    t('Server {successor} replaced server {node}.', { node, successor: by }),
  'cluster.changed': ({ reads }) =>
    reads === 'members'
      ? t('The settings were saved. Only members may read.')
      : t('The settings were saved. Everybody may read.'),
  'cluster.described': ({ by, name }) =>
    tx('{name} set the name, the logo or the address of {group}.', {
      name: person(by),
      group: name,
    }),
  'cluster.repaired': repaired,
  'cluster.upgraded': ({ rules }) =>
    t('The servers were upgraded to version {number}.', { number: Number(rules) }),
  'checks.changed': (event) =>
    event.ballot_checks === 'receiver'
      ? t('Only the receiving server checks the signature of a ballot.')
      : t('Every server checks the signature of a ballot.'),
  'archive.allowed': () => t('Old records may now move to the archive.'),
  'time.set': () => t('The clock of our records was set back.'),
};

const sentenceOf = <Type extends keyof Events>(type: Type, event: Events[Type]) =>
  SENTENCES[type]?.(event) ?? t('Something was recorded that this page cannot describe yet.');

/**
 * Returns a sentence about an event, or "" if another event of the same log entry already describes
 * it.
 */
export const wordsOf = (event: Api.Event) => sentenceOf(event.type, event);

/** Returns a sentence about `count` ballots in a row. */
export const ballotsWords = (id: string, count: number) =>
  tx(
    { one: '{count} ballot was cast on {vote}.', other: '{count} ballots were cast on {vote}.' },
    { count, vote: poll(id) },
  );
