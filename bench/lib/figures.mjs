// Repeats measurements, reduces their figures, and prints tables in Markdown.
export { times } from '../../tests/process/support/prose.mjs';

export const sum = (values) => values.reduce((total, value) => total + value, 0);

// Returns the item at the nearest rank, which is always a measured one, or NaN if there is none.
export function percentile(items, share, valueOf = (item) => item) {
  const sorted = [...items].sort((a, b) => valueOf(a) - valueOf(b));
  return sorted[Math.ceil(sorted.length * share) - 1] ?? NaN;
}

export const median = (items, valueOf) => percentile(items, 0.5, valueOf);

// Returns an object with the median of each field of these objects.
export const medians = (runs) =>
  Object.fromEntries(Object.keys(runs[0]).map((key) => [key, median(runs.map((run) => run[key]))]));

// Calls `act` with 1, 2 and so on, one call after the other. Returns the results.
export async function repeat(count, act) {
  const results = [];
  while (results.length < count) results.push(await act(results.length + 1));
  return results;
}

export async function elapsedMs(act) {
  const begunMs = performance.now();
  await act();
  return performance.now() - begunMs;
}

// Returns a number with three significant digits, or with all that it has before the point.
export function digits(value) {
  if (Number.isNaN(value)) return '-';
  return Number.isInteger(value) || Math.abs(value) >= 100
    ? value.toFixed(0)
    : value.toPrecision(3);
}

export const row = (...cells) =>
  `| ${cells.map((cell) => (typeof cell === 'number' ? digits(cell) : cell)).join(' | ')} |`;
export const head = (...cells) =>
  `${row(...cells)}\n${row(...cells.map((_, column) => (column === 0 ? '---' : '---:')))}`;
export const printRow = (...cells) => console.log(row(...cells));
export const printHead = (...cells) => console.log(`\n${head(...cells)}`);

// Returns the cells for two lists with a figure of each round: both medians, the median of the
// rounds' ratios, and these ratios. Only ratios are reliable, because the machine's speed varies.
export function ratioCells(ours, theirs) {
  const ratios = ours.map((value, round) => value / theirs[round]);
  return [median(ours), median(theirs), median(ratios), ratios.map(digits).join(' ')];
}

// Measures two rivals in the order A B, B A and so on, because a run changes the machine's state.
// `rivals` has a function for each name, which returns {what: figure}. Prints the ratios.
export async function compareInTurn(rounds, rivals) {
  const names = Object.keys(rivals);
  const results = await repeat(rounds, async (round) => {
    const figures = {};
    for (const name of round % 2 === 1 ? names : [...names].reverse()) {
      console.log(`${name}, round ${round} of ${rounds}`);
      figures[name] = await rivals[name](round);
    }
    return figures;
  });
  printHead('what', ...names, 'ratio', 'each round');
  for (const what of Object.keys(results[0][names[0]])) {
    const lists = names.map((name) => results.map((figures) => figures[name][what]));
    printRow(what, ...ratioCells(...lists));
  }
}
