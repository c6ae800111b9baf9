// The client for programs. docs/guides/PROGRAMS.md describes its use.
import type * as Api from './answers.ts';
import { toBase64, type Bytes } from './bytes.ts';
import { Endpoints, type EndpointOptions } from './endpoints.ts';
import { addKey, agreementOf, keyOfLink, readLink, whose } from './enrol.ts';
import { followEntries, type EventType, type Following } from './events.ts';
import { readTextOrNull } from './files.ts';
import { envelopeOf, useUpNonce } from './first_reply.ts';
import {
  addressOf,
  answerOf,
  Gateway,
  type Item,
  type ListRoute,
  type Params,
  type Route,
} from './gateway.ts';
import { Key } from './key.ts';
import { checkLetters, newMemberId } from './letters.ts';
import { belongsTo, claimedCluster, isInLog } from './present_log.ts';
import { patiently, Problem, refusal } from './problem.ts';
import { fetchReceipt, storeReceipt, type Place } from './receipts.ts';
import { isOvertaken, RENEWALS_MAX } from './revote.ts';
import { send } from './send.ts';
import { sign, type Kind } from './sign.ts';
import type { KeyPair, Signer } from './signer.ts';
import { check } from './verify/checks.ts';
import { NOT_ANCHORED, verifyReceipt } from './verify/receipt.ts';
import { Voter, type Answer, type Voting } from './voting.ts';

const PATIENCE_MS = 60_000;

export type Options = EndpointOptions & {
  /** How long a call retries after temporary failures. The default is a minute. */
  patienceMs?: number;
  /** The public keys of members who may have appointed the signers of receipts. */
  trusted?: Uint8Array[];
  /** A receipt that you trust. Only its signers and their successors may sign new ones. */
  anchor?: string;
};
export type Joining = Options & {
  /** The member's name. An open link needs it. */
  name?: string;
  /** The name of the new key in the member's list of keys. */
  device?: string;
};

/** The parameters of a route. `words` adds sentences for people to some answers. */
export type Query<R extends Route> = Api.Queries[R] & { words?: boolean; language?: string };
type QueryArgument<R extends Route> =
  Record<never, never> extends Api.Queries[R] ? [params?: Query<R>] : [params: Query<R>];
type Lifetime = { lifetimeMs?: number };
/** The reply to an accepted command. The client adds `command`: the signed bytes, in base64url. */
export type Accepted<K extends Kind = Kind> = Omit<Api.Reply, 'result'> & {
  result: Api.Results[K];
  command: string;
};

const isBallot = (kind: string, body: object): body is Api.BallotCastBody =>
  kind === 'ballot.cast' && 'poll' in body;

/** Returns the parameters, if they fill each placeholder. A URL would drop "." and "..". */
function filling(route: string, params: Params = {}) {
  for (const [, name] of route.matchAll(/\{(\w+)\}/g)) {
    if (['', '.', '..'].includes(String(params[name] ?? '')))
      throw refusal('bad_request', `the route ${route} needs a valid parameter \`${name}\``);
  }
  return params;
}

export class Conclave {
  readonly #endpoints: Endpoints;
  readonly #gateway: Gateway;
  readonly #voter: Voter;
  readonly #patienceMs: number;
  readonly #trusted?: Uint8Array[];
  readonly #anchor?: string;
  /** The member's ballots whose outcome is unknown, and their polls. */
  readonly #unsettled = new Map<Bytes, string>();
  #key: Signer | undefined;

  private constructor(urls: string[], key: Signer | undefined, options: Options) {
    this.#endpoints = new Endpoints(urls, options);
    this.#gateway = new Gateway(this.#endpoints.transport);
    this.#gateway.reader = async () => this.#key ?? null;
    this.#voter = new Voter(this.#gateway, options.trusted, options.anchor);
    this.#patienceMs = options.patienceMs ?? PATIENCE_MS;
    this.#trusted = options.trusted;
    this.#anchor = options.anchor;
    this.#key = key;
  }

  /** Connects to a gateway, or to one of several. Without a key, the client can only read. */
  static async connect(urls: string | string[], key?: Signer, options: Options = {}) {
    if (key && !key.member) throw refusal('bad_request', 'the key must be `await Key.read(file)`');
    const conclave = new Conclave([urls].flat(), key, options);
    await conclave.get('');
    return conclave;
  }

