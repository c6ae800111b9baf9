// Bundles the web pages. Writes the table that server/pages.h declares to a C file, and the bytes of
// all pages to a second file, which the C file embeds:
//
//   node build.mjs FILE.c FILE.bin
//
// Each file is there twice, plain and compressed, so the gateway does no such work. The names of
// scripts and styles contain a hash of their contents, so browsers can cache them for ever.
import * as esbuild from 'esbuild';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import zlib from 'node:zlib';
import { catalogueOf, isSource, languages, sentencesOf, sources } from './sentences.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const types = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.html': 'text/html; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
};

const options = {
  absWorkingDir: here,
  entryPoints: ['app.tsx', 'style.css'],
  bundle: true,
  splitting: true,
  format: 'esm',
  target: ['chrome120', 'firefox128', 'safari17.4'],
  minify: true,
  legalComments: 'none', // the licences are in licenses.txt instead
  entryNames: 'assets/[name]-[hash]',
  chunkNames: 'assets/[name]-[hash]',
  outdir: 'out',
  metafile: true,
  write: false,
};

// esbuild makes a file for each set of modules that the same pages import. It would cut the code of
// the first page into dozens of files, which compress badly and wait for each other. If all code
// that is loaded on demand imports app.tsx, then the code of the first page stays in one file.
const { inputs: modules } = (await esbuild.build(options)).metafile;
const importsOf = (name, wanted) =>
  modules[name].imports.filter(({ kind }) => kind === wanted).map(({ path: other }) => other);
const atStart = new Set(['app.tsx']);
for (const name of atStart)
  for (const other of importsOf(name, 'import-statement')) atStart.add(other);
const onDemand = new Set(Object.keys(modules).flatMap((name) => importsOf(name, 'dynamic-import')));
function importApp({ path: file }) {
  const name = path.relative(here, file);
  if (!onDemand.has(name) || atStart.has(name)) return undefined;
  const app = JSON.stringify(path.join(here, 'app.tsx'));
  return { contents: `import ${app};\n${fs.readFileSync(file, 'utf8')}`, loader: 'default' };
}
const bundle = await esbuild.build({
  ...options,
  plugins: [{ name: 'app', setup: (build) => build.onLoad({ filter: /\.tsx?$/ }, importApp) }],
});

const files = bundle.outputFiles.map(({ path: name, contents }) => ({
  path: `/${path.relative(path.join(here, 'out'), name)}`,
  contents: Buffer.from(contents),
  constant: true,
}));

// Replace the names of the sources in index.html by those of the bundled files.
let page = fs.readFileSync(path.join(here, 'index.html'), 'utf8');
for (const [name, { entryPoint }] of Object.entries(bundle.metafile.outputs)) {
  if (entryPoint === 'app.tsx' || entryPoint === 'style.css')
    page = page.replace(`/${entryPoint}`, `/${path.relative('out', name)}`);
}

// Name all scripts of the first page in index.html. Then browsers load them at once, instead of
// following one import after the other.
const needed = new Set();
const need = (name) => {
  for (const { path: other, kind } of bundle.metafile.outputs[name].imports) {
    if (kind !== 'import-statement' || needed.has(other)) continue;
    needed.add(other);
    need(other);
  }
};
const outputOf = (source) =>
  Object.keys(bundle.metafile.outputs).find(
    (name) => bundle.metafile.outputs[name].entryPoint === source,
  );
need(outputOf('app.tsx'));
const preloads = [...needed].map(
  (name) => `    <link rel="modulepreload" href="/${path.relative('out', name)}">\n`,
);
page = page.replace('  </head>', `${preloads.join('')}  </head>`);

// A catalogue has more bytes than a first page may have. So the pages with which people arrive get
// a part of it, with the sentences of their own scripts. lib/language.tsx chooses the part.
const LOADS_OWN_SENTENCES =
  /^(views\/|parts\/(borrowed|decided|delegations|document_add|guest_pin|room_end|shared_browser|spare_keys|statement|withhold_form)\.|lib\/borrowing\.)/;
