// A meeting in large type, for a projector. It shows no running count, and nobody's own ballot.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { isOpening } from '../lib/phase.ts';
import { urlOf } from '../lib/root.ts';
import {
  isInSession,
  isOpen,
  useBusiness,
  useLastResults,
  useRoomPoll,
  useSitting,
  type Motion,
} from '../lib/sitting.ts';
import { titleWords } from '../lib/steps.ts';
import { Time } from '../lib/time.tsx';
import { NewTitle } from '../parts/amended.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { TallyNotes } from '../parts/notes.tsx';
import { outcomeOf } from '../parts/outcome.tsx';
import { Failure, Heading, Loaded } from '../parts/parts.tsx';
import { Code } from '../parts/qr_code.tsx';
import { Closes, RoomEnd } from '../parts/room_end.tsx';
import { MotionTitle, Mover } from './meeting_business.tsx';
import { Candidates, ElectionCount } from './meeting_election.tsx';
import { Closed, Delay, Overtime } from './meeting_presiding.tsx';
import { Quorum } from './meeting_sitting.tsx';

type Props = { sitting: Api.Sitting };

const LISTED_MAX = 3;

function Turnout({ id }: { id: string }) {
  const { value: poll, problem, reload } = useRoomPoll(id);
  if (!poll) return problem && <Failure problem={problem} retry={reload} />;
  if (isOpening(poll)) return <p>{t('The vote has closed, and is being counted.')}</p>;
  return (
    <>
      <p class="vote-open">
        <b>{t('Vote now')}</b> ·{' '}
        {t('{count} of {of} voted', { count: Number(poll.voted), of: Number(poll.roll.heads) })} ·{' '}
        <Closes poll={poll} />
      </p>
      <RoomEnd poll={poll} />
    </>
  );
}

/** Shows the item, or else the motion about it that is being voted on. */
function Question({ proposal, attached, sitting: { floor } }: Props & Motion) {
  const shown = attached.find(({ step }) => step?.state === 'active' && step.poll) ?? proposal;
  const { id, step } = shown;
  const body = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id).value?.body;
  return (
    <section class="stack tight">
      {shown !== proposal && <MotionTitle proposal={proposal} />}
      <h2>
        <MotionTitle proposal={shown} />
      </h2>
      {step?.poll ? <Turnout id={step.poll} /> : <Mover proposal={shown} />}
      {shown === proposal && floor?.proposal === id && <Delay floor={floor} item={proposal} />}
      <NewTitle proposal={shown} />
      {shown.election && <Candidates proposal={shown} attached={attached} />}
      {body && !shown.election && <Markdown text={body} />}
    </section>
  );
}

const Result = ({ decision }: { decision: Api.Decision }) => (
  <section>
    <bdi>{decision.tally.title}</bdi>
    <TallyNotes tally={decision.tally} />
    <h2>{outcomeOf(decision)}</h2>
    <ElectionCount tally={decision.tally} />
  </section>
);

function Ended({ sitting: { meeting: id } }: Props) {
  const latest = useLastResults(useAnswer('meetings/{id}', { id }).value).at(0);
  return latest ? <Result decision={latest} /> : null;
}

function Running({ sitting }: Props) {
  const { current = [], polls = [], decisions = [] } = useBusiness(sitting).value ?? {};
  const [latest] = decisions;
  if (current.length > 0)
    return (
      <>
        {current.map((motion) => (
          <Question key={motion.proposal.id} sitting={sitting} {...motion} />
        ))}
        {latest && (
          <p>
            <bdi>{latest.tally.title}</bdi> · <b>{outcomeOf(latest)}</b>
            <TallyNotes tally={latest.tally} />
            <ElectionCount tally={latest.tally} />
          </p>
        )}
      </>
    );
  return (
    <>
      {latest && <Result decision={latest} />}
      {polls.slice(0, LISTED_MAX).map(({ id, title, straw }) => (
        <section key={id}>
          <bdi>{title}</bdi>
          {straw && ` · ${t('Straw poll')}`}
          <Turnout id={id} />
        </section>
      ))}
    </>
  );
}

function Room({ sitting }: Props) {
  const page = `/${pathOf('meetings', sitting.meeting)}`;
  const coming = sitting.waiting.filter((item) => item.has_notice).slice(0, LISTED_MAX);
  return (
    <div class="room">
      <div class="stack wide">
        <Heading title={<bdi>{titleWords(sitting.meeting, sitting.title)}</bdi>}>
          {Number(sitting.at) > Date.now() &&
            tx('Begins {time}', { time: <Time at={sitting.at} /> })}
        </Heading>
        {sitting.closed && <Closed sitting={sitting} />}
        <Overtime sitting={sitting} />
        {isInSession(sitting) ? <Running sitting={sitting} /> : <Ended sitting={sitting} />}
        {coming.length > 0 && !sitting.overtime_until && (
          <section class="coming">
            <b>{t('Motions to come')}</b>
            <ol>
              {coming.map(({ proposal, title }) => (
                <li key={proposal}>
                  <bdi>{title}</bdi>
                </li>
              ))}
            </ol>
          </section>
        )}
      </div>
      <div class="stack attendance">
        {isOpen(sitting) && <Quorum sitting={sitting} />}
        <Code text={urlOf(page)} label={t('Scan to take part')} />
        <p>{t('Scan to take part')}</p>
        <a href={page}>{t('Back to the meeting')}</a>
      </div>
    </div>
  );
}

export const Screen = ({ id }: { id: string }) => (
  <Loaded from={useSitting(id)}>{(sitting) => <Room sitting={sitting} />}</Loaded>
);
