// Sets the title of the browser window for pages whose heading is loaded later.
import { useEffect } from 'preact/hooks';
import { visible } from './visible.js';

/** @param {string} title */
export function useTitle(title) {
  useEffect(() => { document.title = `${visible(title)} - Conclave`; }, [title]);
}
