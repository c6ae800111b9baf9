// Tells a former member or a refused applicant where they stand.
import type * as Api from 'conclave-client/answers.ts';
import { pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';

type Member = Pick<Api.MemberGetAnswer, 'status' | 'reading_ended' | 'ended_by'>;

export const hasLeft = (member?: Member) =>
  member?.status === 'retired' || Boolean(member?.reading_ended);

export const HasLeft = ({ member: { status, reading_ended, ended_by } }: { member: Member }) => (
  <p class="note" role="status">
    {status === 'applicant'
      ? t('Your application was not accepted.')
      : ended_by
        ? t('A vote has ended your membership.')
        : t('You have left the group. To return, ask a member or an officer.')}{' '}
    {reading_ended &&
      t(
        'You now see only your account, your receipts, and votes that you can still take part in.',
      )}{' '}
    {ended_by && <a href={`/${pathOf('proposals', ended_by)}`}>{t('See the result')}</a>}
  </p>
);
