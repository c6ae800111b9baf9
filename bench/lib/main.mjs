// The program behind bench/run: finds a scenario, reads its options, runs it, and cleans up.
//
// A scenario is a file in bench/scenarios. Its opening comment is its help, whose first line is a
// summary, and which declares its options (options.mjs). The sentence "It installs the npm
// packages of DIR and DIR." declares packages. The default export gets the options, and may return
// an exit status.
import fs from 'node:fs';
import { COMMON_HELP, UsageError, parseOptions } from './options.mjs';
import { source, succeed } from './programs.mjs';
import { exitAfterCleanup } from './scope.mjs';

const DEFAULT_SCENARIO = 'throughput';

const fileOf = (name) => source(`bench/scenarios/${name}.mjs`);
const helpOf = (name) =>
  /^(\/\/.*\n)+/.exec(fs.readFileSync(fileOf(name), 'utf8'))[0].replace(/^\/\/ ?/gm, '');
const names = fs
  .readdirSync(source('bench/scenarios'))
  .filter((file) => file.endsWith('.mjs'))
  .map((file) => file.slice(0, -'.mjs'.length));

const overview = () => `usage: bench/run [SCENARIO] [OPTION...] [PART...]

Runs a benchmark on this machine, by default ${DEFAULT_SCENARIO}. \`bench/run SCENARIO --help\` explains it.

scenarios:
${names.map((name) => `  ${name.padEnd(13)} ${helpOf(name).split('\n')[0]}`).join('\n')}
`;

async function main(words) {
  const named = names.includes(words[0]);
  const name = named ? words.shift() : DEFAULT_SCENARIO;
  const help = helpOf(name);
  if (words.includes('--help') || words.includes('-h')) {
    const usage = `usage: bench/run ${name} [OPTION...]\n\n${help}`;
    return console.log(`${named ? usage : overview()}\n${COMMON_HELP}`);
  }
  const options = parseOptions(help, words, named ? `part of ${name}` : 'scenario');
  const packages = /npm packages of (.*)\./.exec(help)?.[1].split(' and ') ?? [];
  for (const folder of packages) await succeed(source('tools/dev/node-packages'), [source(folder)]);
  const scenario = await import(fileOf(name));
  return scenario.default(options);
}

function fail(error) {
  if (error instanceof UsageError) return exitAfterCleanup(2, `${error.message}; see --help`);
  return exitAfterCleanup(1, error.name === 'Error' ? error.message : error.stack);
}

process.on('uncaughtException', fail);
for (const [signal, status] of Object.entries({ SIGHUP: 129, SIGINT: 130, SIGTERM: 143 })) {
  process.on(signal, () => exitAfterCleanup(status, `stopped by ${signal}`));
}
main(process.argv.slice(2)).then((status) => exitAfterCleanup(status ?? 0), fail);
