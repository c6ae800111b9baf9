// What stands beside the rules: what it takes to change them, and their history.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer, useLoaded } from '../../lib/answer.ts';
import { locale, t, tx } from '../../lib/language.tsx';
import { useCount } from '../../lib/members.ts';
import { list } from '../../lib/pages.ts';
import type { Rules, Share } from '../../lib/rules.ts';
import { longDate } from '../../lib/time.tsx';
import { pageOf } from '../../lib/todo.ts';
import { Fact, Facts, Loaded, Section } from '../parts.tsx';
import { Name } from '../person.tsx';
import { Seats } from '../seats.tsx';
import { amendingTrack, Lines } from './review.tsx';

/** Returns the least number that is this share of `whole`. */
const leastOf = ([numerator, denominator, comparison]: Share, whole: number) =>
  comparison === '>'
    ? Math.floor((numerator * whole) / denominator) + 1
    : Math.ceil((numerator * whole) / denominator);

/** Pictures the vote on an amendment, if it is a vote of yes and no among all members. */
export function Hurdle({ rules }: { rules: Rules }) {
  const members = useCount({ status: 'active' }) ?? 0;
  const vote = amendingTrack(rules)?.[1].steps.find(({ kind }) => kind === 'vote');
  const policy = rules.policies?.[vote?.policy ?? ''];
  const isGeneral = [vote?.by ?? 'members'].flat().includes('members') && !vote?.policies;
  if (members === 0 || !isGeneral || policy?.method !== 'yesno' || !policy.pass) return null;
  const needed = leastOf(policy.pass, members);
  const quorum = policy.quorum?.[2] === 'heads' ? leastOf(policy.quorum, members) : 0;
  const label = t('If all {members} vote yes or no with equal weight, {needed} must say yes.', {
    members,
    needed,
  });
  return (
    <section class="card flat stack">
      <h2>{t('What it takes to change a rule')}</h2>
      <Seats
        groups={[
          ['yes', needed],
          ['no', members - needed],
        ]}
        figure={needed.toLocaleString(locale)}
        caption={t({ one: 'of {count} vote', other: 'of {count} votes' }, { count: members })}
        label={label}
      />
      <p class="small" aria-hidden="true">
        {label}
      </p>
      {quorum > 0 && policy.base !== 'eligible' && (
        <p class="small">
          {t('If only {quorum} vote, which is the quorum, as few as {needed} may be enough.', {
            quorum,
            needed: leastOf(policy.pass, quorum),
          })}
        </p>
      )}
    </section>
  );
}

/** Says where the rules in force can fail, and how soon members can put things right. */
export function Dangers() {
  const judged = useAnswer('dangers', {}, ({ type }) => type === 'constitution.adopted');
  const show = ({ dangers, warnings, times }: Api.Dangers) => (
    <div class="card flat stack">
      {dangers.length + warnings.length > 0 && (
        <Section title={t('Where our rules can fail us')}>
          <Lines lines={[...dangers, ...warnings]} />
        </Section>
      )}
      <details>
        <summary>{t('What we can do if members drop out')}</summary>
        <Lines lines={times} />
      </details>
    </div>
  );
  return <Loaded from={judged}>{show}</Loaded>;
}

function Adopted({ by, decision, proposal, time }: Api.Constitution) {
  const date = longDate(Number(time));
  if (proposal && !decision)
    return (
      <a class="link" href={pageOf(`proposal/${proposal}`)}>
        {t('Adopted without a vote on {date}.', { date })}
      </a>
    );
  return decision ? (
    <a class="link" href={pageOf(`decision/${decision}`)}>
      {t('Adopted by our vote on {date}.', { date })}
    </a>
  ) : (
    tx('{name} put it in force on {date}.', { name: <Name id={by ?? ''} />, date })
  );
}

export function Versions({ shown, latest }: { shown: string; latest: string }) {
  const versions = useLoaded(`constitutions up to ${latest}`, () =>
    list('constitution/versions', {}, 'id'),
  );
  const titleOf = ({ version }: Api.Constitution) => {
    const number = Number(version);
    const text =
      version === latest
        ? t('Version {number}, in force', { number })
        : t('Version {number}', { number });
    return version === shown ? text : <a href={`/rules?version=${version}`}>{text}</a>;
  };
  return (
    <Section title={t('History')}>
      <Loaded from={versions}>
        {(items) => (
          <Facts>
            {[...items].reverse().map((each) => (
              <Fact icon={each.version === latest ? 'decided' : 'clock'} title={titleOf(each)}>
                <Adopted {...each} />
              </Fact>
            ))}
          </Facts>
        )}
      </Loaded>
    </Section>
  );
}
