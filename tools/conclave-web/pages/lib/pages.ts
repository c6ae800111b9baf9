// Reads lists that the API returns page by page.
import type { Item, ListRoute } from 'conclave-client/gateway.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from './answer.ts';
import { get, type ParamsOf } from './api.ts';
import type { ClusterEvent } from './live.ts';

const PAGE = 100;
/** The largest page that the API returns. */
const PAGE_MOST = 1000;

/** The field of the last item whose value is the parameter `after` of the next page. */
type Cursor<R extends ListRoute> = keyof Item<R>;
/** The first items of a list. `more` is true if others follow. */
type Beginning<R extends ListRoute> = { items: Item<R>[]; more: boolean };

/**
 * Reads pages until the list ends or `nextLimit` returns 0. `nextLimit` gets the numbers of items
 * and pages read so far.
 */
async function read<R extends ListRoute>(
  route: R,
  params: ParamsOf<R>,
  cursor: Cursor<R>,
  nextLimit: (items: number, pages: number) => number,
): Promise<Beginning<R>> {
  const items: Item<R>[] = [];
  let after: string | undefined;
  for (let pages = 0; ; pages++) {
    const limit = nextLimit(items.length, pages);
    if (limit <= 0) return { items, more: true };
    const page: Beginning<R> & { next?: unknown } = await get(route, { ...params, after, limit });
    items.push(...page.items);
    const next = page.next ?? page.items.at(-1)?.[cursor];
    if (!page.more || typeof next !== 'string') return { items, more: false };
    after = next;
  }
}

/** Reads the first `most` items of a list. */
export const readList = <R extends ListRoute>(
  route: R,
  params: ParamsOf<R>,
  cursor: Cursor<R>,
  most: number,
) => read(route, params, cursor, (items) => Math.min(PAGE_MOST, most - items));

/** Returns the items of a whole list, at most 10,000. */
export const list = async <R extends ListRoute>(route: R, params: ParamsOf<R>, cursor: Cursor<R>) =>
  (await readList(route, params, cursor, 10_000)).items;

/**
 * Reads the first `pages` pages of a list, each with at most `limit` items. The cluster limits its
 * work for each page. So with a filter, a page can have few items or none although more follow.
 */
export const readPages = <R extends ListRoute>(
  route: R,
  params: ParamsOf<R> & { limit: number },
  cursor: Cursor<R>,
  pages: number,
) => read(route, params, cursor, (_, done) => (done < pages ? params.limit : 0));

/** Returns the loaded part of a list, and `showMore`, which loads the next part. */
export function usePages<R extends ListRoute>(
  route: R,
  params: ParamsOf<R>,
  cursor: Cursor<R>,
  concerns: (event: ClusterEvent) => boolean,
) {
  const name = `${route} ${JSON.stringify(params)}`;
  const [wanted, setWanted] = useState({ name, most: PAGE });
  const most = wanted.name === name ? wanted.most : PAGE;
  const loaded = useLoaded(
    `${name} ${most}`,
    () => readList(route, params, cursor, most),
    concerns,
  );
  return { loaded, showMore: () => setWanted({ name, most: most + PAGE }) };
}
