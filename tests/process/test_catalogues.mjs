// Compares each translation with English: the same messages, the same placeholders, and the plural forms that Intl knows for the language.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { catalogueOf, languages, sentencesOf, sources } from '../../tools/conclave-web/pages/sentences.mjs';
import { sourceDirectory } from './support/cluster.mjs';

// Further forms, such as the Portuguese one for millions, fall back to `other`.
const COUNTS = Array.from({ length: 1200 }, (_, count) => count);
const formsByCount = Object.fromEntries(languages().map((language) => {
  const rules = new Intl.PluralRules(language);
  return [language, COUNTS.map((count) => rules.select(count))];
}));
const formsOf = (language) => [...new Set(['other', ...formsByCount[language]])].sort();
const placeholdersOf = (text) => [...new Set(text.match(/\{[^}]*\}?/g))].sort();
const readWords = (language) => JSON.parse(fs.readFileSync(path.join(sourceDirectory, `src/client/words/${language}.json`), 'utf8'));

// Returns the messages of src/client/words like those of the pages: a text, or an object of plural forms.
function wordsOf(language) {
  const messages = new Map();
  for (const [id, text] of Object.entries(readWords(language)).filter(([each]) => each !== 'language' && !each.startsWith('plural.'))) {
    const [, stem, form] = /^(.*)_(zero|one|two|few|many|other)$/.exec(id) ?? [];
    const isPlural = form !== undefined && `${stem}_one` in english && `${stem}_other` in english;
    messages.set(isPlural ? stem : id, isPlural ? { ...messages.get(stem), [form]: text } : text);
  }
  return messages;
}

function problemOf(language, original, translated) {
  if (translated === undefined) return 'is missing';
  const isPlural = typeof original !== 'string';
  if (isPlural && `${Object.keys(translated).sort()}` !== `${formsOf(language)}`) return `needs the forms ${formsOf(language)}`;
  for (const [form, text] of isPlural ? Object.entries(translated) : [['', translated]]) {
    if (typeof text !== 'string' || text === '') return 'needs a text';
    if (/##|\p{Cc}/u.test(text.replaceAll('\n', ''))) return 'has a note or a control character';
    // A form for one number may say it in a word.
    const isOneNumber = isPlural && formsByCount[language].filter((each) => each === form).length === 1;
    const [wanted, found] = [original.other ?? original, text].map((each) => placeholdersOf(each).filter((name) => !isOneNumber || name !== '{count}'));
    if (`${found}` !== `${wanted}`) return `${form} needs the placeholders ${wanted}`;
  }
  return null;
}

const problemsOf = (language, originals, translations) => [
  ...[...originals].map(([key, original]) => [key, problemOf(language, original, translations.get(key))]).filter(([, problem]) => problem),
  ...[...translations.keys()].filter((key) => !originals.has(key)).map((key) => [key, 'is not used']),
].map((pair) => pair.join(': '));

const english = readWords('en');
const sentences = new Map(sources().flatMap((file) => [...sentencesOf(file)]));

test('the languages are German, Portuguese and Arabic', () => assert.deepEqual(languages().sort(), ['ar', 'de', 'pt']));

for (const language of languages()) {
  test(`${language}: the pages`, () => assert.deepEqual(problemsOf(language, sentences, catalogueOf(language)), []));
  test(`${language}: rules, results and mails`, () => assert.deepEqual(problemsOf(language, wordsOf('en'), wordsOf(language)), []));

  test(`${language}: the patterns choose the same plural forms as Intl`, () => {
    const patterns = Object.entries(readWords(language)).filter(([id]) => id.startsWith('plural.'))
      .map(([id, list]) => [id.split('.')[1], new RegExp(`^(${list.replaceAll('[!', '[^').replaceAll('*', '.*').replaceAll(' ', '|')})$`)]);
    assert.deepEqual(COUNTS.filter((count) => (patterns.find(([, pattern]) => pattern.test(count))?.[0] ?? 'other') !== formsByCount[language][count]), []);
  });
}
