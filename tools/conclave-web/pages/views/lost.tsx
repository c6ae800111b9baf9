// The pages for a member who has lost all keys, and for one who stops somebody else's recovery.
import { newDeviceKey } from 'conclave-client/key_seed.ts';
import { Problem } from 'conclave-client/problem.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { useEffect, useState } from 'preact/hooks';
import { writeRequest } from '../lib/device.ts';
import { submitBy, whose } from '../lib/enrol.ts';
import { identityOf, keepWaiting, useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { mailLostLink, mailRecoveryRequest, useMailer } from '../lib/mail.ts';
import { wrongId } from '../lib/people.ts';
import { returnToOrigin } from '../lib/return_to.ts';
import { exactLength } from '../lib/time.tsx';
import { useHello } from '../parts/brand.tsx';
import { Capable } from '../parts/capable.tsx';
import { Door } from '../parts/door.tsx';
import { IdInput } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';
import { Fact, Facts, Heading } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Switches } from '../parts/shared_browser.tsx';
import { WithCode, WithPasskey } from '../parts/spare_keys.tsx';
import { Step } from '../parts/step.tsx';
import { UnlessWaiting } from '../parts/waiting_key.tsx';
import { SearchYourMail, WhoConfirms } from '../parts/way_back.tsx';

/** Makes the key that the officers confirm. With the ticket of a mail, the mailer tells them. */
async function askOfficers(member: string, ticket: string | null) {
  const made = identityOf(member, await newDeviceKey());
  const waiting = {
    ...made,
    way: 'recovery',
    name: '',
    request: await writeRequest(made, ''),
  } as const;
  await keepWaiting(waiting);
  if (!ticket) return;
  // If this fails, the page asks the member to send the link.
  const sent = await mailRecoveryRequest(ticket, waiting.request).catch(() => null);
  if (sent && sent.emailed > 0) await keepWaiting({ ...waiting, isMailed: true });
}

/** The wait of a group without a constitution. */
const WAIT_MS = 7 * 86_400_000;

function HowItGoes() {
  const rule = useHello()?.way_back;
  if (rule?.titles.length === 0)
    return (
      <p class="note warn">
        {t('Under our rules only a vote can let you back in. Ask a member to propose it.')}
      </p>
    );
  const title = rule
    ? t(
        {
          one: '{count} officer confirms that it’s you',
          other: '{count} officers confirm that it’s you',
        },
        { count: Number(rule.officers) },
      )
    : t('Officers confirm that it’s you');
  return (
    <Facts>
      <Fact icon="people" title={title}>
        <WhoConfirms /> {t('You read some letters to them, in person or on the phone.')}
      </Fact>
      <Fact icon="clock" title={t('Then all members are told, and you wait')}>
        {t('The wait is {duration}, so that nobody can take over an account unnoticed.', {
          duration: exactLength(Number(rule?.wait_ms ?? WAIT_MS)),
        })}
      </Fact>
    </Facts>
  );
}

function ByMail() {
  const [address, setAddress] = useState('');
  const [isSent, setSent] = useState(false);
  if (isSent)
    return (
      <p class="note good" role="status">
        {t('If we have this address, a link is on its way. We send one a day at most.')}
      </p>
    );
  return (
    <Step
      label={t('Email me a link')}
      run={() => mailLostLink(address.trim()).then(() => setSent(true))}
    >
      <IdInput
        label={t('Your email address')}
        value={address}
        change={setAddress}
        autocomplete="email"
        required
      />
    </Step>
  );
}

function ByName() {
  const [member, setMember] = useState('');
  const ask = async () => {
    if (!member) throw new Error(t('Choose your name first.'));
    await askOfficers(member, null);
  };
  return (
    <Step label={t('Ask to get back in')} run={ask}>
      <MemberPicker label={t('Your name')} value={member} change={setMember} />
    </Step>
  );
}

function Begin({ member, ticket }: { member: string; ticket: string | null }) {
  const hasMailer = useMailer();
  const isPublic = useHello()?.reads === 'public';
  return (
    <>
      <Heading title={t('Get back in')}>
        {t('With a passkey, a recovery code or another device, it takes a moment.')}{' '}
        <a href="/sign-in">{t('Sign in')}</a>
      </Heading>
      <p>
        {t('Did you mail your code to yourself?')} <SearchYourMail />
      </p>
      <h2>{t('If you have none of them')}</h2>
      <HowItGoes />
      {!wrongId(member) ? (
        <Step
          look="main big"
          label={t('Ask to get back in')}
          run={() => askOfficers(member, ticket)}
        >
          {isPublic && <p>{tx('This link is for {name}.', { name: <Name id={member} /> })}</p>}
          <p class="small">{t('Do this in the browser that you will use from now on.')}</p>
        </Step>
      ) : hasMailer ? (
        <>
          <ByMail />
          <p class="small">{t('No email? An officer can give you the link.')}</p>
        </>
      ) : isPublic ? (
        <ByName />
      ) : (
        <p class="note">{t('Ask an officer for your link. It is on your page in People.')}</p>
      )}
    </>
  );
}

export function Lost({ search }: { search: URLSearchParams }) {
  const who = useIdentity();
  const [first, setFirst] = useState(who);
  useEffect(() => {
    if (first === undefined) setFirst(who);
    else if (who && who !== first) returnToOrigin();
  }, [who]);
  return (
    <Door>
      <Capable title={t('Get back in')}>
        <UnlessWaiting
          concerns={({ way, member }) =>
            way === 'recovery' && member === (search.get('member') ?? member)
          }
        >
          <Begin member={search.get('member') ?? ''} ticket={search.get('ticket')} />
        </UnlessWaiting>
      </Capable>
    </Door>
  );
}

async function stopWith(key: KeyPair) {
  const found = await whose(key);
  if (!found) throw new Error(t('The group doesn’t know this one. Try another way.'));
  await submitBy(key, found.member, 'member.stop', {}).catch((problem: unknown) => {
    if (problem instanceof Problem && ['bad_value', 'key_revoked'].includes(problem.code))
      throw new Error(t('There is nothing that this can stop. If it is new, try an older one.'));
    throw problem;
  });
}

export function StopRecovery() {
  const who = useIdentity();
  const [isStopped, setStopped] = useState(false);
  const stop = (key: KeyPair) => stopWith(key).then(() => setStopped(true));
  return (
    <Door>
      <Heading title={t('Keep your account')}>
        {t('If you didn’t ask the officers to let you back in, stop it here.')}
      </Heading>
      {isStopped ? (
        <>
          <p class="note good" role="status">
            {t('Stopped. The other device cannot vote as you. Please tell the officers.')}
          </p>
          <a class="button" href="/account">
            {t('See your account')}
          </a>
        </>
      ) : (
        <>
          {who && <Step look="main big" label={t('Stop it')} run={() => stop(who)} />}
          <Switches />
          <WithPasskey
            look={who ? '' : 'main big'}
            label={t('Stop it with a passkey')}
            use={stop}
          />
          <details>
            <summary>{t('I have a recovery code')}</summary>
            <WithCode label={t('Stop it with the code')} use={stop} />
          </details>
        </>
      )}
    </Door>
  );
}
