// Parts whose code is loaded only when they are shown, so that the first page stays small.
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useProblem } from '../lib/problem.ts';
import { Failure } from './parts.tsx';

/** Returns a part that shows nothing until `load` has brought its code. */
export const lazy = (load: () => Promise<ComponentType>) =>
  function Lazy() {
    const [loaded, setLoaded] = useState<{ Part: ComponentType }>();
    const [problem, setProblem] = useProblem();
    useEffect(() => {
      load().then((Part) => setLoaded({ Part }), setProblem);
    }, []);
    return problem ? (
      <Failure problem={problem} retry={() => location.reload()} />
    ) : (
      loaded && <loaded.Part />
    );
  };
