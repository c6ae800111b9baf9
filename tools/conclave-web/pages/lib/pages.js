// Loads long lists in parts, when the reader asks for more.
import { useState } from 'preact/hooks';
import { useLoaded } from './answer.js';
import { get } from './api.js';

const PAGE = 100;

/** Reads the first `most` items of a list. @param {string} path @param {Record<string, any>} params
 * @param {string} cursor the field whose value in the last item is the `after` of the next page @param {number} most */
export async function readList(path, params, cursor, most) {
  const items = [];
  for (let after; ;) {
    const page = await get(path, { ...params, after, limit: Math.min(1000, most - items.length) });
    items.push(...page.items);
    after = page.next ?? page.items.at(-1)?.[cursor];
    if (!page.more || after === undefined || items.length >= most) return { items, more: page.more && after !== undefined };
  }
}

/** Reads the first pages of a list whose cursor is the id. The cluster limits its work for each page. So with a filter, a page can have few items or
 * none although more follow. @param {string} path @param {Record<string, any>} params @param {number} pages */
export async function readPages(path, params, pages) {
  const items = [];
  for (let after, count = 1; ; count++) {
    const page = await get(path, { ...params, after });
    items.push(...page.items);
    after = page.next ?? page.items.at(-1)?.id;
    if (!page.more || count === pages) return { items, more: page.more };
  }
}

/** Returns the loaded part of a list, and `showMore`, which loads the next part.
 * @param {string} path @param {Record<string, any>} params @param {string} cursor @param {(event: import('./live.js').Event) => boolean} concerns */
export function usePages(path, params, cursor, concerns) {
  const name = `${path} ${JSON.stringify(params)}`;
  const [wanted, setWanted] = useState({ name, most: PAGE });
  const most = wanted.name === name ? wanted.most : PAGE;
  const loaded = useLoaded(`${name} ${most}`, () => readList(path, params, cursor, most), concerns);
  return { loaded, showMore: () => setWanted({ name, most: most + PAGE }) };
}
