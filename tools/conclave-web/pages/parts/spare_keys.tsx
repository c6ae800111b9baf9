// Makes spare keys, and asks for one that the member has.
import type * as Api from 'conclave-client/answers.ts';
import { keyOfSecret } from 'conclave-client/key_seed.ts';
import { secretOfCode } from 'conclave-client/letters.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { keyOfCode } from '../lib/enrol.ts';
import { t, tx } from '../lib/language.tsx';
import { canAskForPasskey, hasPasskeys, passkeySecret } from '../lib/passkey.ts';
import { isOfficer, may, useReader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { save } from '../lib/save.ts';
import { hasCode } from '../lib/people.ts';
import { addPasskey, makeCode, type MadeCode } from '../lib/spare.ts';
import { isBorrowed } from '../lib/storage.ts';
import { codeSubject, setWayBackDue, useWayBackDue } from '../lib/way_back.ts';
import { Icon } from './icon.tsx';
import { IdInput } from './input.tsx';
import { Action, Heading } from './parts.tsx';
import { Step } from './step.tsx';

/**
 * Returns the address of a draft in the member's own mail program (RFC 6068). The group's mailer
 * must never get a code. The draft has no recipient, because an inviter may have given the address.
 */
function draftOf(assembly: string, title: string, code: string) {
  const body = [
    title,
    code,
    t('To get back in, open this link. Forward it to nobody: whoever has it can vote as you.'),
    urlOf(`/sign-in#code=${code}`),
  ].join('\r\n\r\n');
  const subject = encodeURIComponent(codeSubject(assembly));
  return `mailto:?subject=${subject}&body=${encodeURIComponent(body)}`;
}

/**
 * Shows a new recovery code, this one time. Printing the page prints only the code. Without `done`,
 * the code is that of a newcomer on somebody else's device.
 */
export function NewCode({
  code,
  replace,
  name,
  done,
}: MadeCode & { name: string; done?: () => void }) {
  const assembly = useAnswer('', {}).value?.name ?? '';
  const title = t('Recovery code of {name} for {assembly}', { name, assembly });
  const use = t('To get back in, enter it at {address}', { address: urlOf('/sign-in') });
  const reader = useReader();
  const isOwnDevice = done !== undefined && !isBorrowed();
  // An officer's mailbox would open the office too, and with `nodes` the backups.
  const mayMail = isOwnDevice && reader.member !== undefined && !isOfficer(reader);
  const kept = async () => {
    await replace?.();
    setWayBackDue(reader.id, false);
    done?.();
  };
  const restores =
    may(reader, 'nodes') && done
      ? [t('It also restores our backups, from the next one on. Keep any older code until then.')]
      : [];
  const file = () =>
    new Blob([[title, code, use, ...restores, ''].join('\n\n')], { type: 'text/plain' });
  return (
    <div class="stack" role="status">
      <div class="stack tight slip">
        <p>
          <b>{tx('Recovery code of {name} for {assembly}', { name, assembly })}</b>
        </p>
        <p class="letters" dir="ltr" translate={false}>
          {code}
        </p>
        <p class="small">{use}</p>
        {restores.length > 0 && <p class="small">{restores}</p>}
      </div>
      <p>{t('You see it only now. Keep it like a house key: whoever has it can vote as you.')}</p>
      {replace && (
        <p class="note warn">
          {t(
            'This code works only after you choose “I have kept it”. Until then, your old one works.',
          )}
        </p>
      )}
      {mayMail && (
        <div class="stack tight">
          <a class="button main" href={draftOf(assembly, title, code)}>
            <Icon name="mail" />
            {t('Mail it to myself')}
          </a>
          <p class="small">
            {t('Send the draft to your own address. Whoever reads that mailbox can vote as you.')}
          </p>
        </div>
      )}
      {isOwnDevice && isOfficer(reader) && (
        <p class="small">
          {t('You hold an office, so print the code, and keep it out of your mail.')}
        </p>
      )}
      <div class="row wrap">
        <button onClick={() => print()}>{t('Print')}</button>
        {isOwnDevice && (
          <button onClick={() => save('recovery-code.txt', file())}>{t('Save')}</button>
        )}
        {done && (
          <Action kind={mayMail && !replace ? '' : 'main'} run={kept}>
            {t('I have kept it')}
          </Action>
        )}
      </div>
    </div>
  );
}

/** Lets a newcomer go on without a way back, after reading what that means. */
function Decline({ member }: { member: string }) {
  const [isAsked, setAsked] = useState(false);
  if (!isAsked)
    return (
      <p>
        <button class="link" onClick={() => setAsked(true)}>
          {t('Go on without a way back')}
        </button>
      </p>
    );
  return (
    <div class="ask bad" role="alert">
      <p>
        {t('If this browser forgets you, getting back in takes days, and you may miss a vote.')}
      </p>
      <div class="row">
        <button class="danger" onClick={() => setWayBackDue(member, false)}>
          {t('I accept that I may be locked out')}
        </button>
      </div>
    </div>
  );
}

/** For a newcomer who left the page while it showed a code. */
const KeptBefore = ({ member }: { member: string }) => (
  <div class="note">
    <p>{t('You got a recovery code before. If you have not kept it, get a new one.')}</p>
    <div>
      <button onClick={() => setWayBackDue(member, false)}>{t('I have kept it')}</button>
    </div>
  </div>
);

/** Offers a passkey or a code. It stays, to say so, after `isNeeded` has become false. */
export function Offer({ member, isNeeded }: { member: Api.MemberGetAnswer; isNeeded: boolean }) {
  const isDue = useWayBackDue(member.id);
  const canMail = !isOfficer(useReader());
  const [made, setMade] = useState<{ code?: MadeCode } | null>(null);
  const [isBusy, setBusy] = useState(false);
  if (!isNeeded && !made && !isBusy) return null;
  const make = (add: () => Promise<MadeCode | void>) => async () => {
    setBusy(true);
    const code = await add().catch((problem: unknown) => {
      setBusy(false);
      throw problem;
    });
    setMade({ code: code ?? undefined });
  };
  if (made && !made.code)
    return (
      <p class="note good" role="status">
        {t('Saved. You can now get back in on any device.')}
      </p>
    );
  return (
    <section class="card up stack" aria-labelledby="spare-offer">
      <div class="row top">
        <span class="glyph good">
          <Icon name="key" />
        </span>
        <div class="grow">
          <h2 id="spare-offer">{t('Get back in next time')}</h2>
          <p class="small">
            {t('This browser may forget you in a week.')}{' '}
            {hasPasskeys() && t('A passkey lets you return with your face, fingerprint or PIN.')}{' '}
            {canMail && t('A recovery code can wait in your own mailbox.')}
          </p>
        </div>
      </div>
      {made?.code ? (
        <NewCode {...made.code} name={member.name || member.id} done={() => setMade({})} />
      ) : (
        <div class="offers">
          {hasPasskeys() && (
            <Step label={t('Save a passkey')} run={make(() => addPasskey(member))} />
          )}
          <Step
            look={hasPasskeys() ? '' : 'main'}
            label={hasPasskeys() ? t('Get a recovery code instead') : t('Get a recovery code')}
            run={make(() => makeCode(member))}
          />
        </div>
      )}
      {isDue &&
        !made &&
        (!isBusy && hasCode(member) ? (
          <KeptBefore member={member.id} />
        ) : (
          <Decline member={member.id} />
        ))}
    </section>
  );
}

/** Stands in place of the pages until a newcomer has kept a way back, or declined it. */
export function LastStep() {
  const { id, member, chair } = useReader(); // `chair` is also known if the member cannot be loaded
  return (
    <div class="stack entry">
      <Heading title={t('One last step')}>{t('You have joined. Now keep a way back in.')}</Heading>
      {member && <Offer member={member} isNeeded />}
      {!member && chair !== undefined && <Decline member={id} />}
    </div>
  );
}

type UseSpare = { label: string; use: (key: KeyPair) => Promise<unknown> };

/**
 * Shows a button that asks for a passkey, and calls `use` with its key. With a self-signed
 * certificate the button is folded away, because only a device that trusts it can have a passkey.
 */
export function WithPasskey({ label, use, look }: UseSpare & { look?: 'main big' | '' }) {
  const run = async () => use(await keyOfSecret('passkey', await passkeySecret()));
  if (hasPasskeys()) return <Step look={look} label={label} run={run} />;
  return (
    canAskForPasskey() && (
      <details>
        <summary>{t('Why is there no passkey?')}</summary>
        <Step look="" label={label} run={run}>
          <p>
            {t(
              'This site’s certificate is self-signed, so passkeys work only on a device that was set up to trust it. Otherwise use a recovery code.',
            )}
          </p>
        </Step>
      </details>
    )
  );
}

/** Shows a field for a recovery code, and calls `use` with its key. */
export function WithCode({ label, use }: UseSpare) {
  const [code, setCode] = useState('');
  const run = async () => {
    const secret = await secretOfCode(code);
    if (!secret) throw new Error(t('This code has a typing error. Check all seven groups.'));
    await use(await keyOfCode(secret));
  };
  return (
    <Step label={label} run={run}>
      <IdInput
        label={t('Recovery code')}
        help={t('Seven groups of four letters and digits')}
        value={code}
        change={setCode}
        autocomplete="off"
        required
      />
    </Step>
  );
}
