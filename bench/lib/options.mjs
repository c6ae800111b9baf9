// Reads the options of a scenario as its help declares them, in lines of these forms:
//
//   --quick            a switch
//   --rounds N         a whole number above 0, here from 1 to 9 (default 5)
//   --delay MS         like S and US: any number above 0
//   --clients N,...    whole numbers above 0
//   --out DIR          like FILE: a path
//   --policy yes|no    one of these words
//   ballots            a part, which can be chosen by its name
//
// `--open-s` becomes `options.openS`. `options.parts` has the chosen parts, or else all that do not
// say "on request". `options.titles` has the description of each part.
import path from 'node:path';
import { binaryDirectory } from '../../tests/process/support/cluster.mjs';

export class UsageError extends Error {}

export const COMMON_HELP = `options of all scenarios that start a cluster:
  --programs DIR  the programs to measure, such as another version (default: CONCLAVE_BIN_DIR)
  --port N        listen on 127.0.0.1 from this port on (default: CONCLAVE_BENCH_PORT, or a free one)

The programs and the load generators come from CONCLAVE_BIN_DIR (default build/release). Data goes
below TMPDIR, which should be on a real disk. Everything that is started is stopped at the end.

exit status: 0 measured, 1 failed, 2 wrong usage, 77 skipped`;

// The values of the common options, for the library. Port 0 is a free one.
export const common = { programs: binaryDirectory, port: 0 };

function parseValue({ flag, kind, text }, word = '') {
  const refuse = (expected) => {
    throw new UsageError(`${flag} takes ${expected}, not "${word}"`);
  };
  if (kind === 'DIR' || kind === 'FILE') return word ? path.resolve(word) : refuse('a path');
  if (kind.includes('|')) return kind.split('|').includes(word) ? word : refuse(kind);
  if (kind === 'N,...') {
    return word.split(/[, ]/).map((item) => parseValue({ flag, kind: 'N', text }, item));
  }
  const number = Number(word);
  if (!(number > 0 && Number.isFinite(number))) refuse('a number above 0');
  if (kind === 'N' && !Number.isSafeInteger(number)) refuse('a whole number');
  const [range, min, max] = /from (\d+) to (\d+)/.exec(text) ?? [];
  return range && (number < min || number > max) ? refuse(`a number ${range}`) : number;
}

// Returns the options. `expected` says, for an error, what a word without dashes should have been.
export function parseOptions(help, words, expected) {
  const options = { ...common, parts: [], titles: {} };
  const declared = new Map();
  const lines = `${help}\n${COMMON_HELP}`.matchAll(/^ {2}([\w-]+)(?: (\S+))? {2,}(.*)/gm);
  for (const [, flag, kind, text] of lines) {
    if (!flag.startsWith('--')) {
      options.titles[flag] = text;
      continue;
    }
    const key = flag.slice(2).replace(/-(.)/g, (_, letter) => letter.toUpperCase());
    declared.set(flag, { flag, kind, text, key });
    const preset = /\(default (\S+)\)/.exec(text);
    if (preset) options[key] = parseValue(declared.get(flag), preset[1]);
  }
  const port = process.env.CONCLAVE_BENCH_PORT;
  if (port) options.port = parseValue({ flag: 'CONCLAVE_BENCH_PORT', kind: 'N' }, port);

  const parts = Object.keys(options.titles);
  while (words.length > 0) {
    const word = words.shift();
    const option = declared.get(word);
    if (option) options[option.key] = option.kind ? parseValue(option, words.shift()) : true;
    else if (parts.includes(word)) options.parts.push(word);
    else
      throw new UsageError(`there is no ${word.startsWith('-') ? 'option' : expected} "${word}"`);
  }
  if (options.parts.length === 0) {
    options.parts = parts.filter((part) => !options.titles[part].includes('on request'));
  }
  Object.assign(common, { programs: options.programs, port: options.port });
  return options;
}
