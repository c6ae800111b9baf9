// Lets components follow a state that lives in a module.
import { useEffect, useState } from 'preact/hooks';

/** Returns `changed`, which renders each component again that has called `useChanges`. */
export function followed() {
  const listeners = new Set<() => void>();
  const changed = () => [...listeners].forEach((listener) => listener());
  function useChanges() {
    const [, render] = useState(0);
    useEffect(() => {
      const listener = () => render((count) => count + 1);
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    }, []);
  }
  return { changed, useChanges };
}
