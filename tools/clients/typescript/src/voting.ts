// Makes the ballots of programs. If the poll is sealed or secret, it takes the steps of
// docs/reference/HTTP.md, "Sealed and secret ballots".
import type * as Api from './answers.ts';
import { fromHex, join, sha256, toHex } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import type { Trustee } from './hidden/terms.ts';
import { orNull, Problem, refusal } from './problem.ts';
import { knowsReplaces } from './revote.ts';

/** The answer to a poll's only question, or a list of answers that name their questions. */
export type Answer = Api.ChoiceInput | Api.AnswerInput[];
export type Voting = {
  /** The reasons for a single answer. */
  why?: string;
  /** The AI model that casts the ballot. `prompt` is the SHA-256 of all that it was given. */
  by?: { model: string; version?: string; prompt: Uint8Array };
  /** Send no ballot unless the poll hides it at least as well. */
  hidden?: 'sealed' | 'secret';
  /** Encrypt only for the trustees with this fingerprint, which `conclave poll key` prints. */
  trustees?: string;
};

const MODES = [undefined, 'sealed', 'secret'];

const namesQuestions = (answer: Answer): answer is Api.AnswerInput[] =>
  Array.isArray(answer) && answer.some((each) => typeof each === 'object' && 'q' in each);

function answersTo({ id, questions }: Api.Poll, answer: Answer, why?: string): Api.AnswerInput[] {
  if (namesQuestions(answer)) {
    if (why !== undefined) throw refusal('bad_request', 'in a list, each answer has its own `why`');
    return answer;
  }
  if (questions.length === 1) return [{ q: questions[0].question, a: answer, why }];
  const ids = questions.map(({ question }) => question).join(', ');
  throw refusal('bad_request', `the poll "${id}" has the questions ${ids}: give a list of {q, a}`);
}

/** Returns the same fingerprint as src/client/library/hidden_key.c. */
async function fingerprintOf(trustees: Trustee[]) {
  const hashes = await Promise.all(
    trustees.map(({ key, id, operator }) => sha256(fromHex(key), `${id} ${operator}`)),
  );
  return toHex(await sha256(join(...hashes.map(toHex).sort().map(fromHex)))).slice(0, 32);
}

export class Voter {
  readonly #gateway: Gateway;
  readonly #trustedKeys?: Uint8Array[];
  readonly #anchor?: string;
  /** How well each hidden poll has hidden its ballots. Neither number may fall. */
  readonly #seen = new Map<string, { mode: number; round: number }>();
  /** The fingerprints of the first hidden poll's trustees, and of those that the caller named. */
  readonly #accepted = new Set<string>();
  /** The last poll that was found to take plain ballots. */
  #ordinary?: string;

  constructor(gateway: Gateway, trustedKeys?: Uint8Array[], anchor?: string) {
    this.#gateway = gateway;
    this.#trustedKeys = trustedKeys;
    this.#anchor = anchor;
  }

  /** Returns the body of a ballot.cast. Throws a temporary Problem while the poll has no key. */
  async ballot(id: string, member: string, answer: Answer, voting: Voting) {
    const poll = await this.#gateway.get('polls/{id}', { id });
    const answers = answersTo(poll, answer, voting.why);
    const by = voting.by && { ...voting.by, question: fromHex(poll.asked ?? '') };
    this.#refuseDowngrade(id, poll, voting);
    if (!poll.hidden) return { poll: id, answers, by, replaces: await this.#replaced(id, member) };
    if (poll.hidden.phase === 'preparing') {
      const detail = `the trustees are still making the key of the poll "${id}"`;
      throw new Problem({ code: 'preparing', status: 503, detail });
    }
    if (poll.hidden.phase !== 'open') throw refusal('poll_closed', `the poll "${id}" is closed`);

    // The cryptography takes long to load, so only hidden polls load it.
    const { refuseKey, signedKey, voterOf } = await import('./hidden/poll_key.ts');
    const { BadAnswers, hiddenBallot } = await import('./hidden/ballot.ts');
    const { terms, isOnRecord } = await signedKey(this.#gateway, poll).catch(refuseKey);
    const isProven = await isOnRecord(this.#trustedKeys, this.#anchor).catch(refuseKey);
    this.#trust(await fingerprintOf(terms.trustees), isProven, voting.trustees);
    const { earlier, ...author } = await voterOf(this.#gateway, id, member);
    // A field that is undefined is not encoded, so the checks must not see it either.
    const given = JSON.parse(JSON.stringify(answers)) as Api.AnswerInput[];
    return hiddenBallot({ poll, terms, earlier }, { ...author, by }, given).catch(
      (error: unknown) => {
        if (!(error instanceof BadAnswers)) throw error;
        const detail = `the rules of the poll "${id}" do not allow this ballot (${error.message})`;
        throw refusal(error.message.endsWith('_dropped') ? 'answer_dropped' : 'bad_answer', detail);
      },
    );
  }

  /** Refuses a plain ballot for a hidden poll, because gateways and nodes could read it. */
  async keepSecrecy({ poll: id, answers }: Api.BallotCastBody) {
    if (answers === undefined || id === this.#ordinary) return;
    const poll = await this.#gateway.get('polls/{id}', { id });
    this.#refuseDowngrade(id, poll, {});
    if (poll.hidden) {
      const detail = `no ballot was sent, because the poll "${id}" is ${poll.hidden.mode}`;
      throw refusal('hidden_poll', `${detail}: let \`vote\` or \`ballot\` encrypt it`);
    }
  }

  /** Returns the value of `replaces`: the log index of the member's ballot, or 0. */
  async #replaced(poll: string, member: string) {
    if (!(await knowsReplaces(this.#gateway))) return undefined;
    const ballot = await orNull(
      this.#gateway.get('polls/{poll}/ballots/{member}', { poll, member }),
    );
    return Number(ballot?.index ?? 0);
  }

  /**
   * A gateway that calls a hidden poll ordinary would get a readable ballot. So would one that
   * shows the first round during the second, because the first key is public by then.
   */
  #refuseDowngrade(id: string, poll: Api.Poll, { hidden, trustees }: Voting) {
    const shown = {
      mode: MODES.indexOf(poll.hidden?.mode),
      round: Number(poll.hidden?.round ?? 0),
    };
    const seen = this.#seen.get(id) ?? shown;
    const wanted = MODES.indexOf(hidden ?? (trustees === undefined ? undefined : 'sealed'));
    if (wanted < 0) throw refusal('bad_request', 'the option `hidden` is "sealed" or "secret"');
    if (poll.id !== id || shown.mode < Math.max(wanted, seen.mode) || shown.round < seen.round) {
      const detail = `no ballot was sent, because the poll "${id}" would not hide it as expected`;
      throw refusal('not_proven', detail);
    }
    if (poll.hidden) this.#seen.set(id, shown);
    else this.#ordinary = id;
  }

  #trust(fingerprint: string, isProven: boolean, named?: string) {
    const isKnown = this.#accepted.size === 0 || this.#accepted.has(fingerprint);
    if (named === undefined ? isProven && isKnown : named === fingerprint) {
      this.#accepted.add(fingerprint);
      return;
    }
    const doubt = named !== undefined || isProven ? 'are not the expected ones' : 'are not proven';
    throw refusal(
      'trustees_changed',
      `no ballot was sent, because the poll's trustees ${doubt}. ` +
        `If you trust them, give their fingerprint ${fingerprint} as the option \`trustees\``,
    );
  }
}