  /**
   * Joins with an invitation, a sign-in link or an open link. The new key is written to `keyFile`
   * before anything is sent, so after a failure the same call continues. It throws `not_confirmed`
   * while the key waits for an officer. In place of a file, a function may store the key: after a
   * failure, give that key to `connect`.
   */
  static async join(
    link: string,
    keyFile: string | ((key: Key) => unknown),
    joining: Joining = {},
  ) {
    const { site, fragment } = readLink(link);
    const by = await keyOfLink(fragment);
    if (!by)
      throw refusal('bad_request', 'the link must be https://HOST/join#SECRET, and complete');
    const conclave = await Conclave.connect(site, undefined, joining);
    const found = await conclave.#whose(by);
    if (!found) throw refusal('not_found', `${site} does not know this link: ask for a new one`);
    const { name, device } = joining;
    const isOpen = found.purpose === 'open';
    if (isOpen && !name) throw refusal('bad_request', 'an open link needs the option `name`');

    const isFile = typeof keyFile === 'string';
    const isStored = isFile && (await readTextOrNull(keyFile)) !== null;
    if (!isStored && found.state !== 'valid')
      throw refusal('key_revoked', `the link is ${found.state}: ask for a new one`);
    const member = isOpen ? newMemberId() : found.member;
    const key = await (isStored ? Key.read(keyFile) : Key.generate(member));
    if (!isOpen && key.member !== member)
      throw refusal('bad_request', `the link is for ${member}, but the file for ${key.member}`);
    if (!isStored) await (isFile ? key.save(keyFile) : keyFile(key));

    const proof = await agreementOf(key, conclave.cluster);
    const fields = { by: by.publicKey, key: key.publicKey, proof, name };
    const signer = { ...by, member: found.member };
    const submit = () =>
      isOpen
        ? conclave.#submitAs(signer, 'member.ask', { ...fields, id: key.member })
        : conclave.#submitAs(signer, 'member.join', { ...fields, device });
    const state = isStored ? (await conclave.#whose(key))?.state : undefined;
    if (state && state !== 'valid' && state !== 'waiting')
      throw refusal('key_revoked', 'the key in the file has ended: name a new file');
    const isValid = state ? state === 'valid' : await addKey(submit, () => conclave.#whose(key));
    if (!isValid) {
      const letters = await checkLetters(key.publicKey);
      throw refusal('not_confirmed', `an officer must confirm the key ${letters}: then join again`);
    }
    conclave.#key = key;
    return conclave;
  }

  /** The cluster's id, in hexadecimal. */
  get cluster() {
    return this.#endpoints.cluster ?? '';
  }

  /** The id of the member whose key the client has. */
  get member() {
    return this.#signer.member;
  }

  /** Returns the state of the client's key and of its member, or null if the key is unknown. */
  async whose() {
    return this.#whose(this.#signer);
  }

  /** Reads: get('polls/{id}', { id: 'lunch' }). Of a list, it returns one page. */
  get<R extends Route>(route: R, ...[params]: QueryArgument<R>): Promise<Api.Paths[R]> {
    return this.#patiently(() => this.#gateway.get(route, filling(route, { ...params })));
  }

  /** Yields the items of all pages of a list. */
  async *list<R extends ListRoute>(
    route: R,
    ...[params]: QueryArgument<R>
  ): AsyncGenerator<Item<R>, void> {
    const first = addressOf(route, filling(route, { ...params }));
    for (let address: string | undefined = first; address !== undefined;) {
      const page: string = address;
      const { items, link } = await this.#patiently(async () => {
        const response = await this.#gateway.request(page);
        const answer = await answerOf<{ items: Item<R>[] }>(response);
        return { items: answer.items, link: response.headers.get('Link') ?? '' };
      });
      yield* items;
      // Take only the parameters, because the next gateway may have another path prefix.
      const query = /(\?[^>]*)>; *rel="next"/.exec(link)?.[1];
      address = query && first.split('?')[0] + query;
    }
  }

