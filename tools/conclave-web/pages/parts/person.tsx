// Members as people see them: names and faces. Pages never show a member's id.
import { pathOf } from '../lib/api.ts';
import { locale } from '../lib/language.tsx';
import { distinctionOf, useMember } from '../lib/names.ts';

const HUES = 8;

const letters = new Intl.Segmenter(locale, { granularity: 'grapheme' });

/** Returns the first letters of the first and last word. Other scripts than these get only one. */
export function initialsOf(name: string) {
  const words = name.match(/[\p{L}\p{N}]\S*/gu) ?? [];
  const [first = '', ...rest] = words.map(
    (word) => letters.segment(word).containing(0)?.segment ?? '',
  );
  const hasInitials = /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}]/u.test(first);
  return (hasInitials ? first + (rest.at(-1) ?? '') : first).toLocaleUpperCase(locale);
}

const hueOf = (id: string) =>
  [...id].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 9973, 0) % HUES;

export const Distinction = ({ text }: { text?: string | null }) =>
  text ? <span class="namesake"> ({text})</span> : null;

/** Shows the name of a member. Equal names show their dates of joining. */
export function Name({ id, link = false }: { id: string; link?: boolean }) {
  const member = useMember(id);
  const distinction = member && distinctionOf(member);
  const name = (
    <>
      <bdi>{member === undefined ? '…' : member?.name || id}</bdi>
      <Distinction text={distinction} />
    </>
  );
  return link ? (
    <a class="name" href={`/${pathOf('members', id)}`}>
      {name}
    </a>
  ) : (
    name
  );
}

/**
 * Shows the initials of a member. The colour follows from the id, and programs are square. With
 * `name`, nothing is loaded, so it also serves for people who are not members. `away` is for those
 * who have not joined.
 */
export function Face({
  id,
  size = '',
  name,
  away = false,
}: {
  id: string;
  size?: '' | 's' | 'l';
  name?: string;
  away?: boolean;
}) {
  const member = useMember(name === undefined ? id : '');
  const shape = member && member.kind !== 'person' ? 'agent' : '';
  return (
    <span
      class={`face h${hueOf(id)} ${size} ${shape} ${away ? 'away' : ''}`}
      aria-hidden="true"
      data-initials={initialsOf(name ?? (member === undefined ? '' : member?.name || id))}
    />
  );
}

/** Shows small faces in a row. They only decorate, so a text must say who or how many they are. */
export const Faces = ({ ids, size = 's' }: { ids: string[]; size?: '' | 's' }) => (
  <span class="faces">
    {ids.map((id) => (
      <Face key={id} id={id} size={size} />
    ))}
  </span>
);

/** Shows the face and name of a member, as a link to their page. */
export const Person = ({ id }: { id: string }) => (
  <a class="person" href={`/${pathOf('members', id)}`}>
    <Face id={id} size="s" />
    <span>
      <Name id={id} />
    </span>
  </a>
);
