// Who belongs: groups, and the list of members. A large group is loaded whole only for a search.
import type * as Api from 'conclave-client/answers.ts';
import { useMemo, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { useGroupTitles } from '../lib/groups.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { useMembers } from '../lib/members.ts';
import { changesMember, foldedName, kindWords, standingWords, statusWords } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { dateOf, dayAndMonth } from '../lib/time.tsx';
import { hasExpired, mayInvite } from '../parts/expired_links.tsx';
import { Icon } from '../parts/icon.tsx';
import { Choice } from '../parts/input.tsx';
import { RefusedAddresses } from '../parts/member_address.tsx';
import { Badge, Empty, Failure, Heading, Tabs } from '../parts/parts.tsx';
import { Face, Name } from '../parts/person.tsx';
import { isUnderWay, useRecoveries } from '../parts/recoveries.tsx';
import { GroupCards } from './groups.tsx';
import { Waiting } from './people_waiting.tsx';

/** A group of this size is loaded with the first request. */
const FIRST = 500;
const PAGE = 100;

const labels = (member: Api.Member) => [...member.roles, ...member.classes];
const isInvited = ({ joined, status }: Api.Member) =>
  joined === false && (status === 'active' || status === 'applicant');

/** What each parameter of the address is compared with. */
const FILTERS: Record<string, (member: Api.Member) => string[]> = {
  status: ({ status }) => [status],
  kind: ({ kind }) => [kind],
  label: labels,
  invited: (member) => (isInvited(member) ? ['1'] : []),
};

type Entry = { member: Api.Member; text: string };

function sorted(members: Api.Member[]): Entry[] {
  const { compare } = new Intl.Collator(locale, { numeric: true });
  return members
    .map((member) => ({ member, text: foldedName(member.name || member.id) }))
    .sort((a, b) => compare(a.member.name || a.member.id, b.member.name || b.member.id));
}

function find(entries: Entry[], search: URLSearchParams) {
  const typed = foldedName(search.get('q') ?? '');
  const words = typed.split(' ');
  const filters = Object.entries(FILTERS).filter(([name]) => search.get(name));
  return entries
    .filter(
      ({ member, text }) =>
        words.every((word) => text.includes(word)) || member.id.toLowerCase() === typed,
    )
    .map(({ member }) => member)
    .filter((member) =>
      filters.every(([name, valuesOf]) => valuesOf(member).includes(search.get(name) ?? '')),
    );
}

function Row({
  member,
  titles,
  isOwn,
  isLost,
}: {
  member: Api.Member;
  titles: string[];
  isOwn: boolean;
  isLost: boolean;
}) {
  const { id, name, status, kind, weight, invitation } = member;
  const what = [
    isOwn && t('You'),
    kind !== 'person' && kindWords(kind),
    (status !== 'active' || (kind === 'person' && !isOwn)) && standingWords(member),
    weight !== '1' && t('Weight {weight}', { weight: Number(weight) }),
  ];
  return (
    <li>
      <Face id={id} name={kind === 'person' ? name || id : undefined} away={isInvited(member)} />
      <a href={`/${pathOf('members', id)}`}>
        <b>
          <bdi>{name || id}</bdi>
        </b>
        <small>
          {invitation && isInvited(member)
            ? tx('Invited by {name}', { name: <Name id={invitation.by} /> })
            : what.filter(Boolean).join(' · ')}
          <span class="phone-only">{titles.map((title) => ` · ${title}`)}</span>
        </small>
      </a>
      <span class="row tight wide-only">
        {titles.map((title) => (
          <Badge>{title}</Badge>
        ))}
      </span>
      {isLost ? (
        <Badge tone="warn">{t('Lost access')}</Badge>
      ) : invitation && isInvited(member) ? (
        <span class={hasExpired(member) ? 'small wrong' : 'small'}>
          {hasExpired(member)
            ? t('Link expired')
            : t('Link until {date}', { date: dayAndMonth(Number(invitation.until)) })}
        </span>
      ) : (
        <span class="small wide-only">
          {t('Since {date}', { date: dateOf(Number(member.time)) })}
        </span>
      )}
    </li>
  );
}

/** Returns the members by name, and the number of all. Loads all only if `needsAll` is true. */
function useListed(needsAll: boolean) {
  const first = useAnswer('members', { limit: FIRST }, changesMember);
  const isLarge = first.value?.more === true;
  const cluster = useAnswer(isLarge ? 'cluster' : null, {}, changesMember);
  const { members, complete, problem } = useMembers(needsAll && isLarge);
  const entries = useMemo(
    () => sorted(members.size > 0 ? [...members.values()] : (first.value?.items ?? [])),
    [members, first.value],
  );
  return {
    entries,
    total: complete || !isLarge ? entries.length : Number(cluster.value?.counts.members ?? FIRST),
    complete: complete || first.value?.more === false,
    problem: first.problem ?? problem,
  };
}

function Summary({ members }: { members: Api.Member[] }) {
  const active = members.filter(({ status }) => status === 'active');
  const joined = active.length - active.filter(isInvited).length;
  return (
    <>
      {t({ one: '{count} member.', other: '{count} members.' }, { count: active.length })}{' '}
      {joined < active.length &&
        t({ one: '{count} has joined.', other: '{count} have joined.' }, { count: joined })}
    </>
  );
}

/** Shows the common filters. Each has its count once all members are loaded. */
function Common({ entries, search }: { entries: Entry[] | null; search: URLSearchParams }) {
  const present = new URLSearchParams([...search].filter(([name]) => name in FILTERS)).toString();
  const items = [
    ['', t('Everyone')],
    ['invited=1', t('Invited')],
    ['status=applicant', t('Applying')],
    ['kind=model', t('AI agents')],
  ].flatMap(([query, title]) => {
    const count = query && entries ? find(entries, new URLSearchParams(query)).length : null;
    const text = count === null ? title : `${title} ${count.toLocaleString(locale)}`;
    const current = query === present;
    return count === 0 && !current
      ? []
      : [{ href: query ? `/people?${query}` : '/people', text, current }];
  });
  return <Tabs label={t('Who is listed')} items={items} />;
}

function Filters({
  members,
  search,
  change,
}: {
  members: Api.Member[];
  search: URLSearchParams;
  change: (name: string, value: string) => void;
}) {
  const titleOf = useGroupTitles();
  const filter = <Value extends string>(
    name: string,
    label: string,
    values: Value[],
    words: (value: Value) => string,
  ) => (
    <Choice
      label={label}
      value={search.get(name) ?? ''}
      change={(value) => change(name, value)}
      options={[
        ['', t('All')],
        ...[...new Set(values)].map((value): [string, string] => [value, words(value)]),
      ]}
    />
  );
  return (
    <div class="filters">
      {filter(
        'status',
        t('Status'),
        members.map(({ status }) => status),
        statusWords,
      )}
      {filter(
        'kind',
        t('Kind'),
        members.map(({ kind }) => kind),
        kindWords,
      )}
      {filter('label', t('Group'), members.flatMap(labels), titleOf)}
    </div>
  );
}

export function People({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const titleOf = useGroupTitles();
  const [most, setMost] = useState(PAGE);
  // The reader has begun to search, to filter, or to read on.
  const [isUsed, setUsed] = useState(false);
  const needsAll = isUsed || search.size > 0;
  const { entries, total, complete, problem } = useListed(needsAll);
  const members = useMemo(() => entries.map(({ member }) => member), [entries]);
  const found = useMemo(() => find(entries, search), [entries, search.toString()]);
  const lost =
    useRecoveries()
      .value?.items.filter(isUnderWay)
      .map(({ id }) => id) ?? [];
  const change = (name: string, value: string) => {
    const next = new URLSearchParams(search);
    if (value) next.set(name, value);
    else next.delete(name);
    setMost(PAGE);
    setUsed(true);
    navigate(`/people${next.size > 0 ? `?${next}` : ''}`, { replace: true });
  };
  const count = needsAll ? found.length : total;
  const invite = mayInvite(reader, { status: 'applicant' }) && (
    <a class="button main" href="/people/invite">
      <Icon name="plus" />
      {t('Invite')}
    </a>
  );
  return (
    <>
      <Heading title={t('People')} actions={invite}>
        {complete ? (
          <Summary members={members} />
        ) : (
          total > 0 && t({ one: '{count} person', other: '{count} people' }, { count: total })
        )}
      </Heading>
      {problem && <Failure problem={problem} />}
      <Waiting reader={reader} />
      <GroupCards />
      <RefusedAddresses />
      <section class="stack tight" aria-label={t('Everyone')}>
        <div class="row spread">
          <Common entries={complete ? entries : null} search={search} />
          <input
            class="find-people"
            type="search"
            aria-label={t('Find somebody')}
            placeholder={t('Find somebody')}
            value={search.get('q') ?? ''}
            onFocus={() => setUsed(true)}
            onInput={(event) => change('q', event.currentTarget.value)}
          />
        </div>
        <p class={complete && search.size === 0 ? 'unseen' : 'small'} role="status">
          {complete || (!needsAll && total > 0)
            ? t('{shown} of {total} are listed.', {
                shown: Math.min(most, count),
                total: search.size > 0 ? count : total,
              })
            : !problem && t('Loading …')}
        </p>
        {complete && found.length === 0 && <Empty>{t('Nobody fits this search.')}</Empty>}
        <ul class="list people">
          {found.slice(0, most).map((member) => (
            <Row
              key={member.id}
              member={member}
              titles={labels(member).map(titleOf)}
              isOwn={member.id === reader.id}
              isLost={lost.includes(member.id)}
            />
          ))}
        </ul>
        {count > most && (
          <div>
            <button
              onClick={() => {
                setUsed(true);
                setMost(most + PAGE);
              }}
            >
              {t('Show {count} more', { count: Math.min(PAGE, count - most) })}
            </button>
          </div>
        )}
        <details open={search.has('label') || undefined} onToggle={() => setUsed(true)}>
          <summary>{t('Filter by status, kind or group')}</summary>
          <Filters members={members} search={search} change={change} />
        </details>
      </section>
    </>
  );
}
