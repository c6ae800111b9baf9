// A document is a link whose title is the fingerprint of a file (docs/guides/DOCUMENTS.md). Nothing
// here uploads a file or fetches an address.
import { useRef, useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';

const BYTES_MAX = 100 * 1024 * 1024;

/** Returns the hash in the title of a link, or undefined if the link is no document. */
export const hashIn = (title?: string | null) =>
  /^sha256:([\da-f]{64})$/i.exec(title ?? '')?.[1].toLowerCase();

export async function hashOf(file: File) {
  if (file.size > BYTES_MAX) throw new RangeError();
  const hash = await crypto.subtle.digest('SHA-256', await file.arrayBuffer());
  return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export const whyUnread = (error: unknown) =>
  error instanceof RangeError
    ? t('This file is larger than 100 MB, which a browser cannot check.')
    : t('This file cannot be read. Choose it again.');

export function ChooseFile({ label, take }: { label: string; take: (file: File) => void }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class="link screen-only" onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        type="file"
        hidden
        ref={input}
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          currentTarget.value = ''; // so that the same file can be chosen again
          if (file) take(file);
        }}
      />
    </>
  );
}

export function CheckCopy({ hash }: { hash: string }) {
  const [verdict, setVerdict] = useState({ hash, tone: '', text: '' });
  const judge = (found: string) =>
    found === hash
      ? { tone: 'good', text: t('Your copy is the file that was signed.') }
      : { tone: 'bad', text: t('Your copy is not the file that was signed.') };
  const check = (file: File) =>
    hashOf(file)
      .then(judge, (error: unknown) => ({ tone: 'warn', text: whyUnread(error) }))
      .then((result) => setVerdict({ hash, ...result }));
  const isShown = verdict.hash === hash && verdict.text !== '';
  return (
    <span class="document-check">
      <ChooseFile label={t('Check my copy')} take={check} />
      <span role="status" class={isShown ? `note ${verdict.tone}` : 'hidden'}>
        {isShown && verdict.text}
      </span>
    </span>
  );
}
