// The form for text.withhold: which texts, on which ground, and what remains.
import type * as Api from 'conclave-client/answers.ts';
import { join, sha256 } from 'conclave-client/bytes.ts';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Choice, Input } from './input.tsx';
import { Action } from './parts.tsx';

const TEXTS_MAX = 100; // of one command
const EXCERPT_MAX = 120;
const REASON_MAX = 256;

type Ground = Api.Withholding['ground'];

/** A text: what the officer sees of it, and the entire text or its hash. */
export type Found = { shown: string; key: string | Uint8Array };

export const grounds = (): [Ground, string][] => [
  ['personal', t('Personal data')],
  ['secret', t('A leaked secret')],
  ['unlawful', t('Unlawful content')],
  ['abusive', t('Abuse')],
  ['other', t('Another reason')],
];

function excerptOf(text: string) {
  const letters = [...text.slice(0, 4 * EXCERPT_MAX)];
  return letters.length > EXCERPT_MAX ? `${letters.slice(0, EXCERPT_MAX).join('')} …` : text;
}

export function WithholdForm({
  texts,
  of,
  close,
}: {
  texts: Found[];
  of?: string;
  close: () => void;
}) {
  const { bound } = useReader();
  const [spared, setSpared] = useState<Found['key'][]>([]);
  const [ground, setGround] = useState<Ground>('personal');
  const [reason, setReason] = useState('');
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => panel.current?.focus(), []);
  const chosen = texts.filter(({ key }) => !spared.includes(key));
  const toggle = ({ key }: Found) =>
    setSpared(spared.includes(key) ? spared.filter((each) => each !== key) : [...spared, key]);
  const sendFrom = async (at: number): Promise<void> => {
    const some = chosen.slice(at, at + TEXTS_MAX);
    if (some.length === 0) return close();
    const digests = join(
      ...(await Promise.all(
        some.map(({ key }) => (typeof key === 'string' ? sha256(key) : Promise.resolve(key))),
      )),
    );
    await submitOnce('text.withhold', { digests, ground, of, reason: reason.trim() || undefined });
    return sendFrom(at + TEXTS_MAX);
  };
  const send = async () => {
    if (chosen.length === 0) throw new Error(t('Choose at least one text.'));
    await sendFrom(0);
  };
  return (
    <div class="ask bad" role="group" aria-label={t('Take down')} tabindex={-1} ref={panel}>
      <fieldset class="stack tight">
        <legend>{t('What shall be taken down?')}</legend>
        {texts.map((text) => (
          <label class="choice">
            <input type="checkbox" checked={chosen.includes(text)} onChange={() => toggle(text)} />
            <bdi>{excerptOf(text.shown)}</bdi>
          </label>
        ))}
      </fieldset>
      <Choice label={t('Why?')} value={ground} change={setGround} options={grounds()} />
      <Input
        label={t('Anything to add?')}
        help={t("Everybody can read this, so don't repeat the text.")}
        value={reason}
        change={setReason}
        maxlength={REASON_MAX}
      />
      <p>
        {t(
          "Readers will see that you took it down, and why. It isn't erased: members can still find it in the log, and from now on only members can export the log.",
        )}
      </p>
      {ground === 'secret' && <p>{t('Change the secret too. Somebody may have copied it.')}</p>}
      {bound && (
        <p>
          {t('The constitution, what an open vote asks, and any proposal about you stay visible.')}
        </p>
      )}
      <div class="row">
        <Action kind="danger" run={send}>
          {t('Take it down for everybody')}
        </Action>
        <button type="button" onClick={close}>
          {t('Not now')}
        </button>
      </div>
    </div>
  );
}
