// The notices to all members, the newest first.
import { reloadAll, useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { ClusterEvent } from '../lib/live.ts';
import { usePages } from '../lib/pages.ts';
import { useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { Action, Badge, Empty, Heading, Loaded } from '../parts/parts.tsx';

const isNotice = (event: ClusterEvent) => event.type === 'notice.added';

const Item = ({ notice, isUnread }: { notice: Api.Notice; isUnread: boolean }) => (
  <li class="stack tight">
    <p>{notice.words?.text}</p>
    <p class="row small">
      {isUnread && <Badge tone="warn">unread</Badge>}
      <Badge>{notice.words?.kind}</Badge>
      <span class="quiet">
        <Time at={notice.time} />
      </span>
      {notice.proposal && (
        <a href={`/${pathOf('proposals', notice.proposal)}`}>Proposal {notice.proposal}</a>
      )}
      {notice.kind === 'constitution' && (
        <a href={`/constitution?version=${notice.version}`}>Version {notice.version}</a>
      )}
    </p>
  </li>
);

async function acknowledge({ number }: Api.Notice) {
  await submitOnce('notice.acknowledge', { through: Number(number) });
  reloadAll(); // no event tells the to-do list of it
}

export function Notices() {
  const reader = useReader();
  const { loaded, showMore } = usePages('notices', { recent: true }, 'id', isNotice);
  const unread = useAnswer(
    reader.bound ? 'notices' : null,
    { unread: reader.id, limit: 1 },
    isNotice,
  );
  const first = unread.value?.items.at(0);
  const isUnread = ({ number }: Api.Notice) =>
    first !== undefined && Number(number) >= Number(first.number);
  return (
    <>
      <Heading title="Notices">
        Under a <a href="/constitution">constitution</a>, all members are told of each change of its
        rules, members and offices.
      </Heading>
      <Loaded from={loaded}>
        {({ items, more }) => (
          <section class="card" aria-label="All notices">
            {items.length === 0 && <Empty>There are no notices.</Empty>}
            {items.some(isUnread) && (
              <Action kind="main" run={() => acknowledge(items[0])}>
                Mark all as read
              </Action>
            )}
            <ul class="list">
              {items.map((notice) => (
                <Item key={notice.id} notice={notice} isUnread={isUnread(notice)} />
              ))}
            </ul>
            {more && (
              <div>
                <button type="button" onClick={showMore}>
                  Show earlier notices
                </button>
              </div>
            )}
          </section>
        )}
      </Loaded>
    </>
  );
}
