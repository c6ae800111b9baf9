// Home: what needs the member, what is under way, and what was decided.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { allPending, type Pending } from '../lib/draft.ts';
import { readKept } from '../lib/kept.ts';
import { useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { useLosses } from '../lib/own_proofs.ts';
import { onlyOperates } from '../lib/people.ts';
import { useOwnItems, useReader, useReadsOnlyVotes, type Reader } from '../lib/reader.ts';
import { needsAction } from '../lib/todo.ts';
import { useHello } from '../parts/brand.tsx';
import { HasLeft, hasLeft } from '../parts/has_left.tsx';
import { lazy } from '../parts/lazy.tsx';
import { Loaded, Section, Status } from '../parts/parts.tsx';
import { IfLost } from '../parts/restored.tsx';
import { SpareOffer } from '../parts/spare_offer.tsx';
import { Troubles, useTroubles } from '../parts/troubles.tsx';
import { Answered, Decided } from './home_decided.tsx';
import { Todo } from './home_todo.tsx';
import { UnderWay } from './home_under_way.tsx';

const FirstRun = lazy(async () => (await import('../parts/first_run.tsx')).FirstRun);
const NextMeeting = lazy(async () => (await import('../parts/home_meetings.tsx')).NextMeeting);
const RunningMeetings = lazy(
  async () => (await import('../parts/home_meetings.tsx')).RunningMeetings,
);
const MailOffer = lazy(async () => (await import('../parts/mail_offer.tsx')).MailOffer);

/** Greets by the whole name, because its first word is the family name in many countries. */
function greeting(name: string) {
  const hour = new Date().getHours();
  if (hour >= 4 && hour < 12) return tx('Good morning, {name}.', { name });
  return hour >= 12 && hour < 18
    ? tx('Good afternoon, {name}.', { name })
    : tx('Good evening, {name}.', { name });
}

function needsOf(count: number, more: boolean) {
  if (more)
    return t(
      { one: 'More than {count} thing needs you.', other: 'More than {count} things need you.' },
      { count },
    );
  return count === 0
    ? t('Nothing needs you at the moment.')
    : t({ one: '{count} thing needs you.', other: '{count} things need you.' }, { count });
}

/** Suggests what a member can do whose to-do list is empty. */
function Idle({ reader: { id, member, active, applicant } }: { reader: Reader }) {
  if (hasLeft(member)) return null;
  if (applicant && member && !onlyOperates(member))
    return (
      <Status
        icon="clock"
        action={
          <a class="button" href={`/${pathOf('members', id)}`}>
            {t('See how far it is')}
          </a>
        }
      >
        {t('The members decide about your application now.')}
      </Status>
    );
  return (
    <Status
      tone="good"
      icon="check"
      action={
        active && (
          <a class="button" href="/submit">
            {t('Make a proposal')}
          </a>
        )
      }
    >
      {t('When a vote opens, or somebody asks you something, you will find it here.')}
    </Status>
  );
}

const Aside = () => (
  <div class="stack wide">
    <Decided />
    <Answered />
    <NextMeeting />
  </div>
);

function ForMember({ member }: { member: string }) {
  const reader = useReader();
  const todo = useAnswer('todo', { member }, () => true);
  const [outdated, setOutdated] = useState<Pending[]>([]);
  useEffect(() => {
    if (allPending(member).length > 0)
      import('../lib/cast.ts').then(({ resume }) => resume(member)).then(setOutdated);
  }, [member]);
  const me = reader.member;
  const items = useOwnItems(todo.value?.items);
  const restores = items.filter(({ kind }) => kind === 'restored');
  const waiting = items.filter((item) => needsAction(item, member) && !restores.includes(item));
  const meetings = items.filter(({ kind }) => kind === 'meeting');
  const running = meetings.filter(({ due }) => Number(due) <= Date.now());
  const news = items.filter((item) => !needsAction(item, member) && !running.includes(item));
  const troubles = useTroubles()?.items ?? [];
  const losses = useLosses(useHello()?.restored ? member : '');
  const unlisted = losses.value?.filter(({ fate }) => fate !== 'open') ?? [];
  const count = waiting.length + troubles.length + restores.length + unlisted.length;
  const readsLittle = useReadsOnlyVotes();
  // The list of first steps says what to do.
  const isStarting = count === 0 && reader.chair && !readKept('first steps hidden');
  const isOnlyMeeting = count === 0 && running.length > 0;
  return (
    <>
      <header class="stack tight">
        <h1 tabindex={-1} data-title={t('Home')}>
          {me ? greeting(me.name || member) : t('Home')}
        </h1>
        {!isStarting && !isOnlyMeeting && !hasLeft(me) && (
          <p class="lead">{todo.value && needsOf(count, todo.value.more)}</p>
        )}
      </header>
      {outdated.map(({ poll, title }) => (
        <p class="note warn" role="status">
          {tx(
            'A ballot for {vote} waited in this browser. It does not count, because you have voted since.',
            {
              vote: (
                <a href={`/${pathOf('polls', poll)}`}>
                  <bdi>{title}</bdi>
                </a>
              ),
            },
          )}
        </p>
      ))}
      <div class="columns">
        <div class="stack wide">
          {meetings.length > 0 && (
            <RunningMeetings todo={todo} meetings={meetings} running={running} />
          )}
          {troubles.length > 0 && (
            <Section title={t('Server alerts')} aside={<a href="/cluster">{t('Servers')}</a>}>
              <Troubles items={troubles} />
            </Section>
          )}
          {restores.length > 0 && <Todo items={restores} member={member} />}
          <IfLost from={losses} isOnHome />
          {reader.chair && <FirstRun />}
          <section class="stack tight" aria-label={t('For you')}>
            {me && hasLeft(me) && <HasLeft member={me} />}
            {me?.status === 'suspended' && (
              <Status tone="warn" icon="warning">
                {t('You are suspended: you can vote only in polls that were open before.')}
              </Status>
            )}
            <Loaded from={todo}>
              {() =>
                waiting.length > 0 ? (
                  <Todo items={waiting} member={member} />
                ) : (
                  me && count === 0 && !isStarting && !isOnlyMeeting && <Idle reader={reader} />
                )
              }
            </Loaded>
          </section>
          {news.length > 0 && (
            <Section title={t('Good to know')}>
              <Todo items={news} member={member} />
            </Section>
          )}
          <SpareOffer />
          <MailOffer />
          {!readsLittle && (todo.value || todo.problem) && (
            <UnderWay reader={reader} todo={items} />
          )}
        </div>
        {!readsLittle && <Aside />}
      </div>
    </>
  );
}

function ForVisitor() {
  const name = useHello()?.name;
  return (
    <>
      <header class="stack tight">
        <h1 tabindex={-1} data-title={t('Home')}>
          {name ? tx('Welcome to {name}.', { name }) : t('Home')}
        </h1>
        <p class="lead">{t('Here we propose, discuss and decide together.')}</p>
      </header>
      <div class="columns">
        <div class="stack wide">
          <Status
            icon="people"
            action={
              <a class="button main" href="/sign-in">
                {t('Sign in')}
              </a>
            }
          >
            {t('Members sign in to vote. If you are new, ask a member for an invitation.')}
          </Status>
          <UnderWay reader={useReader()} todo={[]} />
        </div>
        <Aside />
      </div>
    </>
  );
}

export function Home() {
  const who = useIdentity();
  if (who === undefined) return null;
  return who ? <ForMember key={who.member} member={who.member} /> : <ForVisitor />;
}
