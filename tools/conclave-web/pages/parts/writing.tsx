// A text field for Markdown with a preview, which completes the ids of members after "@".
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { findMembers, startedMention } from '../lib/mention.ts';
import { Markdown } from './markdown.tsx';
import type { RefObject } from 'preact';

export const bytesOf = (text: string) => new TextEncoder().encode(text).length;

/** Completes mentions in a text field. */
function useMentions(field: RefObject<HTMLTextAreaElement>, change: (text: string) => void) {
  const [found, setFound] = useState<any[]>([]);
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
  const take = (id: string) => {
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
    else if (event.key === 'Enter' || event.key === 'Tab') take(found[active].id);
    else if (event.key === 'Escape') close();
    else return;
    event.preventDefault();
  };
  return { found, active, look, take, press, close };
}

/** `most` is the limit in bytes; `submit` runs on Ctrl+Enter */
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
  label: any;
  value: string;
  change: (text: string) => void;
  most: number;
  help?: any;
  wrong?: any;
  focus?: boolean;
  rows?: number;
  submit?: () => void;
}) {
  const id = useId();
  const field = useRef<any>(null);
  const [preview, setPreview] = useState(false);
  const { found, active, look, take, press, close } = useMentions(field, change);
  useLayoutEffect(() => {
    if (focus) field.current?.focus();
  }, []);
  const tooLong = bytesOf(value) - most;
  const problem =
    wrong ||
    (tooLong > 0 &&
      `This is too long by ${tooLong.toLocaleString('en')} ${tooLong === 1 ? 'character' : 'characters'}.`);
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
          onInput={(event: any) => {
            change(event.target.value);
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
                onMouseDown={(event: Event) => {
                  event.preventDefault();
                  take(member.id);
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
            `${found.length} ${found.length === 1 ? 'member' : 'members'}: choose with the arrow keys and Enter`}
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
