// What officers see of the members' addresses, and can do for those who have not joined.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import {
  correctAddress,
  memberAddresses,
  useMailer,
  whyBadAddress,
  type NotMailed,
} from '../lib/mail.ts';
import { may, useReader } from '../lib/reader.ts';
import { hasExpired } from './expired_links.tsx';
import { Input } from './input.tsx';
import { Address } from './mail_settings.tsx';
import { Section, Shortened } from './parts.tsx';
import { Name } from './person.tsx';
import { Step } from './step.tsx';

/** Loads the addresses that `wanted` selects. Loads nothing unless the reader may see addresses. */
function useAddresses(wanted: Parameters<typeof memberAddresses>[1], ids?: string[]) {
  const reader = useReader();
  const maySee = useMailer() && (may(reader, 'membership') || may(reader, 'register'));
  return useLoaded(maySee ? `mail addresses ${reader.id} ${wanted} ${ids?.join()}` : null, () =>
    memberAddresses(ids, wanted),
  );
}

const reasonOf = (problem: NotMailed, address: string) =>
  ({
    no_address: whyBadAddress(address),
    bad_address: whyBadAddress(address),
    bad_link: t(
      'This invitation can no longer be sent. Load this page again to see what you can do.',
    ),
    unsubscribed: t('The owner of this address has asked us to send no emails.'),
    too_many: t('We have sent too many invitations today. Try again tomorrow.'),
  })[problem];

function SendAgain({ id, address, done }: { id: string; address: string; done: () => unknown }) {
  const [typed, setTyped] = useState(address);
  const [isSent, setIsSent] = useState(false);
  const send = async () => {
    setIsSent(false);
    const { problem } = await correctAddress(id, typed.trim());
    if (problem) throw new Error(reasonOf(problem, typed.trim()));
    setIsSent(true);
    await done();
  };
  return (
    <Step label={t('Send the invitation again')} look="" run={send}>
      <Input
        label={t('Email address')}
        value={typed}
        change={setTyped}
        autocapitalize="none"
        inputmode="email"
        spellcheck={false}
        required
      />
      <p class="small" role="status">
        {isSent && t('The invitation is on its way.')}
      </p>
    </Step>
  );
}

/** Shows a member's address to officers. The inviter can correct it while the link is valid. */
export function MemberAddress({ member }: { member: Api.MemberGetAnswer }) {
  const reader = useReader();
  const { value, reload } = useAddresses('all', [member.id]);
  const found = value?.at(0);
  if (!found) return null;
  return (
    <Section title={t('Email')}>
      {found.refused && (
        <p class="note warn">
          {tx('Our last email was refused: {reason}', {
            reason: <Address>{found.refused}</Address>,
          })}
        </p>
      )}
      {!member.joined && member.invitation?.by === reader.id && !hasExpired(member) ? (
        <SendAgain id={member.id} address={found.address} done={reload} />
      ) : (
        <p>
          <Address>{found.address}</Address>
        </p>
      )}
      {!member.joined && hasExpired(member) && (
        <p class="small">
          {t(
            'Their invitation has expired, so they get no emails, not even about votes. Please tell them yourself.',
          )}
        </p>
      )}
    </Section>
  );
}

/** Tells officers whom emails do not reach. */
export function RefusedAddresses() {
  const refused = useAddresses('refused').value ?? [];
  return (
    refused.length > 0 && (
      <Section title={t('Emails that did not arrive')}>
        <Shortened items={refused} step={10} more={t('Show more')}>
          {(shown) => (
            <ul class="list">
              {shown.map(({ id, address }) => (
                <li key={id}>
                  <Name id={id} link />
                  <Address>{address}</Address>
                </li>
              ))}
            </ul>
          )}
        </Shortened>
      </Section>
    )
  );
}
