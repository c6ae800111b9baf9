// Sets the title of the browser window: that of the page, and the name of the group.
import { useEffect } from 'preact/hooks';
import { visible } from './visible.ts';

const parts = { page: '', group: 'Conclave' };

export function setTitle(changed: Partial<typeof parts>) {
  const { page, group } = Object.assign(parts, changed);
  const title = visible(page ? `${page} · ${group}` : group);
  if (document.title !== title) document.title = title;
}

/** Sets the title for pages whose heading is loaded later. */
export function useTitle(page: string) {
  useEffect(() => setTitle({ page }), [page]);
}
