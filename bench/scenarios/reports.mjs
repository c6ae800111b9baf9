// The time and memory of `conclave report` and `conclave insight` with many ballots.
//
// Fills one node in four stages: many small polls, and then three polls in which all members vote.
// After each stage, runs each command once. The reports cover only that stage. --programs and
// --against change only the command line, so all versions query the same node. It installs the npm
// packages of tests/process/second-client.
//
//   report         `conclave report`, as text and as JSON
//   insight        `conclave insight`, without and with the answers
//   --size N       ballots of each stage, and members, from 1000 to 1000000 (default 100000)
//   --against DIR  run the command line in DIR too, in turn with this one, and print the ratios
//   --rounds N     how often each version runs each command with --against (default 5)
import net from 'node:net';
import { Connection } from '../../tests/chaos/lib/rpc.mjs';
import { SingleNode } from '../../tests/process/support/single_node.mjs';
import { compareInTurn, digits, printHead, printRow } from '../lib/figures.mjs';
import { built, programsWith, timed } from '../lib/programs.mjs';
import { scope } from '../lib/scope.mjs';
import { Filler, STAGES } from './reports/data.mjs';

const COMMANDS = {
  report: ['report', 'report --json'],
  insight: ['insight POLL --json', 'insight POLL --answers --json'],
};

// Fills one stage, and returns the options that choose its period. The period has a fixed end, or
// the previous period, with which a report compares it, would grow from run to run.
// The connection is its own, because the node closes idle ones.
async function fill(node, stage, size) {
  const since = new Date().toISOString();
  const [host, port] = node.commandEnvironment.CONCLAVE_ENDPOINTS.split(':');
  const connection = new Connection(net.connect({ host, port: Number(port), noDelay: true }));
  await stage.fill(new Filler(connection, node.clusterId), size).finally(() => connection.close());
  return ['--since', since, '--until', new Date().toISOString()];
}

function measure(program, command, { node, stage, period }) {
  const args = [...command.replace('POLL', stage.poll).split(' '), '--timeout', '120s'];
  if (args[0] === 'report') args.push(...period);
  const environment = { ...node.commandEnvironment, HOME: node.directory };
  return timed(program, args, { environment });
}

async function printStage(program, commands, filled) {
  const cells = [];
  for (const command of commands) {
    const run = await measure(program, command, filled);
    cells.push(`${digits(run.processorSeconds)} s, ${digits(run.megabytes)} MB`);
  }
  printRow(filled.stage.name, ...cells);
}

// Runs each command once, and returns the figures for compareInTurn.
async function figuresOf(program, commands, filled) {
  const figures = {};
  for (const command of commands) {
    const run = await measure(program, command, filled);
    figures[`\`${command}\`, wall s`] = run.ms / 1000;
    figures[`\`${command}\`, processor s`] = run.processorSeconds;
    figures[`\`${command}\`, MB`] = run.megabytes;
  }
  return figures;
}

export default async function ({ parts, size, against, rounds, port, programs }) {
  const commands = parts.flatMap((part) => COMMANDS[part]);
  const ours = built('conclave', programs);
  const theirs = against && built('conclave', against);
  const trusting = programsWith({ conclaved: 'conclaved-without-signatures' });
  const node = await new SingleNode(scope, trusting).start(port);
  process.kill(node.gatewayPid); // it would read every event
  if (!against) printHead(`${size} ballots in`, ...commands.map((command) => `\`${command}\``));
  for (const stage of STAGES) {
    const filled = { node, stage, period: await fill(node, stage, size) };
    if (against) {
      console.log(`\n${size} ballots in ${stage.name}`);
      await compareInTurn(rounds, {
        'this version': () => figuresOf(ours, commands, filled),
        'the other': () => figuresOf(theirs, commands, filled),
      });
    } else {
      await printStage(ours, commands, filled);
    }
  }
}
