// The page behind every link that lets somebody in: an invitation, a sign-in link or an open link.
// It sends no command before a tap, because mail systems open links and run their scripts.
import { keyOfLink, type Whose } from 'conclave-client/enrol.ts';
import { keyText, type KeyPair } from 'conclave-client/signer.ts';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { askToJoin, joinWith, submitBy, whose } from '../lib/enrol.ts';
import { useIdentity } from '../lib/keys.ts';
import { loadAllSentences, locale, t, tx } from '../lib/language.tsx';
import { hasWebAuthn } from '../lib/passkey.ts';
import { callingName, canJoin, NAME_MAX } from '../lib/people.ts';
import { navigate, useFragment } from '../lib/router.ts';
import { leavePasskeys } from '../lib/site.ts';
import { dateTime, deadlineOf, longDate } from '../lib/time.tsx';
import { useHello } from '../parts/brand.tsx';
import { Capable } from '../parts/capable.tsx';
import { Door } from '../parts/door.tsx';
import { Icon } from '../parts/icon.tsx';
import { Input } from '../parts/input.tsx';
import { lazy } from '../parts/lazy.tsx';
import { Loaded } from '../parts/parts.tsx';
import { Face } from '../parts/person.tsx';
import { WhatIsKept } from '../parts/what_is_kept.tsx';
import { Seats } from '../parts/seats.tsx';
import { Step } from '../parts/step.tsx';
import { UnlessWaiting } from '../parts/waiting_key.tsx';
import { WhoConfirms } from '../parts/way_back.tsx';

const JoinBorrowed = lazy(async () => {
  await loadAllSentences();
  return (await import('../parts/borrowed.tsx')).JoinBorrowed;
});

/** `other` is the member who is signed in here, if that is somebody else. */
type Props = { link: KeyPair; found: Whose; other: Whose | null; reload: () => Promise<void> };

function Hall({ found, children }: { found?: Whose | null; children: ComponentChildren }) {
  const count = Number(found?.members ?? 0);
  const mine = Number(found?.purpose === 'link' && found.status === 'active');
  const before = Math.floor((count - mine) / 2);
  const figure = count > 1 && (
    <Seats
      groups={[
        ['taken', before],
        ['mine', mine],
        ['taken', count - mine - before],
      ]}
      figure={count.toLocaleString(locale)}
      caption={t({ one: 'member##under a number', other: 'members##under a number' }, { count })}
      label={t({ one: '{count} member', other: '{count} members' }, { count })}
    />
  );
  return (
    <Door figure={figure} caption={mine > 0 && t('One of these seats is yours.')}>
      {children}
    </Door>
  );
}

/** Says what joining in this browser means. */
const Cautions = ({ other }: { other: Whose | null }) => (
  <>
    {!hasWebAuthn() && (
      <p class="note warn">
        <strong>{t('Best open this link in your usual browser.')}</strong>{' '}
        {t('This one seems to be part of an app, and may forget you.')}
      </p>
    )}
    {other && (
      <p class="note">
        <strong>{tx('{name} is signed in here.', { name: other.name || other.member })}</strong>{' '}
        {t('You can share this browser: both stay signed in, and either could vote as the other.')}
      </p>
    )}
  </>
);

const NextVote = ({ poll }: { poll: NonNullable<Whose['poll']> }) => (
  <div class="card flat stack tight">
    <span class="eyebrow">
      <Icon name="vote" />
      {t('Your first vote is open')}
    </span>
    <p class="question" dir="auto">
      {poll.title}
    </p>
    <small>{tx('Closes {time}', { time: deadlineOf(Number(poll.closes_at)) })}</small>
  </div>
);

/** Runs a step that uses the link. After a refusal, the page shows the link's new state. */
const trying = (reload: () => Promise<void>, work: () => Promise<unknown>) => () =>
  work().catch(async (problem: unknown) => {
    await reload();
    throw problem;
  });

const Terms = ({ found: { joins_late, until } }: { found: Whose }) =>
  joins_late ? (
    <p class="note">
      {t(
        'This invitation has expired, but you can still join. An officer then confirms that it’s you.',
      )}{' '}
      <WhoConfirms />
    </p>
  ) : (
    <p class="small">
      {t('No password needed.')}{' '}
      {tx('This link is only for you and works once, until {date}.', {
        date: longDate(Number(until)),
      })}
    </p>
  );

