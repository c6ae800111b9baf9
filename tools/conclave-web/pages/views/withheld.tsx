// Who has taken texts down, and why. Officers can show them again, and find all texts that contain
// some words.
import type * as Api from 'conclave-client/answers.ts';
import { decode, encode } from 'conclave-client/msgpack.ts';
import { Problem, problemOf } from 'conclave-client/problem.ts';
import { useState } from 'preact/hooks';
import { pathOf, request } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { usePages } from '../lib/pages.ts';
import { may, useReader } from '../lib/reader.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { Input } from '../parts/input.tsx';
import { Action, Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { grounds, WithholdForm, type Found } from '../parts/withhold_form.tsx';

const FOUND_MAX = 1000;

type Hit = { field: string; digest: Uint8Array; excerpt: string };
type Page = { items: { texts: Hit[] }[]; next?: string };
type Reply = [type: 1, id: number, error: { code: string; message: string } | null, page: Page];

/** Reads all pages of text.find. The words go by POST, because proxies log addresses. */
async function search(q: string, after = '', found = new Map<string, Found>()): Promise<Found[]> {
  const response = await request('rpc', {
    method: 'POST',
    body: new Uint8Array(encode([0, 1, 'text.find', [{ q, after, limit: FOUND_MAX }]])),
    headers: { 'Content-Type': 'application/vnd.msgpack' },
  });
  if (!response.ok) throw await problemOf(response);
  const [, , error, page] = decode(await response.arrayBuffer()) as Reply;
  if (error) throw new Problem({ code: error.code, detail: error.message });
  for (const { field, digest, excerpt } of page.items.flatMap(({ texts }) => texts)) {
    const shown = excerpt || (field ? t('A picture or a file') : t('A command that was refused'));
    found.set(digest.join(), { shown, key: digest });
  }
  if (found.size > FOUND_MAX) throw new Error(t('Too many texts have these words. Add more.'));
  return page.next ? search(q, page.next, found) : [...found.values()];
}

function Find() {
  const [words, setWords] = useState('');
  const [found, setFound] = useState<Found[] | null>(null);
  const find = async () => {
    setFound(null);
    if (words.trim() === '') throw new Error(t('Type the words first.'));
    setFound(await search(words.trim()));
  };
  const close = () => {
    setFound(null);
    setWords('');
  };
  return (
    <Section title={t('Take down a name or a secret everywhere')} card>
      <Input
        label={t('Words that the texts contain')}
        help={t('This also finds earlier versions. The words are not stored.')}
        value={words}
        change={setWords}
        autocomplete="off"
        spellcheck={false}
      />
      <Action run={find}>{t('Find the texts')}</Action>
      {found?.length === 0 && <p role="status">{t('No text has these words.')}</p>}
      {found !== null && found.length > 0 && <WithholdForm texts={found} close={close} />}
    </Section>
  );
}

function Row({ item, mayRestore }: { item: Api.Withholding; mayRestore: boolean }) {
  const values = {
    count: Number(item.texts),
    date: dateTime(Number(item.time)),
    name: <Name id={item.by} link />,
  };
  const isInForce = item.restored === '0';
  return (
    <li>
      <div class="grow stack tight">
        <p class="row">
          <b>{t('No. {number}', { number: Number(item.id) })}</b>
          <Badge>{new Map(grounds()).get(item.ground)}</Badge>
        </p>
        <p>
          {item.by
            ? tx(
                {
                  one: '{name} took down {count} text on {date}.',
                  other: '{name} took down {count} texts on {date}.',
                },
                values,
              )
            : tx(
                {
                  one: 'A vote took down {count} text on {date}.',
                  other: 'A vote took down {count} texts on {date}.',
                },
                values,
              )}{' '}
          {item.proposal && (
            <a href={`/${pathOf('proposals', item.proposal)}`}>{t('See the proposal')}</a>
          )}
        </p>
        {item.reason && <p dir="auto">{item.reason}</p>}
        {!isInForce && (
          <p>{t('Shown again since {date}.', { date: dateTime(Number(item.restored)) })}</p>
        )}
        {isInForce && mayRestore && item.by && (
          <Act
            label={t('Show again')}
            command={() => ({ kind: 'text.restore', body: { withholding: Number(item.id) } })}
          >
            {t('Everybody will be able to read these texts again.')}
          </Act>
        )}
      </div>
    </li>
  );
}

export function Withheld() {
  const moderates = may(useReader(), 'moderate') === true;
  const { loaded, showMore } = usePages('withholdings', {}, 'id', () => false);
  return (
    <>
      <Heading title={t('Texts that were taken down')}>
        {t("They are no longer shown, but they aren't erased. Votes still count.")}
      </Heading>
      {moderates && <Find />}
      <Loaded from={loaded}>
        {({ items, more }) => (
          <Section title={t('Who did it, and why')} card>
            {items.length === 0 && <Empty>{t('Nothing was taken down.')}</Empty>}
            <ul class="list">
              {items.map((item) => (
                <Row key={item.id} item={item} mayRestore={moderates} />
              ))}
            </ul>
            {more && (
              <div>
                <button type="button" onClick={showMore}>
                  {t('Show more')}
                </button>
              </div>
            )}
          </Section>
        )}
      </Loaded>
    </>
  );
}
