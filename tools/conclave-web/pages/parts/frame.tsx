// The frame around all pages: navigation, number of waiting items, state of the connection, and the
// member who is signed in.
import { Component, type ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { reloadAll, useAnswer } from '../lib/answer.ts';
import { useIdentity } from '../lib/keys.ts';
import { watchState, type State } from '../lib/live.ts';
import { useReader } from '../lib/reader.ts';
import { Heading } from './parts.tsx';

const PLACES = [
  ['/', 'Home'],
  ['/polls', 'Polls'],
  ['/proposals', 'Proposals'],
  ['/tasks', 'Tasks'],
  ['/decisions', 'Decisions'],
  ['/calendar', 'Calendar'],
  ['/members', 'Members'],
  ['/reports', 'Reports'],
];
/** Pages that work without reading the cluster. */
const OPEN_PLACES = ['/keys', '/verify'];
/**
 * Shorter outages are not shown, because a restart or the election of a leader takes about a
 * second.
 */
const PATIENCE_MS = 2000;
const FOUND_MS = 5000;

const isWithin = (place: string, path: string) =>
  place === '/' ? path === '/' : path === place || path.startsWith(`${place}/`);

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
        <Heading title="This page has failed">
          This is a fault of the page, not yours. Nothing was sent because of it.
        </Heading>
        <p class="row">
          <button class="main" onClick={() => location.reload()}>
            Load it again
          </button>
          <a href="/">Go to the first page</a>
        </p>
        <details>
          <summary>For a report of the fault</summary>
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
          The connection is lost. What you see may be old; this page tries to reconnect.
        </p>
      )}
      {found && !lost && <p class="note good">Connected again. This page is up to date.</p>}
      {halted && !lost && (
        <p class="note warn">
          You can read everything, but votes are not counted at the moment, because too few servers
          of the cluster run. <a href="/cluster">See the cluster</a>
        </p>
      )}
    </div>
  );
}

/** Shows how many items of the to-do list wait for the member. */
const Count = ({ count, more }: { count: number; more: boolean }) =>
  count > 0 && (
    <>
      {' '}
      <span class="count">
        {count}
        {more && '+'}
        <span class="hidden"> {count === 1 ? 'thing waits' : 'things wait'} for you</span>
      </span>
    </>
  );

/** Shown in place of pages that this reader may not see. */
const MembersOnly = () => (
  <>
    <Heading title="For members">Only members can read here.</Heading>
    <p>
      <a class="button main" href="/keys">
        Sign in or make a key
      </a>
    </p>
    <p>If you are new, make a key: the page then gives you a link for whoever admits members.</p>
  </>
);

export function Frame({ path, children }: { path: string; children?: ComponentChildren }) {
  const { id: member, member: me, chair, bound, powers } = useReader();
  const isVisitor = useIdentity() === null;
  const [menu, setMenu] = useState(false);
  const known = useRef(member);
  useEffect(() => setMenu(false), [path]);
  useEffect(() => {
    if (known.current !== member) reloadAll();
    known.current = member;
  }, [member]);
  const start = useAnswer(
    '',
    {},
    (event) => event.type === 'cluster.changed' || event.type === 'leader.changed',
  ).value;
  const todo = useAnswer(
    member ? 'todo' : null,
    { member },
    (event) => event.type !== 'ballot.in' || event.member === member,
  ).value;
  const count = <Count count={todo?.items.length ?? 0} more={todo?.more ?? false} />;
  const isClosed =
    isVisitor && start?.reads === 'members' && !OPEN_PLACES.some((place) => isWithin(place, path));
  const places = [
    ...PLACES,
    ...(bound ? [['/constitution', 'Constitution']] : []),
    ...(chair || powers.length > 0 ? [['/chair', chair ? 'Chair' : 'Powers']] : []),
  ];
  return (
    <>
      <a class="skip" href="#main">
        Skip to the content
      </a>
      <header class="top" onKeyDown={({ key }) => key === 'Escape' && setMenu(false)}>
        <div>
          <a class="brand" href="/">
            {start?.name ?? 'Conclave'}
          </a>
          <button
            class="menu"
            aria-expanded={menu}
            aria-controls="pages"
            onClick={() => setMenu(!menu)}
          >
            Menu{!menu && count}
          </button>
          <nav id="pages" class={menu ? 'open' : ''} aria-label="Pages">
            {places.map(([place, name]) => (
              <a href={place} aria-current={isWithin(place, path) ? 'page' : undefined}>
                {name}
                {place === '/' && count}
              </a>
            ))}
          </nav>
          <a class="who" href="/keys" aria-current={isWithin('/keys', path) ? 'page' : undefined}>
            {member ? (
              <>
                <span class="hidden">Signed in as </span>
                {me?.name || member}
              </>
            ) : (
              'Sign in'
            )}
          </a>
        </div>
      </header>
      <main id="main" tabindex={-1}>
        <Connection leaderless={start?.leader === '0'} />
        {isClosed ? <MembersOnly /> : children}
      </main>
      <footer>
        <nav aria-label="More pages">
          {!bound && <a href="/constitution">Constitution</a>}
          <a href="/history">History</a>
          <a href="/cluster">Cluster</a>
          <a href="/verify">Check a receipt</a>
          <a href="/licenses.txt">Licences</a>
        </nav>
      </footer>
    </>
  );
}
