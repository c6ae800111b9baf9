// The list of decisions: those in force, or all of them, the newest first. Readers can search for
// words.
import type * as Api from 'conclave-client/answers.ts';
import type { TargetedSubmitEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { hasWords } from '../lib/folded.ts';
import { t } from '../lib/language.tsx';
import { listFields } from '../lib/pages.ts';
import { navigate } from '../lib/router.ts';
import { isInForce, isSubsidiary, isUnenacted } from '../lib/tally.ts';
import { longDate } from '../lib/time.tsx';
import { tallyTone } from '../lib/tone.ts';
import { Glyph } from '../parts/icon.tsx';
import { Imported, NOTED, Notes, TallyNotes } from '../parts/notes.tsx';
import { outcomeOf } from '../parts/outcome.tsx';
import { Badge, Empty, Heading, Item, Loaded, Section, Tabs } from '../parts/parts.tsx';
import { Quoting } from '../parts/quoting.tsx';

const PAGE = 25;

/** Returns true if a decision has all words in its title or ids. */
const matches = ({ id, tally }: Api.Decision, words: string[]) =>
  hasWords(`${id} ${tally.title} ${tally.proposal ?? ''}`, words);

/** Returns the decisions of the polls that opened last, or before the poll `after`. */
async function loadLatest(after?: string) {
  const {
    items: polls,
    next,
    more,
  } = await get('polls', { state: 'closed', newest: true, after, limit: PAGE });
  return {
    items: (await decisionsOf(polls)).flat(),
    next: more ? (next ?? polls.at(-1)?.id) : undefined,
  };
}

/** Returns the next page of decisions that have these words. */
async function load({ all, words, after }: { all: boolean; words: string[]; after?: string }) {
  if (all && words.length === 0) return loadLatest(after);
  const items: Api.Decision[] = [];
  for (let cursor = after; ;) {
    const page = await get('decisions', {
      in_force: all ? undefined : true,
      after: cursor,
      limit: words.length > 0 ? 300 : PAGE,
    });
    const found = page.items.filter((decision) => matches(decision, words));
    items.push(...found);
    cursor = page.next ?? page.items.at(-1)?.id;
    if (!page.more || items.length >= PAGE) return { items, next: page.more ? cursor : undefined };
  }
}

function Decision({ decision }: { decision: Api.Decision }) {
  const { poll, question, outcome, tally, time, words } = decision;
  const hasPassed = outcome === 'passed' && tally.unenacted?.waits !== false;
  const date = longDate(Number(time));
  const end = decision.straw ? (
    <Badge>{t('Straw poll')}</Badge>
  ) : hasPassed && !isInForce(decision) && !isSubsidiary(tally) ? (
    <Badge>{isUnenacted(decision) ? t('Not enacted') : t('Replaced')}</Badge>
  ) : (
    !hasPassed && <Badge tone={tallyTone(tally)}>{words?.outcome}</Badge>
  );
  return (
    <Item
      lead={<Glyph name={hasPassed ? 'check' : 'cross'} tone={hasPassed ? 'good' : ''} />}
      href={`/${pathOf('decisions', poll, question)}`}
      title={tally.title}
      end={end}
    >
      <TallyNotes tally={tally} />
      <Imported of={decision} />
      {hasPassed && !decision.straw ? outcomeOf(decision) : <Quoting text={words?.reason} />} ·{' '}
      {date}
    </Item>
  );
}

/** Returns the proposals that are in force without a vote, and match all search words. */
function useUnvoted(words: string[]) {
  const { value } = useLoaded(
    'unvoted proposals',
    () => listFields('proposals', { unvoted: true }, ['id', 'title', 'standing', ...NOTED]),
    (event) => event.type === 'proposal.enacted',
  );
  return (value ?? [])
    .filter(({ id, title }) => hasWords(`${id} ${title}`, words))
    .toSorted((one, other) => Number(other.standing?.enacted) - Number(one.standing?.enacted));
}

const Unvoted = ({ proposals }: { proposals: ReturnType<typeof useUnvoted> }) => (
  <Section title={t('In force without a vote')}>
    <ul class="list tagged">
      {proposals.map(({ id, title, standing, ...noted }) => (
        <Item
          key={id}
          lead={<Glyph name="check" tone="good" />}
          href={`/${pathOf('proposals', id)}`}
          title={title}
        >
          <Notes of={noted} />
          {t('Adopted without a vote on {date}.', { date: longDate(Number(standing?.enacted)) })}
        </Item>
      ))}
    </ul>
  </Section>
);

type PageProps = { all: boolean; words: string[]; after?: string; hasOthers?: boolean };

function Page({ all, words, after, hasOthers }: PageProps) {
  const page = useLoaded(
    `decisions ${all} ${words.join(' ')} ${after}`,
    () => load({ all, words, after }),
    (event) => !after && (event.type === 'poll.closed' || event.type === 'proposal.enacted'),
  );
  const [goesOn, setGoesOn] = useState(false);
  return (
    <Loaded from={page}>
      {({ items, next }) => (
        <>
          {items.length === 0 && !after && !hasOthers && (
            <Empty>
              {words.length > 0
                ? t('No decision has these words in its title.')
                : all
                  ? t('There is no decision yet.')
                  : t('No decision is in force. Votes that did not pass are under “All”.')}
            </Empty>
          )}
          <ul class="list tagged">
            {items.map((decision) => (
              <Decision key={decision.id} decision={decision} />
            ))}
          </ul>
          {next &&
            (goesOn ? (
              <Page all={all} words={words} after={next} />
            ) : (
              <p>
                <button onClick={() => setGoesOn(true)}>{t('Show more')}</button>
              </p>
            ))}
        </>
      )}
    </Loaded>
  );
}

export function Decisions({ search }: { search: URLSearchParams }) {
  const all = search.has('all');
  const text = search.get('q') ?? '';
  const addressOf = (everything: boolean, words: string) => {
    const query = new URLSearchParams({
      ...(everything && { all: '1' }),
      ...(words && { q: words }),
    }).toString();
    return `/decisions${query && `?${query}`}`;
  };
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    navigate(addressOf(all, String(new FormData(event.currentTarget).get('q')).trim()));
  };
  const words = text.split(/\s+/).filter(Boolean);
  const unvoted = useUnvoted(words);
  return (
    <>
      <Heading title={t('Decisions')}>
        {all
          ? t('Everything that was put to the vote.')
          : t('What we decided, and what holds today.')}
      </Heading>
      <div class="row spread">
        <Tabs
          label={t('Which decisions')}
          items={[
            { href: addressOf(false, text), text: t('In force'), current: !all },
            { href: addressOf(true, text), text: t('All##proposals or decisions'), current: all },
          ]}
        />
        <form class="narrowing" role="search" aria-label={t('Decisions')} onSubmit={submit}>
          <label class="hidden" for="decision-words">
            {t('Words in the title')}
          </label>
          <input
            id="decision-words"
            name="q"
            type="search"
            key={text}
            defaultValue={text}
            placeholder={t('Words in the title')}
          />
          <button>{t('Search')}</button>
        </form>
      </div>
      <div>
        <Page key={`${all} ${text}`} all={all} words={words} hasOthers={unvoted.length > 0} />
      </div>
      {unvoted.length > 0 && <Unvoted proposals={unvoted} />}
    </>
  );
}
