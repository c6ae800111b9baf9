// The bearer token for clusters that only members may read. It is a statement signed with the
// member's key, and is valid for some minutes.
import type * as Api from './answers.ts';
import { fromHex, join, timeBytes, toBase64 } from './bytes.ts';
import { signatureOf, type Signer } from './signer.ts';

const LIFETIME_MS = 10 * 60_000;
const RENEW_MS = 60_000; // renew the token this long before it expires

export async function tokenOf({ member, key }: Signer, cluster: string, notAfter: number) {
  const statement = join('conclave web v1\n', fromHex(cluster), timeBytes(notAfter), member);
  return toBase64(join(statement, await signatureOf(key, statement)));
}

export class Tokens {
  readonly #hello: () => Promise<Api.HelloAnswer>;
  /** The cached token, and the key that signed it. */
  #token: { signer: Signer; header: Promise<string>; until: number } | null = null;

  constructor(hello: () => Promise<Api.HelloAnswer>) {
    this.#hello = hello;
  }

  async #make(signer: Signer) {
    const { cluster, clock } = await this.#hello();
    return tokenOf(signer, cluster, (Number(clock) || Date.now()) + LIFETIME_MS);
  }

  /**
   * Returns the token, or null if none is needed or there is no key. Requests that were refused
   * together share the next token. `refused` is the token that the gateway has just refused, '' if
   * the gateway asked for a first token, or null before a request is sent.
   */
  async bearer(signer: Signer | null, refused: string | null) {
    const known = this.#token;
    if (!signer || (!known && refused === null)) return null;
    const isRefused = known !== null && refused !== null && (await known.header) === refused;
    if (
      !this.#token ||
      this.#token.signer !== signer ||
      (isRefused && this.#token === known) ||
      Date.now() > this.#token.until - RENEW_MS
    ) {
      const made = { signer, header: this.#make(signer), until: Date.now() + LIFETIME_MS };
      made.header.catch(() => {
        if (this.#token === made) this.#token = null;
      });
      this.#token = made;
    }
    return this.#token.header;
  }
}
