// Delegations: who votes for a member who does not vote, and for whom a member votes. Members
// change their own here.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf, Problem, type Params } from '../lib/api.ts';
import { needMember } from '../lib/member_id.ts';
import { errorOf } from '../lib/problem.ts';
import type { Command } from '../lib/sign.ts';
import { dateTime, timeZone, toLocalInput } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { Choice, IdInput, Input } from './input.tsx';
import { Empty, Loaded, Section } from './parts.tsx';

const MOST = 1000;

const useDelegations = (params: Params, member: string) =>
  useAnswer(
    'delegations',
    { ...params, limit: MOST },
    (event) => event.type === 'delegation.changed' && (params.to ? true : event.member === member),
  );

/** Describes the polls to which a delegation applies. */
const scopeWords = ({ poll, category }: { poll: string | null; category: string | null }) =>
  poll ? (
    <>
      in the poll <a href={`/${pathOf('polls', poll)}`}>{poll}</a>
    </>
  ) : category ? (
    `in polls about ${category}`
  ) : (
    'in all polls'
  );

const Member = ({ id }: { id: string }) => <a href={`/${pathOf('members', id)}`}>{id}</a>;

/** Shows the end of a delegation, if it has one. */
const Until = ({ delegation: { until } }: { delegation: Api.Delegation }) =>
  until !== '0' && `, until ${dateTime(Number(until))}`;

/**
 * Shows to whom a member delegates, and who delegates to them. `isOwn` means that the reader is
 * this member, and can end delegations.
 */
