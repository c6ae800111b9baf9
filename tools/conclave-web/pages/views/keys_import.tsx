// Signs in with a key file.
import type { TargetedEvent, TargetedSubmitEvent } from 'preact';
import { useState } from 'preact/hooks';
import { readKeyFile, useSeed } from '../lib/key_seed.ts';
import { useProblem } from '../lib/problem.ts';
import { Failure } from '../parts/parts.tsx';

/**
 * Key files are shorter than this. Larger files, such as a video chosen by mistake, are not read.
 */
const FILE_BYTES = 512;

function Unlock({ member, text }: { member: string; text: string }) {
  const [problem, setProblem] = useProblem();
  const [busy, setBusy] = useState(false);
  const unlock = async (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const passphrase = String(new FormData(event.currentTarget).get('passphrase'));
    setBusy(true);
    setProblem(null);
    try {
      const { unlockKeyFile } = await import('../lib/locked_key.ts');
      await useSeed(member, await unlockKeyFile(text, passphrase));
    } catch (error) {
      setProblem(error);
      setBusy(false);
    }
  };
  return (
    <form class="stack" onSubmit={unlock}>
      <div class="field">
        <label for="passphrase">Passphrase of {member}</label>
        <span class="help" id="passphrase-help">
          This file is locked. Your passphrase stays in this browser.
        </span>
        <input
          id="passphrase"
          name="passphrase"
          type="password"
          autocomplete="current-password"
          required
          aria-describedby="passphrase-help"
          ref={(input) => {
            if (input && !busy && !problem) input.focus();
          }}
        />
      </div>
      <div>
        <button class="main" disabled={busy}>
          {busy ? 'Unlocking …' : 'Unlock and sign in'}
        </button>
      </div>
      {problem && <Failure problem={problem} />}
    </form>
  );
}

export function ImportKey() {
  const [problem, setProblem] = useProblem();
  const [locked, setLocked] = useState<{ member: string; text: string } | null>(null);
  const read = async (event: TargetedEvent<HTMLInputElement>) => {
    const [file] = event.currentTarget.files ?? [];
    setProblem(null);
    setLocked(null);
    if (!file) return;
    try {
      const text = file.size > FILE_BYTES ? '' : await file.text();
      const { member, seed } = readKeyFile(text);
      if (seed) await useSeed(member, seed);
      else setLocked({ member, text });
    } catch (error) {
      setProblem(error);
    }
  };
  return (
    <>
      <div class="field">
        <label for="key-file">Key file</label>
        <span class="help" id="key-file-help">
          It stays in this browser, and is never sent.
        </span>
        <input id="key-file" type="file" aria-describedby="key-file-help" onChange={read} />
      </div>
      {locked && <Unlock key={locked.text} {...locked} />}
      {problem && <Failure problem={problem} />}
    </>
  );
}
