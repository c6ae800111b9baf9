// Whether elections are secret, and where proxies count: as questions, and as sentences.
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../../lib/answer.ts';
import { t } from '../../lib/language.tsx';
import { countOf, useTotals } from '../../lib/members.ts';
import {
  capOf,
  electionsOf,
  proxiesOf,
  SECRET_LEAST,
  votesOf,
  withCap,
  withProxies,
  withSecrecy,
  type Proxies,
} from '../../lib/rule_votes.ts';
import type { Rules } from '../../lib/rules.ts';
import { capWords } from '../../lib/steps.ts';
import { Section } from '../parts.tsx';
import { ChoiceValue, NumberValue, OneOf } from './editors.tsx';
import { Rule, RuleSection } from './row.tsx';
import { useEditing } from './value.tsx';
import { allOf, titleOf } from './words.ts';

const HIDDEN_ROLL_MAX = 10_000; // LIMIT_HIDDEN_ROLL

const useTrusteeList = () =>
  useAnswer('trustees', {}, ({ type }) => type === 'trustees.changed' || type === 'member.changed');

/** Says why today's members cannot elect in secret. Returns '' if they can, and until known. */
function useSecrecyObstacle({ trustees }: Rules) {
  const named = useTrusteeList();
  const totals = useTotals({ status: 'active' });
  if (!totals) return '';
  if (trustees ? trustees.length === 0 : named.value?.need === '0')
    return t('Our servers are not set up for secret votes. Ask whoever runs them.');
  const weights = new Set(totals.flatMap(({ lightest, heaviest }) => [lightest, heaviest]));
  if (weights.size > 1) return t('Secret elections need votes of equal weight.');
  const [least, most] = [SECRET_LEAST, HIDDEN_ROLL_MAX];
  return countOf(totals) < least || countOf(totals) > most
    ? t('Secret elections need {least} to {most} members.', { least, most })
    : '';
}

/** Shows a setting as a sentence of the rules, or with `isAsked` as a question of a form. */
function Setting<T>({
  isAsked,
  title,
  note,
  more,
  ...choice
}: Parameters<typeof ChoiceValue<T>>[0] & {
  isAsked?: boolean;
  title: string;
  note?: string;
  more?: ComponentChildren;
  apply: (value: T) => Rules;
}) {
  const { change } = useEditing();
  const { question, options, value, apply } = choice;
  const help = note && <p class="small">{note}</p>;
  return isAsked ? (
    <Section title={question}>
      <OneOf label={question} options={options} value={value} set={(it) => change?.(apply(it))} />
      {more}
      {help}
    </Section>
  ) : (
    <Rule title={title}>
      <div class="rule-text">
        {options.length > 1 ? <ChoiceValue {...choice} /> : options[0][1]}
      </div>
      {more}
      {help}
    </Rule>
  );
}

export function secrecyOf(rules: Rules) {
  const modes = new Set(electionsOf(rules).map(({ hidden }) => hidden === 'secret'));
  return modes.size > 1 ? 'some' : [...modes].at(0);
}

export function useSecrecyOptions(rules: Rules): [boolean | 'some', string][] {
  const named = useTrusteeList().value;
  const isLater =
    named &&
    !named.secrecy_begun &&
    !electionsOf(rules).some(({ modes }) => modes.includes('secret'));
  return [
    [
      true,
      isLater
        ? t('Elections are secret as soon as that is possible, and public until then.')
        : t('Elections are secret.'),
    ],
    [false, t('Elections are public: we see who voted for whom.')],
    ['some', t('Only some elections are secret.')],
  ];
}

export function Secrecy({ isAsked }: { isAsked?: boolean }) {
  const { rules, base } = useEditing();
  const obstacle = useSecrecyObstacle(rules);
  const options = useSecrecyOptions(rules);
  const value = secrecyOf(rules);
  if (value === undefined) return null;
  return (
    <Setting
      isAsked={isAsked}
      title={t('Elections')}
      question={t('Are elections secret?')}
      note={
        obstacle ||
        (value ? t('A secret vote needs at least three ballots, and allows no proxies.') : '')
      }
      path={['policies']}
      isChanged={value !== secrecyOf(base)}
      value={value}
      options={options.filter(([it]) => it === value || it !== 'some')}
      apply={(chosen) => withSecrecy(rules, chosen === true)}
    />
  );
}

function ProxyCap() {
  const { rules, base } = useEditing();
  const most = capOf(rules);
  return (
    <div class="rule-text">
      <NumberValue
        path={['tracks']}
        isChanged={most !== capOf(base)}
        question={t('How many proxies can one member carry?')}
        value={most}
        words={most ? capWords(most) : t('One member can carry any number of proxies.')}
        empty={t('Leave it empty for any number.')}
        apply={(count) => withCap(rules, count || undefined)}
      />
    </div>
  );
}

function proxyScope(rules: Rules) {
  const allowing = votesOf(rules).filter(({ step }) => step.delegation);
  const titles = new Set(allowing.map(({ name, track }) => titleOf(name, track)));
  return t('Proxies count in these votes: {kinds}.', { kinds: allOf([...titles]) });
}

export const proxyOptions = (): [Proxies, string][] => [
  ['none', t('Nobody can vote for somebody else.')],
  ['some', t('Proxies count in some votes.')],
  ['all', t('Proxies count, except in elections and secret votes.')],
];

export function ProxyRule({ isAsked }: { isAsked?: boolean }) {
  const { rules, base } = useEditing();
  const value = proxiesOf(rules);
  const all = t('An absent member’s proxy also counts towards the quorum.');
  return (
    <Setting
      isAsked={isAsked}
      title={t('Proxies')}
      question={t('Can members hand their vote to somebody?')}
      note={{ none: '', some: proxyScope(rules), all }[value]}
      more={value !== 'none' && <ProxyCap />}
      path={['tracks']}
      isChanged={value !== proxiesOf(base)}
      value={value}
      options={proxyOptions().filter(
        ([it]) => it !== 'some' || [value, proxiesOf(base)].includes(it),
      )}
      apply={(chosen) => withProxies(rules, chosen, base)}
    />
  );
}

export const Voting = () => (
  <RuleSection title={t('How we vote')}>
    <Secrecy />
    <ProxyRule />
  </RuleSection>
);