function Invitation({ link, found, other, reload, borrow }: Props & { borrow: () => void }) {
  const [name, setName] = useState(found.name);
  const { inviter, assembly } = found;
  const values = { name: callingName(found.name), assembly, inviter: inviter?.name || inviter?.id };
  const corrected = name.trim() === found.name ? undefined : name.trim() || undefined;
  return (
    <>
      {inviter && (
        <div class="row">
          <Face id={inviter.id} name={inviter.name} />
          <p>{tx('{inviter} invited you', { inviter: <b dir="auto">{values.inviter}</b> })}</p>
        </div>
      )}
      <h1 tabindex={-1}>
        {found.status === 'applicant'
          ? tx('{name}, you can apply to join {assembly}.', values)
          : tx('{name}, you have a say in {assembly}.', values)}
      </h1>
      {found.poll && <NextVote poll={found.poll} />}
      <Cautions other={other} />
      <div class="stack tight">
        <Step
          look="main big"
          label={tx('Join as {name}', { name: corrected ?? found.name })}
          run={trying(reload, () => joinWith(link, found, corrected))}
        />
        <WhatIsKept />
        <Terms found={found} />
        <button onClick={borrow}>{t('I’m borrowing this device')}</button>
        <details>
          <summary>
            <span>{tx('I’m not {name}', values)}</span>
          </summary>
          <div class="stack">
            <p>
              {tx('Then please don’t join: you would take the vote of {name}.', values)}{' '}
              {tx('Ask {inviter} for an invitation of your own.', values)}
            </p>
            <Input
              label={t('If only the spelling is wrong, correct it')}
              value={name}
              change={setName}
              maxlength={NAME_MAX}
              autocomplete="name"
            />
          </div>
        </details>
      </div>
    </>
  );
}

const SignInLink = ({ link, found, other, reload }: Props) => (
  <>
    <h1 tabindex={-1}>{tx('Welcome to {assembly}.', { assembly: found.assembly })}</h1>
    <Cautions other={other} />
    <Step
      look="main big"
      label={tx('Sign in as {name}', { name: found.name || found.member })}
      run={trying(reload, () => joinWith(link, found))}
    />
    <p class="small">
      {tx('This link works once, until {time}.', { time: dateTime(Number(found.until)) })}
    </p>
  </>
);

function OpenLink({ link, found, other, reload }: Props) {
  const [name, setName] = useState('');
  if (found.state !== 'valid')
    return (
      <>
        <h1 tabindex={-1}>{t('This link takes no more requests.')}</h1>
        <p class="lead">
          {tx('Ask somebody from {assembly} for an invitation.', { assembly: found.assembly })}
        </p>
      </>
    );
  return (
    <>
      <h1 tabindex={-1}>{tx('Ask to join {assembly}.', { assembly: found.assembly })}</h1>
      <Cautions other={other} />
      <Step
        look="main big"
        label={t('Ask to join')}
        run={trying(reload, () => askToJoin(link, found, name.trim()))}
      >
        <Input
          label={t('Your name')}
          help={t('An officer will answer you.')}
          value={name}
          change={setName}
          maxlength={NAME_MAX}
          autocomplete="name"
          required
        />
      </Step>
      <WhatIsKept />
      <p class="small">
        <a href="/sign-in">{t('I’m a member already')}</a>
      </p>
    </>
  );
}

function Dispute({ link, found, reload }: Props) {
  if (found.disputed)
    return (
      <p class="note" role="status">
        <strong>{t('All members have been told that it wasn’t you.')}</strong>{' '}
        {t('Talk to an officer, who can shut the other person out and invite you anew.')}
      </p>
    );
  const report = () => submitBy(link, found.member, 'member.dispute', {}).then(reload);
  return (
    <details>
      <summary>{t('That wasn’t me')}</summary>
      <Step look="danger" label={t('Tell all members')} run={report}>
        <p>{t('Then somebody else may be voting in your name. All members will get a notice.')}</p>
      </Step>
    </details>
  );
}

