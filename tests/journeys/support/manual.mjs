// Runs the manual's commands on hosts, as their operator would type them.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { run, sourceDirectory } from '../../process/support/cluster.mjs';
import { RELAY_PASSWORD } from './internet.mjs';

// Returns the first block of commands in a page of docs/operating that has this text.
export function commandIn(page, text) {
  const markdown = fs.readFileSync(path.join(sourceDirectory, 'docs/operating', page), 'utf8');
  const block = [...markdown.matchAll(/^```sh\n(.*?)^```$/gms)]
    .map(([, lines]) => lines)
    .find((lines) => lines.includes(text));
  assert.ok(block, `${page} has no command with "${text}"`);
  return block;
}

// Runs a command at the terminal of the user admin, and returns what the terminal shows. It must succeed. A prompt gets the relay's password,
// or the recovery code.
export async function typeAt(host, command, code) {
  const answerPrompt = (child) =>
    child.stdout.on('data', (data) => {
      if (/password[^\n]*: *$/i.test(data)) child.stdin.write(`${RELAY_PASSWORD}\n`);
      if (/recovery code: *$/i.test(data)) child.stdin.write(`${code}\n`);
    });
  const { status, out, error } = await run(
    'ssh',
    ['-F', '/run/lab/ssh_config', '-tt', host.name, command],
    { input: null, started: answerPrompt, timeoutMs: 600_000 },
  );
  if (status !== 0)
    assert.fail(
      `${host.name}: exit status ${status}: ${command}\n${out}${error}\n${await host.journal()}`,
    );
  return stripVTControlCharacters(out).replaceAll('\r', '');
}

// Installs a package with all that it recommends.
export function install(host, deb) {
  return host.run(
    'cat >conclave_new.deb; DEBIAN_FRONTEND=noninteractive apt-get install --yes ./conclave_new.deb',
    { input: fs.readFileSync(deb) },
  );
}

// Runs `command` on the first host, and the command that it prints on the others. Returns what the first has printed.
export async function setUpHosts([first, ...others], command, code) {
  const printed = await typeAt(first, command, code);
  const [join] = printed.match(/echo .* host join.*/) ?? assert.fail(printed);
  for (const host of others) await typeAt(host, join);
  return printed;
}

// Likewise, but returns the officer's link.
export async function found(hosts, command) {
  return (await setUpHosts(hosts, command)).match(/^ +(https:\S+#\S+)$/m)[1];
}
