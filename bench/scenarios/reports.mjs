// The processor time and memory of `conclave report` and `conclave insight` with many ballots.
//
// Fills one node in four stages: many small polls, and then three polls in which all members vote.
// After each stage, runs each command once. The reports cover only that stage. --programs changes
// only the command line. It installs the npm packages of tests/process/second-client.
//
//   --size N  ballots of each stage, and members, from 1000 to 1000000 (default 100000)
import net from 'node:net';
import { Connection } from '../../tests/chaos/lib/rpc.mjs';
import { SingleNode } from '../../tests/process/support/single_node.mjs';
import { digits, printHead, printRow } from '../lib/figures.mjs';
import { built, programsWith, timed } from '../lib/programs.mjs';
import { scope } from '../lib/scope.mjs';
import { Filler, STAGES } from './reports/data.mjs';

const COMMANDS = [
  'report',
  'report --json',
  'insight POLL --json',
  'insight POLL --answers --json',
];

// Fills one stage. The connection is its own, because the node closes idle ones.
async function fill(node, stage, size) {
  const [host, port] = node.commandEnvironment.CONCLAVE_ENDPOINTS.split(':');
  const connection = new Connection(net.connect({ host, port: Number(port), noDelay: true }));
  await stage.fill(new Filler(connection, node.clusterId), size).finally(() => connection.close());
}

export default async function ({ size, port, programs }) {
  const trusting = programsWith({ conclaved: 'conclaved-without-signatures' });
  const node = await new SingleNode(scope, trusting).start(port);
  process.kill(node.gatewayPid); // it would read every event
  const environment = { ...node.commandEnvironment, HOME: node.directory };
  printHead(`${size} ballots in`, ...COMMANDS.map((command) => `\`${command}\``));
  for (const stage of STAGES) {
    const since = new Date().toISOString();
    await fill(node, stage, size);
    const cells = [];
    for (const command of COMMANDS) {
      const args = [...command.replace('POLL', stage.poll).split(' '), '--timeout', '120s'];
      if (args[0] === 'report') args.push('--since', since);
      const run = await timed(built('conclave', programs), args, { environment });
      cells.push(`${digits(run.processorSeconds)} s, ${digits(run.megabytes)} MB`);
    }
    printRow(stage.name, ...cells);
  }
}
