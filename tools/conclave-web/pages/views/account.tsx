// The account of the member who is signed in: spare keys, devices, mail, language and delegation.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toHex } from 'conclave-client/bytes.ts';
import { keyText } from 'conclave-client/signer.ts';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { whose } from '../lib/enrol.ts';
import { useIdentity, type Identity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { hasPasskeys } from '../lib/passkey.ts';
import { aboutMember, hasCode, keysInForce, sparesInForce } from '../lib/people.ts';
import { isOfficer, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { save } from '../lib/save.ts';
import {
  addKeyFile,
  addPasskey,
  addSignInLink,
  makeCode,
  removeKey,
  type MadeCode,
} from '../lib/spare.ts';
import { isBorrowed } from '../lib/storage.ts';
import { Act } from '../parts/act.tsx';
import { LanguageChoice } from '../parts/brand.tsx';
import { OwnDelegations } from '../parts/delegations.tsx';
import { Departure, Leave } from '../parts/departure.tsx';
import { HasLeft, hasLeft } from '../parts/has_left.tsx';
import { Input } from '../parts/input.tsx';
import { keyName, KeyRow, type AnyKey } from '../parts/key_list.tsx';
import { MailSettings } from '../parts/mail_settings.tsx';
import { Action, Badge, Heading, Loaded, Section } from '../parts/parts.tsx';
import { PassLink } from '../parts/pass_link.tsx';
import { Code } from '../parts/qr_code.tsx';
import { LockedOut, SignOut, signOut, wayBackWords } from '../parts/sign_out.tsx';
import { NewCode } from '../parts/spare_keys.tsx';
import { Step } from '../parts/step.tsx';
import { Ways } from './sign_in.tsx';

type Own = { member: Api.MemberGetAnswer; who: Identity; reload: () => Promise<void> };

const Remove = ({
  entry,
  warning,
  onDone,
}: {
  entry: AnyKey;
  warning?: string;
  onDone: () => void;
}) => (
  <Act
    label={t('Remove')}
    confirm={t('Remove “{name}”', { name: keyName(entry) })}
    danger
    command={() => ({ kind: 'member.remove-key', body: { key: fromHex(entry.key) } })}
    onDone={onDone}
  >
    <p>
      <strong>{tx('“{name}” will never work again.', { name: keyName(entry) })}</strong>{' '}
      {t('Votes that you have cast stay valid.')}
    </p>
    {warning && <p>{warning}</p>}
  </Act>
);

function StayingIn({ member, reload }: Own) {
  const [code, setCode] = useState<MadeCode | null>(null);
  const spares = sparesInForce(member);
  const hasOffice = isOfficer(useReader());
  const showCode = () => makeCode(member).then(setCode).then(reload);
  const hideCode = () => {
    setCode(null);
    reload();
  };
  return (
    <Section title={t('Getting back in')}>
      <p class={spares.length === 0 ? 'note warn' : 'small'}>
        {spares.length > 0
          ? t('With any of these, you can sign in on a new device.')
          : hasPasskeys()
            ? t('This browser may forget you in a week. Save a passkey or a recovery code now.')
            : t('This browser may forget you in a week.')}
      </p>
      <ul class="list">
        {spares.map((entry) => (
          <KeyRow key={entry.key} entry={entry}>
            <Remove entry={entry} onDone={reload} />
          </KeyRow>
        ))}
      </ul>
      {hasCode(member) && hasOffice && !code && (
        <p class="small">{t('You hold an office. If your code is in your mailbox, replace it.')}</p>
      )}
      {code ? (
        <>
          <NewCode {...code} name={member.name || member.id} done={hideCode} />
          {code.replace && (
            <div>
              <button onClick={hideCode}>{t('Keep my old code')}</button>
            </div>
          )}
        </>
      ) : (
        <div class="row top">
          {hasPasskeys() && (
            <Action
              kind={spares.length === 0 ? 'main' : ''}
              run={() => addPasskey(member).then(reload)}
            >
              {t('Save a passkey')}
            </Action>
          )}
          <Action run={showCode}>
            {hasCode(member) ? t('Replace my recovery code') : t('Get a recovery code')}
          </Action>
        </div>
      )}
    </Section>
  );
}

function Devices({ member, who, reload }: Own) {
  const [link, setLink] = useState<{ url: string; key: string } | null>(null);
  const keys = keysInForce(member);
  const openLinks = (member.spares ?? []).filter(
    ({ purpose, expires }) => purpose === 'link' && Number(expires) > Date.now(),
  );
  const endLink = async (key: string) => {
    await removeKey(member, key);
    await reload();
    setLink(null);
  };
  return (
    <Section title={t('Devices')}>
      <p class="small">{t('Each of these can vote as you. Remove a lost one at once.')}</p>
      <ul class="list">
        {keys.map((entry) => {
          const isHere = entry.key === toHex(who.publicKey);
          return (
            <KeyRow
              key={entry.key}
              entry={entry}
              note={isHere && <Badge tone="good">{t('This browser')}</Badge>}
            >
              {keys.length > 1 && !(isHere && isBorrowed()) && (
                <Remove
                  entry={entry}
                  warning={isHere ? wayBackWords(member) : undefined}
                  onDone={isHere ? () => signOut(who) : reload}
                />
              )}
            </KeyRow>
          );
        })}
        {!link &&
          openLinks.map((entry) => (
            <KeyRow key={entry.key} entry={entry}>
              <Remove entry={entry} onDone={reload} />
            </KeyRow>
          ))}
      </ul>
      {link ? (
        <div class="card flat stack" role="status">
          <p>{t('Scan this with your new device, or open the link there. It works once.')}</p>
          <Code text={link.url} label={t('QR code of the link below')} />
          <PassLink label={t('Link for the new device')} link={link.url} message="" />
          <p class="small">{t('Give it to nobody else: whoever opens it can vote as you.')}</p>
          <p>
            {t('Choose “Done” only when the new device is signed in, because that ends the link.')}
          </p>
          <Action run={() => endLink(link.key)}>{t('Done')}</Action>
        </div>
      ) : (
        <Action run={() => addSignInLink(member).then(setLink)}>{t('Add a device')}</Action>
      )}
    </Section>
  );
}

function CommandLine({ member, reload }: Own) {
  const [request, setRequest] = useState('');
  const [fragment] = /#[\w-]+$/.exec(request.trim()) ?? [];
  const saveFile = async () => {
    save(`${member.id}.key`, new Blob([await addKeyFile(member)]));
    await reload();
  };
  return (
    <details>
      <summary>{t('For the command line')}</summary>
      <div class="stack">
        <p>{tx('Your id is {id}.', { id: <code>{member.id}</code> })}</p>
        <p class="small">
          {t('A key file counts as a device of its own. Keep it like a password.')}{' '}
          {tx('Run {command} before you use it.', {
            command: <code>chmod 600 {member.id}.key</code>,
          })}
        </p>
        <Action run={saveFile}>{t('Save a new key file')}</Action>
        <Step
          look=""
          label={t('Go on')}
          run={async () =>
            navigate(`/keys/add${fragment ?? `?request=${encodeURIComponent(request)}`}`)
          }
        >
          <Input
            label={t('Link or request of another device')}
            value={request}
            change={setRequest}
            required
            spellcheck={false}
          />
        </Step>
        {keysInForce(member).map((entry) => (
          <p class="small">
            <bdi>{keyName(entry)}</bdi> <span class="id">{keyText(fromHex(entry.key))}</span>
          </p>
        ))}
      </div>
    </details>
  );
}

function Settings(own: Own) {
  const { member, who } = own;
  return (
    <div class="columns">
      <div class="stack wide">
        <StayingIn {...own} />
        <Devices {...own} />
        {!hasLeft(member) && <MailSettings />}
        <OwnDelegations member={member} />
      </div>
      <div class="stack">
        {!isBorrowed() && (
          <Section title={t('Language')}>
            <LanguageChoice hasNote />
          </Section>
        )}
        <a class="link" href={`/${pathOf('members', member.id)}`}>
          {t('Your votes and proposals')}
        </a>
        <a class="link" href="/settings">
          {t('Correct your name')}
        </a>
        {!isBorrowed() && (
          <>
            <a class="link" href="/sign-in?another">
              {t('Share or lend this device')}
            </a>
            <CommandLine {...own} />
            <SignOut who={who} member={member} />
          </>
        )}
      </div>
    </div>
  );
}

function SignedIn({ who }: { who: Identity }) {
  const concerns = aboutMember(who.member);
  const answer = useAnswer('members/{id}', { id: who.member }, concerns);
  const { value: found, reload } = useLoaded(
    `whose ${keyText(who.publicKey)}`,
    () => whose(who),
    concerns,
  );
  if (found === null || (found && found.state !== 'valid'))
    return <LockedOut who={who} status={found?.status} />;
  const name = answer.value?.name || found?.name || who.member;
  const status = answer.value?.status ?? found?.status;
  return (
    <>
      <Heading title={t('Your account')}>{tx('Signed in as {name}', { name })}</Heading>
      {status === 'suspended' && (
        <p class="note warn">
          {t('You are suspended. You can vote only in polls that were open before.')}
        </p>
      )}
      {answer.value && hasLeft(answer.value) && <HasLeft member={answer.value} />}
      {status === 'active' && <Departure id={who.member} />}
      <Loaded from={answer}>
        {(member) => <Settings member={member} who={who} reload={answer.reload} />}
      </Loaded>
      {!answer.value && answer.problem && <SignOut who={who} />}
      {status && status !== 'retired' && <Leave isActive={status === 'active'} onDone={reload} />}
    </>
  );
}

export function Account() {
  const who = useIdentity();
  if (who === undefined) return null;
  return who ? <SignedIn who={who} key={keyText(who.publicKey)} /> : <Ways />;
}
