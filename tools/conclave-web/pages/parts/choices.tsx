// Radio buttons and checkboxes in boxes that are easy to touch.

/** Shows a group of radio buttons. `isList` puts each on a line of its own. */
export function Choices<Value extends string>({
  name,
  label,
  choices,
  value,
  choose,
  wrong,
  isList = false,
}: {
  name: string;
  label: string;
  choices: [Value, string][];
  value: string;
  choose: (value: Value) => void;
  wrong?: string;
  isList?: boolean;
}) {
  return (
    <div
      class={`choices ${isList ? 'long' : choices.length > 5 ? 'many' : ''}`}
      role="radiogroup"
      aria-label={label}
      aria-invalid={Boolean(wrong)}
      aria-describedby={wrong ? `${name}-wrong` : undefined}
    >
      {choices.map(([choice, text]) => (
        <label class="choice">
          <input
            type="radio"
            name={name}
            value={choice}
            checked={value === choice}
            onChange={() => choose(choice)}
          />
          {text}
        </label>
      ))}
    </div>
  );
}

/**
 * Shows a group of checkboxes, each on a line of its own. `disabled` lists those that cannot be
 * changed.
 */
export const Checkboxes = ({
  name,
  label,
  choices,
  chosen,
  toggle,
  disabled = [],
  wrong,
}: {
  name: string;
  label: string;
  choices: [string, string][];
  chosen: string[];
  toggle: (value: string) => void;
  disabled?: string[];
  wrong?: string;
}) => (
  <div
    class="choices long"
    role="group"
    aria-label={label}
    aria-describedby={wrong ? `${name}-wrong` : undefined}
  >
    {choices.map(([choice, text]) => (
      <label class="choice">
        <input
          type="checkbox"
          checked={chosen.includes(choice)}
          disabled={disabled.includes(choice)}
          aria-invalid={Boolean(wrong)}
          onChange={() => toggle(choice)}
        />
        {text}
      </label>
    ))}
  </div>
);
