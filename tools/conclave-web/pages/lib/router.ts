// Follows links between pages without a request for a new document.
import { options, type VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { followed } from './followed.ts';
import { ROOT } from './root.ts';

/**
 * How the reader came to the present page: by loading it, by a link, or by "back" or "forward".
 * `scroll` is the scroll position at which the reader last left the page, and `from` the address of
 * the previous page.
 */
type Arrival = { by: 'load' | 'link' | 'history'; scroll: number; from: string };

const { changed, useChanges } = followed();

/**
 * The scroll position at which each page of the history was left, by the number that is stored in
 * its `history.state`.
 */
const scrolls = new Map<number, number>();
let here = 0;
let present = location.pathname;
let arrival: Arrival = { by: 'load', scroll: 0, from: '' };

/** Returns how the reader came to the present page. */
export const arrivalHere = () => arrival;

let before = '';

/** Returns the address, with its query, that the reader last left by a link, or ''. */
export const addressBefore = () => before;

function arrive(by: 'link' | 'history', next: number) {
  arrival = { by, scroll: scrolls.get(next) ?? 0, from: present };
  here = next;
  present = location.pathname;
}

/**
 * Shows another page.
 * @param address such as "/polls/lunch"
 */
export function navigate(address: string, { replace = false }: { replace?: boolean } = {}) {
  scrolls.set(here, scrollY);
  if (replace) {
    history.replaceState(history.state, '', ROOT + address);
    arrive('link', here);
  } else {
    before = (belowRoot(location.pathname) ?? '/') + location.search + location.hash;
    const next = Math.max(here, ...scrolls.keys()) + 1;
    history.pushState({ page: next }, '', ROOT + address);
    arrive('link', next);
  }
  changed();
}

/** Returns a path without the root, or null if it is not below the root. */
const belowRoot = (path: string) =>
  `${path}/`.startsWith(`${ROOT}/`) ? path.slice(ROOT.length) || '/' : null;

/** Returns the present address. */
export function useLocation() {
  useChanges();
  return {
    path: (belowRoot(location.pathname) ?? location.pathname).replace(/(?<=.)\/+$/, ''),
    search: new URLSearchParams(location.search),
  };
}

/**
 * Returns the fragment of the page's address, with its "#". A page that the reader has left stays
 * on the screen until the next one is loaded, and keeps its fragment for that time.
 */
export function useFragment() {
  const { path } = useLocation();
  const own = useRef({ path, hash: '' }).current;
  if (path === own.path) own.hash = location.hash;
  return own.hash;
}

/**
 * Installs a rendering hook that adds ROOT to every link to this site, so no page can forget it.
 */
function addRootToLinks() {
  const { vnode: next } = options;
  options.vnode = (node: VNode<{ href?: string }>) => {
    if (node.type === 'a' && node.props.href?.startsWith('/'))
      node.props.href = ROOT + node.props.href;
    next?.(node);
  };
}

/**
 * Paths that are not pages: the API, and files such as /licenses.txt. /polls/agenda.txt is a page,
 * because a poll's id may contain a dot.
 */
const NO_PAGE = /^\/api\/|^\/[^/]+\.[a-z]+$/;

/** Handles clicks on links to other pages of this site. */
export function followLinks() {
  if (ROOT) addRootToLinks();
  // Restore the scroll position ourselves. The browser would do so before the page has its
  // contents.
  history.scrollRestoration = 'manual';
  addEventListener('pagehide', () => {
    history.scrollRestoration = 'auto';
  });
  addEventListener('popstate', (event) => {
    const state = event.state as { page: number } | null;
    if (location.pathname !== present) {
      scrolls.set(here, scrollY);
      arrive('history', state?.page ?? 0);
    }
    changed();
  });
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const plain =
      event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey;
    if (
      !link?.href ||
      !plain ||
      event.defaultPrevented ||
      link.target ||
      link.hasAttribute('download')
    )
      return;
    const address = new URL(link.href);
    const path = belowRoot(address.pathname);
    if (address.origin !== location.origin || path === null || NO_PAGE.test(path)) return;
    if (
      address.pathname === location.pathname &&
      address.search === location.search &&
      address.hash
    )
      return;
    event.preventDefault();
    navigate(path + address.search + address.hash);
  });
}

/**
 * Returns the values in a path that fits the pattern, or null: match('/polls/:id', '/polls/lunch')
 * is {id: 'lunch'}.
 */
export function match(pattern: string, path: string): Record<string, string> | null {
  const wanted = pattern.split('/');
  const given = path.split('/');
  const values: Record<string, string> = {};
  if (wanted.length !== given.length) return null;
  for (const [i, part] of wanted.entries()) {
    if (part.startsWith(':')) {
      try {
        values[part.slice(1)] = decodeURIComponent(given[i]);
      } catch {
        return null; // an invalid encoding, such as "%zz"
      }
    } else if (part !== given[i]) return null;
  }
  return values;
}
