// Form fields whose value is in the state of the page.
import type { ComponentChildren, InputHTMLAttributes } from 'preact';
import { Field } from './parts.tsx';

type InputProps = {
  label: ComponentChildren;
  help?: ComponentChildren;
  wrong?: string | null;
  value: string;
  change: (value: string) => void;
  as?: 'textarea';
  type?: 'number' | 'date' | 'datetime-local';
  onBeforeInput?: (event: InputEvent) => void;
  onKeyDown?: (event: KeyboardEvent) => void;
} & Pick<
  InputHTMLAttributes,
  | 'autocapitalize'
  | 'autocomplete'
  | 'inputmode'
  | 'max'
  | 'maxlength'
  | 'min'
  | 'required'
  | 'spellcheck'
>;

/** Shows a text field. Other attributes are passed to the element. */
export const Input = ({ label, help, wrong, value, change, as, type, ...more }: InputProps) => (
  <Field label={label} help={help} wrong={wrong}>
    {(attributes) => {
      const onInput = (event: { currentTarget: { value: string } }) =>
        change(event.currentTarget.value);
      const dir = type ? undefined : ('auto' as const);
      const shared = { dir, value, onInput, ...more, ...attributes };
      if (as === 'textarea') return <textarea {...shared} />;
      // Preact's types need an element for each type of input.
      if (type === 'number') return <input type="number" {...shared} />;
      return type ? <input type={type} {...shared} /> : <input {...shared} />;
    }}
  </Field>
);

/** Shows an input for an id, without automatic capitals and corrections. */
export const IdInput = (props: InputProps) => (
  <Input autocapitalize="none" spellcheck={false} {...props} />
);

/** Shows a field in which one of several values can be selected. */
export const Choice = <Value extends string>({
  label,
  help,
  wrong,
  value,
  change,
  options,
}: {
  label: ComponentChildren;
  help?: ComponentChildren;
  wrong?: string;
  value: Value;
  change: (value: Value) => void;
  options: [Value, string][];
}) => (
  <Field label={label} help={help} wrong={wrong}>
    {(attributes) => (
      <select
        onChange={({ currentTarget }) => {
          const chosen = options[currentTarget.selectedIndex];
          if (chosen) change(chosen[0]);
        }}
        {...attributes}
      >
        {options.map(([each, text]) => (
          <option value={each} selected={each === value}>
            {text}
          </option>
        ))}
      </select>
    )}
  </Field>
);
