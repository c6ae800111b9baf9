// A value within a sentence of the rules. A member who may propose a change taps it to edit it.
import { createContext, type ComponentChildren } from 'preact';
import { useContext, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../lib/language.tsx';
import { isSame, valueAt, withValue, type Path, type Rules } from '../../lib/rules.ts';

export type Editing = {
  rules: Rules;
  /** The rules before the draft. */
  base: Rules;
  /** Whether the rules are a constitution, or will be one. */
  isFile: boolean;
  /** Whether to offer adding, naming and removing parts too. */
  isRestructuring?: boolean;
  /** Missing if the reader cannot change the rules. */
  change?: (rules: Rules) => void;
};

export const EditingContext = createContext<Editing>({ rules: {}, base: {}, isFile: false });
export const useEditing = () => useContext(EditingContext);

/** Shows a form in a modal dialog. Browsers return the focus to its opener. */
export function Dialog({
  title,
  confirm,
  save,
  close,
  children,
}: {
  title: string;
  confirm: string;
  save: () => void;
  close: () => void;
  children: ComponentChildren;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const submit = (event: Event) => {
    event.preventDefault();
    dialog.current?.close();
    save();
  };
  return (
    <dialog class="rule-editor" ref={dialog} aria-labelledby={id} onClose={close}>
      <form class="stack" onSubmit={submit}>
        <h2 id={id}>{title}</h2>
        {children}
        <div class="row wrap">
          <button class="button main">{confirm}</button>
          <button class="button" type="button" onClick={() => dialog.current?.close()}>
            {t('Cancel')}
          </button>
        </div>
      </form>
    </dialog>
  );
}

type Edit<T> = {
  /** The question that the dialog asks. */
  question: string;
  start: T;
  editor: (value: T, set: (value: T) => void) => ComponentChildren;
};

/** Shows a button that opens an editor, and changes the draft by `apply`. */
export function EditButton<T>({
  look,
  apply,
  question,
  start,
  editor,
  children,
}: Edit<T> & { look: string; apply: (value: T) => Rules; children: ComponentChildren }) {
  const { change } = useEditing();
  const [held, hold] = useState<{ value: T } | null>(null);
  // Saving an untouched value would write its default into the file, which counts as a change.
  const save = (value: T) => isSame(value, start) || change?.(apply(value));
  return (
    <>
      <button
        type="button"
        class={look}
        aria-haspopup="dialog"
        onClick={() => hold({ value: start })}
      >
        {children}
      </button>
      {held && (
        <Dialog
          title={question}
          confirm={t('Put it in the draft')}
          save={() => save(held.value)}
          close={() => hold(null)}
        >
          {editor(held.value, (value) => hold({ value }))}
        </Dialog>
      )}
    </>
  );
}

/** Shows `words` for the value at `path`. By default, the editor's value replaces that one. */
export function Value<T>({
  path,
  words,
  apply,
  isChanged,
  ...edit
}: Edit<T> & { path: Path; words: string; apply?: (value: T) => Rules; isChanged?: boolean }) {
  const { rules, base, change } = useEditing();
  if (!change) return <bdi class="fixed-value">{words}</bdi>;
  const differs = isChanged ?? !isSame(valueAt(rules, path), valueAt(base, path));
  return (
    <EditButton
      look={differs ? 'value changed' : 'value'}
      apply={apply ?? ((value) => withValue(rules, path, value))}
      {...edit}
    >
      <bdi>{words}</bdi>
      {differs && <span class="unseen"> {t('(changed)')}</span>}
    </EditButton>
  );
}
