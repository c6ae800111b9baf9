// Tests the catalogue of messages (src/client/words/en.json): the sources and the catalogue agree, and every front end shows the words of a translation.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { binaryDirectory, Cluster, run, sourceDirectory } from './support/cluster.mjs';

const english = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'src/client/words/en.json'), 'utf8'));
const isMessage = (id) => id !== 'language' && !id.startsWith('plural.');
const stemOf = (id) => id.replace(/_(one|other)$/, '');
const valuesOf = (text) => [...text.matchAll(/\{([^}]*)\}/g)].map(([, name]) => name);
const literalsOf = (code) => [...code.matchAll(/"((?:[^"\\\n]|\\.)*)"/g)].map(([, text]) => text);

// The messages by their ids without the suffix of a plural form.
const messages = new Map(Object.entries(english).filter(([id]) => isMessage(id) && !id.endsWith('_one'))
  .map(([id, text]) => [stemOf(id), { isPlural: id !== stemOf(id), values: valuesOf(text) }]));
const idsOf = (literal) => (/\w\.$/.test(literal) ? [...messages.keys()].filter((id) => id.startsWith(literal)) : messages.has(literal) ? [literal] : []);

// Returns the files below a folder whose names match, without their comments.
function sourcesIn(folder, names) {
  return fs.readdirSync(path.join(sourceDirectory, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : sourcesIn(file, names);
    return names.test(entry.name) ? [{ file, code: fs.readFileSync(path.join(sourceDirectory, file), 'utf8').replace(/\/\*[^]*?\*\/|'"'/g, '') }] : [];
  });
}

// Returns the calls of the C functions whose names match, each with its name and the code of its arguments.
function callsOf(code, names) {
  return [...code.matchAll(new RegExp(`\\b(${names})\\(`, 'g'))].map((match) => {
    const args = [''];
    let depth = 0;
    for (const [token] of code.slice(match.index + match[0].length).matchAll(/"(?:[^"\\]|\\.)*"|[^]/g)) {
      depth += token === '(' ? 1 : token === ')' ? -1 : 0;
      if (depth < 0) break;
      if (token === ',' && depth === 0) args.push('');
      else args[args.length - 1] += token;
    }
    return { name: match[1], args };
  });
}

// Removes the paths in answers from C code, because some look like ids.
const withoutPaths = (code) => code.replace(/\b(answer_\w+|words_number) ?\((?:[\w>.-]+,\s*)+"[^"]*"(, "[^"]*")?\)/g, '');

const sources = ['src/client', 'tools/conclave', 'tools/conclave-web/server'].flatMap((folder) => sourcesIn(folder, /\.c$/))
  .filter(({ code }) => code.includes('#include "client/words/'));
const families = new Set([...messages.keys()].map((id) => id.split('.')[0]));
const described = new Set(sourcesIn('src/common/schema', /\.[ch]$/).flatMap(({ code }) => literalsOf(code)));

