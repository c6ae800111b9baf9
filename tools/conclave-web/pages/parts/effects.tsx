// The effects of a proposal in the gateway's words, and the plan of an amendment.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { Loaded } from './parts.tsx';

export const EffectLines = ({ lines }: { lines: string[] }) => (
  <ul>
    {lines.map((line) => (
      <li>{line}</li>
    ))}
  </ul>
);

/** Shows the plan. It is not shortened, because any change can matter to a voter. */
function Plan({ proposal, revision }: { proposal: string; revision: string }) {
  const plan = useAnswer(
    'plan',
    { proposal, revision },
    (event) => event.type === 'constitution.adopted',
  );
  return (
    <details open class="small">
      <summary>What changes, and who could do what</summary>
      <Loaded from={plan}>{({ lines }) => <EffectLines lines={lines} />}</Loaded>
    </details>
  );
}

/** Shows the effects of one revision of a proposal, if it has any. `lines` are their words. */
const Effects = ({
  proposal,
  revision,
  effects = [],
  lines = [],
  showsPlan = true,
  lead = 'If it is enacted, the proposal',
}: {
  proposal: string;
  revision: string;
  effects?: Api.Effect[];
  lines?: string[];
  showsPlan?: boolean;
  lead?: string;
}) =>
  effects.length > 0 && (
    <div class="note">
      <p>
        <b>{lead}:</b>
      </p>
      <EffectLines lines={lines} />
      {showsPlan && effects.some((effect) => effect['constitution.apply']) && (
        <Plan proposal={proposal} revision={revision} />
      )}
    </div>
  );

export const EffectsOf = ({ proposal }: { proposal: Api.Proposal }) => (
  <Effects
    proposal={proposal.id}
    revision={proposal.revision}
    effects={proposal.effects}
    lines={proposal.words?.effects}
    lead={proposal.stage === 'accepted' ? 'The proposal was enacted. It' : undefined}
  />
);

export const QuestionEffects = ({
  question,
  showsPlan,
}: {
  question: Api.Tally;
  showsPlan?: boolean;
}) =>
  question.proposal && (
    <Effects
      proposal={question.proposal}
      revision={question.proposal_revision}
      effects={question.effects}
      lines={question.words?.effects}
      showsPlan={showsPlan}
    />
  );
