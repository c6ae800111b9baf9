// The ways in which a group counts votes, as sentences.
import type * as Api from 'conclave-client/answers.ts';
import { t, tx } from '../../lib/language.tsx';
import { own } from '../../lib/own.ts';
import { quorumsOf, withQuorum, type Quorum } from '../../lib/rule_votes.ts';
import { freeName, withValue, type Path, type Policy } from '../../lib/rules.ts';
import { ChoiceValue, NumberValue, ShareValue } from './editors.tsx';
import { PolicyHiding } from './hiding.tsx';
import { Add, Rule, RuleSection } from './row.tsx';
import { useEditing } from './value.tsx';
import { groupWords, titleOf } from './words.ts';

type Shown = { name: string; policy: Policy; words?: Api.PolicyWords };

function Passing({ path, policy }: { path: Path; policy: Policy }) {
  const share = policy.pass && (
    <ShareValue path={[...path, 'pass']} question={t('How many must agree?')} value={policy.pass} />
  );
  if (policy.method === 'yesno' && !policy.pass) return t('We vote yes or no.');
  if (policy.method === 'score' && !policy.pass)
    return tx('We give scores from {min} to {max}.', { min: policy.min, max: policy.max });
  if (policy.method === 'score')
    return tx('We give scores from {min} to {max}. The average must be {share} of the highest.', {
      min: policy.min,
      max: policy.max,
      share,
    });
  if (policy.method === 'yesno')
    return tx('A question passes with {share} of {votes}.', {
      share,
      votes: (
        <ChoiceValue
          path={[...path, 'base']}
          question={t('Which votes count?')}
          value={policy.base ?? 'decisive'}
          options={[
            ['decisive', t('the yes and no votes')],
            ['cast', t('all votes, abstentions too')],
            ['eligible', t('everybody who may vote')],
          ]}
        />
      ),
    });
  return (
    <>
      {policy.method === 'approval' && t('We choose options, and the most votes win.')}
      {policy.method === 'ranked' &&
        t('We rank the options, and each is compared with each other.')}
      {policy.method === 'stv' && t('We rank the candidates, and the seats mirror the voters.')}{' '}
      {Number(policy.pass?.[0]) > 0 && tx('A winner needs {share} of the votes.', { share })}
    </>
  );
}

function QuorumSentence({ quorum }: { quorum: Quorum }) {
  const { rules } = useEditing();
  const { path, needs, isStrict, measure } = quorum;
  const place = {
    path,
    question: t('How many must take part?'),
    apply: (next: Quorum['needs']) => withQuorum(rules, quorum, next),
  };
  const value =
    typeof needs === 'number' ? (
      <NumberValue {...place} value={needs} words={t('{share} of us', { share: needs })} />
    ) : (
      <ShareValue {...place} isQuorum value={needs} />
    );
  const isMore = isStrict && [needs].flat()[0];
  if (measure === 'present')
    return (
      <>
        {isMore
          ? tx('It counts if more than {quorum} are present or vote.', { quorum: value })
          : tx('It counts if {quorum} are present or vote.', { quorum: value })}{' '}
      </>
    );
  return (
    <>
      {isMore
        ? tx('It counts if more than {quorum} take part.', { quorum: value })
        : tx('It counts if {quorum} take part.', { quorum: value })}{' '}
      {measure === 'yes + abstain' && t('Votes against do not count for that.')}{' '}
    </>
  );
}

/** Shows the quorums, and the gateway's sentences for the other conditions. */
function Conditions({ name, policy, words }: Shown) {
  // Just after an adoption, the page may still show listed policies, whose conditions are maps.
  const texts = (policy.conditions ?? []).filter((each) => typeof each === 'string');
  const quorums = quorumsOf(name, { ...policy, conditions: texts });
  const others = texts.filter((_, at) => !quorums.some(({ path }) => path[3] === at));
  return (
    <>
      {[...others, policy.close_when ?? ''].map((text) => own(words?.conditions, text)).join(' ')}{' '}
      {quorums.map((quorum) => (
        <QuorumSentence quorum={quorum} />
      ))}
    </>
  );
}

const MAJORITY: Policy = { method: 'yesno', pass: [1, 2, '>'] };

/** Lets the author of a new policy choose its method. The other settings then start anew. */
function Method({ path, policy: { title, method, quorum } }: { path: Path; policy: Policy }) {
  const { rules } = useEditing();
  const starts: [Policy, string][] = [
    [MAJORITY, t('questions of yes or no')],
    [{ method: 'approval', pass: [0, 1, '>='] }, t('choosing among options')],
    [{ method: 'ranked' }, t('ranking options')],
    [{ method: 'stv' }, t('electing several people')],
    [{ method: 'score', min: 0, max: 5, pass: [3, 5, '>='] }, t('giving scores')],
  ];
  const startOf = (chosen: string) => starts.find(([start]) => start.method === chosen)?.[0];
  return tx('It is for {method}.', {
    method: (
      <ChoiceValue
        path={[...path, 'method']}
        question={t('What is it for?')}
        value={method}
        options={starts.map(([start, words]) => [start.method, words])}
        apply={(chosen) =>
          chosen === method ? rules : withValue(rules, path, { title, ...startOf(chosen), quorum })
        }
      />
    ),
  });
}

function PolicyRule({ name, policy, words }: Shown) {
  const { rules, base } = useEditing();
  const path = ['policies', name];
  return (
    <Rule title={titleOf(name, policy)} path={path} full={words?.rule}>
      <div class="rule-text">
        {!own(base.policies, name) && <Method path={path} policy={policy} />}{' '}
        <Passing path={path} policy={policy} />{' '}
        <Conditions name={name} policy={policy} words={words} />
        {policy.veto &&
          tx('{group} can veto.', { group: groupWords(rules, policy.veto.class) })}{' '}
        {policy.experts && t('Experts must approve too.')}{' '}
        <ChoiceValue
          path={[...path, 'revote']}
          question={t('Can a vote be changed?')}
          value={policy.revote ?? 'allowed'}
          options={[
            ['allowed', t('Votes can be changed.')],
            ['final', t('Votes are final.')],
          ]}
        />{' '}
        <ChoiceValue
          path={[...path, 'rationale', 'mode']}
          question={t('Do voters give reasons?')}
          value={policy.rationale?.mode ?? 'optional'}
          options={[
            ['optional', t('Reasons are welcome.')],
            ['required', t('Reasons are required.')],
            ['none', t('We give no reasons.')],
          ]}
          apply={(mode) =>
            mode === 'none' || policy.rationale?.mode === 'none'
              ? withValue(rules, [...path, 'rationale'], { mode })
              : withValue(rules, [...path, 'rationale', 'mode'], mode)
          }
        />{' '}
        <PolicyHiding path={path} policy={policy} />
      </div>
    </Rule>
  );
}

export function Policies({ words }: { words?: Record<string, Api.PolicyWords | undefined> }) {
  const { rules } = useEditing();
  const add = (title: string) =>
    withValue(rules, ['policies', freeName(title, rules.policies)], { title, ...MAJORITY });
  return (
    <RuleSection
      title={t('How we count')}
      add={<Add label={t('Add a way of counting')} apply={add} />}
    >
      {Object.entries(rules.policies ?? {}).map(([name, policy]) => (
        <PolicyRule key={name} name={name} policy={policy} words={own(words, name)} />
      ))}
    </RuleSection>
  );
}
