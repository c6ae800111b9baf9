// Waits until the reader has stopped typing, so that not every key sends a request.
import { useEffect, useState } from 'preact/hooks';

const TYPING_MS = 250;

/** Returns `text` once it has not changed for a moment, and an empty text at once. */
export function useSettled(text: string) {
  const [settled, settle] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => settle(text), text ? TYPING_MS : 0);
    return () => clearTimeout(timer);
  }, [text]);
  return text && settled;
}
