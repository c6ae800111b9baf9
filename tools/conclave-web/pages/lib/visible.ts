// Shows invisible characters as escapes, such as \u200b. AI agents and the terminal get the same
// escapes from src/common/codec/text.c, and tests/web/test_hidden_text.mjs compares the two.
import { options } from 'preact';
import { t } from './language.tsx';
import { titleWords } from './steps.ts';

const INVISIBLE = /[^\P{Cc}\n\t]|[\p{Default_Ignorable_Code_Point}\u2028\u2029\ufff9-\ufffc]/u
  .source;

const PICTOGRAPH = /[\u2190-\u2bff\u{1f000}-\u{1faff}]/u.source;
const SYMBOL = `(?:${PICTOGRAPH}|[©®‼⁉™ℹ〰〽㊗㊙])`;
const IDEOGRAPH = /[\u3400-\u9fff\uf900-\ufaff\u{20000}-\u{3ffff}]/u.source;
const MONGOLIAN = /[\u1820-\u18aa]/u.source;
/**
 * Letters of the scripts that use joiners: Arabic and its neighbours, the scripts of India and
 * South-East Asia, and Mongolian.
 */
const JOINING =
  String.raw`[\u0620-\u109f\u1700-\u18af\ua800-\uabff\ufb50-\ufdff\ufe70-\ufefc` +
  String.raw`\u{10a00}-\u{11fff}\u{1e900}-\u{1e95f}]`;

/**
 * Variation selectors and joiners in the places where they change how a word or an emoji looks (UAX
 * #31, UTS #37, UTS #51).
 */
const NEEDED = [
  String.raw`(?<=${SYMBOL})[\ufe0e\ufe0f]`,
  String.raw`(?<=[#*0-9])\ufe0f\u20e3`, // a keycap
  String.raw`(?<=${IDEOGRAPH})[\ufe00-\ufe02\u{e0100}-\u{e011f}]`,
  String.raw`(?<=${MONGOLIAN})[\u180b-\u180f]`,
  String.raw`(?<=(?!${INVISIBLE})${JOINING}|${MONGOLIAN}[\u180b-\u180f])[\u200c\u200d]`,
  String.raw`(?<=${PICTOGRAPH}|${SYMBOL}\ufe0f)\u200d${PICTOGRAPH}`,
].join('|');

const tagsOf = (text: string) =>
  String.fromCodePoint(...[...text].map((letter) => 0xe0000 + letter.charCodeAt(0)));

/** The flags of England, Scotland and Wales. No other emoji has tag characters. */
const FLAGS = ['gbeng', 'gbsct', 'gbwls'].map((name) => `🏴${tagsOf(`${name}\x7f`)}`);

const FLAG_OR_HIDDEN = new RegExp(`(${FLAGS.join('|')})|(?=${INVISIBLE})(?!${NEEDED})[^]`, 'gu');

function escapeOf(character: string) {
  const point = character.codePointAt(0) ?? 0;
  return point < 0x80
    ? `\\x${point.toString(16).padStart(2, '0')}`
    : `\\u${point.toString(16).padStart(4, '0')}`;
}

/**
 * Returns the text with escapes in place of its invisible characters. A second call changes
 * nothing.
 */
export const visible = (text: string) =>
  text
    .replaceAll('\r\n', '\n')
    .replace(FLAG_OR_HIDDEN, (found, flag?: string) => flag ?? escapeOf(found));

/** Answers have this mark in the place of a withheld text. */
const WITHHELD = /\[withheld #(\d+)\]/g;

export const isWithheld = (text?: string | null) =>
  text?.startsWith('[withheld #') === true && text.replace(WITHHELD, '') === '';

const withMarksInWords = (text: string) =>
  text.replace(WITHHELD, (_, number: string) =>
    t('[taken down, no. {number}]', { number: Number(number) }),
  );

/** Translates the title that the cluster gives to an election. */
const withElectionInWords = (text: string) =>
  text.replace(/^Election: (.+)/, (_, group: string) =>
    t('Election: {group}', { group: titleWords(group.toLowerCase(), group) }),
  );

/** Returns a member's text in pieces that `withElectionInWords` leaves alone. */
export const untranslated = (text: string) => text.split(/(?<=^Election)(?=: )/);

/**
 * Installs a rendering hook that escapes the invisible characters of every text, so no page can
 * forget it. The values of input fields stay as they are, because the member signs them.
 */
export function showInvisible() {
  const { vnode: next } = options;
  options.vnode = (node) => {
    const text: { type: unknown; props: unknown } = node; // Preact's types omit its nodes for texts
    if (text.type === null && typeof text.props === 'string')
      text.props = withMarksInWords(withElectionInWords(visible(text.props)));
    next?.(node);
  };
}
