// The button that takes texts down, and the link to the ground of one that was taken down.
// docs/reference/MEMBERSHIP.md has the rules. The form is loaded only for officers who open it.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { loadAllSentences, t } from '../lib/language.tsx';
import { may, useReader } from '../lib/reader.ts';
import { isWithheld } from '../lib/visible.ts';
import { Action } from './parts.tsx';
import type { WithholdForm } from './withhold_form.tsx';

type Text = string | null | undefined;

/** Returns the texts of a question and of its options. */
export const textsOfQuestion = ({ title, options = [] }: Api.Tally): Text[] => [
  title,
  ...options.flatMap((option) => [option.title, option.description]),
];

/**
 * Stands beside `texts`. `of` is the member whose name, comment or reason they are, so that equal
 * texts of others stay. `more` loads texts that are not on the page, such as earlier versions.
 * With `hasMore`, the button is there even if the page shows none of them. With `isBarred` it
 * is not, because the texts are about the reader.
 */
export function Withhold({
  texts,
  of,
  more = async () => [],
  hasMore = false,
  isBarred = false,
  label = t('Take down'),
}: {
  texts: Text[];
  of?: string;
  more?: () => Promise<Text[]>;
  hasMore?: boolean;
  isBarred?: boolean;
  label?: string;
}) {
  const reader = useReader();
  const [form, setForm] = useState<{ Form: typeof WithholdForm; all: string[] } | null>(null);
  const shown = (some: Text[]) => [
    ...new Set(some.filter((text): text is string => Boolean(text) && !isWithheld(text))),
  ];
  const open = async () => {
    const [{ WithholdForm: Form }, others] = await Promise.all([
      import('./withhold_form.tsx'),
      more(),
      loadAllSentences(),
    ]);
    setForm({ Form, all: shown([...texts, ...others]) });
  };
  if (form)
    return (
      <form.Form
        texts={form.all.map((text) => ({ shown: text, key: text }))}
        of={of}
        close={() => setForm(null)}
      />
    );
  return (
    <>
      {texts.some(isWithheld) && (
        <a class="small screen-only" href="/withheld">
          {t('Why was this taken down?')}
        </a>
      )}
      {may(reader, 'moderate') && !isBarred && (hasMore || shown(texts).length > 0) && (
        <Action kind="link quiet" run={open}>
          {label}
        </Action>
      )}
    </>
  );
}
