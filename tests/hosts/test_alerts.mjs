// Raises each kind of alert on three hosts, follows its advice, and sees it end.
//
// A cure has the commands that the advice quotes, which must all be there. For advice in words, it has those words and what they mean.
// CONCLAVE_ALERTS=KIND,... chooses some.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { LAB_ADDRESS, SITE_NAME } from '../journeys/support/internet.mjs';
import { AtCommandLine } from '../journeys/support/members.mjs';
import { TimedClub } from '../journeys/support/timed_club.mjs';
import { sourceDirectory, until } from '../process/support/cluster.mjs';
import { startS3 } from '../process/support/s3.mjs';
import { home } from './support/assembly.mjs';
import { Host, lab } from './support/hosts.mjs';

const PATIENCE_MS = 150_000;
const BACKUP = '/var/lib/conclave-backup-hive';
const METRICS = `${BACKUP}/backup.prom`;
const WITH_KEY = 'export CONCLAVE_KEY=/root/alice.key; set -a; . /etc/clock.env; set +a;';
const journal = (service) => `journalctl -u 'conclave-${service}*' -n 50`;

// These have their own tests, which need other deployments.
const ELSEWHERE = {
  backup_unencrypted: 'process/test_offsite.mjs',
  halt: 'process/support/runbook_steps.md',
  token: 'web/test_mailers_token.mjs',
  tls: 'process/test_trouble.mjs',
  gateway_failed: 'hosts/test_move_server.mjs',
  operator_left: 'unit/client/trouble/test_trouble.c',
  poll_lost: 'unit/client/trouble/test_trouble.c',
  raise_backup: 'unit/client/trouble/test_trouble.c',
  raise_hold: 'unit/client/trouble/test_trouble.c',
  raise_node: 'unit/client/trouble/test_trouble.c',
  raise_operator: 'unit/client/trouble/test_trouble.c',
  raise_trustee: 'unit/client/trouble/test_trouble.c',
  trustee_gone: 'unit/client/trouble/test_trouble.c',
};

const stopped = (kind, service, unit = `conclave-${service}@hive`) => ({
  kind,
  raise: `systemctl stop ${unit}`,
  cure: [journal(service), ['start it', `systemctl start ${unit}`]],
});

const NODE = 'conclave-node@hive';
const DATA = '/var/lib/conclave-node-hive';
const OWN_CLOCK = `/etc/systemd/system/${NODE}.service.d`;
const ownCertificate = (days) =>
  `openssl req -x509 -newkey rsa:2048 -nodes -days ${days} -subj /CN=${SITE_NAME} -addext subjectAltName=DNS:${SITE_NAME} -out site.pem -keyout site.key
  conclave host join --name hive --certificate site.pem --certificate-key site.key`;
const OWN_TRUSTEE = `printf '%s\\n' [Service] EnvironmentFile=/etc/clock.env 'ExecStart=conclave trustee run /root/own' \\
  [Install] WantedBy=multi-user.target >/etc/systemd/system/own.service
  systemctl enable --now own`;
const onAll = (script) => (club) => Promise.all(club.hosts.map((host) => host.run(script)));

