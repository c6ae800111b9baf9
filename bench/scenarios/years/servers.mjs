// The parts of `bench/run years` that start further servers, which replay the whole log.
import fs from 'node:fs';
import { until } from '../../lib/cluster.mjs';
import { processorMs } from '../../lib/machine.mjs';
import { flags } from '../../lib/programs.mjs';
import { HOUR_MS, START_MS } from './hive.mjs';
import { Life } from './life.mjs';

const TRUSTEES = ['trustee-1', 'trustee-2', 'trustee-3'];

async function startTrustee(hive, id) {
  const trustee = hive.launch('conclave', ['trustee', 'run', id]);
  const serves = () => trustee.mustRun() ?? /in service/.test(trustee.error);
  await until(`${id} is in service`, serves, START_MS);
  return trustee;
}

async function holdPoll(meter, id) {
  const { hive } = meter;
  const ask = () => hive.ask('poll.get', { id });
  const line = `poll open ${id} --${id} --title Which --option a --option b --policy ranking --for 1h`;
  await meter.measure(
    `a ${id} poll, until it takes ballots`,
    async () => {
      const { clientMs } = await meter.conclave(line);
      await until(`${id} has its key`, async () => (await ask()).hidden.phase === 'open');
      return { clientMs };
    },
    1,
  );
  for (const number of [1, 2, 3, 4, 5]) await meter.script(`model-${number}: vote ${id} a,b`);
  await meter.command(`poll key ${id}`);
  await meter.measure(
    `a ${id} poll, from its deadline to its decision`,
    async () => {
      hive.setTime(hive.now + HOUR_MS);
      await until(`${id} is decided`, async () => (await ask()).state !== 'open');
    },
    1,
  );
}

export async function trustees(meter) {
  const { hive } = meter;
  await meter.script(`
    model-1: trustee new trustee-1 trustee-1
    model-2: trustee new trustee-2 trustee-2
    model-3: trustee new trustee-3 trustee-3 --no-add
    model-3: trustee add trustee-3 --public-key trustee-3/secret
    model-3: trustee point trustee-3`);
  await new Life(hive).addRules({
    reads: `trustees: [${TRUSTEES.join(', ')}]`,
    policies: '  ranking: {method: stv, tie: listed}',
  });
  for (const start of ['first', 'second']) {
    await meter.start(`\`trustee run\`, ${start} start`, () => startTrustee(hive, TRUSTEES[0]), 1);
  }
  // The other two begin with a copy of that replay, to save time.
  for (const id of TRUSTEES.slice(1)) {
    fs.cpSync(hive.file(`${TRUSTEES[0]}/replay`), hive.file(`${id}/replay`), { recursive: true });
  }
  for (const id of TRUSTEES) meter.pids.push((await startTrustee(hive, id)).child.pid);
  for (const id of ['sealed', 'secret']) await holdPoll(meter, id);
  await meter.command('ballot rankings secret');
}

async function joinSecondNode(hive) {
  const { index } = await hive.ask('cluster.get');
  const files = { 'data-dir': hive.file('second'), join: hive.file('node2.ticket') };
  const node = hive.launch('conclaved', flags({ 'node-id': 2, ...files }));
  const ask = () => hive.ask('cluster.get', { stale: true }, 2).catch(() => null);
  const hasCaughtUp = async () => node.mustRun() ?? (await ask())?.index >= index;
  await until('node 2 has caught up', hasCaughtUp, START_MS);
  return { clientMs: processorMs(node.child.pid) };
}

export async function nodes(meter) {
  const { hive } = meter;
  for (const id of [2, 3, 4, 5]) {
    const [peer, client] = [id, 100 + id].map((offset) => `127.0.0.1:${hive.port + offset}`);
    hive.examples[`ADDRESSES_${id}`] = flags({ peer, client }).join(' ');
  }
  await meter.script(`
    leader: cluster time
    leader: cluster describe --name Hive
    leader: cluster set --auto-replace 5m
    leader: cluster archive --before $INDEX
    leader: cluster add 3 $ADDRESSES_3 --standby
    leader: cluster address 3 $ADDRESSES_5
    leader: cluster replace 3 4 $ADDRESSES_4
    leader: cluster remove 4
    leader: cluster ticket 1
    leader: cluster add 2 $ADDRESSES_2 --standby`);
  await meter.measure('start of a new node, until it has caught up', () => joinSecondNode(hive), 1);
  await meter.script('leader: cluster demote 2 --spare\nleader: cluster promote 2');
  await until('node 2 votes', async () => (await hive.ask('status', {}, 2)).seat === 'voter');
  await meter.script('leader: cluster transfer 2');
}

// Tokens need a node that has the key of a CA.
export async function tokens(meter) {
  const { hive } = meter;
  await hive.conclave(
    'certs',
    'ca',
    '--dir',
    'ca',
    '--cluster',
    Buffer.from(hive.cluster).toString('hex'),
  );
  await hive.stop();
  hive.launchNode('node', { 'tls-ca': 'ca/ca.pem', 'tls-ca-key': 'ca/ca.key' });
  meter.nodePid = hive.node.child.pid;
  await hive.conclave('cluster', 'show', '--ca', 'ca/ca.pem', '--timeout', '1m');
  await meter.script(`
    leader: cluster token --ca ca/ca.pem --json
    leader: cluster end-token $key --ca ca/ca.pem`);
}

export const rehearsal = (meter) =>
  meter.script('leader: backup rehearse nightly --key leader.key');
