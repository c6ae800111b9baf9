// Moves a proposal to a step of its track.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { stepText } from '../lib/policy_text.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Input } from '../parts/input.tsx';
import { Loaded, Section } from '../parts/parts.tsx';

/** Texts for the reasons why a proposal waits for a chair. docs/guides/TRACKS.md lists them. */
const STUCK: Record<string, string> = {
  no_reviewers: 'Fewer members may review it than must approve.',
  objections: 'There are too many objections, and it can no longer be revised.',
  no_poll: 'Its vote could not be opened.',
  no_quorum: 'Too few have voted.',
  cancelled: 'Its poll was cancelled.',
  late: 'The step takes too long.',
};

function Move({ proposal, track }: { proposal: any; track: any }) {
  const { step } = proposal;
  const [to, setTo] = useState('');
  const [why, setWhy] = useState('');
  const named = track.track.steps.map((each: any) => [each.name, stepText(each)]);
  const steps = [...named, ['done', 'Ends the track. Nothing more happens by itself.']];
  const target = track.track.steps.find((each: any) => each.name === to);
  const command = () => {
    if (!to) throw new Error('Choose a step first.');
    if (!why.trim()) throw new Error('Enter the reason first.');
    return { kind: 'proposal.move', body: { id: proposal.id, to, why: why.trim() } };
  };
  return (
    <div class="narrow">
      <Section title="Where to?">
        {step.stuck && (
          <p class="note warn">It cannot go on by itself. {STUCK[step.stuck] ?? step.stuck}</p>
        )}
        <fieldset>
          <legend>Step</legend>
          {steps.map(([name, text]) => (
            <label class="choice described">
              <input
                type="radio"
                name="to"
                value={name}
                checked={to === name}
                onChange={() => setTo(name)}
              />
              <span>
                <strong>{name}</strong>
                {name === step.name && ' (it is here now)'}
                <br />
                <span class="help">{text}</span>
              </span>
            </label>
          ))}
        </fieldset>
        <Input
          as="textarea"
          label="Reason"
          help="It stands in the history of the proposal."
          value={why}
          change={setWhy}
        />
        <Act key={`${to} ${why}`} label="Move the proposal" main command={command}>
          <p>
            <strong>
              {to === 'done' ? 'The track ends here.' : `The step ${to} begins anew.`}
            </strong>
            {target?.kind === 'vote' &&
              ' A new poll opens at once, for everybody who is a member now.'}
            {target?.kind === 'review' &&
              ' Reviews that were given in this step before do not count any more.'}
          </p>
        </Act>
      </Section>
    </div>
  );
}

export function MoveProposal({ id }: { id: string }) {
  const answer = useAnswer(pathOf('proposals', id), {}, (event) => event.proposal === id);
  const { track, step } = answer.value ?? {};
  const tracks = useAnswer(step ? pathOf('tracks', track) : null, { version: step?.version });
  return (
    <>
      <h1 tabindex="-1">{answer.value ? `Move: ${answer.value.title}` : 'Move a proposal'}</h1>
      <p>
        <a href={`/${pathOf('proposals', id)}`}>Read the proposal</a>
      </p>
      <ChairsOnly>
        <Loaded from={answer}>
          {(proposal: any) =>
            proposal.step === null ? (
              <p class="note">
                This proposal has no steps. <a href="/chair/open-poll">Open a poll</a> about it.
              </p>
            ) : proposal.stage === 'voting' ? (
              <p class="note">
                It is being voted on.{' '}
                <a href={`/chair/${pathOf('polls', proposal.poll)}`}>Close or cancel the poll</a>{' '}
                first.
              </p>
            ) : (
              <>
                <p role="status">
                  Now in the step <strong>{proposal.step.name}</strong>, {proposal.step.number} of{' '}
                  {proposal.step.of}.
                </p>
                <Loaded from={tracks}>
                  {(found: any) => (
                    <Move key={proposal.step.name} proposal={proposal} track={found} />
                  )}
                </Loaded>
              </>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
