// The steps that each kind of proposal goes through, as sentences.
import type * as Api from 'conclave-client/answers.ts';
import { useGroups } from '../../lib/groups.ts';
import { t, tx } from '../../lib/language.tsx';
import { own } from '../../lib/own.ts';
import { newDelegation, proxiesOf, votesOf } from '../../lib/rule_votes.ts';
import {
  DAY_MS,
  freeName,
  isSame,
  withValue,
  type Path,
  type Step,
  type Track,
} from '../../lib/rules.ts';
import { nameWords } from '../../lib/steps.ts';
import { exactLength } from '../../lib/time.tsx';
import {
  ChoiceValue,
  DurationValue,
  GroupsValue,
  NumberValue,
  PolicyValue,
  Several,
} from './editors.tsx';
import { hasJumps, TrackFlow } from './flow.tsx';
import { StepHiding } from './hiding.tsx';
import { Add, Rule, RuleSection } from './row.tsx';
import { useEditing, Value } from './value.tsx';
import { allowanceWords, anyOf, groupWords, powersOf, titleOf } from './words.ts';

type StepAt = { step: Step; path: Path };

function groupsOf({ by, classes }: Step) {
  const groups = [by ?? classes ?? []].flat();
  return groups.length > 0 ? groups : ['members'];
}

/** Without a constitution, exactly one group reviews. */
function Reviewers({ step, path }: StepAt) {
  const { rules, isFile } = useEditing();
  const names = new Set([...groupsOf(step), 'chair', ...useGroups().map(({ id }) => id)]);
  const place = { path: [...path, 'by'], question: t('Who reviews?') };
  return isFile ? (
    <GroupsValue {...place} value={groupsOf(step)} />
  ) : (
    <ChoiceValue
      {...place}
      value={groupsOf(step)[0]}
      options={[...names].map((name) => [name, groupWords(rules, name)])}
    />
  );
}

function Voters({ step, path }: StepAt) {
  const key = useEditing().isFile && !step.classes ? 'by' : 'classes';
  return <GroupsValue path={[...path, key]} question={t('Who votes?')} value={groupsOf(step)} />;
}

function Extension({ step, path }: StepAt) {
  const { isFile, isRestructuring } = useEditing();
  if (!isFile || !(step.extend || isRestructuring)) return null;
  return tx('Its managers can give the vote {time}.', {
    time: (
      <DurationValue
        path={[...path, 'extend']}
        question={t('How much more time can a manager give?')}
        value={step.extend}
        none={t('no more time')}
        wording={(length) => t('up to {length} more, once', { length })}
      />
    ),
  });
}

const Review = ({ step, path }: StepAt) =>
  tx('It needs {approvals} from among {groups}, {time}.', {
    approvals: (
      <NumberValue
        path={[...path, 'approvals']}
        question={t('How many must approve?')}
        value={step.approvals}
        words={t(
          { one: '{count} approval', other: '{count} approvals' },
          { count: step.approvals ?? 1 },
        )}
      />
    ),
    groups: <Reviewers step={step} path={path} />,
    time: (
      <DurationValue
        path={[...path, 'within']}
        question={t('How long do they have?')}
        value={step.within}
        none={t('with no time limit')}
        wording={(length) => t('within {length}', { length })}
      />
    ),
  });

const Notice = ({ step, path }: StepAt) =>
  tx('All members get {length} of notice of it.', {
    length: (
      <DurationValue
        path={[...path, 'notice']}
        question={t('How much notice do members get?')}
        value={step.notice}
      />
    ),
  });

function Discussion({ step, path }: StepAt) {
  const { rules } = useEditing();
  // A longest time that was the shortest one stays so, and is never less.
  const follows = (ms: number) =>
    step.at_most && (step.at_most === step.at_least || step.at_most < ms);
  const sentence = tx('We discuss it for at least {length}.', {
    length: (
      <DurationValue
        path={[...path, 'at_least']}
        question={t('How long do we discuss it?')}
        value={step.at_least}
        apply={(ms) =>
          withValue(rules, path, {
            ...step,
            at_least: ms,
            at_most: follows(ms) ? ms : step.at_most,
          })
        }
      />
    ),
  });
  return (
    <>
      {sentence}{' '}
      {step.ready && (
        <ChoiceValue<boolean | undefined>
          path={[...path, 'ready']}
          question={t('How long do we discuss it?')}
          value={step.ready}
          options={[
            [true, t('It ends sooner if every voter is ready.')],
            [undefined, t('It never ends sooner.')],
          ]}
        />
      )}
    </>
  );
}

