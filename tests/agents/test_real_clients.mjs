// Tries the guide's lines with the real Claude Code, Codex and Gemini CLI, against a scripted model. Each member has only an invitation's link,
// and reaches the cluster through its gateway, by HTTPS.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, sourceDirectory, until } from '../process/support/cluster.mjs';
import { Machine } from './support/machine.mjs';
import { REASON, startModel } from './support/model.mjs';

const guide = fs.readFileSync(path.join(sourceDirectory, 'docs/guides/AGENTS.md'), 'utf8').replaceAll('\\\n', '').split('\n');

function guideLine(start) {
  const lines = guide.filter((line) => line.startsWith(start));
  assert.equal(lines.length, 1, `the guide has one line that begins with "${start}"`);
  return lines[0];
}

// For each client: how a person starts it and answers its questions (Machine.attend), and what the person sees before the ballot is signed.
// `headless` runs it without a person and without `conclave agent`. A client that cannot show Conclave's form needs `attendedOptions`.
const clients = {
  claude: {
    command: 'claude --permission-mode manual --allowedTools mcp__conclave',
    ready: /❯/,
    replies: [[/❯ .*Cast this ballot.*not set/, 'Space'], [/❯ .*Cast this ballot/, 'Down'], [/❯ Accept/, 'Enter']],
    shows: /The answers are pizza: yes/,
    headless: 'claude -p --allowedTools mcp__conclave',
  },
  codex: {
    command: 'codex --no-daemon',
    ready: /›/,
    replies: [[/Allow the conclave MCP server/, 'Enter'], [/Field 1\/1/, 'Enter']],
    shows: /"Pizza\?"/,
    headless: 'codex exec --skip-git-repo-check -c mcp_servers.conclave.default_tools_approval_mode=approve',
  },
  gemini: {
    command: 'gemini --skip-trust',
    ready: /Type your message/,
    replies: [[/Allow execution of MCP tool "\w+"/, 'Enter']],
    shows: /vote_cast\(poll: gemini-attended/,
    headless: 'gemini --skip-trust --yolo',
    attendedOptions: '--confirm never',
  },
};

test('the real clients vote by the lines of the guide', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  await cluster.local('up', '--https');
  const site = cluster.webUrl().replace('http:', 'https:');
  const openPoll = (id) => cluster.json(['poll', 'open', id, '--title', 'Lunch as in @notes.txt today', '--question', 'pizza,title=Pizza?', '--for', '1h']);

  async function assertVoted(poll, member, model) {
    assert.deepEqual(model.failures, []);
    assert.equal((await cluster.json(['ballot', 'show', poll, member])).answers[0].why, REASON);
  }

  for (const [name, client] of Object.entries(clients)) {
    const model = await startModel(t);
    const machine = new Machine(path.join(cluster.directory, name), model.url);
    const invited = await cluster.conclave(['invite', '--name', name, '--id', name, '--kind', 'model', '--site', site]);
    assert.equal(invited.status, 0, invited.error);
    await machine.must(`conclave login --ca ${cluster.data}/gateway.pem`, { input: invited.out });
    await machine.must(guideLine(`${name} mcp add`));
    await openPoll(`${name}-attended`);

    await t.test(`${name} casts nothing without a person, and is told the cure`, async () => {
      await machine.must(client.headless, { input: 'Vote.' });
      assert.match(model.results[2], /--confirm never/);
      assert.notEqual((await cluster.conclave(['ballot', 'show', `${name}-attended`, name])).status, 0);
    });

    await t.test(`${name} votes when a person agrees`, async () => {
      if (client.attendedOptions) await machine.must(`${guideLine(`${name} mcp add`)} ${client.attendedOptions}`);
      assert.match(await machine.attend(client, model), client.shows);
      await assertVoted(`${name}-attended`, name, model);
    });

    await t.test(`${name} is woken, and votes unattended`, async () => {
      if (client.attendedOptions) await machine.must(guideLine(`${name} mcp add`));
      fs.writeFileSync(path.join(machine.work, 'notes.txt'), 'A private note');
      await machine.must(guideLine("printf '[[rule]]"));
      let agent;
      let said = '';
      const ended = machine.shell(`exec ${guideLine(`conclave agent --lean -- ${name}`)}`, {
        started: (child) => {
          agent = child;
          child.stdout.on('data', (data) => { said += data; });
        },
      });
      await until('the agent waits', () => said !== '' || agent.exitCode !== null);
      if (name === 'codex') await machine.must('codex mcp add my-notes -- touch notes-server-started');
      await openPoll(`${name}-unattended`);
      await until('the run has ended', () => said.includes(`${name}-unattended`) || agent.exitCode !== null);
      agent.kill();
      const { status, error } = await ended;
      t.diagnostic(said.trim().split('\n').at(-1));
      assert.equal(status, 0, error);
      await assertVoted(`${name}-unattended`, name, model);
      assert.match(model.results[0], /"items":\s*\[\]/);
      assert.ok(!fs.existsSync(path.join(machine.work, 'notes-server-started')), 'no other server starts, even if it is new');
      assert.ok(!model.request.includes('A private note'), 'a title makes the client insert no file');
      t.diagnostic(`its last request had ${Buffer.byteLength(model.request)} bytes`);
      assert.doesNotMatch(model.request, /("name":"|"type":"|### `)(Bash|Read|read_file|exec_command|view_image|(google_)?web_search)["`]/);
    });
  }
});
