// The pages behind the links in emails. They need no key. They send nothing before a tap, because
// scanners in mail systems open links.
import { Problem } from 'conclave-client/problem.ts';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { confirmAddress, unsubscribe } from '../lib/mail.ts';
import { Action, Heading } from '../parts/parts.tsx';

type Texts = { title: string; lead: string };

/** Shows a button that calls `run` with the link's token, and then the outcome. */
function Tap({
  before,
  after,
  run,
  children,
}: {
  before: Texts;
  after: Texts;
  run: (token: string) => Promise<unknown>;
  children: ComponentChildren;
}) {
  const [outcome, setOutcome] = useState<Texts | null>(null);
  const tap = () =>
    run(location.hash.slice(1)).then(
      () => setOutcome(after),
      (error: unknown) => {
        if (!(error instanceof Problem && ['not_found', 'bad_request'].includes(error.code)))
          throw error;
        setOutcome({
          title: t('This link no longer works'),
          lead: t('It was used, or it is too old. Your account has your address and your choices.'),
        });
      },
    );
  const { title, lead } = outcome ?? before;
  return (
    <div class="stack">
      <div aria-live="polite">
        <Heading title={title}>{lead}</Heading>
      </div>
      {outcome ? (
        <p>
          <a href="/account">{t('See your account')}</a>
        </p>
      ) : (
        <Action kind="main big" run={tap}>
          {children}
        </Action>
      )}
    </div>
  );
}

export const ConfirmAddress = () => (
  <Tap
    before={{
      title: t('Confirm your address'),
      lead: t('We will email you about votes, and warn you of changes to your account.'),
    }}
    after={{
      title: t('Your address is confirmed'),
      lead: t('In your account, you can choose which emails you get.'),
    }}
    run={confirmAddress}
  >
    {t('Yes, this is my address')}
  </Tap>
);

export const Unsubscribe = () => (
  <Tap
    before={{
      title: t('Stop our emails'),
      lead: t('You will hear of no more votes. Only warnings about your account still come.'),
    }}
    after={{
      title: t('You are unsubscribed'),
      lead: t('In your account, you can turn emails on again.'),
    }}
    run={unsubscribe}
  >
    {t('Unsubscribe')}
  </Tap>
);
