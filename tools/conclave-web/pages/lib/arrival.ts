// Sets the title, the keyboard focus and the scroll position after a change of the page.
import { useEffect } from 'preact/hooks';
import { arrivalHere } from './router.ts';
import { setTitle } from './title.ts';

/**
 * Calls `move` after each change of the page's size, until it returns true or the reader scrolls,
 * clicks or types.
 * @returns a function that stops this
 */
function settle(move: () => boolean): () => void {
  const inputs = ['wheel', 'touchstart', 'keydown', 'pointerdown'];
  const observer = new ResizeObserver(() => {
    if (move()) end();
  });
  const end = () => {
    observer.disconnect();
    for (const input of inputs) removeEventListener(input, end);
  };
  for (const input of inputs) addEventListener(input, end, { passive: true });
  observer.observe(document.body);
  return end;
}

/**
 * Returns the element that the fragment of the address names, such as "comment-3" of
 * "/proposals/H-001#comment-3".
 */
function anchored() {
  try {
    return document.getElementById(decodeURIComponent(location.hash.slice(1)));
  } catch {
    return null;
  }
}

function focus(element: Element | null) {
  if (!(element instanceof HTMLElement)) return;
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) element.tabIndex = -1;
  element.focus({ preventScroll: true });
}

/**
 * Moves the focus for screen readers and the keyboard: to the heading (or the field marked
 * `data-first-focus`) if the reader followed a link, and after "back" to the link by which the
 * reader had left the page. `path` is the address of the displayed page.
 */
export function useArrival(path: string | undefined) {
  useEffect(() => {
    const main = document.querySelector('main');
    if (path === undefined || !main) return undefined;
    const { by, scroll, from } = arrivalHere();
    let arrived = by === 'load';
    const look = () => {
      const heading = main.querySelector('h1');
      if (!heading) return;
      setTitle({ page: heading.dataset.title ?? heading.textContent });
      if (arrived) return;
      arrived = true;
      const left = by === 'history' ? main.querySelector(`a[href="${CSS.escape(from)}"]`) : null;
      if (!main.contains(document.activeElement))
        focus(left ?? main.querySelector('[data-first-focus]') ?? heading);
    };
    const observer = new MutationObserver(look);
    observer.observe(main, { childList: true, subtree: true, characterData: true });
    look();
    const end = settle(() => {
      if (by === 'history') scrollTo(0, scroll);
      else if (location.hash.length > 1) {
        const element = anchored();
        element?.scrollIntoView();
        const field = document.activeElement; // the reader may have reached it first
        if (!(field instanceof HTMLInputElement && element?.closest('section')?.contains(field)))
          focus(element);
        return element !== null;
      } else if (by === 'link') scrollTo(0, 0);
      return by !== 'history' || Math.abs(scrollY - scroll) < 2;
    });
    return () => {
      observer.disconnect();
      end();
    };
  }, [path]);
}
