// A text field for Markdown with a preview, which completes the ids of members after "@".
import type { ComponentChildren, RefObject } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type * as Api from '../lib/answers.d.ts';
import { findMembers, startedMention } from '../lib/mention.ts';
import { plural } from '../lib/numbers.ts';
import { Markdown } from './markdown.tsx';

export const bytesOf = (text: string) => new TextEncoder().encode(text).length;

/** Completes mentions in a text field. */
function useMentions(field: RefObject<HTMLTextAreaElement | null>, change: (text: string) => void) {
  const [found, setFound] = useState<Api.Member[]>([]);
  const [active, setActive] = useState(0);
  const asked = useRef(0);
  const look = async () => {
    const { value = '', selectionStart = 0 } = field.current ?? {};
    const start = startedMention(value.slice(0, selectionStart));
    const question = (asked.current += 1);
    const members = start === null ? [] : await findMembers(start).catch(() => []);
    if (question !== asked.current) return; // a later search has begun
    setFound(members);
    setActive(0);
  };
  const close = () => {
    asked.current += 1;
    setFound([]);
  };
  const insert = (id: string) => {
    const area = field.current;
    if (!area) return;
    const from =
      area.selectionStart - (startedMention(area.value.slice(0, area.selectionStart)) ?? '').length;
    area.setRangeText(`${id} `, from, area.selectionStart, 'end');
    change(area.value);
    area.focus();
    close();
  };
  const press = (event: KeyboardEvent) => {
    if (found.length === 0) return;
    const step = { ArrowDown: 1, ArrowUp: found.length - 1 }[event.key];
    if (step) setActive((active + step) % found.length);
    else if (event.key === 'Enter' || event.key === 'Tab') insert(found[active].id);
    else if (event.key === 'Escape') close();
    else return;
    event.preventDefault();
  };
  return { found, active, look, insert, press, close };
}

/** Shows the field. `most` is its limit in bytes, and `submit` runs on Ctrl+Enter. */
export function Writing({
  label,
  value,
  change,
  most,
  help,
  wrong,
  focus = false,
  rows = 4,
  submit,
}: {
  label: ComponentChildren;
  value: string;
  change: (text: string) => void;
  most: number;
  help?: ComponentChildren;
  wrong?: ComponentChildren;
  focus?: boolean;
  rows?: number;
  submit?: () => void;
}) {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [preview, setPreview] = useState(false);
  const { found, active, look, insert, press, close } = useMentions(field, change);
  useLayoutEffect(() => {
    if (focus) field.current?.focus();
  }, []);
  const tooLong = bytesOf(value) - most;
  const problem = wrong || (tooLong > 0 && `This is too long by ${plural(tooLong, 'character')}.`);
  const keyDown = (event: KeyboardEvent) => {
    if (submit && event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit();
    else press(event);
  };
  const described =
    [help && `${id}-help`, problem && `${id}-wrong`].filter(Boolean).join(' ') || undefined;
  return (
    <div class="field writing">
      <div class="row spread">
        <label for={id}>{label}</label>
        {value.trim() !== '' && (
          <button
            type="button"
            class="link small"
            aria-pressed={preview}
            onClick={() => setPreview(!preview)}
          >
            Preview
          </button>
        )}
      </div>
      {help && (
        <p class="help" id={`${id}-help`}>
          {help}
        </p>
      )}
      <div class="completed">
        <textarea
          id={id}
          ref={field}
          rows={rows}
          value={value}
          onInput={(event) => {
            change(event.currentTarget.value);
            look();
          }}
          onKeyDown={keyDown}
          onClick={look}
          onBlur={close}
          aria-autocomplete="list"
          aria-controls={found.length > 0 ? `${id}-found` : undefined}
          aria-activedescendant={found.length > 0 ? `${id}-${active}` : undefined}
          aria-describedby={described}
          aria-invalid={problem ? 'true' : undefined}
        />
        {found.length > 0 && (
          <ul class="found" role="listbox" id={`${id}-found`} aria-label="Members">
            {found.map((member, i) => (
              <li
                id={`${id}-${i}`}
                role="option"
                aria-selected={i === active}
                onMouseDown={(event) => {
                  event.preventDefault();
                  insert(member.id);
                }}
              >
                <b>{member.id}</b>
                {member.name && member.name !== member.id && (
                  <>
                    {' '}
                    <span class="quiet">{member.name}</span>
                  </>
                )}
              </li>
            ))}
          </ul>
        )}
        <span class="hidden" role="status">
          {found.length > 0 &&
            `${plural(found.length, 'member')}: choose with the arrow keys and Enter`}
        </span>
      </div>
      {problem && (
        <p class="wrong" id={`${id}-wrong`} role="alert">
          {problem}
        </p>
      )}
      {preview && value.trim() !== '' && (
        <div class="preview" role="group" aria-label="Preview">
          <Markdown text={value} />
        </div>
      )}
    </div>
  );
}
