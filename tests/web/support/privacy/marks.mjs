// Marks are random words that a test puts into a group's data, to recognise that data elsewhere.
import { randomBytes } from 'node:crypto';
import zlib from 'node:zlib';

const MARK = /zq[0-9a-f]{12}/g;
const LAYERS = 3; // as in a mail (quoted-printable) with a receipt (base64) of a text in hexadecimal
const PARTIAL = { finishFlush: zlib.constants.Z_SYNC_FLUSH };
const COMPRESSIONS = [
  ['\x1f\x8b\x08', (bytes) => zlib.gunzipSync(bytes, PARTIAL)],
  ['\x28\xb5\x2f\xfd', zlib.zstdDecompressSync],
  ...['\x01', '\x5e', '\x9c', '\xda'].map((level) => [
    `\x78${level}`,
    (bytes) => zlib.inflateSync(bytes, PARTIAL),
  ]),
];

function* decompressed(text) {
  for (const [magic, decompress] of COMPRESSIONS) {
    for (let at = text.indexOf(magic); at >= 0; at = text.indexOf(magic, at + 1)) {
      try {
        yield decompress(Buffer.from(text.slice(at), 'latin1')).toString('latin1');
      } catch (error) {
        if (!/^Z/.test(error.code)) throw error; // other bytes can begin like a compressed part
      }
    }
  }
}

// Decodes the runs of an alphabet at each offset, because the encoded part may begin within a run.
function* decodedRuns(text, pattern, encoding, offsets) {
  const runs = text.match(pattern) ?? [];
  for (let offset = 0; offset < offsets && runs.length > 0; offset++) {
    yield runs.map((run) => Buffer.from(run.slice(offset), encoding).toString('latin1')).join(' ');
  }
}

// Yields a text, in which each character is a byte, and all that can be decoded from it.
function* readings(text, layers) {
  yield text;
  if (layers === 0) return;
  // Quoted-printable and iCalendar break lines anywhere, and base64 in mails after 76 characters.
  const joined = text.replace(/=\r?\n|\r\n[ \t]|(?<=[\w+/]{60})\r?\n/g, '');
  if (joined !== text) yield joined;
  for (const inner of [
    ...decompressed(text),
    ...decodedRuns(joined, /[0-9a-f]{28,}/gi, 'hex', 2),
    ...decodedRuns(joined, /[\w+/-]{19,}/g, 'base64', 4),
  ])
    yield* readings(inner, layers - 1);
}

export class Marks {
  all = new Map(); // from each word to {word, kind, label, number}

  // `kind` is id, name, title, text, ballot or address. `label` says where the mark is planted.
  make(kind, label) {
    const word = `zq${randomBytes(6).toString('hex')}`;
    this.all.set(word, { word, kind, label, number: this.all.size });
    return word;
  }

  // Returns the marks in a text or in bytes, also in hexadecimal, base64, quoted-printable, folded
  // lines, and parts that are compressed with gzip, zlib or Zstandard.
  in(content) {
    const found = new Set();
    for (const text of readings(Buffer.from(content).toString('latin1'), LAYERS)) {
      for (const word of text.toLowerCase().match(MARK) ?? []) {
        if (this.all.has(word)) found.add(this.all.get(word));
      }
    }
    return [...found];
  }

  // Searches `places`, which yields [name, content]. Returns a line for each place with marks that
  // `isAllowed` does not accept.
  leaksIn(places, isAllowed = () => false) {
    return [...places].flatMap(([place, content]) =>
      leakLine(
        place,
        this.in(content).filter((mark) => !isAllowed(mark)),
      ),
    );
  }
}

// Returns a list with one line that reports these marks, or an empty list if there are none.
export function leakLine(place, marks) {
  const labels = [...new Set(marks.map(({ label }) => label))];
  const more = labels.length > 4 ? ` and ${labels.length - 4} more` : '';
  return marks.length === 0 ? [] : [`${place}: ${labels.slice(0, 4).join(', ')}${more}`];
}