  /**
   * Yields each log entry that has events, without a gap or a repetition. To go on after a restart,
   * store its `index` when all its events are handled, and give that as `after`.
   */
  entries(following: Following = {}) {
    return followEntries(this.#gateway, following);
  }

  /** Like `entries`, but yields single events. Those of one entry have the same `index`. */
  async *events<T extends EventType = EventType>(following: Following<T> = {}) {
    const types: EventType[] | undefined = following.types;
    const isWanted = (event: Api.Event): event is Extract<Api.Event, { type: T }> =>
      types?.includes(event.type) ?? true;
    for await (const { events } of this.entries(following)) yield* events.filter(isWanted);
  }

  /** Signs a command, which can take effect for `lifetimeMs`: by default an hour, at most a day. */
  async sign<K extends Kind>(kind: K, body: Api.Bodies[K], { lifetimeMs }: Lifetime = {}) {
    if (isBallot(kind, body)) await this.#prepareBallot(body);
    return this.#patiently(() => sign(this.#gateway, this.#signer, kind, body, lifetimeMs));
  }

  /**
   * Sends a signed command until the cluster has decided it. The same bytes take effect only once,
   * so it does no harm if they were sent before. Throws like `submit`.
   */
  async send(command: Uint8Array): Promise<Accepted> {
    return this.#send(Uint8Array.from(command), this.#key, true);
  }

  /**
   * Signs and sends a command, and returns the reply if it was accepted. If the Problem has the
   * code `unknown_outcome`, give its `command` to `send`. Any other means that it had no effect.
   */
  async submit<K extends Kind>(kind: K, body: Api.Bodies[K]) {
    return (await this.#send(await this.sign(kind, body), this.#signer, false)) as Accepted<K>;
  }

  /** Returns the body of a ballot, for `sign`. It is encrypted if the poll is sealed or secret. */
  async ballot(poll: string, answer: Answer, voting: Voting = {}): Promise<Api.BallotCastBody> {
    filling('polls/{id}', { id: poll });
    return this.#patiently(() => this.#voter.ballot(poll, this.member, answer, voting));
  }

  /**
   * Casts a ballot: vote('lunch', 'yes'), or vote('lunch', [{ q: 'pizza', a: 'yes' }]). It throws
   * `answer_dropped` unless it answers all that your earlier ballot does, and `ballot_outdated` if
   * it was delayed while you voted elsewhere.
   */
  async vote(poll: string, answer: Answer, voting?: Voting) {
    for (let renewals = 0; ; renewals++) {
      const command = await this.sign('ballot.cast', await this.ballot(poll, answer, voting));
      try {
        return (await this.#send(command, this.#signer, false)) as Accepted<'ballot.cast'>;
      } catch (problem) {
        if (renewals === RENEWALS_MAX || !isOvertaken(problem, command)) throw problem;
      }
    }
  }

  /**
   * Waits for the receipt of a reply, verifies that it proves the reply's `command`, and returns
   * its text. For a ballot from `get`, it proves only what the log has at that place.
   */
  async receipt(reply: Place) {
    return (await this.#receipt(reply)).text;
  }

  /** Like `receipt`, but writes it into a directory. Returns the path of the file. */
  async saveReceipt(reply: Place, directory: string) {
    return storeReceipt(await this.#receipt(reply), directory, this.#trusted);
  }

  /**
   * Verifies a receipt, also one from before a restore, and returns what it proves. Throws
   * `not_in_log` if the present log lacks its command.
   */
  async checkReceipt(text: string) {
    const trust = { trusted: this.#trusted, anchor: this.#anchor };
    const cluster = belongsTo(text, await this.get('')) ? claimedCluster(text) : this.cluster;
    const anchor = cluster === this.cluster ? this.#anchor : undefined;
    const proof = await verifyReceipt(text, cluster, { ...trust, anchor });
    if (await this.#patiently(() => isInLog(this.#gateway, this.cluster, text, trust)))
      return proof;
    check(!proof.beforeAnchor, NOT_ANCHORED);
    const lost = `the log has lost the command at index ${proof.index}`;
    throw refusal('not_in_log', `${lost}: keep the receipt, and submit the command again`);
  }

  get #signer() {
    if (!this.#key) throw refusal('key_locked', 'this needs a key: Conclave.connect(url, key)');
    return this.#key;
  }

  #patiently<T>(attempt: () => Promise<T>) {
    return patiently(attempt, this.#patienceMs);
  }

  #whose(pair: KeyPair) {
    return this.#patiently(() => whose(this.#gateway, pair));
  }

  #receipt(reply: Place) {
    return this.#patiently(() =>
      fetchReceipt(this.#gateway, this.cluster, reply, this.#trusted, this.#anchor),
    );
  }

  /** Withdraws unsettled ballots for the same poll, because a late copy would replace this one. */
  async #prepareBallot(body: Api.BallotCastBody) {
    await this.#patiently(() => this.#voter.keepSecrecy(body));
    for (const [command, poll] of this.#unsettled) {
      if (poll !== body.poll) continue;
      await this.#patiently(() => useUpNonce(this.#gateway, command, this.#signer)).catch(
        (cause: unknown) => {
          if (!(cause instanceof Problem)) throw cause;
          const reason = `an earlier one may still replace it: ${cause.message}`;
          const detail = `no ballot was sent, because ${reason}`;
          throw new Problem({ code: 'earlier_ballot', status: cause.status, detail, cause });
        },
      );
      this.#unsettled.delete(command);
    }
  }

  async #submitAs(signer: Signer, kind: Kind, body: object) {
    const command = await this.#patiently(() => sign(this.#gateway, signer, kind, body));
    return this.#send(command, signer, false);
  }

  async #send(command: Bytes, signer: Signer | undefined, hasCopies: boolean) {
    const [, , author, , , kind, body] = envelopeOf(command);
    const signed = { command: toBase64(command) };
    const onRetry = (problem: Problem) => {
      // The gateway has not sent the command, and will not until its operator acts.
      if (problem.code === 'fork') throw refusal('fork', problem.message);
      hasCopies = true;
    };
    try {
      const patienceMs = this.#patienceMs;
      const reply = await send(this.#gateway, command, { signer, hasCopies, patienceMs, onRetry });
      return { ...reply, ...signed } as Accepted;
    } catch (cause) {
      if (!(cause instanceof Problem)) throw cause;
      if (cause.reply) Object.assign(cause.reply, signed);
      // Only the cluster's reply speaks for all copies. A wrong signature, for example, may mean
      // that the key was removed after an earlier copy had been accepted.
      const isFinal = cause.reply !== undefined || cause.code === 'expired' || !hasCopies;
      if (isFinal && !cause.isTemporary && cause.code !== 'unknown_outcome') throw cause;
      if (isBallot(kind, body) && author === signer?.member)
        this.#unsettled.set(command, body.poll);
      const detail = `the command may or may not have taken effect: ${cause.message}`;
      throw new Problem({ code: 'unknown_outcome', status: cause.status, detail, command, cause });
    }
  }
}
