// Lists the bytes in use in a node's files, each with its meaning: LMDB 0.9 data files (the structs
// MDB_meta, MDB_page, MDB_node and MDB_db of its mdb.c), the journal (src/node/log/log_frame.h), and
// small files. This code is written from the formats and shares none with the programs under test.
import fs from 'node:fs';

const pageHead = 16;
const noPage = 0xffffffffffffffffn;

// Reads a data file while its node may write. The content is consistent if no transaction has ended
// before the last byte was read.
function readStore(file) {
  for (;;) {
    const bytes = fs.readFileSync(file);
    const metaPages = 2 * bytes.readUInt32LE(40);
    if (fs.readFileSync(file).subarray(0, metaPages).equals(bytes.subarray(0, metaPages))) return bytes;
  }
}

// Returns the bytes in use in an LMDB data file: [{at, size, what}]. `mark` is the value of the key
// "journal", if there is one. A key of a branch also has `separates`, a function that tells whether
// other bytes could replace the key: all keys on one side must be before them, and none on the
// other side. Such a change is not damage. The same holds for the number of a list of free pages
// that is still between its neighbours, because the number only says when the pages may be used.
//
// Left out are the fields that LMDB 0.9.24 never reads (mdb.c): mp_pad and md_pad, which are for
// values of one fixed size (MDB_DUPFIXED); mm_address, which is for a fixed map; mm_mapsize,
// because the map's size is always set; and the size of a list of free pages with its own pages,
// because the list has a count.
export function placesOfStore(file) {
  const bytes = readStore(file);
  const pageBytes = bytes.readUInt32LE(40);
  const transaction = (page) => bytes.readBigUInt64LE(page * pageBytes + 144);
  const meta = (transaction(1) > transaction(0) ? 1 : 0) * pageBytes;
  const places = [];
  let mark = null;
  const use = (at, size, what, more) => {
    if (size > 0) places.push({ at, size, what, ...more });
  };
  // Page number, flags, magic, version and page size; the heads of the two trees; the last page and
  // the transaction. The address and the map's size are not used.
  for (const [at, size] of [[0, 8], [10, 2], [16, 8], [40, 4], [44, 44], [92, 44], [136, 16]]) use(meta + at, size, 'meta page');

  const big = (number, size, what) => {
    const at = Number(number) * pageBytes;
    use(at, 8, 'head of a value of pages');
    use(at + 10, 6, 'head of a value of pages');
    value(at + pageHead, size, what);
    return at + pageHead;
  };
  const value = (at, size, what) => {
    if (what === 'entry' && size >= 32) { // log_record.h: the checksum of the header also covers two zero bytes at 2
      use(at, 32, "head of an entry's record");
      use(at + 32, size - 32, 'data of an entry');
    } else {
      use(at, size, what);
    }
  };

  const walk = (tree, what) => {
    const root = bytes.readBigUInt64LE(tree + 40);
    const depth = bytes.readUInt16LE(tree + 6);
    if (root !== noPage) page(Number(root), 1, depth, what);
  };
  const keyOf = (at, i) => {
    const node = at + bytes.readUInt16LE(at + pageHead + 2 * i);
    return bytes.subarray(node + 8, node + 8 + bytes.readUInt16LE(node + 6));
  };
  // Visits a page. Returns the first and the last key below it.
  const page = (number, level, depth, what) => {
    const order = what === 'free' ? (a, b) => Number(a.readBigUInt64LE() - b.readBigUInt64LE()) : Buffer.compare;
    const keys = [];
    const at = number * pageBytes;
    const count = (bytes.readUInt16LE(at + 12) - pageHead) / 2;
    use(at, 8, 'head of a page');
    use(at + 10, 6, 'head of a page');
    use(at + pageHead, 2 * count, 'directory of a page');
    for (let i = 0; i < count; i++) {
      const node = at + bytes.readUInt16LE(at + pageHead + 2 * i);
      const keySize = bytes.readUInt16LE(node + 6);
      const low = bytes.readUInt32LE(node);
      const flags = bytes.readUInt16LE(node + 4);
      const listOnPages = what === 'free' && level === depth && (flags & 1) !== 0;
      use(node + (listOnPages ? 4 : 0), listOnPages ? 4 : 8, 'head of a node');
      const key = bytes.subarray(node + 8, node + 8 + keySize);
      if (level < depth) {
        const [first, last] = page(low + flags * 2 ** 32, level + 1, depth, what);
        const before = keys.at(-1);
        const separates = (bytesThere) => order(before, bytesThere) < 0 && order(bytesThere, first) <= 0;
        if (i > 0) use(node + 8, keySize, 'key of a branch', { tree: what, separates }); // the first key of a branch is not used
        keys.push(first, last);
        continue;
      }
      const before = keys.at(-1);
      const after = i + 1 < count ? keyOf(at, i + 1) : null;
      const fits = (bytesThere) => order(bytesThere, before ?? Buffer.alloc(8)) > 0 && (after === null || order(bytesThere, after) < 0);
      keys.push(key);
      use(node + 8, keySize, 'key', what === 'free' ? { tree: what, separates: fits } : {});
      const data = node + 8 + keySize;
      if (flags & 2) { // another tree
        use(data + 4, 44, 'head of a tree');
        walk(data, key.toString() === 'entries' ? 'entry' : `record of the log's own`);
      } else if (flags & 1) {
        use(data, 8, 'number of a page');
        const start = big(bytes.readBigUInt64LE(data), low, what === 'free' ? 'list of free pages' : what);
        if (what === 'free') freeList(start);
      } else if (what === 'free') {
        freeList(data);
      } else {
        value(data, low, what);
        if (key.toString() === 'journal') mark = bytes.subarray(data + 32, data + low);
      }
    }
    return [keys[0], keys.at(-1)];
  };
  const freeList = (at) => use(at, 8 * (1 + Number(bytes.readBigUInt64LE(at))), 'list of free pages');
  walk(meta + 40, 'free');
  walk(meta + 88, 'value');
  return { places: places.filter((place) => place.what !== 'free'), mark };
}