function sourcesOf(entries) {
  const reached = new Set(entries.map(outputOf));
  for (const name of reached) {
    for (const { path: other, kind } of bundle.metafile.outputs[name]?.imports ?? []) {
      const loadsOwn = LOADS_OWN_SENTENCES.test(bundle.metafile.outputs[other].entryPoint ?? '');
      if (kind === 'import-statement' || !loadsOwn) reached.add(other);
    }
  }
  return [...reached].flatMap((name) => Object.keys(bundle.metafile.outputs[name]?.inputs ?? {}));
}
// app.tsx contains Home, which loads its own part when it is shown.
const isOfSignIn = (file) => file.startsWith('views/sign_in');
const isOfHome = (file) => /^(views\/home|parts\/(first_run|home_|meeting_item))/.test(file);
const parts = {
  home: sourcesOf(['app.tsx']),
  join: sourcesOf(['app.tsx', 'views/join.tsx', ...sources().filter(isOfSignIn)]),
  poll: sourcesOf(['app.tsx', 'views/poll.tsx']).filter((file) => !isOfHome(file)),
  all: sources(),
};
const { code: keyModule } = await esbuild.transform(
  fs.readFileSync(path.join(here, 'lib/sentence_key.ts'), 'utf8'),
  { loader: 'ts' },
);
const { sentenceKey } = await import(`data:text/javascript,${encodeURIComponent(keyModule)}`);
const sentenceOfKey = new Map();
for (const sentence of sources().flatMap((file) => [...sentencesOf(file).keys()])) {
  const other = sentenceOfKey.get(sentenceKey(sentence)) ?? sentence;
  if (other !== sentence) throw new Error(`reword "${sentence}": it has the key of "${other}"`);
  sentenceOfKey.set(sentenceKey(sentence), sentence);
}
const catalogues = languages().flatMap((language) =>
  Object.entries(parts).map(([part, inputs]) => {
    const keys = new Set(inputs.filter(isSource).flatMap((file) => [...sentencesOf(file).keys()]));
    const entries = [...catalogueOf(language)]
      .filter(([key]) => keys.has(key))
      .map(([key, text]) => [sentenceKey(key), text]);
    return [`${language}-${part}`, JSON.stringify(Object.fromEntries(entries))];
  }),
);
const edition = createHash('sha256').update(catalogues.join()).digest('hex').slice(0, 8);
for (const [name, text] of catalogues)
  files.push({
    path: `/assets/${name}-${edition}.json`,
    contents: Buffer.from(text),
    constant: true,
  });
page = page.replace('data-sentences=""', `data-sentences="${edition}"`);

files.push({ path: '/', type: types['.html'], contents: Buffer.from(page), constant: false });
files.push({
  path: '/icon.svg',
  contents: fs.readFileSync(path.join(here, 'icon.svg')),
  constant: false,
});

// Collect the licences of the bundled libraries.
const packages = new Set(
  Object.keys(bundle.metafile.inputs).flatMap(
    (name) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(name) ?? [],
  ),
);
const licenses = [...packages].sort().map((folder) => {
  const name = folder.split('node_modules/').at(-1);
  const directory = path.join(here, folder);
  const file = fs.readdirSync(directory).find((entry) => /^licen[cs]e/i.test(entry));
  if (!file) throw new Error(`${name} has no licence file`);
  return `${name}\n\n${fs.readFileSync(path.join(directory, file), 'utf8').trim()}\n`;
});
files.push({
  path: '/licenses.txt',
  contents: Buffer.from(licenses.join('\n---\n\n')),
  constant: false,
});

// The rows have the hashes of the contents. So the C file changes with the embedded file, whose
// changes ccache 4.7 overlooks.
const pieces = [];
let size = 0;
function append(data) {
  const offset = size;
  pieces.push(data);
  size += data.length;
  return `{contents + ${offset}, ${data.length}}`;
}
const rows = files.map(({ path: name, type = types[path.extname(name)], contents, constant }) => {
  const hash = createHash('sha256').update(contents).digest('hex').slice(0, 16);
  const plain = append(contents);
  const gzip = append(zlib.gzipSync(contents, { level: 9 }));
  return `    {"${name}", "${type}", "${hash}", ${plain}, ${gzip}, ${constant}},\n`;
});
const [tableFile, contentsFile] = process.argv.slice(2);
fs.writeFileSync(contentsFile, Buffer.concat(pieces));
fs.writeFileSync(
  tableFile,
  `/* Written by tools/conclave-web/pages/build.mjs. */
#include "server/pages.h"

static const unsigned char contents[] = {
#embed "${path.relative(path.dirname(tableFile), contentsFile)}"
};

const struct page_file page_files[] = {
${rows.join('')}};
const size_t page_file_count = sizeof page_files / sizeof page_files[0];
`,
);
