// What the frame and the door share: the group's name and logo, and the choice of a language.
import { useEffect } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { useGuests } from '../lib/guests.ts';
import { chooseLanguage, language, LANGUAGES, t, type Language } from '../lib/language.tsx';
import { useLogo } from '../lib/logo.ts';
import { setTitle } from '../lib/title.ts';

/** Returns what everybody may know of the cluster. */
export const useHello = () =>
  useAnswer('', {}, ({ type }) => type.startsWith('cluster.') || type === 'leader.changed').value;

export function Brand() {
  const hello = useHello();
  const cluster = useAnswer('cluster', { words: true }, ({ type }) => type === 'cluster.described');
  // Everybody gets `hello`, but it may come from a node that has not applied a new name yet.
  const group = (cluster.value ?? hello)?.name || 'Conclave';
  useEffect(() => setTitle({ group }), [group]);
  const logo = useLogo(cluster.value?.logo);
  return (
    <a class="brand" href="/">
      {logo ? (
        <img class="logo" src={logo} alt="" />
      ) : (
        <svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
          {[0, 1, 2, 3, 4, 5, 6, 7].map((seat) => (
            <circle cx="16" cy="8" r="2" transform={`rotate(${45 * seat} 16 16)`} />
          ))}
        </svg>
      )}
      <bdi>{group}</bdi>
    </a>
  );
}

/** Chooses the language. Translated pages always have the note that a model made them. */
export function LanguageChoice({ hasNote = language !== 'en' }: { hasNote?: boolean }) {
  const tags = Object.keys(LANGUAGES) as Language[];
  if (useGuests().guests.size > 0) return null; // the reload would sign the guests out
  return (
    <div class="row wrap">
      <select
        class="language"
        aria-label={t('Language')}
        value={language}
        onChange={({ currentTarget }) => chooseLanguage(tags[currentTarget.selectedIndex])}
      >
        {tags.map((tag) => (
          <option value={tag} lang={tag}>
            {LANGUAGES[tag]}
          </option>
        ))}
      </select>
      {hasNote && <small>{t('An AI model made the translations, so they may have errors.')}</small>}
    </div>
  );
}
