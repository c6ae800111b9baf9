// The forms in which a member who borrows this device chooses a PIN, and later enters it.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { choosePin, lock, unlock } from '../lib/borrowing.ts';
import { setStage, useGuests, type Guest } from '../lib/guests.ts';
import { t, tx } from '../lib/language.tsx';
import { isAmong, useReader } from '../lib/reader.ts';
import { isOpen } from '../lib/sitting.ts';
import { titleWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { IdInput } from './input.tsx';
import { Failure, Heading, Waiting } from './parts.tsx';
import { Step } from './step.tsx';

/** More meetings than these do not take place at once. */
const MEETINGS_READ = 5;

/** Asks for a PIN. A field for passwords would make the owner's browser offer to save it. */
function WithPin({
  label,
  help,
  use,
}: {
  label: string;
  help?: string;
  use: (pin: string) => Promise<unknown>;
}) {
  const [pin, setPin] = useState('');
  const field = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => field.current?.querySelector('input')?.focus(), []);
  const run = () => {
    setPin('');
    return use(pin);
  };
  return (
    <Step label={label} run={run}>
      <div class="pin" ref={field}>
        <IdInput
          label={t('Your PIN')}
          help={help}
          value={pin}
          change={setPin}
          inputmode="numeric"
          autocomplete="off"
          required
        />
      </div>
    </Step>
  );
}

const NewPin = ({
  guest,
  label,
  then,
}: {
  guest: Guest;
  label: string;
  then: () => Promise<unknown>;
}) => (
  <WithPin
    label={label}
    help={t(
      'Choose 4 to 8 digits. On this device they replace your code, while this page is open. You then stay here, locked, for up to four idle hours.',
    )}
    use={async (pin) => {
      choosePin(guest, pin);
      await then();
    }}
  />
);

/** Asks for a PIN before the device goes to the next voter. */
export const Locking = ({ guest }: { guest: Guest }) => (
  <div class="stack entry">
    <Heading title={t('Choose a PIN')}>{t('Then nobody else can vote as you here.')}</Heading>
    <NewPin guest={guest} label={t('Lock, and pass the device on')} then={() => lock(guest)} />
    <p>
      <button onClick={() => setStage(null)}>{t('Not now')}</button>
    </p>
  </div>
);

/** Returns the meetings at which members can record their attendance now. */
async function openSittings(): Promise<Api.Sitting[]> {
  if (!(await get('cluster', {})).constitution) return [];
  const { items } = await get('meetings', { coming: true, limit: MEETINGS_READ });
  const sittings = await Promise.all(items.map(({ id }) => get('meetings/{id}/sitting', { id })));
  return sittings.filter(isOpen);
}

/** Lets a guest who arrives during a meeting attend it, and stay for all its votes. */
export function Arriving({ guest }: { guest: Guest }) {
  const reader = useReader();
  const { value, problem, reload } = useLoaded(`open sittings ${reader.id}`, openSittings);
  const sitting = value?.find(({ group }) => isAmong(reader, [group ?? 'members']));
  const hasNone = value !== undefined && reader.chair !== undefined && !sitting;
  useEffect(() => {
    if (hasNone) setStage(null);
  }, [hasNone]);
  if (!sitting && !problem) return <Waiting />;
  const attend = async ({ meeting }: Api.Sitting) => {
    await submitOnce('meeting.attend', { id: meeting });
    setStage(null);
  };
  return (
    <div class="stack entry">
      <Heading title={t('Are you at the meeting?')}>
        {sitting && <bdi>{titleWords(sitting.meeting, sitting.title)}</bdi>}
      </Heading>
      {problem && <Failure problem={problem} retry={reload} />}
      {sitting && <NewPin guest={guest} label={t('I am here')} then={() => attend(sitting)} />}
      <p>
        <button onClick={() => setStage(null)}>{t('I am not at the meeting')}</button>
      </p>
    </div>
  );
}

/** Shows a button for each locked guest, which asks for the PIN. */
export function LockedGuests({ look }: { look?: string }) {
  const { guests } = useGuests();
  const [chosen, setChosen] = useState<Guest | null>(null);
  const [forgotten, setForgotten] = useState('');
  const enter = async (guest: Guest, pin: string) => {
    if (!(await unlock(guest, pin))) setForgotten(guest.name);
  };
  return (
    <>
      {forgotten && (
        <p class="note warn" role="alert">
          {tx(
            'After three wrong PINs, this device has forgotten {name}. Sign in again with the recovery code.',
            { name: forgotten },
          )}
        </p>
      )}
      {[...guests].map(([member, guest]) =>
        guest === chosen ? (
          <div class="card stack" key={member}>
            <h2 dir="auto">{guest.name}</h2>
            <WithPin label={t('Unlock')} use={(pin) => enter(guest, pin)} />
          </div>
        ) : (
          <button key={member} class={look} onClick={() => setChosen(guest)}>
            <span>{tx('I’m {name}', { name: guest.name })}</span>
          </button>
        ),
      )}
    </>
  );
}
