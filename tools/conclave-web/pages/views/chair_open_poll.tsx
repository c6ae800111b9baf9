// Opens a poll. The form has the questions, the rules and the end, and a preview of the effects.
// Its draft is stored in this browser until the poll is open.
import type * as Api from 'conclave-client/answers.ts';
import { orNull } from 'conclave-client/problem.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { concernsGroups } from '../lib/groups.ts';
import { useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { useNames } from '../lib/names.ts';
import { newId } from '../lib/new_id.ts';
import { listFields, readList } from '../lib/pages.ts';
import { isRole, wrongId } from '../lib/people.ts';
import { useConsequences, useRoll, type Roll } from '../lib/poll_preview.ts';
import { groupsUnder, may, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { awaitsPoll, titleWords } from '../lib/steps.ts';
import { deadlineOf, timeZone, toLocalInput } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Tick, toggled } from '../parts/choices.tsx';
import { ExpiredLinks } from '../parts/expired_links.tsx';
import { Choice, IdInput, Input } from '../parts/input.tsx';
import { Listed } from '../parts/listed.tsx';
import { Fact, Facts, Heading, Loaded, Section } from '../parts/parts.tsx';
import { WhoIsTold } from '../parts/remind.tsx';
import { useLoadedTrustees } from '../parts/trustees.tsx';
import { Writing } from '../parts/writing.tsx';
import { HidingChoice, hidingFields, type HidingDraft, type Planned } from './chair_hiding.tsx';
import { Kind, QUICK } from './chair_kind.tsx';
import {
  needsOptions,
  NO_OPTIONS,
  optionFields,
  OptionsForm,
  optionsOf,
  type Known,
  type Options,
} from './chair_options.tsx';

const WEEK_MS = 7 * 86_400_000;
const NAMES_MAX = 12;
const DESCRIPTION_MAX = 16_384;

type Question = Options & { title: string; proposal: string; policy: string };
type Draft = HidingDraft & {
  /** Made with the draft, so that a draft that is sent twice opens one poll. */
  id: string;
  /** Only for several questions */
  title: string;
  description: string;
  closes: string;
  classes: string[];
  questions: Question[];
  category: string;
  hasDelegates: boolean;
};
type Context = Known & { policies: Api.Policy[]; usual: string };
type DraftProps = { draft: Draft; change: (more: Partial<Draft>) => void };

const policyOf = ({ policies }: Context, id: string) => policies.find((each) => each.id === id);

const titleOf = ({ proposal, title }: Question, { proposals }: Context) =>
  proposal ? (proposals.find(({ id }) => id === proposal)?.title ?? '') : title.trim();

function Asked({
  question,
  change,
  context,
}: {
  question: Question;
  change: (more: Partial<Question>) => void;
  context: Context;
}) {
  const { policy, version } = policyOf(context, question.policy) ?? {};
  // The rules of quick questions, which have the version 0, cannot decide proposals.
  const proposals = version === '0' ? [] : context.proposals;
  const hasProposal = question.proposal !== '' || question.proposals.length > 0;
  const policies = context.policies.filter((each) => !hasProposal || each.version !== '0');
  const choosePolicy = (id: string) => {
    // If the new policy needs options, the proposal becomes the first option.
    const isTurned = question.proposal && needsOptions(policyOf(context, id)?.policy);
    const isFixed = question.isFixed || id === 'choose-several'; // dates keep their order
    change({
      policy: id,
      isFixed,
      ...(isTurned && { proposal: '', proposals: [question.proposal] }),
    });
  };
  return (
    <>
      {!question.proposal && (
        <Input
          label={t('Question')}
          help={
            policy?.method === 'yesno' ? t('Ask so that yes and no are clear answers.') : undefined
          }
          value={question.title}
          change={(title) => change({ title })}
          maxlength={200}
        />
      )}
      {(proposals.length > 0 || question.proposal) && !needsOptions(policy) && (
        <Choice
          label={t('Proposal to vote on')}
          value={question.proposal}
          change={(proposal) => change({ proposal })}
          options={[
            ['', t('None: I ask a question')],
            ...proposals.map(({ id, title }): [string, string] => [id, title]),
          ]}
        />
      )}
      <Kind
        policies={policies}
        usual={context.usual}
        value={question.policy}
        choose={choosePolicy}
      />
      {policy && policy.method !== 'yesno' && !question.proposal && (
        <OptionsForm
          isQuick={version === '0'}
          known={{ ...context, proposals }}
          entered={question}
          change={change}
          policy={policy}
        />
      )}
    </>
  );
}

function Questions({ draft: { questions }, change, context }: DraftProps & { context: Context }) {
  return questions.map((question, i) => (
    <fieldset class={questions.length > 1 ? 'card' : 'stack'} key={i}>
      <legend class={questions.length > 1 ? '' : 'hidden'}>
        {t('Question {number}', { number: i + 1 })}
      </legend>
      <Asked
        question={question}
        context={context}
        change={(more) => change({ questions: questions.with(i, { ...question, ...more }) })}
      />
      {questions.length > 1 && (
        <div>
          <button type="button" onClick={() => change({ questions: questions.toSpliced(i, 1) })}>
            {t('Remove question {number}', { number: i + 1 })}
          </button>
        </div>
      )}
    </fieldset>
  ));
}

function Voters({
  draft: { classes },
  change,
  groups,
  allowsAll,
}: DraftProps & { groups: [id: string, title: string][]; allowsAll: boolean }) {
  return (
    <fieldset>
      <legend>{t('Who may vote')}</legend>
      {allowsAll && (
        <Tick
          isOn={classes.length === 0}
          disabled={classes.length === 0}
          change={() => change({ classes: [] })}
        >
          {t('All active members')}
        </Tick>
      )}
      {groups.map(([id, group]) => (
        <Tick
          key={id}
          isOn={classes.includes(id)}
          change={() => change({ classes: toggled(classes, id) })}
        >
          {tx('Only the group {group}', { group })}
        </Tick>
      ))}
    </fieldset>
  );
}

const More = ({ draft, change }: DraftProps) => (
  <details open={draft.hasDelegates || undefined}>
    <summary>{t('More choices')}</summary>
    <div class="stack">
      <Tick isOn={draft.hasDelegates} change={(hasDelegates) => change({ hasDelegates })}>
        {t('Members who are away can let others vote for them')}
      </Tick>
      {draft.hasDelegates && (
        <IdInput
          label={t('Category (optional)')}
          help={t('Members can choose another delegate for each category, such as technical.')}
          value={draft.category}
          change={(category) => change({ category })}
        />
      )}
      <IdInput
        label={t('Short name in the address')}
        help={t('You can leave this as it is.')}
        value={draft.id}
        change={(id) => change({ id })}
      />
    </div>
  </details>
);

/** Says what happens in a tie between the options of a question. */
function Ties({ question, context }: { question: Question; context: Context }) {
  const policy = policyOf(context, question.policy)?.policy;
  const titles = optionsOf(question, context).map(({ title }) => title);
  if (!policy || policy.method === 'yesno' || question.proposal || titles.length < 2) return null;
  return (
    <small>
      {policy.tie === 'listed'
        ? tx('If nothing else breaks a tie, your order decides: {options}. Voters are told so.', {
            options: <Listed items={titles} />,
          })
        : t('A tie for a winner decides nothing. You can then ask again.')}
    </small>
  );
}

function Voting({ roll: { selection, heads, weight } }: { roll: Roll }) {
  const first = useLoaded(`roll ${JSON.stringify(selection)} ${heads}`, () =>
    readList('members', selection, 'id', NAMES_MAX),
  );
  const names = first.value?.items.map(({ name, id }) => name || id) ?? [];
  if (first.value && heads > NAMES_MAX) names.push(t('{count} more', { count: heads - NAMES_MAX }));
  return (
    <Fact
      icon="people"
      title={t(
        { one: '{count} member can vote', other: '{count} members can vote' },
        { count: heads },
      )}
    >
      <Listed items={names} />
      {weight !== heads && (
        <small>{t('Together they have a weight of {weight}.', { weight })}</small>
      )}
    </Fact>
  );
}

const Consequences = ({ policy, roll }: { policy: Api.PolicyMap; roll: Roll }) =>
  useConsequences(policy, roll, useReader().bound).map(({ text, never }) => (
    <small class={never ? 'wrong' : ''}>{text}</small>
  ));

function Preview({ draft, roll, context }: { draft: Draft; roll?: Roll; context: Context }) {
  const closes = Date.parse(draft.closes);
  return (
    <Section title={t('What will happen')}>
      <Facts>
        {roll && <Voting roll={roll} />}
        {closes > 0 && (
          <Fact icon="clock" title={t('Closes {time}', { time: deadlineOf(closes) })} />
        )}
        {draft.questions.map((question, i) => {
          const policy = policyOf(context, question.policy)?.policy;
          return (
            <Fact
              icon="pie"
              title={
                <bdi>{titleOf(question, context) || t('Question {number}', { number: i + 1 })}</bdi>
              }
            >
              {policy && roll && <Consequences policy={policy} roll={roll} />}
              <Ties question={question} context={context} />
            </Fact>
          );
        })}
      </Facts>
    </Section>
  );
}

/** Returns the command, or throws an Error that names the missing input. */
async function commandOf(
  draft: Draft,
  context: Context,
  hiding: Pick<Api.PollOpenBody, 'hidden' | 'second'>,
): Promise<Command<'poll.open'>> {
  const { id } = draft;
  const closes = Date.parse(draft.closes);
  const titles = draft.questions.map((question) => titleOf(question, context));
  const title = titles.length > 1 ? draft.title.trim() : titles[0];
  if (titles.includes('')) throw new Error(t('Enter the question first.'));
  if (!title) throw new Error(t('Enter a title first.'));
  if (wrongId(id))
    throw new Error(t('The short name may have only Latin letters, digits and hyphens.'));
  if (!(closes > Date.now())) throw new Error(t('Choose a closing time that is not over.'));
  const questions = draft.questions.map((question, i) => {
    const { policy, proposal } = question;
    const rule = policyOf(context, policy)?.policy;
    if (!rule) throw new Error(t('Choose how it is decided first.'));
    if (proposal) return { id: proposal, policy, proposal };
    return { id: `q${i + 1}`, policy, title: titles[i], ...optionFields(question, rule, context) };
  });
  const taken = await orNull(get('polls/{id}', { id }));
  if (taken)
    throw new Error(
      t('The vote “{title}” already has this short name. See “More choices”.', {
        title: taken.title,
      }),
    );
  return {
    kind: 'poll.open',
    body: {
      id,
      title,
      description: draft.description.trim() || undefined,
      questions,
      closes_at: closes,
      ...hiding,
      classes: draft.classes.length > 0 ? draft.classes : undefined,
      ...(draft.hasDelegates && {
        delegation: { steps: 1 },
        category: draft.category.trim() || undefined,
      }),
    },
  };
}

function Form({
  policies,
  proposals,
  proposal,
}: Omit<Context, 'nameOf' | 'usual'> & { proposal: string }) {
  const reader = useReader();
  const allowsAll = may(reader, 'polls');
  const own = groupsUnder(reader.powers, 'polls');
  const defined = useAnswer('groups', { limit: 1000 }, concernsGroups).value?.items ?? [];
  // Without a constitution a vote is a decision, so yes or no keeps its quorum.
  const usual =
    policies.find(({ id }) => reader.bound && id === 'yes-or-no') ??
    policies.find(({ id }) => id === 'simple-majority') ??
    policies.find(({ id }) => id === 'majority') ??
    policies.find((each) => each.policy.method === 'yesno');
  const policy = (usual ?? policies[0])?.id ?? '';
  const fresh = { ...NO_OPTIONS, title: '', proposal: '', policy };
  const [blank] = useState<Draft>(() => ({
    id: newId('v'),
    title: '',
    description: '',
    closes: toLocalInput(Date.now() + WEEK_MS),
    classes: allowsAll ? [] : own.slice(0, 1),
    questions: [
      { ...fresh, proposal: proposals.some(({ id }) => id === proposal) ? proposal : '' },
    ],
    category: '',
    hasDelegates: false,
  }));
  const [draft, setDraft] = useKept(`poll ${reader.id} ${proposal}`, blank);
  const nameOf = useNames(draft.questions.flatMap(({ candidates }) => candidates));
  const context = { policies, proposals, nameOf, usual: usual?.id ?? '' };
  const change = (more: Partial<Draft>) => setDraft({ ...draft, ...more });
  const groups = reader.bound
    ? defined.filter(({ id }) => allowsAll || own.includes(id))
    : defined.filter(({ id }) => !isRole(id) && id !== 'members' && id !== 'applicants');
  const roll = useRoll(draft.classes);
  const trustees = useLoadedTrustees()?.filter(({ named }) => named);
  const planned: Planned = {
    questions: draft.questions.flatMap((question) => {
      const rule = policyOf(context, question.policy)?.policy;
      const options = question.proposal ? 0 : optionsOf(question, context).length;
      return rule ? [{ policy: rule, options }] : [];
    }),
    roll,
    hasDelegates: draft.hasDelegates,
  };
  const opened = ({ id }: { id: string }) => {
    setDraft(null);
    navigate(`/${pathOf('polls', id)}`);
  };
  return (
    <div class="columns">
      <div class="stack">
        {draft.questions.length > 1 && (
          <Input
            label={t('Title')}
            value={draft.title}
            change={(title) => change({ title })}
            maxlength={200}
          />
        )}
        <Questions draft={draft} change={change} context={context} />
        <div>
          <button onClick={() => change({ questions: [...draft.questions, fresh] })}>
            {t('Add a question')}
          </button>
        </div>
        <Writing
          label={t('Description (optional)')}
          help={t('What voters should know. It stands above the ballot.')}
          value={draft.description}
          change={(description) => change({ description })}
          most={DESCRIPTION_MAX}
        />
        <Input
          type="datetime-local"
          label={t('Closes')}
          help={t('In your time zone, {zone}', { zone: timeZone() })}
          value={draft.closes}
          min={toLocalInput(Date.now())}
          change={(closes) => change({ closes })}
        />
        {groups.length > 0 && (
          <Voters
            draft={draft}
            change={change}
            allowsAll={allowsAll}
            groups={groups.map(({ id, title }) => [id, titleWords(id, title)])}
          />
        )}
        {trustees && (
          <HidingChoice draft={draft} change={change} planned={planned} trustees={trustees} />
        )}
        <More draft={draft} change={change} />
      </div>
      <div class="stack">
        <Preview draft={draft} roll={roll} context={context} />
        <ExpiredLinks />
        <WhoIsTold isForAll={draft.classes.length === 0} />
        <Act
          key={JSON.stringify(draft)}
          label={t('Open the vote')}
          main
          command={() => commandOf(draft, context, hidingFields(draft, planned, trustees ?? []))}
          onDone={opened}
        >
          <p>
            <strong>{t('The vote opens at once.')}</strong>{' '}
            {t('Its questions, its voters and its rules cannot be changed afterwards.')}
          </p>
        </Act>
        {draft !== blank && (
          <p class="small">
            {t('This browser keeps your draft.')}{' '}
            <button class="link" onClick={() => setDraft(null)}>
              {t('Discard this draft')}
            </button>
          </p>
        )}
      </div>
    </div>
  );
}

/** Returns the rules of quick questions, and all others. */
async function loadPolicies(): Promise<Api.Policy[]> {
  const [{ items }, ...quick] = await Promise.all([
    get('policies', { limit: 1000 }),
    ...QUICK.map((id) => orNull(get('policies/{id}', { id }))),
  ]);
  return [...quick.flatMap((each) => (each?.version === '0' ? [each] : [])), ...items];
}

export function OpenPoll({ search }: { search: URLSearchParams }) {
  const policies = useLoaded(
    'policies for polls',
    loadPolicies,
    (event) => event.type === 'policy.changed',
  );
  const { bound } = useReader();
  const proposals = useLoaded(
    'proposals for polls',
    async () =>
      (await listFields('proposals', { underway: true }, ['id', 'title', 'stage', 'track'])).filter(
        awaitsPoll,
      ),
    (event) => event.type.startsWith('proposal.'),
  );
  const proposal = search.get('proposal') ?? '';
  return (
    <>
      <Heading title={bound ? t('Ask a quick question') : t('Open a vote')}>
        {bound && (
          <>
            {t('This is a straw poll, which binds nobody.')}{' '}
            <a href="/submit">{t('To decide something, propose it.')}</a>
          </>
        )}
      </Heading>
      <ChairsOnly powers={['polls']}>
        <Loaded from={policies}>
          {(known) => (
            <Loaded from={proposals}>
              {(open) => (
                <Form
                  key={proposal}
                  policies={known}
                  proposals={bound ? [] : open}
                  proposal={proposal}
                />
              )}
            </Loaded>
          )}
        </Loaded>
      </ChairsOnly>
    </>
  );
}