/** A constitution says this once for all votes, so a step repeats it only if they differ. */
function StepProxies({ step: { delegation }, path }: StepAt) {
  const { rules, base, isFile, isRestructuring } = useEditing();
  const isSecret = votesOf(rules).some((it) => it.hidden === 'secret' && isSame(it.path, path));
  if (isSecret && !delegation) return null;
  if (isFile && !isRestructuring && proxiesOf(rules) !== 'some') return null;
  const allowed = delegation ?? newDelegation(rules, base);
  const counting = (quorum: boolean) =>
    delegation && Boolean(delegation.quorum) === quorum ? delegation : { ...allowed, quorum };
  return (
    <ChoiceValue
      path={[...path, 'delegation']}
      question={t('Can members hand their vote to somebody?')}
      value={delegation ?? undefined}
      options={[
        [undefined, t('Nobody can vote for somebody else.')],
        [counting(true), t('Proxies count, also towards the quorum.')],
        [counting(false), t('Proxies count, but not towards the quorum.')],
      ]}
    />
  );
}

const Vote = ({ step, path }: StepAt) => (
  <>
    {tx('The vote is open to {groups} for {length}, and is counted by {policy}.', {
      groups: <Voters step={step} path={path} />,
      length: (
        <DurationValue
          path={[...path, 'open_for']}
          question={t('How long is the vote open?')}
          value={step.open_for}
        />
      ),
      policy: <PolicyValue path={[...path, 'policy']} value={step.policy ?? ''} />,
    })}{' '}
    {Object.entries(step.policies ?? {}).map(([category, policy]) => (
      <>
        {tx('For {category}, it is counted by {policy}.', {
          category: titleOf(category),
          policy: <PolicyValue path={[...path, 'policies', category]} value={policy} />,
        })}{' '}
      </>
    ))}
    <StepProxies step={step} path={path} /> <StepHiding step={step} path={path} />{' '}
    <Extension step={step} path={path} />
  </>
);

const Enactment = ({ step, path }: StepAt) =>
  tx('It takes effect {time}.', {
    time: (
      <DurationValue
        path={[...path, 'after']}
        question={t('How long do we wait before it takes effect?')}
        value={step.after}
        none={t('at once')}
        wording={(length) => t('after {length}', { length })}
      />
    ),
  });

const Work = ({ step }: StepAt) =>
  step.ready ? t('Its tasks are planned.') : t('Its tasks are carried out.');

const SENTENCES = {
  review: Review,
  discussion: Discussion,
  vote: Vote,
  enact: Enactment,
  work: Work,
};

/** Offers a review or a discussion before the vote. */
function AddSteps({ track, path }: { track: Track; path: Path }) {
  const { rules, change, isFile } = useEditing();
  const add = (step: Step) => {
    const steps = [...track.steps];
    const name = freeName(step.name, Object.fromEntries(steps.map((each) => [each.name, true])));
    const vote = steps.findIndex(({ kind, ready }) => kind === 'vote' || ready);
    steps.splice(vote < 0 ? steps.length : vote, 0, { ...step, name });
    change?.(withValue(rules, [...path, 'steps'], steps));
  };
  const week = 7 * DAY_MS;
  const review: Step = { name: 'review', kind: 'review', by: 'chair', approvals: 1, within: week };
  const seconding: Step = { ...review, by: ['members'], objections: 'ignore', late: 'reject' };
  const discussion: Step = { name: 'discussion', kind: 'discussion', at_least: week };
  return (
    <div class="row wrap">
      <button class="button" onClick={() => add(isFile ? seconding : review)}>
        {t('Add a review')}
      </button>
      <button class="button" onClick={() => add({ ...discussion, at_most: week, late: 'next' })}>
        {t('Add a discussion')}
      </button>
    </div>
  );
}

/** Says which effects the author of a proposal can choose. */
function Allowed({ track: { may = [] }, path }: { track: Track; path: Path }) {
  const { rules } = useEditing();
  const question = t('What can such a proposal do?');
  const named = (each: string): [string, string] => [each, allowanceWords(rules, each)];
  return tx('If it passes, it can {powers}.', {
    powers: (
      <Value
        path={[...path, 'may']}
        question={question}
        words={anyOf(may.map((each) => named(each)[1])) || t('only record our decision')}
        start={may}
        apply={(chosen) =>
          withValue(rules, [...path, 'may'], chosen.length > 0 ? chosen : undefined)
        }
        editor={(chosen, set) => (
          <Several
            label={question}
            choices={[...new Set([...powersOf(rules), ...may])]
              .filter((each) => !/^(depart|preside|minutes)/.test(each))
              .map(named)}
            chosen={chosen}
            set={set}
          />
        )}
      />
    ),
  });
}

