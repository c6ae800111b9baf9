// Casts a sealed or secret ballot by the HTTP API, with the cryptography of the web pages. Needs Node.js 22.18, which runs TypeScript, and
// `npm ci` in tools/conclave-web/pages. TRUSTEES is a file with the public keys that you trust, in hexadecimal, from `conclave trustee list --json`:
// node vote_hidden.mjs http://127.0.0.1:7350 ada.key TRUSTEES lunch '[{"q": "pizza", "a": "yes"}]'
import { createPrivateKey, randomBytes, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setTimeout } from 'node:timers/promises';
import { hiddenBallot } from '../../tools/conclave-web/pages/lib/hidden/ballot.ts';
import { signedTerms } from '../../tools/conclave-web/pages/lib/hidden/terms.ts';

const { encode } = createRequire(new URL('../../tools/conclave-web/pages/', import.meta.url))('@msgpack/msgpack');
const [site, keyFile, trusteesFile, id, answers] = process.argv.slice(2);
const [, member, secret] = readFileSync(keyFile, 'utf8').split(/\s+/);
const der = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), Buffer.from(secret, 'base64url')]); // PKCS #8 (RFC 8410)
const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });

async function call(path, body) {
  for (;;) {
    const response = await fetch(`${site}/api/v1/${path}`, body && { method: 'POST', body });
    const result = await response.json();
    if (response.ok) return result;
    if (!result.retryable) throw Object.assign(new Error(result.detail), { status: response.status });
    await setTimeout(1000 * response.headers.get('retry-after'));
  }
}

const signed = await call(`polls/${id}/key`); // repeated while the trustees make the key
const { cluster, time, epoch } = await call('');
const poll = await call(`polls/${id}?words`);
const terms = signedTerms(signed, cluster, poll);
const trusted = readFileSync(trusteesFile, 'utf8');
if (!terms.trustees.every((trustee) => trusted.includes(trustee.key))) throw new Error('the poll has a trustee that you do not trust');
console.log(poll.words.secrecy);

const [voter] = (await call(`polls/${id}/roll?member=${member}`)).items;
if (!voter) throw new Error(`${member} is not on the roll`);
const earlier = await call(`polls/${id}/ballots/${member}`).catch((error) => (error.status === 404 ? null : Promise.reject(error)));
const body = await hiddenBallot({ poll, terms, earlier }, { voter, member: await call(`members/${member}`) }, JSON.parse(answers));

const nonce = randomBytes(16);
nonce.writeBigUInt64BE(BigInt(time));
nonce.write(epoch, 16 - epoch.length / 2, 'hex');
const envelope = encode([1, Buffer.from(cluster, 'hex'), member, nonce, Number(time) + 3_600_000, 'ballot.cast', body]);
const reply = await call('commands', encode([envelope, sign(null, envelope, key)]));
console.log('ballot', reply.result.ballot, 'is in');
