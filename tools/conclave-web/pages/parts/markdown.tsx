// Shows the Markdown texts that members write. The parser is loaded with the first text.
import { useEffect, useMemo, useState } from 'preact/hooks';

let loaded: typeof import('./markdown_tree.ts') | undefined;

/**
 * Shows Markdown as elements, never as HTML. Its headings begin at `level`. Without the parser, the
 * text is shown unformatted.
 */
export function Markdown({ text, level = 3 }: { text: string; level?: number }) {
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
  const elements = useMemo(() => parser?.markdownElements(text, level), [parser, text, level]);
  return <div class="markdown">{elements ?? <p class="verbatim">{text}</p>}</div>;
}
