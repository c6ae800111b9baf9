// Asks the cluster again and again about a key that waits for somebody else.
//
// A question about a key that the cluster does not know yet counts as a dozen requests towards the
// gateway's rate limit, and all phones in a room may share one address. So the pauses grow, and
// double after an error.
import { keyText, type KeyPair } from 'conclave-client/signer.ts';
import { useEffect, useRef } from 'preact/hooks';
import { useLoaded } from './answer.ts';
import { whose } from './enrol.ts';

/** The first pause while the member holds the other device, and while officers must act. */
export const PAUSE_FOR_DEVICE_MS = 2000;
export const PAUSE_FOR_OFFICERS_MS = 6000;
const PAUSE_MAX_MS = 30_000;
const GROWTH = 1.1;

/** Returns the cluster's answer about the key, unless that is null. Hidden pages do not ask. */
export function useWhose(key: KeyPair | null, firstPauseMs: number) {
  const name = key && `state of the waiting key ${keyText(key.publicKey)}`;
  const found = useLoaded(name, async () => key && whose(key));
  const hasFailed = useRef(false);
  hasFailed.current = found.problem !== null;
  useEffect(() => {
    if (!name) return undefined;
    let timer = 0;
    const ask = (pauseMs: number) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        if (document.hidden) return;
        found.reload();
        ask(Math.min(PAUSE_MAX_MS, pauseMs * (hasFailed.current ? 2 : GROWTH)));
      }, pauseMs);
    };
    const begin = () => ask(firstPauseMs);
    const resume = () => {
      if (!document.hidden) found.reload();
      begin();
    };
    begin();
    document.addEventListener('visibilitychange', resume);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', resume);
    };
  }, [name]);
  return found;
}
