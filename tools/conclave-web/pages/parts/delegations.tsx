// Delegations: who votes for a member who does not vote, and for whom a member votes. Members
// change their own here.
import type * as Api from 'conclave-client/answers.ts';
import type { Params } from 'conclave-client/gateway.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { aboutMember } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { capWords, nameWords, titleWords } from '../lib/steps.ts';
import { dateTime, timeZone, toLocalInput } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { Choice, IdInput, Input } from './input.tsx';
import { PollLink } from './links.tsx';
import { Listed } from './listed.tsx';
import { MemberPicker } from './member_picker.tsx';
import { Empty, Loaded, Section } from './parts.tsx';
import { Name } from './person.tsx';

const LISTED_MAX = 1000;
const CHECKED_MAX = 16;

const useDelegations = (params: Params, member: string) =>
  useAnswer(
    'delegations',
    { ...params, limit: LISTED_MAX },
    (event) => event.type === 'delegation.changed' && (params.to ? true : event.member === member),
  );

/** Says to which polls a delegation applies, and for how long. */
const Scope = ({ delegation: { poll, category, until } }: { delegation: Api.Delegation }) => (
  <small>
    {poll
      ? tx('In the vote {link}', { link: <PollLink id={poll} /> })
      : category
        ? tx('In votes about {category}', { category: nameWords(category) })
        : t('In all votes that allow proxies')}
    {until !== '0' && ` · ${t('Until {date}', { date: dateTime(Number(until)) })}`}
  </small>
);

function givenWords({ member, to }: Api.Delegation, isOwn: boolean) {
  const name = <Name id={member} />;
  if (!to) return isOwn ? t('Nobody votes for you.') : tx('Nobody votes for {name}.', { name });
  const delegate = <Name id={to} link />;
  return isOwn
    ? tx('{delegate} votes for you.', { delegate })
    : tx('{delegate} votes for {name}.', { delegate, name });
}

/**
 * Shows to whom a member delegates, and who delegates to them. `isOwn` means that the reader is
 * this member, and can end delegations.
 */
