// The list of polls. Open polls come first, beginning with those that wait for the member's vote.
// Then come ended polls, the newest first.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { listFields } from '../lib/pages.ts';
import { isOpening, isSecondRound } from '../lib/phase.ts';
import { Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { LISTED, PollItem } from '../parts/poll_item.tsx';

const PAGE = 25;
const ORDER = ['missing', undefined, 'voted', 'none'];

/** Loads the open polls, each with the member's state: "missing", "voted" or "none". */
async function loadOpen(member: string | undefined) {
  const [polls, waiting, own] = await Promise.all([
    listFields('polls', { state: 'open' }, [...LISTED, 'imported']),
    member ? listFields('polls/waiting', { member }, ['id']) : [],
    member ? listFields('polls', { state: 'open', member }, ['id']) : [],
  ]);
  const [waits, mine] = [waiting, own].map((items) => new Set(items.map(({ id }) => id)));
  const ownOf = (poll: (typeof polls)[number]) => {
    if (!member || poll.imported) return undefined;
    if (waits.has(poll.id)) return 'missing';
    // After its first close, a hidden poll no longer waits for those who have not voted.
    return mine.has(poll.id) && !isOpening(poll) && !isSecondRound(poll) ? 'voted' : 'none';
  };
  const items = polls.map((poll) => ({ poll, own: ownOf(poll) }));
  return items.sort(
    (a, b) =>
      ORDER.indexOf(a.own) - ORDER.indexOf(b.own) ||
      Number(a.poll.closes_at) - Number(b.poll.closes_at),
  );
}

/** Lists the open polls. `isQuiet` shows nothing if there is none. */
export function OpenPolls({ isQuiet = false }: { isQuiet?: boolean }) {
  const who = useIdentity();
  const member = who?.member;
  const open = useLoaded(
    who === undefined ? null : `open polls ${member}`,
    () => loadOpen(member),
    (event) => event.type.startsWith('poll.') || event.type === 'ballot.in',
  );
  const [most, setMost] = useState(PAGE);
  if (isQuiet && !open.problem && !open.value?.length) return null;
  return (
    <Section title={t('Open votes')}>
      <Loaded from={open}>
        {(items) => (
          <>
            {items.length === 0 && <Empty>{t('No vote is open.')}</Empty>}
            <ul class="list tagged">
              {items.slice(0, most).map(({ poll, own }) => (
                <PollItem key={poll.id} poll={poll} own={own} />
              ))}
            </ul>
            {items.length > most && (
              <p>
                <button onClick={() => setMost(most * 4)}>{t('Show more votes')}</button>
              </p>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

/** Returns the next page of ended polls. */
async function loadEnded(after?: string) {
  const page = await get('polls', { newest: true, ended: true, after, limit: PAGE });
  const decisions = await decisionsOf(page.items);
  return {
    items: page.items.map((poll, i) => ({ poll, decisions: decisions[i] })),
    next: page.more ? (page.next ?? page.items.at(-1)?.id) : undefined,
  };
}

/** Shows a page of ended polls, and the next pages when the reader asks for them. */
function Ended({ after }: { after?: string }) {
  const page = useLoaded(
    `ended polls ${after}`,
    () => loadEnded(after),
    (event) => !after && event.type === 'poll.closed',
  );
  const [goesOn, setGoesOn] = useState(false);
  return (
    <Loaded from={page}>
      {({ items, next }) => (
        <>
          {items.length === 0 && !after && <Empty>{t('No vote has ended yet.')}</Empty>}
          <ul class="list tagged">
            {items.map(({ poll, decisions }) => (
              <PollItem key={poll.id} poll={poll} decisions={decisions} />
            ))}
          </ul>
          {next &&
            (goesOn ? (
              <Ended after={next} />
            ) : (
              <p>
                <button onClick={() => setGoesOn(true)}>{t('Show older votes')}</button>
              </p>
            ))}
        </>
      )}
    </Loaded>
  );
}

export const Polls = () => (
  <>
    <Heading title={t('All votes')} />
    <OpenPolls />
    <Section title={t('Ended')}>
      <Ended />
    </Section>
  </>
);
