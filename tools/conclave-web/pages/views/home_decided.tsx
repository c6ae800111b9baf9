// The latest decisions and the next meeting, on Home.
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { t } from '../lib/language.tsx';
import { dayAndMonth, DateTile, dayAndTime } from '../lib/time.tsx';
import { Icon } from '../parts/icon.tsx';
import { DecisionItem, decisionPage, outcomeOf } from '../parts/outcome.tsx';
import { Empty, Item, Loaded, Section } from '../parts/parts.tsx';

const SHOWN = 5;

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

const Latest = ({ decision }: { decision: Api.Decision }) => (
  <a class="latest deep" href={decisionPage(decision)}>
    <span class="eyebrow">
      <Icon name="decided" />
      {t('Decided on {date}', { date: dayAndMonth(Number(decision.time)) })}
    </span>
    <span class="question">
      <bdi>{decision.tally.title}</bdi>
    </span>
    <span>{outcomeOf(decision)}</span>
  </a>
);

export function Decided() {
  const decisions = useLoaded(
    'decided lately',
    loadDecisions,
    (event) => event.type === 'poll.closed',
  );
  const [latest, ...earlier] = decisions.value ?? [];
  if (!latest)
    return (
      <Section title={t('Decided')}>
        <Loaded from={decisions}>
          {() => <Empty>{t('We have not decided anything yet.')}</Empty>}
        </Loaded>
      </Section>
    );
  return (
    <section class="stack tight">
      <h2 class="unseen">{t('Decided')}</h2>
      <Latest decision={latest} />
      <ul class="list bare">
        {earlier.map((decision) => (
          <DecisionItem key={decision.id} decision={decision} />
        ))}
      </ul>
    </section>
  );
}

export function NextMeeting() {
  const meeting = useAnswer('meetings', { coming: true, limit: 1 }, ({ type }) =>
    type.startsWith('meeting.'),
  ).value?.items.at(0);
  if (!meeting?.next) return null;
  const at = Number(meeting.next);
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
          title={meeting.title}
        >
          {dayAndTime(at)}
          {meeting.place && (
            <>
              {' '}
              · <bdi>{meeting.place}</bdi>
            </>
          )}
        </Item>
      </ul>
    </Section>
  );
}
