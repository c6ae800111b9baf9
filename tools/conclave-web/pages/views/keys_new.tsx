// Makes a new key: for a new member, who must save the key file first, or for another device of a
// member.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Problem } from '../lib/api.ts';
import { deviceName, writeRequest } from '../lib/device.ts';
import { keyFile, newSeed, waitWithSeed } from '../lib/key_seed.ts';
import { keyText } from '../lib/keys.ts';
import { findMember } from '../lib/member_id.ts';
import { admitLink, idFrom, wrongId } from '../lib/people.ts';
import { useProblem } from '../lib/problem.ts';
import { SaveFile } from '../parts/copy.tsx';
import { IdInput, Input } from '../parts/input.tsx';
import { Failure } from '../parts/parts.tsx';

/**
 * Returns the member, null if there is none, or undefined if the reader may not know, because reads
 * are for members only.
 */
async function lookUp(id: string) {
  try {
    return await findMember(id);
  } catch (error) {
    if (error instanceof Problem && error.status === 403) return undefined;
    throw error;
  }
}

function SaveFirst({
  member,
  name,
  seed,
  back,
}: {
  member: string;
  name: string;
  seed: Uint8Array;
  back: () => void;
}) {
  const [saved, setSaved] = useState(false);
  const [problem, setProblem] = useProblem();
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus(), []);
  const go = () =>
    waitWithSeed({ way: 'join', member, name, seed }, (made) =>
      admitLink({ id: member, name, key: keyText(made.publicKey) }),
    ).catch(setProblem);
  return (
    <>
      <h3 tabindex={-1} ref={heading}>
        Save your key file first
      </h3>
      <p>
        Browsers sometimes delete what they store. With this file you can always sign in again.
        Without it, nobody can give you your id back.
      </p>
      <p>Keep it like a password: whoever has the file can vote as you.</p>
      <div class="row">
        <SaveFile
          name={`${member}.key`}
          text={keyFile(member, seed)}
          onSaved={() => setSaved(true)}
        >
          Save {member}.key
        </SaveFile>
        <button class={saved ? 'main' : ''} disabled={!saved} onClick={go}>
          I have saved it: go on
        </button>
        <button onClick={back}>Back</button>
      </div>
      <details class="small">
        <summary>You also use the command line?</summary>
        <p>
          It refuses key files that others can read. First run <code>chmod 600 {member}.key</code>.
        </p>
      </details>
      {problem && <Failure problem={problem} />}
    </>
  );
}

export function Join() {
  const [name, setName] = useState('');
  const [id, setId] = useState<string | null>(null);
  const [wrong, setWrong] = useState<string | null>(null);
  const [problem, setProblem] = useProblem();
  const [made, setMade] = useState<{ member: string; name: string; seed: Uint8Array } | null>(null);
  const member = id ?? idFrom(name);
  const make = async (event: SubmitEvent) => {
    event.preventDefault();
    setProblem(null);
    setWrong(wrongId(member));
    if (wrongId(member)) return;
    try {
      const found = await lookUp(member);
      if (found)
        setWrong(
          `There is already a member ${found.id}. ` +
            'Choose another id, or sign in with your key file.',
        );
      else setMade({ member, name: name.trim() || member, seed: newSeed() });
    } catch (error) {
      setProblem(error);
    }
  };
  if (made) return <SaveFirst {...made} back={() => setMade(null)} />;
  return (
    <form class="stack" onSubmit={make}>
      <Input
        label="Your name"
        value={name}
        change={setName}
        required
        maxlength={60}
        autocomplete="name"
      />
      <IdInput
        label="Your id"
        help="Short and unique. It stands beside your votes, and cannot be changed later."
        value={member}
        change={setId}
        wrong={wrong}
        required
        autocomplete="username"
      />
      <div>
        <button class="main">Make my key</button>
      </div>
      {problem && <Failure problem={problem} />}
    </form>
  );
}

export function NewDevice() {
  const [member, setMember] = useState('');
  const [name, setName] = useState(deviceName);
  const [wrong, setWrong] = useState<string | null>(null);
  const [problem, setProblem] = useProblem();
  const make = async (event: SubmitEvent) => {
    event.preventDefault();
    setProblem(null);
    setWrong(wrongId(member));
    if (wrongId(member)) return;
    try {
      const found = await lookUp(member);
      if (found === null)
        setWrong(
          `There is no member ${member}. Your id stands at the top right of the other device.`,
        );
      else
        await waitWithSeed(
          { way: 'device', member: found?.id ?? member, name, seed: newSeed() },
          (identity) => writeRequest(identity, name),
        );
    } catch (error) {
      setProblem(error);
    }
  };
  return (
    <form class="stack" onSubmit={make}>
      <IdInput
        label="Your id"
        help="It stands at the top right of the other device."
        value={member}
        change={(value) => setMember(value.trim())}
        wrong={wrong}
        required
        autocomplete="username"
      />
      <Input
        label="Name of this device"
        help="So that you can tell your devices apart."
        value={name}
        change={setName}
        required
        maxlength={60}
      />
      <div>
        <button class="main">Ask my other device</button>
      </div>
      {problem && <Failure problem={problem} />}
    </form>
  );
}
