// Form fields whose value is in the state of the page.
import { Field } from './parts.tsx';

/** Shows a text field. Other attributes are passed to the element. */
export const Input = ({
  label,
  help,
  wrong,
  value,
  change,
  as: Tag = 'input',
  ...more
}: {
  label: any;
  help?: any;
  wrong?: string | null;
  value: string;
  change: (value: string) => void;
  as?: string;
  [attribute: string]: any;
}) => (
  <Field label={label} help={help} wrong={wrong}>
    {(attributes: any) => (
      <Tag
        value={value}
        onInput={(event: any) => change(event.target.value)}
        {...more}
        {...attributes}
      />
    )}
  </Field>
);

/** Shows an input for an id, without automatic capitals and corrections. */
export const IdInput = (props: Record<string, any>) => (
  <Input autocapitalize="none" spellcheck={false} {...props} />
);

/** Shows a field in which one of several values can be selected. */
export const Choice = ({
  label,
  help,
  value,
  change,
  options,
}: {
  label: any;
  help?: any;
  value: string;
  change: (value: string) => void;
  options: [string, string][];
}) => (
  <Field label={label} help={help}>
    {(attributes: any) => (
      <select onChange={(event: any) => change(event.target.value)} {...attributes}>
        {options.map(([each, text]) => (
          <option value={each} selected={each === value}>
            {text}
          </option>
        ))}
      </select>
    )}
  </Field>
);
