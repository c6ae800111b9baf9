// The list of decisions: those in force, or all of them, the newest first. Readers can search for
// words.
import type { TargetedSubmitEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { navigate } from '../lib/router.ts';
import { isInForce, isUnenacted } from '../lib/tally.ts';
import { Time } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { Badge, Empty, Heading, Loaded } from '../parts/parts.tsx';

const PAGE = 25;

/** Returns true if a decision has all words in its title or ids. */
const matches = ({ id, tally }: Api.Decision, words: string[]) =>
  words.every((word) =>
    `${id} ${tally.title} ${tally.proposal ?? ''}`.toLowerCase().includes(word),
  );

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
  return (
    <li>
      <p>
        <a href={`/${pathOf('decisions', poll, question)}`}>{tally.title}</a>
      </p>
      <p class="small">{words?.reason}</p>
      <p class="row small">
        <Badge tone={outcomeTone(outcome)}>{words?.outcome}</Badge>
        {decision.straw ? (
          <Badge>Straw poll</Badge>
        ) : (
          outcome === 'passed' &&
          !isInForce(decision) && (
            <Badge>{isUnenacted(decision) ? 'Not enacted' : 'Superseded'}</Badge>
          )
        )}
        <span class="quiet">
          <Time at={time} />
        </span>
      </p>
    </li>
  );
}

function Page({ all, words, after }: { all: boolean; words: string[]; after?: string }) {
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
          {items.length === 0 && !after && (
            <Empty>
              {words.length > 0
                ? 'No decision has these words in its title.'
                : 'There is no decision yet.'}
            </Empty>
          )}
          <ul class="list">
            {items.map((decision) => (
              <Decision key={decision.id} decision={decision} />
            ))}
          </ul>
          {next &&
            (goesOn ? (
              <Page all={all} words={words} after={next} />
            ) : (
              <p>
                <button onClick={() => setGoesOn(true)}>Show more</button>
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
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  return (
    <>
      <Heading title="Decisions">
        {all ? 'Everything that was put to the vote.' : 'What was decided and holds today.'}
      </Heading>
      <div class="row filters">
        <nav class="row" aria-label="Which decisions">
          <a href={addressOf(false, text)} aria-current={all ? undefined : 'page'}>
            In force
          </a>
          <a href={addressOf(true, text)} aria-current={all ? 'page' : undefined}>
            All
          </a>
        </nav>
        <form class="row" role="search" onSubmit={submit}>
          <label class="hidden" for="decision-words">
            Words in the title
          </label>
          <input
            id="decision-words"
            class="short"
            name="q"
            type="search"
            key={text}
            defaultValue={text}
            placeholder="Words in the title"
          />
          <button>Search</button>
        </form>
      </div>
      <section class="card" aria-label={all ? 'All decisions' : 'Decisions in force'}>
        <Page key={`${all} ${text}`} all={all} words={words} />
      </section>
    </>
  );
}
