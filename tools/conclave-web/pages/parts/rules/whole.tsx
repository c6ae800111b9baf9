// Editing all rules as JSON, for the settings that no sentence offers.
import { useState } from 'preact/hooks';
import { t } from '../../lib/language.tsx';
import { checkRules, type Rules } from '../../lib/rules.ts';
import { useReader } from '../../lib/reader.ts';
import { fromHex } from '../../lib/sign.ts';
import { Input } from '../input.tsx';
import { Action } from '../parts.tsx';
import { refusalWords } from './words.ts';
import { useEditing } from './value.tsx';

const toHex = (bytes: Uint8Array) =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

const textOf = (rules: Rules) =>
  JSON.stringify(
    rules,
    (_, value: unknown) => (value instanceof Uint8Array ? { hex: toHex(value) } : value),
    2,
  );

const rulesOf = (text: string) => {
  return JSON.parse(text, (_, value: { hex?: unknown } | null) =>
    typeof value?.hex === 'string' ? fromHex(value.hex) : value,
  ) as Rules;
};

/** A text becomes the draft only if a node accepts it, because the sentences rely on its form. */
export function WholeRules() {
  const { rules, change } = useEditing();
  const { id } = useReader();
  const [typed, setTyped] = useState<string | null>(null);
  const take = async () => {
    const next = rulesOf(typed ?? textOf(rules));
    const { refusal } = await checkRules(id, next);
    if (refusal) throw new Error(refusalWords({}, refusal));
    change?.(next);
    setTyped(null);
  };
  return (
    <details class="whole-rules">
      <summary>{t('For experts: every setting')}</summary>
      <div class="stack">
        <Input
          as="textarea"
          label={t('The rules as JSON')}
          help={t('Lengths of time are in milliseconds. The manual explains each key.')}
          spellcheck={false}
          value={typed ?? textOf(rules)}
          change={setTyped}
        />
        <Action run={take}>{t('Check it and put it in the draft')}</Action>
      </div>
    </details>
  );
}
