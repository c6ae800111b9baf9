// Who belongs: groups, and the list of members. A small group is loaded whole. In a large one,
// the cluster searches.
import type * as Api from 'conclave-client/answers.ts';
import { useMemo, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { useGroups, useGroupTitles } from '../lib/groups.ts';
import { locale, t, tx } from '../lib/language.tsx';
import {
  byName,
  changesMembers,
  countOf,
  searchWords,
  useCount,
  useTotals,
} from '../lib/members.ts';
import { bearersOf, distinctionOf } from '../lib/names.ts';
import { usePages } from '../lib/pages.ts';
import {
  canJoin,
  foldedName,
  kindWords,
  NAME_MAX,
  standingWords,
  statusWords,
} from '../lib/people.ts';
import { useConstitution, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { useSettled } from '../lib/settled.ts';
import { dateOf, dayAndMonth } from '../lib/time.tsx';
import { hasExpired, mayInvite } from '../parts/expired_links.tsx';
import { Icon } from '../parts/icon.tsx';
import { Choice } from '../parts/input.tsx';
import { RefusedAddresses } from '../parts/member_address.tsx';
import { Badge, Empty, Failure, Heading, Tabs } from '../parts/parts.tsx';
import { Distinction, Face, Name } from '../parts/person.tsx';
import { isUnderWay, useRecoveries } from '../parts/recoveries.tsx';
import { GroupCards } from './groups.tsx';
import { Waiting } from './people_waiting.tsx';

/** A group of this size is loaded whole. */
const WHOLE_MAX = 500;
const PAGE = 100;

const labels = (member: Api.Member) => [...member.roles, ...member.classes];
const isInvited = ({ joined, status }: Pick<Api.Member, 'joined' | 'status'>) =>
  joined === false && canJoin(status);

/** What each parameter of the address is compared with. */
const FILTERS: Record<string, (member: Api.Member) => string[]> = {
  status: ({ status }) => [status],
  kind: ({ kind }) => [kind],
  label: labels,
  invited: (member) => (isInvited(member) ? ['1'] : []),
};

function find(members: Api.Member[], search: URLSearchParams) {
  const typed = foldedName(search.get('q') ?? '');
  const words = typed.split(' ');
  const filters = Object.entries(FILTERS).filter(([name]) => search.get(name));
  return members
    .filter(
      ({ id, name }) =>
        words.every((word) => foldedName(name || id).includes(word)) || id.toLowerCase() === typed,
    )
    .filter((member) =>
      filters.every(([name, valuesOf]) => valuesOf(member).includes(search.get(name) ?? '')),
    );
}

function Row({
  member,
  distinction,
  titles,
  isOwn,
  isLost,
}: {
  member: Api.Member;
  distinction: string;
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
          <Distinction text={distinction} />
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

/** Returns the parameters of the API for those of the address. */
function useSelection(search: URLSearchParams) {
  const valueOf = (name: string) => search.get(name) || undefined;
  return {
    named: useSettled(searchWords(search.get('q') ?? '')) || undefined,
    status: valueOf('status'),
    kind: valueOf('kind'),
    group: valueOf('label'),
    invited: search.get('invited') === '1' || undefined,
  };
}

/**
 * Returns the members to show, and the number of all who fit the search. They are sorted by name,
 * unless they are many in a large group. `shown` is undefined until they are loaded.
 */
function useListed(search: URLSearchParams) {
  const cluster = useAnswer('cluster', {}, changesMembers);
  const isLarge = Number(cluster.value?.counts.members) > WHOLE_MAX;
  const selection = useSelection(search);
  const { loaded, showMore } = usePages(
    'members',
    cluster.value ? { ...(isLarge && selection), by_admission: true } : null,
    'id',
    changesMembers,
    isLarge ? PAGE : WHOLE_MAX,
  );
  const { items, more = false } = loaded.value ?? {};
  const isByName = !isLarge || (!more && Number(items?.length) <= PAGE);
  const ordered = useMemo(() => items && (isByName ? byName(items) : items), [items, isByName]);
  const bearers = useMemo(() => bearersOf(items ?? []), [items]);
  const found = isLarge ? ordered : ordered && find(ordered, search);
  const counted = useCount(isLarge && more ? selection : null);
  const [wanted, setWanted] = useState({ of: '', most: PAGE });
  const most = wanted.of === search.toString() ? wanted.most : PAGE;
  return {
    shown: isLarge ? found : found?.slice(0, most),
    total: more ? counted : found?.length,
    isByName,
    bearers,
    problem: cluster.problem ?? loaded.problem,
    showMore: isLarge ? showMore : () => setWanted({ of: search.toString(), most: most + PAGE }),
  };
}

function Summary({ totals }: { totals: Api.MemberTotal[] }) {
  const ofActive = totals.filter(({ status }) => status === 'active');
  const active = countOf(ofActive);
  const joined = countOf(ofActive.filter(({ invitation }) => invitation === 'none'));
  return (
    <>
      {t({ one: '{count} member.', other: '{count} members.' }, { count: active })}{' '}
      {joined < active &&
        t({ one: '{count} has joined.', other: '{count} have joined.' }, { count: joined })}
    </>
  );
}

/** Shows the common filters. Each has its count once the totals are loaded. */
function Common({ totals, search }: { totals?: Api.MemberTotal[]; search: URLSearchParams }) {
  const present = new URLSearchParams([...search].filter(([name]) => name in FILTERS)).toString();
  const tabs: [string, string, ((total: Api.MemberTotal) => boolean)?][] = [
    ['', t('Everyone')],
    [
      'invited=1',
      t('Invited'),
      ({ status, invitation }) => isInvited({ status, joined: invitation === 'none' }),
    ],
    ['status=applicant', t('Applying'), ({ status }) => status === 'applicant'],
    ['kind=model', t('AI agents'), ({ kind }) => kind === 'model'],
  ];
  const items = tabs.flatMap(([query, title, counts]) => {
    const count = counts && totals ? countOf(totals.filter(counts)) : null;
    const text = count === null ? title : `${title} ${count.toLocaleString(locale)}`;
    const current = query === present;
    return count === 0 && !current
      ? []
      : [{ href: query ? `/people?${query}` : '/people', text, current }];
  });
  return <Tabs label={t('Who is listed')} items={items} />;
}

function Filters({
  totals,
  search,
  change,
}: {
  totals: Api.MemberTotal[];
  search: URLSearchParams;
  change: (name: string, value: string) => void;
}) {
  const titleOf = useGroupTitles();
  const groups = useGroups().map(({ id }) => id);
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
        totals.map(({ status }) => status),
        statusWords,
      )}
      {filter(
        'kind',
        t('Kind'),
        totals.map(({ kind }) => kind),
        kindWords,
      )}
      {filter('label', t('Group'), groups, titleOf)}
    </div>
  );
}

export function People({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const titleOf = useGroupTitles();
  const groups = useGroups().map(({ id }) => id);
  // A constitution leaves labels such as `chair` in place, but they mean nothing under it.
  const isBound = Boolean(useConstitution().value?.constitution);
  const isInForce = (label: string) => !isBound || groups.includes(label);
  const totals = useTotals({});
  const { shown, total, isByName, bearers, problem, showMore } = useListed(search);
  const lost =
    useRecoveries()
      .value?.items.filter(isUnderWay)
      .map(({ id }) => id) ?? [];
  const change = (name: string, value: string) => {
    const next = new URLSearchParams(search);
    if (value) next.set(name, value);
    else next.delete(name);
    navigate(`/people${next.size > 0 ? `?${next}` : ''}`, { replace: true });
  };
  const left = shown && total ? total - shown.length : 0;
  const invite = mayInvite(reader, { status: 'applicant' }) && (
    <a class="button main" href="/people/invite">
      <Icon name="plus" />
      {t('Invite')}
    </a>
  );
  return (
    <>
      <Heading title={t('People')} actions={invite}>
        {totals && <Summary totals={totals} />}
      </Heading>
      {problem && <Failure problem={problem} />}
      <Waiting reader={reader} />
      <GroupCards />
      <RefusedAddresses />
      <section class="stack tight" aria-label={t('Everyone')}>
        <div class="row spread">
          <Common totals={totals} search={search} />
          <input
            class="find-people"
            type="search"
            aria-label={t('Find somebody')}
            placeholder={t('Find somebody')}
            value={search.get('q') ?? ''}
            maxlength={NAME_MAX}
            onInput={(event) => change('q', event.currentTarget.value)}
          />
        </div>
        <p class={isByName && shown && search.size === 0 ? 'unseen' : 'small'} role="status">
          {shown && total !== undefined
            ? t('{shown} of {total} are listed.', { shown: shown.length, total })
            : !problem && t('Loading …')}{' '}
          {shown && !isByName && t('Those who came first are at the top.')}
        </p>
        {shown?.length === 0 && <Empty>{t('Nobody fits this search.')}</Empty>}
        <ul class="list people">
          {shown?.map((member) => (
            <Row
              key={member.id}
              member={member}
              distinction={distinctionOf(member, bearers)}
              titles={labels(member).filter(isInForce).map(titleOf)}
              isOwn={member.id === reader.id}
              isLost={lost.includes(member.id)}
            />
          ))}
        </ul>
        {left > 0 && (
          <div>
            <button onClick={showMore}>
              {t('Show {count} more', { count: Math.min(PAGE, left) })}
            </button>
          </div>
        )}
        <details open={search.has('label') || undefined}>
          <summary>{t('Filter by status, kind or group')}</summary>
          <Filters totals={totals ?? []} search={search} change={change} />
        </details>
      </section>
    </>
  );
}
