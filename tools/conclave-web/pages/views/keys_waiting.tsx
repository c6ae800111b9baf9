// Shown while the cluster does not know the key of this browser yet: the link to send, and to whom.
// The page continues when the key is known.
import { useEffect } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { Problem } from '../lib/api.ts';
import { checkCode, requestLink } from '../lib/device.ts';
import { forgetWaiting, keyText, signWith, type Waiting } from '../lib/keys.ts';
import { aboutMember, shellWord } from '../lib/people.ts';
import { useConstitution } from '../lib/reader.ts';
import { fromHex } from '../lib/sign.ts';
import { Code, Copy } from '../parts/copy.tsx';
import { keysInForce } from '../parts/new_keys.tsx';
import { Section } from '../parts/parts.tsx';

/** Shown under a constitution, where nobody is a chair. */
const WhoAdmits = () =>
  useConstitution().value?.constitution && (
    <p class="note">
      This cluster has no chairs. Its <a href="/constitution">constitution</a> says who can admit
      members or register applicants: send it to one of them.
    </p>
  );

const ForChair = ({ waiting }: { waiting: Waiting }) => (
  <Section title="Ask a chair to admit you">
    <p>
      Send this link to a chair, by mail or chat. It contains your id, your name and your public
      key, and no secret.
    </p>
    <WhoAdmits />
    <Copy label="Link for the chair" text={waiting.request} />
    <details>
      <summary>The chair prefers the command line</summary>
      <Copy
        label="Command for the chair"
        text={
          `conclave member admit ${waiting.member} --name ${shellWord(waiting.name)} ` +
          `--public-key ${keyText(waiting.publicKey)}`
        }
      />
    </details>
  </Section>
);

const ForDevice = ({ waiting }: { waiting: Waiting }) => (
  <Section title="Confirm on your other device">
    <p>Scan this code with the device that is signed in, or open the link there.</p>
    <div class="row code-row">
      <Code text={requestLink(waiting.request)} label="QR code of the link below" />
      <div class="stack">
        <p>The other device shows the same letters:</p>
        <p class="check id">{checkCode(waiting.publicKey)}</p>
      </div>
    </div>
    <Copy label="Link for the other device" text={requestLink(waiting.request)} />
    <details>
      <summary>The other device uses the command line</summary>
      <Copy label="Command" text={`conclave key add ${shellWord(waiting.request)}`} />
    </details>
  </Section>
);

export function WaitingKey({ waiting }: { waiting: Waiting }) {
  const { value, problem } = useAnswer(
    'members/{id}',
    { id: waiting.member },
    aboutMember(waiting.member),
  );
  const keys = value ? keysInForce(value).map((key) => keyText(fromHex(key.key))) : [];
  const known = keys.includes(keyText(waiting.publicKey));
  useEffect(() => {
    if (known) signWith(waiting);
  }, [known]);
  const taken = waiting.way === 'join' && value && !known;
  const unreadable = problem instanceof Problem && problem.status === 403;
  return (
    <>
      <h1 tabindex={-1}>
        {waiting.way === 'join' ? `Almost there, ${waiting.name}` : 'Almost there'}
      </h1>
      {taken ? (
        <p class="note bad" role="alert">
          Somebody else is now the member {waiting.member}. Start again with another id.
        </p>
      ) : (
        <p class="note" role="status">
          {unreadable
            ? 'Only members can read this cluster, so this page cannot see when your key is known.'
            : waiting.way === 'join'
              ? 'Waiting for a chair. You can close this page, and come back later.'
              : 'Waiting for your other device. This page goes on by itself.'}
        </p>
      )}
      {!taken &&
        (waiting.way === 'join' ? <ForChair waiting={waiting} /> : <ForDevice waiting={waiting} />)}
      <div class="row">
        {unreadable && (
          <button class="main" onClick={() => signWith(waiting)}>
            My key is known: sign in
          </button>
        )}
        <button onClick={forgetWaiting}>Start again</button>
      </div>
    </>
  );
}
