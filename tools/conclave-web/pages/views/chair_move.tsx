// Moves a proposal to a step of its track.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { Command } from '../lib/sign.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Input } from '../parts/input.tsx';
import { Loaded, Section } from '../parts/parts.tsx';

function Move({ proposal, track }: { proposal: Api.Proposal; track: Api.Track }) {
  const { step } = proposal;
  const [to, setTo] = useState('');
  const [why, setWhy] = useState('');
  const named = track.track.steps.map((each, i) => [each.name, track.words?.steps[i] ?? '']);
  const steps = [...named, ['done', 'Ends the track. Nothing more happens by itself.']];
  const target = track.track.steps.find((each) => each.name === to);
  const command = (): Command<'proposal.move'> => {
    if (!to) throw new Error('Choose a step first.');
    if (!why.trim()) throw new Error('Enter the reason first.');
    return { kind: 'proposal.move', body: { id: proposal.id, to, why: why.trim() } };
  };
  return (
    <div class="narrow">
      <Section title="Where to?">
        {step?.stuck && (
          <p class="note warn">
            <b>Waits for:</b> {proposal.words?.waits_for}
          </p>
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
                {name === step?.name && ' (it is here now)'}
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
  const answer = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id);
  const { track, step } = answer.value ?? {};
  const tracks = useAnswer(step ? 'tracks/{id}' : null, { id: track, version: step?.version });
  return (
    <>
      <h1 tabindex={-1}>{answer.value ? `Move: ${answer.value.title}` : 'Move a proposal'}</h1>
      <p>
        <a href={`/${pathOf('proposals', id)}`}>Read the proposal</a>
      </p>
      <ChairsOnly>
        <Loaded from={answer}>
          {(proposal) =>
            proposal.step === null ? (
              <p class="note">
                This proposal has no steps. <a href="/chair/open-poll">Open a poll</a> about it.
              </p>
            ) : proposal.stage === 'voting' && proposal.poll ? (
              <p class="note">
                It is being voted on.{' '}
                <a href={`/chair/${pathOf('polls', proposal.poll)}`}>
                  Close or cancel the poll first
                </a>
                .
              </p>
            ) : (
              <>
                <p role="status">
                  Now in the step <strong>{proposal.step.name}</strong>,{' '}
                  {`${proposal.step.number} of ${proposal.step.of}.`}
                </p>
                <Loaded from={tracks}>
                  {(found) => <Move key={proposal.step?.name} proposal={proposal} track={found} />}
                </Loaded>
              </>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
