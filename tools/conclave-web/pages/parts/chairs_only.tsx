// Hides the functions that need a chair, or a power of the constitution, from other readers, and
// tells them whom to ask.
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { canSign, useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { changesMember } from '../lib/people.ts';
import { maySome, useConstitution, useReader } from '../lib/reader.ts';
import { CannotSign } from './cannot_sign.tsx';
import { Loaded } from './parts.tsx';
import { Person } from './person.tsx';

const SignIn = () =>
  !useIdentity() && (
    <a class="button" href="/sign-in">
      {t('Sign in')}
    </a>
  );

const WithoutPower = () => (
  <div class="note">
    <p>
      <strong>{t('This needs a power that you do not hold.')}</strong>{' '}
      {t('Our rules say who does. Everything else needs a proposal.')}
    </p>
    <div class="row">
      <a class="button" href="/rules">
        {t('Read the rules')}
      </a>
      <a class="button" href="/submit">
        {t('Make a proposal')}
      </a>
      <SignIn />
    </div>
  </div>
);

function WithoutChair() {
  const holders = useAnswer('groups/{group}/holders', { group: 'chair', limit: 20 }, changesMember);
  const chairs = holders.value?.items.filter(({ active }) => active) ?? [];
  return (
    <div class="note">
      <p>
        <strong>{t('Only chairs can do this.')}</strong>{' '}
        {chairs.length > 0 && t('Ask one of them:')}
      </p>
      <div class="row">
        {chairs.map(({ id }) => (
          <Person key={id} id={id} />
        ))}
        <SignIn />
      </div>
    </div>
  );
}

const Refused = () => (
  <Loaded from={useConstitution()}>
    {({ constitution }) => (constitution ? <WithoutPower /> : <WithoutChair />)}
  </Loaded>
);

/** Shows its children to chairs, or under a constitution to the holders of one of `powers`. */
export function ChairsOnly({
  powers = [],
  children,
}: {
  powers?: string[];
  children?: ComponentChildren;
}) {
  const reader = useReader();
  if (!canSign()) return <CannotSign />;
  if (reader.chair === undefined)
    return (
      <p class="soft" role="status">
        {t('Loading …')}
      </p>
    );
  return reader.chair || powers.some((power) => maySome(reader, power)) ? children : <Refused />;
}
