// Fails if the C sources of a front end read a path that no answer has (src/client/answer/answer.h). The compiler cannot check
// such a path, and at run time it reads as "".
//
// The paths are the literal arguments for a parameter `path` that follows a `struct answer`, and the {paths} in all string
// literals. The test does not know which answer a path is applied to. So it accepts a path that leads somewhere from any object in
// the OpenAPI document. A front end also reads JSON that it has built. So the test also accepts a key that is written by the
// same program, or by a library in src. Two things are not in OpenAPI: the answers of queries without a route, whose fields come
// from their descriptions, and the bodies of requests to the mailer and about lists, whose fields come from the manual.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';

const FOLDERS = ['src/client', 'src/common/json', 'tools/conclave', 'tools/conclave-web/server'];
// These read no answers: a style sheet, the named values of messages (test_catalogue.c checks them), and the JSON of Prometheus.
const EXEMPT = /\/html_style\.c$|\/words\/catalogue\.c$|\/report\/operations\//;
const TOKEN = /\/\*[^]*?\*\/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\w+|[^\s\\]/g;
const FIELD = /(?<![\\$%])\{(?!true\})([a-z0-9_.]+)(?::[a-z]+)?(?:\|[^{}]*)?\}/g;

const read = (file) => fs.readFileSync(path.join(sourceDirectory, file), 'utf8');

function sourcesIn(folder) {
  return fs.readdirSync(path.join(sourceDirectory, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return sourcesIn(file);
    return /\.[ch]$/.test(file) ? [parse(file, read(file))] : [];
  });
}

// Returns the string literals of a C source, and its calls and declarations with the tokens of each argument. Adjacent literals
// are joined. A literal is {text, offset}, and any other token a string.
function parse(file, code) {
  const tokens = [];
  for (const { 0: token, index: offset } of code.matchAll(TOKEN)) {
    if (token[0] !== '"') tokens.push(...(token.startsWith('/*') ? [] : [token]));
    else if (tokens.at(-1)?.text !== undefined) tokens.at(-1).text += token.slice(1, -1);
    else tokens.push({ text: token.slice(1, -1), offset });
  }
  const calls = [];
  const open = [];
  for (const [i, token] of tokens.entries()) {
    if (token === '(') open.push({ name: tokens[i - 1], args: [[]] });
    else if (token === ')') calls.push(open.pop());
    else if (token === ',') open.at(-1)?.args.push([]);
    else open.at(-1)?.args.at(-1).push(token);
  }
  return { file, code, calls, literals: tokens.filter(isLiteral) };
}

const isLiteral = (token) => token.text !== undefined;

// Returns a map from the name of each function that has a matching parameter to the parameter's position.
function positionsOf(sources, previous, parameter) {
  const found = new Map();
  for (const { name, args } of sources.flatMap((source) => source.calls)) {
    const words = args.map((tokens) => tokens.join(' '));
    const position = words.findIndex((each, i) => parameter.test(each) && previous.test(words[i - 1] ?? ''));
    if (position >= 0) found.set(name, position);
  }
  return found;
}

const literalsAt = (source, positions) => source.calls.flatMap(({ name, args }) => args[positions.get(name)]?.filter(isLiteral) ?? []);

function pathsIn(source, readers) {
  const packs = new Set(source.calls.filter(({ name }) => /^json_(un)?pack/.test(name)).flatMap(({ args }) => args.flat()));
  const fields = source.literals.filter((literal) => !packs.has(literal))
    .flatMap(({ text, offset }) => [...text.matchAll(FIELD)].map((match) => ({ text: match[1], offset })));
  // A literal key is a path of one step, unless it is the kind of a command.
  const keys = literalsAt(source, new Map([['answer_field', 1]])).filter(({ text }) => !text.includes('.'));
  return [...literalsAt(source, readers), ...keys, ...fields].filter(({ text }) => text !== '');
}

function keysWrittenIn(source, writers) {
  const packed = source.calls.filter(({ name }) => name === 'json_pack').flatMap(({ args }) => args.flat().filter(isLiteral));
  return [...literalsAt(source, writers), ...packed].map(({ text }) => text);
}

// Returns a function that tells whether a path exists, if a front end has built objects with `ownKeys`.
function pathFinder(description) {
  const all = [];
  (function collect(value) {
    if (value === null || typeof value !== 'object') return;
    if (value.type === 'array' || (value.type === 'object' && value.properties)) all.push(value);
    Object.values(value).forEach(collect);
  })(description);
  const follow = (schema, key) => {
    if (schema.$ref) return follow(description.components.schemas[schema.$ref.split('/').at(-1)], key);
    const alternatives = schema.anyOf ?? schema.oneOf;
    if (alternatives) return alternatives.flatMap((each) => follow(each, key));
    const item = /^\d+$/.test(key) && (schema.prefixItems ? schema.prefixItems[key] : schema.items);
    const inner = schema.properties ? Object.hasOwn(schema.properties, key) && schema.properties[key] : schema.additionalProperties ?? item;
    return inner ? [inner] : [];
  };
  return (text, ownKeys) => text.split('.')
    .reduce((schemas, key) => (schemas.length > 0 && ownKeys.has(key) ? all : schemas.flatMap((schema) => follow(schema, key))), all).length > 0;
}

