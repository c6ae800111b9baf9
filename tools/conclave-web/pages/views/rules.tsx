// How the group decides: its constitution as sentences, or without one its policies and tracks.
// Editing a sentence starts a draft, which becomes an amendment.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { may, useConstitution, useReader } from '../lib/reader.ts';
import {
  isSame,
  loadConstitution,
  loadLooseRules,
  useRulesDraft,
  type InForce,
} from '../lib/rules.ts';
import { titleWords } from '../lib/steps.ts';
import { Icon } from '../parts/icon.tsx';
import { Heading, Loaded, Status } from '../parts/parts.tsx';
import { Dangers, Hurdle, Versions } from '../parts/rules/aside.tsx';
import { DraftBar } from '../parts/rules/draft_bar.tsx';
import { ReviewAmendment, ReviewLoose } from '../parts/rules/review.tsx';
import { Sheet, type SheetWords } from '../parts/rules/sheet.tsx';
import { EditingContext } from '../parts/rules/value.tsx';

type Shown = { inForce: InForce; isReview: boolean };

const changesRules = ({ type }: ClusterEvent) =>
  ['policy.changed', 'track.changed', 'constitution.adopted'].includes(type);

/** Shows the rules with the reader's draft, or the review of that draft. */
function Drafting({
  inForce,
  isReview,
  mayEdit,
  words,
  lead,
  status,
  aside,
}: Shown & {
  mayEdit: boolean;
  words?: SheetWords;
  lead: ComponentChildren;
  status?: ComponentChildren;
  aside?: ComponentChildren;
}) {
  const reader = useReader();
  const { file: base, sha256 } = inForce;
  const [draft, change, isOutdated] = useRulesDraft(reader.id, base);
  const [isRestructuring, restructure] = useState(false);
  const rules = mayEdit ? draft : base;
  const isChanged = !isSame(rules, base);
  const discard = () => change(null);
  if (isReview && isChanged) {
    const Review = sha256 ? ReviewAmendment : ReviewLoose;
    return (
      <div class="stack wide narrow-rules">
        <Heading title={t('Your change to the rules')}>
          <a href="/rules">{t('Back to the draft')}</a>
        </Heading>
        <Review rules={rules} inForce={inForce} done={discard} />
      </div>
    );
  }
  const editing = { rules, base, isFile: Boolean(sha256), isRestructuring };
  const edit = mayEdit && !isRestructuring && (
    <button class="button main" onClick={() => restructure(true)}>
      <Icon name="pencil" />
      {sha256 ? t('Propose a change') : t('Change the rules')}
    </button>
  );
  return (
    <EditingContext.Provider value={{ ...editing, change: mayEdit ? change : undefined }}>
      <Heading title={t('How we decide')} actions={edit}>
        {lead}
      </Heading>
      {status}
      <div role="status">
        {mayEdit && isOutdated && (
          <Status
            tone="warn"
            icon="info"
            action={<button onClick={discard}>{t('Discard it')}</button>}
          >
            {t('The rules have changed since you began your draft. Make your changes again.')}
          </Status>
        )}
        {isRestructuring && (
          <Status icon="pencil">{t('Tap a marked word to change it, or add a part.')}</Status>
        )}
      </div>
      <div class="columns">
        <Sheet words={words} existing={Object.keys(base.groups ?? {})} />
        <aside class="stack wide">
          {aside}
          <nav class="stack tight" aria-label={t('More about the group')}>
            <a class="link" href="/notices">
              {t('What officers have done')}
            </a>
            {may(reader, 'nodes') && (
              <a class="link" href="/settings">
                {t('Our name, logo and privacy')}
              </a>
            )}
          </nav>
        </aside>
      </div>
      {isChanged && <DraftBar review="/rules?review" discard={discard} />}
    </EditingContext.Provider>
  );
}

function Bound({
  version,
  latest,
  isReview,
}: Record<'version' | 'latest', string> & Omit<Shown, 'inForce'>) {
  const { active } = useReader();
  const loaded = useLoaded(`rules ${version}`, () => loadConstitution(version));
  const words = useAnswer('constitution', { version }).value?.words;
  const outdated = version !== latest && (
    <Status tone="warn" icon="clock" action={<a href="/rules">{t('Read the rules in force')}</a>}>
      {t('This version is no longer in force.')}
    </Status>
  );
  return (
    <Loaded from={loaded}>
      {(inForce) => (
        <Drafting
          inForce={inForce}
          isReview={isReview}
          mayEdit={active && !outdated}
          words={words}
          lead={tx('{title}: these rules bind our officers too.', {
            title: titleWords('', inForce.file.title),
          })}
          status={outdated || <Dangers />}
          aside={
            <>
              <Hurdle rules={inForce.file} />
              <Versions shown={version} latest={latest} />
            </>
          }
        />
      )}
    </Loaded>
  );
}

function Unbound({ isReview }: Omit<Shown, 'inForce'>) {
  const { chair } = useReader();
  const loaded = useLoaded('loose rules', loadLooseRules, changesRules);
  const policies = useAnswer('policies', { limit: 1000 }, changesRules).value?.items ?? [];
  const tracks = useAnswer('tracks', { limit: 1000 }, changesRules).value?.items ?? [];
  const wordsOf = <T,>(items: { id: string; words?: T }[]) =>
    Object.fromEntries(items.flatMap(({ id, words }) => (words ? [[id, words]] : [])));
  const adopt = chair && (
    <a class="button" href="/rules/start">
      {t('Choose a constitution')}
    </a>
  );
  return (
    <Loaded from={loaded}>
      {(inForce) => (
        <Drafting
          inForce={inForce}
          isReview={isReview}
          mayEdit={chair === true}
          words={{ policies: wordsOf(policies), tracks: wordsOf(tracks) }}
          lead={t('Any chair can change these rules, admit members and end a vote.')}
          status={
            <Status tone="warn" icon="warning" action={adopt}>
              {t('We have no constitution, so our chairs can overrule everything.')}
            </Status>
          }
        />
      )}
    </Loaded>
  );
}

export function Rules({ search }: { search: URLSearchParams }) {
  const isReview = search.has('review');
  return (
    <Loaded from={useConstitution()}>
      {({ constitution }) =>
        constitution ? (
          <Bound
            version={search.get('version') ?? constitution.version}
            latest={constitution.version}
            isReview={isReview}
          />
        ) : (
          <Unbound isReview={isReview} />
        )
      }
    </Loaded>
  );
}
