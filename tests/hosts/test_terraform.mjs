// Follows cluster/terraform/README.md with the real OpenTofu, against bare hosts.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { run, sourceDirectory } from '../process/support/cluster.mjs';
import { home } from './support/assembly.mjs';
import { Host, lab, SSH_CONFIG } from './support/hosts.mjs';

const readme = fs.readFileSync(path.join(sourceDirectory, 'cluster/terraform/README.md'), 'utf8');
const [configuration, commands] = [...readme.matchAll(/^```\w+\n(.*?)^```/gms)].map(
  ([, text]) => text,
);
const inHome = (name) => path.join(home, name);
const SECRET = 'a-password-of-the-relay';

async function shell(script) {
  const environment = {
    HOME: home,
    LC_ALL: 'C.UTF-8',
    CHECKPOINT_DISABLE: '1',
    OTEL_TRACES_EXPORTER: 'none',
    TF_CLI_ARGS: '-no-color',
    ANSIBLE_TIMEOUT: '60',
    ANSIBLE_SSH_COMMON_ARGS: `-F ${SSH_CONFIG}`,
  };
  const { status, out, error } = await run('sh', ['-ec', script], {
    directory: home,
    environment,
    input: 'yes\n',
    timeoutMs: 1_500_000,
  });
  assert.equal(status, 0, out + error);
  return out + error;
}

test('OpenTofu sets up three hosts, and stores no secret', { timeout: 3_000_000 }, async () => {
  const hosts = await Host.boot(['host1', 'host2', 'host3'], null);
  const addresses = await Promise.all(hosts.map((host) => host.address()));
  for (const [i, { name }] of hosts.entries())
    await lab('name', `${name}.example.org`, addresses[i]);
  await lab('name', 'vote.example.org', ...addresses);
  fs.symlinkSync(sourceDirectory, inHome('conclave'));
  fs.copyFileSync(process.env.CONCLAVE_PACKAGE, inHome('conclave.deb'));
  fs.writeFileSync(inHome('main.tf'), configuration);
  let printed = await shell(commands);
  await shell('tofu fmt -check . conclave/cluster/terraform && tofu plan -detailed-exitcode');

  const [, cluster] = /`cluster: (\w{32})`/.exec(printed);
  fs.writeFileSync(inHome('secrets.yml'), `conclave_relay_logins: {hive: "vote:${SECRET}"}\n`);
  fs.writeFileSync(
    inHome('main.tf'),
    configuration.replace(
      'assembly = {',
      `secrets_file = "secrets.yml"\n$&\ncluster = "${cluster}"`,
    ),
  );
  printed += await shell(`tofu apply ${/`(-replace=.*?)`/.exec(readme)[1]}`);

  const invitation = fs.readFileSync(inHome('hive.invitation'), 'utf8');
  const secrets = [
    'conclave1_',
    SECRET,
    /^https:\/\/vote\.example\.org\/join#([\w-]+)/.exec(invitation)[1],
  ];
  const kept = printed + (await shell('cat terraform.tfstate* hive.inventory.json'));
  assert.deepEqual(
    secrets.filter((secret) => kept.includes(secret)),
    [],
  );

  await shell('tofu destroy');
  const { nodes } = await hosts[0].json('conclave cluster status --json --timeout 60s');
  assert.deepEqual(
    nodes.map(({ seat }) => seat),
    ['voter', 'voter', 'voter'],
  );
  for (const host of hosts)
    await host.run(
      'for unit in node web trustee; do systemctl is-active conclave-$unit@hive; done',
    );
});
