// Follows the advice that hosts give after a purge and on a cloned machine, and before a removal.
import assert from 'node:assert/strict';
import test from 'node:test';
import { typeAt } from '../journeys/support/manual.mjs';
import { until } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { Host } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';

const [one, two, three] = await Host.boot(['one', 'two', 'three']);
const PAGE = 'docs/operating/NODES.md';
const KEY = '--key /root/alice.key';
const quoted = (text) => /`(conclave host [^`]*)`/.exec(text)[1];
const isHealthy = async () => (await one.attempt('conclave status --check')).status === 0;

async function found(_, world) {
  const out = await one.run('conclave host found --name hive --officer alice');
  assert.match(out, /conclave host backup --copy-to/);
  world.token = /conclave1_\S+/.exec(out)[0];
  await one.run(`conclave join ${KEY}`, { input: /https:\S+join#\S+/.exec(out)[0] });
  await two.run('conclave host join', { input: world.token });
}

async function clone(_, { token }) {
  const files = await two.run('tar -c -C / etc/conclave/assemblies/hive | base64');
  await three.run('base64 -d | tar -x -C /', { input: files });
  const { error } = await three.attempt('conclave host join --timeout 10s', { input: token });
  assert.match(error, /if this machine is a copy/);
  assert.match(await three.run(quoted(error)), /Unless the node runs on another machine/);
  await three.run('conclave host join', { input: token });
}

async function purge() {
  await three.run('dpkg --purge conclave && dpkg --install /root/conclave.deb');
  await three.run(quoted(await three.run('conclave host upgrade')));
  await until('all hosts work', isHealthy);
}

async function removeFirst() {
  assertShown(PAGE, 'token', await typeAt(one, `sudo conclave cluster token ${KEY}`));
  const { warnings } = await one.json(`conclave cluster remove 1 ${KEY} --json`);
  assert.match(String(warnings), /the site \S+ is this host's own address/);
  assertShown(PAGE, 'left', await one.run('conclave host leave hive'));
}

test('the advice of hosts', (t) =>
  runSteps(t, {}, [
    ['the founding mentions off-site copies', found],
    ['a cloned machine is cleared, and joins', clone],
    ['a purged host starts again', purge],
    ['removing the host that is the site gives a warning', removeFirst],
  ]));
