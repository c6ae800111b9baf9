// The effects of a proposal in the gateway's words, and the plan of an amendment.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { keyText } from 'conclave-client/signer.ts';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { own } from '../lib/own.ts';
import { Loaded } from './parts.tsx';

export const EffectLines = ({ lines }: { lines: string[] }) => (
  <ul class="bullets">
    {' '}
    {lines.map((line) => (
      <li>{line}</li>
    ))}
  </ul>
);

/** Returns whether the effects replace the constitution. */
export const amends = (effects: Api.Effect[] = []) =>
  effects.some((effect) => effect['constitution.apply']);

/** Loads the plan of an amendment. All parts of a page that name the same revision share it. */
const usePlan = (proposal: string, revision: string, isWanted = true) =>
  useAnswer(
    isWanted ? 'plan' : null,
    { proposal, revision },
    (event) => event.type === 'constitution.adopted',
  );

/** Returns true while the plan of an amendment is not shown. Until then nobody may sign for it. */
export function useLacksPlan(proposal: string, revision: string, effects?: Api.Effect[]) {
  const plan = usePlan(proposal, revision, amends(effects));
  return amends(effects) && plan.value === undefined;
}

/** Returns true while the plan of a question, or of one of its options, is not shown. */
export function useLacksPlans(question: Api.Tally) {
  const { proposal, proposal_revision, effects, options = [] } = question;
  const lacksOwn = useLacksPlan(proposal ?? '', proposal_revision, effects);
  const wanted = options
    .filter((option) => amends(option.effects))
    .map((option) => ({ proposal: option.proposal ?? '', revision: option.proposal_revision }));
  const plans = useLoaded(wanted.length > 0 ? `plans?${JSON.stringify(wanted)}` : null, () =>
    Promise.all(wanted.map((params) => get('plan', params))),
  );
  return lacksOwn || (wanted.length > 0 && plans.value === undefined);
}

/** Shows the old and the new sentences of rules. If none differ, `changes` say what does. */
export const Rewordings = ({ rules, changes }: Pick<Api.Plan, 'rules' | 'changes'>) => (
  <>
    {rules.map((rule) => (
      <div>
        <b>{rule.place}</b>
        <p class="quiet">{t('Old: {text}', { text: rule.old })}</p>
        <p>{t('New: {text}', { text: rule.new })}</p>
      </div>
    ))}
    {rules.length === 0 && <EffectLines lines={changes} />}
  </>
);

/** Shows every change, because any can matter to a voter. Only the analysis is folded away. */
function Plan({ proposal, revision }: { proposal: string; revision: string }) {
  const plan = usePlan(proposal, revision);
  return (
    <Loaded from={plan}>
      {({ rules, changes, dangers, lines }) => (
        <>
          <Rewordings rules={rules} changes={changes} />
          {dangers.map((danger) => (
            <div class="note warn">
              <b>{t('New danger')}</b>
              <p>{danger}</p>
            </div>
          ))}
          <details class="small">
            <summary>{t('What changes, and who could do what')}</summary>
            <EffectLines lines={lines} />
          </details>
        </>
      )}
    </Loaded>
  );
}

const removes = (effect: Api.Effect) =>
  effect['member.revoke'] ??
  effect['group.remove'] ??
  (effect['member.update']?.status ?? 'active') !== 'active';

/** Warns if the effects would leave a review with too few reviewers. */
function RemovalWarnings({ proposal, revision }: { proposal: string; revision: string }) {
  const plan = usePlan(proposal, revision);
  return (
    <>
      {plan.value?.warnings?.map((warning) => (
        <p class="note warn">{warning}</p>
      ))}
    </>
  );
}

/** Offers the keys that effects name, which their words leave out, for voters to compare. */
const Keys = ({ effects = [] }: { effects?: Api.Effect[] }) => (
  <>
    {effects.map((effect) => {
      const body = effect['member.replace-keys'] ?? effect['member.remove-key'];
      return (
        body && (
          <details class="small">
            <summary>{t('Device')}</summary>
            <span class="id">
              {body.id}: {keyText(fromHex(body.key))}
            </span>
          </details>
        )
      );
    })}
  </>
);

/** Shows the effects of one revision of a proposal, if it has any. `lines` are their words. */
const Effects = ({
  proposal,
  revision,
  effects = [],
  lines = [],
  showsPlan = true,
  isEnacted = false,
}: {
  proposal: string;
  revision: string;
  effects?: Api.Effect[];
  lines?: string[];
  showsPlan?: boolean;
  isEnacted?: boolean;
}) =>
  effects.length > 0 && (
    <div class="note">
      <p>
        <b>
          {isEnacted ? t('The proposal was enacted. It:') : t('If it is enacted, the proposal:')}
        </b>
      </p>
      <EffectLines lines={lines} />
      <Keys effects={effects} />
      {showsPlan && amends(effects) && <Plan proposal={proposal} revision={revision} />}
      {showsPlan && !isEnacted && effects.some(removes) && (
        <RemovalWarnings proposal={proposal} revision={revision} />
      )}
    </div>
  );

export const EffectsOf = ({ proposal }: { proposal: Api.Proposal }) => (
  <Effects
    proposal={proposal.id}
    revision={proposal.revision}
    effects={proposal.effects}
    lines={proposal.words?.effects}
    isEnacted={proposal.stage === 'accepted'}
  />
);

/** Shows the effects that each option has if it wins. */
const OptionEffects = ({ question, showsPlan }: { question: Api.Tally; showsPlan: boolean }) => (
  <>
    {question.options?.map(({ id, title, proposal, proposal_revision, effects }) => {
      const lines = own(question.words?.option_effects, id);
      return (
        lines &&
        proposal && (
          <div class="note" key={id}>
            <p>
              <b>{tx('If “{title}” wins, it:', { title: <bdi>{title}</bdi> })}</b>
            </p>
            <EffectLines lines={lines} />
            <Keys effects={effects} />
            {showsPlan && amends(effects) && (
              <Plan proposal={proposal} revision={proposal_revision} />
            )}
          </div>
        )
      );
    })}
  </>
);

export const QuestionEffects = ({
  question,
  showsPlan = true,
}: {
  question: Api.Tally;
  showsPlan?: boolean;
}) =>
  question.proposal && (
    <>
      <Effects
        proposal={question.proposal}
        revision={question.proposal_revision}
        effects={question.effects}
        lines={question.words?.effects}
        showsPlan={showsPlan}
      />
      <OptionEffects question={question} showsPlan={showsPlan} />
    </>
  );
