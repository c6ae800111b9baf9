// Tests the HTTP API on a real cluster: whether every answer has the schema in the OpenAPI description and agrees with the command line, caching,
// errors and tokens.
import assert from 'node:assert/strict';
import { sign } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { decode, keyOf, makeCommand, seedOf } from '../chaos/lib/rpc.mjs';
import { Cluster, run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { pageModule } from './support/page_module.mjs';
import { checker, packages, walk } from './support/schemas.mjs';
import { fill, fillOptions } from './support/world.mjs';
import { launch, open, shows, signIn } from './support/browser.mjs';
import { startGateway } from './support/gateway.mjs';
import { fillHidden } from './support/hidden.mjs';
import { bearer, whose } from './support/token.mjs';

const HOUR_MS = 3_600_000;
const PIXEL = Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==', 'base64');

// Each route with real data, and the command that prints the same with --json.
const routes = [
  ['polls?limit=2'], ['polls?state=open', 'poll list --state open'], ['polls/lunch', 'poll show lunch'], ['polls/lunch/tally'], ['polls/monday/tally'],
  ['polls/lunch/roll', 'poll roll lunch'], ['polls/lunch/ballots'], ['polls/lunch/ballots/cleo', 'ballot show lunch cleo'], ['polls/lunch/ballots/cleo/receipt'],
  ['polls/waiting?member=bob'], ['polls/autumn', 'poll show autumn'], ['polls/autumn/tally'],
  ['polls/autumn/roll', 'poll roll autumn'], ['polls/retreat/ballots/ravi', 'ballot show retreat ravi'], ['decisions/autumn/hosts', 'decision show autumn/hosts'], ['delegations?member=dan'], ['delegations?to=ada'], ['proposals'], ['proposals/H-001', 'proposal show H-001'], ['proposals/H-001?revision=1'], ['proposals/H-001/reviews'], ['proposals/H-001/steps'],
  ['decisions'], ['decisions?in_force=true'], ['decisions/monday/monday', 'decision show monday/monday'], ['decisions/overdue'], ['members'], ['members/ada', 'member show ada'],
  ['members/a%3Ab%2Bc', 'member show a:b+c'], ['policies'], ['policies/score', 'policy show score'], ['tracks'], ['tracks/hive', 'track show hive'], ['tasks'], ['tasks/1'], ['tasks/1/history'],
  ['comments?on=proposal%2FH-001'], ['comments/1'], ['comments/count?on=proposal/H-001'], ['comments/threads'], ['meetings'], ['meetings/weekly'], ['meetings/weekly/occurrences'], ['todo?member=ada'], ['cluster'], ['nodes'], ['nodes/tokens'],
  ['meetings/weekly/sitting'], ['meetings/weekly/sittings'], ['meetings/weekly/revisions'], ['meetings/weekly/attendance'], ['meetings/weekly/business'], ['minutes?meeting=weekly'],
  ['log/entries?from=1&limit=3'], ['log/events?from=1&limit=3'], ['record/checkpoint'], ['record/leaves?from=0&limit=2'], ['record/proof?leaf=0'], ['record/receipt?poll=lunch&member=cleo'], ['record/signers'], ['status'], [''],
  ['withholdings'], ['recoveries'], ['departures'], ['links'], ['asks'], ['search?q=threads'], ['members?named=lind'], ['member-counts'], ['reports?brief=true'], ['members?ids=ada&ids=bob'],
  ['groups'], ['groups/chair'], ['groups/chair/holders'], ['notices'], ['constitution/versions'], ['plan?proposal=H-001'],
  ['trustees'], ['trustees/trustee1/work'], ['polls/blind', 'poll show blind'], ['polls/blind/key'], ['polls/blind/ceremony'], ['polls/blind/box'], ['polls/blind/ballots'],
  ['polls/blind/tally'], ['polls/twice'], ['polls/revised/ballots'], ['decisions/revised/q'], ['decisions/ranking/q'], ['polls/ranking/steps'], ['polls/ranking/rankings'],
  ['health'], ['reports?period=day'], ['reports?period=2026-12-01..2026-W53'], ['insights?poll=lunch', 'insight lunch'], ['insights?poll=autumn'], ['reports?period=all&zone=-03:30'], ['calendar?format=json'], ['calendar?format=json&member=bob'], ['openapi.json'],
];

const problems = [
  ['polls?limit=0', 400, 'bad_request'], ['polls?limit=1001', 400, 'bad_request'], ['polls?limit=1&limit=2', 400, 'bad_request'], ['polls?colour=red', 400, 'bad_request'],
  ['comments', 400, 'bad_request'], ['decisions?in_force=perhaps', 400, 'bad_request'], ['commands/ada/xyz', 400, 'bad_request'], ['polls/none', 404, 'unknown_poll'],
  ['members/none', 404, 'unknown_member'], ['nothing', 404, 'not_found'], ['events?types=%ff', 400, 'bad_request'], ['events?except=ballot', 400, 'bad_request'],
  ['polls?fields=id,colour', 400, 'bad_request'], ['polls?fields=id,', 400, 'bad_request'], ['polls?fields=%ff', 400, 'bad_request'], ['polls?fields=id&fields=title', 400, 'bad_request'],
  ['polls?fields=id,title,id', 400, 'bad_request'], ['polls/lunch?fields=id', 400, 'bad_request'], ['log/events?from=1&fields=type', 400, 'bad_request'], ['reports?brief=true&format=html', 400, 'bad_request'],
  ['reports?format=pdf', 400, 'bad_request'], ['reports?period=sometimes', 400, 'bad_request'], ['calendar?who=ada', 400, 'bad_request'], ['insights', 400, 'bad_request'], ['insights?poll=none', 404, 'unknown_poll'], ['calendar?format=pdf', 400, 'bad_request'],
  ['minutes', 400, 'bad_request'], ['minutes?meeting=weekly&format=pdf', 400, 'bad_request'], ['minutes?meeting=none', 404, 'not_found'], ['meetings/weekly/sitting?at=1', 404, 'not_found'],
  ['constitution', 404, 'not_found'], ['dangers', 404, 'not_found'], ['packed?of=members', 400, 'bad_request'], ['log/original?from=1', 401, 'proof_needed'],
  ['plan', 400, 'bad_request'], ['plan?proposal=H-001&revision=x', 400, 'bad_request'], ['plan?proposal=none', 404, 'unknown_proposal'],
  ['calendar?member=nobody&format=json', 404, 'unknown_member'], ['polls/lunch/key', 404, 'not_found'],
  ['reports?period=2026-12-15..2026-12-01', 400, 'bad_request'], ['polls/lunch/tally/more', 404, 'not_found'],
];

async function lint(description) {
  const file = path.join(packages, 'node_modules/.cache-openapi.json');
  fs.writeFileSync(file, description);
  const { status, out, error } = await run(path.join(packages, 'node_modules/.bin/spectral'),
    ['lint', '--ruleset', path.join(packages, 'spectral.json'), '--fail-severity', 'warn', file]);
  fs.rmSync(file);
  assert.equal(status, 0, out + error);
}

// Returns the paths of all properties, items and alternatives that allow any value.
function untyped(description) {
  const isTyped = (schema) => schema.$ref || schema.anyOf || schema.oneOf || (schema.type === 'array' ? schema.items || schema.prefixItems
    : schema.type === 'object' ? schema.properties || schema.additionalProperties : schema.type);
  const found = [];
  walk(description, (object, where) => {
    if (/\/(properties|schemas)$/.test(where)) found.push(...Object.keys(object).filter((name) => !isTyped(object[name])).map((name) => `${where}/${name}`));
    else if (/\/(items|additionalProperties|schema|(anyOf|oneOf|prefixItems)\/\d+)$/.test(where) && !isTyped(object)) found.push(where);
  });
  return found;
}

test('the HTTP API', { timeout: 600_000 }, async (t) => {
  await run(path.join(sourceDirectory, 'tools/dev/node-packages'), [packages]);
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = await fill(cluster.data, cluster.portBase + 101);
  await fillOptions(team);
  await fillHidden(cluster, team);
  t.after(() => team.close());
  await team.admit('a:b+c');
  const api = `${cluster.webUrl()}/api/v1`;
  const get = (address, headers = {}) => fetch(`${api}/${address}`, { headers });
  const submit = (command) => fetch(`${api}/commands`, { method: 'POST', body: command });
  const command = (author, kind, body) => makeCommand({ cluster: team.cluster, author, key: team.key(author), kind, body, lifetimeMs: HOUR_MS }).command;

  const description = await (await get('openapi.json')).text();
  const check = checker(JSON.parse(description));

  await t.test('the description is valid, and gives everything a type', async () => {
    await lint(description);
    assert.deepEqual(untyped(JSON.parse(description)), ['/paths//openapi.json/get/responses/200/content/application/json/schema']);
  });

  await t.test('every answer has the described schema, and is that of the command line', async () => {
    const signed = makeCommand({ cluster: team.cluster, author: 'ada', key: team.key('ada'), kind: 'comment.add', body: { on: 'poll/lunch', body: 'Soon' }, lifetimeMs: HOUR_MS });
    check.named('reply', await (await submit(signed.command)).json());
    const outcome = `commands/ada/${signed.nonce}`;
    const { paths } = JSON.parse(description);
    const unchecked = new Set(Object.keys(paths));
    for (const [address, words] of [...routes, [whose({ cluster: team.cluster, key: team.key('ada') })], [outcome], [`${outcome}/receipt`]]) {
      const answer = await get(address);
      const body = await answer.json();
      assert.equal(answer.status, 200, `${address}: ${JSON.stringify(body)}`);
      const route = check.answer(address, body);
      unchecked.delete(route);
      if (paths[route].get.parameters.some(({ name }) => name === 'words')) {
        check.answer(address, await (await get(`${address}${address.includes('?') ? '&' : '?'}words=true`)).json());
      }
      if (words) {
        const { status, out, error } = await cluster.conclave([...words.split(' '), '--json']);
        assert.equal(status, 0, error);
        const printed = JSON.parse(out); // the command may print more fields, from other queries
        for (const [name, value] of Object.entries(body)) if (!['index', 'applied'].includes(name)) assert.deepEqual(printed[name], value, `${address}: ${name}`);
      }
    }
    const original = await (await get('log/original?from=1&limit=3', bearer({ cluster: team.cluster, member: 'ada', key: team.key('ada') }))).json();
    unchecked.delete(check.answer('log/original', original));
    const troubles = await (await get('troubles?member=ada', bearer({ cluster: team.cluster, member: 'ada', key: team.key('ada') }))).json();
    unchecked.delete(check.answer('troubles', troubles));
    assert.deepEqual(original.items, (await (await get('log/entries?from=1&limit=3')).json()).items);

    const bytesOf = async (address, type) => {
      const [route, answer] = [`/${address.split('?')[0]}`, await get(address)];
      assert.deepEqual([answer.status, answer.headers.get('content-type')], [200, type], address);
      assert.ok(Object.keys(paths[route].get.responses[200].content).some((each) => type.startsWith(each.replace('*', ''))), `${type} is not described`);
      unchecked.delete(route);
      return Buffer.from(await answer.arrayBuffer());
    };
    for (const list of ['policies', 'tracks']) {
      const packed = decode(await bytesOf(`packed?of=${list}`, 'application/msgpack'));
      const inJson = JSON.stringify(packed.items, (_, value) => (['number', 'bigint'].includes(typeof value) ? String(value) : value));
      assert.deepEqual(JSON.parse(inJson), (await (await get(list)).json()).items);
    }
    await submit(command('chair', 'cluster.describe', { logo: PIXEL }));
    assert.deepEqual(await bytesOf('logo', 'image/png'), PIXEL);
    // The tests below check /commands and /events, test_rpc.mjs /rpc, and test_constitution.mjs the others.
    assert.deepEqual([...unchecked], ['/constitution', '/commands', '/preview', '/people/read', '/people/match', '/rpc', '/events', '/dangers']);
  });

  await t.test('the messages of the stream have the described schemas', async () => {
    for (const [after, name] of [[0, 'event_message'], [1_000_000, 'reset_message']]) {
      let text = '';
      for await (const piece of (await get(`events?after=${after}`)).body.pipeThrough(new TextDecoderStream())) {
        text += piece;
        if (/^data: .*\n/m.test(text)) break;
      }
      check.named(name, JSON.parse(text.match(/^data: (.*)\n/m)[1]));
    }
  });

  await t.test('each list can be cut to any field of its items', async () => {
    const { paths } = JSON.parse(description);
    const lists = [];
    for (const [address] of routes) {
      const route = check.answer(address, await (await get(address)).json());
      if (!paths[route].get.parameters.some(({ name }) => name === 'fields')) continue;
      lists.push(route);
      const itemsWith = async (more) => (await (await get(`${address}${address.includes('?') ? '&' : '?'}words=true${more}`)).json()).items;
      const whole = await itemsWith('');
      for (const name of new Set(whole.flatMap(Object.keys))) {
        assert.deepEqual(await itemsWith(`&fields=${name}`), whole.map((item) => (name in item ? { [name]: item[name] } : {})), `${address}: ${name}`);
      }
    }
    for (const route of ['/polls', '/proposals', '/todo', '/members', '/tasks']) assert.ok(lists.includes(route), route);
    assert.deepEqual((await (await get('members?ids=ada&fields=status%2Cid')).json()).items, [{ status: 'active', id: 'ada' }]);
  });

  await t.test('the list of polls can leave out open ones', async () => {
    for (const order of ['', '&newest', '&recent']) {
      const [all, ended] = await Promise.all(['', '&ended'].map(async (more) => (await (await get(`polls?fields=id,state${order}${more}`)).json()).items));
      assert.deepEqual(ended, all.filter(({ state }) => state !== 'open'));
      assert.ok(ended.length > 0 && ended.length < all.length);
    }
  });

  await t.test('lists link to their next page', async () => {
    for (const [address, size] of [['members?limit=4', 12], ['members?fields=name&limit=5', 12], ['polls?since=0&limit=1', 11], ['polls/blind/box?limit=1', 2], ['trustees/trustee1/work?limit=1', 3],
      ['polls/ranking/steps?limit=2', null], ['polls/ranking/rankings?limit=4', null], ['log/events?from=1&limit=25', null], ['comments?limit=1&on=proposal%2FH-001', 2]]) {
      const items = [];
      let next = `/api/v1/${address}`;
      while (next) {
        const answer = await fetch(cluster.webUrl() + next);
        items.push(...(await answer.json()).items);
        next = answer.headers.get('link')?.match(/^<(.+)>; rel="next"$/)[1];
      }
      const whole = await (await get(address.replace(/limit=\d+/, 'limit=1000'))).json();
      assert.deepEqual(items, whole.items, address);
      if (size !== null) assert.equal(items.length, size, address);
    }
  });

  await t.test('errors are problems (RFC 9457)', async () => {
    for (const [address, status, code] of problems) {
      const answer = await get(address);
      const problem = await answer.json();
      check.named('problem', problem);
      assert.deepEqual([answer.status, problem.status, problem.code, answer.headers.get('content-type')], [status, status, code, 'application/problem+json'], address);
    }
    for (const [body, status] of [['', 400], ['hello', 400], [Buffer.alloc(100_000), 413]]) assert.equal((await submit(body)).status, status);
    const late = await submit(command('ada', 'ballot.cast', { poll: 'monday', answers: [{ q: 'monday', a: 'yes' }] }));
    const problem = await late.json();
    check.named('problem', problem);
    assert.deepEqual([late.status, problem.code, problem.reply.code], [422, 'poll_closed', 'poll_closed']);
    assert.equal((await submit(command('ada', 'poll.close', { id: 'none' }))).status, 404);
    assert.equal((await submit(command('bob', 'poll.close', { id: 'lunch' }))).status, 403);
  });

  await t.test('members read their own votes at once, from any gateway', async () => {
    const other = `${await startGateway(t, cluster, cluster.portBase + 251)}/api/v1`;
    for (const member of ['ada', 'bob', 'dan', 'gwen', 'iris', 'leo', 'mia', 'ravi']) {
      const tally = 'polls/lunch';
      const before = Number((await (await get(tally)).json()).ballots);
      await (await fetch(`${other}/${tally}`)).text(); // now both gateways have stored an answer from before the vote
      const ballot = command(member, 'ballot.cast', { poll: 'lunch', answers: [{ q: 'pizza', a: 'yes' }] });
      const replies = await Promise.all([submit(ballot), submit(ballot)]); // a command that is sent twice takes effect once
      const [first, second] = await Promise.all(replies.map((reply) => reply.json()));
      assert.deepEqual(second, first);
      const seen = await Promise.all([get(tally), get(tally), fetch(`${other}/${tally}`, { headers: { 'Conclave-Index': first.index } })]);
      for (const answer of seen) assert.equal(Number((await answer.json()).ballots), before + 1);
    }
  });

  await t.test('unchanged answers are not sent again', async () => {
    const etag = (await get('members')).headers.get('etag');
    await submit(command('ada', 'comment.add', { on: 'poll/lunch', body: 'Which one?' }));
    const again = await get('members', { 'If-None-Match': `"other", ${etag}` });
    assert.deepEqual([again.status, await again.text(), again.headers.get('etag')], [304, '', etag]);
    const head = await fetch(`${api}/members`, { method: 'HEAD' });
    assert.deepEqual([head.status, await head.text(), head.headers.get('etag')], [200, '', etag]);
    assert.deepEqual([(await fetch(`${api}/members`, { method: 'DELETE' })).status, (await get('commands')).status], [405, 405]);
  });

  await t.test('many readers of the same document cause the work of one', async () => {
    const work = async () => (await (await get('health')).json()).nodes.map(({ status }) => status?.uptime_ms);
    assert.deepEqual(...await Promise.all([work(), work()])); // equal, because the nodes were asked only once
    const paused = cluster.pid(3);
    process.kill(paused, 'SIGSTOP');
    await until('the node does not answer', async () => (await work()).includes(undefined));
    // Each question to the nodes has an answer of its own, because their uptimes go on. Readers who come after an answer ask again.
    const answers = new Set((await Promise.all(Array.from({ length: 50 }, work))).map(String));
    assert.ok(answers.size <= 5, `50 readers got ${answers.size} different answers`);
    process.kill(paused, 'SIGCONT');

    const report = async () => { const answer = await get('reports?period=day'); return [answer.headers.get('conclave-index'), (await answer.json()).log]; };
    const [index, log] = await report();
    const { index: next } = await (await submit(command('ada', 'comment.add', { on: 'poll/lunch', body: 'Which size?' }))).json();
    assert.ok(Number(next) > Number(index) && Number(next) > log.index);
    assert.equal(String((await report())[1].index), next); // it shows the comment at once
  });

  await t.test('a page learns what became of a command that has expired', async (t) => {
    const site = cluster.webUrl();
    const { fetch: request } = globalThis;
    globalThis.fetch = (address, options) => request(new URL(address, site), options);
    globalThis.BroadcastChannel = class {}; // the one of Node.js would keep this process alive
    t.after(() => { globalThis.fetch = request; });
    const { submitSigned } = await pageModule('lib/sign.ts');
    const made = (lifetimeMs, body) => makeCommand({ cluster: team.cluster, author: 'bob', key: team.key('bob'), kind: 'comment.add', body, lifetimeMs }).command;
    const accepted = made(2000, { on: 'poll/lunch', body: 'Once' });
    const refused = made(2000, { on: 'poll/none', body: 'Never' });
    const reply = await submitSigned(accepted);
    assert.equal(reply.code, 'ok');
    await assert.rejects(submitSigned(refused), { code: 'unknown_poll' });
    for (const each of [accepted, refused]) await until('it has expired', async () => (await (await submit(each)).json()).code === 'expired');
    assert.deepEqual(await submitSigned(accepted), reply);
    await assert.rejects(submitSigned(refused), { code: 'unknown_poll' });
    await assert.rejects(submitSigned(made(-1000, { on: 'poll/lunch', body: 'Late' })), { code: 'expired' });
  });

  await t.test('no answer may run scripts', async () => {
    for (const address of ['', 'polls/none', 'openapi.json', 'reports?format=html', 'reports?format=markdown', 'calendar']) {
      const { headers } = await get(address);
      assert.match(headers.get('Content-Security-Policy'), /^default-src 'none'; (?!.*script-src).*frame-ancestors 'none'/, address);
      assert.equal(headers.get('X-Content-Type-Options'), 'nosniff');
    }
  });

  // A command whose signature is not that of the author's key.
  const forged = (author, signer = 'bob') => makeCommand({ cluster: team.cluster, author, key: team.key(signer), kind: 'comment.add',
    body: { on: 'poll/lunch', body: 'Forged' }, lifetimeMs: HOUR_MS }).command;
  // Returns how many commands the nodes have refused because of their signature.
  const refusedByNodes = async () => {
    const pages = await Promise.all([1, 2, 3].map((node) => cluster.http(node, '/metrics')));
    return pages.flatMap(({ text }) => [...text.matchAll(/^conclave_refusals_total\{code="(?:bad_signature|unknown_author)"\} (\d+)$/gm)])
      .reduce((sum, [, count]) => sum + Number(count), 0);
  };

  await t.test('the gateway refuses wrong signatures itself, in the words of the nodes', async () => {
    const words = [];
    for (const author of ['ada', 'nobody']) {
      await assert.rejects(team.connection.call('submit', { command: forged(author) }, HOUR_MS), (error) => words.push(error.message) > 0);
    }
    const before = await refusedByNodes();
    for (const [i, author] of ['ada', 'nobody', 'ada', 'nobody'].entries()) {
      const answer = await submit(forged(author));
      const { code, detail } = await answer.json();
      assert.equal(`${code}: ${detail}`, words[i % 2]);
    }
    assert.equal(await refusedByNodes(), before);
    const elsewhere = makeCommand({ cluster: Buffer.alloc(16), author: 'ada', key: team.key('bob'), kind: 'comment.add', body: {}, lifetimeMs: HOUR_MS }).command;
    assert.equal((await (await submit(elsewhere)).json()).code, 'wrong_cluster');
  });

  await t.test('a new key signs at once, and an old one gets its replies again', async () => {
    const made = (signer, kind, body) => makeCommand({ cluster: team.cluster, author: 'iris', key: signer, kind, body, lifetimeMs: HOUR_MS }).command;
    const comment = (signer) => made(signer, 'comment.add', { on: 'poll/lunch', body: 'From a new device' });
    const [first, second] = [team.key('iris'), keyOf(seedOf('the second key of iris'))];
    const early = comment(first);
    const reply = await (await submit(early)).json();
    assert.equal(reply.code, 'ok');
    assert.equal((await (await submit(comment(second))).json()).code, 'bad_signature');
    const statement = Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, second.publicKey, Buffer.from('iris')]);
    await team.submit('iris', 'member.add-key', { key: second.publicKey, proof: sign(null, statement, second.privateKey) }); // not by this gateway
    assert.equal((await (await submit(comment(second))).json()).code, 'ok');
    await team.submit('iris', 'member.remove-key', { id: 'iris', key: first.publicKey });
    assert.deepEqual(await (await submit(early)).json(), reply);
    assert.equal((await (await submit(comment(first))).json()).code, 'key_revoked');
  });

  await t.test('if reads are for members, a token of a present member is needed', async () => {
    const site = await startGateway(t, cluster, cluster.portBase + 252, '--key', team.keyFile('chair'));
    const gateway = `${site}/api/v1`;
    const keyless = await startGateway(t, cluster, cluster.portBase + 254);
    const read = async (headers, address = 'members') => (await fetch(`${gateway}/${address}`, { headers })).status;
    const token = (member, more = {}) => bearer({ cluster: team.cluster, member, key: team.key(member), ...more });
    assert.equal(await read({}), 200);
    assert.equal(await read({ Authorization: 'Bearer none' }), 401); // invalid tokens are refused even while reads are public
    const anonymous = await fetch(`${gateway}/events`);
    await team.submit('chair', 'cluster.set', { reads: 'members' });
    await until('the gateway knows it', async () => await read({}) === 401);
    await anonymous.text(); // the stream without a token ends
    assert.deepEqual([await read({}, ''), await read({}, 'events'), await read({}, 'reports')], [200, 401, 401]);
    assert.deepEqual([await read(token('ada')), await read(token('ada')), await read(token('zoe'))], [200, 200, 200]);
    const wrong = [{ notAfter: Date.now() - 1000 }, { notAfter: Date.now() + 1_000_000 }, { key: team.key('bob') }, { cluster: Buffer.alloc(16) }];
    for (const more of wrong) assert.equal(await read(token('ada', more)), 401, JSON.stringify(more));
    assert.equal(await read(bearer({ cluster: team.cluster, member: 'nobody', key: team.key('ada') })), 401);
    const answers = await Promise.all(['ada', 'nobody', 'ada', 'nobody'].map(async (author) => {
      const answer = await fetch(`${gateway}/commands`, { method: 'POST', body: forged(author) });
      return (await answer.text()).replace(author, 'AUTHOR');
    }));
    assert.match(answers[0], /"code":"bad_signature"/);
    assert.equal(new Set(answers).size, 1, answers.join('\n')); // a stranger does not learn who is a member
    const page = await open(await launch(t), site);
    await signIn(page, site, team.keyFile('ada')); // pages make tokens with the key that the browser has stored
    await page.goto(`${site}/polls`);
    await shows(page, 'Lunch on Friday');

    assert.equal(await read(token('leo')), 200);
    const streams = await Promise.all(['leo', 'bob'].map((member) => fetch(`${gateway}/events`, { headers: token(member) })));
    await team.submit('chair', 'member.update', { id: 'leo', status: 'suspended' });
    await until('the gateway refuses the suspended member', async () => await read(token('leo')) === 403);
    await streams[0].text(); // this stream ends at once, but that of bob continues
    let seen = '';
    for await (const piece of streams[1].body) {
      seen += Buffer.from(piece).toString();
      if (seen.includes('"member":"leo","status":"suspended"')) break;
    }
    await fetch(`${gateway}/commands`, { method: 'POST', body: command('chair', 'member.revoke', { id: 'mia' }) });
    assert.equal(await read(token('mia')), 401);
    await until('the gateway without a key cannot read', async () => (await fetch(`${keyless}/api/v1/members`, { headers: token('ada') })).status === 403);
    const forward = (body) => fetch(`${keyless}/api/v1/commands`, { method: 'POST', body });
    assert.equal((await forward(command('cleo', 'comment.add', { on: 'poll/lunch', body: 'Nodes check this' }))).status, 200);
    assert.equal((await (await forward(forged('chair'))).json()).code, 'bad_signature');
  });
});
