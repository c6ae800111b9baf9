// Makes texts comparable for searches and filters, much as the cluster's search does
// (src/governance/query/match.c).

/** What people type for the characters that Unicode does not decompose. */
const PLAIN: Partial<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  ð: 'd',
  ø: 'o',
  þ: 'th',
  đ: 'd',
  ħ: 'h',
  ı: 'i',
  ł: 'l',
  ŋ: 'n',
  œ: 'oe',
  ŧ: 't',
  ς: 'σ',
  ʻ: "'",
  ʼ: "'",
  '‘': "'",
  '’': "'",
};

/** Returns the text in lower case and without accents: "lodz" for "Łódź". */
export const foldedText = (text: string) =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}/gu, '')
    .replace(/\P{ASCII}/gu, (character) => PLAIN[character] ?? character);

/** Returns whether the text contains all words, however they are spelled. */
export function hasWords(text: string, words: string[]) {
  const folded = foldedText(text);
  return words.every((word) => folded.includes(foldedText(word)));
}
