// The sentences of errors that members may see. They are English unless the program translates
// them, as the web pages do. Their catalogues have every literal in a call of `t`.

type Values = Record<string, string | number>;
type Translator = (sentence: string, values?: Values) => string;

let translate: Translator = (sentence, values = {}) =>
  sentence.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));

export function translateWith(translator: Translator) {
  translate = translator;
}

/** Returns a sentence with its placeholders filled in: t('Remove {name}', { name }). */
export const t: Translator = (sentence, values) => translate(sentence, values);
