// The steps of a proposal on its track: past, present and future ones.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { detoursFrom, hasRoutes, wayFrom } from '../lib/routes.ts';
import { nameWords, phaseOf, stepWords } from '../lib/steps.ts';
import { dayAndMonth, exactLength, Time } from '../lib/time.tsx';
import { capital, message } from '../lib/words.ts';
import { Icon, type IconName } from './icon.tsx';
import { Fact, Facts, Loaded, Section } from './parts.tsx';
import { Name } from './person.tsx';

type TrackStep = Api.TrackMap['steps'][number];
type Props = { proposal: Api.Proposal };
type Leg = { name: string; note?: string | false; state: 'done' | 'now' | 'later' | 'missed' };

/** Routes can repeat steps, so the line of steps shows only this many past ones. */
const PAST_MAX = 5;

const ICONS: Record<TrackStep['kind'], IconName> = {
  review: 'eye',
  discussion: 'comment',
  vote: 'vote',
  enact: 'check',
  work: 'task',
};

/** Returns the track of a proposal, in the version with which the proposal began. */
export const useTrack = ({ track, step }: Api.Proposal) =>
  useAnswer(step ? 'tracks/{id}' : null, { id: track, version: step?.version }).value;

/** Returns whether a proposal is in a step that only gives notice of it. */
export function useGivesNotice(proposal: Api.Proposal) {
  const step = useTrack(proposal)?.track.steps[Number(proposal.step?.number) - 1];
  return step?.kind === 'discussion' && step.notice !== undefined;
}

const useHistory = (id: string | null) =>
  useAnswer(
    id === null ? null : 'proposals/{id}/steps',
    { id: id ?? '', limit: 1000 },
    (event) => event.type === 'proposal.step' && event.proposal === id,
  );

/** Returns whether a proposal is a rival text or a nomination. In `enact` it awaits the vote. */
const isOption = ({ attachment }: Api.Proposal) =>
  attachment !== null && attachment.kind !== 'amendment' && attachment.kind !== 'motion';

/** Returns what a step takes, in a few words. */
function costOf(step: TrackStep) {
  if (step.kind === 'review' && Number(step.approvals) > 0)
    return t(
      { one: '{count} approval', other: '{count} approvals' },
      { count: Number(step.approvals) },
    );
  if (step.kind === 'work') return false;
  const ms = Number(
    step.kind === 'vote' ? step.open_for : step.kind === 'enact' ? step.after : step.at_least,
  );
  return ms > 0 && exactLength(ms);
}

/** Returns how the line shows the present step or a future step. */
const legAhead = (each: TrackStep, step: Api.Step, isNow: boolean): Leg => ({
  name: isNow ? stepWords(step) : nameWords(each.name),
  note:
    isNow && step.state === 'active' && step.due !== '0'
      ? t('Until {date}', { date: dayAndMonth(Number(step.due)) })
      : costOf(each),
  state: isNow ? 'now' : 'later',
});

/** Returns the past steps, and then the steps that follow if each succeeds. */
function legsByRoutes(step: Api.Step, steps: TrackStep[], history: Api.PastStep[]): Leg[] {
  const past = history
    // A postal election passes over the steps of the room, which is no failure.
    .filter(({ end, outcome }) => end !== '' && end !== 'restarted' && outcome !== 'no_meeting')
    .slice(-PAST_MAX)
    .map(({ step: name, end, outcome }): Leg => {
      const isDone = end === 'done' || ['done', 'passed', 'runoff'].includes(outcome);
      const notes: Record<string, string> = {
        late: t('Time ran out'),
        objected: t('Objections'),
        unopposed: t('Unopposed'),
      };
      return {
        name: nameWords(name),
        note: !isDone && (notes[outcome] ?? capital(message(`outcome.final.${outcome}`) ?? '')),
        state: isDone ? 'done' : 'missed',
      };
    });
  const way = step.state === 'active' ? wayFrom(steps, Number(step.number) - 1) : [];
  return [...past, ...way.map((at, i) => legAhead(steps[at], step, i === 0))];
}

function legsOf(proposal: Api.Proposal, track?: Api.Track): Leg[] {
  const { step, stage } = proposal;
  const hasEnded = phaseOf(proposal) === 'ended';
  if (!step) {
    const isDecided = stage === 'accepted' || stage === 'rejected';
    const rest = hasEnded ? 'missed' : 'later';
    return [
      {
        name: t('Discussion'),
        state: isDecided || stage === 'voting' ? 'done' : hasEnded ? rest : 'now',
      },
      { name: t('Vote##a poll'), state: isDecided ? 'done' : stage === 'voting' ? 'now' : rest },
      { name: t('Adopted'), state: stage === 'accepted' ? 'done' : rest },
    ];
  }
  return (track?.track.steps ?? []).map((each, i): Leg => {
    const ahead = i + 1 - Number(step.number);
    const isDone = ahead < 0 || (ahead === 0 && step.state === 'done');
    // A chair may have skipped a step, so a past one does not claim its approvals.
    if (isDone || hasEnded)
      return { name: nameWords(each.name), state: isDone ? 'done' : 'missed' };
    return legAhead(each, step, ahead === 0);
  });
}