function Lists({ member, name, isOwn = false }: { member: string; name: string; isOwn?: boolean }) {
  const given = useDelegations({ member }, member);
  const received = useDelegations({ to: member }, member);
  const [they, them] = isOwn ? ['you do', 'you'] : [`${name} does`, name];
  return (
    <>
      <Loaded from={given}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty>
              Nobody votes for {them} when {they} not vote.
            </Empty>
          ) : (
            <ul class="list">
              {items.map((each) => (
                <li class="stack tight" key={`${each.poll} ${each.category}`}>
                  <p>
                    {each.to ? (
                      <>
                        <Member id={each.to} /> votes
                      </>
                    ) : (
                      'Nobody votes'
                    )}{' '}
                    for {them} {scopeWords(each)}
                    <Until delegation={each} />.
                  </p>
                  {isOwn && (
                    <Act
                      label="End this"
                      command={() => ({
                        kind: 'delegation.end',
                        body: {
                          poll: each.poll ?? undefined,
                          category: each.category ?? undefined,
                        },
                      })}
                    >
                      <p>A delegation for more polls can then count again, if you have one.</p>
                    </Act>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      <Loaded from={received}>
        {({ items, more }) =>
          items.length > 0 && (
            <>
              <h3>{isOwn ? 'You vote' : `${name} votes`} also for</h3>
              <ul class="list">
                {items.map((each) => (
                  <li key={`${each.member} ${each.poll} ${each.category}`}>
                    <Member id={each.member} /> {scopeWords(each)}
                    <Until delegation={each} />
                  </li>
                ))}
              </ul>
              {more && <p class="quiet">and more</p>}
            </>
          )
        }
      </Loaded>
    </>
  );
}

type Draft = { to: string; scope: string; category: string; poll: string; until: string };

/** Returns the command, or throws an Error that names the missing input. */
function commandOf({ to, scope, category, poll, until }: Draft): Command<'delegation.set'> {
  const end = until ? Date.parse(until) : undefined;
  if (scope === 'category' && !category.trim()) throw new Error('Enter the category first.');
  if (scope === 'poll' && !poll) throw new Error('Choose a poll first.');
  if (!to.trim() && scope === 'all') throw new Error('Enter the id of a member first.');
  if (end !== undefined && !(end > Date.now())) throw new Error('Choose an end that is not over.');
  const place = { all: {}, category: { category: category.trim() }, poll: { poll } }[scope];
  return { kind: 'delegation.set', body: { to: to.trim() || null, ...place, until: end } };
}

/**
 * Returns the id of the delegate as the cluster spells it, or throws an Error if the delegate
 * cannot vote for `member`.
 */
async function delegateOf({ to, poll }: { to: string; poll?: string }, member: string) {
  const { id, status } = await needMember(to);
  if (id === member) throw new Error('Enter somebody else: your own vote always counts.');
  if (status !== 'active') throw new Error(`“${id}” is not an active member, and cannot vote.`);
  const roll = poll && (await get('polls/{id}/roll', { id: poll, member: id }));
  if (roll && !roll.items[0]?.elector) throw new Error(`“${id}” has no vote in this poll.`);
  return id;
}

const BLANK: Draft = { to: '', scope: 'all', category: '', poll: '', until: '' };

function NewDelegation({ member }: { member: string }) {
  const [draft, setDraft] = useState(BLANK);
  const [wrong, setWrong] = useState('');
  const polls = useAnswer(
    draft.scope === 'poll' ? 'polls' : null,
    { state: 'open', member, limit: MOST },
    (event) => event.type.startsWith('poll.'),
  );
  const open = (polls.value?.items ?? []).map(({ id, title }): [string, string] => [id, title]);
  const put = (name: keyof Draft) => (value: string) =>
    setDraft((old) => ({ ...old, [name]: value }));
  const who = draft.to.trim();
  const command = async () => {
    const made = commandOf(draft);
    if (made.body.to === null) return made;
    const to = await delegateOf({ ...made.body, to: made.body.to }, member).catch(
      (error: unknown) => {
        if (error instanceof Problem) throw error;
        setWrong(errorOf(error).message);
        throw new Error('Correct the id of the member first.');
      },
    );
    return { ...made, body: { ...made.body, to } };
  };
  return (
    <details>
      <summary>Let somebody vote for you</summary>
      <div class="stack">
        <Choice
          label="In which polls"
          value={draft.scope}
          change={put('scope')}
          options={[
            ['all', 'All polls'],
            ['category', 'Polls of a category'],
            ['poll', 'One poll'],
          ]}
        />
        {draft.scope === 'category' && (
          <IdInput label="Category" value={draft.category} change={put('category')} />
        )}
        {draft.scope === 'poll' && (
          <Choice
            label="Poll"
            value={draft.poll}
            change={put('poll')}
            options={[['', 'Choose a poll'], ...open]}
          />
        )}
        <IdInput
          label="Who votes for you"
          help={
            draft.scope === 'all'
              ? 'The id of a member.'
              : 'The id of a member. Leave it empty if nobody shall vote for you here.'
          }
          value={draft.to}
          wrong={wrong}
          change={(value) => {
            setWrong('');
            put('to')(value);
          }}
        />
        <Input
          type="datetime-local"
          label="Until (optional)"
          help={`Your time: ${timeZone()}`}
          value={draft.until}
          min={toLocalInput(Date.now())}
          change={put('until')}
        />
        <Act
          key={JSON.stringify(draft)}
          label="Save the delegation"
          main
          command={command}
          onDone={() => setDraft(BLANK)}
        >
          <p>
            <strong>
              {who
                ? `The vote of ${who} counts for you too, if you do not vote yourself.`
                : 'Nobody votes for you in these polls.'}
            </strong>{' '}
            Your own vote always counts instead. Everybody can read this. It has an effect only in
            polls that allow it.
          </p>
        </Act>
      </div>
    </details>
  );
}

/** Shows the delegations of a member. */
export const Delegations = ({ member }: { member: Api.Member }) => (
  <Section title="Delegations">
    <Lists member={member.id} name={member.name || member.id} />
  </Section>
);

/** Shows the reader's own delegations, with a form for a new one. */
export const OwnDelegations = ({ member }: { member: Api.Member }) => (
  <Section title="When you are away">
    <p>Another member can vote for you in polls in which you do not vote.</p>
    <Lists member={member.id} name="" isOwn />
    {member.status === 'active' && <NewDelegation member={member.id} />}
  </Section>
);

/**
 * Says whose vote counts for the reader in an open poll if they do not vote. Only the delegation
 * with the narrowest scope counts.
 */
export function Substitute({ poll, member }: { poll: Api.Poll; member: string }) {
  const own = useDelegations({ member }, member);
  if (!own.value) return null;
  const { items } = own.value;
  const found =
    items.find((each) => each.poll === poll.id) ??
    items.find(
      (each) => each.category && each.category.toLowerCase() === poll.category?.toLowerCase(),
    ) ??
    items.find((each) => !each.poll && !each.category);
  return (
    <p class="quiet small">
      {found?.to ? (
        <>
          If you do not vote, the vote of <Member id={found.to} /> counts for you too.
        </>
      ) : (
        'Nobody votes for you here if you do not vote.'
      )}{' '}
      <a href="/keys">Change this</a>
    </p>
  );
}
