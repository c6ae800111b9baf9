// Loads long lists in parts, when the reader asks for more.
import { useState } from 'preact/hooks';
import { useLoaded } from './answer.ts';
import { get } from './api.ts';
import type { Event } from './live.ts';

const PAGE = 100;

/** Reads the first `most` items of a list.
 * @param cursor the field whose value in the last item is the `after` of the next page */
export async function readList(
  path: string,
  params: Record<string, any>,
  cursor: string,
  most: number,
) {
  const items = [];
  for (let after; ;) {
    const page = await get(path, { ...params, after, limit: Math.min(1000, most - items.length) });
    items.push(...page.items);
    after = page.next ?? page.items.at(-1)?.[cursor];
    if (!page.more || after === undefined || items.length >= most)
      return { items, more: page.more && after !== undefined };
  }
}

/** Reads the first pages of a list whose cursor is the id. The cluster limits its work for each page. So with a filter, a page can have few items or
 * none although more follow. */
export async function readPages(path: string, params: Record<string, any>, pages: number) {
  const items = [];
  for (let after, count = 1; ; count++) {
    const page = await get(path, { ...params, after });
    items.push(...page.items);
    after = page.next ?? page.items.at(-1)?.id;
    if (!page.more || count === pages) return { items, more: page.more };
  }
}

/** Returns the loaded part of a list, and `showMore`, which loads the next part. */
export function usePages(
  path: string,
  params: Record<string, any>,
  cursor: string,
  concerns: (event: Event) => boolean,
) {
  const name = `${path} ${JSON.stringify(params)}`;
  const [wanted, setWanted] = useState({ name, most: PAGE });
  const most = wanted.name === name ? wanted.most : PAGE;
  const loaded = useLoaded(`${name} ${most}`, () => readList(path, params, cursor, most), concerns);
  return { loaded, showMore: () => setWanted({ name, most: most + PAGE }) };
}
