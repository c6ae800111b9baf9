// The page for signing in. It offers three ways to get a key into this browser, or shows the keys
// of the member who is signed in.
import type { ComponentChildren } from 'preact';
import { canSign, useIdentity, useWaiting } from '../lib/keys.ts';
import { CannotSign } from '../parts/cannot_sign.tsx';
import { ImportKey } from './keys_import.tsx';
import { Join, NewDevice } from './keys_new.tsx';
import { OwnKeys } from './keys_own.tsx';
import { WaitingKey } from './keys_waiting.tsx';

/** Shows one way to sign in. Its form appears when the reader chooses it. */
const Way = ({
  title,
  help,
  children,
}: {
  title: string;
  help: string;
  children?: ComponentChildren;
}) => (
  <details class="card way" name="way">
    <summary>
      <h2>{title}</h2>
      <span class="quiet">{help}</span>
    </summary>
    <div class="stack">{children}</div>
  </details>
);

export function Keys() {
  const who = useIdentity();
  const waiting = useWaiting();
  if (!canSign())
    return (
      <>
        <h1 tabindex={-1}>Sign in</h1>
        <CannotSign />
      </>
    );
  if (who === undefined) return <h1 tabindex={-1}>Sign in</h1>;
  if (who) return <OwnKeys who={who} />;
  if (waiting) return <WaitingKey waiting={waiting} />;
  return (
    <>
      <h1 tabindex={-1}>Sign in</h1>
      <p>
        There are no passwords here. Your browser signs your votes with a key that only you have.
      </p>
      <div class="stack">
        <Way title="I am new here" help="Make a key, and ask to be admitted.">
          <Join />
        </Way>
        <Way
          title="I have a key file"
          help="The file that you saved here, or that “conclave key new” wrote."
        >
          <ImportKey />
        </Way>
        <Way
          title="I am a member on another device"
          help="Add this browser with your phone or computer that is signed in."
        >
          <NewDevice />
        </Way>
      </div>
    </>
  );
}
