// Radio buttons and checkboxes in boxes that are easy to touch.
import type { ComponentChildren } from 'preact';

/** The value of a choice, its name, and what explains it. */
export type Offer<Value = string> = [value: Value, name: string, hint?: ComponentChildren];

const Offered = ({ name, hint }: { name: string; hint: ComponentChildren }) => (
  <span>
    <b>
      <bdi>{name}</bdi>
    </b>
    {hint && <small dir="auto">{hint}</small>}
  </span>
);

/** Shows a group of radio buttons. `isList` puts each on a line of its own. */
export const Choices = <Value extends string>({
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
  choices: Offer<Value>[];
  value: string;
  choose: (value: Value) => void;
  wrong?: string;
  isList?: boolean;
}) => (
  <div
    class={`choices ${isList ? 'long' : choices.length > 3 ? 'many' : ''}`}
    role="radiogroup"
    aria-label={label}
    aria-invalid={Boolean(wrong)}
    aria-describedby={wrong ? `${name}-wrong` : undefined}
  >
    {choices.map(([choice, text, hint]) => (
      <label class="choice" key={choice}>
        <Offered name={text} hint={hint} />
        <input
          type="radio"
          name={name}
          value={choice}
          checked={value === choice}
          onChange={() => choose(choice)}
        />
      </label>
    ))}
  </div>
);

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
  choices: Offer[];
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
    {choices.map(([choice, text, hint]) => (
      <label class="choice" key={choice}>
        <Offered name={text} hint={hint} />
        <input
          type="checkbox"
          checked={chosen.includes(choice)}
          disabled={disabled.includes(choice)}
          aria-invalid={Boolean(wrong)}
          onChange={() => toggle(choice)}
        />
      </label>
    ))}
  </div>
);

/** Shows a single checkbox with its label. */
export const Tick = ({
  isOn,
  change,
  disabled,
  children,
}: {
  isOn: boolean;
  change: (isOn: boolean) => void;
  disabled?: boolean;
  children: ComponentChildren;
}) => (
  <label class="choice">
    <input type="checkbox" checked={isOn} disabled={disabled} onChange={() => change(!isOn)} />
    <span>{children}</span>
  </label>
);

/** Returns the list with `value` added, or removed if it was there. */
export const toggled = (list: string[], value: string) =>
  list.includes(value) ? list.filter((each) => each !== value) : [...list, value];
