// The language of the pages, and their sentences in it.
//
// Sources have each sentence in English, as a literal in a call of `t` or `tx`. The English text is
// also its key in the catalogues (../languages). A key may end with `##` and a note that tells
// equal words apart: 'Open##a state'.
import { translateWith } from 'conclave-client/words.ts';
import type { ComponentChildren } from 'preact';
import { ROOT } from './root.ts';
import { sentenceKey } from './sentence_key.ts';
import { firstMember, ifAllowed, isBorrowed, personal, tabMember } from './storage.ts';

/** The languages of the pages, each with its own name for itself. */
export const LANGUAGES = { en: 'English', de: 'Deutsch', pt: 'Português', ar: 'العربية' };
export type Language = keyof typeof LANGUAGES;

const CHOICE = 'conclave-language';

const isLanguage = (tag: string): tag is Language => Object.hasOwn(LANGUAGES, tag);

const ownChoice = () => ifAllowed(() => localStorage.getItem(personal(CHOICE))) ?? '';

const wishes = globalThis.navigator?.languages ?? [];

const languageAfter = (choice: string) =>
  [choice, ...wishes].map((tag) => tag.split('-')[0] ?? '').find(isLanguage) ?? 'en';

/** A newcomer's or the member's choice, else the browser's, else English. */
export const language: Language = languageAfter(
  ifAllowed(() => sessionStorage.getItem(CHOICE)) ?? ownChoice(),
);

/** Returns false if somebody other than this tab's member has chosen the page's language. */
export const isOwnLanguage = () => !isBorrowed() && language === languageAfter(ownChoice());

/** The argument for `Intl`: the language, with the browser's region if it has one for it. */
export const locale = wishes.find((tag) => tag.startsWith(`${language}-`)) ?? language;

/** Stores the member's choice, and loads the page again in that language. */
export function chooseLanguage(chosen: Language) {
  // Somebody who is not in yet must not change the language of this browser's members.
  const isNewcomer = firstMember() && (!tabMember() || /\/(join|lost)$/.test(location.pathname));
  sessionStorage.setItem(CHOICE, chosen);
  if (!isNewcomer) settleLanguage(true);
  location.reload();
}

/** Ends a newcomer's choice of a language. If `isKept`, it becomes that of this tab's member. */
export const settleLanguage = (isKept: boolean) =>
  ifAllowed(() => {
    const chosen = sessionStorage.getItem(CHOICE);
    sessionStorage.removeItem(CHOICE);
    if (chosen && isKept) localStorage.setItem(personal(CHOICE), chosen);
  });

type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };
/** A sentence, or its plural forms, of which the value `count` chooses one. */
type Message = string | { one: string; other: string };

const catalogue = new Map<string, string | Forms>();
const plurals = new Intl.PluralRules(language);
const numbers = new Intl.NumberFormat(locale);

const loads = new Map<string, Promise<void>>();

async function loadPart(part: string) {
  const edition = document.documentElement.dataset.sentences;
  const response = await fetch(
    `${location.origin}${ROOT}/assets/${language}-${part}-${edition}.json`,
  );
  if (!response.ok) throw new Error(`the catalogue "${language}": status ${response.status}`);
  const messages = (await response.json()) as Record<string, string | Forms>;
  for (const [key, message] of Object.entries(messages)) catalogue.set(key, message);
}

/**
 * Loads the part of the catalogue that the page at `path` needs (build.mjs). If that fails, the
 * page is in English, and the next one tries again.
 */
export async function loadSentences(path: string) {
  Object.assign(document.documentElement, {
    lang: language,
    dir: language === 'ar' ? 'rtl' : 'ltr',
  });
  if (language === 'en') return;
  const own =
    path === '/'
      ? 'home'
      : ['/join', '/sign-in'].includes(path)
        ? 'join'
        : path.startsWith('/polls/')
          ? 'poll'
          : 'all';
  const part = loads.has('all') ? 'all' : own;
  const load = loads.get(part) ?? loadPart(part);
  loads.set(part, load);
  await load.catch((error: unknown) => {
    loads.delete(part);
    console.warn(error);
  });
}

/** For a form that few people open, and whose sentences the first pages lack (build.mjs). */
export const loadAllSentences = () => loadSentences('/any');

/** Returns a module about keys with its sentences, which only the pages for joining have. */
export const withKeySentences = async <Module,>(loading: Promise<Module>) =>
  (await Promise.all([loading, loadSentences('/join')]))[0];

/** Returns the message's texts at even places, and the names of its placeholders between them. */
function partsOf(message: Message, count: unknown) {
  const found: string | Forms =
    catalogue.get(sentenceKey(typeof message === 'string' ? message : message.other)) ?? message;
  const text =
    typeof found === 'string' ? found : (found[plurals.select(Number(count))] ?? found.other);
  return text.replace(/##.*/, '').split(/\{(\w+)\}/);
}

/**
 * Returns a sentence as a string: t('Remove {name}', { name }), or
 * t({ one: '{count} vote', other: '{count} votes' }, { count }). Call it while rendering, not while
 * a module is loaded.
 */
export const t = (message: Message, values: Record<string, string | number> = {}) =>
  partsOf(message, values.count)
    .map((part, at) => {
      const value = at % 2 === 0 ? part : values[part];
      return typeof value === 'number' ? numbers.format(value) : value;
    })
    .join('');

translateWith(t);

/**
 * Like `t`, for the content of an element. Values may be elements, and strings keep their own
 * direction. So use this for every sentence with a name or a member's text.
 */
export const tx = (message: Message, values: Record<string, ComponentChildren>) => (
  <>
    {partsOf(message, values.count).map((part, at) => {
      if (at % 2 === 0) return part;
      const value = values[part];
      if (typeof value === 'number') return numbers.format(value);
      return typeof value === 'string' ? <bdi>{value}</bdi> : value;
    })}
  </>
);