/** Says what became of a link that no longer works, and what to do next. */
function Spent(props: Props) {
  const { state, since, until, inviter, name, status } = props.found;
  const rule = useHello()?.way_back;
  const values = { name, inviter: inviter?.name || inviter?.id, time: dateTime(Number(since)) };
  const isGone = (state === 'expired' || state === 'valid') && !canJoin(status);
  if (!inviter || state === 'ended' || isGone)
    return (
      <>
        <h1 tabindex={-1}>{t('This link no longer works.')}</h1>
        <a class="button main big" href="/sign-in">
          {t('Sign in another way')}
        </a>
      </>
    );
  if (state === 'expired')
    return (
      <>
        <h1 tabindex={-1}>{t('This invitation has expired.')}</h1>
        <p class="lead">
          {tx('It worked until {date}.', { date: longDate(Number(until)) })}{' '}
          {status === 'applicant' || rule?.renews !== false ? (
            t('Your place is kept: ask an officer for a new link.')
          ) : (
            <a href={`/lost?member=${encodeURIComponent(props.found.member)}`}>
              {t('Ask to get back in')}
            </a>
          )}
        </p>
      </>
    );
  return (
    <>
      <h1 tabindex={-1}>
        {state === 'replaced' ? t('This link was replaced.') : t('This link has been used.')}
      </h1>
      <p class="lead">
        {state === 'replaced'
          ? tx('A newer link was made for {name} on {time}. Look for that one.', values)
          : tx('Somebody joined as {name} on {time}.', values)}
      </p>
      <a class="button main big" href="/sign-in?another">
        {state === 'replaced' ? t('I joined with the newer link') : t('That was me')}
      </a>
      <Dispute {...props} />
    </>
  );
}

const Unknown = ({ isCut }: { isCut: boolean }) => (
  <>
    <h1 tabindex={-1}>
      {isCut ? t('A part of this link is missing.') : t('We don’t know this link.')}
    </h1>
    <p class="lead">{t('Open it again from your invitation, or ask for a new one.')}</p>
    <p>
      <a href="/sign-in">{t('I’m a member already')}</a>
    </p>
  </>
);

function Known({ link, found, reload }: Omit<Props, 'other'>) {
  const who = useIdentity();
  const present = useLoaded(who ? `whose ${keyText(who.publicKey)}` : null, async () =>
    who ? whose(who) : null,
  );
  const [first] = useState(who);
  const [borrows, setBorrows] = useState(false);
  const isOpen = found.purpose === 'open';
  const here = present.value?.state === 'valid' ? present.value : null;
  const isIn = isOpen ? who !== first : here?.member === found.member;
  useEffect(() => {
    // A used link learns no poll, but the key that it has let in does.
    const poll = here?.poll;
    if (isIn) navigate(poll ? `/${pathOf('polls', poll.id)}` : '/', { replace: true });
  }, [isIn]);
  if (isIn) return null;
  if (borrows) return <JoinBorrowed link={link} found={found} />;
  const props = { link, found, reload, other: here, borrow: () => setBorrows(true) };
  const View = isOpen
    ? OpenLink
    : (found.state !== 'valid' && !found.joins_late) || (found.inviter && !canJoin(found.status))
      ? Spent
      : found.inviter
        ? Invitation
        : SignInLink;
  return (
    <UnlessWaiting
      concerns={({ way, member }) =>
        isOpen ? way === 'ask' : way === 'enrol' && member === found.member
      }
    >
      {who ? <Loaded from={present}>{() => <View {...props} />}</Loaded> : <View {...props} />}
    </UnlessWaiting>
  );
}

async function look(fragment: string) {
  const link = await keyOfLink(fragment);
  return { link, found: link && (await whose(link)) };
}

export function Join({ search }: { search: URLSearchParams }) {
  const hash = useFragment();
  const passkeys = search.get('passkeys'); // see moved.tsx
  useEffect(() => {
    if (passkeys) leavePasskeys(passkeys);
  }, [passkeys]);
  const answer = useLoaded(`link ${hash}`, () => look(hash));
  const isRead = useIdentity() !== undefined;
  return (
    <Hall found={answer.value?.found}>
      <Capable title={t('Your invitation')}>
        <Loaded from={answer}>
          {({ link, found }) =>
            link && found ? (
              isRead && <Known key={hash} link={link} found={found} reload={answer.reload} />
            ) : (
              <Unknown isCut={!link} />
            )
          }
        </Loaded>
      </Capable>
    </Hall>
  );
}
