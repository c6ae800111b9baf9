// Tests common mistakes in commands. Each error message must have the mistake, its place and the correction, and the exit status of the
// manual. The command must change nothing.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, inParallel, run, sourceDirectory, until } from './support/cluster.mjs';

const open = (...more) => ['poll', 'open', 'new', '--title', 'T', '--question', 'q,title=Q?', ...more];

const cases = [
  [[], 2, /no command is given/],
  [[''], 2, /there is no command ""/],
  [['vot', 'tea', 'q=yes'], 2, /there is no command "vot" .*\nhint: did you mean `conclave vote`\?/],
  [['poll', 'opn'], 2, /did you mean `conclave poll open`\?/],
  [['member', 'show', 'ada', 'extra'], 2, /extra is one word too many/],
  [['--timeout', '0', 'status'], 2, /--timeout 0: not a duration such as/],
  [['--endpoint', 'localhost', 'status'], 2, /localhost is not an address .*\nhint: an endpoint is HOST:PORT/],
  [['member', 'admit', 'ada', '--public-key', 'ada.key'], 6, /there is a member "ada" already/],
  [['member', 'admit', 'bad id', '--public-key', 'ada.key'], 6, /id "bad id" is not an id: 1 to 64 letters, digits/],
  [['member', 'admit', 'bob', '--public-key', 'nope'], 2, /neither a public key .* nor a readable key file/],
  [['key', 'new', '', '--key', 'x.key'], 2, /"" is not a valid id: 1 to 64 bytes/],
  [open(), 2, /when does the poll close\? Use --for DURATION or --until TIME/],
  [open('--for', '1y'), 2, /--for 1y: not a duration such as 90s, 1h30m or 2d/],
  [open('--for', '0s'), 2, /--for 0s: a poll is open for more than 0s and at most 366 days/],
  [open('--for', '367d'), 2, /--for 367d: a poll is open for more than 0s and at most 366 days/],
  [open('--for', '1h', '--question', 'q,title=Q?'), 6, /question "q" comes twice/],
  [['poll', 'open', 'new', '--question', 'q,title=Q?', '--for', '1h'], 2, /the poll has no title: use --title TEXT /],
  [['poll', 'open', 'new', '--title', 'T', '--question', 'q', '--question', 'r', '--for', '1h'], 6, /question "q" has neither a proposal nor a title/],
  [['poll', 'open', 'new', '--title', 'T', '--question', 'q,titel=Q?', '--for', '1h'], 2, /the parts are policy, proposal, supersedes and title/],
  [['policy', 'put', 'odd', 'odd.yaml'], 2, /unknown field "titel" .*\nhint: docs\/reference\/PROTOCOL\.md has the fields of policy\.put/],
  [open('--for', '1h', '--winners', '2'), 2, /--winners is for a question with options: add them with --option/],
  [['poll', 'open', 'new', '--title', 'T', '--option', 'a red fox', '--for', '1h'], 2, /--option a red fox: it must begin with an id .*, such as fox='A red fox'/],
  [['delegate', 'ada', '--end'], 2, /name a delegate, or use --nobody or --end, but only one of these/],
  [['delegate', '--category', 'tea'], 2, /name the delegate, such as `conclave delegate bob`/],
  [['todo', 'eve'], 3, /there is no member "eve" .*\nhint: the members are: ada, chair\. `conclave member list` shows/],
  [['todo', '--key', 'nobody.key'], 3, /whose list\? There is no key file nobody\.key .*\nhint: sign in with `conclave login`, or name a member/],
  [['watch', '--mine', '--poll', 'tea'], 2, /--mine shows what waits for you in all polls: leave out --poll/],
  [['watch', '--mine', '--from', '1'], 2, /--mine starts with your whole to-do list: leave out --from/],
  [['decision', 'list', '--in-force', '--overdue'], 2, /--overdue lists decisions of all polls/],
  [['decision', 'list', '--in-force', '--poll', 'tea'], 2, /--in-force lists decisions of all polls: leave out --poll/],
  [['decision', 'export', 'ada.key'], 1, /cannot make the directory ada\.key: Not a directory/],
  [['task', 'add', 'tea', 'Buy it'], 3, /there is no proposal "tea" .*\nhint: .* Name a decision as POLL\/QUESTION/],
  [['meeting', 'call', 'weekly', 'Weekly'], 2, /say when it begins, such as --at 'monday 16:00'/],
  [['meeting', 'call', 'weekly', 'Weekly', '--at', 'friday'], 2, /the time of day is missing, as in 'friday 16:00'/],
  [['meeting', 'call', 'weekly', 'Weekly', '--at', '2020-01-01T16:00'], 6, /cannot begin at 2020-01-01 16:00:00Z, because log time is .*: choose a later time/],
  [['meeting', 'update', 'weekly'], 2, /nothing to change: give --title/],
  [['comment', 'add', 'tea/r', 'Why?'], 3, /there is no decision\/tea\/r .*\nhint: `conclave decision list --all` shows/],
  [['vote', 'tea', 'q=maybe'], 2, /q=maybe: an answer is yes, no, abstain or a whole number/],
  [['vote', 'tea', 'q'], 2, /q=q: an answer is yes, no, abstain or a whole number/], // the poll has only one question
  [['vote', 'tea', 'q=yes', 'q=no'], 2, /q is answered twice/],
  [['vote', 'tea', 'r=yes'], 6, /poll "tea" has no question "r"/],
  [['vote', 'tee', 'q=yes'], 3, /there is no poll "tee" .*\nhint: did you mean tea\? `conclave poll list --all` shows/],
  [['vote', 'tea', 'q=yes', '--key', 'nobody.key'], 3, /there is no key file nobody\.key .*\nhint: sign in with `conclave login`, make a key with/],
  [['export', '--from', '5', '--to', '2'], 2, /--from 5 comes after --to 2/],
  [['log', '--from', '0'], 2, /--from 0: not a whole number from 1 up/],
  [['log', '--since', 'someday'], 2, /--since someday: not a day such as yesterday/],
  [['log', '--since', 'today', '--until', 'yesterday'], 2, /--since today is later than --until yesterday/],
  [['report', '--period', 'fortnight'], 2, /--period fortnight: not day, week, month, quarter or all, nor a day such as/],
  [['report', '--period', '2999-Q1'], 2, /the period has not begun: it begins at 2999-01-01/],
  [['report', '--since', 'today', '--until', 'yesterday'], 2, /--since today is later than --until yesterday/],
  [['report', '--prometheus', 'ftp://example.org'], 2, /--prometheus: not an http or https URL/],
  [['report', '--out', 'report'], 2, /--out report: the name does not tell the form; add --format/],
  [['mcp', '--read-only', '--tools', 'vote_cast,poll_open,tood'], 2, /--tools: there is no tool "tood"/],
  [['verify', 'ada.key'], 1, /this is no receipt/],
  [['policy', 'put', 'p', 'nowhere.json'], 3, /nowhere\.json cannot be read: No such file/],
  [['cluster', 'add', '0', '--peer', 'a', '--client', 'b'], 2, /0: not a node's id, a number from 1/],
];

test('mistakes in commands are explained', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  await cluster.admit('ada');
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?']);
  fs.writeFileSync(path.join(cluster.directory, 'odd.yaml'), 'titel: Odd\nmethod: yesno\npass: [1, 2, ">"]\n');
  const results = await inParallel(cases, 4, ([words]) => cluster.conclave(words, { directory: cluster.directory }));
  for (const [i, { status, out, error }] of results.entries()) {
    const [words, wanted, pattern] = cases[i];
    const said = `conclave ${words.join(' ')}: exit ${status}\n${out}${error}`;
    assert.equal(status, wanted, said);
    assert.match(error, pattern, said);
    assert.ok(error.startsWith('conclave: '), said);
  }
  for (const [id, wanted] of [[(await cluster.json(['cluster', 'show'])).cluster, 0], ['1'.repeat(32), 4]]) {
    const watched = await cluster.conclave(['watch', '--from', '1', '--count', '1'], { environment: { CONCLAVE_CLUSTER: id } });
    assert.equal(watched.status, wanted, watched.error);
  }
  // Use a shell, because Node.js can only pass valid text as arguments.
  const script = path.join(cluster.directory, 'open.sh');
  fs.writeFileSync(script, Buffer.from('exec "$1" poll open new --for 1h --question "q,title=Q?" --title "a\xffb"\n', 'latin1'));
  const { status, error } = await run('bash', [script, path.join(binaryDirectory, 'conclave')],
    { environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') } });
  assert.equal(status, 2, error);
  assert.match(error, /--title a\\xffb: it is not valid UTF-8/);

  await t.test('log --since finds what the whole log has from then on', async () => {
    const { items } = await cluster.json(['log', '--from', '1']);
    const from = Math.ceil(Number(items.find(({ commands }) => commands.some(({ kind }) => kind === 'member.admit')).time) / 1000) * 1000;
    const text = (ms) => new Date(ms).toISOString().replace('.000', '');
    const found = await cluster.json(['log', '--since', text(from)]);
    const dated = (entries) => entries.filter(({ time }) => time !== '0').map(({ index }) => index); // barriers have no time
    assert.deepEqual(dated(found.items), dated(items.filter(({ time }) => Number(time) >= from)));
    const before = await cluster.json(['log', '--limit', '1000', '--until', text(from - 1000)]);
    assert.deepEqual(dated(before.items), dated(items.filter(({ time }) => Number(time) <= from - 1000)));
    const admitted = await cluster.json(['log', '--kind', 'member.admit', '--author', 'chair']);
    const indexes = items.filter(({ commands }) => commands.some(({ kind }) => kind === 'member.admit')).map(({ index }) => index);
    assert.ok(indexes.length > 0 && indexes.length < items.length);
    assert.deepEqual(admitted.items.map(({ index }) => index), indexes);
  });

  assert.deepEqual((await cluster.json(['poll', 'list'])).items.map(({ id }) => id), ['tea']);
  assert.deepEqual((await cluster.json(['member', 'list'])).items.map(({ id }) => id).sort(), ['ada', 'chair']);

  await t.test('a weak reason gets a hint, and programs see no difference', async () => {
    const vote = (...more) => cluster.conclave(['vote', 'tea', 'q=yes', '--why', 'q=Yes.', ...more]);
    const check = JSON.parse((await vote('--check', '--json')).out);
    assert.deepEqual(check.items.map(({ question, words, short, similar }) => [question, words, short, similar]), [['q', 1, true, null]]);
    assert.deepEqual((await cluster.json(['ballot', 'list', 'tea'])).items, []); // --check sends nothing
    const people = await vote();
    assert.equal(people.status, 0, people.error);
    assert.match(people.out, /^ballot in: 1 question answered[^\n]*\n$/);
    assert.match(people.error, /^conclave: hint: q: your reason has only 1 word[^\n]*\n$/);
    const programs = await vote('--json');
    assert.equal(programs.status, 0, programs.error);
    assert.equal(JSON.parse(programs.out).kind, 'ballot.cast');
    assert.equal(programs.error, '');
  });

  await t.test('a rationale for a closed poll is kept, and the voter is not told to send it again', async () => {
    await cluster.json(['poll', 'close', 'tea', '--yes']);
    const command = `'${path.join(binaryDirectory, 'conclave')}' vote tea q=yes --why 'q=It keeps us awake.'`;
    const typed = await run('script', ['-qec', command, '/dev/null'], { // a rationale is saved only if a terminal is used
      environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key'), XDG_DATA_HOME: cluster.directory } });
    assert.match(typed.out, /poll "tea" is closed[^]*your ballot was saved to/);
    assert.doesNotMatch(typed.out, /sends it/);
  });

  await t.test('a report has the decision, and replaces its file', async () => {
    const file = path.join(cluster.directory, 'report.html');
    fs.writeFileSync(file, 'an older report');
    assert.deepEqual((await cluster.json(['report'])).decided.map(({ id }) => id), ['tea/q']);
    assert.equal((await cluster.conclave(['report', '--out', file])).status, 0);
    assert.match(fs.readFileSync(file, 'utf8'), /^<!DOCTYPE html>[^]*<bdi>Tea\?<\/bdi>[^]*<\/html>\n$/);
    // Try again if the reports differ: each one names the last log entry, and a new entry may be written between them.
    const report = await until('the same report twice', async () => {
      const [first, second] = [await cluster.conclave(['report']), await cluster.conclave(['report'])];
      assert.deepEqual([first.status, second.status], [0, 0], first.error + second.error);
      return first.out === second.out ? first.out : null;
    });
    assert.match(report, /^The 7 days to .*\n/);
  });
});

// Makes the mistakes whose messages the table "What a message means" in docs/reference/OPERATING.md explains. Every message in it must occur.
test('the messages that the runbook explains are the current ones', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const secret = await Cluster.start(t, 3, { tls: true });
  const ada = await cluster.admit('ada');
  const here = (name) => path.join(cluster.directory, name);
  const file = (name) => path.join(secret.data, 'certs', name);
  await cluster.conclave(['key', 'new', 'stranger', '--key', here('stranger.key')]);
  await cluster.conclave(['certs', 'ca', '--dir', here('other'), '--cluster', '9f86d081884c7d659a2feaa0c55ad015']);
  await cluster.local('stop', '3');
  const ask = (endpoint, ca) => cluster.conclave(['poll', 'list', '--timeout', '3s', '--endpoint', endpoint], { environment: { CONCLAVE_CA: ca } });
  const start = (...words) => run(path.join(binaryDirectory, 'conclaved'), ['--node-id', ...words], { timeoutMs: 20_000 });
  const stopped = ['--data-dir', path.join(cluster.data, 'node3')];
  const said = (await Promise.all([
    ask(cluster.endpoint(7), ''),
    ask(`127.0.0.1:${cluster.portBase + 1}`, ''),
    ask(`127.0.0.1:${secret.portBase + 1}`, file('ca.pem')),
    ask(secret.endpoint(1), ''),
    ask(secret.endpoint(1), here('other/ca.pem')),
    start('1', '--data-dir', here('empty')),
    start('1', '--data-dir', here('wiped'), '--node-key', path.join(cluster.data, 'node1.key'), '--bootstrap', path.join(cluster.data, 'genesis')),
    start('1', '--data-dir', path.join(cluster.data, 'node1')),
    // in sequence, because each locks the data directory
    start('2', ...stopped).then(async (first) => [first, await start('3', ...stopped, '--bootstrap', path.join(secret.data, 'genesis'))]),
    start('3', ...stopped, '--tls-ca', file('ca.pem'), '--tls-certificate', file('node1.pem'), '--tls-key', file('node2.key')),
    cluster.conclave(['poll', 'close', 'tea', '--yes'], { key: here('stranger.key') }),
    cluster.conclave(['poll', 'close', 'tea', '--yes'], { key: ada }),
  ])).flat().map(({ out, error }) => out + error).join('\n').replace(/\d+/g, 'N');
  const [, section] = fs.readFileSync(path.join(sourceDirectory, 'docs/reference/OPERATING.md'), 'utf8').split('## What a message means\n');
  const explained = [...section.split('\n## ')[0].matchAll(/^\|`([^`]+)`\|/gm)].map((match) => match[1]);
  assert.ok(explained.length >= 10);
  for (const message of explained) assert.ok(said.includes(message.replace(/\d+/g, 'N')), `"${message}" is not said:\n${said}`);

  await t.test('the command that cluster add prints starts the node, with TLS', async () => {
    const added = await secret.conclave(['cluster', 'add', '4', '--peer', `127.0.0.1:${secret.portBase + 4}`, '--client', secret.endpoint(4), '--standby'],
      { directory: secret.directory });
    assert.equal(added.status, 0, added.error);
    const [command] = /^ {2}conclaved (?:.*\\\n)*.*$/m.exec(added.out);
    const shell = spawn('bash', ['-c', `PATH='${binaryDirectory}':"$PATH"; exec ${command.trim()}`], { cwd: secret.directory, stdio: 'ignore' });
    const ended = once(shell, 'exit');
    try {
      await until('node 4 follows', async () => (await secret.json(['cluster', 'status'])).nodes.some(({ node, state }) => node === '4' && state === 'follower'), 60_000);
    } finally {
      shell.kill('SIGKILL');
      await ended;
    }
  });
});
