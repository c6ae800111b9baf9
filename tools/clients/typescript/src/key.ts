// A member's key for programs, in the key files of the command line.
import type { Bytes } from './bytes.ts';
import { isShared, readText, writeNew } from './files.ts';
import { isMemberId, keyFile, keyOfSeed, newSeed, readKeyFile } from './key_seed.ts';
import { refusal } from './problem.ts';
import type { KeyPair, SecretKey, Signer } from './signer.ts';

async function unlock(text: string, passphrase?: string) {
  if (passphrase === undefined) throw refusal('key_locked', 'the key needs its passphrase');
  return (await import('./locked_key.ts')).unlockKeyFile(text, passphrase);
}

export class Key implements Signer {
  readonly member: string;
  readonly publicKey: Bytes;
  readonly key: SecretKey;
  /** Private, so that a key in a log or in JSON shows no secret. */
  readonly #seed: Uint8Array;

  private constructor(member: string, seed: Uint8Array, { key, publicKey }: KeyPair) {
    this.member = member;
    this.publicKey = publicKey;
    this.key = key;
    this.#seed = seed;
  }

  /** Makes a new key. It can sign once the cluster has added it to the member. */
  static async generate(member: string) {
    if (!isMemberId(member)) throw refusal('bad_request', `"${member}" is not a valid member id`);
    const seed = newSeed();
    return new Key(member, seed, await keyOfSeed(seed));
  }

  /** Reads the text of a key file, for example from a secret of a CI system. */
  static async parse(text: string, passphrase?: string) {
    if (!text) throw refusal('bad_request', 'the text of the key file is empty');
    const { member, seed: plain } = readKeyFile(text);
    const seed = plain ?? (await unlock(text, passphrase));
    return new Key(member, seed, await keyOfSeed(seed));
  }

  /** Reads a key file. Like the command line, it refuses one that other users can access. */
  static async read(file: string, passphrase?: string) {
    if (await isShared(file))
      throw refusal('unauthorised', `other users can access ${file}: run \`chmod 600\` on it`);
    return Key.parse(await readText(file), passphrase).catch((error: unknown) => {
      if (error instanceof Error) error.message = `${file}: ${error.message}`;
      throw error;
    });
  }

  /** Returns the text of the key file, without a passphrase. It is secret. */
  text() {
    return keyFile(this.member, this.#seed);
  }

  /** Writes the key file, which only its owner may read. Fails if the file exists. */
  save(file: string) {
    return writeNew(file, this.text());
  }
}
