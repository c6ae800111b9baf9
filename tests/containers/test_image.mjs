// Builds the image in a clone that is full of secrets, and runs the manual's commands with Compose 2 and the newest Compose.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { run, sourceDirectory } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { votersIn } from './support/assembly.mjs';
import { Compose } from './support/compose.mjs';
import { CLONE, Machine, must, podman } from './support/machine.mjs';

const SECRET = randomUUID();
const SECRET_FILES = [
  '.env',
  'alice.key',
  'token',
  'recovery code.txt',
  'rclone.conf',
  'invitations.csv',
  'example/node1.key',
  'build/local/chair.key',
  'cluster/container/.env',
  'cluster/container/.env.old',
  'cluster/container/compose.override.yml',
  'cluster/ansible/hive.invitation',
  'cluster/ansible/inventory.yml',
  'cluster/helm/conclave/values.yaml',
  'cluster/terraform/terraform.tfstate',
  'docs/examples/alice.key',
  'docs/examples/.env',
  'docs/examples/privkey.pem',
  'tools/clients/typescript/.npmrc',
  '.git/config',
  '.git/FETCH_HEAD',
  '.git/logs/HEAD',
  '.git/hooks/pre-push',
];
const BUILD_SOURCES =
  'podman build --format=docker --network=none --target=sources --file=cluster/container/Dockerfile';

const inClone = (line) =>
  must('bash', ['-o', 'pipefail', '-ec', line], { directory: CLONE, timeoutMs: 600_000 });

function addComment(name, text) {
  const file = path.join(CLONE, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.appendFileSync(file, `# ${text}\n`);
}

// Returns the files with this text in all layers that this test has built, also those that a later layer deletes.
async function layerFilesWith(machine, text) {
  const { status, out, error } = await run('grep', [
    '-rlF',
    '--exclude-dir=merged',
    text,
    path.join(machine.storage, 'overlay'),
  ]);
  assert.ok(status === 0 || status === 1, error);
  return out;
}

// Returns the blocks of commands in the manual's section on Compose.
function manualBlocks() {
  const page = fs.readFileSync(path.join(sourceDirectory, 'docs/operating/CONTAINERS.md'), 'utf8');
  const section = page.split(/^## /m).find((text) => text.startsWith('Compose\n'));
  return section.match(/(?<=^```sh\n)[^`]+/gm);
}

async function followManual(compose, version) {
  const [start, status, replaceVolume, ...untested] = manualBlocks();
  const backup = () => compose.container('backup');
  const assembly = compose.assembly();
  assert.deepEqual(untested, []);
  assert.match(await compose.shell('docker compose version --short'), version);

  const refused = await compose.attempt('rm .env; docker compose up --build --detach');
  assert.notEqual(refused.status, 0);
  assert.match(refused.error, /set OFFICER/);

  const [invitation] = /https:\/\/localhost:8443\/\S+/.exec(await compose.shell(start));
  assert.deepEqual(await votersIn(backup, 3), [1, 2, 3]);
  assertShown('docs/operating/CONTAINERS.md', 'compose-status', await compose.shell(status));
  await assembly.begin(invitation, compose.ca());
  await assembly.vote('alice', 'yes');

  await compose.shell(replaceVolume);
  assert.ok((await votersIn(backup, 3)).includes(4));
  await assembly.vote('bob', 'yes');
  await assembly.vote('carol', 'no');
  await assembly.count('lunch');
  await compose.shell('docker compose down --volumes; docker image rm conclave:local');
}

test('the image', async (t) => {
  const machine = await Machine.start(t);
  const [version] = (await inClone('tools/version')).trim().split(' ');
  for (const name of SECRET_FILES) addComment(name, SECRET);

  await machine.story(t, {
    'has the version of the clone': async () => {
      const printed = await podman('run', '--rm', '--network=none', 'conclave:built', '--version');
      assert.ok(printed.includes(version), printed);
    },

    'runs as the manual says with Compose 2': () =>
      followManual(new Compose(machine, process.env.CONCLAVE_COMPOSE_2), /^v?2\./),

    'runs as the manual says with the newest Compose': () =>
      followManual(new Compose(machine), /^(?!v?2\.)/),

    'gets a changed source file, but no secret, in any stage': async () => {
      const change = randomUUID();
      addComment('CMakeLists.txt', change);
      addComment('cluster/container/.env', SECRET);
      await inClone(`${BUILD_SOURCES} .`);
      assert.match(await layerFilesWith(machine, change), /\/src\/CMakeLists.txt$/m);
      assert.equal(await layerFilesWith(machine, SECRET), '');
    },

    'knows its commit when it is built from git archive': async () => {
      // The cached packages are found only if these files have the text and the modes of the working tree.
      await inClone(`git add tools/setup tools/setup.d
        git -c user.name=Alice -c user.email=alice@example.org commit --allow-empty --no-gpg-sign --message=setup`);
      await inClone(`git -c tar.umask=user archive HEAD | ${BUILD_SOURCES} --tag=archived -`);
      const printed = await podman('run', '--rm', '--network=none', 'archived', 'tools/version');
      assert.equal(printed.split(' ')[1], await inClone('git rev-parse --short=12 HEAD'));
    },
  });
});
