// A member's devices and spare keys, by name.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { BORROWED } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { dateOf } from '../lib/time.tsx';
import { Glyph } from './icon.tsx';

/** A device key, or a spare key, which alone has a purpose and a time. */
export type AnyKey = Pick<Api.SpareKey, 'key' | 'name'> & Partial<Api.SpareKey>;

export function keyName({ purpose, name }: AnyKey) {
  if (purpose === 'code') return t('Recovery code');
  if (purpose === 'link') return t('Link for the new device');
  if (purpose === 'passkey') return name ? t('Passkey from {name}', { name }) : t('Passkey');
  if (name === BORROWED) return t('Borrowed device');
  return name || t('Device without a name');
}

/** Shows a row of a `ul.list`. `children` are what can be done with the key. */
export const KeyRow = ({
  entry,
  note,
  children,
}: {
  entry: AnyKey;
  note?: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <li class="with-actions">
    <Glyph name={entry.purpose ? 'key' : 'device'} />
    <div class="grow">
      <b>
        <bdi>{keyName(entry)}</bdi>
      </b>{' '}
      {note}
      {entry.time && <small>{tx('Added {date}', { date: dateOf(Number(entry.time)) })}</small>}
    </div>
    {children}
  </li>
);
