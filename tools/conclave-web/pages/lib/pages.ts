// Reads lists that the API returns page by page.
import type { Item, ListRoute } from 'conclave-client/gateway.ts';
import { useAnswer, useLoaded, type Loading } from './answer.ts';
import { get, type ParamsOf } from './api.ts';
import type { ClusterEvent } from './live.ts';

const PAGE = 100;
/** The largest page that the API returns. */
const PAGE_MAX = 1000;

/** The field of the last item whose value is the parameter `after` of the next page. */
type Cursor<R extends ListRoute> = keyof Item<R>;
/** The first items of a list. `more` is true if others follow, which begin after `next`. */
type Beginning<R extends ListRoute> = { items: Item<R>[]; more: boolean; next?: string };

const NO_ITEMS = { items: [], more: false };

/**
 * Reads pages until the list ends or `nextLimit` returns 0. `nextLimit` gets the numbers of items
 * and pages read so far. Continues `begun` if it is given.
 */
async function read<R extends ListRoute>(
  route: R,
  params: ParamsOf<R>,
  cursor: Cursor<R>,
  nextLimit: (items: number, pages: number) => number,
  begun?: Beginning<R>,
): Promise<Beginning<R>> {
  const items = [...(begun?.items ?? [])];
  let after = begun?.next;
  for (let pages = 0; ; pages++) {
    const limit = nextLimit(items.length, pages);
    if (limit <= 0) return { items, more: true, next: after };
    const page: Omit<Beginning<R>, 'next'> & { next?: unknown } = await get(route, {
      ...params,
      after,
      limit,
    });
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
  begun?: Beginning<R>,
) => read(route, params, cursor, (items) => Math.min(PAGE_MAX, most - items), begun);

/** Returns the items of a whole list, at most 10,000. */
export const list = async <R extends ListRoute>(route: R, params: ParamsOf<R>, cursor: Cursor<R>) =>
  (await readList(route, params, cursor, 10_000)).items;

/** The name of a field of a list's items. */
type Field<R extends ListRoute> = keyof Item<R> & string;

/** Returns the parameters that leave only these fields in the items of a list. */
export const selecting = (fields: readonly string[]) => ({
  fields: fields.join(','),
  words: undefined,
});

/** Like `list`, but the items have only these fields. The first one is the cursor. */
export const listFields = <R extends ListRoute, F extends Field<R>>(
  route: R,
  params: ParamsOf<R>,
  fields: readonly [F, ...F[]],
): Promise<Pick<Item<R>, F>[]> => list(route, { ...params, ...selecting(fields) }, fields[0]);

/** Like `useAnswer` for one page of a list, but the items have only these fields. */
export function useFields<R extends ListRoute, F extends Field<R>>(
  route: R | null,
  params: ParamsOf<R>,
  fields: readonly F[],
  concerns?: (event: ClusterEvent) => boolean,
): Loading<{ items: Pick<Item<R>, F>[]; more: boolean }> {
  const page: Loading<Omit<Beginning<R>, 'next'>> = useAnswer(
    route,
    { ...params, ...selecting(fields) },
    concerns,
  );
  return page;
}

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

/** The lists of which the reader has asked for more. */
const growing = new Set<string>();

/**
 * Returns the loaded part of a list, and `showMore`, which adds the next `step` items. The list
 * stays on the page meanwhile, so that the keyboard keeps its place. Loads nothing if `params` is
 * null.
 */
export function usePages<R extends ListRoute>(
  route: R,
  params: ParamsOf<R> | null,
  cursor: Cursor<R>,
  concerns: (event: ClusterEvent) => boolean,
  step = PAGE,
) {
  const name = `${route} ${JSON.stringify(params)} ${step}`;
  const loaded = useLoaded<Beginning<R>>(
    params && name,
    async (shown, isOutdated) => {
      const isGrowing = growing.delete(name);
      const steps = Math.max(1, Math.ceil((shown?.items.length ?? 0) / step) + Number(isGrowing));
      const begun = isGrowing && !isOutdated && shown?.more ? shown : undefined;
      return params ? readList(route, params, cursor, steps * step, begun) : NO_ITEMS;
    },
    concerns,
  );
  const showMore = () => {
    growing.add(name);
    loaded.reload();
  };
  return { loaded, showMore };
}
