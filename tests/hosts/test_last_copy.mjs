// Hosts under systemd come back from a snapshot, and leave one after the other.
import assert from 'node:assert/strict';
import test from 'node:test';
import { run, until } from '../process/support/cluster.mjs';
import { Host, SSH_CONFIG } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';

const [one, two, three] = await Host.boot(['one', 'two', 'three']);
const DATA = '/var/lib/conclave-node-hive';
const TRUSTEE = '/var/lib/conclave-trustee-hive';
const FOUND = 'conclave host found --name hive --officer alice --json';
const LEAVE = 'conclave host leave hive --delete --force';
const node = (verb) => `systemctl ${verb} conclave-node@hive`;
const isHealthy = () =>
  until('the cluster is healthy', async () =>
    /: healthy/.test((await one.attempt('conclave status')).out),
  );
const leftOn = (host) => host.run('find /var/lib -maxdepth 1 -name "conclave*hive"');

async function setUp() {
  const { token } = await one.json(FOUND);
  for (const host of [two, three]) await host.run('conclave host join', { input: token });
}

async function putBack() {
  await three.run(`${node('stop')}; cp -a ${DATA} snapshot; ${node('start')}`);
  await isHealthy();
  await three.run(`${node('stop')}; rm -r ${DATA}; mv snapshot ${DATA}; ${node('start')}`);
  const { status, error } = await three.attempt('conclave host join --name hive');
  assert.equal(status, 5);
  assert.match(error, /on a host, move its data directory away and start it/);
  await three.run(
    `${node('stop')}; mv ${DATA} refused; ${node('start')}; conclave host join --name hive`,
  );
  await isHealthy();
}

async function leaveInScripts(_, world) {
  world.secret = await three.run(`cat ${TRUSTEE}/secret`);
  for (const host of [three, two]) {
    assert.equal((await host.json(`${LEAVE} --json`)).kept, null);
    assert.equal(await leftOn(host), '');
  }
  const { kept } = await one.json(`${LEAVE} --json`);
  assert.match((await one.attempt(`conclave backup verify ${kept}`)).out, /^verified/m);
  await one.run(`test ! -e ${DATA}; test -d /var/lib/conclave-last-hive-*.mail`);
}

async function leaveAlone(_, { secret }) {
  await two.run(`umask 077; mkdir ${TRUSTEE}; cat >${TRUSTEE}/secret`, { input: secret });
  await two.run(FOUND);
  assert.equal(await two.run(`runuser -u conclave-trustee cat ${TRUSTEE}/secret`), secret);
  assert.equal((await two.json(`${LEAVE} --json`)).kept, '/var/lib/conclave-backup-hive/parts');
  await two.run(
    `${FOUND}; conclave host backup; ls /var/lib/conclave-backup-hive/parts-before-*/000001.backup`,
  );
}

async function leaveAtTerminal() {
  const answer = (text) =>
    run('ssh', ['-F', SSH_CONFIG, '-tt', 'two', `sudo ${LEAVE}`], {
      input: null,
      started: (child) =>
        child.stdout.on('data', (data) => /\[y\/N\]/.test(data) && child.stdin.write(`${text}\n`)),
    });
  assert.match((await answer('')).out, /nothing was stopped or deleted/);
  await two.run(node('is-active'));
  assert.equal((await answer('y')).status, 0);
  assert.equal(await leftOn(two), '');
}

test('no copy is lost unasked', (t) =>
  runSteps(t, {}, [
    ['three hosts', setUp],
    ['a host from a snapshot is told the cure, which works', putBack],
    ['the last host that leaves keeps a backup, also without a quorum', leaveInScripts],
    ["a single server takes a trustee's secret, and keeps its parts when it leaves", leaveAlone],
    ['a terminal is asked', leaveAtTerminal],
  ]));
