// Tells people what stays on the record, and who reads it.
import { t } from '../lib/language.tsx';
import { useHello } from './brand.tsx';

/** Until it is known who may read, this assumes the wider audience. */
export const WhatIsKept = () => (
  <p class="small">
    {t('Your name, your texts and your votes stay on our record for good.')}{' '}
    {useHello()?.reads === 'members'
      ? t('Members, applicants and admitted readers can read them, except for secret votes.')
      : t('Anybody can read them, except for secret votes.')}
  </p>
);
