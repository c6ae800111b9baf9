// The list of members, with a search that is fast for thousands of members.
import { useMemo, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { ClusterEvent } from '../lib/live.ts';
import { useMembers } from '../lib/members.ts';
import { labelWords, STATUSES } from '../lib/people.ts';
import { navigate } from '../lib/router.ts';
import { Badge, Empty, Failure, Heading } from '../parts/parts.tsx';

const PAGE = 100;
const FILTERS = ['status', 'kind', 'label'] as const;

export const labels = (member: Api.Member) => [...member.roles, ...member.classes];

/** Shows the name and id of a member as a link. */
export const MemberLink = ({ member }: { member: Api.Member }) => (
  <>
    <a href={`/${pathOf('members', member.id)}`}>{member.name || member.id}</a>
    {member.name && member.name !== member.id && (
      <>
        {' '}
        <span class="quiet small id">{member.id}</span>
      </>
    )}
  </>
);

function find(members: Api.Member[], search: URLSearchParams) {
  const words = (search.get('q') ?? '').toLowerCase().split(/\s+/).filter(Boolean);
  const [status, kind, label] = FILTERS.map((name) => search.get(name));
  return members.filter((member) => {
    const text = `${member.id} ${member.name}`.toLowerCase();
    return (
      (!status || member.status === status) &&
      (!kind || member.kind === kind) &&
      (!label || labels(member).includes(label)) &&
      words.every((word) => text.includes(word))
    );
  });
}

const Filter = ({
  name,
  title,
  values,
  search,
  change,
}: {
  name: string;
  title: string;
  values: [string, number][];
  search: URLSearchParams;
  change: (name: string, value: string) => void;
}) => (
  <div class="field">
    <label for={`filter-${name}`}>{title}</label>
    <select
      id={`filter-${name}`}
      value={search.get(name) ?? ''}
      onChange={(event) => change(name, event.currentTarget.value)}
    >
      <option value="">all</option>
      {values.map(([value, count]) => (
        <option value={value} selected={search.get(name) === value}>
          {labelWords(value)} ({count})
        </option>
      ))}
    </select>
  </div>
);

/** Counts how often each value occurs among the members. The most frequent value comes first. */
function countValues(members: Api.Member[], valuesOf: (member: Api.Member) => string[]) {
  const counts = new Map<string, number>();
  for (const member of members)
    for (const value of valuesOf(member)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1] || a[0].localeCompare(b[0]));
}

const Row = ({ member }: { member: Api.Member }) => (
  <li class="row spread">
    <span>
      <MemberLink member={member} />
    </span>
    <span class="row tight">
      {labels(member).map((label) => (
        <Badge>{labelWords(label)}</Badge>
      ))}
      {member.weight !== '1' && <span class="small quiet">weight {member.weight}</span>}
      <span class="small quiet">{member.kind}</span>
      {member.status !== 'active' && (
        <Badge tone={STATUSES[member.status]?.tone}>{member.status}</Badge>
      )}
    </span>
  </li>
);

/**
 * Returns the first PAGE members and the number of all members. If `needsAll` is true, loads the
 * others too.
 */
function useListed(needsAll: boolean) {
  const concerns = (event: ClusterEvent) => event.type.startsWith('member.');
  const first = useAnswer('members', { limit: PAGE }, concerns);
  const isLarge = first.value?.more === true;
  const cluster = useAnswer(isLarge ? 'cluster' : null, {}, concerns);
  const { members, complete, problem } = useMembers(needsAll && isLarge);
  const all = useMemo(
    () => (members.size > 0 ? [...members.values()] : (first.value?.items ?? [])),
    [members, first.value],
  );
  const total =
    complete || !isLarge ? all.length : Number(cluster.value?.counts.members ?? all.length);
  return {
    all,
    total,
    complete: complete || first.value?.more === false,
    problem: first.problem ?? problem,
  };
}

export function Members({ search }: { search: URLSearchParams }) {
  const [most, setMost] = useState(PAGE);
  // The reader has begun to search, to filter, or to read on.
  const [isUsed, setUsed] = useState(false);
  const needsAll = isUsed || search.size > 0;
  const { all, total, complete, problem } = useListed(needsAll);
  const values = useMemo(
    () => ({
      status: countValues(all, (member) => [member.status]),
      kind: countValues(all, (member) => [member.kind]),
      label: countValues(all, labels),
    }),
    [all],
  );
  const found = useMemo(() => find(all, search), [all, search.toString()]);
  const change = (name: string, value: string) => {
    const next = new URLSearchParams(search);
    if (value) next.set(name, value);
    else next.delete(name);
    setMost(PAGE);
    setUsed(true);
    navigate(`/members${next.size > 0 ? `?${next}` : ''}`, { replace: true });
  };
  const count = needsAll ? found.length : total;
  return (
    <>
      <Heading
        title="Members"
        actions={
          <a class="button" href="/groups">
            Groups
          </a>
        }
      />
      {problem && <Failure problem={problem} />}
      <section class="card" aria-label="All members">
        <div class="filters">
          <div class="field">
            <label for="search">Search</label>
            <input
              id="search"
              type="search"
              value={search.get('q') ?? ''}
              placeholder="name or id"
              onFocus={() => setUsed(true)}
              onInput={(event) => change('q', event.currentTarget.value)}
            />
          </div>
        </div>
        <details open={FILTERS.some((name) => search.has(name))} onToggle={() => setUsed(true)}>
          <summary>Filter by status, kind or group</summary>
          <div class="filters">
            <Filter
              name="status"
              title="Status"
              values={values.status}
              search={search}
              change={change}
            />
            <Filter name="kind" title="Kind" values={values.kind} search={search} change={change} />
            <Filter
              name="label"
              title="Group"
              values={values.label}
              search={search}
              change={change}
            />
          </div>
        </details>
        <p class="quiet small" role="status">
          {complete || all.length > 0
            ? `${count} of ${total} members${complete || !needsAll ? '' : ', more are loading …'}`
            : 'Loading …'}
        </p>
        {complete && found.length === 0 && <Empty>Nobody fits this search.</Empty>}
        <ul class="list">
          {found.slice(0, most).map((member) => (
            <Row key={member.id} member={member} />
          ))}
        </ul>
        {count > most && (
          <p>
            <button
              onClick={() => {
                setUsed(true);
                setMost(most + PAGE);
              }}
            >
              Show {Math.min(PAGE, count - most)} more
            </button>
          </p>
        )}
      </section>
    </>
  );
}