const ALERTS = [
  {
    kind: 'trustee',
    raise: `conclave trustee new trustee-own /root/own
      conclave trustee name trustee-own $(conclave trustee list | grep -oE '^trustee-[0-9a-f]{8}')`,
    cure: [['to start it', OWN_TRUSTEE]],
  },
  {
    kind: 'no_code',
    raise: (club) => club.adoptRules(),
    cure: ['conclave key code', 'conclave host backup'],
  },
  {
    kind: 'backup_missing',
    raise: `rm -f ${METRICS}; touch -d '2 days ago' /etc/conclave/assemblies/hive/web/reader.key`,
    cure: ['conclave host backup', 'conclave host list'],
  },
  {
    kind: 'backup_old',
    raise: `sed -i -E "/^conclave_backup_saved/s/ [0-9.]+$/ $(date -d '2 days ago' +%s)/" ${METRICS}`,
    cure: ['conclave host backup', 'conclave host list'],
  },
  {
    kind: 'backup_failed',
    raise: `mv ${BACKUP}/parts/000001.backup /root; ! conclave host backup`,
    cure: [
      journal('backup'),
      ['mend it', `mv /root/000001.backup ${BACKUP}/parts`],
      'conclave host backup',
    ],
  },
  {
    kind: 'backup_stopped',
    raise: `chmod 600 ${METRICS}`,
    cure: [["its gateway can read the backup's result", `chmod 644 ${METRICS}`]],
  },
  {
    kind: 'backup_incomplete',
    async raise(club) {
      await onAll('systemctl stop conclave-mail@hive')(club);
      await club.hosts[1].run('! conclave host backup');
    },
    cure: [
      ['check that the mailers and the trustees run', onAll('systemctl start conclave-mail@hive')],
      'conclave host backup',
    ],
  },
  {
    kind: 'backup_uncopied',
    async raise({ hosts, store }) {
      const set = 'conclave host backup --rclone-config rclone.conf --copy-to store:backups/hive';
      await hosts[1].run(`cat >rclone.conf; ${set}`, { input: store.config });
      await store.stop();
      await hosts[1].attempt('conclave host backup');
    },
    cure: [['check the store', ({ store }) => store.start()], 'conclave host backup'],
  },
  {
    kind: 'mail_failed',
    async raise(club) {
      await new Host('provider').run('systemctl stop postfix@-');
      await club.alice.run(
        'poll',
        'open',
        'tea',
        '--title',
        'Tea',
        '--for',
        '1d',
        '--question',
        'q,title=Tea?',
      );
    },
    cure: [['check the mail relay', () => new Host('provider').run('systemctl start postfix@-')]],
  },
  {
    kind: 'disk',
    raise: `systemctl stop ${NODE}; mv ${DATA} data; mkdir ${DATA}; mount -t tmpfs -o size=1G tmpfs ${DATA}
      cp -a data/. ${DATA}; systemctl start ${NODE}
      mount -o remount,size=$(($(df --output=used -m ${DATA} | tail -1) * 21 / 20))M ${DATA}`,
    cure: [['enlarge it', `mount -o remount,size=2G ${DATA}`]],
  },
  {
    kind: 'node_unwell',
    raise: `printf '\\0\\100\\161\\141\\214\\6\\0\\0' >/etc/ahead; mkdir ${OWN_CLOCK}
      echo CHAOS_CLOCK_FILE=/etc/ahead >/etc/ahead.env
      printf '%s\\n' [Service] EnvironmentFile=/etc/ahead.env >${OWN_CLOCK}/later.conf
      systemctl daemon-reload; systemctl restart ${NODE}`,
    cure: [
      [
        'remove that cause',
        `rm -r ${OWN_CLOCK}; systemctl daemon-reload; systemctl restart ${NODE}`,
      ],
    ],
  },
  stopped('gateway_stopped', 'web'),
  stopped('mailer_stopped', 'mail'),
  stopped('trustee_of_host', 'trustee'),
  {
    kind: 'node_down',
    raise: (club) => club.hosts[1].powerOff(),
    cure: [['start its machine', (club) => club.hosts[1].powerOn()], 'conclave host list'],
  },
  {
    kind: 'quorum',
    raise: (club) => Promise.all(club.hosts.slice(1).map((host) => host.powerOff())),
    cure: [
      [
        'start the servers',
        (club) => Promise.all(club.hosts.slice(1).map((host) => host.powerOn())),
      ],
    ],
  },
  {
    kind: 'time_ahead',
    async raise(club) {
      await club.pass(1 / 24);
      await club.alice.run('member', 'describe', '--hours', '5');
      club.advance(-62 / 24 / 60); // each of the two steps adds a minute
      const allSaySo = async () =>
        (await troublesAt(club.hosts[0]))?.[0]?.nodes?.split(',').length === 3;
      await until('all nodes know the right time', allSaySo);
    },
    cure: [{ command: 'conclave cluster time', answer: '--yes' }],
  },
  {
    kind: 'certificate_expires',
    raise: ownCertificate(3),
    cure: [['install a new one', ownCertificate(90)]],
  },
  {
    kind: 'certificate_failed',
    raise: 'conclave cluster describe --site https://other.example.org',
    cure: [
      [
        "the site's name leads to all servers",
        async ({ hosts }) =>
          lab(
            'name',
            'other.example.org',
            ...(await Promise.all(hosts.map((host) => host.address()))),
          ),
      ],
      journal('web'),
      "systemctl reload 'conclave-web*'",
    ],
  },
];

const isChosen = ({ kind }) => process.env.CONCLAVE_ALERTS?.split(',').includes(kind) ?? true;

async function troublesAt(host) {
  const { out } = await host.attempt('conclave status --check --json');
  return JSON.parse(out || '{}').troubles;
}

// Does one step of a cure at the second host.
async function follow(club, advice, step) {
  const act = (action) =>
    typeof action === 'function' ? action(club) : club.hosts[1].run(`${WITH_KEY} ${action}`);
  if (Array.isArray(step)) {
    assert.ok(advice.toLowerCase().includes(step[0]), `"${step[0]}" is not in: ${advice}`);
    return act(step[1]);
  }
  const { command = step, answer = '' } = step;
  assert.ok(advice.includes(`\`${command}\``), `\`${command}\` is not in: ${advice}`);
  return act(`${command} ${answer}`);
}

test('each alert has a cure', async (t) => {
  const club = await TimedClub.prepare(t);
  const alice = new AtCommandLine(t, club.internet, 'Alice');
  Object.assign(alice.environment, club.clock.environment);
  Object.assign(club, { alice, invitees: [], board: [alice] });
  await club.found();
  const [first, second] = club.hosts;
  const { key } = await alice.json('context', 'show');
  await second.run('umask 077; cat >/root/alice.key', { input: fs.readFileSync(key) });
  club.store = await startS3({ host: LAB_ADDRESS, port: 9000, directory: path.join(home, 's3') });
  t.after(() => club.store.stop());
  const isQuiet = async () => (await troublesAt(first))?.length === 0;
  await until('no alert', isQuiet, PATIENCE_MS);

  for (const { kind, raise, cure } of ALERTS.filter(isChosen)) {
    await t.test(kind, async () => {
      await (typeof raise === 'function' ? raise(club) : second.run(`${WITH_KEY} ${raise}`));
      const find = async () => (await troublesAt(first))?.find((each) => each.kind === kind);
      const { text } = await until(kind, find, PATIENCE_MS);
      for (const step of cure) await follow(club, text, step);
      await until(`the end of ${kind}`, isQuiet, PATIENCE_MS).catch(async () =>
        assert.fail(JSON.stringify(await troublesAt(first))),
      );
    });
  }
});

test('no kind of alert is left out', () => {
  const words = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'src/client/words/en.json')));
  const kinds = Object.keys(words).flatMap((id) => /^trouble\.is\.(\w+)$/.exec(id)?.[1] ?? []);
  const tested = [...ALERTS.map(({ kind }) => kind), ...Object.keys(ELSEWHERE)];
  assert.deepEqual(tested.sort(), kinds.sort());
});
