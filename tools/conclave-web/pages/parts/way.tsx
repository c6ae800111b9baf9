// The steps of a proposal on its track: past, present and future ones.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { nameWords, phaseOf } from '../lib/steps.ts';
import { Time, TimeIn } from '../lib/time.tsx';
import { message } from '../lib/words.ts';
import { Loaded } from './parts.tsx';

/** Shows when the present step ends. */
const Deadline = ({ step }: { step: Api.Step }) =>
  step.due !== '0' && (
    <p class="small">
      {step.late ? (
        <b class="late">
          <TimeIn id="time.was_due" at={step.due} isFirst />
        </b>
      ) : (
        <TimeIn id="time.ends" at={step.due} isFirst />
      )}
    </p>
  );

/** Shows step `number` of the proposal's track. `text` describes it. */
function Step({
  proposal,
  number,
  name,
  text,
  ended,
}: {
  proposal: Api.Proposal;
  number: number;
  name: string;
  text?: string;
  ended: boolean;
}) {
  const { step } = proposal;
  const at = Number(step?.number);
  const present = !ended && number === at;
  const past = number < at || (ended && number === at && step?.state === 'done');
  return (
    <li
      class={present ? 'present' : past ? 'past' : ''}
      aria-current={present ? 'step' : undefined}
    >
      <p>
        <b>{nameWords(name)}</b>
        <span class="hidden">{past ? ', done' : present ? ', now' : ', later'}</span>
      </p>
      {present ? (
        <>
          <p class="small">{proposal.words?.waits_for}</p>
          {step && <Deadline step={step} />}
        </>
      ) : (
        !past && !ended && <p class="quiet small">{text}</p>
      )}
    </li>
  );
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
        <ol class="notes small">
          {items.map((step) => (
            <li>
              <b>{nameWords(step.step)}</b>, <Time at={step.since} />
              {step.end && (
                <>: {message(`step.end.${step.end}`, { member: step.by ?? '' }) ?? step.end}</>
              )}
              {step.why && <> – {step.why}</>}
            </li>
          ))}
        </ol>
      )}
    </Loaded>
  );
}

export function Way({ proposal }: { proposal: Api.Proposal }) {
  const { id, track, step } = proposal;
  const definition = useAnswer(step ? 'tracks/{id}' : null, { id: track, version: step?.version });
  const ended = phaseOf(proposal) === 'ended';
  if (!step)
    return <p>{ended ? 'It waits for nothing any more.' : 'A chair opens a poll about it.'}</p>;
  return (
    <>
      <Loaded from={definition}>
        {({ track: { steps }, words }) => (
          <ol class="way">
            {steps.map((each, i) => (
              <Step
                key={each.name}
                proposal={proposal}
                number={i + 1}
                name={each.name}
                text={words?.steps[i]}
                ended={ended}
              />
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
