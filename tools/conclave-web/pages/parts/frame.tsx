// The frame around all pages: navigation, number of waiting items, state of the connection, and the
// member who is signed in.
import { Component, type ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { reloadAll } from '../lib/answer.ts';
import { useGuests } from '../lib/guests.ts';
import { useIdentity, useStoredKeys, useWaiting } from '../lib/keys.ts';
import { locale, t, tx, withKeySentences } from '../lib/language.tsx';
import { watchState, type State } from '../lib/live.ts';
import { reloadNames } from '../lib/names.ts';
import { useFields } from '../lib/pages.ts';
import { standingWords } from '../lib/people.ts';
import { useEndedKey, useOwnItems, useReader, type Reader } from '../lib/reader.ts';
import { isBorrowed } from '../lib/storage.ts';
import { needsAction } from '../lib/todo.ts';
import { useWayBackDue } from '../lib/way_back.ts';
import { Brand, LanguageChoice, useHello } from './brand.tsx';
import { Icon, type IconName } from './icon.tsx';
import { lazy } from './lazy.tsx';
import { IfMoved } from './moved_lazy.tsx';
import { Heading } from './parts.tsx';
import { Face } from './person.tsx';
import { PrivacyLink } from './privacy.tsx';
import { IfRestored } from './restored.tsx';

const GuestBar = lazy(async () => (await import('./borrowed.tsx')).GuestBar);
const Leaving = lazy(async () => (await import('./borrowed.tsx')).Leaving);
const Arriving = lazy(async () => (await import('./guest_pin.tsx')).Arriving);
const Locking = lazy(async () => (await import('./guest_pin.tsx')).Locking);
const LastStep = lazy(async () => (await withKeySentences(import('./spare_keys.tsx'))).LastStep);
const LockedOut = lazy(async () => (await import('./sign_out.tsx')).LockedOut);
const WithoutKey = lazy(async () => (await import('./without_key.tsx')).WithoutKey);
const sharedBrowser = () => withKeySentences(import('./shared_browser.tsx'));
const SharedBar = lazy(async () => (await sharedBrowser()).SharedBar);
const WhoIsIt = lazy(async () => (await sharedBrowser()).WhoIsIt);
const Awaited = lazy(async () => (await sharedBrowser()).Awaited);

/** The six places. Each has its own address first, and then those of the pages that lie in it. */
const places = (): [IconName, string, string[]][] => [
  ['home', t('Home'), ['/']],
  ['vote', t('Proposals'), ['/proposals', '/polls', '/submit']],
  ['calendar', t('Meetings'), ['/meetings']],
  ['decided', t('Decisions'), ['/decisions']],
  ['people', t('People'), ['/people', '/members', '/groups']],
  ['rules', t('Rules'), ['/rules']],
];
const morePages = () => [
  ['/calendar', t('Calendar')],
  ['/tasks', t('Tasks')],
  ['/reports', t('Reports')],
  ['/history', t('History')],
  ['/withheld', t('Taken down')],
  ['/verify', t('Check a receipt')],
  ['/cluster', t('Servers')],
  ['/licenses.txt', t('Licences')],
];
/** Pages that show a `Door` in place of the frame. */
const DOORS = ['/join', '/lost'];
/** Pages that work without reading the cluster. */
const OPEN_PLACES = ['/sign-in', '/account', '/keys', '/verify', '/mail'];
/**
 * Shorter outages are not shown, because a restart or the election of a leader takes about a
 * second.
 */
const PATIENCE_MS = 2000;
const FOUND_MS = 5000;

const isWithin = (place: string, path: string) =>
  place === '/' ? path === '/' : path === place || path.startsWith(`${place}/`);

export const isDoor = (path: string) => DOORS.some((door) => isWithin(door, path));

/** Shows a message in place of a page whose code has thrown an error. */
export class Boundary extends Component<object, { problem?: Error }> {
  static getDerivedStateFromError(problem: Error) {
    return { problem };
  }

  componentDidCatch(problem: Error) {
    reportError(problem); // shows the error in the browser's console
  }

  render() {
    const { problem } = this.state;
    if (!problem) return this.props.children;
    return (
      <>
        <Heading title={t('This page has failed')}>
          {t('This is a fault of the page, not yours. Nothing was sent because of it.')}
        </Heading>
        <p class="row">
          <button class="main" onClick={() => location.reload()}>
            {t('Load it again')}
          </button>
          <a href="/">{t('Go to Home')}</a>
        </p>
        <details>
          <summary>{t('For a report of the fault')}</summary>
          <pre>{problem.stack ?? problem.message}</pre>
        </details>
      </>
    );
  }
}

/** Returns true if `value` has been true for `ms`. */
function useLasting(value: boolean, ms: number) {
  const [lasting, setLasting] = useState(false);
  useEffect(() => {
    setLasting(false);
    if (!value) return undefined;
    const timer = setTimeout(() => setLasting(true), ms);
    return () => clearTimeout(timer);
  }, [value]);
  return value && lasting;
}

/** Tells the reader if the connection is lost or restored, and if the cluster has no leader. */
function Connection({ leaderless }: { leaderless: boolean }) {
  const [state, setState] = useState<State>('connecting');
  const [found, setFound] = useState(false);
  const told = useRef(false);
  useEffect(() => watchState(setState), []);
  const lost = useLasting(state === 'waiting', PATIENCE_MS);
  const halted = useLasting(leaderless, PATIENCE_MS);
  useEffect(() => {
    if (lost) told.current = true;
    if (state !== 'live' || !told.current) return undefined;
    told.current = false;
    setFound(true);
    const timer = setTimeout(() => setFound(false), FOUND_MS);
    return () => {
      clearTimeout(timer);
      setFound(false);
    };
  }, [lost, state]);
  return (
    <div class="connection" role="status">
      {lost && (
        <p class="note warn">
          {t('The connection is lost. What you see may be old; this page tries to reconnect.')}
        </p>
      )}
      {found && !lost && <p class="note good">{t('Connected again. This page is up to date.')}</p>}
      {halted && !lost && (
        <p class="note warn">
          {t('Too few of our servers run, so votes are not counted now, and pages cannot load.')}{' '}
          <a href="/cluster">{t('See the servers')}</a>
        </p>
      )}
    </div>
  );
}

/** Shows how many items of the to-do list wait for the member. */
const Count = ({ count, more }: { count: number; more: boolean }) =>
  count > 0 && (
    <span class="count">
      <span aria-hidden="true">
        {count.toLocaleString(locale)}
        {more && '+'}
      </span>
      <span class="unseen">
        {t({ one: '{count} thing needs you', other: '{count} things need you' }, { count })}
      </span>
    </span>
  );

/** Shown in place of pages that this reader may not see. */
const MembersOnly = () => (
  <div class="stack entry">
    <Heading title={t('For members')}>
      {t('Only members can read here.')} {t('This browser doesn’t know who you are.')}
    </Heading>
    <a class="button main big" href="/sign-in">
      {t('Sign in')}
    </a>
    <WithoutKey />
    <p class="small">{t('If you are new, ask a member for an invitation.')}</p>
  </div>
);

/** Shows who is signed in, as a link to their account. */
function Me({ reader: { id, member, chair, applicant }, path }: { reader: Reader; path: string }) {
  const name = chair === undefined ? '' : member?.name || id; // no id flashes while the name loads
  return (
    <a
      class="me row"
      href="/account"
      aria-current={isWithin('/account', path) ? 'page' : undefined}
    >
      <Face id={id} name={name} />
      <span class="grow">
        <b aria-hidden="true">
          <bdi>{name}</bdi>
        </b>
        {name && <span class="unseen">{tx('Signed in as {name}', { name })}</span>}
        <small>
          {chair ? t('Chair') : applicant && member ? standingWords(member) : t('Your account')}
        </small>
      </span>
    </a>
  );
}

/** Says who acts, if that could be in doubt. It stays in view. */
function Acting() {
  const who = useIdentity();
  const isShared = useStoredKeys().length > 1;
  const { guests } = useGuests();
  if (!who || !(isShared || guests.size > 0)) return null;
  const guest = isBorrowed() && guests.get(who.member);
  return (
    <aside class="acting screen-only" aria-label={t('Your account')}>
      {guest ? (
        <GuestBar guest={guest} />
      ) : (
        <SharedBar member={who.member} hasGuests={guests.size > 0} />
      )}
    </aside>
  );
}

/** Shows a page to those who may see it. */
function Gate({ path, children }: { path: string; children?: ComponentChildren }) {
  const who = useIdentity();
  const { guests, stage } = useGuests();
  const hasMembers = useStoredKeys().length > 0;
  const hadGuests = useRef(false);
  hadGuests.current ||= guests.size > 0;
  const waiting = useWaiting();
  const isPrivate = useHello()?.reads === 'members';
  const isWayBackDue = useWayBackDue(who?.member ?? '');
  const ended = useEndedKey();
  const isOpen = OPEN_PLACES.some((place) => isWithin(place, path));
  const page = () => {
    const guest = who && isBorrowed() && guests.get(who.member);
    // The pages for signing in first lead on to the page that the guest wanted.
    if (guest && stage === 'arriving' && path !== '/sign-in') return <Arriving guest={guest} />;
    if (guest && stage === 'locking') return <Locking guest={guest} />;
    if (who === null && (hasMembers || hadGuests.current) && (!isOpen || path === '/verify'))
      return <WhoIsIt />;
    if (who === null && isPrivate && !isOpen) return <MembersOnly />;
    if (who && ended && !isOpen) return <LockedOut who={who} status={ended.status} />;
    // A vote comes first, and asks for the way back when the ballot is in.
    if (isWayBackDue && !isOpen && !path.startsWith('/polls/')) return <LastStep />;
    return children;
  };
  return (
    <>
      {!isOpen &&
        !isBorrowed() &&
        waiting?.map((key) => <Awaited key={key.member} waiting={key} />)}
      {page()}
    </>
  );
}

export function Frame({ path, children }: { path: string; children?: ComponentChildren }) {
  const reader = useReader();
  const member = useEndedKey() ? '' : reader.id;
  const isVisitor = useIdentity() === null;
  const { stage } = useGuests();
  const known = useRef(member);
  useEffect(() => {
    if (known.current === member) return;
    known.current = member;
    reloadAll();
    reloadNames();
  }, [member]);
  const hello = useHello();
  const todo = useFields(
    member ? 'todo' : null,
    { member },
    ['kind', 'id'],
    (event) => event.type !== 'ballot.in' || event.member === member,
  ).value;
  const waiting = useOwnItems(todo?.items).filter((item) => needsAction(item, member));
  const isIn = (pages: string[]) => pages.some((page) => isWithin(page, path));
  const current = (...pages: string[]) => (isIn(pages) ? 'page' : undefined);
  if (stage === 'leaving') return <Leaving />;
  if (isDoor(path)) return <>{children}</>;
  return (
    <div class="app">
      <header>
        <a class="skip" href="#main">
          {t('Skip to the content')}
        </a>
        <Brand />
        <div class="tools">
          <a class="button" href="/search">
            <Icon name="search" />
            <span>{t('Search')}</span>
          </a>
          {member && (
            <a class="button" href="/new">
              <Icon name="plus" />
              <span>{t('New')}</span>
            </a>
          )}
        </div>
        <nav class="places" aria-label={t('Main')}>
          {places().map(([icon, name, pages]) => (
            <a href={pages[0]} aria-current={current(...pages)}>
              <Icon name={icon} />
              {name}
              {icon === 'home' && <Count count={waiting.length} more={todo?.more ?? false} />}
            </a>
          ))}
        </nav>
        {member && <Me reader={reader} path={path} />}
        {isVisitor && (
          <a class="button" href="/sign-in">
            {t('Sign in')}
          </a>
        )}
      </header>
      <div class="sheet">
        <Acting />
        <main id="main" tabindex={-1}>
          <Connection leaderless={hello?.leader === '0'} />
          <IfMoved />
          <IfRestored />
          <Gate path={path}>{children}</Gate>
        </main>
        <footer>
          <nav aria-label={t('More pages')}>
            {morePages().map(([page, name]) => (
              <a href={page} aria-current={current(page)}>
                {name}
              </a>
            ))}
            <PrivacyLink />
          </nav>
          <LanguageChoice />
        </footer>
      </div>
    </div>
  );
}
