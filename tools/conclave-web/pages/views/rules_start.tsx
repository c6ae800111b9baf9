// The first constitution: a chair chooses a template, answers its questions, and adopts it.
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { language, t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { withSecrecy } from '../lib/rule_votes.ts';
import { checkRules, packedText, rulesOfText, useRulesDraft, type Rules } from '../lib/rules.ts';
import { titleWords } from '../lib/steps.ts';
import templates from '../lib/templates.json';
import { Heading, Item, Loaded, Section } from '../parts/parts.tsx';
import { DraftBar } from '../parts/rules/draft_bar.tsx';
import { followingAnnual } from '../parts/rules/holders.tsx';
import { InviteFirst } from '../parts/rules/newcomers.tsx';
import { awaitedMeetings, Questions } from '../parts/rules/questions.tsx';
import { ReviewAdoption } from '../parts/rules/review.tsx';
import { Sheet } from '../parts/rules/sheet.tsx';
import { EditingContext } from '../parts/rules/value.tsx';

const FILES = new Map(Object.entries(templates).map(([name, text]) => [name, rulesOfText(text)]));

const mapParts = <Part,>(
  parts: Record<string, Part> = {},
  change: (part: Part, name: string) => Part,
) => Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, change(part, name)]));

const retitled = <Part extends { title?: string }>(parts?: Record<string, Part>) =>
  mapParts(parts, (part, name) =>
    language === 'en' ? part : { ...part, title: titleWords(name, part.title) },
  );

/** Returns a template with its titles in the reader's language, and with secret elections. */
const prepared = (file: Rules) =>
  withSecrecy(
    {
      ...file,
      title: titleWords('', file.title),
      groups: retitled(file.groups),
      policies: retitled(file.policies),
      tracks: retitled(file.tracks),
      meetings: retitled(file.meetings),
    },
    true,
  );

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

/** Shows all of the draft, with the gateway's sentences if a node accepts `checked`. */
function WordedSheet({ checked }: { checked: Rules }) {
  const { id } = useReader();
  const loaded = useLoaded(`words of ${packedText(checked)}`, () => checkRules(id, checked));
  return <Loaded from={loaded}>{({ words }) => <Sheet words={words} existing={[]} />}</Loaded>;
}

function Asking({ name, children }: { name: string; children: ComponentChildren }) {
  // The form is not a <form>, because its dialogs have their own.
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // A link to a later stage leads here while a date is missing.
    if (location.search.includes('&')) navigate(addressOf(name), { replace: true });
  }, [name]);
  const go = (stage: string) => {
    const inputs = [...(fields.current?.querySelectorAll('input') ?? [])];
    if (inputs.every((input) => input.reportValidity())) navigate(`${addressOf(name)}&${stage}`);
  };
  return (
    <div class="stack wide narrow-rules" ref={fields}>
      <Heading title={t('A few questions')}>
        {t('You will see all the rules before they bind anybody.')}
      </Heading>
      {children}
      <div class="row wrap">
        <button class="button main" onClick={() => go('review')}>
          {t('Review the draft')}
        </button>
        <button class="button" onClick={() => go('draft')}>
          {t('Change other rules')}
        </button>
      </div>
    </div>
  );
}

function Adapting({ name, search }: { name: string; search: URLSearchParams }) {
  const template = useMemo(() => prepared(FILES.get(name) ?? {}), [name]);
  const offered = mapParts(template.meetings, (meeting) => ({ ...meeting, at: undefined }));
  const start = { ...template, meetings: awaitedMeetings(template).length > 0 ? offered : {} };
  const [rules, keep] = useRulesDraft(`${useReader().id} ${name}`, start);
  const [isRestructuring, restructure] = useState(false);
  const change = (next: Rules) => keep(followingAnnual(rules, next));
  const isDated = Object.values(rules.meetings ?? {}).every(({ at }) => at);
  const back = <a href={addressOf(name)}>{t('Back to the questions')}</a>;
  if (isDated && search.has('review'))
    return (
      <div class="stack wide narrow-rules">
        <Heading title={t('Adopt the constitution')}>
          {back} · <a href={`${addressOf(name)}&draft`}>{t('Change other rules')}</a>
        </Heading>
        <ReviewAdoption rules={rules} done={() => keep(null)}>
          <EditingContext.Provider value={{ rules, base: rules, isFile: true }}>
            <WordedSheet checked={rules} />
          </EditingContext.Provider>
        </ReviewAdoption>
      </div>
    );
  const more = !isRestructuring && (
    <button class="button" onClick={() => restructure(true)}>
      {t('Add or remove parts')}
    </button>
  );
  const editing = { rules, base: start, change, isFile: true, isRestructuring };
  return (
    <EditingContext.Provider value={editing}>
      {isDated && search.has('draft') ? (
        <>
          <Heading title={t('Make it yours')} actions={more}>
            {t('Tap a marked word to change it.')} {back}
          </Heading>
          <div class="narrow-rules">
            <WordedSheet checked={template} />
          </div>
          <DraftBar review={`${addressOf(name)}&review`} />
        </>
      ) : (
        <Asking name={name}>
          <Questions meetings={offered} />
        </Asking>
      )}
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
  return FILES.has(name) ? <Adapting key={name} name={name} search={search} /> : <Templates />;
}
