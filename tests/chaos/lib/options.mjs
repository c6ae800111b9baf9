// The command line of tests/chaos/run, which usage.txt describes.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { lasting, passing } from './nemeses.mjs';

export const names = [...passing.map(([, { name }]) => name), ...lasting.map(({ name }) => name)];

function number(values, key, low, high) {
  const value = Number(values[key]);
  if (!/^\d+(\.\d+)?$/.test(values[key]) || value < low || value > high) throw new Error(`--${key} is a number from ${low} to ${high}, not '${values[key]}'`);
  return value;
}

// Reads the options. Ends the process if they are wrong.
export function readOptions() {
  try {
    const { values } = parseArgs({
      options: {
        nodes: { type: 'string', default: '5' }, minutes: { type: 'string', default: '3' }, seed: { type: 'string' },
        voters: { type: 'string', default: '120' }, rate: { type: 'string', default: '100' }, only: { type: 'string' },
        kills: { type: 'string' }, effects: { type: 'string' }, outages: { type: 'string' }, recovery: { type: 'string', default: '10' }, out: { type: 'string' }, loopback: { type: 'boolean', default: false },
      },
    });
    const nodes = number(values, 'nodes', 3, 5);
    if (nodes === 4) throw new Error('--nodes is 3 or 5, not 4');
    const only = values.only?.split(',');
    for (const name of only ?? []) {
      if (!names.includes(name)) throw new Error(`there is no fault '${name}': they are ${names.join(', ')}`);
    }
    return {
      nodes, only, out: values.out, loopback: values.loopback,
      minutes: number(values, 'minutes', 0.1, 100_000),
      seed: values.seed === undefined ? randomInt(2 ** 32) : number(values, 'seed', 0, Number.MAX_SAFE_INTEGER),
      voters: number(values, 'voters', 1, 900),
      rate: number(values, 'rate', 1, 100_000),
      recovery: number(values, 'recovery', 1, 3600),
      kills: values.kills === undefined ? 0 : number(values, 'kills', 1, 10_000),
      effects: values.effects === undefined ? 0 : number(values, 'effects', 1, 30), // returned proposals count towards max_open
      outages: values.outages === undefined ? 0 : number(values, 'outages', 1, 1000),
    };
  } catch (error) {
    console.error(`tests/chaos/run: ${error.message}; --help says more`);
    process.exit(2);
  }
}
