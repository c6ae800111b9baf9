// A field that finds a member by name. The cluster searches, so it works with any number of them.
import { useRef, useState } from 'preact/hooks';
import type { ComponentChildren } from 'preact';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { membersSpelled } from '../lib/member_id.ts';
import { byName, searchWords } from '../lib/members.ts';
import { useSettled } from '../lib/settled.ts';
import { Input } from './input.tsx';
import { Failure } from './parts.tsx';
import { Face, Name } from './person.tsx';

const SHOWN = 8;

/** Returns the first members with these words in their name, and those with this id. */
async function membersNamed(words: string) {
  const found = new Map((await membersSpelled(words)).map((member) => [member.id, member]));
  for (let after: string | undefined; found.size < SHOWN;) {
    const page = await get('members', { named: words, limit: SHOWN, after });
    for (const member of page.items) found.set(member.id, member);
    after = page.next ?? page.items.at(-1)?.id;
    if (!page.more || !after) break;
  }
  return byName([...found.values()]).filter(({ status }) => status !== 'revoked');
}

/** `value` is the id of the chosen member, or ''. */
export function MemberPicker({
  label,
  help,
  value,
  change,
}: {
  label: string;
  help?: ComponentChildren;
  value: string;
  change: (id: string) => void;
}) {
  const [typed, setTyped] = useState('');
  const words = useSettled(searchWords(typed));
  const found = useLoaded(words ? `named ${words}` : null, () => membersNamed(words));
  const box = useRef<HTMLDivElement>(null);
  const choose = (id: string) => {
    setTyped('');
    change(id);
    box.current?.querySelector('input')?.focus();
  };
  return (
    <div class="stack tight" ref={box}>
      <Input
        label={label}
        help={help ?? t('Type a part of the name.')}
        value={typed}
        change={(text) => {
          setTyped(text);
          if (value) change('');
        }}
        autocomplete="off"
      />
      <div class="picks" aria-live="polite">
        {value && (
          <p class="row">
            <Face id={value} />
            <b>
              <Name id={value} />
            </b>
          </p>
        )}
        {found.value?.length === 0 && <p class="small">{t('Nobody has this name.')}</p>}
        {found.value?.map((member) => (
          <button type="button" key={member.id} onClick={() => choose(member.id)}>
            <span>
              <Name id={member.id} />
            </span>
          </button>
        ))}
      </div>
      {found.problem && <Failure problem={found.problem} retry={found.reload} />}
    </div>
  );
}
