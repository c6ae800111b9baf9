// Secret ballots: those of Belenios (specification 3, "Encrypted answers"), in the binary form of
// src/common/hidden/secret_ballot.h. Each answer is encrypted with ElGamal, and has proofs that it
// is allowed.
import { bytesToNumberBE, numberToBytesLE } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Api from '../answers.ts';
import { boundsOf, cellsOf, isRanking, ranksOf } from './choices.ts';
import {
  hashScalar,
  keyPoint,
  Point,
  pointText,
  randomScalar,
  scalar,
  WINDOW_BITS,
} from './group.ts';
import type { SecretQuestion, Terms } from './terms.ts';

/** The longest time for which the calculation holds up a page. */
const SLICE_MS = 30;
/** The bits of an embedded ranking that are free to find a point of the group. */
const PADDING_BITS = 14n;
/**
 * One point of the curve in 8 is in the group. A search that stopped at the first would betray the
 * ranking by its duration. So it tries this many, which is enough for all but one ranking in 5,000.
 */
const CANDIDATES = 64;

/** Gets the finished part of a ballot, up to 1. The values are the same for all answers. */
export type OnProgress = (fraction: number) => void;
/** Counts finished steps, and lets other tasks run if they have waited for long. */
type Advance = (steps: number) => Promise<void>;
/** What the answers of one ballot share. `voter` ties their proofs to the election and member. */
type Maker = { key: Point; voter: string; advance: Advance };
/** The randomness of a ciphertext, and the number that it contains. */
type Opening = [r: bigint, contents: number];

const G = Point.BASE;
const wordOf = (number: bigint) => numberToBytesLE(number, 32);
const textOf = (...points: Uint8Array[]) => points.map(pointText).join();

/** Returns the JSON text of the election, whose hash is part of every proof. */
export function electionOf({ cluster, asked, poll, key, questions }: Terms) {
  const describe = (question: SecretQuestion, at: number) => {
    const count = isRanking(question)
      ? ranksOf(question, 'abstain').length
      : cellsOf(question, 'abstain').length - 1;
    const answers = Array.from({ length: count }, (_, i) => `o${i + 1}`);
    return isRanking(question)
      ? { type: 'NonHomomorphic', value: { answers, question: `q${at + 1}` } }
      : { answers, blank: true, ...boundsOf(question), question: `q${at + 1}` };
  };
  return JSON.stringify({
    version: 1,
    description: `conclave/${cluster}/${asked}`,
    name: poll,
    group: 'Ed25519',
    public_key: pointText(key),
    questions: questions.map(describe),
    uuid: Array.from(key.slice(0, 22), (byte) => 'ABCDEFGHJKLMNPQR'[byte & 15]).join(''),
  });
}

/**
 * Returns the ElGamal encryption of `contents` with the randomness `r`. It adds and subtracts r G,
 * because the library refuses the scalar 0, and so that the work is the same for all contents.
 */
function encrypt(key: Point, r: bigint, contents: bigint) {
  const alpha = G.multiply(r);
  const beta = key.multiply(r).add(G.multiply(scalar(r + contents)));
  return [alpha.toBytes(), beta.subtract(alpha).toBytes()];
}

/** Proves that one of the ciphertexts with these openings contains 0, without showing which. */
async function proveZero({ key, advance }: Maker, prefix: string, openings: Opening[]) {
  const branches = [];
  for (const [r, contents] of openings) {
    const [w, challenge] = [randomScalar(), randomScalar()];
    const commitments = encrypt(key, w, BigInt(contents) * challenge);
    branches.push({ r, contents, w, challenge, commitments });
    await advance(1);
  }
  const real = branches.find(({ contents }) => contents === 0);
  if (!real) throw new Error('the answer is not allowed');
  const hash = hashScalar(prefix + textOf(...branches.flatMap(({ commitments }) => commitments)));
  const sum = branches.reduce((total, { challenge }) => total + challenge, 0n);
  real.challenge = scalar(real.challenge + hash - sum);
  return branches.flatMap(({ r, w, challenge }) => [
    wordOf(challenge),
    wordOf(scalar(w - r * challenge)),
  ]);
}

