// Offers officers to renew the links of those who were invited, but have not joined.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../lib/language.tsx';
import { countOf, useTotals } from '../lib/members.ts';
import { list } from '../lib/pages.ts';
import { may, useReader, type Reader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { Action, Status } from './parts.tsx';

export const mayInvite = (reader: Reader, { status }: Pick<Api.Member, 'status'>) =>
  (status === 'active' && may(reader, 'membership')) ||
  (status === 'applicant' && (may(reader, 'membership') || may(reader, 'register')));

/** Returns true if this invitee's link outlasts its date, and `recover` confirms the join. */
export const joinsLate = (cluster: Api.ClusterGetAnswer | undefined, { status }: Api.Member) =>
  status === 'active' && cluster?.way_back?.renews === false && cluster.way_back.titles.length > 0;

export const hasExpired = ({ invitation }: Api.Member) =>
  Boolean(invitation && !invitation.waiting && Number(invitation.until) < Date.now());

/** Replaces the links of these members, and shows the page that hands them over. */
export async function renewLinks(reader: Reader, members: Api.Member[]) {
  const { addToRound } = await import('../lib/inviting.ts');
  addToRound(
    reader.id,
    members.map(({ id, name }) => ({ id, name })),
  );
  navigate('/people/invite');
}

export function ExpiredLinks() {
  const reader = useReader();
  const expired = { invited: true, invitation: 'expired' } as const;
  const totals = useTotals(mayInvite(reader, { status: 'applicant' }) ? expired : null) ?? [];
  const count = countOf(totals.filter((total) => mayInvite(reader, total)));
  const renew = async () => {
    const members = await list('members', expired, 'id');
    await renewLinks(
      reader,
      members.filter((member) => mayInvite(reader, member)),
    );
  };
  return (
    count > 0 && (
      <Status tone="warn" icon="clock" action={<Action run={renew}>{t('Send new links')}</Action>}>
        {t(
          {
            one: '{count} person cannot join, because their invitation has expired.',
            other: '{count} people cannot join, because their invitations have expired.',
          },
          { count },
        )}
      </Status>
    )
  );
}
