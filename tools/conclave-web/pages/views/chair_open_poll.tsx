// Opens a poll. The form has the questions, the rules and the end, and a preview of the effects.
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, orNull, pathOf } from '../lib/api.ts';
import { useMembers } from '../lib/members.ts';
import { list } from '../lib/pages.ts';
import { idFrom, wrongId } from '../lib/people.ts';
import { consequences, rollOf } from '../lib/poll_preview.ts';
import { groupsUnder, may, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import type { Command } from '../lib/sign.ts';
import { dateTime, fromNow, timeZone, toLocalInput } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choice, IdInput, Input } from '../parts/input.tsx';
import { Loaded, Section } from '../parts/parts.tsx';
import {
  needsOptions,
  NO_OPTIONS,
  optionFields,
  OptionsForm,
  optionsOf,
  type Options,
} from './chair_options.tsx';

const WEEK_MS = 7 * 86_400_000;
const NAMES_MOST = 12;

type Question = Options & { title: string; proposal: string; policy: string };

/**
 * Returns ids for the questions: the proposal's id, or a word from the text. A number makes equal
 * ids unique.
 */
function questionIds(questions: Question[]) {
  const ids: string[] = [];
  for (const [i, question] of questions.entries()) {
    const id =
      question.proposal ||
      idFrom(question.title).split('-').slice(0, 4).join('-') ||
      `question-${i + 1}`;
    ids.push(ids.includes(id) ? `${id.slice(0, 60)}-${i + 1}` : id);
  }
  return ids;
}

function Asked({
  number,
  question,
  change,
  remove,
  policies,
  proposals,
}: {
  number: number;
  question: Question;
  change: (more: Partial<Question>) => void;
  remove?: () => void;
  policies: Api.Policy[];
  proposals: Api.Proposal[];
}) {
  const { policy, words } = policies.find((each) => each.id === question.policy) ?? {};
  const choosePolicy = (id: string) => {
    // if the new policy needs options, the proposal becomes the first option
    const isTurned =
      question.proposal && needsOptions(policies.find((each) => each.id === id)?.policy);
    change({ policy: id, ...(isTurned && { proposal: '', options: question.proposal }) });
  };
  const options: [string, string][] = [
    ['', 'a question of its own'],
    ...proposals.map((each): [string, string] => [each.id, `${each.id}: ${each.title}`]),
  ];
  return (
    <fieldset class="question">
      <legend>Question {number}</legend>
      {proposals.length > 0 && !needsOptions(policy) && (
        <Choice
          label="About"
          value={question.proposal}
          change={(proposal) => change({ proposal })}
          options={options}
        />
      )}
      {!question.proposal && (
        <Input
          label="Text"
          help={policy?.method === 'yesno' ? 'So that yes and no are clear answers.' : undefined}
          value={question.title}
          change={(title) => change({ title })}
          maxlength={200}
        />
      )}
      <Choice
        label="Rule"
        value={question.policy}
        change={choosePolicy}
        options={policies.map((each) => [each.id, each.policy.title || each.id])}
      />
      {words && <p class="help">{words?.rule.join(' ')}</p>}
      {policy && policy.method !== 'yesno' && !question.proposal && (
        <OptionsForm proposals={proposals} entered={question} change={change} policy={policy} />
      )}
      {remove && (
        <div>
          <button type="button" onClick={remove} aria-label={`Remove question ${number}`}>
            Remove
          </button>
        </div>
      )}
    </fieldset>
  );
}

const Classes = ({
  allowsAll,
  classes,
  chosen,
  change,
}: {
  allowsAll: boolean;
  classes: string[];
  chosen: string[];
  change: (chosen: string[]) => void;
}) => (
  <fieldset>
    <legend>Who may vote</legend>
    {allowsAll && (
      <label class="choice">
        <input
          type="checkbox"
          checked={chosen.length === 0}
          disabled={chosen.length === 0}
          onChange={() => change([])}
        />
        All active members
      </label>
    )}
    {classes.map((label) => (
      <label class="choice">
        <input
          type="checkbox"
          checked={chosen.includes(label)}
          onChange={() =>
            change(
              chosen.includes(label) ? chosen.filter((each) => each !== label) : [...chosen, label],
            )
          }
        />
        Only the group {label}
      </label>
    ))}
  </fieldset>
);

