// The rules on sealed and secret votes as sentences: who sees the answers, and the trustees.
import { useState } from 'preact/hooks';
import { t, tx } from '../../lib/language.tsx';
import { own } from '../../lib/own.ts';
import { IF_POSSIBLE, strictestOf } from '../../lib/rule_votes.ts';
import { withValue, type Path, type Policy, type Step } from '../../lib/rules.ts';
import { Act } from '../act.tsx';
import { Name } from '../person.tsx';
import { OneOperator, useTrustees } from '../trustees.tsx';
import { ChoiceValue, DurationValue, Several } from './editors.tsx';
import { Rule, RuleSection } from './row.tsx';
import { useEditing, Value } from './value.tsx';

const TRUSTEES_MIN = 3;
const TRUSTEES_MAX = 7;

type Mode = [value: string | undefined, sentence: string];

/** Returns the ids of the trustees under the rules that are being edited. */
function useNamed() {
  const all = useTrustees();
  const { trustees } = useEditing().rules;
  if (trustees?.[0] === 'nodes') return all.filter(({ node }) => node).map(({ id }) => id);
  return trustees ?? all.filter(({ named }) => named).map(({ id }) => id);
}

/** Returns the modes that can work with these policies, and the present one. */
function useModes(policies: Policy[], present: string | undefined, hasDelegates = false) {
  const canHide = useNamed().length > 0 && !policies.some((policy) => policy.early_close);
  const namesVoters = policies.some(
    ({ veto, experts, rationale, by }) =>
      veto ?? experts ?? (rationale?.mode === 'required' || by === 'required'),
  );
  const modes: Mode[] = [
    [undefined, t('Answers are public at once.')],
    ['sealed', t('Answers are sealed until the close.')],
    ['secret', t('Answers are secret.')],
    [IF_POSSIBLE, t('Answers are secret as soon as that is possible, and public until then.')],
  ];
  return modes.filter(
    ([mode]) =>
      !mode ||
      mode === present ||
      (canHide && mode !== IF_POSSIBLE && (mode === 'sealed' || !(namesVoters || hasDelegates))),
  );
}

export function PolicyHiding({ path, policy }: { path: Path; policy: Policy }) {
  const { isRestructuring } = useEditing();
  const modes = useModes([policy], policy.hidden);
  if (modes.length === 1 || !(policy.hidden || isRestructuring)) return null;
  modes[0] = [undefined, t('Each vote says who sees the answers.')];
  return (
    <ChoiceValue
      path={[...path, 'hidden']}
      question={t('Who sees the answers?')}
      value={policy.hidden}
      options={modes}
    />
  );
}

export function StepHiding({ step, path }: { step: Step; path: Path }) {
  const { rules, isRestructuring } = useEditing();
  const policies = [step.policy ?? '', ...Object.values(step.policies ?? {})].flatMap(
    (name) => own(rules.policies, name) ?? [],
  );
  const modes = useModes(policies, step.hidden, Boolean(step.delegation));
  if (modes.length === 1 || !(step.hidden || step.second || isRestructuring)) return null;
  if (policies.some(({ hidden }) => hidden))
    modes[0] = [undefined, t('The way of counting says who sees the answers.')];
  // A hidden policy can override the step's mode. The step keeps the keys of the resulting mode.
  const withMode = (hidden?: string) => {
    const applied = policies.map((policy) => strictestOf(hidden, policy.hidden));
    return withValue(rules, path, {
      ...step,
      hidden,
      second: applied.every((mode) => mode === 'sealed') ? step.second : undefined,
      least: applied.every((mode) => mode === 'secret') ? step.least : undefined,
      open_within: applied.every(Boolean) ? step.open_within : undefined,
    });
  };
  const second = (
    <DurationValue
      path={[...path, 'second']}
      question={t('How long can voters change their answer, once all are public?')}
      value={step.second}
      none={t('no second round')}
      wording={(length) => t('a second round of {length}', { length })}
    />
  );
  return (
    <>
      <ChoiceValue
        path={[...path, 'hidden']}
        question={t('Who sees the answers?')}
        value={step.hidden}
        options={modes}
        apply={withMode}
      />{' '}
      {(step.second ?? step.hidden === 'sealed') && tx('Then there is {second}.', { second })}
    </>
  );
}

function Choosing({ chosen, set }: { chosen: string[]; set: (chosen: string[]) => void }) {
  return (
    <>
      <p class="small">{t('Choose three to seven, which different members run.')}</p>
      <Several
        label={t('Who are the trustees?')}
        choices={useTrustees().map(({ id, operator }) => [id, `${id} (${operator})`])}
        chosen={chosen}
        set={set}
      />
    </>
  );
}

/** Lets a chair name the trustees while there is no constitution. */
function Naming({ named }: { named: string[] }) {
  const [chosen, set] = useState(named);
  const command = () => {
    if (chosen.length < TRUSTEES_MIN || chosen.length > TRUSTEES_MAX)
      throw new Error(t('Choose three to seven, which different members run.'));
    return { kind: 'cluster.set' as const, body: { trustees: chosen } };
  };
  return (
    <details>
      <summary>{t('Name other trustees')}</summary>
      <div class="stack tight">
        <Choosing chosen={chosen} set={set} />
        <Act key={chosen.join()} label={t('Name these trustees')} command={command}>
          <p>{t('Votes that are open keep their trustees.')}</p>
        </Act>
      </div>
    </details>
  );
}

export function TrusteeRules() {
  const { isFile, change } = useEditing();
  const all = useTrustees();
  const named = useNamed();
  if (all.length === 0) return null;
  const trustees = all.filter(({ id }) => named.includes(id));
  const words =
    named.length > 0
      ? t({ one: '{count} trustee', other: '{count} trustees' }, { count: named.length })
      : t('nobody');
  const list = isFile ? (
    <Value
      path={['trustees']}
      question={t('Who are the trustees?')}
      words={words}
      start={named}
      editor={(chosen, set) => <Choosing chosen={chosen} set={set} />}
    />
  ) : (
    words
  );
  return (
    <RuleSection title={t('Sealed and secret votes')}>
      <Rule title={t('Trustees')}>
        <div class="rule-text">
          {tx('The keys of these votes are kept by {trustees}.', { trustees: list })}{' '}
          {named.length > 0 &&
            t(
              'Trustees are programs that each hold a part of the key. It takes {need} of them to open the ballots.',
              { need: Math.floor(named.length / 2) + 1 },
            )}{' '}
          <OneOperator trustees={trustees} />
        </div>
        <details>
          <summary>{t('Who are the trustees?')}</summary>
          <ul class="bullets small">
            {trustees.map(({ id, operator }) => (
              <li>
                {tx('{trustee}, run by {name}', { trustee: id, name: <Name id={operator} /> })}
              </li>
            ))}
          </ul>
        </details>
        {!isFile && change && <Naming key={named.join()} named={named} />}
      </Rule>
    </RuleSection>
  );
}
