// Finds the sentences of the pages in their sources (lib/language.tsx), and keeps the catalogues in
// languages/ in step with them:
//
//   node sentences.mjs de    removes what no source has any more from languages/de.json, and prints
//                            the sentences that it lacks, by source file
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const here = path.dirname(fileURLToPath(import.meta.url));

/** The sources of the client package, whose errors the pages translate. */
const CLIENT = '../../clients/typescript/src';

const LITERAL = String.raw`'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"`;
const CALL = new RegExp(
  String.raw`(?<![\w.])tx?\(\s*(?:(${LITERAL})|\{\s*one:\s*(${LITERAL}),\s*other:\s*(${LITERAL}))`,
  'g',
);

const textOf = (literal) =>
  JSON.parse(
    `"${literal.slice(1, -1).replace(/\\.|"/g, (mark) => ({ "\\'": "'", '"': '\\"' })[mark] ?? mark)}"`,
  );

/** Returns the sentences of a source file by their keys. Plurals are { one, other }. */
export function sentencesOf(file) {
  const code = fs.readFileSync(path.join(here, file), 'utf8').replace(/^\s*(\/\/|\/?\*).*/gm, '');
  return new Map(
    [...code.matchAll(CALL)].map(([, text, one, other]) =>
      text
        ? [textOf(text), textOf(text)]
        : [textOf(other), { one: textOf(one), other: textOf(other) }],
    ),
  );
}

export const isSource = (file) => /(?<!\.d)\.tsx?$/.test(file) && !file.includes('node_modules');

const sourcesIn = (folder) =>
  fs.readdirSync(path.join(here, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : sourcesIn(file);
    return isSource(file) ? [file] : [];
  });

/** Returns the paths of all sources, from the folder of the pages. */
export const sources = () => [...sourcesIn(''), ...sourcesIn(CLIENT)];

const fileOf = (language) => path.join(here, 'languages', `${language}.json`);

export const languages = () =>
  fs.readdirSync(path.join(here, 'languages')).map((name) => path.basename(name, '.json'));

export const catalogueOf = (language) =>
  new Map(Object.entries(JSON.parse(fs.readFileSync(fileOf(language), 'utf8'))));

function update(language) {
  const catalogue = catalogueOf(language);
  const seen = new Set();
  const missing = {};
  for (const file of sources()) {
    for (const [key, english] of sentencesOf(file)) {
      if (!seen.has(key) && !catalogue.has(key)) (missing[file] ??= {})[key] = english;
      seen.add(key);
    }
  }
  const rows = [...seen]
    .sort()
    .filter((key) => catalogue.has(key))
    .map((key) => `  ${JSON.stringify(key)}: ${JSON.stringify(catalogue.get(key))}`);
  fs.writeFileSync(fileOf(language), `{\n${rows.join(',\n')}\n}\n`);
  console.log(JSON.stringify(missing, null, 2));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (languages().includes(process.argv[2])) update(process.argv[2]);
  else {
    console.error(`usage: node sentences.mjs ${languages().join('|')}`);
    process.exitCode = 2;
  }
}
