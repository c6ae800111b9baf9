// The open votes, and the proposals grouped by the phase that they have reached.
import type * as Api from 'conclave-client/answers.ts';
import type { Params } from 'conclave-client/gateway.ts';
import { useEffect, useState } from 'preact/hooks';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { readList, useFields, usePages } from '../lib/pages.ts';
import { useMayPropose, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { saveTable } from '../lib/save.ts';
import { awaitsPoll, nameWords, phaseOf, phases, stageOf } from '../lib/steps.ts';
import { Time } from '../lib/time.tsx';
import { Glyph } from '../parts/icon.tsx';
import { Imported, Notes } from '../parts/notes.tsx';
import { Action, Badge, Empty, Heading, Item, Loaded, Section, Tabs } from '../parts/parts.tsx';
import { Face, Name } from '../parts/person.tsx';
import { StartVote } from '../parts/proposal_status.tsx';
import { OpenPolls } from './polls.tsx';

/** Returns the selections that the page offers, with the parameters of their queries. */
const selections = (): [string, string, Params][] => [
  ['', t('Under way'), { underway: true }],
  ['accepted', t('Adopted'), { stage: 'accepted', recent: true }],
  ['rejected', t('Rejected'), { stage: 'rejected', recent: true }],
  ['withdrawn', t('Withdrawn'), { stage: 'withdrawn', recent: true }],
  ['all', t('All##proposals or decisions'), { recent: true }],
];
const SEARCH_MS = 250;
const EXPORT_MAX = 100_000;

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
    <div class="narrowing">
      <label class="hidden" for="search">
        {t('Words in the title')}
      </label>
      <input
        id="search"
        type="search"
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
        placeholder={t('Words in the title')}
        maxlength={200}
      />
    </div>
  );
}

function Row({
  proposal,
  isMine,
  isChair,
}: {
  proposal: Api.Proposal;
  isMine: boolean;
  isChair?: boolean;
}) {
  const { id, title, author, time, step } = proposal;
  const { tone, name } = stageOf(proposal);
  const end =
    phaseOf(proposal) === 'ended' ? (
      <Badge tone={tone}>{name}</Badge>
    ) : isChair && awaitsPoll(proposal) ? (
      <StartVote id={id} />
    ) : isMine ? (
      <Badge tone="warn">{t('Needs you')}</Badge>
    ) : step?.stuck ? (
      <Badge tone="warn">{t('Held up')}</Badge>
    ) : (
      step?.late && <Badge tone="warn">{t('Late')}</Badge>
    );
  return (
    <Item
      lead={author ? <Face id={author} /> : <Glyph name="vote" />}
      href={`/${pathOf('proposals', id)}`}
      title={title}
      end={end}
    >
      {!proposal.attachment && <Notes of={proposal} />}
      <Imported of={proposal} />
      {author ? (
        tx('{name}, {time}', { name: <Name id={author} />, time: <Time at={time} /> })
      ) : (
        <Time at={time} />
      )}
      {step?.state === 'active' && step.due !== '0' && phaseOf(proposal) !== 'poll' && (
        <>
          {' · '}
          {step.late
            ? tx('{step} was due {time}', {
                step: nameWords(step.name),
                time: <Time at={step.due} />,
              })
            : tx('{step} ends {time}', {
                step: nameWords(step.name),
                time: <Time at={step.due} />,
              })}
        </>
      )}
    </Item>
  );
}

/** Returns the ids of the proposals and polls that wait for the member. */
function useMine(member: string) {
  const todo = useFields(member ? 'todo' : null, { member, limit: 1000 }, ['id', 'on'], (event) =>
    /^(proposal|poll|ballot|comment|task)\./.test(event.type),
  );
  const items = todo.value?.items ?? [];
  return new Set(items.flatMap(({ id, on }) => [id, on.replace(/^proposal\//, '')]));
}

export function Proposals({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const show = search.get('show') ?? '';
  const text = search.get('search') ?? '';
  const [, , params] = selections().find(([name]) => name === show) ?? selections()[0];
  const query = { ...params, search: text || undefined };
  const mine = useMine(reader.id);
  const { loaded, showMore } = usePages('proposals', query, 'id', (event) =>
    event.type.startsWith('proposal.'),
  );
  const save = async () => {
    const { items } = await readList('proposals', query, 'id', EXPORT_MAX);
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
        each.amended ? `${each.title} (${t('As amended')})` : each.title,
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
  const isPlain = show === '' && text === '';
  const groupsOf = (items: Api.Proposal[]) =>
    phases()
      .map(([phase, title]) => ({ title, found: items.filter((each) => phaseOf(each) === phase) }))
      .filter(({ found }) => found.length > 0);
  // The list of open votes has those that are under vote.
  const isListed = ({ stage, step }: Api.Proposal) =>
    !isPlain ||
    stage !== 'voting' ||
    (step !== null && (step.kind !== 'vote' || step.waits === true || step.stuck !== null));
  const mayPropose = useMayPropose(reader);
  return (
    <>
      <Heading
        title={t('Proposals')}
        actions={
          (!reader.id || (reader.active && mayPropose)) && (
            <a class="button main" href="/submit">
              {t('Make a proposal')}
            </a>
          )
        }
      />
      <div class="row spread">
        <Tabs
          label={t('Which proposals')}
          items={selections().map(([name, title]) => ({
            href: addressOf(name, text),
            text: title,
            current: name === show,
          }))}
        />
        <Search show={show} search={text} />
      </div>
      {isPlain && <OpenPolls isQuiet />}
      <Loaded from={loaded}>
        {({ items, more }) => (
          <>
            {items.length === 0 && (
              <Empty>
                {isPlain ? t('No proposal is under way.') : t('There is no such proposal.')}
              </Empty>
            )}
            {groupsOf(items.filter(isListed)).map(({ title, found }) => (
              <Section key={title} title={title}>
                <ul class="list tagged">
                  {found.map((each) => (
                    <Row
                      key={each.id}
                      proposal={each}
                      isMine={mine.has(each.id) || mine.has(each.poll ?? each.id)}
                      isChair={reader.chair}
                    />
                  ))}
                </ul>
              </Section>
            ))}
            <div class="row">
              {more && <button onClick={showMore}>{t('Show more')}</button>}
              <a class="button" href="/polls">
                {t('All votes')}
              </a>
              {items.length > 0 && <Action run={save}>{t('Save as a table (CSV)')}</Action>}
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
