// The commands that `bench/run years` does not time, and why.
import { common } from '../../lib/options.mjs';
import { built, succeed } from '../../lib/programs.mjs';

// A command without its verb stands for all its verbs.
const REASONS = {
  'They need no cluster':
    'help, version, completion, context, certs, init, constitution new, key new, key show, key passphrase',
  'Every constitution forbids them':
    'track put, policy put, trustee name, constitution found, import',
  'The hive has the latest state machine version already': 'cluster upgrade',
  'It needs a fault in the state machine, which halts the nodes': 'cluster set-aside',
  'They need installed hosts, and read history only in a restore, a catch-up or a backup':
    'host found, host join, host heal, host backup',
  'They need installed hosts, and read no history':
    'host mail, host invitation, host list, host env, host upgrade, host leave, backup report',
};

// Returns the commands that `conclave help` lists, each with its verb.
async function allCommands() {
  const help = (...words) => succeed(built('conclave', common.programs), ['help', ...words]);
  const listed = (text) => [...text.matchAll(/^ {2}([a-z][a-z-]+)(?: {2}|$)/gm)].map(([, n]) => n);
  const commands = [];
  for (const name of listed(await help())) {
    const verbs = /^commands:\n(.*?)\n\n/ms.exec(await help(name));
    commands.push(...(verbs ? listed(verbs[1]).map((verb) => `${name} ${verb}`) : [name]));
  }
  return commands;
}

export function printReasons() {
  console.log('\nNot timed:\n');
  for (const [reason, list] of Object.entries(REASONS)) console.log(`- ${list}. ${reason}.`);
}

// Fails if a command has neither a row nor a reason.
export async function requireAllCommands(rowNames) {
  const excused = Object.values(REASONS).flatMap((list) => list.split(', '));
  const isExcused = (name) => excused.includes(name) || excused.includes(name.split(' ')[0]);
  const isTimed = (name) => rowNames.some((row) => new RegExp(`\`${name}[ \`]`).test(row));
  const others = (await allCommands()).filter((name) => !isTimed(name) && !isExcused(name));
  if (others.length > 0) throw new Error(`add a row or a reason for: ${others.join(', ')}`);
}
