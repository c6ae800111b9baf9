// Repeats what the founder has answered to the questions of questions.tsx.
import { t } from '../../lib/language.tsx';
import { proxiesOf } from '../../lib/rule_votes.ts';
import type { Group, Rules } from '../../lib/rules.ts';
import { exactLength, longDate } from '../../lib/time.tsx';
import { Fact, Facts, Section } from '../parts.tsx';
import { endOf, useFirstHolders } from './holders.tsx';
import { whenWords } from './meetings.tsx';
import { allQuorums } from './questions.tsx';
import { proxyOptions, secrecyOf, useSecrecyOptions } from './voting.tsx';
import { allOf, quorumWords, titleOf } from './words.ts';

function Office({ name, group }: { name: string; group: Group }) {
  const holders = useFirstHolders({ name, group });
  const { seats, term } = group;
  const end = endOf(group);
  const details = [
    seats && t({ one: '{count} seat', other: '{count} seats' }, { count: seats }),
    term && t('Term: {length}', { length: exactLength(term) }),
    end && t('The first ends on {date}', { date: longDate(end) }),
  ];
  return (
    <Fact icon="people" title={`${titleOf(name, group)}: ${holders}`}>
      {details.filter(Boolean).join(' · ')}
    </Fact>
  );
}

/** Shows each quorum once, and says where it applies if there are several. */
function Quorums({ rules }: { rules: Rules }) {
  const titles = new Map<string, string[]>();
  for (const { needs, title } of allQuorums(rules)) {
    if (!needs) continue;
    const words =
      typeof needs === 'number'
        ? t({ one: '{count} member', other: '{count} members' }, { count: needs })
        : quorumWords(needs);
    titles.set(words, [...(titles.get(words) ?? []), title]);
  }
  if (titles.size === 0) titles.set(quorumWords(), []);
  return [...titles].map(([words, kinds]) => (
    <Fact icon="pie" title={`${t('Quorum')}: ${words}`}>
      {kinds.length > 0 && t('It applies to: {kinds}.', { kinds: allOf([...new Set(kinds)]) })}
    </Fact>
  ));
}

export function Answers({ rules }: { rules: Rules }) {
  const secrecy = useSecrecyOptions(rules).find(([value]) => value === secrecyOf(rules));
  const proxies = proxyOptions().find(([value]) => value === proxiesOf(rules));
  return (
    <Section title={t('Your answers')}>
      <Facts>
        {Object.entries(rules.meetings ?? {}).map(([name, meeting]) => (
          <Fact key={name} icon="calendar" title={titleOf(name, meeting)}>
            {[whenWords(meeting), meeting.place].filter(Boolean).join(' · ')}
          </Fact>
        ))}
        {Object.entries(rules.groups ?? {})
          .filter(([, { initial }]) => initial)
          .map(([name, group]) => (
            <Office key={name} name={name} group={group} />
          ))}
        <Quorums rules={rules} />
        {secrecy && <Fact icon="vote" title={secrecy[1]} />}
        {proxies && <Fact icon="share" title={proxies[1]} />}
      </Facts>
    </Section>
  );
}
