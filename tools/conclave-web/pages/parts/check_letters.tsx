// The letters by which an officer makes sure, by voice, that a device is a member's.
import { toBase64 } from 'conclave-client/bytes.ts';
import { checkLetters, plainLetters } from 'conclave-client/letters.ts';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { IdInput } from './input.tsx';
import { Step } from './step.tsx';

/** Shows the letters on the member's device. */
export function CheckLetters({ of }: { of: Uint8Array }) {
  const { value } = useLoaded(`letters ${toBase64(of)}`, () => checkLetters(of));
  return (
    <p class="letters" dir="ltr" translate={false}>
      {value}
    </p>
  );
}

/**
 * Asks the officer for the letters, and calls `confirm` if they are those of the key. The officer
 * is not shown them, so that nobody confirms without having heard them.
 */
export function CompareLetters({
  of,
  label,
  confirm,
  children,
}: {
  of: Uint8Array;
  label: string;
  confirm: () => Promise<unknown>;
  children?: ComponentChildren;
}) {
  const [typed, setTyped] = useState('');
  const run = async () => {
    if (plainLetters(typed) !== plainLetters(await checkLetters(of)))
      throw new Error(t('These letters don’t match. Ask again. If they still differ, stop here.'));
    await confirm();
  };
  return (
    <Step label={label} run={run}>
      <IdInput
        label={t('The 16 letters that you hear')}
        help={t('Meet or call them, and be sure of the voice. A written message is not enough.')}
        value={typed}
        change={setTyped}
        autocomplete="off"
        required
      />
      {children}
    </Step>
  );
}
