// Checks one election with `conclave verify` and with belenios-tool, each from its own export.
// Conclave also replays the log and checks its signatures. The tool only runs `election verify`,
// which is less than tools/check-belenios asks of it.
import path from 'node:path';
import { binaryDirectory } from '../../../tests/process/support/cluster.mjs';
import { compareInTurn } from '../../lib/figures.mjs';
import { built, findInPath, source, timed } from '../../lib/programs.mjs';
import { scoped, temporaryDirectory } from '../../lib/scope.mjs';
import { POLLS, holdPoll } from './polls.mjs';

export async function compareChecks({ rounds, divide }) {
  const tool = findInPath(source('build/servers/belenios-tool')) ?? findInPath('belenios-tool');
  if (!tool) throw new Error('there is no belenios-tool: tools/setup --tests gets it');
  const directory = temporaryDirectory();
  const [log, archive] = ['log', 'archive'].map((name) => path.join(directory, name));
  await scoped(async () => {
    const burst = { ...POLLS.election, seconds: undefined };
    const { cluster, poll } = await holdPoll(burst, binaryDirectory, divide);
    await cluster.timed(['export', '--out', log]);
    await cluster.timed(['export', '--belenios', poll, archive]);
  });
  const measure = (program, args) => async () => {
    const { ms, processorSeconds } = await timed(program, args);
    return { 'the check, s': ms / 1000, 'processor time, s': processorSeconds };
  };
  await compareInTurn(rounds, {
    conclave: measure(built('conclave'), ['verify', '--export', log]),
    'belenios-tool': measure(tool, ['election', 'verify', '--dir', archive]),
  });
}
