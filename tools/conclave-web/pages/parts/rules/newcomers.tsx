// Tells a chair, before the first constitution is adopted, who can still get in afterwards.
import { t } from '../../lib/language.tsx';
import { countOf, useTotals } from '../../lib/members.ts';
import type { Rules } from '../../lib/rules.ts';
import { Fact, Facts, Section, Status } from '../parts.tsx';

const usePeople = () => useTotals({ status: 'active' })?.filter(({ kind }) => kind !== 'service');

const inviteButton = (look: string) => (
  <a class={look} href="/people/invite">
    {t('Invite your people')}
  </a>
);

/** Warns a chair who has invited nobody yet. */
export const InviteFirst = () =>
  countOf(usePeople() ?? []) === 1 && (
    <Status tone="warn" icon="people" action={inviteButton('button main')}>
      <b>{t('You are the only member so far.')}</b>{' '}
      {t('Invite today’s members first. Under most constitutions, newcomers need a vote.')}
    </Status>
  );

export function Newcomers({ rules }: { rules: Rules }) {
  const people = usePeople();
  const isHeld = (power: string) => Boolean(rules.powers?.[power]?.length);
  if (!people || isHeld('membership')) return null;
  const count = countOf(people.filter(({ invitation }) => invitation !== 'none'));
  return (
    <Section title={t('Is everybody invited?')} aside={inviteButton('link')}>
      <InviteFirst />
      <Facts>
        <Fact
          icon="people"
          title={t(
            { one: '{count} member can vote', other: '{count} members can vote' },
            { count: countOf(people) },
          )}
        >
          {isHeld('register')
            ? t('Whoever is invited later is an applicant, and needs a vote to become a member.')
            : t('Under these rules, nobody can invite anybody later.')}
        </Fact>
        {count > 0 && (
          <Fact
            icon="mail"
            title={t(
              {
                one: '{count} of them has not joined yet',
                other: '{count} of them have not joined yet',
              },
              { count },
            )}
          >
            {rules.confirm_joins
              ? t('Wait for them: under these rules, no officer can confirm that they join.')
              : t(
                  'Their links keep working, but nobody can renew one that is lost or expired.',
                )}{' '}
            {isHeld('recover') && t('Officers can still let them in as if they had lost access.')}
          </Fact>
        )}
      </Facts>
    </Section>
  );
}