const objectWith = (keys) => ({ type: 'object', properties: Object.fromEntries(keys.map((key) => [key, {}])) });

// Returns the answer of each query, with the fields that its description has in rows of its own.
function describedAnswers() {
  const rows = sourcesIn('src/common/schema/answers').flatMap(({ code }) => code.match(/^ {4}ANSWER\(.*(\n {8}.*)*/gm) ?? []);
  return rows.map((row) => objectWith([...row.matchAll(/^ {8}(?:F|MAY)\("(\w+)"/gm)].map((match) => match[1])));
}

// Returns the fields in the column `body` of the tables in the section that has `text`.
function requestKeys(text) {
  const rows = read('docs/reference/HTTP.md').split(/^## /m).find((section) => section.includes(text)).match(/^\|`.*/gm);
  return rows.flatMap((row) => row.split('|')[2].match(/`[^`]*`/g) ?? []).flatMap((code) => code.match(/\w+/g));
}

const programOf = ({ file }) => file.split('/', 2).join('/');

// Returns "file:line: path" for each unknown path, and the number of all paths.
function check(sources, exists) {
  const readers = positionsOf(sources, /^struct answer \w+$/, /^const char \* path$/).set('answer_foreach', 2).set('answer_foreach_field', 3);
  const writers = positionsOf(sources, /^(struct answer \w+|json_t \* \w+|)$/, /^const char \* (key|name)$/);
  for (const name of writers.keys()) if (!/(^|_)(set|put|add|compose|param)(_|$)/.test(name)) writers.delete(name);
  writers.set('json_object_set', 1).set('json_object_set_new', 1).set('answer_field_object', 1);
  const written = sources.map((source) => ({ program: programOf(source), keys: keysWrittenIn(source, writers) }));
  const result = { unknown: [], count: 0 };
  for (const source of sources.filter(({ file }) => !EXEMPT.test(file))) {
    const ownKeys = new Set(written.filter(({ program }) => program.startsWith('src/') || program === programOf(source)).flatMap(({ keys }) => keys));
    if (source.file.startsWith('tools/conclave/services/mailer/request')) requestKeys('|`owners`|').forEach((key) => ownKeys.add(key));
    if (source.file.endsWith('api/people.c')) requestKeys('|`people/match`|').forEach((key) => ownKeys.add(key));
    for (const { text, offset } of pathsIn(source, readers)) {
      result.count++;
      if (!exists(text, new Set()) && !exists(text, ownKeys)) result.unknown.push(`${source.file}:${source.code.slice(0, offset).split('\n').length}: ${text}`);
    }
  }
  return result;
}

test('the paths that front ends read', async (t) => {
  const { status, out, error } = await run(path.join(binaryDirectory, 'conclave-web'), ['--openapi']);
  assert.equal(status, 0, error);
  const exists = pathFinder({ ...JSON.parse(out), described: describedAnswers() });
  const sources = FOLDERS.flatMap(sourcesIn);

  await t.test('exist', () => {
    const { unknown, count } = check(sources, exists);
    t.diagnostic(`${count} paths`);
    assert.deepEqual(unknown, [], 'mend the path, or describe the field in src/common/schema/answers');
    assert(count > 500, `only ${count} paths were found`);
  });

  await t.test('are found in calls, templates and columns', () => {
    const sample = parse('tools/sample/sample.c', `
      answer_text(poll, "roll.heads"); answer_u64(poll, "roll.haeds"); /* answer_text(poll, "comment") */
      answer_foreach (each, answer_at(poll, "questions.0"), is_new ? "optoins" : "options") {}
      answer_format(poll, "{opened_at:time} by {autor|the track}" "[ {verdict.support.2}]");
      columns = {{"CLOSES", 0, "{close_at:time}"}};
      json_object_set_new(poll, "mine", value); answer_has(poll, "mine");
      answer_field(logo, "picture"); answer_field(logo, "pictrue"); answer_field(effect, "poll.close"); answer_has(poll, "ids");`);
    const headers = sources.filter(({ file }) => file === 'src/client/answer/answer.h');
    assert.deepEqual(check([...headers, sample], exists).unknown.map((each) => each.replace('tools/sample/sample.c:', '')).sort(),
      ['2: roll.haeds', '3: optoins', '4: autor', '4: verdict.support.2', '5: close_at', '7: ids', '7: pictrue']);
  });
});
