// The latest decisions, results of quick questions and the next meeting, on Home.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { t } from '../lib/language.tsx';
import { seatedOf } from '../lib/options.ts';
import { useCloseProofs } from '../lib/own_proofs.ts';
import { titleWords } from '../lib/steps.ts';
import { isAdopted } from '../lib/tally.ts';
import { dayAndMonth, DateTile, dayAndTime } from '../lib/time.tsx';
import { Icon } from '../parts/icon.tsx';
import { TallyNotes } from '../parts/notes.tsx';
import { DecisionItem, decisionPage, outcomeOf } from '../parts/outcome.tsx';
import { Empty, Item, Loaded, Section } from '../parts/parts.tsx';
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

/** Returns when a meeting is next, or 0. Its `next` stays until the planned end, even if closed. */
async function nextTimeOf({ id, next }: Api.Meeting) {
  const at = Number(next);
  if (at > Date.now()) return at;
  const sitting = await get('meetings/{id}/sitting', { id, at }).catch(() => null);
  if (!sitting?.closed) return at;
  const { items } = await get('meetings/{id}/occurrences', { id, limit: SHOWN });
  return Number(items.find((each) => each.status !== 'cancelled' && Number(each.at) > at)?.at ?? 0);
}

async function loadComing() {
  const { items } = await get('meetings', { coming: true, limit: 2 });
  const all = items.map(async (meeting) => ({ meeting, at: await nextTimeOf(meeting) }));
  return (await Promise.all(all)).filter(({ at }) => at > 0).sort((a, b) => a.at - b.at);
}

export function NextMeeting() {
  const coming = useLoaded('coming meetings', loadComing, ({ type }) =>
    type.startsWith('meeting.'),
  );
  if (!coming.value?.length) return null;
  const [{ meeting, at }] = coming.value;
  return (
    <Section
      title={t('Next meeting')}
      aside={
        <a class="link" href="/calendar">
          {t('Calendar')}
        </a>
      }
    >
      <ul class="list">
        <Item
          lead={<DateTile at={at} />}
          href={`/${pathOf('meetings', meeting.id)}`}
          title={titleWords(meeting.id, meeting.title)}
        >
          {dayAndTime(at)}
          {meeting.place && (
            <small>
              <bdi>{meeting.place}</bdi>
            </small>
          )}
        </Item>
      </ul>
    </Section>
  );
}
