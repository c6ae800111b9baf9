// The minutes that an officer writes: their list, their text with its earlier versions, and the
// editor.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect } from 'preact/hooks';
import { pathOf } from '../lib/api.ts';
import { useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { list, usePages } from '../lib/pages.ts';
import { may, useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { fullTime } from '../lib/time.tsx';
import { isWithheld } from '../lib/visible.ts';
import { useHello } from '../parts/brand.tsx';
import { Glyph, Icon } from '../parts/icon.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { Action, Item, Loaded, More, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Withhold } from '../parts/withhold.tsx';
import { bytesOf, Writing } from '../parts/writing.tsx';

const TEXT_BYTES = 65_536;

function useMayWrite({ minutes_by: power, group }: Api.Sitting) {
  const reader = useReader();
  return power !== undefined && may(reader, power, group);
}

/** Lists the occurrences with minutes. A writer also sees those of which nothing was recorded. */
export function PastMinutes({ sitting }: { sitting: Api.Sitting }) {
  const id = sitting.meeting;
  const writes = useMayWrite(sitting);
  const { loaded, showMore } = usePages(
    'meetings/{id}/sittings',
    { id, held: writes || undefined },
    'id',
    (event) => event.meeting === id || event.type === 'proposal.step',
  );
  useEffect(() => {
    if (writes) loaded.reload();
  }, [sitting.state]);
  if (!loaded.value?.items.length) return null;
  return (
    <Section title={t('Minutes')}>
      <ul class="list">
        {loaded.value.items.map(({ at, attended }) => (
          <Item
            key={at}
            lead={<Glyph name="rules" />}
            end={<Icon name="next" />}
            href={`/${pathOf('meetings', id)}/minutes?at=${at}`}
            title={fullTime(Number(at))}
          >
            {Number(attended) > 0 &&
              t(
                { one: '{count} member took part.', other: '{count} members took part.' },
                { count: Number(attended) },
              )}{' '}
            {writes && t('Write or correct the minutes')}
          </Item>
        ))}
      </ul>
      {loaded.value.more && <More show={showMore} />}
    </Section>
  );
}

const Revision = ({ id, author, time, text }: Api.MinutesRevision) => (
  <article class="card stack">
    <Markdown text={text ?? ''} level={2} />
    <p class="small">
      {tx('Version {number}, signed by {name} on {time}.', {
        number: id,
        name: <Name id={author} />,
        time: fullTime(Number(time)),
      })}
    </p>
  </article>
);

/** A draft remembers the version that it corrects, so that it replaces no other one unseen. */
function Editor({
  sitting: { meeting: id, at, group },
  latest,
  reload,
}: {
  sitting: Api.Sitting;
  latest?: Api.MinutesRevision;
  reload: () => void;
}) {
  const name = `minutes ${useReader().id} ${id} ${at}`;
  const [draft, setDraft] = useKept<{ text: string; base: number } | null>(name, null);
  const isPrivate = useHello()?.reads === 'members';
  const base = Number(latest?.id ?? 0);
  const before = isWithheld(latest?.text) ? '' : (latest?.text ?? '');
  if (!draft)
    return (
      <Action kind={latest ? '' : 'main'} run={async () => setDraft({ text: before, base })}>
        {latest ? t('Correct the minutes') : t('Write the minutes')}
      </Action>
    );
  const { text } = draft;
  const isReady = draft.base === base && text !== before && text.trim() !== '';
  const publish = async () => {
    await submitOnce('meeting.write-minutes', { id, at: Number(at), ...draft }).finally(reload);
    setDraft(null);
  };
  return (
    <>
      {group && (
        <p class="note warn">
          {isPrivate
            ? t('All members and applicants can read these minutes, not only those who met.')
            : t('Anybody can read these minutes, not only those who met.')}
        </p>
      )}
      <Writing
        label={t('Minutes')}
        help={t(
          'Name guests and members without a device here. For the quorum, nobody can mark another member as present.',
        )}
        value={text}
        change={(typed) => setDraft({ ...draft, text: typed })}
        most={TEXT_BYTES}
        rows={14}
        focus
      />
      {draft.base !== base && (
        <div class="note warn stack" role="alert">
          <p>{t('The version above is newer than your draft. Copy what should stay from it.')}</p>
          <Action run={async () => setDraft({ text, base })}>{t('I have read it')}</Action>
        </div>
      )}
      <p class="small">
        {t('This browser keeps your draft.')} {t('Every published version stays readable.')}
      </p>
      <div class="row top">
        <Action kind="main" run={publish} disabled={!isReady || bytesOf(text) > TEXT_BYTES}>
          {t('Publish the minutes')}
        </Action>
        <Action run={async () => setDraft(null)}>{t('Discard the draft')}</Action>
      </div>
    </>
  );
}

export function Written({ sitting }: { sitting: Api.Sitting }) {
  const params = { id: sitting.meeting, at: sitting.at };
  const writes = useMayWrite(sitting) && sitting.state !== 'coming';
  const route = 'meetings/{id}/revisions';
  const { loaded, showMore } = usePages(
    route,
    params,
    'id',
    ({ type }) => type === 'meeting.minutes',
    1,
  );
  const allTexts = async () => (await list(route, params, 'id')).map(({ text }) => text);
  return (
    <Loaded from={loaded}>
      {({ items, more }) => (
        <>
          {items.length > 0 && <Revision {...items[0]} />}
          <div class="stack screen-only">
            {writes && <Editor sitting={sitting} latest={items[0]} reload={loaded.reload} />}
            {items.slice(1).map((revision) => (
              <Revision key={revision.id} {...revision} />
            ))}
            {more && (
              <Action kind="link" run={async () => showMore()}>
                {t('Show the version before')}
              </Action>
            )}
            <Withhold texts={items.map(({ text }) => text)} more={allTexts} hasMore={more} />
          </div>
        </>
      )}
    </Loaded>
  );
}
