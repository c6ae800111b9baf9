// The notices to all members, the newest first.
import type * as Api from 'conclave-client/answers.ts';
import { reloadAll, useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { usePages } from '../lib/pages.ts';
import { useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { capital } from '../lib/words.ts';
import { Glyph } from '../parts/icon.tsx';
import { Action, Badge, Empty, Heading, Loaded } from '../parts/parts.tsx';
import { Face } from '../parts/person.tsx';
import { Subject } from '../parts/subject.tsx';

const isNotice = (event: ClusterEvent) => event.type === 'notice.added';

const Item = ({ notice, isUnread }: { notice: Api.Notice; isUnread: boolean }) => (
  <li>
    {notice.by ? <Face id={notice.by} /> : <Glyph name="bell" />}
    <div class="grow">
      <p>{capital(notice.words?.text ?? '')}</p>
      <p class="row small">
        {isUnread && <Badge tone="warn">{t('Unread')}</Badge>}
        <Badge>{notice.words?.kind}</Badge>
        <Time at={notice.time} />
        {notice.proposal && <Subject on={`proposal/${notice.proposal}`} />}
        {notice.kind === 'constitution' && (
          <a href={`/rules?version=${notice.version}`}>
            {t('Version {number}', { number: Number(notice.version) })}
          </a>
        )}
      </p>
    </div>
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
    reader.member ? 'notices' : null,
    { unread: reader.id, limit: 1 },
    isNotice,
  );
  const first = unread.value?.items.at(0);
  const isUnread = ({ number }: Api.Notice) =>
    first !== undefined && Number(number) >= Number(first.number);
  return (
    <>
      <Heading title={t('Notices')}>
        {t('All members are told when our rules, members or offices change.')}
      </Heading>
      <Loaded from={loaded}>
        {({ items, more }) => (
          <section class="stack" aria-label={t('All notices')}>
            {items.length === 0 && <Empty>{t('There are no notices.')}</Empty>}
            {items.some(isUnread) && (
              <Action kind="main" run={() => acknowledge(items[0])}>
                {t('Mark all as read')}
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
                  {t('Show earlier notices')}
                </button>
              </div>
            )}
          </section>
        )}
      </Loaded>
    </>
  );
}
