// The list of proposals, grouped by the phase that they have reached.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf, type Params } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { readList, usePages } from '../lib/pages.ts';
import { navigate } from '../lib/router.ts';
import { saveTable } from '../lib/save.ts';
import { nameWords, phaseOf, PHASES, stageOf } from '../lib/steps.ts';
import { Time, TimeIn } from '../lib/time.tsx';
import { Action, Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';

/** The selections that the page offers, with the parameters of their queries. */
const SHOWN: [string, string, Params][] = [
  ['', 'Underway', { underway: true }],
  ['accepted', 'Accepted', { stage: 'accepted', recent: true }],
  ['rejected', 'Rejected', { stage: 'rejected', recent: true }],
  ['withdrawn', 'Withdrawn', { stage: 'withdrawn', recent: true }],
  ['all', 'All', { recent: true }],
];
const SEARCH_MS = 250;
const EXPORT_MOST = 100_000;

const addressOf = (show: string, search: string) => {
  const query = new URLSearchParams(
    [
      ['show', show],
      ['search', search],
    ].filter(([, value]) => value !== ''),
  ).toString();
  return query ? `/proposals?${query}` : '/proposals';
};

/** Shows the search field. The list changes while the reader types. */
function Search({ show, search }: { show: string; search: string }) {
  const [text, setText] = useState(search);
  useEffect(() => {
    if (text.trim() === search) return undefined;
    const timer = setTimeout(
      () => navigate(addressOf(show, text.trim()), { replace: true }),
      SEARCH_MS,
    );
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <div class="field search">
      <label for="search">Search</label>
      <input
        id="search"
        type="search"
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
        placeholder="Title, id, author or category"
        maxlength={200}
      />
    </div>
  );
}

const Row = ({ proposal, mine }: { proposal: Api.Proposal; mine: boolean }) => (
  <li class="stack tight">
    <p class="row spread">
      <span>
        <a href={`/${pathOf('proposals', proposal.id)}`}>{proposal.title}</a>{' '}
        <span class="quiet small id">{proposal.id}</span>
      </span>
      {mine ? (
        <Badge tone="warn">waits for you</Badge>
      ) : (
        phaseOf(proposal) === 'ended' && (
          <Badge tone={stageOf(proposal).tone}>{stageOf(proposal).name}</Badge>
        )
      )}
    </p>
    <p class="quiet small">
      {proposal.words?.waits_for && (
        <>
          <b>{nameWords(proposal.step?.name ?? 'poll')}</b>: {proposal.words?.waits_for}{' '}
        </>
      )}
      {proposal.step?.state === 'active' && proposal.step.due !== '0' && (
        <>
          <TimeIn
            id={proposal.step.late ? 'time.was_due' : 'time.ends'}
            at={proposal.step.due}
            isFirst
          />
          .{' '}
        </>
      )}
      By {proposal.author}, <Time at={proposal.time} />.
    </p>
  </li>
);

/** Returns the ids of the proposals and polls that wait for the member. */
function useMine(member: string | undefined) {
  const todo = useAnswer(member ? 'todo' : null, { member, limit: 1000 }, (event) =>
    /^(proposal|poll|ballot|comment|task)\./.test(event.type),
  );
  const items = todo.value?.items ?? [];
  return new Set(items.flatMap(({ id, on }) => [id, on.replace(/^proposal\//, '')]));
}

export function Proposals({ search }: { search: URLSearchParams }) {
  const who = useIdentity();
  const show = search.get('show') ?? '';
  const text = search.get('search') ?? '';
  const [, , params] = SHOWN.find(([name]) => name === show) ?? SHOWN[0];
  const query = { ...params, search: text || undefined };
  const mine = useMine(who?.member);
  const { loaded, showMore } = usePages('proposals', query, 'id', (event) =>
    event.type.startsWith('proposal.'),
  );
  const save = async () => {
    const { items } = await readList('proposals', query, 'id', EXPORT_MOST);
    await saveTable(
      'proposals.csv',
      [
        'id',
        'title',
        'author',
        'category',
        'stage',
        'track',
        'step',
        'waits for',
        'submitted',
        'revision',
      ],
      items.map((each) => [
        each.id,
        each.title,
        each.author,
        each.category,
        each.stage,
        each.track,
        each.step?.name ?? '',
        each.words?.waits_for,
        new Date(Number(each.time)).toISOString(),
        Number(each.revision),
      ]),
    );
  };
  return (
    <>
      <Heading
        title="Proposals"
        actions={
          <a class="button main" href="/submit">
            Propose something
          </a>
        }
      >
        Ideas on their way to a decision, and what each of them waits for.
      </Heading>
      <div class="row filters">
        <nav class="row" aria-label="Which proposals">
          {SHOWN.map(([name, title]) => (
            <a href={addressOf(name, text)} aria-current={name === show ? 'page' : undefined}>
              {title}
            </a>
          ))}
        </nav>
        <Search show={show} search={text} />
      </div>
      <Loaded from={loaded}>
        {({ items, more }) => (
          <>
            {items.length === 0 && (
              <Section title="Nothing found">
                <Empty>
                  {text
                    ? `There is no such proposal with "${text}".`
                    : 'There is no such proposal.'}
                </Empty>
              </Section>
            )}
            {PHASES.map(([phase, title]) => ({
              title,
              found: items.filter((each) => phaseOf(each) === phase),
            }))
              .filter(({ found }) => found.length > 0)
              .map(({ title, found }) => (
                <Section key={title} title={title}>
                  <ul class="list">
                    {found.map((each) => (
                      <Row
                        key={each.id}
                        proposal={each}
                        mine={
                          phaseOf(each) !== 'ended' &&
                          (mine.has(each.id) || mine.has(each.poll ?? each.id))
                        }
                      />
                    ))}
                  </ul>
                </Section>
              ))}
            <div class="row">
              {more && <button onClick={showMore}>Show more</button>}
              {items.length > 0 && <Action run={save}>Save as a table (CSV)</Action>}
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
