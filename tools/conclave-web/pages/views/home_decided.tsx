// The latest decisions and results of quick questions, on Home.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { t } from '../lib/language.tsx';
import { seatedOf } from '../lib/options.ts';
import { useCloseProofs } from '../lib/own_proofs.ts';
import { isAdopted } from '../lib/tally.ts';
import { dayAndMonth } from '../lib/time.tsx';
import { Icon } from '../parts/icon.tsx';
import { TallyNotes } from '../parts/notes.tsx';
import { DecisionItem, decisionPage, outcomeOf } from '../parts/outcome.tsx';
import { Empty, Loaded, Section } from '../parts/parts.tsx';
import { Faces } from '../parts/person.tsx';

const SHOWN = 5;
const FACES = 5;
const ANSWERED_SHOWN = 3;
const ANSWERED_MS = 14 * 86_400_000;

/** Returns the latest decisions. Straw polls are left out, or any member could bury these. */
async function loadDecisions() {
  const params = { newest: true, binding: true, state: 'closed', limit: 4 * SHOWN };
  let page = await get('polls', params);
  const { items } = page;
  while (page.next && items.length < SHOWN) {
    page = await get('polls', { ...params, after: page.next });
    items.push(...page.items);
  }
  const latest = items.sort((a, b) => Number(b.closed_at) - Number(a.closed_at)).slice(0, SHOWN);
  return (await decisionsOf(latest)).flat().slice(0, SHOWN);
}

function Elected({ tally }: { tally: Api.Tally }) {
  const ids = (seatedOf(tally) ?? tally.result?.winners ?? []).flatMap(
    (winner) => tally.options?.find(({ id }) => id === winner)?.member ?? [],
  );
  return ids.length > 0 && <Faces ids={ids.slice(0, FACES)} size="" />;
}

const Latest = ({ decision }: { decision: Api.Decision }) => (
  <a class="latest deep" href={decisionPage(decision)}>
    <span class="eyebrow">
      <Icon name="decided" />
      {t('Decided on {date}', { date: dayAndMonth(Number(decision.time)) })}
    </span>
    <span class="question">
      <bdi>{decision.tally.title}</bdi>
    </span>
    <TallyNotes tally={decision.tally} />
    <Elected tally={decision.tally} />
    <span class="small">{outcomeOf(decision)}</span>
  </a>
);

const itemOf = (decision: Api.Decision) => <DecisionItem key={decision.id} decision={decision} />;

export function Decided() {
  const decisions = useLoaded(
    'decided lately',
    loadDecisions,
    (event) => event.type === 'poll.closed' || event.type === 'proposal.enacted',
  );
  const all = decisions.value ?? [];
  useCloseProofs(all);
  const latest = all.find(({ tally }) => isAdopted(tally));
  if (all.length === 0)
    return (
      <Section title={t('Decided')}>
        <Loaded from={decisions}>
          {() => <Empty>{t('We have not decided anything yet.')}</Empty>}
        </Loaded>
      </Section>
    );
  return (
    <section class="stack tight">
      <h2 class={latest ? 'unseen' : ''}>{latest ? t('Decided') : t('Ended')}</h2>
      {latest && <Latest decision={latest} />}
      <ul class="list bare">{all.filter((decision) => decision !== latest).map(itemOf)}</ul>
    </section>
  );
}

async function loadAnswered() {
  const since = Date.now() - ANSWERED_MS;
  const { items } = await get('polls', { recent: true, state: 'closed', since, limit: 4 * SHOWN });
  const latest = items.filter(({ straw }) => straw).slice(0, ANSWERED_SHOWN);
  return (await decisionsOf(latest)).flat().slice(0, ANSWERED_SHOWN);
}

export function Answered() {
  const { value } = useLoaded('answered', loadAnswered, ({ type }) => type === 'poll.closed');
  if (!value?.length) return null;
  return (
    <Section title={t('Results of quick questions')}>
      <ul class="list bare">{value.map(itemOf)}</ul>
    </Section>
  );
}
