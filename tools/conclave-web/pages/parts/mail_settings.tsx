// The member's address, and which emails they get.
import { Problem } from 'conclave-client/problem.ts';
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import {
  changeMail,
  ownPlace,
  useMailer,
  useMailSettings,
  whyBadAddress,
  type Choices,
  type MailChange,
  type MailSettings as Settings,
  type When,
} from '../lib/mail.ts';
import { useProblem } from '../lib/problem.ts';
import { longDate } from '../lib/time.tsx';
import { Choice, Input } from './input.tsx';
import { Action, Failure, Loaded, Section } from './parts.tsx';
import { Step } from './step.tsx';

type Props = { settings: Settings; reload: () => Promise<void> };

export const Address = ({ children }: { children: string }) => <bdi dir="ltr">{children}</bdi>;

/** Throws a refusal of a new address again, in the reader's language. */
function explain(error: unknown, address: string): never {
  const sentences: Record<string, string | undefined> = {
    bad_value: whyBadAddress(address),
    unauthorised: t('The owner of this address has asked us to send no emails.'),
    limit_reached: t('You have changed your address too often. Try again another day.'),
  };
  const sentence = error instanceof Problem && sentences[error.code];
  throw sentence ? new Error(sentence) : error;
}

/** Asks for an address, and says what has become of the last one. */
export function NewAddress({ settings, reload }: Props) {
  const { address, pending, refused } = settings;
  const [typed, setTyped] = useState('');
  const send = async () => {
    await changeMail({ address: typed.trim(), ...(address ? {} : ownPlace()) }).catch(
      (error: unknown) => explain(error, typed.trim()),
    );
    setTyped('');
    await reload();
  };
  const last = { address: <Address>{pending ?? address ?? ''}</Address> };
  return (
    <Step label={t('Send me a link to confirm')} look={address ? '' : 'main'} run={send}>
      <div role="status">
        {refused ? (
          <p class="note warn">{tx('Our last email to {address} was refused.', last)}</p>
        ) : (
          pending && <p class="note">{tx('Open the link that we sent to {address}.', last)}</p>
        )}
      </div>
      <Input
        label={address ? t('New email address') : t('Your email address')}
        help={t('Officers can see it. Other members cannot, and it is not on the record.')}
        value={typed}
        change={setTyped}
        autocomplete="email"
        autocapitalize="none"
        inputmode="email"
        spellcheck={false}
        required
      />
    </Step>
  );
}

function WhichEmails({ settings, reload }: Props) {
  const [isSaved, setIsSaved] = useState(false);
  const [problem, setProblem] = useProblem();
  const save = (change: MailChange) => {
    setIsSaved(false);
    setProblem(null);
    changeMail(change)
      .then(reload)
      .then(() => setIsSaved(true), setProblem);
  };
  const never: ['off', string] = ['off', t('Never')];
  const onOff: ['now' | 'off', string][] = [['now', t('By email')], never];
  const whens: [When, string][] = [['now', t('At once')], ['digest', t('In the digest')], never];
  const choice = <Name extends keyof Choices>(
    name: Name,
    label: string,
    options: [Required<Choices>[Name], string][],
  ) => (
    <Choice
      label={label}
      options={options}
      value={settings.choices[name] ?? ''}
      change={(value) => save({ choices: { [name]: value } })}
    />
  );
  const zones = new Set([settings.zone, ownPlace().zone, 'UTC']);
  return (
    <div class="stack">
      {choice('votes', t('A vote opens or changes'), whens)}
      {choice('receipts', t('Your vote is recorded'), whens)}
      {choice('results', t('A vote has a result'), whens)}
      {settings.choices.summaries &&
        choice('summaries', t('The votes and results of a meeting'), [
          ['on', t('In one email at its end')],
          ['off', t('Each in its own email')],
        ])}
      {choice('questions', t('Something concerns you personally'), whens)}
      {choice('meetings', t('A meeting is called or changes'), onOff)}
      {choice('deadlines', t('A deadline is a day away'), onOff)}
      {choice('reminders', t('Somebody reminds you to vote'), onOff)}
      {choice('digest', t('The digest of discussions and tasks'), [
        ['daily', t('Every morning')],
        ['weekly', t('On Monday mornings')],
        never,
      ])}
      {choice('report', t('The report on decisions and goals'), [
        ['daily', t('Daily')],
        ['weekly', t('Weekly')],
        ['monthly', t('Monthly')],
        ['quarterly', t('Quarterly')],
        never,
      ])}
      <Choice
        label={t('Time zone of emails')}
        options={[...zones].map((zone) => [zone, zone])}
        value={settings.zone}
        change={(zone) => save({ zone })}
      />
      <p class="small" role="status">
        {isSaved && t('Your choice is saved.')}
      </p>
      {problem && <Failure problem={problem} />}
    </div>
  );
}

function Known(props: Props) {
  const { address, former, choices } = props.settings;
  const isSilent = Object.values(choices).every((choice) => choice === 'off');
  const own = { address: <Address>{address ?? ''}</Address> };
  return (
    <div class="stack">
      <p>
        {!address
          ? t('We have no address for you, so you get no emails.')
          : isSilent
            ? tx('We send only warnings about your account to {address}.', own)
            : tx('We write to {address}.', own)}
      </p>
      {former.map((each) => (
        <p class="small" key={each.address}>
          {tx('Until {date}, warnings about your account also go to {address}.', {
            date: longDate(Number(each.until)),
            address: <Address>{each.address}</Address>,
          })}
        </p>
      ))}
      {address ? (
        <>
          <details>
            <summary>{t('Choose your emails')}</summary>
            <WhichEmails {...props} />
          </details>
          <details open={Boolean(props.settings.pending ?? props.settings.refused)}>
            <summary>{t('Change or delete your address')}</summary>
            <div class="stack">
              <NewAddress {...props} />
              <p class="small">
                {t('Without an address, we cannot warn you if somebody takes over your account.')}
              </p>
              <Action kind="danger" run={() => changeMail({ address: null }).then(props.reload)}>
                {t('Delete my address')}
              </Action>
            </div>
          </details>
        </>
      ) : (
        <NewAddress {...props} />
      )}
    </div>
  );
}

/** Shows the section "Email" of the account. */
export function MailSettings() {
  const hasMailer = useMailer();
  const loading = useMailSettings();
  if (hasMailer === undefined) return null;
  return (
    <Section title={t('Email')}>
      {hasMailer ? (
        <Loaded from={loading}>
          {(settings) => <Known settings={settings} reload={loading.reload} />}
        </Loaded>
      ) : (
        <p>{t('This group sends no emails. Home shows what needs you.')}</p>
      )}
    </Section>
  );
}
