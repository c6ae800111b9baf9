// The page behind the link that members mail to themselves, whose fragment has their recovery code.
// It sends no command before a tap, because mail systems open links and run their scripts.
import type { Whose } from 'conclave-client/enrol.ts';
import { keyOfSecret } from 'conclave-client/key_seed.ts';
import { secretOfCode } from 'conclave-client/letters.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { useEffect, useState } from 'preact/hooks';
import { pathOf } from '../lib/api.ts';
import { borrowWith } from '../lib/borrowing.ts';
import { ownerOf, signInWith, whose } from '../lib/enrol.ts';
import { identity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { returnToOrigin } from '../lib/return_to.ts';
import { Capable } from '../parts/capable.tsx';
import { Failure, Heading } from '../parts/parts.tsx';
import { Step } from '../parts/step.tsx';

type Found = { key: KeyPair; owner: Whose };

async function look(code: string): Promise<Found> {
  const secret = await secretOfCode(code);
  if (!secret) throw new Error(t('A part of this link is missing. Type the code from your mail.'));
  const key = await keyOfSecret('code', secret);
  return { key, owner: await ownerOf('code', key) };
}

/** Returns the state of the key that this tab signs with, or null without a key that works. */
async function signedIn() {
  const who = await identity();
  const found = who && (await whose(who));
  return found?.state === 'valid' ? found : null;
}

/** Shows the page that the member wanted, or else their next vote. */
const goOn = (found: Whose | null) =>
  returnToOrigin(found?.poll ? `/${pathOf('polls', found.poll.id)}` : '/');

function Offered({ code }: { code: string }) {
  const [found, setFound] = useState<Found | null>(null);
  const [problem, setProblem] = useProblem();
  const load = async () => {
    const [mailed, here] = await Promise.all([look(code), signedIn()]);
    if (here?.member === mailed.owner.member) goOn(here);
    else setFound(mailed);
  };
  const attempt = () => {
    setProblem(null);
    load().catch(setProblem);
  };
  useEffect(attempt, []);
  const enterBy = (use: () => Promise<unknown>) => () => use().then(signedIn).then(goOn);
  return (
    <>
      <Heading title={t('Sign in')}>{t('Welcome back. There is no password.')}</Heading>
      {problem && <Failure problem={problem} retry={attempt} />}
      {found && (
        <>
          <Step
            look="main big"
            label={tx('Sign in as {name}', { name: found.owner.name || found.owner.member })}
            run={enterBy(() => signInWith('code', found.key))}
          />
          <p class="small">
            {t('You stay signed in here, so use this only on a device of your own.')}
          </p>
          <Step
            look=""
            label={t('I’m borrowing this device')}
            run={enterBy(() => borrowWith(found.key))}
          />
          <p class="small">
            {t(
              'This link has your code, and stays in the history of this browser. If you borrow the device, delete it there, or get a new code later.',
            )}
          </p>
        </>
      )}
    </>
  );
}

export const MailedCode = ({ code, dismiss }: { code: string; dismiss: () => void }) => (
  <div class="stack entry">
    <Capable title={t('Sign in')}>
      <Offered key={code} code={code} />
      <p>
        <button class="link" onClick={dismiss}>
          {t('Sign in another way')}
        </button>
      </p>
    </Capable>
  </div>
);
