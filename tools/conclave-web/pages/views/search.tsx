// One search for proposals, votes, decisions, meetings, people and comments.
import type * as Api from 'conclave-client/answers.ts';
import type { TargetedSubmitEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { splitMentions, withNames } from '../lib/mention.ts';
import { useNames } from '../lib/names.ts';
import { foldedName } from '../lib/people.ts';
import { navigate } from '../lib/router.ts';
import { pageOf } from '../lib/todo.ts';
import { Glyph, Icon, type IconName } from '../parts/icon.tsx';
import { Empty, Heading, Item, Loaded, Section } from '../parts/parts.tsx';
import { PastMeetings } from '../parts/past_meetings.tsx';
import { Face, Name } from '../parts/person.tsx';

const PAGE = 25;
const WORDS_MAX = 8;
/** A node reads only a part of a large cluster for each request. After this many, we ask first. */
const REQUESTS_MAX = 20;

const kinds = (): Record<Api.Found['kind'], [IconName, string]> => ({
  proposal: ['pencil', t('Proposal')],
  poll: ['vote', t('Vote##a noun')],
  decision: ['decided', t('Decision')],
  meeting: ['calendar', t('Meeting')],
  member: ['people', t('Member')],
  comment: ['comment', t('Comment##a noun')],
});

async function find(words: string[], from?: string) {
  const items: Api.Found[] = [];
  let [after, archived] = [from, false];
  for (let requests = 0; requests < REQUESTS_MAX && items.length < PAGE; requests++) {
    const page = await get('search', { q: words.join(' '), after, limit: PAGE });
    items.push(...page.items);
    archived ||= page.archived;
    after = page.more ? page.next : undefined;
    if (after === undefined) break;
  }
  return { items, archived, next: after };
}

/** Shows a text with the words marked. A match that differs in its accents stays unmarked. */
function Marked({ text, words }: { text: string; words: string[] }) {
  const escaped = words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const parts = text.split(new RegExp(`(${escaped.join('|')})`, 'iu'));
  return <bdi>{parts.map((part, at) => (at % 2 === 0 ? part : <mark>{part}</mark>))}</bdi>;
}

/** Removes the marks of Markdown's headings, bold text and code, but none within a sum. */
const plain = (excerpt: string) =>
  excerpt.replace(/(?<=^|\s)#+ |(?<![\w)])(?:\*\*|`)|(?:\*\*|`)(?![\w(+-])/g, '');

/** Shows an excerpt with names for its mentions. Its end may have been cut in the middle of one. */
function Excerpt({ text, words }: { text: string; words: string[] }) {
  const whole = plain(text).replace(/(?<=\s)@\S*…$/, '…');
  const ids = splitMentions(whole).filter((_, at) => at % 2 === 1);
  const nameOf = useNames(ids);
  return (
    <Marked text={withNames(whole, new Map(ids.map((id) => [id, nameOf(id)])))} words={words} />
  );
}

function Found({ found, words }: { found: Api.Found; words: string[] }) {
  const { kind, id, title, excerpt, on = '' } = found;
  const [icon, name] = kinds()[kind];
  const isMember = kind === 'member';
  return (
    <Item
      lead={isMember ? <Face id={id} /> : <Glyph name={icon} />}
      href={kind === 'comment' ? `${pageOf(on)}#comment-${id}` : pageOf(`${kind}/${id}`)}
      title={isMember ? <Name id={id} /> : <Marked text={title} words={words} />}
    >
      {name}
      {excerpt && !isMember && (
        <>
          {' · '}
          <Excerpt text={excerpt} words={words} />
        </>
      )}
    </Item>
  );
}

/** Returns whether a word asks for minutes, which have no such word in their own texts. */
function meansMinutes(word: string) {
  const translated = t('minutes##all words, between spaces, by which people search for them');
  return ['minutes', ...foldedName(translated).split(' ')].includes(foldedName(word));
}

function Results({ words, after }: { words: string[]; after?: string }) {
  const results = useLoaded(`search ${after} ${words.join(' ')}`, () => find(words, after));
  const [goesOn, setGoesOn] = useState(false);
  const typed = words.join(' ');
  return (
    <Loaded from={results}>
      {({ items, archived, next }) => (
        <>
          {items.length === 0 && !goesOn && !words.some(meansMinutes) && (
            <Empty>
              {next
                ? t('Nothing was found so far, but there are more texts.')
                : after
                  ? t('Nothing more was found.')
                  : tx('Nothing was found for “{words}”. Try fewer or shorter words.', {
                      words: typed,
                    })}
            </Empty>
          )}
          <ul class="list bare">
            {items.map((found) => (
              <Found key={`${found.kind} ${found.id}`} found={found} words={words} />
            ))}
          </ul>
          {archived && <p class="small">{t('Texts in the archive were not searched.')}</p>}
          {next &&
            (goesOn ? (
              <Results words={words} after={next} />
            ) : (
              <div>
                <button onClick={() => setGoesOn(true)}>{t('Search further')}</button>
              </div>
            ))}
        </>
      )}
    </Loaded>
  );
}

export function Search({ search }: { search: URLSearchParams }) {
  const text = search.get('q') ?? '';
  const words = text.split(/\s+/).filter(Boolean).slice(0, WORDS_MAX);
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const q = String(new FormData(event.currentTarget).get('q')).trim();
    navigate(`/search?${new URLSearchParams({ q })}`);
  };
  return (
    <>
      <Heading title={t('Search')} />
      <form class="finder narrow" role="search" onSubmit={submit}>
        <input
          class="grow"
          name="q"
          type="search"
          dir="auto"
          maxLength={200}
          aria-label={t('Words to find')}
          data-first-focus
          key={text}
          defaultValue={text}
        />
        <button class="main">
          <Icon name="search" />
          {t('Find')}
        </button>
      </form>
      <section class="stack tight narrow" aria-label={t('Results')} aria-live="polite">
        {words.some(meansMinutes) && (
          <Section title={t('Past meetings and their minutes')}>
            <PastMeetings key={text} words={words.filter((word) => !meansMinutes(word))} />
          </Section>
        )}
        {words.length > 0 ? (
          <Results key={text} words={words} />
        ) : (
          <p class="soft">
            {t('Find people, and words in proposals, votes, decisions, meetings and comments.')}
          </p>
        )}
      </section>
    </>
  );
}
