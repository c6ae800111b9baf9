// A small form with one button, which is disabled while its work runs.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProblem } from '../lib/problem.ts';
import { Failure } from './parts.tsx';

/** Shows the fields in `children`, a button that calls `run`, and the error if that fails. */
export function Step({
  label,
  run,
  look = 'main',
  children,
}: {
  label: ComponentChildren;
  run: () => Promise<unknown>;
  look?: '' | 'main' | 'main big' | 'danger';
  children?: ComponentChildren;
}) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useProblem();
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    setProblem(null);
    await run().catch(setProblem);
    setBusy(false);
  };
  return (
    <form class="stack step" onSubmit={submit}>
      {children}
      <button class={look} aria-busy={busy}>
        <span>{label}</span>
      </button>
      {problem && <Failure problem={problem} />}
    </form>
  );
}