// Returns the bytes of the journal's frames that LMDB does not have yet. `mark` has the journal's
// id, sequence and offset (8 bytes each), and 1 if it is open.
export function placesOfJournal(file, mark) {
  if (mark === null || mark.length < 25 || mark[24] === 0) return []; // the journal was closed, so LMDB has all entries
  const bytes = fs.readFileSync(file);
  const first = mark.readBigUInt64LE(8);
  const places = [];
  for (let at = 4096; at < bytes.length; at += 512) {
    const sequence = bytes.readBigUInt64LE(at);
    if (sequence >= first) places.push({ at, size: 512, what: 'sector of a frame' });
  }
  // If LMDB has all entries, the file is not needed.
  return places.length === 0 ? [] : [{ at: 0, size: 4096, what: "journal's first block" }, ...places];
}

export function placesOfFile(file) {
  return [{ at: 0, size: fs.statSync(file).size, what: 'small file' }];
}

// Draws a random place: each kind has the same probability, and within a kind each byte.
export function drawPlace(places, random) {
  const kinds = [...new Set(places.map((place) => place.what))].sort();
  const kind = kinds[Math.floor(random() * kinds.length)];
  const those = places.filter((place) => place.what === kind);
  let byte = Math.floor(random() * those.reduce((sum, place) => sum + place.size, 0));
  for (const place of those) {
    if (byte < place.size) return { at: place.at + byte, bit: Math.floor(random() * 8), what: kind, place };
    byte -= place.size;
  }
  throw new Error('a place that is not there');
}

// Flips a bit. Returns true if the new value is as good as the old one, as in a key that still
// separates its pages.
export function flipBit(file, { at, bit, place }) {
  const handle = fs.openSync(file, 'r+');
  const bytes = Buffer.alloc(place.size);
  fs.readSync(handle, bytes, 0, place.size, place.at);
  bytes[at - place.at] ^= 1 << bit;
  fs.writeSync(handle, bytes, at - place.at, 1, at);
  fs.closeSync(handle);
  return place.separates?.(bytes) ?? false;
}

// Returns the smallest change of a key above the leaves that hides entries, or null. `tree` is
// 'value' for the state, and 'entry' for the log.
export function hidingBit(file, tree) {
  const bytes = fs.readFileSync(file);
  for (const place of placesOfStore(file).places.filter((one) => one.tree === tree)) {
    for (let bit = 0; bit < 8 * place.size; bit++) {
      const key = Buffer.from(bytes.subarray(place.at, place.at + place.size));
      const byte = place.size - 1 - Math.floor(bit / 8);
      key[byte] ^= 1 << bit % 8;
      if (!place.separates(key)) return { at: place.at + byte, bit: bit % 8, what: place.what, place };
    }
  }
  return null;
}
