// The first constitution: a chair chooses a template, edits its sentences, and adopts it.
import { useMemo, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { checkRules, rulesOfText, useRulesDraft, type Rules } from '../lib/rules.ts';
import { titleWords } from '../lib/steps.ts';
import templates from '../lib/templates.json';
import { Heading, Item, Section } from '../parts/parts.tsx';
import { DraftBar } from '../parts/rules/draft_bar.tsx';
import { InviteFirst } from '../parts/rules/newcomers.tsx';
import { ReviewAdoption } from '../parts/rules/review.tsx';
import { Sheet } from '../parts/rules/sheet.tsx';
import { EditingContext } from '../parts/rules/value.tsx';

const FILES = new Map(Object.entries(templates).map(([name, text]) => [name, rulesOfText(text)]));

/** Returns the club's template with its titles in the reader's language. */
function translated(club: Rules): Rules {
  const titles = new Map([
    ['admit', t('Admit an applicant')],
    ['election', t('Election##of a group')],
    ['nominate', t('Nominate a candidate')],
    ['vacancy', t('Fill a vacant seat')],
    ['recall', t('Recall from the board')],
    ['early-election', t('Elect a new board early')],
    ['membership', t('Change a membership')],
    ['amend', t('Change the rules##the title of a track')],
  ]);
  const retitled = <Part extends { title?: string }>(parts: Record<string, Part> = {}) =>
    Object.fromEntries(
      Object.entries(parts).map(([name, part]) => [
        name,
        { ...part, title: titles.get(name) ?? titleWords(name, part.title) },
      ]),
    );
  return {
    ...club,
    title: t('Rules of the club'),
    groups: retitled(club.groups),
    policies: retitled(club.policies),
    tracks: retitled(club.tracks),
  };
}

/** The communities on whose rules the templates are modelled. */
const MODELS = new Map([
  ['cncf', 'CNCF'],
  ['debian', 'Debian'],
  ['governor', 'OpenZeppelin Governor'],
  ['kubernetes', 'Kubernetes'],
  ['nodejs', 'Node.js'],
  ['rust', 'Rust'],
  ['steering-council', 'Python'],
]);

const addressOf = (name: string) => `/rules/start?template=${name}`;

function Templates() {
  const usual = [
    [
      'team',
      t('A team of people and AI models'),
      t('Reviews come before a vote, and weightier questions need larger majorities.'),
    ],
    [
      'club',
      t('A club with a board'),
      t('An elected board runs daily affairs. All members decide proposals, and who joins.'),
    ],
    [
      'association',
      t('An association with formal motions'),
      t('A president and a secretary. Motions are seconded, and we vote on new members.'),
    ],
    [
      'project',
      t('An open-source project'),
      t('Changes pass unless somebody objects. A committee votes on releases and new people.'),
    ],
  ];
  const others = [...FILES].filter(([name]) => !usual.some(([each]) => each === name));
  return (
    <div class="stack wide narrow-rules">
      <Heading title={t('Choose a constitution')}>
        {t('Start from the one that is most like your group. You can change every rule.')}
      </Heading>
      <InviteFirst />
      <ul class="list">
        {usual.map(([name, title, text]) => (
          <Item href={addressOf(name)} title={title}>
            {text}
          </Item>
        ))}
      </ul>
      <Section title={t('Examples from other communities')}>
        <ul class="list">
          {others.map(([name, { title }]) => (
            <Item href={addressOf(name)} title={title}>
              {MODELS.get(name)}
            </Item>
          ))}
        </ul>
      </Section>
    </div>
  );
}

/** The state machine version that brought the power `depart` and other keys of the templates. */
const TEMPLATES_FROM = 6;

function UpgradeFirst({ rules }: { rules: Rules }) {
  const cluster = useAnswer('cluster', {}, (event) => event.type === 'cluster.upgraded').value;
  if (!rules.powers?.depart || !cluster || Number(cluster.rules) >= TEMPLATES_FROM) return null;
  return (
    <p class="note bad" role="alert">
      {t('These rules need newer servers. Ask whoever runs ours for an upgrade.')}
    </p>
  );
}

function Adapting({ name, isReview }: { name: string; isReview: boolean }) {
  const { id } = useReader();
  const base = useMemo(() => {
    const file = FILES.get(name) ?? {};
    return name === 'club' ? translated(file) : file;
  }, [name]);
  const [rules, change] = useRulesDraft(`${id} ${name}`, base);
  const [isRestructuring, restructure] = useState(false);
  const words = useLoaded(`template ${name}`, () => checkRules(id, base)).value?.words;
  if (isReview)
    return (
      <div class="stack wide narrow-rules">
        <Heading title={t('Adopt the constitution')}>
          <a href={addressOf(name)}>{t('Back to the draft')}</a>
        </Heading>
        <UpgradeFirst rules={rules} />
        <ReviewAdoption rules={rules} done={() => change(null)} />
      </div>
    );
  const more = !isRestructuring && (
    <button class="button" onClick={() => restructure(true)}>
      {t('Add or remove parts')}
    </button>
  );
  return (
    <EditingContext.Provider value={{ rules, base, change, isFile: true, isRestructuring }}>
      <Heading title={t('Make it yours')} actions={more}>
        {t('Tap a marked word to change it. First say who holds each office.')}
      </Heading>
      <div class="narrow-rules">
        <UpgradeFirst rules={rules} />
        <Sheet words={words} existing={[]} />
      </div>
      <DraftBar review={`${addressOf(name)}&review`} />
    </EditingContext.Provider>
  );
}

export function RulesStart({ search }: { search: URLSearchParams }) {
  const { chair, bound } = useReader();
  const name = search.get('template') ?? '';
  if (chair === undefined) return null;
  if (!chair)
    return (
      <Heading title={t('Choose a constitution')}>
        {bound ? t('We have a constitution already.') : t('Only a chair can adopt the first one.')}{' '}
        <a href="/rules">{t('Read the rules in force')}</a>
      </Heading>
    );
  return FILES.has(name) ? <Adapting name={name} isReview={search.has('review')} /> : <Templates />;
}
