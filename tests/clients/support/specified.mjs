// Encodes and signs for make_vectors.mjs. The encoder follows MessagePack's specification, because the vectors test the libraries that the
// clients use. Hashes and signatures are OpenSSL's, which no client uses.
import crypto from 'node:crypto';

export const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
export const hex = (bytes) => Buffer.from(bytes).toString('hex');
export const sha256 = (...parts) => crypto.createHash('sha256').update(join(...parts)).digest();
export const bigEndian = (number, size) => Buffer.from(BigInt.asUintN(8 * size, BigInt(number)).toString(16).padStart(2 * size, '0'), 'hex');

// Returns the first form that holds the number. `forms` has the first byte for each size of the number.
function shortest(number, forms, holds = (bits) => BigInt.asUintN(bits, BigInt(number))) {
  const [size, first] = Object.entries(forms).find(([bytes]) => holds(8 * bytes) === BigInt(number));
  return join([first], bigEndian(number, Number(size)));
}

function packInteger(number) {
  if (number >= -32 && number < 128) return bigEndian(number, 1);
  return number > 0 ? shortest(number, { 1: 0xcc, 2: 0xcd, 4: 0xce, 8: 0xcf })
    : shortest(number, { 1: 0xd0, 2: 0xd1, 4: 0xd2, 8: 0xd3 }, (bits) => BigInt.asIntN(bits, BigInt(number)));
}

export function pack(value) {
  if (value === null) return Buffer.of(0xc0);
  if (typeof value === 'boolean') return Buffer.of(value ? 0xc3 : 0xc2);
  if (typeof value === 'number' || typeof value === 'bigint') return packInteger(value);
  if (value instanceof Uint8Array) return join(shortest(value.length, { 1: 0xc4, 2: 0xc5 }), value);
  if (typeof value === 'string') {
    const size = Buffer.byteLength(value);
    return join(size < 32 ? [0xa0 + size] : shortest(size, { 1: 0xd9, 2: 0xda }), value);
  }
  if (Array.isArray(value)) return join(value.length < 16 ? [0x90 + value.length] : shortest(value.length, { 2: 0xdc }), ...value.map(pack));
  const fields = Object.entries(value);
  return join(fields.length < 16 ? [0x80 + fields.length] : shortest(fields.length, { 2: 0xde }), ...fields.flat().map(pack));
}

export function keyOf(seed) {
  const secret = crypto.createPrivateKey({ key: join(Buffer.from('302e020100300506032b657004220420', 'hex'), seed), format: 'der', type: 'pkcs8' });
  return {
    seed,
    public: crypto.createPublicKey(secret).export({ format: 'der', type: 'spki' }).subarray(-32),
    sign: (...parts) => crypto.sign(null, join(...parts), secret),
  };
}

export const command = (envelope, key) => pack([envelope, key.sign(envelope)]);
