// Shows the changes between two texts. Colours, lines, and hidden words for screen readers mark
// added and removed parts.
import { useEffect, useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';

function Same({
  text,
  first,
  last,
  shortened,
}: {
  text: string;
  first: boolean;
  last: boolean;
  shortened: (
    text: string,
    first: boolean,
    last: boolean,
  ) => { begin: string; middle: string; end: string };
}) {
  const [open, setOpen] = useState(false);
  const { begin, middle, end } = shortened(text, first, last);
  if (open || !middle) return text;
  const lines = middle.trim().split('\n').length;
  return (
    <>
      {begin}
      <button type="button" class="link small" onClick={() => setOpen(true)}>
        {t(
          { one: '… {count} unchanged line …', other: '… {count} unchanged lines …' },
          { count: lines },
        )}
      </button>
      {'\n'}
      {end}
    </>
  );
}

export function Diff({ before, after }: { before: string; after: string }) {
  const [tools, setTools] = useState<typeof import('../lib/changes.ts') | null>(null);
  useEffect(() => {
    import('../lib/changes.ts').then(setTools);
  }, []);
  if (!tools)
    return (
      <p class="quiet loading" role="status">
        {t('Loading …')}
      </p>
    );
  const parts = tools.changesOf(before, after);
  if (parts.every(({ kind }) => kind === 'same'))
    return <p class="quiet">{t('The text is the same.')}</p>;
  return (
    <div class="diff" dir="auto">
      {parts.map(({ kind, text }, i) => {
        if (kind === 'same')
          return (
            <Same
              key={i}
              text={text}
              first={i === 0}
              last={i === parts.length - 1}
              shortened={tools.shortened}
            />
          );
        const Mark = kind === 'added' ? 'ins' : 'del';
        return (
          <Mark>
            <span class="hidden">{kind === 'added' ? t('Added:') : t('Removed:')} </span>
            {text}
            <span class="hidden"> {t('(end)')}</span>
          </Mark>
        );
      })}
    </div>
  );
}
