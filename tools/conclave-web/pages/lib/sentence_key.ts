/**
 * Returns the short key under which a served catalogue has the translation of an English sentence.
 * The sentences themselves would be a quarter of its bytes, and the scripts have them already. The
 * key is the hash FNV-1a, of UTF-16 code units. build.mjs refuses two sentences with the same key.
 */
export function sentenceKey(sentence: string) {
  let hash = 0x811c9dc5;
  for (let at = 0; at < sentence.length; at++)
    hash = Math.imul(hash ^ sentence.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(36);
}