function Lists({ member, isOwn = false }: { member: string; isOwn?: boolean }) {
  const given = useDelegations({ member }, member);
  const received = useDelegations({ to: member }, member);
  const name = <Name id={member} />;
  return (
    <>
      <Loaded from={given}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty>
              {isOwn
                ? t('Nobody votes for you when you do not vote.')
                : tx('Nobody votes for {name}.', { name })}
            </Empty>
          ) : (
            <ul class="list">
              {items.map((each) => (
                <li class="stack tight" key={`${each.poll} ${each.category}`}>
                  <p>
                    {givenWords(each, isOwn)}
                    <Scope delegation={each} />
                  </p>
                  {isOwn && (
                    <Act
                      label={t('End this')}
                      command={() => ({
                        kind: 'delegation.end',
                        body: {
                          poll: each.poll ?? undefined,
                          category: each.category ?? undefined,
                        },
                      })}
                    >
                      <p>
                        {t('A delegation for more votes can then count again, if you have one.')}
                      </p>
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
              <h3>{isOwn ? t('You also vote for') : tx('{name} also votes for', { name })}</h3>
              <ul class="list">
                {items.map((each) => (
                  <li key={`${each.member} ${each.poll} ${each.category}`}>
                    <Name id={each.member} link />
                    <Scope delegation={each} />
                  </li>
                ))}
              </ul>
              {more && <p class="quiet">{t('There are more.')}</p>}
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
  if (scope === 'category' && !category.trim()) throw new Error(t('Enter the category first.'));
  if (scope === 'poll' && !poll) throw new Error(t('Choose a vote first.'));
  if (!to && scope === 'all') throw new Error(t('Choose a member first.'));
  if (end !== undefined && !(end > Date.now()))
    throw new Error(t('Choose an end that is not over.'));
  const place = { all: {}, category: { category: category.trim() }, poll: { poll } }[scope];
  return { kind: 'delegation.set', body: { to: to || null, ...place, until: end } };
}

/** Throws an Error if the delegate cannot vote for `member`. */
async function checkDelegate(id: string, poll: string | undefined, member: string) {
  if (id === member) throw new Error(t('Choose somebody else. Your own vote always counts.'));
  const { name, status } = await get('members/{id}', { id });
  const values = { name: name || id };
  if (status !== 'active')
    throw new Error(t('{name} is not an active member, and cannot vote.', values));
  const roll = poll && (await get('polls/{id}/roll', { id: poll, member: id }));
  if (roll && !roll.items[0]?.elector)
    throw new Error(t('{name} cannot take part in this vote.', values));
}

const BLANK: Draft = { to: '', scope: 'all', category: '', poll: '', until: '' };

/** The list does not say whether a poll allows proxies, so this asks for the first ones. */
async function loadOpen(member: string) {
  const { items } = await get('polls', { state: 'open', member, limit: LISTED_MAX, words: false });
  const first = items
    .slice(0, CHECKED_MAX)
    .map(({ id }) => get('polls/{id}', { id, words: false }));
  const polls = (await Promise.all(first)).filter(({ delegation }) => delegation);
  return { polls, unchecked: items.slice(CHECKED_MAX) };
}

/** Returns the tracks and the member's open polls in which proxies count. */
function useReach(member: string) {
  const { bound } = useReader();
  const all = useAnswer(
    'tracks',
    { limit: LISTED_MAX, words: false },
    ({ type }) => type === 'constitution.adopted',
  );
  const open = useLoaded(
    `proxies of ${member}`,
    () => loadOpen(member),
    ({ type }) => ['poll.opened', 'poll.closed', 'poll.cancelled'].includes(type),
  );
  const tracks =
    all.value?.items.filter(({ track }) =>
      track.steps.some((it) => it.kind === 'vote' && it.delegation),
    ) ?? [];
  const { polls = [], unchecked = [] } = open.value ?? {};
  // Without a constitution, a chair can allow proxies in any new poll.
  const canCount = !bound || tracks.length + polls.length + unchecked.length > 0;
  const hasGiven = Boolean(useDelegations({ member }, member).value?.items.length);
  return { bound, tracks, polls, unchecked, canCount, isShown: canCount || hasGiven };
}

/** Warns of the lowest cap on proxies among these votes. */
function Cap({ rules }: { rules: ({ most?: string } | null | undefined)[] }) {
  const count = Math.min(...rules.map((rule) => Number(rule?.most ?? Infinity)));
  if (count === Infinity) return null;
  return (
    <p class="small">
      {capWords(count)} {t('If more members choose the same person, those who joined first count.')}
    </p>
  );
}

function NewDelegation({
  member,
  bound,
  tracks,
  polls,
  unchecked,
}: { member: string } & ReturnType<typeof useReach>) {
  const [draft, setDraft] = useState(BLANK);
  const open = [...polls, ...unchecked].map(({ id, title }): [string, string] => [id, title]);
  const categories = tracks.flatMap(({ track }) => track.categories);
  const votes = tracks.flatMap(({ track }) => track.steps.filter((it) => it.kind === 'vote'));
  const scopes: [string, string][] = [['all', t('All votes that allow proxies')]];
  if (!bound || categories.length > 0) scopes.push(['category', t('Votes of a category')]);
  if (open.length > 0) scopes.push(['poll', t('One vote')]);
  const put = (name: keyof Draft) => (value: string) =>
    setDraft((old) => ({ ...old, [name]: value }));

  const command = async () => {
    const made = commandOf(draft);
    if (draft.to) await checkDelegate(draft.to, made.body.poll, member);
    return made;
  };
  return (
    <details>
      <summary>{t('Let somebody vote for you')}</summary>
      <div class="stack">
        <Choice
          label={t('In which votes')}
          value={draft.scope}
          change={put('scope')}
          options={scopes}
        />
        {draft.scope === 'category' && bound && (
          <Choice
            label={t('Category')}
            value={draft.category}
            change={put('category')}
            options={['', ...categories].map((name) => [name, nameWords(name)])}
          />
        )}
        {draft.scope === 'category' && !bound && (
          <IdInput label={t('Category')} value={draft.category} change={put('category')} />
        )}
        {draft.scope === 'poll' && (
          <Choice
            label={t('Vote##a poll')}
            value={draft.poll}
            change={put('poll')}
            options={[['', t('Choose a vote')], ...open]}
          />
        )}
        <MemberPicker
          label={t('Who votes for you')}
          help={
            draft.scope === 'all'
              ? undefined
              : t('Type a part of the name. Leave it empty if nobody shall vote for you here.')
          }
          value={draft.to}
          change={put('to')}
        />
        <Cap rules={[...votes, ...polls].map(({ delegation }) => delegation)} />
        <Input
          type="datetime-local"
          label={t('Until (optional)')}
          help={t('In your time zone, {zone}', { zone: timeZone() })}
          value={draft.until}
          min={toLocalInput(Date.now())}
          change={put('until')}
        />
        <Act
          key={JSON.stringify(draft)}
          label={t('Choose this proxy')}
          main
          command={command}
          onDone={() => setDraft(BLANK)}
        >
          <p>
            <strong>
              {draft.to
                ? tx('If you do not vote, the vote of {name} counts for you too.', {
                    name: <Name id={draft.to} />,
                  })
                : t('Nobody votes for you in these votes.')}
            </strong>{' '}
            {t('Your own vote always counts instead.')}{' '}
            {t('Others can see this, and it works only in votes that allow it.')}
          </p>
        </Act>
      </div>
    </details>
  );
}

/** Shows the delegations of a member, if there are any. */
export function Delegations({ member: { id } }: { member: Api.Member }) {
  const lists = [useDelegations({ member: id }, id), useDelegations({ to: id }, id)];
  if (!lists.some(({ value }) => value?.items.length)) return null;
  return (
    <Section title={t('Delegations')}>
      <Lists member={id} />
    </Section>
  );
}

/** Shows the reader's own delegations and where they count, with a form for a new one. */
export function OwnDelegations({ member }: { member: Api.Member }) {
  const reach = useReach(member.id);
  if (!reach.isShown) return null;
  const titles = [
    ...reach.tracks.map(({ id, track }) => titleWords(id, track.title)),
    ...reach.polls.map(({ title }) => title),
  ];
  return (
    <Section title={t('When you are away')}>
      <p class="small">
        {titles.length > 0
          ? tx('Proxies count in these votes: {kinds}.', { kinds: <Listed items={titles} /> })
          : t('At present, proxies count in none of our votes.')}
      </p>
      <Lists member={member.id} isOwn />
      {member.status === 'active' && reach.canCount && (
        <NewDelegation member={member.id} {...reach} />
      )}
    </Section>
  );
}

/**
 * Says whose vote counts for the reader in an open poll if they do not vote. Only the delegation
 * with the narrowest scope counts.
 */
export function Substitute({ poll, member }: { poll: Api.Poll; member: string }) {
  const own = useDelegations({ member }, member);
  const items = own.value?.items ?? [];
  const found =
    items.find((each) => each.poll === poll.id) ??
    items.find(
      (each) => each.category && each.category.toLowerCase() === poll.category?.toLowerCase(),
    ) ??
    items.find((each) => !each.poll && !each.category);
  const to = found?.to ?? '';
  const delegate = useAnswer(to ? 'members/{id}' : null, { id: to }, aboutMember(to)).value;
  const roll = useAnswer(to ? 'polls/{id}/roll' : null, { id: poll.id, member: to }).value;
  if (!own.value) return null;
  if (delegate?.out || (roll && !roll.items.at(0)?.elector))
    return (
      <p class="note warn">
        {tx('{name} cannot vote for you here, so only your own ballot counts.', {
          name: <Name id={to} />,
        })}
      </p>
    );
  return (
    <>
      <p class="quiet small">
        {found?.to
          ? tx('If you do not vote, the vote of {name} counts for you too.', {
              name: <Name id={found.to} />,
            })
          : t('Nobody votes for you here if you do not vote.')}{' '}
        <a href="/account">{t('Change this')}</a>
      </p>
      {to && <Cap rules={[poll.delegation]} />}
    </>
  );
}
