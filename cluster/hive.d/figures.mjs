// Prints the faults and the costs of a run of cluster/hive from its told.json: figures.mjs DIRECTORY
import fs from 'node:fs';
import path from 'node:path';
import { heading, say, table } from './telling.mjs';

/**
 * @type {{members: string[], employed: number, killings: {during: string, names: string[], waiting: number, longest_ms: number}[],
 *   costs: {unit: string, items: import('./costs.mjs').Cost[]}}}
 */
const { members, employed, killings, costs: { unit, items } } = JSON.parse(fs.readFileSync(path.join(process.argv[2], 'told.json'), 'utf8'));

heading('The killed processes');
table([['during', 'killed', 'commands under way', 'longest wait (ms)'],
  ...killings.map(({ during, names, waiting, longest_ms }) => [during, names.join(', '), waiting, longest_ms])]);

heading(`Calls and ${unit}`);
const rows = items.map(({ runs, calls, signed, fixed, read, written }) => [runs, calls, signed, fixed, read, written, fixed + read + written]);
const sums = rows[0].map((_, i) => rows.reduce((sum, row) => sum + row[i], 0));
table([['decision', 'runs', 'calls', 'signed', 'tool list', 'read', 'written', 'sum'],
  ...items.map(({ decision, part }, i) => [`${decision}, ${part}`, ...rows[i]]), ['all', ...sums], ['for each member', ...sums.map((sum) => Math.round(sum / members.length))]]);
say(`${members.length - employed} of the ${members.length} members were simulated. The last four columns count ${
  unit === 'tokens' ? "tokens of OpenAI's encoding o200k_base" : 'characters, not tokens'}: the list of tools with the server's instructions, ` +
  'once in each run; the tasks and the answers of the tools; and the calls. A real AI model also thinks, and reads its context again with each ' +
  'call. A run counts for the decision that was under way when it ended, and for its vote if the member cast its first ballot in it.');
