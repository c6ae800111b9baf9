// What stands around the ballot of a poll: warnings, tools, count, votes and discussion.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { loadAllSentences, t } from '../lib/language.tsx';
import { useMayEnd } from '../lib/own_ballot.ts';
import { isSecondRound, isVoting } from '../lib/phase.ts';
import { useReader } from '../lib/reader.ts';
import { Carried } from './carried.tsx';
import { Extend } from './extend.tsx';
import { Opened } from './hidden_lazy.tsx';
import { Insight } from './insight.tsx';
import { lazy } from './lazy.tsx';
import { Section, Status } from './parts.tsx';
import { OpenConcerns, proposalsOf, ProposalTalk } from './proposal_talk.tsx';
import { AboutQuestion } from './question.tsx';
import { Remind } from './remind.tsx';
import { Share } from './share.tsx';
import { TallyOf } from './tally.tsx';
import { Thread } from './thread.tsx';
import { Ballots } from './voters.tsx';
import { AboutOptions, Withdraw, Withdrawn } from './withdraw.tsx';
import { textsOfQuestion, Withhold } from './withhold.tsx';

type Props = { poll: Api.Poll };

const Statement = lazy(async () => {
  await loadAllSentences();
  return (await import('./statement.tsx')).Statement;
});
const RoomEnd = lazy(async () => {
  await loadAllSentences();
  return (await import('./room_end.tsx')).RoomEnd;
});

/** Says how many votes are missing. A secret vote needs some even without a quorum. */
export function Quorum({ poll }: Props) {
  const count = Number(poll.quorum_missing);
  const isWeight = poll.questions.some(({ rule }) => rule.quorum?.[2] === 'weight');
  return (
    (poll.hidden?.mode === 'secret' || poll.questions.some(({ rule }) => rule.quorum)) && (
      <p class="small">
        {count === 0
          ? t('Enough have voted to decide.')
          : isWeight
            ? t('The quorum lacks a weight of {count}.', { count })
            : t(
                { one: '{count} more vote is needed.', other: '{count} more votes are needed.' },
                { count },
              )}
      </p>
    )
  );
}

/** A track names the polls of a proposal P-1-vote, P-1-vote-2 and so on. */
const firstVoteOf = (id: string) => id.replace(/-vote-\d+$/, '-vote');

/** Leads from a result to the open vote on the same proposal, if there is one. */
function NextVote({ poll }: Props) {
  const next = useAnswer('polls', { state: 'open', binding: true }, ({ type }) =>
    type.startsWith('poll.'),
  ).value?.items.find(({ id }) => id !== poll.id && firstVoteOf(id) === firstVoteOf(poll.id));
  if (!next) return null;
  return (
    <Status
      icon="vote"
      action={
        <a class="button main" href={`/${pathOf('polls', next.id)}`}>
          {t('Go to the vote')}
        </a>
      }
    >
      {t('A further vote on this is open.')}
    </Status>
  );
}

/** Shows what voters should know before they vote: other votes, concerns, withdrawn options. */
export function Warnings({ poll }: Props) {
  const proposals = poll.state === 'open' ? proposalsOf(poll.questions) : [];
  const isBinding = poll.straw === false;
  return (
    <>
      {isBinding && poll.state !== 'open' && <NextVote poll={poll} />}
      {isBinding && isVoting(poll) && !poll.casting && firstVoteOf(poll.id) !== poll.id && (
        <p class="note warn">
          {poll.runoff
            ? t('This is a runoff. Ballots from earlier votes do not count here.')
            : t('This is a further vote. Ballots from earlier votes do not count here.')}
        </p>
      )}
      {poll.state === 'open' && poll.room_closes_from && <RoomEnd poll={poll} />}
      {proposals.map((each) => (
        <OpenConcerns key={each.id} {...each} isNamed={proposals.length > 1} />
      ))}
      <Withdrawn poll={poll} />
    </>
  );
}

export function Results({ poll }: Props) {
  const isOpen = poll.state === 'open';
  const isOnly = poll.questions.length === 1;
  return (
    <Section
      title={
        isOpen ? (poll.hidden ? t('The first round') : t('Result so far')) : t('How the votes fell')
      }
    >
      {poll.questions.map((question) => (
        <div class="asked" key={question.question}>
          {!isOnly && (
            <h3>
              <bdi>{question.title}</bdi>
            </h3>
          )}
          <TallyOf tally={question} open={isOpen} hasOutcome={isOpen || !isOnly} />
          {poll.hidden && !isOpen && <Opened poll={poll} question={question.question} />}
          {!(isOnly && isOpen) && <AboutQuestion question={question} />}
          {!isOpen && isOnly && <Statement poll={poll} question={question.question} />}
          {!isOpen && (
            <p>
              <a href={`/${pathOf('decisions', poll.id, question.question)}`}>
                {poll.straw ? t('The record of this straw poll') : t('The record of this decision')}
                <span class="hidden">: {question.title}</span>
              </a>
            </p>
          )}
        </div>
      ))}
      <AboutOptions poll={poll} />
      <Carried from={poll} />
    </Section>
  );
}

const textsOf = (poll: Api.Poll) => [
  poll.title,
  poll.description,
  ...poll.questions.flatMap(textsOfQuestion),
];

/** Shows what the reader can do with a poll, besides voting. */
export function Tools({ poll }: Props) {
  const isOpen = isVoting(poll);
  const mayEnd = useMayEnd(useReader(), poll);
  return (
    <div class="stack tight">
      {isOpen && !isSecondRound(poll) && <Remind poll={poll} />}
      <div class="row">
        <Share title={poll.title} />
        {isOpen && mayEnd && (
          <a class="button" href={`/chair/${pathOf('polls', poll.id)}`}>
            {t('Close or cancel')}
          </a>
        )}
        <Withhold texts={textsOf(poll)} />
      </div>
      <Extend poll={poll} />
      {isOpen && <Withdraw poll={poll} />}
    </div>
  );
}

/** Shows the discussions, and who voted how. */
export function Rest({ poll }: Props) {
  const proposals = proposalsOf(poll.questions);
  const arePublic =
    !poll.hidden ||
    (poll.hidden.secret_keys.length > 0 && (poll.state !== 'open' || isSecondRound(poll)));
  return (
    <>
      {proposals.map((each) => (
        <ProposalTalk key={each.id} {...each} isNamed={proposals.length > 1} />
      ))}
      {poll.state === 'open' && arePublic && <Results poll={poll} />}
      <Ballots poll={poll} />
      <Thread on={`poll/${poll.id}`} title={t('Comments on this vote')} />
      {arePublic && <Insight key={poll.id} poll={poll} />}
    </>
  );
}
