// Gets the key of a sealed or secret poll, decides whether this browser trusts it, and encrypts
// ballots with it. Pages load this module, and with it the cryptography, only for such polls.
import type * as Api from 'conclave-client/answers.ts';
import { BadAnswers, hiddenBallot } from 'conclave-client/hidden/ballot.ts';
import { refuseKey, signedKey, voterOf } from 'conclave-client/hidden/poll_key.ts';
import type { OnProgress } from 'conclave-client/hidden/secret.ts';
import { FalseTerms, type Terms, type Trustee } from 'conclave-client/hidden/terms.ts';
import { isTemporary, patiently, Problem } from 'conclave-client/problem.ts';
import { anchorOf } from './anchor.ts';
import { gateway, get } from './api.ts';
import { keep, readKept } from './kept.ts';
import { t } from './language.tsx';
import { listen } from './live.ts';

/** A hidden tab gets no events, so it looks for the key this often. */
const LOOK_MS = 15_000;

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

async function checkedKey(poll: Api.Poll): Promise<PollKey> {
  const { cluster, terms, isOnRecord } = await signedKey(gateway, poll);
  checkRound(cluster, terms);
  const known = accepted.get(cluster) ?? readKept(trusteesName(cluster)) ?? [];
  const key = { cluster, terms, known };
  if (listText(known) === listText(terms.trustees)) return key;
  if (!(await isOnRecord([], anchorOf(cluster)))) return { ...key, doubt: 'unproven' };
  if (known.length > 0) return { ...key, doubt: 'changed' };
  trust(key);
  return key;
}

/** What was loaded with the ballots, for the case that the connection is lost before the vote. */
const keys = new Map<string, PollKey>();
const voters = new Map<string, Awaited<ReturnType<typeof voterOf>>>();
const roundOf = ({ id, hidden }: Api.Poll) => `${id} ${hidden?.round} ${hidden?.key}`;

/** Loads and checks the key of a poll whose trustees have made it. */
export async function loadKey(poll: Api.Poll) {
  const key = await checkedKey(poll).catch(refuseKey);
  keys.set(roundOf(poll), key);
  return key;
}

/** Loads all that `encryptFor` needs without a connection. */
export async function preload(poll: Api.Poll, member: string) {
  voters.set(`${poll.id} ${member}`, await voterOf(gateway, poll.id, member));
  if (poll.hidden?.phase === 'open' && !keys.has(roundOf(poll))) await loadKey(poll);
}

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

/** Loads what a ballot needs besides its answers. While offline, it uses `preload`, or waits. */
const gather = (poll: Api.Poll, member: string) =>
  patiently(async () => {
    try {
      await untilReady(poll);
      return await Promise.all([loadKey(poll), voterOf(gateway, poll.id, member)]);
    } catch (problem) {
      const [key, voter] = [keys.get(roundOf(poll)), voters.get(`${poll.id} ${member}`)];
      if (!isTemporary(problem) || !key || !voter) throw problem;
      checkRound(key.cluster, key.terms);
      return [key, voter] as const;
    }
  }, Infinity);

/**
 * Returns the body of a ballot.cast with these answers. `poll` is what the voter has seen, and so
 * is the ballot `seen`. Without that, it replaces the ballot that counts now.
 */
export async function encryptFor(
  poll: Api.Poll,
  id: string,
  answers: Api.AnswerInput[],
  onProgress: OnProgress,
  seen?: Api.Ballot | null,
) {
  const [{ terms, doubt }, { earlier: counted, ...author }] = await gather(poll, id);
  const earlier = seen === undefined ? counted : seen;
  if (doubt) throw new Problem({ code: 'trustees_changed', status: 422 }); // trustee_check.tsx asks
  try {
    return await hiddenBallot({ poll, terms, earlier }, author, answers, onProgress);
  } catch (error) {
    if (!(error instanceof BadAnswers)) throw error;
    throw new Error(
      error.message === 'by_missing'
        ? t('In this vote, an AI member must name its model. These pages cannot do that.')
        : error.message.endsWith('_dropped')
          ? t('Please answer every question, because this replaces your whole earlier ballot.')
          : t('The rules of this vote do not allow this ballot ({code}).', { code: error.message }),
      { cause: error },
    );
  }
}