/** Shows all steps as a line. */
export function Steps({ proposal }: Props) {
  const note = dayAndMonth(Number(proposal.time));
  const track = useTrack(proposal);
  const steps = track?.track.steps ?? [];
  const history = useHistory(hasRoutes(steps) ? proposal.id : null).value?.items ?? [];
  const legs: Leg[] = [
    { name: proposal.election ? t('Begun') : t('Proposed'), note, state: 'done' },
    ...(proposal.step && hasRoutes(steps)
      ? legsByRoutes(proposal.step, steps, history)
      : legsOf(proposal, track)),
  ];
  const last = legs[legs.length - 1];
  if (isOption(proposal) && last.name === nameWords('enact'))
    Object.assign(last, { name: t('Vote##a poll'), note: false });
  return (
    <ol class="steps" role="list" aria-label={t('Steps')}>
      {legs.map(({ name, note: small, state }) => (
        <li class={state} aria-current={state === 'now' ? 'step' : undefined}>
          {state === 'done' && <Icon name="check" />}
          <bdi>{name}</bdi>
          {state === 'done' && <span class="hidden"> {t('(done)')}</span>}
          {small && <small>{small}</small>}
        </li>
      ))}
    </ol>
  );
}

function endWords({ end, by, words: worded }: Api.PastStep) {
  if (worded?.route) return worded.route;
  if (end === 'moved' && by) return tx('{name} moved it on.', { name: <Name id={by} /> });
  const words: Record<string, string> = {
    done: t('It was completed.'),
    late: t('Its time ran out.'),
    returned: t('The proposal went back to its author.'),
    revised: t('It began anew after a revision.'),
    rejected: t('The proposal was rejected.'),
    decided: t('Another vote decided it.'),
    repeated: t('It was repeated.'),
    restarted: t('It began anew.'),
    withdrawn: t('The proposal was withdrawn.'),
    runoff: t('It led to a runoff.'),
    no_meeting: t('No meeting took it.'),
  };
  return words[end];
}

/** Says which route has ended or postponed a proposal. */
export const LastRoute = ({ proposal: { id, constitution } }: Props) => (
  <>{useHistory(constitution ? id : null).value?.items.at(-1)?.words?.route}</>
);

/** Lists the past steps in order, with the reasons that chairs or managers gave. */
function History({ id }: { id: string }) {
  const answer = useHistory(id);
  return (
    <Loaded from={answer}>
      {({ items }) => (
        <ol class="numbered small">
          {items.map((past) => (
            <li>
              {tx('{step} began {time}.', {
                step: nameWords(past.step),
                time: <Time at={past.since} />,
              })}{' '}
              {past.end && endWords(past)} {past.why && <q dir="auto">{past.why}</q>}
            </li>
          ))}
        </ol>
      )}
    </Loaded>
  );
}

/** Explains the present step and those that follow, and offers the past ones. */
export function Way({ proposal }: Props) {
  const track = useTrack(proposal);
  const { id, step } = proposal;
  if (!step || !track) return null;
  const { steps } = track.track;
  const phase = phaseOf(proposal);
  const from = phase === 'ended' ? -1 : phase === 'postponed' ? 0 : Number(step.number) - 1;
  const ahead = wayFrom(steps, from).filter(
    (at) => !isOption(proposal) || steps[at].kind !== 'enact',
  );
  const detours = detoursFrom(steps, from);
  const facts = (places: number[]) => (
    <Facts>
      {places.map((at) => (
        <Fact key={at} icon={ICONS[steps[at].kind]} title={<bdi>{nameWords(steps[at].name)}</bdi>}>
          {track.words?.steps[at]}
        </Fact>
      ))}
    </Facts>
  );
  return (
    <Section title={ahead.length > 0 ? t('What comes next') : t('Its way')}>
      {facts(ahead)}
      {detours.length > 0 && (
        <details>
          <summary>{t('Steps that may become necessary')}</summary>
          {facts(detours)}
        </details>
      )}
      <details>
        <summary>{t('What happened so far')}</summary>
        <History id={id} />
      </details>
    </Section>
  );
}
