// Gets the key of a sealed or secret poll, decides whether this browser trusts it, and encrypts
// ballots with it. Pages load this module, and with it the cryptography, only for such polls.
import type * as Api from './answers.d.ts';
import { get, isTemporary, orNull, Problem } from './api.ts';
import { BadAnswers, hiddenBallot } from './hidden/ballot.ts';
import {
  commandBytes,
  FalseTerms,
  readTerms,
  signedTerms,
  type Terms,
  type Trustee,
} from './hidden/terms.ts';
import { keep, readKept } from './kept.ts';
import { t } from './language.tsx';
import { listen } from './live.ts';
import { fromHex, prepare } from './sign.ts';
import { NotProven } from './verify/bytes.ts';
import { verifyReceipt } from './verify/receipt.ts';
import { KeyNeeded } from './verify/signers.ts';

/** A hidden tab gets no events, so it looks for the key this often. */
const LOOK_MS = 15_000;
const RETRY_MS = 1000;

/**
 * `doubt` is why the voter must accept the trustees first. `changed`: they are not the `known`
 * ones. `unproven`: no receipt that this browser can verify shows them.
 */
export type PollKey = {
  cluster: string;
  terms: Terms;
  known: Trustee[];
  doubt?: 'changed' | 'unproven';
};

const trusteesName = (cluster: string) => `trustees ${cluster}`;
const listText = (trustees: Trustee[]) =>
  String(trustees.map(({ id, key, operator }) => `${id} ${key} ${operator}`).sort());

/** The trustees that were accepted last, in case the browser cannot store them. */
const accepted = new Map<string, Trustee[]>();

/** Remembers the trustees of these terms as those of the cluster. */
export function trust({ cluster, terms }: PollKey) {
  if (!keep(trusteesName(cluster), terms.trustees)) accepted.set(cluster, terms.trustees);
}

/** Refuses the first round once the second was seen, because the first one's key is public. */
function checkRound(cluster: string, { poll, round }: Terms) {
  const name = `round ${cluster} ${poll}`;
  if (round < (readKept<number>(name) ?? 1)) throw new FalseTerms('the round is over');
  if (round > 1) keep(name, round);
}

/**
 * Checks by a receipt that a majority of the nodes has accepted a trustee's confirmation, and so
 * the trustees in its terms. Returns false if the receipt's signers cannot be verified.
 */
async function isOnRecord(terms: Terms, { confirms }: Api.Paths['polls/{id}/key']) {
  const [{ command, index, position }] = confirms;
  const { receipt } = await get('record/receipt', { index, position });
  const confirm = commandBytes(command ?? '');
  const proof = await verifyReceipt(receipt, [], confirm).catch((error: unknown) => {
    if (error instanceof KeyNeeded) return null;
    throw error;
  });
  if (!proof) return false;
  if (proof.cluster !== terms.cluster || proof.code !== 'ok')
    throw new FalseTerms('the receipt is that of another command');
  return true;
}

/** Returns true if this cluster was restored from a backup of the one with this id. */
const isRestoredFrom = async (id: string) =>
  (await get('cluster', {})).restored?.clusters.includes(id) === true;

async function checkedKey(poll: Api.Poll): Promise<PollKey> {
  const [{ cluster }, answer] = await Promise.all([
    prepare(),
    get('polls/{id}/key', { id: poll.id }),
  ]);
  // After a restore, the terms have the former cluster's id, and no receipt for them exists.
  const signedIn = readTerms(fromHex(answer.terms)).cluster;
  const isFormer =
    signedIn !== cluster && poll.hidden?.mode === 'sealed' && (await isRestoredFrom(signedIn));
  const terms = signedTerms(answer, isFormer ? signedIn : cluster, poll);
  checkRound(cluster, terms);
  const known = accepted.get(cluster) ?? readKept(trusteesName(cluster)) ?? [];
  const key = { cluster, terms, known };
  if (listText(known) === listText(terms.trustees)) return key;
  if (isFormer || !(await isOnRecord(terms, answer))) return { ...key, doubt: 'unproven' };
  if (known.length > 0) return { ...key, doubt: 'changed' };
  trust(key);
  return key;
}

/** Loads and checks the key of a poll whose trustees have made it. */
export const loadKey = (poll: Api.Poll) =>
  checkedKey(poll).catch((error: unknown) => {
    if (!(error instanceof FalseTerms || error instanceof NotProven)) throw error;
    throw new Problem({ code: 'false_key', status: 422, detail: error.message });
  });

/** Returns when the poll has the key of its round. Throws if that round is over. */
async function untilReady({ id, hidden: seen }: Api.Poll) {
  let wake = () => {};
  const stop = listen((events) => {
    if (!events || events.some(({ type, poll }) => poll === id && type.startsWith('poll.'))) wake();
  });
  try {
    for (;;) {
      const woken = new Promise<void>((resolve) => {
        wake = resolve;
      });
      const { hidden } = await get('polls/{id}', { id, words: undefined });
      const phase = hidden?.round === seen?.round && hidden?.phase;
      if (phase === 'open') return;
      if (phase !== 'preparing') throw new Problem({ code: 'poll_closed', status: 422 });
      const timer = setTimeout(wake, LOOK_MS);
      await woken;
      clearTimeout(timer);
    }
  } finally {
    stop();
  }
}

/** Loads what a ballot needs besides its answers. Waits while the cluster cannot answer. */
async function gather(poll: Api.Poll, member: string) {
  for (;;) {
    try {
      await untilReady(poll);
      return await Promise.all([
        loadKey(poll),
        get('polls/{id}/roll', { id: poll.id, member }),
        get('members/{id}', { id: member }),
        orNull(get('polls/{poll}/ballots/{member}', { poll: poll.id, member })),
      ]);
    } catch (error) {
      if (!isTemporary(error)) throw error;
    }
    await new Promise((resolve) => {
      setTimeout(resolve, RETRY_MS * (1 + Math.random()));
    });
  }
}

/** Returns the body of a ballot.cast with these answers. `poll` is what the voter has seen. */
export async function encryptFor(poll: Api.Poll, id: string, answers: Api.AnswerInput[]) {
  const [{ terms, doubt }, { items }, member, earlier] = await gather(poll, id);
  if (doubt) throw new Problem({ code: 'trustees_changed', status: 422 }); // trustee_check.tsx asks
  try {
    return await hiddenBallot({ poll, terms, earlier }, { voter: items[0], member }, answers);
  } catch (error) {
    if (!(error instanceof BadAnswers)) throw error;
    throw new Error(
      error.message === 'by_missing'
        ? t('In this vote, an AI member must name its model. These pages cannot do that.')
        : t('The rules of this vote do not allow this ballot ({code}).', { code: error.message }),
      { cause: error },
    );
  }
}
