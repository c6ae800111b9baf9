// The group's logo. An <img> cannot send the reader's token, so the picture becomes a data: URL.
import { useLoaded } from './answer.ts';
import { request } from './api.ts';

async function load() {
  const response = await request('logo');
  if (!response.ok) return null; // it was removed or withheld meanwhile
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return `data:${response.headers.get('Content-Type') ?? ''};base64,${btoa(text)}`;
}

/** Returns the address of the logo with this hash, unless the reader may not see it. */
export function useLogo(hash: string | null | undefined) {
  return useLoaded(hash ? `logo ${hash}` : null, load, ({ type }) => type.startsWith('text.'))
    .value;
}
