// Sets the title of the browser window for pages whose heading is loaded later.
import { useEffect } from 'preact/hooks';
import { visible } from './visible.ts';

export function useTitle(title: string) {
  useEffect(() => {
    document.title = `${visible(title)} - Conclave`;
  }, [title]);
}
