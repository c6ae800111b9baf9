// What happened at a meeting: the results of its votes, who took part, and its minutes.
//
// Without a constitution the cluster has no list of attendance. But every ballot and note is signed
// and has a time, so those who cast or wrote one during the meeting are known to have taken part.
import type * as Api from 'conclave-client/answers.ts';
import { useRef, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { useKept } from '../lib/kept.ts';
import { locale, t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { useNames } from '../lib/names.ts';
import { readList } from '../lib/pages.ts';
import { pasteTable } from '../lib/paste.ts';
import { isOpening } from '../lib/phase.ts';
import { may, useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { notedTitle } from '../lib/tally.ts';
import { fullTime } from '../lib/time.tsx';
import { Icon } from '../parts/icon.tsx';
import { Input } from '../parts/input.tsx';
import { DecisionItem } from '../parts/outcome.tsx';
import { Action, Badge, Empty, Loaded, More, Section } from '../parts/parts.tsx';
import { Person } from '../parts/person.tsx';
import { isSubject, Subject, titleOf } from '../parts/subject.tsx';

const PEOPLE_STEP = 50;
/** Minutes name this many people, because they must fit into a comment. */
const NAMED_MAX = 200;

/** A topic of the agenda, with the vote that belongs to it. */
type Topic = { topic: string; title: string; poll: string | null; decisions: Api.Decision[] };
/** The time of an occurrence that has begun. */
type Span = { since: number; until: number };

async function loadTopic(topic: string): Promise<Topic> {
  if (!isSubject(topic)) return { topic, title: topic, poll: null, decisions: [] };
  const [kind, id, question] = topic.split('/');
  const poll =
    kind === 'proposal'
      ? (await get('proposals/{id}', { id })).poll
      : kind === 'meeting'
        ? null
        : id;
  const [decisions = []] = await decisionsOf(poll ? [{ id: poll }] : []);
  const isOwn = ({ tally }: Api.Decision) =>
    kind === 'decision'
      ? tally.question === question
      : kind === 'poll' || tally.proposal === null || tally.proposal === id;
  return { topic, title: await titleOf(topic), poll, decisions: decisions.filter(isOwn) };
}

const useTopics = ({ id, sequence, agenda }: Api.Meeting) =>
  useLoaded(
    `topics of ${id} ${sequence}`,
    () => Promise.all(agenda.map(loadTopic)),
    ({ type }) => type.startsWith('poll.'),
  );

/** Returns the running occurrence, or else the last one. Returns null if none has begun. */
export function heldSpan({ at, next, previous, status, for_ms: length }: Api.Meeting): Span | null {
  const hasBegun = (time?: string | null) => Boolean(time) && Number(time) <= Date.now();
  const begun = [next, previous, status === 'called' && !next ? at : null].find(hasBegun);
  return begun ? { since: Number(begun), until: Number(begun) + Number(length) } : null;
}

/** Returns those who took part: all of them, or at least `most` if there are `more`. */
async function loadPresent(on: string, polls: string[], { since, until }: Span, most: number) {
  const isDuring = ({ time }: { time: string }) => Number(time) >= since && Number(time) < until;
  const step = most / 4; // notes are much larger than ballots
  let notes = await readList('comments', { on, since }, 'comment', step);
  const authors = () => new Set(notes.items.filter(isDuring).map(({ author }) => author));
  while (notes.more && notes.items.every(isDuring) && authors().size <= most)
    notes = await readList('comments', { on, since }, 'comment', notes.items.length + step, notes);
  const ids = authors();
  for (const poll of polls) {
    if (ids.size > most) break;
    const params = { poll, since, until, brief: true, words: undefined };
    const { items } = await readList('polls/{poll}/ballots', params, 'member', most + 1);
    for (const { member } of items.filter(isDuring)) ids.add(member);
  }
  return { ids: [...ids], more: ids.size > most };
}

function Undecided({ id }: { id: string }) {
  const concerns = (event: ClusterEvent) => event.poll === id && event.type.startsWith('poll.');
  const poll = useAnswer('polls/{id}', { id, words: undefined }, concerns).value;
  return poll && isOpening(poll) ? (
    <Badge>{t('Being counted')}</Badge>
  ) : (
    <Badge tone="good">{t('Vote open')}</Badge>
  );
}

export function Agenda({ meeting, elections }: { meeting: Api.Meeting; elections: string[] }) {
  const topics = useTopics(meeting);
  return (
    <Section title={t('Agenda')}>
      <Loaded from={topics}>
        {(items) =>
          items.length + elections.length === 0 ? (
            <Empty>{t('There is no agenda yet.')}</Empty>
          ) : (
            <ol class="topics">
              {items.map(({ topic, title, poll, decisions }) => (
                <li>
                  {isSubject(topic) ? <Subject on={topic} title={title} /> : <bdi>{title}</bdi>}{' '}
                  {poll && decisions.length === 0 && <Undecided id={poll} />}
                  {decisions.length > 0 && (
                    <ul class="list bare">
                      {decisions.map((decision) => (
                        <DecisionItem key={decision.id} decision={decision} />
                      ))}
                    </ul>
                  )}
                </li>
              ))}
              {elections.map((group) => (
                <li>{tx('Election: {group}', { group: <Subject on={`group/${group}`} /> })}</li>
              ))}
            </ol>
          )
        }
      </Loaded>
    </Section>
  );
}

/** Drafts minutes from the record. They are published as a note on the meeting. */
function Minutes({
  on,
  span,
  topics,
  present,
  countAll,
}: {
  on: string;
  span: Span;
  topics: Topic[];
  present: string[];
  /** Loads the exact number, because `present` can be the beginning of a long list. */
  countAll: () => Promise<number>;
}) {
  const [text, setText] = useKept<string | null>(`minutes ${useReader().id} ${on}`, null);
  const named = present.length > NAMED_MAX ? [] : present;
  const nameOf = useNames(named);
  const draft = async () =>
    setText(
      [
        `## ${t('Minutes of {time}', { time: fullTime(span.since) })}`,
        present.length > NAMED_MAX
          ? t(
              { one: '{count} member took part.', other: '{count} members took part.' },
              { count: await countAll() },
            )
          : t('Took part: {names}', {
              names: new Intl.ListFormat(locale).format(named.map(nameOf)),
            }),
        ...topics.flatMap(({ title, decisions }, i) => [
          `### ${i + 1}. ${title}`,
          ...decisions.map(
            ({ tally }) => `${notedTitle(tally)} – **${tally.words?.summary ?? ''}**`,
          ),
        ]),
      ].join('\n\n'),
    );
  if (text === null)
    return (
      <Action run={draft}>
        <Icon name="pencil" />
        {t('Write the minutes')}
      </Action>
    );
  const publish = async () => {
    await submitOnce('comment.add', { on, body: text });
    setText(null);
  };
  return (
    <div class="stack screen-only">
      <Input
        as="textarea"
        label={t('Minutes')}
        onBeforeInput={pasteTable}
        help={t('Add what was said, and who else was there. They appear among the notes.')}
        value={text}
        change={setText}
      />
      <div class="row top">
        <Action kind="main" run={publish} disabled={text.trim() === ''}>
          {t('Publish the minutes')}
        </Action>
        <button type="button" onClick={() => setText(null)}>
          {t('Discard the draft')}
        </button>
      </div>
    </div>
  );
}

export function Attendance({ meeting, span }: { meeting: Api.Meeting; span: Span }) {
  const reader = useReader();
  const on = `meeting/${meeting.id}`;
  const topics = useTopics(meeting).value;
  const polls = [...new Set(topics?.flatMap(({ poll }) => poll ?? []))];
  const isRunning = Date.now() < span.until;
  const concerns = (event: ClusterEvent) =>
    isRunning && (event.on === on || polls.includes(event.poll ?? ''));
  const [hasNoted, setNoted] = useState(false); // a long list may end before the reader
  const [shown, setShown] = useState(PEOPLE_STEP);
  const most = Math.ceil(shown / NAMED_MAX) * NAMED_MAX;
  const present = useLoaded(
    topics ? `present ${on} ${span.since} ${polls.join()} ${most}` : null,
    () => loadPresent(on, polls, span, most),
    concerns,
  );
  const before = useRef(present.value); // stays on the page while more are loading
  if (present.value || present.problem) before.current = present.value;
  return (
    <Section title={t('Who took part')} aside={<span class="small">{fullTime(span.since)}</span>}>
      <p class="small">
        {t('These members wrote a note during the meeting, or voted on its agenda.')}
      </p>
      <Loaded from={{ ...present, value: before.current }}>
        {({ ids, more }) => (
          <>
            {ids.length === 0 && <Empty>{t('Nobody is recorded.')}</Empty>}
            <ul class="row present">
              {ids.slice(0, shown).map((id) => (
                <li key={id}>
                  <Person id={id} />
                </li>
              ))}
            </ul>
            {(more || ids.length > shown) && <More show={() => setShown(shown + PEOPLE_STEP)} />}
            {isRunning && reader.active && !hasNoted && !ids.includes(reader.id) && (
              <Action
                kind="main"
                run={() =>
                  submitOnce('comment.add', { on, body: t('I am here.') })
                    .then(present.reload)
                    .then(() => setNoted(true))
                }
              >
                {t('Note that I am here')}
              </Action>
            )}
            {may(reader, 'meetings', meeting.group) && (
              <Minutes
                on={on}
                span={span}
                topics={topics ?? []}
                present={ids}
                countAll={async () => (await loadPresent(on, polls, span, Infinity)).ids.length}
              />
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}
