// The start page of chairs, and of those who hold powers: their to-do items, and links to all
// functions that only they have.
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { list } from '../lib/pages.ts';
import { groupsUnder, isAmong, may, maySome, useReader, type Reader } from '../lib/reader.ts';
import { Time, TimeIn } from '../lib/time.tsx';
import { todoPage } from '../lib/todo.ts';
import { votedWords } from '../lib/words.ts';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Governed } from '../parts/governed.tsx';
import { Empty, Loaded, Section, Shortened } from '../parts/parts.tsx';

const APPLICANTS_STEP = 20;

/** The kinds of to-do items that only chairs have, and the page on which a chair settles each. */
const PAGES: Record<string, (item: Api.TodoItem) => string> = {
  quorum: ({ id }) => `/chair/${pathOf('polls', id)}`,
  stuck: ({ id }) => `/chair/${pathOf('proposals', id)}`,
  applicant: todoPage,
  reassign: todoPage,
};

function Waiting() {
  const who = useIdentity();
  const todo = useAnswer(who ? 'todo' : null, { member: who?.member, limit: 1000 }, () => true);
  return (
    <Section title="Waits for a chair">
      <Loaded from={todo}>
        {({ items }) => {
          const own = items.filter((item) => item.kind in PAGES);
          return own.length === 0 ? (
            <Empty>Nothing waits for a chair.</Empty>
          ) : (
            <ul class="list">
              {own.map((item) => (
                <li class="row spread">
                  <a href={PAGES[item.kind](item)}>{item.title || item.id}</a>
                  <span class="row tight">
                    <span class="small">{item.words?.what}</span>
                    {item.due !== '0' && (
                      <span class="quiet small">
                        <Time at={item.due} />
                      </span>
                    )}
                  </span>
                </li>
              ))}
            </ul>
          );
        }}
      </Loaded>
    </Section>
  );
}

/**
 * Returns a function that tests whether the reader may end a poll. Under a constitution, a straw
 * poll is ended by its opener, or by those who hold the power through a group.
 */
function useMayEnd(reader: Reader) {
  const groups = useAnswer(reader.bound ? 'groups' : null, { limit: 1000 }).value?.items ?? [];
  const held = groups.flatMap(({ id, powers }) => (isAmong(reader, [id]) ? powers : []));
  return ({ straw, author, electorate }: Api.PollSummary) =>
    !reader.bound ||
    (straw &&
      (author === reader.id ||
        held.includes('polls') ||
        (electorate.length > 0 && electorate.every((group) => held.includes(`polls:${group}`)))));
}

function OpenPolls() {
  const reader = useReader();
  const mayEnd = useMayEnd(reader);
  const polls = useAnswer(
    'polls',
    { state: 'open', limit: 1000 },
    (event) => event.type.startsWith('poll.') || event.type === 'ballot.in',
  );
  return (
    <Section title={reader.bound ? 'Straw polls that you can end' : 'Open polls'}>
      <Loaded from={polls}>
        {({ items: all }) => {
          const items = all.filter(mayEnd);
          return items.length === 0 ? (
            <Empty>{reader.bound ? 'None is open.' : 'No poll is open.'}</Empty>
          ) : (
            <ul class="list">
              {items.map((poll) => (
                <li class="row spread">
                  <a href={`/${pathOf('polls', poll.id)}`}>{poll.title}</a>
                  <span class="row tight">
                    <span class="quiet small">
                      {votedWords(poll)}, <TimeIn id="time.closes" at={poll.closes_at} />
                    </span>
                    <a
                      class="button"
                      href={`/chair/${pathOf('polls', poll.id)}`}
                      aria-label={`Close or cancel: ${poll.title}`}
                    >
                      Close or cancel
                    </a>
                  </span>
                </li>
              ))}
            </ul>
          );
        }}
      </Loaded>
    </Section>
  );
}

function Applicants() {
  const { bound } = useReader();
  const listed = useLoaded(
    'applicants',
    () => list('members', { applicants: true }, 'id'),
    (event) => event.type.startsWith('member.'),
  );
  // Filter again, because earlier releases ignore the parameter `applicants`.
  const applicants = (listed.value ?? []).filter(({ status }) => status === 'applicant');
  return (
    <Section title="Members">
      <p>People who are new here send you a link. Open it to admit them.</p>
      {applicants.length > 0 && (
        <>
          <h3>Applicants</h3>
          <Shortened items={applicants} step={APPLICANTS_STEP} more="Show more applicants">
            {(shown) => (
              <ul class="list">
                {shown.map((member) => (
                  <li>
                    <a href={`/${pathOf('members', member.id)}`}>{member.name || member.id}</a>
                  </li>
                ))}
              </ul>
            )}
          </Shortened>
        </>
      )}
      {!bound && (
        <p>
          To suspend somebody, or to change their groups, open the person in the{' '}
          <a href="/members">list of members</a>.
        </p>
      )}
    </Section>
  );
}

const OwnGroups = ({ groups }: { groups: string[] }) =>
  groups.length > 0 && (
    <Section title="Groups whose holders you add and remove">
      <p class="row">
        {groups.map((group) => (
          <a href={`/${pathOf('groups', group)}`}>{group}</a>
        ))}
      </p>
    </Section>
  );

export function Chair() {
  const reader = useReader();
  const { bound, powers } = reader;
  return (
    <>
      <h1 tabindex={-1}>{bound ? 'Your powers' : 'For chairs'}</h1>
      <ChairsOnly powers={powers}>
        <Governed />
        <p class="row">
          {maySome(reader, 'polls') && (
            <a class="button main" href="/chair/open-poll">
              {bound ? 'Open a straw poll' : 'Open a poll'}
            </a>
          )}
          {maySome(reader, 'meetings') && (
            <a class="button" href="/chair/meeting">
              Call a meeting
            </a>
          )}
          <a class="button" href="/policies">
            Rules and tracks
          </a>
        </p>
        {!bound && <Waiting />}
        {maySome(reader, 'polls') && <OpenPolls />}
        <OwnGroups groups={groupsUnder(powers, 'group')} />
        {(may(reader, 'membership') || may(reader, 'register')) && <Applicants />}
      </ChairsOnly>
    </>
  );
}
