// Turns thrown values into errors that a page can show.
import { useState } from 'preact/hooks';

export const errorOf = (thrown: unknown) =>
  thrown instanceof Error ? thrown : new Error(String(thrown));

/** Returns the error to show, and a function that sets it to a thrown value. Null clears it. */
export function useProblem(): [Error | null, (thrown: unknown) => void] {
  const [problem, setProblem] = useState<Error | null>(null);
  return [problem, (thrown) => setProblem(thrown === null ? null : errorOf(thrown))];
}
