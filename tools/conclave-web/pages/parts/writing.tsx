// A text field for Markdown with a preview, which completes the names of members after "@".
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren, RefObject } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { loadAllSentences, t } from '../lib/language.tsx';
import { findMember } from '../lib/member_id.ts';
import {
  findMembers,
  MENTIONS_MAX,
  splitMentions,
  startedMention,
  withIds,
  withNames,
} from '../lib/mention.ts';
import { pasteTable } from '../lib/paste.ts';
import { lazy } from './lazy.tsx';
import { Markdown } from './markdown.tsx';
import { Face, Name } from './person.tsx';

const AddDocument = lazy(async () => {
  await loadAllSentences();
  return (await import('./document_add.tsx')).AddDocument;
});

export const bytesOf = (text: string) => new TextEncoder().encode(text).length;

/**
 * Translates between `value`, which mentions members by id, and the text in the field, which has
 * their names. `nameOf` returns the name under which a member appears from then on.
 */
function useNamedText(value: string, change: (text: string) => void) {
  const names = useRef(new Map<string, string>()).current;
  const [typed, setTyped] = useState({ value, text: value });
  const isTouched = useRef(false);
  const nameOf = ({ id, name }: Api.Member) => {
    // A namesake keeps the id, or the name would stand for two members.
    const isUsable = name !== '' && !name.includes('@') && ![...names.values()].includes(name);
    if (isUsable && !names.has(id)) names.set(id, name);
    return names.get(id) ?? id;
  };
  useEffect(() => {
    const ids = [...new Set(splitMentions(value).filter((_, at) => at % 2 === 1))];
    // A member who cannot be loaded keeps the id, which mentions them all the same.
    Promise.allSettled(ids.slice(0, MENTIONS_MAX).map(findMember)).then((results) => {
      if (isTouched.current) return;
      for (const result of results)
        if (result.status === 'fulfilled' && result.value) nameOf(result.value);
      // The text must not change its meaning, as it would if it had a name after an "@".
      if (withIds(withNames(value, names), names) !== value) names.clear();
      setTyped({ value, text: withNames(value, names) });
    });
  }, []);
  const type = (text: string) => {
    const next = withIds(text, names);
    isTouched.current = true;
    setTyped({ value: next, text });
    change(next);
  };
  return { text: typed.value === value ? typed.text : withNames(value, names), type, nameOf };
}

/** Completes mentions in a text field. */
function useMentions(
  field: RefObject<HTMLTextAreaElement | null>,
  { type, nameOf }: ReturnType<typeof useNamedText>,
) {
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
  const insert = (member: Api.Member) => {
    const area = field.current;
    if (!area) return;
    const from =
      area.selectionStart - (startedMention(area.value.slice(0, area.selectionStart)) ?? '').length;
    area.setRangeText(`${nameOf(member)} `, from, area.selectionStart, 'end');
    type(area.value);
    area.focus();
    close();
  };
  const press = (event: KeyboardEvent) => {
    if (found.length === 0) return;
    const step = { ArrowDown: 1, ArrowUp: found.length - 1 }[event.key];
    if (step) setActive((active + step) % found.length);
    else if (event.key === 'Enter' || event.key === 'Tab') insert(found[active]);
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
  const [isAdding, setIsAdding] = useState(false);
  const named = useNamedText(value, change);
  const addDocument = (link: string) => {
    named.type([named.text.trimEnd(), link].filter(Boolean).join('\n\n'));
    setIsAdding(false);
    field.current?.focus();
  };
  const { found, active, look, insert, press, close } = useMentions(field, named);
  useLayoutEffect(() => {
    if (focus) field.current?.focus();
  }, []);
  const tooLong = bytesOf(value) - most;
  const problem =
    wrong ||
    (tooLong > 0 &&
      t(
        {
          one: 'This is too long by {count} character.',
          other: 'This is too long by {count} characters.',
        },
        { count: tooLong },
      ));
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
            {t('Preview')}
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
          dir="auto"
          value={named.text}
          onInput={(event) => {
            named.type(event.currentTarget.value);
            look();
          }}
          onBeforeInput={async (event) => {
            if (await pasteTable(event)) setPreview(true);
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
          <ul class="found" role="listbox" id={`${id}-found`} aria-label={t('Members')}>
            {found.map((member, i) => (
              <li
                id={`${id}-${i}`}
                role="option"
                aria-selected={i === active}
                onMouseDown={(event) => {
                  event.preventDefault();
                  insert(member);
                }}
              >
                <Face id={member.id} size="s" />
                <span>
                  <Name id={member.id} />
                </span>
              </li>
            ))}
          </ul>
        )}
        <span class="hidden" role="status">
          {found.length > 0 && t('Choose a member with the arrow keys and Enter.')}
        </span>
      </div>
      <p>
        <button
          type="button"
          class="link small"
          aria-expanded={isAdding}
          onClick={() => setIsAdding(!isAdding)}
        >
          {t('Add a document')}
        </button>
      </p>
      {isAdding && <AddDocument insert={addDocument} />}
      {problem && (
        <p class="wrong" id={`${id}-wrong`} role="alert">
          {problem}
        </p>
      )}
      {preview && value.trim() !== '' && (
        <div class="preview" role="group" aria-label={t('Preview')}>
          <Markdown text={value} />
        </div>
      )}
    </div>
  );
}
