// Parts for a browser that several members use, or that has a key which waits.
import { useEffect, useRef } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { PAUSE_FOR_OFFICERS_MS, useWhose } from '../lib/asking.ts';
import { resumeFirst } from '../lib/cast.ts';
import { whose } from '../lib/enrol.ts';
import { handTo, useGuests } from '../lib/guests.ts';
import { signWith, useIdentity, useStoredKeys, type Identity, type Waiting } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { isBorrowed } from '../lib/storage.ts';
import { lazy } from './lazy.tsx';
import { NextVoter } from './next_voter.tsx';
import { Failure, Heading, Status } from './parts.tsx';
import { Name } from './person.tsx';

const LockedGuests = lazy(async () => (await import('./guest_pin.tsx')).LockedGuests);

const OCCASIONS = ['online', 'visibilitychange'];
const RESEND_MS = 30_000; // no event says that the servers are back

/** Asks for the name with the member's own key, because this tab may have none to read with. */
function Switch({ to, look }: { to: Identity; look?: string }) {
  const { member } = to;
  const { value, problem } = useLoaded(`holder ${member}`, () => whose(to));
  const [refusal, setRefusal] = useProblem();
  // A signed ballot expires, so it cannot wait for its member to return.
  useEffect(() => {
    const resend = () => resumeFirst(member).catch(console.warn);
    resend();
    OCCASIONS.forEach((type) => addEventListener(type, resend));
    const timer = setInterval(resend, RESEND_MS);
    return () => {
      clearInterval(timer);
      OCCASIONS.forEach((type) => removeEventListener(type, resend));
    };
  }, [member]);
  if (value === undefined && !problem) return null;
  return (
    <>
      <button class={look} onClick={() => handTo(member).catch(setRefusal)}>
        <span>{tx('I’m {name}', { name: value?.name || member })}</span>
      </button>
      {refusal && <Failure problem={refusal} />}
    </>
  );
}

/** Shows a button for each other member of this browser, and for each locked guest. */
export function Switches({ look }: { look?: string }) {
  const who = useIdentity();
  const others = useStoredKeys().filter(({ member }) => member !== who?.member);
  const hasGuests = useGuests().guests.size > 0;
  const hadGuests = useRef(false); // the list stays, to say why its last guest has gone
  hadGuests.current ||= hasGuests;
  // With guests there is no reload, so a change of members passes through "Who are you?", which
  // drops the page and the answers of the member before.
  if (isBorrowed() || (hasGuests && who)) return null;
  return (
    <>
      {hadGuests.current && <LockedGuests look={look} />}
      {others.map((key) => (
        <Switch key={key.member} to={key} look={look} />
      ))}
    </>
  );
}

export const WhoIsIt = () => (
  <div class="stack entry">
    <Heading title={t('Who are you?')} />
    <Switches look="main big" />
    <a class="button big" href="/sign-in?another">
      {t('Somebody else')}
    </a>
  </div>
);

export const SharedBar = ({ member, hasGuests }: { member: string; hasGuests: boolean }) => (
  <Status icon="people" action={hasGuests ? <NextVoter member={member} /> : <Switches />}>
    {tx('Signed in as {name}', {
      name: (
        <b>
          <Name id={member} />
        </b>
      ),
    })}
  </Status>
);

/** Signs a waiting key in as soon as it is valid, on whatever page. It takes nobody's tab. */
export function Awaited({ waiting }: { waiting: Waiting }) {
  const state = useWhose(waiting, PAUSE_FOR_OFFICERS_MS).value?.state;
  useEffect(() => {
    if (state === 'valid') signWith(waiting, false);
  }, [state]);
  const page =
    waiting.way === 'recovery'
      ? `/lost?member=${encodeURIComponent(waiting.member)}`
      : '/sign-in?waiting';
  return (
    state === 'waiting' && (
      <Status
        icon="clock"
        action={
          <a class="button" href={page}>
            {t('See how far it is')}
          </a>
        }
      >
        {t('A request to get in was made in this browser.')}
      </Status>
    )
  );
}
