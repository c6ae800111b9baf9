// Shows the Markdown texts that members write. The parser is loaded with the first text.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useMember } from '../lib/names.ts';
import { Name } from './person.tsx';

let loaded: typeof import('./markdown_tree.ts') | undefined;

/** Shows `@id` with the member's name. Any other word after an `@` stays as it is. */
function Mention({ id }: { id: string }) {
  return useMember(id) ? (
    <span class="mention" title={`@${id}`}>
      @<Name id={id} />
    </span>
  ) : (
    `@${id}`
  );
}

/**
 * Shows Markdown as elements, never as HTML. Its headings begin at `level`. Without the parser, the
 * text is shown unformatted. `isProse` is for the main text of a page.
 */
export function Markdown({
  text,
  level = 3,
  isProse = false,
}: {
  text: string;
  level?: number;
  isProse?: boolean;
}) {
  const [parser, setParser] = useState(loaded);
  useEffect(() => {
    if (parser) return undefined;
    let left = false;
    import('./markdown_tree.ts').then(
      (module) => {
        loaded = module;
        if (!left) setParser(module);
      },
      () => {},
    );
    return () => {
      left = true;
    };
  }, []);
  const elements = useMemo(
    () => parser?.markdownElements(text, level, Mention),
    [parser, text, level],
  );
  return (
    <div class={isProse ? 'markdown prose' : 'markdown'}>
      {elements ?? (
        <p class="verbatim" dir="auto">
          {text}
        </p>
      )}
    </div>
  );
}
