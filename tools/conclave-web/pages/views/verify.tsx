// Verifies a receipt in the browser. The receipt can be a stored one, that of a ballot in the
// cluster, a file, or a pasted text.
import type { TargetedEvent } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get } from '../lib/api.ts';
import type { Given } from '../lib/entries.ts';
import { canSign, keyOfText, keyText, useIdentity, type Identity } from '../lib/keys.ts';
import { signedWords } from '../lib/option_entries.ts';
import { useProblem } from '../lib/problem.ts';
import { receiptFile, savedReceipts } from '../lib/receipts.ts';
import { fromHex } from '../lib/sign.ts';
import { Time } from '../lib/time.tsx';
import { isSignedBy, verifyReceipt, type Proof } from '../lib/verify/receipt.ts';
import { KeyNeeded } from '../lib/verify/signers.ts';
import { IdInput } from '../parts/input.tsx';
import { Failure, Loaded, Section } from '../parts/parts.tsx';

/**
 * Finds the key that signed the command. Returns "own" for the key in this browser, "cluster" for a
 * key that the cluster knows, or "unknown".
 */
async function signerOf({ command }: Proof, who: Identity | null | undefined) {
  if (!command) return 'unknown';
  if (who?.member === command.author && (await isSignedBy(command, who.publicKey))) return 'own';
  const { keys } = await get('members/{id}', { id: command.author }).catch(() => ({ keys: [] }));
  for (const { key } of keys) if (await isSignedBy(command, fromHex(key))) return 'cluster';
  return 'unknown';
}

/** Returns the body of a ballot, or null for another command. */
function ballotIn({ kind, body }: NonNullable<Proof['command']>) {
  if (kind !== 'ballot.cast') return null;
  return body as Api.BallotCastBody;
}

const Ballot = ({ answers }: { answers: Given[] }) => (
  <ul class="list answers">
    {answers.map(({ q, why, ...answer }) => (
      <li>
        <p class="row spread">
          <span>{q}</span>
          <strong>{signedWords(answer)}</strong>
        </p>
        {why && <div class="reason">{why}</div>}
      </li>
    ))}
  </ul>
);

function Proven({ proof, signer }: { proof: Proof; signer: string }) {
  const { command, code, index, time, size, nodes, of, signedAt, cluster } = proof;
  const here = useAnswer('', {});
  const isHere = here.value?.cluster === cluster;
  const ballot = command && ballotIn(command);
  const what = ballot
    ? `the ballot of ${command.author} in the poll "${ballot.poll}"`
    : command
      ? `the command ${command.kind} of ${command.author}`
      : 'a command, of which the receipt has only the hash';
  return (
    <>
      <p class="note good">
        <strong>Proven.</strong> The log has {what}, exactly as it was signed, and it was{' '}
        {code === 'ok' ? 'accepted' : `refused (${code})`}.
      </p>
      {ballot && <Ballot answers={ballot.answers} />}
      <dl class="facts">
        <dt>Decided</dt>
        <dd>
          <Time at={time} />, in log entry {index}
        </dd>
        <dt>Signed by</dt>
        <dd>
          nodes {nodes.join(' and ')} ({of} can sign), for a log of {String(size)} commands,{' '}
          <Time at={signedAt} />
        </dd>
        <dt>Cluster</dt>
        <dd>
          <code class="id">{cluster}</code>
          {here.value &&
            (isHere ? ', the one of this page' : '. This is not the cluster of this page')}
        </dd>
        <dt>Voter's key</dt>
        <dd>
          {
            {
              own: 'The ballot was signed with the key in this browser.',
              cluster:
                `The signature is by a key that this cluster names ` +
                `as that of ${command?.author}.`,
              unknown: 'Whose key signed it is not known here.',
            }[signer]
          }
        </dd>
      </dl>
      <h3>What this does not prove</h3>
      <ul>
        <li>
          That this is the right cluster: compare its id with the one that somebody you trust gave
          you.
        </li>
        <li>
          That a later ballot has not replaced this one. The poll's page shows the ballot that
          counts.
        </li>
        <li>
          That this page is honest: whoever does not trust this server runs{' '}
          <code>conclave verify</code> with the receipt's file.
        </li>
        {proof.byChair && (
          <li>That the signing nodes were chosen by a majority: one member appointed them.</li>
        )}
      </ul>
    </>
  );
}