// The ids that the pages name. Of `step.stuck.${why}`, this is the prefix.
const idsInPages = sourcesIn('tools/conclave-web/pages', /(?<!\.d)\.tsx?$/).filter(({ code }) => /\bmessage\(/.test(code))
  .flatMap(({ code }) => [...code.matchAll(/['"`]([a-z]+\.[\w.]*)(?:['"`]|\$\{)/g)].map(([, id]) => id))
  .filter((id) => families.has(id.split('.')[0]) && !described.has(id)); // commands and events have similar names

test('each message of the catalogue is used', () => {
  const worded = sources.filter(({ file }) => !file.startsWith('tools/conclave-web/')); // the gateway's prefixes only pass messages on
  const idsIn = (code) => literalsOf(withoutPaths(code)).filter((text) => !text.endsWith('.') || /words_(id|lookup)\(/.test(code)); // others are no prefixes of ids
  const used = new Set(worded.flatMap(({ code }) => idsIn(code)).flatMap(idsOf));
  for (const id of idsInPages.flatMap(idsOf)) used.add(id);
  assert.deepEqual([...messages.keys()].filter((id) => !used.has(id.replace(/_plain$/, ''))), []);
});

test('the gateway sends exactly the messages that the pages name', () => {
  const sent = literalsOf(/prefixes\[\] = \{[^}]*/.exec(sourcesIn('tools/conclave-web/server/api', /^words\.c$/)[0].code)[0]);
  assert.deepEqual([...sent, ...idsInPages].filter((id) => idsOf(id).length === 0), []);
  assert.deepEqual(new Set(idsInPages.flatMap(idsOf)), new Set(sent.flatMap(idsOf)));
});

test('each id in the sources has a message, which gets all its values', () => {
  const isOtherName = (text) => described.has(text) || text.split('.').every((key) => described.has(key) || /^\d+$/.test(key));
  const problems = [];
  for (const { file, code } of sources) {
    const literals = [...literalsOf(withoutPaths(code)), ...(code.includes('words_with_length(') ? ['length'] : [])];
    const check = (id, given) => messages.get(id).values.filter((name) => !given.includes(name)).forEach((name) => problems.push(`${file}: ${id} lacks {${name}}`));
    for (const { name, args } of callsOf(code, 'words_say|words_count')) {
      const isCount = name === 'words_count';
      for (const id of literalsOf(withoutPaths(args[1])).filter((text) => text.includes('.'))) {
        if (messages.get(id)?.isPlural !== isCount) problems.push(`${file}: ${name} finds no message ${id}`);
        else check(id, [...args.slice(2).flatMap(literalsOf), ...(isCount ? ['count'] : [])]);
      }
    }
    if (!/words_(say|count)\(/.test(code)) continue;
    for (const text of literals.filter((each) => /^[a-z]+\.[\w.]*$/.test(each) && families.has(each.split('.')[0]) && !each.endsWith('.h'))) {
      if (idsOf(text).length === 0 && !isOtherName(text) && text !== 'todo.change') problems.push(`${file}: there is no message ${text}`);
      for (const id of isOtherName(text) ? [] : idsOf(text)) check(id, [...literals, 'count']); // the id may reach its call through a variable
    }
  }
  assert.deepEqual(problems, []);
});

test('a plain variant needs no value that its message lacks', () => {
  for (const [id, { isPlural, values }] of messages) {
    const base = messages.get(id.replace(/_plain$/, ''));
    assert.deepEqual([isPlural, values.filter((name) => !base.values.includes(name))], [base.isPlural, []], id);
  }
});

test('the plural forms of a message have the same values', () => {
  for (const id of Object.keys(english).filter((each) => each !== stemOf(each))) {
    const [one, other] = ['one', 'other'].map((form) => valuesOf(english[`${stemOf(id)}_${form}`]).filter((name) => name !== 'count').sort());
    assert.deepEqual(one, other, id);
  }
});

test('every front end shows the words of a translation', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const write = (name, value) => {
    fs.writeFileSync(path.join(cluster.directory, name), JSON.stringify(value));
    return path.join(cluster.directory, name);
  };
  // The pseudo-translation writes each vowel outside of a value with an accent.
  const accent = (text) => text.replace(/\{\w+\}|[aeiou]/g, (found) => ({ a: 'á', e: 'é', i: 'í', o: 'ó', u: 'ú' })[found] ?? found);
  const pseudo = Object.fromEntries(Object.entries(english).map(([id, text]) => [id, isMessage(id) ? accent(text) : text]));
  const environment = { CONCLAVE_CATALOGUE: write('pseudo.json', { ...pseudo, language: 'en-XA' }) };
  const output = async (args, options) => {
    const { status, out, error } = await cluster.conclave(args, { environment, ...options });
    assert.equal(status, 0, error);
    return `${out}${error}`.replace(/\s+/g, ' ');
  };
  const has = (text, ...parts) => parts.forEach((part) => assert.ok(text.includes(part), `"${part}" is not in: ${text}`));

  const ada = await cluster.admit('ada', '--class', 'guard');
  const veto = { class: 'guard', trigger: ['score', 1], share_of: 'roll', reject: [1, 2], revise: [1, 2] };
  await cluster.json(['policy', 'put', 'marks', write('marks.json', { method: 'score', min: 0, max: 5, pass: [1, 2, '>='], veto })]);
  for (const poll of ['open', 'ended']) await cluster.json(['poll', 'open', poll, '--title', 'Logo', '--for', '1d', '--question', 'q,policy=marks,title=Logo']);
  await cluster.json(['vote', 'ended', 'q=1'], { key: ada });
  await cluster.json(['poll', 'close', 'ended', '--yes']);
  const RULE = `Á${accent(' score of at most 1 by a member of the group')} guard ${accent('is also a veto.')}`;
  const OUTCOME = accent('rejected by veto');
  const REASON = `${accent('1 of 1 in the group')} guard ${accent('vetoed, 1 needed to reject it')}`;
  const MISSING = accent('Your vote is missing');

  await t.test('the terminal', async () => {
    has(await output(['policy', 'show', 'marks']), RULE);
    has(await output(['tally', 'ended']), OUTCOME, REASON);
    has(await output(['todo'], { key: ada }), `${accent('vote')} Logo`);
    assert.equal((await cluster.json(['decision', 'show', 'ended/q'], { environment })).outcome, 'rejected_by_veto');
  });

  await t.test('MCP', async () => {
    const { responses } = await askAgent(cluster, ada, [call('poll_get', { id: 'open' }), call('decision_get', { poll: 'ended', question: 'q' }), call('todo')], { environment });
    const [poll, decision, todo] = responses.map(({ result }) => result.structuredContent);
    has(poll.questions[0].rule, RULE);
    has(JSON.stringify(decision), REASON);
    has(todo.items[0].do, MISSING);
  });

  await t.test('a report', async () => has(await output(['report', '--period', 'all']), OUTCOME, REASON));

  await t.test('a notification', async () => {
    has(await output(['notify', '--once', '--state', path.join(cluster.directory, 'state'), '--command', 'echo "$CONCLAVE_TEXT" >&2'], { key: ada }), MISSING);
  });

  await t.test('the gateway', async () => {
    await cluster.local('down');
    Object.assign(cluster, { web: true, environment });
    await cluster.local('up');
    const get = async (target) => (await fetch(new URL(`api/v1/${target}`, cluster.webUrl()))).json();
    const { words } = (await get('polls/open?words=true')).questions[0];
    has(words.rule.join(' '), RULE);
    assert.equal(words.veto_warning, accent('This score is a veto.'));
    assert.equal((await get('decisions/ended/q?words=true')).words.reason, `${REASON}.`);
    assert.equal((await get('todo?member=ada&words=true')).items[0].words.what, MISSING);
    const { language, messages: sent } = (await get('?words=true')).words;
    assert.deepEqual([language, sent['step.stuck.late']], ['en-XA', 'ít ís láté']);
    assert.equal((await get('polls/open')).questions[0].words, undefined);
    assert.equal((await get('polls/open?words=yes')).detail, 'words is neither true nor false');
  });

  await t.test('a bad translation stops a program at its start', async () => {
    const bad = { CONCLAVE_CATALOGUE: write('bad.json', { 'time.in': 'za {czas}' }) };
    const results = [await cluster.conclave(['todo'], { environment: bad }),
      await run(path.join(binaryDirectory, 'conclave-web'), ['--check-config', '--endpoints', cluster.endpoints()], { environment: bad })];
    for (const { status, error } of results) {
      assert.equal(status, 2, error);
      assert.match(error, /CONCLAVE_CATALOGUE: .*bad\.json: "time\.in" has the unknown value \{czas\}/);
    }
  });
});
