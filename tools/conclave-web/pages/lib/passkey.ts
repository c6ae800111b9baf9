// Gets the secret of a spare key from a passkey, by the PRF extension (WebAuthn Level 3, section
// 10.1.4). No server stores or checks anything of WebAuthn, so challenges are only random.
import { t } from './language.tsx';
import { IS_SELF_SIGNED } from './site.ts';
import { isBorrowed } from './storage.ts';

const PRF_INPUT = 'conclave passkey v1';
/** Ed25519, ES256 and RS256. The passkey's own signatures are never used. */
const ALGORITHMS = [-8, -7, -257];

const random = () => crypto.getRandomValues(new Uint8Array(32));

/** Returns false in browsers without WebAuthn, such as those inside many apps. */
export const hasWebAuthn = () => 'PublicKeyCredential' in globalThis;

/** Returns true if this browser has passkeys for this name, which cannot be an IP address. */
export const canAskForPasskey = () => hasWebAuthn() && !/^[\d.]+$|^\[/.test(location.hostname);

/**
 * Returns true if passkeys can work here. Browsers refuse them after a warning about the
 * certificate, except on this machine.
 */
export const hasPasskeys = () =>
  !isBorrowed() &&
  canAskForPasskey() &&
  (!IS_SELF_SIGNED || /(^|\.)localhost$/.test(location.hostname));

/** Returns true if the browser's error says that it does not trust the site's certificate. */
const blamesCertificate = ({ name, message }: DOMException) =>
  name === 'SecurityError' || /certificate/i.test(message); // Firefox, Chromium

const distrusted = () =>
  new Error(
    t(
      'Passkeys don’t work here, because this browser doesn’t trust the site’s certificate. Use a recovery code instead.',
    ),
  );

const unsuitable = () =>
  new Error(t('Passkeys of this device don’t work with Conclave. Use a recovery code instead.'));

/** Runs a dialogue of the browser, which seldom says why it has failed. */
async function ask(dialogue: Promise<Credential | null>) {
  const credential = await dialogue.catch((error: unknown) => {
    if (error instanceof DOMException && blamesCertificate(error)) throw distrusted();
    if (error instanceof DOMException && error.name === 'NotAllowedError') return null;
    throw error instanceof DOMException ? unsuitable() : error;
  });
  if (credential instanceof PublicKeyCredential) return credential;
  throw new Error(t('No passkey was chosen. Try again, or use a recovery code.'));
}

/** Returns the secret of the passkey with this id, or of the one that the member chooses. */
export async function passkeySecret(id?: ArrayBuffer) {
  const credential = await ask(
    navigator.credentials.get({
      publicKey: {
        rpId: location.hostname,
        challenge: random(),
        userVerification: 'required',
        allowCredentials: id ? [{ type: 'public-key', id }] : [],
        extensions: { prf: { eval: { first: new TextEncoder().encode(PRF_INPUT) } } },
      },
    }),
  );
  const value = credential.getClientExtensionResults().prf?.results?.first;
  if (!value) throw unsuitable();
  return ArrayBuffer.isView(value)
    ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
    : new Uint8Array(value);
}

/**
 * Creates a passkey, and returns its secret. Only a value from `get` counts, because that is the
 * call which must return it again.
 */
export async function newPasskey(group: string, name: string) {
  const { rawId } = await ask(
    navigator.credentials.create({
      publicKey: {
        rp: { id: location.hostname, name: group },
        user: { id: random(), name, displayName: name },
        challenge: random(),
        pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
        authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
        extensions: { prf: {} },
      },
    }),
  );
  return passkeySecret(rawId);
}