/** Says who proposes on a track of a constitution, with which effects, and who manages it. */
function Use({ track, path, fixed = [] }: { track: Track; path: Path; fixed?: string[] }) {
  const { isRestructuring } = useEditing();
  const { from, admits, effects = [], managers = [] } = track;
  if (track.elects) return <div class="rule-text">{fixed.join(' ')}</div>;
  const groups = (
    <GroupsValue
      path={[...path, 'from']}
      question={t('Who can propose this?')}
      value={from ?? [admits ? 'applicants' : 'members']}
      also={['members', 'applicants']}
    />
  );
  return (
    <div class="rule-text">
      {tx('It can be proposed by {groups}.', { groups })}{' '}
      {!admits && effects.length === 0 && <Allowed track={track} path={path} />} {fixed.join(' ')}{' '}
      {(managers.length > 0 || isRestructuring) &&
        tx('It is managed, and can be rejected, by {groups}.', {
          groups: (
            <GroupsValue
              path={[...path, 'managers']}
              question={t('Who manages it?')}
              value={managers}
              also={['author']}
            />
          ),
        })}
    </div>
  );
}

/** Translates the purposes of the preset tracks. Any other purpose is a member's text. */
const purposeWords = (purpose: string) =>
  new Map([
    [
      'proposals that wait for a poll by a chair, without steps',
      t('proposals that wait for a poll by a chair, without steps'),
    ],
    [
      'proposals with reviews, a discussion, a vote and a plan',
      t('proposals with reviews, a discussion, a vote and a plan'),
    ],
    [
      'applications, each by the person who wants to become a member',
      t('applications, each by the person who wants to become a member'),
    ],
  ]).get(purpose) ?? purpose;

/** Shows a step. A review with conditions or lazy consensus is not editable here. */
function StepSentences({ step, path, words }: StepAt & { words?: Api.FlowStep }) {
  const Sentence = step.notice ? Notice : SENTENCES[step.kind];
  const isFixed = step.kind === 'review' && !step.approvals;
  return (
    <>
      {isFixed ? words?.text : <Sentence step={step} path={path} />} {words?.terms}
    </>
  );
}

function TrackRule({ name, track, words }: { name: string; track: Track; words?: Api.TrackWords }) {
  const { rules, change, isFile, isRestructuring } = useEditing();
  const path = ['tracks', name];
  const flow = words?.flow ?? [];
  const isDrawn = hasJumps(flow);
  return (
    <Rule title={titleOf(name, track)} path={path} full={words && [...words.use, ...words.steps]}>
      {track.for && (
        <p class="small" dir="auto">
          {purposeWords(track.for)}
        </p>
      )}
      {isFile && <Use track={track} path={path} fixed={words?.effects} />}
      {track.steps.length === 0 && <p>{isFile ? flow[0]?.text : t('A chair starts the vote.')}</p>}
      {isDrawn && <TrackFlow flow={flow} />}
      <ol class="rule-steps">
        {track.steps.map((step, at) => {
          const own = [...path, 'steps', at];
          return (
            <li class="rule-text" key={step.name}>
              {isDrawn && (
                <strong>
                  <bdi>{nameWords(step.name)}</bdi>:{' '}
                </strong>
              )}
              <StepSentences
                step={step}
                path={own}
                words={flow.find((each) => each.name === step.name)}
              />{' '}
              {isRestructuring && step.kind !== 'vote' && (
                <button class="value" onClick={() => change?.(withValue(rules, own, undefined))}>
                  {t('Remove this step')}
                </button>
              )}
            </li>
          );
        })}
      </ol>
      {track.may?.includes('rules') && (
        <p class="small">
          {t(
            'If it fails only because too few vote, its author can repeat the vote for {length}. Then fewer are needed.',
            { length: exactLength(rules.second_call ?? 90 * DAY_MS) },
          )}
        </p>
      )}
      {isRestructuring && <AddSteps track={track} path={path} />}
    </Rule>
  );
}

export function Tracks({ words }: { words?: Record<string, Api.TrackWords | undefined> }) {
  const { rules } = useEditing();
  const add = (title: string) => {
    const name = freeName(title, rules.tracks);
    const policies = Object.entries(rules.policies ?? {});
    const [policy] = policies.find(([, { method }]) => method === 'yesno') ?? [];
    const steps = [{ name: 'vote', kind: 'vote', policy, open_for: 7 * DAY_MS }];
    return withValue(rules, ['tracks', name], { title, categories: [name], steps });
  };
  return (
    <RuleSection
      title={t('How a proposal is decided')}
      add={<Add label={t('Add a kind of proposal')} apply={add} />}
    >
      {Object.entries(rules.tracks ?? {}).map(([name, track]) => (
        <TrackRule key={name} name={name} track={track} words={own(words, name)} />
      ))}
    </RuleSection>
  );
}
