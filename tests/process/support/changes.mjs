// Makes every change of a single place in an exported log. Each value is changed and removed,
// whatever its name, and each object gets an unknown member. This code does not know the format, so
// new fields are changed too. Equal places in lines of the same kind are changed once.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { inParallel } from './cluster.mjs';

// Returns a copy of the list with another item at this place, or at the last one for -1.
export const withItem = (list, place, item) => list.map((old, i) => (i === (place + list.length) % list.length ? item : old));

const isNothing = (value) => value === null || (Array.isArray(value) && value.length === 0);

// Returns another value in the same format, so that only a proof can detect the change.
function another(value) {
  if (typeof value === 'boolean') return !value;
  if (typeof value !== 'string') return 'x';
  if (/^\d{1,19}$/.test(value)) return String(BigInt(value) + 1n);
  const at = value.length >> 1;
  const next = { 9: '8', f: 'e', z: 'y', Z: 'Y' }[value[at]] ?? (/[0-9a-zA-Z]/.test(value[at] ?? '') ? String.fromCharCode(value.charCodeAt(at) + 1) : 'x');
  return value.slice(0, at) + next + value.slice(at + 1);
}

// Returns the changes below `value`, as {place, how, change}. `change` makes the change in a copy
// of the line.
function* changesIn(value, place, path) {
  const at = (line) => path.slice(0, -1).reduce((part, step) => part[step], line);
  const last = path.at(-1);
  const holder = (line, change) => change(at(line));
  if (path.length > 0) {
    const kind = isNothing(value) ? ' (nothing)' : '';
    if (value === null || typeof value !== 'object') {
      yield { place: place + kind, how: 'changed', change: (line) => holder(line, (part) => { part[last] = another(value); }) };
    }
    if (!isNothing(value)) {
      yield { place, how: 'removed', change: (line) => holder(line, (part) => { if (Array.isArray(part)) part.splice(last, 1); else delete part[last]; }) };
    }
  }
  const self = (line) => path.reduce((part, step) => part[step], line);
  if (Array.isArray(value)) {
    yield { place: `${place}[]`, how: 'one more', change: (line) => self(line).push(structuredClone(value.at(-1) ?? 'x')) };
    for (const [i, item] of value.entries()) yield* changesIn(item, `${place}[${item?.kind ?? item?.type ?? ''}]`, [...path, i]);
  } else if (value !== null && typeof value === 'object') {
    yield { place: `${place}.*`, how: 'added', change: (line) => { self(line).unheard_of = 'x'; } };
    for (const [key, item] of Object.entries(value)) yield* changesIn(item, `${place}.${key}`, [...path, key]);
  }
}

// Takes the parsed lines. Yields {place, how, index, lines}: `index` is the entry that the changed
// line is about, and `lines` are all lines with the change.
function* changesOf(lines) {
  const seen = new Set();
  for (const [i, line] of lines.entries()) {
    const { schema, type } = line;
    if (schema === 'conclave.sha256.v1') continue; // sealed() makes this line
    const name = schema.split('.')[1] + (type === undefined ? '' : ` ${type}`);
    for (const { place, how, change } of changesIn(line, name, [])) {
      if (seen.has(`${how} ${place}`)) continue;
      seen.add(`${how} ${place}`);
      const changed = structuredClone(line);
      change(changed);
      yield { place, how, index: line.index, lines: withItem(lines, i, changed) };
    }
  }
}

// Returns the file with these lines. A backup gets a new checksum, as somebody who changes it would
// make one.
export function sealed(lines) {
  const isBackup = lines.at(-1).schema === 'conclave.sha256.v1';
  const text = lines.slice(0, isBackup ? -1 : undefined).map((line) => `${JSON.stringify(line)}\n`).join('');
  if (!isBackup) return text;
  return `${text}{"schema":"conclave.sha256.v1","bytes":"${Buffer.byteLength(text)}","sha256":"${createHash('sha256').update(text).digest('hex')}"}\n`;
}

export const parsed = (text) => text.trimEnd().split('\n').map((line) => JSON.parse(line));

// Fields without a signature (docs/reference/RECORD.md, "What is never proven"). `verify` says so, and no
// other changed field may pass.
const unsigned = [
  /^entry \w+\.term$/,
  /^entry (barrier|configuration)\.type$/,
  /^backup\.(taken|node|from_state|version|recovery)( |$)/,
  /^export\.name$/,
];

// Checks that `verify` names the change and its entry. Otherwise returns the output of `verify`.
function judge({ place, how, index }, { status, out, error }, never) {
  const said = `${place} ${how}: exit ${status} ${error.split('\n')[0]}`;
  if (unsigned.some((pattern) => pattern.test(place))) {
    return never.includes(place.split(/[. ]/).at(-1)) ? null : `${said}: it does not say that this is never proven`;
  }
  const isNamed = status === 1 ? /\(not_proven\)/.test(error) : status === 8 && /^ {2}not proven: |no majority|no checkpoint/m.test(out);
  const isReadable = /^decision|\.body/.test(place) && !/\.(index|schema)$/.test(place);
  return isNamed && (!isReadable || `${out}${error}`.includes(`log ${index}: `)) ? null : said;
}

// Changes a valid file in every place whose name matches. `verify(file)` runs the command line.
// Returns the number of changes, and a line for each change that was not named.
export async function changeAll(file, verify, pattern = /^/) {
  const whole = await verify(file);
  if (whole.status !== 0) throw new Error(`${file}: exit ${whole.status}\n${whole.out}${whole.error}`);
  const never = /^ {2}never proven, because no signature covers these fields: (.*)$/m.exec(whole.out)[1];
  const changes = [...changesOf(parsed(fs.readFileSync(file, 'utf8')))].filter(({ place }) => pattern.test(place));
  const judged = await inParallel(changes, 2, async (change, i) => {
    const changed = `${file}.${i}`;
    fs.writeFileSync(changed, sealed(change.lines));
    const said = await verify(changed);
    fs.rmSync(changed);
    return judge(change, said, never);
  });
  return { count: changes.length, places: changes.map(({ place }) => place), missed: judged.filter((line) => line !== null) };
}
