// The story of a host that loses its power while the club votes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { until } from '../../process/support/cluster.mjs';
import { textOf } from '../../web/support/people.mjs';

const ALARM_PATIENCE_MS = 900_000;

// An alarm waits five minutes, so that a reboot mails nobody. Shortens that wait to 20 seconds.
export async function hastenAlarms(hosts) {
  const dropIn = '/etc/systemd/system/conclave-mail@hive.service.d';
  await Promise.all(
    hosts.map((host) =>
      host.run(
        `mkdir -p ${dropIn}; cat >${dropIn}/override.conf
    systemctl daemon-reload; systemctl restart conclave-mail@hive`,
        { input: '[Service]\nEnvironment=CONCLAVE_ALARM_AFTER=20\n' },
      ),
    ),
  );
}

const openPoll = (club, id, ...options) =>
  club.alice.run(
    'poll',
    'open',
    id,
    '--title',
    `Is ${id} fine?`,
    '--policy',
    'majority',
    '--question',
    `q,title=Is ${id} fine?`,
    '--for',
    '3d',
    ...options,
  );

// Lets the members vote at once, closes the poll, and compares its result with their answers.
async function decide(t, club, poll) {
  const { members } = club;
  const answers = members.map(
    (member, number) => member.answer ?? (number % 3 === 0 ? 'no' : 'yes'),
  );
  const waits = await Promise.all(
    members.map(async (member, number) => {
      const began = performance.now();
      await member.vote(poll, answers[number]);
      return `${member.name} ${((performance.now() - began) / 1000).toFixed(1)} s`;
    }),
  );
  t.diagnostic(`${poll}: ${waits.join(', ')}`);
  await club.alice.run('poll', 'close', poll, '--yes');
  await until(
    `${poll} is counted`,
    async () => (await club.alice.attempt('decision', 'show', `${poll}/q`)).status === 0,
  );
  const {
    questions: [{ yes, no }],
  } = await club.alice.json('tally', poll);
  assert.deepEqual(
    [yes[0], no[0]].map(Number),
    ['yes', 'no'].map((answer) => answers.filter((each) => each === answer).length),
  );
}

async function boardGets(club, subject, text) {
  for (const { address } of club.board)
    assert.match((await club.mail.next(address, subject, ALARM_PATIENCE_MS)).text, text);
}

// Returns the steps. The dead host has the site's first address, so every client tries it first, and those that keep running are connected to it.
export function outageOf(number) {
  const [open, secret] = [`open${number}`, `secret${number}`];
  const hostOf = (club) => club.hosts[number - 1];
  const othersOf = (club) => club.hosts.filter((host) => host !== hostOf(club));
  return [
    [
      `host ${number} is switched off while a secret poll is open`,
      async (t, club) => {
        await club.internet.pointSiteAt([hostOf(club), ...othersOf(club)]);
        await openPoll(club, secret, '--secret');
        await until(
          'the trustees have made the key',
          async () => (await club.alice.json('poll', 'show', secret)).hidden.phase === 'open',
        );
        await hostOf(club).powerOff();
        await decide(t, club, secret);
      },
    ],
    [
      'every kind of client votes in a new poll',
      async (t, club) => {
        await openPoll(club, open);
        await decide(t, club, open);
      },
    ],
    [
      'the board learns of it, and no other member does',
      async (_, club) => {
        const address = new RegExp((await hostOf(club).address()).replaceAll('.', '\\.'));
        await boardGets(club, /^Alert/, address);
        assert.match(await club.alice.run('todo'), address);
        assert.notEqual((await othersOf(club)[0].attempt('conclave status --check')).status, 0);
        assert.doesNotMatch(await textOf(club.bob.page), address);
      },
    ],
    [
      'the host comes back, and the board learns of that too',
      async (_, club) => {
        await hostOf(club).powerOn();
        await club.isServedByAll();
        await boardGets(club, /^Resolved/, /./);
        assert.equal(await hostOf(club).run('conclave status --check'), '');
      },
    ],
  ];
}

// Checks that the log is proven, and that each outage has caused two mails to each member of the board and none to anybody else.
export async function checkAfter(club, outages) {
  const file = path.join(club.alice.directory, 'export.jsonl');
  await club.alice.run('export', '--out', file);
  await club.alice.run('verify', '--export', file);
  fs.rmSync(file);
  await club.mail.collect();
  for (const member of club.members) {
    assert.equal(
      club.mail.all(member.address, /^(Alert|Resolved)/).length,
      club.board.includes(member) ? 2 * outages : 0,
      member.name,
    );
  }
}
