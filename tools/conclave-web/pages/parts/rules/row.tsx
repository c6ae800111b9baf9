// The parts that the sections of the rules share: a section, one rule, and adding and removing.
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { t } from '../../lib/language.tsx';
import { isSame, valueAt, withValue, type Path, type Rules } from '../../lib/rules.ts';
import { Input } from '../input.tsx';
import { TextValue } from './editors.tsx';
import { EditButton, useEditing } from './value.tsx';

export function RuleSection({
  title,
  add,
  children,
}: {
  title: string;
  add?: ComponentChildren;
  children: ComponentChildren;
}) {
  const id = useId();
  return (
    <section class="stack tight" aria-labelledby={id}>
      <h2 class="question" id={id}>
        {title}
      </h2>
      <ul class="list rules">{children}</ul>
      {add}
    </section>
  );
}

/**
 * Shows one rule. With `path` it is a part of the rules that has a title. `full` are the gateway's
 * sentences, which also cover what the pages cannot edit. They are hidden once the part is changed.
 */
export function Rule({
  title,
  path,
  full,
  children,
}: {
  title: string;
  path?: Path;
  full?: string[];
  children: ComponentChildren;
}) {
  const { rules, base, change, isFile, isRestructuring } = useEditing();
  const isChanged = path && !isSame(valueAt(rules, path), valueAt(base, path));
  return (
    <li>
      <h3>
        {path && isRestructuring ? (
          <TextValue path={[...path, 'title']} question={t('What do we call it?')} words={title} />
        ) : (
          <bdi>{title}</bdi>
        )}
      </h3>
      <div class="stack tight">
        {children}
        {full && full.length > 0 && !isChanged && (
          <details>
            <summary>{t('In full')}</summary>
            <ul class="stack tight small">
              {full.map((sentence) => (
                <li>{sentence}</li>
              ))}
            </ul>
          </details>
        )}
        {path && isFile && isRestructuring && (
          <div>
            <button class="button" onClick={() => change?.(withValue(rules, path, undefined))}>
              {t('Remove {title}', { title })}
            </button>
          </div>
        )}
      </div>
    </li>
  );
}

/** Shows a button that asks for a title, and adds what `apply` makes of it. */
export function Add({ label, apply }: { label: string; apply: (title: string) => Rules }) {
  return (
    useEditing().isRestructuring && (
      <div>
        <EditButton
          look="button"
          question={label}
          start=""
          apply={(title) => apply(title.trim())}
          editor={(title, set) => <Input label={t('Name')} required value={title} change={set} />}
        >
          {label}
        </EditButton>
      </div>
    )
  );
}