function Preview({
  draft,
  members,
  policies,
  proposals,
}: {
  draft: Draft;
  members: Api.Member[];
  policies: Api.Policy[];
  proposals: Api.Proposal[];
}) {
  const { bound } = useReader();
  const roll = rollOf(members, draft.classes, bound);
  const weight = roll.reduce((sum, member) => sum + Number(member.weight), 0);
  const names = roll
    .slice(0, NAMES_MOST)
    .map((member) => member.name || member.id)
    .join(', ');
  const closes = Date.parse(draft.closes);
  return (
    <Section title="Preview">
      {roll.length === 0 ? (
        <p class="note bad">Nobody could vote. Choose other groups.</p>
      ) : (
        <p>
          <strong>
            {roll.length} {roll.length === 1 ? 'member' : 'members'} can vote
          </strong>
          {weight !== roll.length && `, with a weight of ${weight} together`}: {names}
          {roll.length > NAMES_MOST && ` and ${roll.length - NAMES_MOST} more`}.
        </p>
      )}
      {closes > 0 && (
        <p>
          It closes <strong>{fromNow(closes)}</strong>, on {dateTime(closes)}.
        </p>
      )}
      <ul class="list">
        {draft.questions.map((question, i) => {
          const policy = policies.find((each) => each.id === question.policy)?.policy;
          return (
            <li class="stack tight">
              <p>
                <strong>{question.proposal || question.title || `Question ${i + 1}`}</strong>
              </p>
              {policy && policy.method !== 'yesno' && !question.proposal && (
                <ul>
                  {optionsOf(question.options, proposals).map(({ id, title }) => (
                    <li>{title ?? `Proposal ${id}`}</li>
                  ))}
                </ul>
              )}
              {policy &&
                consequences(policy, roll, members, bound).map(({ text, never }) => (
                  <p class={never ? 'note bad' : 'small'}>{text}</p>
                ))}
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

type Draft = {
  title: string;
  id: string | null;
  closes: string;
  classes: string[];
  questions: Question[];
  category: string;
  hasDelegates: boolean;
};

/** Returns the command, or throws an Error that names the missing input. */
async function commandOf(
  draft: Draft,
  policies: Api.Policy[],
  proposals: Api.Proposal[],
): Promise<Command<'poll.open'>> {
  const id = draft.id ?? idFrom(draft.title);
  const closes = Date.parse(draft.closes);
  if (!draft.title.trim()) throw new Error('Enter a title first.');
  if (wrongId(id)) throw new Error(`The id of the poll: ${wrongId(id)}`);
  if (draft.questions.some((question) => !question.proposal && !question.title.trim()))
    throw new Error('Enter the text of each question first.');
  if (!(closes > Date.now())) throw new Error('Choose a closing time that is not over.');
  const ids = questionIds(draft.questions);
  const questions = draft.questions.map((question, i) => {
    const { policy, proposal, title } = question;
    if (proposal) return { id: ids[i], policy, proposal };
    return {
      id: ids[i],
      policy,
      title: title.trim(),
      ...optionFields(question, policies.find((each) => each.id === policy)?.policy, proposals),
    };
  });
  const taken = await orNull(get('polls/{id}', { id }));
  if (taken) throw new Error(`There is already a poll ${id}. Choose another id.`);
  const classes = draft.classes.length > 0 ? draft.classes : undefined;
  const delegates = draft.hasDelegates
    ? { delegation: { steps: 1 }, category: draft.category.trim() || undefined }
    : {};
  return {
    kind: 'poll.open',
    body: { id, title: draft.title.trim(), questions, closes_at: closes, classes, ...delegates },
  };
}

function Form({
  policies,
  proposals,
  proposal,
}: {
  policies: Api.Policy[];
  proposals: Api.Proposal[];
  proposal: string;
}) {
  const reader = useReader();
  const allowsAll = may(reader, 'polls');
  const own = groupsUnder(reader.powers, 'polls');
  const groups = useAnswer(reader.bound ? 'groups' : null, { limit: 1000 }).value?.items ?? [];
  const { members: byId } = useMembers();
  const members = [...byId.values()];
  const about = proposals.find((each) => each.id === proposal);
  const fresh = {
    ...NO_OPTIONS,
    title: '',
    proposal: '',
    policy: policies.find((each) => each.id === 'simple-majority')?.id ?? policies[0]?.id ?? '',
  };
  const [draft, setDraft] = useState<Draft>(() => ({
    title: about?.title ?? '',
    id: null,
    closes: toLocalInput(Date.now() + WEEK_MS),
    classes: allowsAll ? [] : own.slice(0, 1),
    questions: [{ ...fresh, proposal: about?.id ?? '' }],
    category: '',
    hasDelegates: false,
  }));
  const change = (more: Partial<Draft>) => setDraft((old) => ({ ...old, ...more }));
  const classes = !reader.bound
    ? [...new Set(members.flatMap((member) => member.classes))].sort()
    : allowsAll
      ? groups.map((group) => group.id)
      : own;
  const id = draft.id ?? idFrom(draft.title);
  return (
    <div class="columns">
      <Section title="The poll">
        <Input
          label="Title"
          value={draft.title}
          change={(title) => change({ title })}
          maxlength={200}
        />
        <IdInput
          label="Id"
          help="It stands in the address of the poll."
          value={id}
          change={(next) => change({ id: next })}
        />
        {draft.questions.map((question, i) => (
          <Asked
            key={i}
            number={i + 1}
            question={question}
            policies={policies}
            proposals={proposals}
            change={(more) =>
              setDraft((old) => ({
                ...old,
                questions: old.questions.map((each, j) => (i === j ? { ...each, ...more } : each)),
              }))
            }
            remove={
              draft.questions.length > 1
                ? () => change({ questions: draft.questions.filter((_, j) => i !== j) })
                : undefined
            }
          />
        ))}
        <div>
          <button onClick={() => change({ questions: [...draft.questions, fresh] })}>
            Add a question
          </button>
        </div>
        <Input
          type="datetime-local"
          label="Closes"
          help={`Your time: ${timeZone()}`}
          value={draft.closes}
          min={toLocalInput(Date.now())}
          change={(closes) => change({ closes })}
        />
        {classes.length > 0 && (
          <Classes
            allowsAll={allowsAll}
            classes={classes}
            chosen={draft.classes}
            change={(chosen) => change({ classes: chosen })}
          />
        )}
        <label class="choice">
          <input
            type="checkbox"
            checked={draft.hasDelegates}
            onChange={() => change({ hasDelegates: !draft.hasDelegates })}
          />
          Members who are away can let others vote for them
        </label>
        {draft.hasDelegates && (
          <IdInput
            label="Category (optional)"
            help="Members can choose another delegate for each category, such as technical."
            value={draft.category}
            change={(category) => change({ category })}
          />
        )}
      </Section>
      <div class="stack wide sticky">
        <Preview draft={draft} members={members} policies={policies} proposals={proposals} />
        <Act
          key={JSON.stringify(draft)}
          label="Open the poll"
          main
          command={() => commandOf(draft, policies, proposals)}
          onDone={(body) => navigate(`/${pathOf('polls', body.id)}`)}
        >
          <p>
            <strong>The poll opens at once, and everybody on the roll is told.</strong> Its
            questions, its roll and its rules cannot be changed afterwards. You can still close or
            cancel it.
          </p>
        </Act>
      </div>
    </div>
  );
}

export function OpenPoll({ search }: { search: URLSearchParams }) {
  const policies = useAnswer(
    'policies',
    { limit: 1000 },
    (event) => event.type === 'policy.changed',
  );
  const { bound } = useReader();
  // Offer only proposals without a step. For those at a step of a track, the cluster opens the
  // poll.
  const proposals = useLoaded(
    'proposals for polls',
    async () =>
      (await list('proposals', { underway: true }, 'id')).filter(
        ({ stage, step }) => step === null && (stage === 'submitted' || stage === 'revision'),
      ),
    (event) => event.type.startsWith('proposal.'),
  );
  return (
    <>
      <h1 tabindex={-1}>{bound ? 'Open a straw poll' : 'Open a poll'}</h1>
      {bound && (
        <p>
          A straw poll binds nobody. To decide something, <a href="/submit">propose it</a>.
        </p>
      )}
      <ChairsOnly powers={['polls']}>
        <Loaded from={policies}>
          {(known) => (
            <Loaded from={proposals}>
              {(open) => (
                <Form
                  policies={known.items}
                  proposals={bound ? [] : open}
                  proposal={search.get('proposal') ?? ''}
                />
              )}
            </Loaded>
          )}
        </Loaded>
      </ChairsOnly>
    </>
  );
}
