// The names of the reader and of the group, its logo, who may read, and its privacy notice.
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { GroupIdentity } from '../parts/identity.tsx';
import { Heading, Section } from '../parts/parts.tsx';
import { Profile } from '../parts/profile.tsx';
import { Rename } from '../parts/rename.tsx';

export function Settings() {
  const { member, active, applicant } = useReader();
  return (
    <>
      <Heading title={t('Settings')} />
      <div class="narrow stack wide">
        {member && (active || applicant) && (
          <Section title={t('Your name')}>
            <Rename member={member} />
          </Section>
        )}
        {member?.affiliation !== undefined && (active || applicant) && (
          <Section title={t('Your profile')}>
            <Profile member={member} />
          </Section>
        )}
        <GroupIdentity />
      </div>
    </>
  );
}
