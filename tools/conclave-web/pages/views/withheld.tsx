// Who has taken texts down, and why. Officers can show them again, and find all texts that contain
// some words.
import type * as Api from 'conclave-client/answers.ts';
import { fromBase64 } from 'conclave-client/bytes.ts';
import { decode } from 'conclave-client/msgpack.ts';
import { useState } from 'preact/hooks';
import { get, pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { usePages } from '../lib/pages.ts';
import { may, useReader } from '../lib/reader.ts';
import { dateTime } from '../lib/time.tsx';
import { isWithheld } from '../lib/visible.ts';
import { Act } from '../parts/act.tsx';
import { Input } from '../parts/input.tsx';
import { Action, Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { grounds, WithholdForm, type Found } from '../parts/withhold_form.tsx';

const ENTRIES_MAX = 1000; // of one request
const FOUND_MAX = 1000;
const CONTEXT = 40;

const isList = (value: unknown): value is unknown[] => Array.isArray(value);

function stringsOf(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return Object.values(value).flatMap(stringsOf);
}

/** Returns the texts of a command that contain the words, which are in lower case. */
function foundIn(command: Api.Entry['commands'][number], words: string): Found[] {
  const signed = command.command === '' ? null : decode(fromBase64(command.command));
  const envelope = isList(signed) ? signed[0] : null;
  if (!(envelope instanceof Uint8Array)) return [];
  if (command.code !== 'ok')
    return new TextDecoder().decode(envelope).toLowerCase().includes(words)
      ? [{ shown: t('A command that was refused'), whole: envelope }]
      : [];
  const fields = decode(envelope);
  return stringsOf(isList(fields) ? fields.at(-1) : null).flatMap((text) => {
    const at = text.toLowerCase().indexOf(words);
    const shown = at > CONTEXT ? `… ${text.slice(at - CONTEXT)}` : text;
    return at < 0 || isWithheld(text) ? [] : [{ shown, whole: text }];
  });
}

/** Searches the log, because only it has earlier versions and refused commands. */
async function search(words: string, from = 1, found = new Map<unknown, Found>()) {
  const { items, more } = await get('log/entries', { from, limit: ENTRIES_MAX });
  for (const command of items.flatMap(({ commands }) => commands))
    for (const text of foundIn(command, words)) found.set(text.whole, text);
  if (found.size > FOUND_MAX) throw new Error(t('Too many texts have these words. Add more.'));
  if (more) await search(words, from + items.length, found);
  return [...found.values()];
}

function Find() {
  const [words, setWords] = useState('');
  const [found, setFound] = useState<Found[] | null>(null);
  const find = async () => {
    setFound(null);
    if (words.trim() === '') throw new Error(t('Type the words first.'));
    setFound(await search(words.trim().toLowerCase()));
  };
  const close = () => {
    setFound(null);
    setWords('');
  };
  return (
    <Section title={t('Take down a name or a secret everywhere')} card>
      <Input
        label={t('Words that the texts contain')}
        help={t('This also finds earlier versions. The words stay in your browser.')}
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
        {t("They are no longer shown, but they aren't erased. Votes keep their effect.")}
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
