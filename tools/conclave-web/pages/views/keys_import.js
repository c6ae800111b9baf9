// Signs in with a key file.
import { useState } from 'preact/hooks';
import { html } from '../lib/html.js';
import { readKeyFile, useSeed } from '../lib/key_seed.js';
import { Failure } from '../parts/parts.js';

/** Key files are shorter than this. Larger files, such as a video chosen by mistake, are not read. */
const FILE_BYTES = 512;

/** @param {{member: string, text: string}} props */
function Unlock({ member, text }) {
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [busy, setBusy] = useState(false);
  const unlock = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const passphrase = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('passphrase'));
    setBusy(true);
    setProblem(null);
    try {
      const { unlockKeyFile } = await import('../lib/locked_key.js');
      await useSeed(member, await unlockKeyFile(text, passphrase));
    } catch (error) {
      setProblem(/** @type {Error} */ (error));
      setBusy(false);
    }
  };
  return html`<form class="stack" onSubmit=${unlock}>
    <div class="field"><label for="passphrase">Passphrase of ${member}</label>
      <span class="help" id="passphrase-help">This file is locked. Your passphrase stays in this browser.</span>
      <input id="passphrase" name="passphrase" type="password" autocomplete="current-password" required aria-describedby="passphrase-help" ref=${(/** @type {HTMLElement | null} */ input) => { if (input && !busy && !problem) input.focus(); }} /></div>
    <div><button class="main" disabled=${busy}>${busy ? 'Unlocking …' : 'Unlock and sign in'}</button></div>
    ${problem && html`<${Failure} problem=${problem} />`}</form>`;
}

export function ImportKey() {
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [locked, setLocked] = useState(/** @type {{member: string, text: string} | null} */ (null));
  const read = async (/** @type {Event} */ event) => {
    const [file] = /** @type {HTMLInputElement} */ (event.target).files ?? [];
    setProblem(null);
    setLocked(null);
    if (!file) return;
    try {
      const text = file.size > FILE_BYTES ? '' : await file.text();
      const { member, seed } = readKeyFile(text);
      if (seed) await useSeed(member, seed);
      else setLocked({ member, text });
    } catch (error) {
      setProblem(/** @type {Error} */ (error));
    }
  };
  return html`<div class="field"><label for="key-file">Key file</label>
      <span class="help" id="key-file-help">It stays in this browser, and is never sent.</span>
      <input id="key-file" type="file" aria-describedby="key-file-help" onChange=${read} /></div>
    ${locked && html`<${Unlock} key=${locked.text} ...${locked} />`}
    ${problem && html`<${Failure} problem=${problem} />`}`;
}
