// Reads and writes the archives of Belenios, so that a test can spoil one value and leave all hashes right.
// It follows Belenios' specification ("Public data", "Signatures"), and shares no code with the exporter.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
export const BASE_POINT = `${'66'.repeat(31)}58`;

const sha256 = (text, encoding = 'hex') => createHash('sha256').update(text).digest(encoding);
const scalarOf = (text) => BigInt(`0x${sha256(text)}`) % ORDER;

// The field of an event's payload that names further data, by the event's type.
const REFERENCES = { Setup: ['election', 'trustees', 'credentials'], EncryptedTally: ['encrypted_tally'], Shuffle: ['payload'], PartialDecryption: ['payload'] };

// Returns {name, header, events: [{type, payload}]}. Each hash in a payload is replaced by its data.
export function readArchive(directory) {
  const [name] = fs.readdirSync(directory);
  const bytes = fs.readFileSync(path.join(directory, name));
  const files = new Map();
  for (let at = 0; at < bytes.length;) {
    const size = parseInt(bytes.toString('latin1', at + 124, at + 135), 8);
    files.set(bytes.toString('latin1', at, bytes.indexOf(0, at)), JSON.parse(bytes.toString('utf8', at + 512, at + 512 + size)));
    at += 512 + Math.ceil(size / 512) * 512;
  }
  const data = (hash) => structuredClone(files.get(`${hash}.data.json`));
  const events = [...files].filter(([file]) => file.endsWith('.event.json')).map(([, event]) => {
    const payload = data(event.payload);
    for (const field of REFERENCES[event.type] ?? []) payload[field] = data(payload[field]);
    return { type: event.type, payload };
  });
  return { name, header: files.get('BELENIOS'), events };
}

function tarFile(name, text, time) {
  const octal = (number, digits) => number.toString(8).padStart(digits, '0');
  const file = Buffer.alloc(512 + Math.ceil(text.length / 512) * 512);
  const fields = { 0: name, 100: '0000644', 108: '0000000', 116: '0000000', 124: octal(text.length, 11), 136: octal(time, 11), 148: '        0' };
  for (const [at, field] of Object.entries(fields)) file.write(field, Number(at));
  file.write(`${octal(file.reduce((sum, byte) => sum + byte, 0), 6)}\0`, 148);
  file.write(text, 512);
  return file;
}

export function writeArchive(directory, { name, header, events }) {
  const time = Number(header.timestamp);
  const files = [tarFile('BELENIOS', JSON.stringify(header), time)];
  const add = (kind, value) => {
    const text = JSON.stringify(value);
    files.push(tarFile(`${sha256(text)}.${kind}.json`, text, time));
    return sha256(text);
  };
  let parent;
  for (const [height, { type, payload }] of events.entries()) {
    const hashes = Object.fromEntries((REFERENCES[type] ?? []).map((field) => [field, add('data', payload[field])]));
    parent = add('event', { parent, height, type, payload: payload && add('data', { ...payload, ...hashes }) });
  }
  fs.mkdirSync(directory, { recursive: true });
  fs.writeFileSync(path.join(directory, name), Buffer.concat(files));
}

// Signs a ballot again with the member's credential, which anybody can calculate. The nonce is 1.
export function signBallot(ballot, member) {
  const secret = scalarOf(`conclave credential v1|${ballot.election_hash}|${member}`);
  const hash = sha256(JSON.stringify({ ...ballot, signature: undefined }), 'base64').replace(/=+$/, '');
  const challenge = scalarOf(`sig|${hash}|${BASE_POINT}`);
  const response = (1n + ORDER - (secret * challenge) % ORDER) % ORDER;
  ballot.signature = { hash, proof: { challenge: String(challenge), response: String(response) } };
}
