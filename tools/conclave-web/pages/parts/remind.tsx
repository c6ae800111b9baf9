// Says who is told of a poll, and reminds those who have not voted.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { reachOf, remind, useMailer, type Reach } from '../lib/mail.ts';
import { maySome, useReader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { deadlineOf } from '../lib/time.tsx';
import { Icon } from './icon.tsx';
import { Action } from './parts.tsx';

/** Returns sentences about those who get no email. */
const notReached = ({ no_address: missing, expired = 0, turned_off: off, reminded }: Reach) =>
  [
    missing > expired &&
      t(
        { one: '{count} has no address.', other: '{count} have no address.' },
        { count: missing - expired },
      ),
    expired > 0 &&
      t(
        {
          one: '{count} gets no email, because their invitation has expired. Their page under People says how they can join.',
          other:
            '{count} get no email, because their invitations have expired. Their pages under People say how they can join.',
        },
        { count: expired },
      ),
    off > 0 &&
      t(
        { one: '{count} wants no such emails.', other: '{count} want no such emails.' },
        { count: off },
      ),
    reminded > 0 &&
      t(
        {
          one: '{count} was reminded within the last day.',
          other: '{count} were reminded within the last day.',
        },
        { count: reminded },
      ),
  ]
    .filter(Boolean)
    .join(' ');

/** Says who will hear of a new poll. The mailer can count only a roll of all members. */
export function WhoIsTold({ isForAll }: { isForAll: boolean }) {
  const hasMailer = useMailer();
  const reach = useLoaded(hasMailer && isForAll ? 'mail reach' : null, () => reachOf()).value;
  if (hasMailer === undefined) return null;
  return (
    <p class="note">
      {!hasMailer
        ? t('Nobody is notified. Share the link once the vote is open.')
        : reach
          ? t(
              { one: 'We’ll email {count} person.', other: 'We’ll email {count} people.' },
              { count: reach.emailed },
            )
          : t('We will email the voters who have an address.')}{' '}
      {reach && notReached(reach)}
    </p>
  );
}

function Message({ poll }: { poll: Api.Poll }) {
  const [said, say] = useState('');
  const text = t('Please vote on “{title}” before {time}: {link}', {
    title: poll.title,
    time: deadlineOf(Number(poll.closes_at)),
    link: urlOf(`/${pathOf('polls', poll.id)}`),
  });
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => say(t('Copied')),
      () => say(t('Your browser does not allow this. Select the text, and copy it.')),
    );
  return (
    <details>
      <summary>{t('A reminder to send yourself')}</summary>
      <div class="stack tight">
        <p class="note">{text}</p>
        {isSecureContext && <Action run={copy}>{t('Copy')}</Action>}
        <p class="small" role="status">
          {said}
        </p>
      </div>
    </details>
  );
}

function ByMail({ poll, member }: { poll: Api.Poll; member: string }) {
  // Not reloaded after each ballot, because the mailer reads the whole roll for it.
  const { value: reach, problem } = useLoaded(`mail reach ${member} ${poll.id}`, () =>
    reachOf(poll.id),
  );
  const [sent, setSent] = useState<Reach | null>(null);
  const shown = sent ?? reach;
  if (!shown?.may_remind) return problem && <Message poll={poll} />;
  const count = shown.emailed;
  return (
    <div class="stack tight">
      {!sent && count > 0 && (
        <Action run={() => remind(poll.id).then(setSent)}>
          <Icon name="bell" />
          {t({ one: 'Remind {count} person', other: 'Remind {count} people' }, { count })}
        </Action>
      )}
      <p class="small" role="status">
        {sent &&
          t(
            { one: 'We’re reminding {count} person.', other: 'We’re reminding {count} people.' },
            { count },
          )}{' '}
        {notReached(shown)}
      </p>
      {shown.no_address + shown.turned_off > 0 && <Message poll={poll} />}
    </div>
  );
}

/** Shows "Remind" to officers, and to the author of the poll or of its proposal. */
export function Remind({ poll }: { poll: Api.Poll }) {
  const reader = useReader();
  const hasMailer = useMailer();
  const isInCharge =
    poll.author === reader.id ||
    ['membership', 'register', 'moderate'].some((power) => maySome(reader, power));
  if (!reader.active || poll.imported || hasMailer === undefined) return null;
  if (hasMailer)
    return (
      (isInCharge || Boolean(poll.questions[0].proposal)) && (
        <ByMail key={poll.id} poll={poll} member={reader.id} />
      )
    );
  return (
    isInCharge && (
      <div class="stack tight">
        <p class="small">{t('Nobody is notified, because this group sends no emails.')}</p>
        <Message poll={poll} />
      </div>
    )
  );
}
