// The steps of a proposal on its track: past, present and future ones.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { t, tx } from '../lib/language.tsx';
import { nameWords, phaseOf } from '../lib/steps.ts';
import { dayAndMonth, exactLength, Time } from '../lib/time.tsx';
import { Icon, type IconName } from './icon.tsx';
import { Fact, Facts, Loaded, Section } from './parts.tsx';
import { Name } from './person.tsx';

type TrackStep = Api.TrackMap['steps'][number];
type Props = { proposal: Api.Proposal };
type Leg = { name: string; note?: string | false; state: 'done' | 'now' | 'later' | 'missed' };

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
    const state = isDone ? 'done' : hasEnded ? 'missed' : ahead === 0 ? 'now' : 'later';
    const hasEnd = state === 'now' && step.state === 'active' && step.due !== '0';
    return {
      name: nameWords(each.name),
      // A chair may have skipped a step, so a past one does not claim its approvals.
      note: hasEnd
        ? t('Until {date}', { date: dayAndMonth(Number(step.due)) })
        : (state === 'now' || state === 'later') && costOf(each),
      state,
    };
  });
}

/** Shows all steps as a line. */
export function Steps({ proposal }: Props) {
  const note = dayAndMonth(Number(proposal.time));
  const legs: Leg[] = [
    { name: t('Proposed'), note, state: 'done' },
    ...legsOf(proposal, useTrack(proposal)),
  ];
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

function endWords(end: string, by: string | null) {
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
  };
  return words[end];
}

/** Lists the past steps in order, with the reasons that chairs or managers gave. */
function History({ id }: { id: string }) {
  const answer = useAnswer(
    'proposals/{id}/steps',
    { id, limit: 1000 },
    (event) => event.type === 'proposal.step' && event.proposal === id,
  );
  return (
    <Loaded from={answer}>
      {({ items }) => (
        <ol class="numbered small">
          {items.map(({ step, since, end, by, why }) => (
            <li>
              {tx('{step} began {time}.', { step: nameWords(step), time: <Time at={since} /> })}{' '}
              {end && endWords(end, by)} {why && <q dir="auto">{why}</q>}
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
  const from = phaseOf(proposal) === 'ended' ? Infinity : Number(step.number) - 1;
  const ahead = track.track.steps
    .map(({ name, kind }, i) => ({ name, kind, text: track.words?.steps[i] }))
    .slice(from);
  return (
    <Section title={ahead.length > 0 ? t('What comes next') : t('Its way')}>
      <Facts>
        {ahead.map(({ name, kind, text }) => (
          <Fact key={name} icon={ICONS[kind]} title={<bdi>{nameWords(name)}</bdi>}>
            {text}
          </Fact>
        ))}
      </Facts>
      <details>
        <summary>{t('What happened so far')}</summary>
        <History id={id} />
      </details>
    </Section>
  );
}