/** Asks for the key of the member who appointed the signers. */
function TrustedKey({ member, trust }: { member: string; trust: (key: Uint8Array) => void }) {
  const [typed, setTyped] = useState('');
  const key = keyOfText(typed);
  return (
    <>
      <p class="note warn">
        <strong>Not proven yet.</strong> The receipt says that {member} appointed the signing nodes,
        but it cannot prove whose key that was. Name the key only if you know that {member} was a
        chair, or held the power to manage the nodes.
      </p>
      <IdInput
        label={`Public key of ${member}`}
        help="It begins with ed25519:. Get it from somebody you trust, not with the receipt."
        value={typed}
        change={setTyped}
      />
      <p>
        <button disabled={!key} onClick={() => key && trust(key)}>
          Check with this key
        </button>
      </p>
    </>
  );
}

function Result({ text }: { text: string }) {
  const who = useIdentity();
  const [trusted, setTrusted] = useState<Uint8Array[]>([]);
  const name = `receipt ${trusted.map(keyText).join()} ${text}`;
  const checked = useLoaded(who === undefined ? null : name, async () => {
    const proof = await verifyReceipt(text, trusted);
    return { proof, signer: await signerOf(proof, who) };
  });
  return (
    <Section title="Result">
      <div role="status" class="stack">
        {checked.problem instanceof KeyNeeded ? (
          <>
            {trusted.length > 0 && (
              <p class="note bad">The keys that you named are not enough, or one is wrong.</p>
            )}
            <TrustedKey
              member={checked.problem.member}
              trust={(key) => setTrusted([...trusted, key])}
            />
          </>
        ) : checked.problem ? (
          <p class="note bad">
            <strong>Not proven:</strong> {checked.problem.message}. The receipt was changed or is
            incomplete, or its log contradicts what was signed.
          </p>
        ) : (
          <Loaded from={checked}>
            {({ proof, signer }) => <Proven proof={proof} signer={signer} />}
          </Loaded>
        )}
      </div>
    </Section>
  );
}

/** Lists the receipts that are stored in this browser. */
function Saved({ choose }: { choose: (text: string) => void }) {
  const saved = useLoaded('saved receipts', savedReceipts);
  return (
    <Loaded from={saved}>
      {(receipts) =>
        receipts.length > 0 && (
          <Section title="Receipts in this browser">
            <ul class="list">
              {receipts.map((receipt) => (
                <li class="row spread" key={receipt.id}>
                  <span>
                    {receipt.title}{' '}
                    <span class="quiet small">
                      {receipt.member}, <Time at={receipt.time} />
                    </span>
                  </span>
                  <button onClick={() => choose(receipt.text)}>
                    Check<span class="hidden"> {receiptFile(receipt)}</span>
                  </button>
                </li>
              ))}
            </ul>
          </Section>
        )
      }
    </Loaded>
  );
}

/** Returns the text of the receipt that the address names, or ''. */
async function named(search: URLSearchParams): Promise<string> {
  const [id, poll, member] = ['receipt', 'poll', 'member'].map((name) => search.get(name));
  if (id) return (await savedReceipts()).find((receipt) => receipt.id === id)?.text ?? '';
  return poll && member ? (await get('record/receipt', { poll, member })).receipt : '';
}

export function Verify({ search }: { search: URLSearchParams }) {
  const [text, setText] = useState('');
  const [pasted, setPasted] = useState('');
  const [problem, setProblem] = useProblem();
  const address = search.toString();
  useEffect(() => {
    named(search).then(setText, setProblem);
  }, [address]);
  if (!canSign())
    return (
      <>
        <h1 tabindex={-1}>Check a receipt</h1>
        <p class="note bad">
          Browsers check signatures only on pages from an https address, or from this machine.
        </p>
      </>
    );
  const readFile = async (event: TargetedEvent<HTMLInputElement>) => {
    const [file] = event.currentTarget.files ?? [];
    if (file) setText(await file.text());
  };
  return (
    <>
      <h1 tabindex={-1}>Check a receipt</h1>
      <p>
        A receipt proves that a vote is in the log. It is checked here, in your browser, without
        asking the cluster.
      </p>
      {problem && <Failure problem={problem} />}
      {text && <Result key={text} text={text} />}
      <Saved choose={setText} />
      <Section title="Another receipt">
        <div class="field">
          <label for="receipt-file">A file that ends with .tlog-proof</label>
          <input id="receipt-file" type="file" onChange={readFile} />
        </div>
        <div class="field">
          <label for="receipt-text">Or its text</label>
          <textarea
            id="receipt-text"
            class="id"
            spellcheck={false}
            value={pasted}
            onInput={(event) => setPasted(event.currentTarget.value)}
          />
        </div>
        <p>
          <button
            class="main"
            disabled={pasted.trim() === ''}
            onClick={() => setText(`${pasted.trim()}\n`)}
          >
            Check the text
          </button>
        </p>
      </Section>
    </>
  );
}
