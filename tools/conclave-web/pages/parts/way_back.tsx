// Says how a member without a key gets back in, and who confirms that under this group's rules.
import { locale, t, tx } from '../lib/language.tsx';
import { codeSubject } from '../lib/way_back.ts';
import { capital } from '../lib/words.ts';
import { useHello } from './brand.tsx';

export function SearchYourMail() {
  const subject = codeSubject(useHello()?.name ?? '');
  return tx('Search your mail for “{subject}”, and open the link in it.', { subject });
}

export function WhoConfirms() {
  const groups = useHello()?.way_back?.titles;
  if (!groups) return t('The chairs do this.');
  return (
    groups.length > 0 &&
    tx('Who can do this: {groups}.', {
      groups: new Intl.ListFormat(locale).format(groups.map(capital)),
    })
  );
}

export const OrByVote = () =>
  useHello()?.way_back && (
    <p>
      {t(
        'Too few officers? Send the link to another member, who can propose a vote to let you in.',
      )}
    </p>
  );
