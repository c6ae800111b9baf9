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
import { may, useReader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { save } from '../lib/save.ts';
import { addCode, addPasskey } from '../lib/spare.ts';
import { isBorrowed } from '../lib/storage.ts';
import { Icon } from './icon.tsx';
import { IdInput } from './input.tsx';
import { Step } from './step.tsx';

/**
 * Shows a new recovery code, this one time. Printing the page prints only the code. Without `done`,
 * the code is that of a newcomer on somebody else's device.
 */
export function NewCode({ code, name, done }: { code: string; name: string; done?: () => void }) {
  const assembly = useAnswer('', {}).value?.name ?? '';
  const title = t('Recovery code of {name} for {assembly}', { name, assembly });
  const use = t('To get back in, enter it at {address}', { address: urlOf('/sign-in') });
  const restores =
    may(useReader(), 'nodes') && done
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
      <div class="row wrap">
        <button onClick={() => print()}>{t('Print')}</button>
        {done && !isBorrowed() && (
          <button onClick={() => save('recovery-code.txt', file())}>{t('Save')}</button>
        )}
        {done && (
          <button class="main" onClick={done}>
            {t('I have kept it')}
          </button>
        )}
      </div>
    </div>
  );
}

/** Offers a passkey or a code. It stays, to say so, after `isNeeded` has become false. */
export function Offer({ member, isNeeded }: { member: Api.Member; isNeeded: boolean }) {
  const [made, setMade] = useState<{ code?: string } | null>(null);
  const [isBusy, setBusy] = useState(false);
  if (!isNeeded && !made && !isBusy) return null;
  const make = (add: () => Promise<string | void>) => async () => {
    setBusy(true);
    setMade({ code: (await add()) ?? undefined });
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
            {hasPasskeys() && t('A passkey lets you return with your face, fingerprint or PIN.')}
          </p>
        </div>
      </div>
      {made?.code ? (
        <NewCode code={made.code} name={member.name || member.id} done={() => setMade({})} />
      ) : (
        <div class="offers">
          {hasPasskeys() && (
            <Step label={t('Save a passkey')} run={make(() => addPasskey(member))} />
          )}
          <Step
            look={hasPasskeys() ? '' : 'main'}
            label={hasPasskeys() ? t('Get a recovery code instead') : t('Get a recovery code')}
            run={make(() => addCode(member))}
          />
        </div>
      )}
    </section>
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
