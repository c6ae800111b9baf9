// Checks that the manual pages have every command and option of the programs: `conclave help --json` against docs/man/conclave.1,
// `conclaved --help` and the help of its commands against docs/man/conclaved.8, `conclave-web --help` against docs/man/conclave-web.8.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';

// Returns the items of a page: [{heads: ['poll open Ar id ...', ...], text}]. Consecutive heads share the text below the last one.
function readItems(text) {
  const items = [];
  let open = false;
  for (const line of text.split('\n')) {
    const head = /^\.It (.*)$/.exec(line);
    if (head && !open) items.push({ heads: [], text: '' });
    if (head) items.at(-1).heads.push(head[1]);
    open = head !== null;
    if (items.length > 0) items.at(-1).text += `${line}\n`;
  }
  return items;
}

const names = (text, option) => new RegExp(`Fl Fl ${option}(?![\\w-])`).test(text);

test('conclave(1) has every command and option', async () => {
  const { status, out, error } = await run(path.join(binaryDirectory, 'conclave'), ['help', '--json']);
  assert.equal(status, 0, error);
  const { commands, options } = JSON.parse(out);
  assert.ok(commands.length >= 60 && options.length >= 10);
  const items = readItems(fs.readFileSync(path.join(sourceDirectory, 'docs/man/conclave.1'), 'utf8'));
  const missing = options.filter(({ name }) => !items.some(({ heads }) => heads.some((head) => names(head, name))))
    .map(({ name }) => `--${name} (of every command)`);
  for (const { command, verb, options: own } of commands) {
    const name = verb ? `${command} ${verb}` : command;
    const found = items.filter(({ heads }) => heads.some((head) => `${head} `.startsWith(`Ic ${name} `)));
    if (found.length === 0) missing.push(`conclave ${name}`);
    else missing.push(...own.filter((option) => !found.some(({ text }) => names(text, option.name))).map((option) => `conclave ${name} --${option.name}`));
  }
  assert.equal(missing.length, 0, `docs/man/conclave.1 lacks: ${missing.join(', ')}`);
});

test('conclave-web(8) has every option', async () => {
  const text = fs.readFileSync(path.join(sourceDirectory, 'docs/man/conclave-web.8'), 'utf8');
  const { out } = await run(path.join(binaryDirectory, 'conclave-web'), ['--help']);
  const options = [...out.matchAll(/^ {2}--([a-z-]+).*\n(?: +([A-Z_]+), \[([a-z]+)\] ([a-z_]+)\n)?/gm)];
  assert.ok(options.length >= 20);
  const missing = options.filter(([, flag, variable, section, key]) => variable === undefined ? !text.includes(`.It Fl -${flag}`)
    : !new RegExp(`^\\.It Fl -${flag} Ar .* , Ev ${variable} , Li \\[${section}\\] ${key}$`, 'm').test(text)).map(([, flag]) => `--${flag}`);
  assert.equal(missing.length, 0, `docs/man/conclave-web.8 lacks: ${missing.join(', ')}`);
});

test('conclaved(8) has every command and option', async () => {
  const text = fs.readFileSync(path.join(sourceDirectory, 'docs/man/conclaved.8'), 'utf8');
  const help = async (...words) => (await run(path.join(binaryDirectory, 'conclaved'), [...words, '--help'])).out;
  const overview = await help();
  const commands = [...overview.matchAll(/^ +conclaved ([a-z]+) --help$/gm)].map((match) => match[1]);
  assert.ok(commands.length >= 4);
  const missing = commands.filter((command) => !text.includes(`.Cm ${command}\n`)).map((command) => `conclaved ${command}`);
  for (const words of [[], ...commands.map((command) => [command])]) {
    const own = [...(await help(...words)).matchAll(/^ {2}(--[a-z\d-]+)/gm)].map((match) => match[1]);
    missing.push(...own.filter((option) => !new RegExp(`Fl -${option.slice(2)}(?![\\w-])`).test(text)).map((option) => ['conclaved', ...words, option].join(' ')));
  }
  assert.equal(missing.length, 0, `docs/man/conclaved.8 lacks: ${missing.join(', ')}`);
});