async function summedAnswer(maker: Maker, question: SecretQuestion, a: Api.ChoiceInput) {
  const { key, voter, advance } = maker;
  const cells = [];
  for (const value of cellsOf(question, a)) {
    const r = randomScalar();
    const cipher = encrypt(key, r, BigInt(value));
    await advance(1);
    const isBit = await proveZero(maker, `prove|${voter}|${textOf(...cipher)}|`, [
      [r, value],
      [r, value - 1],
    ]);
    cells.push({ r, value, cipher, isBit });
  }
  const [abstain, ...others] = cells;
  const r = scalar(others.reduce((sum, cell) => sum + cell.r, 0n));
  const chosen = others.reduce((sum, cell) => sum + cell.value, 0);
  const { min, max } = boundsOf(question);
  const allowed = Array.from({ length: max - min + 1 }, (_, i): Opening => [r, chosen - min - i]);
  const all = `${voter}|${textOf(...cells.flatMap(({ cipher }) => cipher))}|`;
  return [
    ...cells.flatMap(({ cipher, isBit }) => [...cipher, ...isBit]),
    // The voter abstains, or has chosen an allowed number of cells.
    ...(await proveZero(maker, `bproof1|${all}`, [[abstain.r, abstain.value - 1], ...allowed])),
    // The voter does not abstain, or has chosen nothing.
    ...(await proveZero(maker, `bproof0|${all}`, [
      [abstain.r, abstain.value],
      [r, chosen],
    ])),
  ];
}

/** Returns the first point of the group whose y coordinate begins with these bytes. */
export async function embed(ranks: number[], advance?: Advance) {
  let y = bytesToNumberBE(Uint8Array.from(ranks)) << PADDING_BITS;
  let found: Point | undefined;
  for (let tried = 0; !found || tried % CANDIDATES > 0; y++) {
    let point;
    try {
      point = Point.fromBytes(wordOf(y));
    } catch {
      continue; // no point of the curve has this y
    }
    tried++;
    if (point.isTorsionFree()) found ??= point;
    // A longer search is not counted, because the progress must not depend on the ranking.
    await advance?.(tried <= CANDIDATES ? 1 : 0);
  }
  return found;
}

async function rankedAnswer(maker: Maker, question: SecretQuestion, a: Api.ChoiceInput) {
  const { key, voter, advance } = maker;
  const [r, w] = [randomScalar(), randomScalar()];
  const message = await embed(ranksOf(question, a), advance);
  const cipher = [G.multiply(r).toBytes(), key.multiply(r).add(message).toBytes()];
  const statement = textOf(key.toBytes(), ...cipher);
  const challenge = hashScalar(`raweg|${voter}|${statement}|${textOf(G.multiply(w).toBytes())}`);
  return [...cipher, wordOf(challenge), wordOf(scalar(w - r * challenge))];
}

/** Returns the steps of an answer: its candidates for a point, or its calls of `encrypt`. */
function stepsOf(question: SecretQuestion) {
  if (isRanking(question)) return CANDIDATES;
  const { min, max } = boundsOf(question);
  const allowed = max - min + 1;
  // Each cell has a ciphertext and two branches. Then follow the branches of the last two proofs.
  return 3 * cellsOf(question, 'abstain').length + (1 + allowed) + 2;
}

/** Returns an Advance. It waits for a message, because browsers delay timers in hidden tabs. */
function newAdvance({ questions }: Terms, onProgress?: OnProgress): Advance {
  const total = questions.reduce((sum, question) => sum + stepsOf(question), 0);
  let done = 0;
  let since = performance.now();
  return async (steps) => {
    done += steps;
    if (steps > 0) onProgress?.(done / total);
    if (performance.now() - since < SLICE_MS) return;
    const { port1, port2 } = new MessageChannel();
    await new Promise((resolve) => {
      port1.onmessage = resolve;
      port2.postMessage(null);
    });
    port1.close();
    since = performance.now();
  };
}

/** Returns the field `hidden` of a secret ballot. It does not check the answers: see check.ts. */
export async function secretBallot(
  terms: Terms,
  member: string,
  answers: Api.AnswerInput[],
  onProgress?: OnProgress,
) {
  const advance = newAdvance(terms, onProgress);
  const digest = sha256(utf8ToBytes(electionOf(terms)));
  const fingerprint = btoa(String.fromCharCode(...digest)).replace('=', '');
  const credential = G.multiply(hashScalar(`conclave credential v1|${fingerprint}|${member}`));
  await advance(0); // the first multiplication has built the table of G
  const key = keyPoint(terms.key).precompute(WINDOW_BITS, false);
  await advance(0);
  const maker = { key, voter: `${fingerprint}|${textOf(credential.toBytes())}`, advance };
  const words = [];
  for (const question of terms.questions) {
    const a = answers.find(({ q }) => q === question.id)?.a;
    if (a === undefined) throw new Error(`the question "${question.id}" has no answer`);
    words.push(...(await (isRanking(question) ? rankedAnswer : summedAnswer)(maker, question, a)));
  }
  return concatBytes(...words);
}
