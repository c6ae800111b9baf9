// Searches files, outputs and the memory of processes for planted bytes, in every form in which a program might have written them.
import fs from 'node:fs';
import path from 'node:path';

// Returns the bytes as they are, in hex, and in base64 and base64url at each of the three offsets within a longer text.
function forms(bytes) {
  const texts = [bytes.toString('hex')];
  for (const offset of [0, 1, 2]) {
    const whole = bytes.subarray(offset, offset + Math.floor((bytes.length - offset) / 3) * 3);
    texts.push(whole.toString('base64'), whole.toString('base64url'));
  }
  return [bytes, ...new Set(texts)].map((form) => Buffer.from(form));
}

// `marks` is {name: [bytes or text, ...]}, and `places` yields [name, bytes or text]. Returns a Map from each mark that was found to its places.
export function search(marks, places) {
  const needles = Object.entries(marks).map(([name, spellings]) => [name, spellings.flatMap((spelling) => forms(Buffer.from(spelling)))]);
  const found = new Map();
  for (const [place, content] of places) {
    const bytes = Buffer.isBuffer(content) ? content : Buffer.from(content);
    for (const [name, list] of needles) {
      if (list.some((needle) => bytes.includes(needle))) found.set(name, [...(found.get(name) ?? []), place]);
    }
  }
  return found;
}

const ZEROS = Buffer.alloc(1 << 16);

// Yields the parts of `bytes` that are not all zeros, with a margin. Most of a preallocated file is zeros.
function* usedParts(place, bytes) {
  for (let start = 0; start < bytes.length; start += ZEROS.length) {
    if (!ZEROS.equals(bytes.subarray(start, start + ZEROS.length))) yield [place, bytes.subarray(start, start + ZEROS.length + 4096)];
  }
}

// Returns null if a running program has removed the file or directory meanwhile.
function unlessGone(read) {
  try {
    return read();
  } catch (error) {
    if (error.code === 'ENOENT') return null;
    throw error;
  }
}

export function* filesIn(directory, root = directory) {
  for (const entry of unlessGone(() => fs.readdirSync(directory, { withFileTypes: true })) ?? []) {
    const file = path.join(directory, entry.name);
    if (entry.isDirectory()) yield* filesIn(file, root);
    if (entry.isFile()) yield* usedParts(path.relative(root, file), unlessGone(() => fs.readFileSync(file)) ?? Buffer.alloc(0));
  }
}

// Trustees forbid it, so it needs the capability CAP_SYS_PTRACE.
export function canReadMemory(pid) {
  try {
    fs.closeSync(fs.openSync(`/proc/${pid}/mem`, 'r'));
    return true;
  } catch (error) {
    if (error.code === 'EACCES' || error.code === 'EPERM') return false;
    throw error;
  }
}

// Yields the writable memory of a process: its heap, stacks and data. Larger mappings than these are reserved for stores or sanitizers.
export function* memoryOf(name, pid) {
  const memory = fs.openSync(`/proc/${pid}/mem`, 'r');
  try {
    for (const [, from, to, what] of fs.readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) rw\S+ \S+ \S+ \S+ *(.*)$/gm)) {
      const size = Number.parseInt(to, 16) - Number.parseInt(from, 16);
      if (size > 64 << 20) continue;
      const bytes = Buffer.alloc(size);
      try {
        fs.readSync(memory, bytes, 0, size, Number.parseInt(from, 16));
      } catch (error) {
        if (error.code !== 'EIO') throw error; // EIO: it was unmapped meanwhile
      }
      yield* usedParts(`memory of ${name} ${what}`.trim(), bytes);
    }
  } finally {
    fs.closeSync(memory);
  }
}
