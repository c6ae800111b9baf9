// Says who lets a member in who has no key, under this group's rules.
import { locale, t, tx } from '../lib/language.tsx';
import { capital } from '../lib/words.ts';
import { useHello } from './brand.tsx';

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
