// Checks that the manual pages have every command and option of the programs: `conclave help --json` against the built conclave.1,
// `conclaved --help` and the help of its commands against docs/man/conclaved.8, `conclave-web --help` against docs/man/conclave-web.8.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';

test('conclave(1) has every command, and the options of every command', async () => {
  const { status, out, error } = await run(path.join(binaryDirectory, 'conclave'), ['help', '--json']);
  assert.equal(status, 0, error);
  const { commands, options } = JSON.parse(out);
  assert.ok(commands.length >= 60 && options.length >= 10);
  const [written, generated] = fs.readFileSync(path.join(binaryDirectory, 'conclave.1'), 'utf8').split('\n.Sh COMMANDS\n');
  const missing = options.filter(({ name }) => !new RegExp(`^\\.It .*Fl Fl ${name}(?![\\w-])`, 'm').test(written)).map(({ name }) => `--${name}`);
  const names = commands.map(({ command, verb }) => (verb ? `${command} ${verb}` : command));
  missing.push(...names.filter((name) => !new RegExp(`^\\.It Ic ${name}( No |$)`, 'm').test(generated)));
  assert.equal(missing.length, 0, `conclave.1 lacks: ${missing.join(', ')}`);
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
