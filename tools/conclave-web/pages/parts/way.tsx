// The steps of a proposal on its track: past, present and future ones.
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { stepText } from '../lib/policy_text.ts';
import { nameWords, phaseOf, waitsFor } from '../lib/steps.ts';
import { Time } from '../lib/time.tsx';
import { Loaded } from './parts.tsx';

/** Texts for the ways in which a step can end. The names are those of src/common/schema/track.h. */
const ENDS: Record<string, string> = {
  done: 'done',
  late: 'its time was over',
  returned: 'returned to the author',
  revised: 'begun anew after a revision',
  rejected: 'rejected',
  decided: 'decided by another poll',
  moved: 'moved on by',
  withdrawn: 'withdrawn',
};

/** the present step */
const Deadline = ({ step }: { step: any }) =>
  step.due !== '0' && (
    <p class="small">
      {step.late ? (
        <b class="late">
          Late: it was due <Time at={step.due} />
        </b>
      ) : (
        <>
          Ends <Time at={step.due} />
        </>
      )}
    </p>
  );

/** `step` is one of the track's */
function Step({
  proposal,
  number,
  step,
  ended,
}: {
  proposal: any;
  number: number;
  step: any;
  ended: boolean;
}) {
  const at = Number(proposal.step.number);
  const present = !ended && number === at;
  const past = number < at || (ended && number === at && proposal.step.state === 'done');
  return (
    <li
      class={present ? 'present' : past ? 'past' : ''}
      aria-current={present ? 'step' : undefined}
    >
      <p>
        <b>{nameWords(step.name)}</b>
        <span class="hidden">{past ? ', done' : present ? ', now' : ', later'}</span>
      </p>
      {present ? (
        <>
          <p class="small">{waitsFor(proposal)}</p>
          <Deadline step={proposal.step} />
        </>
      ) : (
        !past && !ended && <p class="quiet small">{stepText(step)}</p>
      )}
    </li>
  );
}

/** Lists the past steps in order, with the reasons that chairs gave. */
function History({ id }: { id: string }) {
  const answer = useAnswer(
    pathOf('proposals', id, 'steps'),
    { limit: 1000 },
    (event) => event.type === 'proposal.step' && event.proposal === id,
  );
  return (
    <Loaded from={answer}>
      {({ items }: any) => (
        <ol class="notes small">
          {items.map((step: any) => (
            <li>
              <b>{nameWords(step.step)}</b>, <Time at={step.since} />
              {step.end && (
                <>
                  : {ENDS[step.end] ?? step.end} {step.by}
                </>
              )}
              {step.why && <> – {step.why}</>}
            </li>
          ))}
        </ol>
      )}
    </Loaded>
  );
}

export function Way({ proposal }: { proposal: any }) {
  const { id, track, step } = proposal;
  const definition = useAnswer(step ? pathOf('tracks', track) : null, { version: step?.version });
  const ended = phaseOf(proposal) === 'ended';
  if (!step)
    return <p>{ended ? 'It waits for nothing any more.' : 'A chair opens a poll about it.'}</p>;
  return (
    <>
      <Loaded from={definition}>
        {({ track: { steps } }: any) => (
          <ol class="way">
            {steps.map((each: any, i: number) => (
              <Step key={each.name} proposal={proposal} number={i + 1} step={each} ended={ended} />
            ))}
          </ol>
        )}
      </Loaded>
      <p class="small">
        <a href="/policies">What the rules mean</a>
      </p>
      <details>
        <summary class="small">What happened so far</summary>
        <History id={id} />
      </details>
    </>
  );
}
