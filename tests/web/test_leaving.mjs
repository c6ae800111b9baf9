// Leaving and departures on each door, where only members may read: the pages, mail, the command line and MCP.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { confirm, fillIn, inspect, sees, signIn } from './support/browser.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { startGroup } from './support/people.mjs';

const RULES = `title: Club
reads: members
groups: {board: {initial: [chair, bob]}}
powers: {depart: [board], rules: [board], membership: [board]}
policies: {majority: {title: Majority, method: yesno, pass: [1, 2, ">"]}}
tracks:
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
  admit: {admits: true, managers: [board], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('leaving and departures', async (t) => {
  const { cluster, team, site, chair, device } = await startGroup(t);
  for (const id of ['bob', 'eva', 'kim', 'mira', 'sam'])
    await team.admit(id, { name: id[0].toUpperCase() + id.slice(1), kind: 'person' });
  await team.admit('mailer', { kind: 'service', status: 'applicant' });
  const relay = await startMail(t, cluster, '--key', team.keyFile('mailer'));
  await subscribe(cluster.webUrl(), team, relay, 'mira');
  const file = path.join(cluster.directory, 'rules.yaml');
  fs.writeFileSync(file, RULES);
  await cluster.json(['constitution', 'apply', file, '--yes']);
  const as = (id, ...args) => cluster.json(args, { key: team.keyFile(id) });
  const statusOf = async (id) => (await as('bob', 'member', 'show', id)).status;
  const accountOf = async (id) => {
    const page = await device('/account', { width: 360 });
    await signIn(page, site, team.keyFile(id));
    return page;
  };
  const check = async (page, name) => {
    assert.deepEqual(await inspect(page), []);
    if (process.env.CONCLAVE_SCREENSHOTS)
      await page.screenshot({
        path: path.join(process.env.CONCLAVE_SCREENSHOTS, `leaving-${name}.png`),
        fullPage: true,
      });
  };

  await t.test(
    'two officers record a departure, and the member is warned and objects',
    async () => {
      await as('bob', 'departure', 'record', 'mira', '--reason', 'Moved away');
      await chair.goto(`${site}/members/mira`);
      await sees(chair, 'Bob says that Mira has left.');
      await fillIn(chair, 'Reason', 'She told me');
      await check(chair, 'second');
      await confirm(chair, 'Record the departure', 'It takes two officers.');
      assert.match(
        (await relay.next('mira@example.org', /^Your membership of .* is about to end/)).links[0],
        /\/account$/,
      );
      await chair.goto(site);
      await sees(chair, 'this member has left');
      await check(chair, 'home');
      const mira = await accountOf('mira');
      await sees(mira, 'Bob and Ada Lind say that Mira has left.');
      await check(mira, 'waiting');
      await confirm(mira, 'Object to the departure', 'unless a vote ends it');
      await sees(mira, 'only a vote can remove Mira');
      await assert.rejects(
        as('bob', 'departure', 'record', 'mira', '--reason', 'Again'),
        /needs a vote: submit a proposal/,
      );
      assert.match(
        (await cluster.conclave(['notice', 'list'])).out,
        /objects\s+to\s+the\s+departure/,
      );
    },
  );

  await t.test('an agent objects alone, but ends no membership without a person', async () => {
    const ask = async (id, request, options) =>
      (await askAgent(cluster, team.keyFile(id), [request], options)).responses[0].result;
    await as('bob', 'departure', 'record', 'eva', '--reason', 'Silent');
    assert.match((await ask('eva', call('todo', {}))).content[0].text, /"action": ?"object"/);
    await ask('eva', call('departure', { action: 'object', id: 'eva' }), {
      args: ['--confirm', 'never'],
    });
    assert.equal(
      (await as('bob', 'departure', 'list', '--member', 'eva')).items[0].objector,
      'eva',
    );
    const leave = call('departure', { action: 'leave', id: 'eva' });
    const capabilities = { elicitation: {} };
    assert.match((await ask('eva', leave)).content[0].text, /a person must confirm it/);
    assert.match(
      (await ask('eva', leave, { capabilities, args: ['--confirm', 'never'] })).content[0].text,
      /only a person/,
    );
    assert.match(
      (await ask('bob', call('departure', { action: 'record', id: 'kim', reason: 'Gone' })))
        .content[0].text,
      /a person must confirm it/,
    );
    assert.equal(await statusOf('eva'), 'active');
  });

  await t.test('suspended members leave, and still read nothing', async () => {
    const sam = await accountOf('sam');
    for (const id of ['kim', 'sam'])
      await team.submit('bob', 'member.update', { id, status: 'suspended' });
    await sam.reload();
    await sees(sam, 'You are suspended.');
    await confirm(sam, 'End my membership', 'closed for good');
    await sees(sam, 'Your membership was ended.');
    await assert.rejects(as('kim', 'member', 'leave'), /nothing was sent[^]*--yes/);
    await as('kim', 'member', 'leave', '--yes');
    assert.equal(await statusOf('kim'), 'revoked');
  });

  await t.test('a refused applicant is told, and reads only the result', async () => {
    await team.admit('zoe', { name: 'Zoe', kind: 'person', status: 'applicant' });
    await subscribe(site, team, relay, 'zoe');
    const application = { id: 'zoe', title: 'Let me in', body: 'Please.', track: 'admit' };
    await team.submit('zoe', 'proposal.submit', application);
    await as('bob', 'proposal', 'reject', 'zoe', '--reason', 'We are full');
    const mail = await relay.next('zoe@example.org', /has ended without admission/);
    assert.match(mail.text, /Your proposal “Let me in” was rejected/);
    await assert.rejects(as('zoe', 'member', 'list'), /not_active/);
    assert.equal((await as('zoe', 'proposal', 'show', 'zoe')).stage, 'rejected');
    const zoe = await accountOf('zoe');
    await check(zoe, 'refused-account');
    await zoe.goto(site);
    await sees(zoe, 'Your application was not accepted.');
    await check(zoe, 'refused');
    await zoe.goto(`${site}/proposals/zoe`);
    await sees(zoe, 'Let me in');
    await check(zoe, 'refused-result');
    assert.doesNotMatch(await zoe.$eval('main', (main) => main.innerText), /Discussion|Try again/);
  });

  await t.test('the founder leaves, and the last member cannot', async () => {
    await chair.goto(`${site}/account`);
    await confirm(chair, 'End my membership', 'You lose your offices');
    await sees(chair, 'You have left the group.');
    await check(chair, 'left');
    await as('eva', 'member', 'leave', '--yes', '--reason', 'After all');
    const { index } = await as('mira', 'member', 'leave', '--yes');
    const receipt = path.join(cluster.directory, 'left.tlog-proof');
    await as('mira', 'receipt', '--index', index, '--position', '0', '--out', receipt);
    const verify = async (id) =>
      (await cluster.conclave(['verify', receipt, '--key', team.keyFile(id)])).out;
    assert.match(await verify('mira'), /^proven(?![^]*not checked whether)/);
    assert.match(await verify('eva'), /^proven[^]*not checked whether/);
    const bob = await accountOf('bob');
    await confirm(bob, 'End my membership', 'You lose your offices');
    await sees(bob, 'You are the last member.');
    await check(bob, 'last');
  });
});
