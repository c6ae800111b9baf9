// The entry point: finds the page for the address, and shows it in the frame. Except for the home
// page, a page's code is loaded when needed.
import { render, type ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useArrival } from './lib/arrival.ts';
import { follow, watchState } from './lib/live.ts';
import { followLinks, match, useLocation } from './lib/router.ts';
import { useToken } from './lib/token.ts';
import { showInvisible } from './lib/visible.ts';
import { loadWords, wordsLoaded } from './lib/words.ts';
import { Boundary, Frame } from './parts/frame.tsx';
import { NewKeys } from './parts/new_keys.tsx';
import { Heading } from './parts/parts.tsx';
import { Home } from './views/home.tsx';

/** The component of a page. It gets the values in its path, and the query of the address. */
type View = ComponentType<Record<'id' | 'poll' | 'question', string> & { search: URLSearchParams }>;
type Values = Record<string, string>;

/** The path of each page, and its component. */
const VIEWS: [string, () => Promise<View>][] = [
  ['/', async () => Home],
  ['/polls', async () => (await import('./views/polls.tsx')).Polls],
  ['/polls/:id', async () => (await import('./views/poll.tsx')).Poll],
  ['/decisions', async () => (await import('./views/decisions.tsx')).Decisions],
  ['/decisions/:poll/:question', async () => (await import('./views/decision.tsx')).Decision],
  ['/verify', async () => (await import('./views/verify.tsx')).Verify],
  ['/keys', async () => (await import('./views/keys.tsx')).Keys],
  ['/reports', async () => (await import('./views/reports.tsx')).Reports],
  ['/calendar', async () => (await import('./views/calendar.tsx')).Calendar],
  ['/meetings/:id', async () => (await import('./views/meeting.tsx')).Meeting],
  ['/history', async () => (await import('./views/history.tsx')).History],
  ['/cluster', async () => (await import('./views/cluster.tsx')).Cluster],
  ['/keys/add', async () => (await import('./views/keys_add.tsx')).AddKey],
  ['/proposals', async () => (await import('./views/proposals.tsx')).Proposals],
  ['/proposals/:id', async () => (await import('./views/proposal.tsx')).Proposal],
  ['/proposals/:id/revise', async () => (await import('./views/submit.tsx')).Revise],
  ['/submit', async () => (await import('./views/submit.tsx')).Submit],
  ['/tasks', async () => (await import('./views/tasks.tsx')).AllTasks],
  ['/members', async () => (await import('./views/members.tsx')).Members],
  ['/members/:id', async () => (await import('./views/member.tsx')).Member],
  ['/groups', async () => (await import('./views/groups.tsx')).Groups],
  ['/groups/:id', async () => (await import('./views/groups.tsx')).Group],
  ['/constitution', async () => (await import('./views/constitution.tsx')).Constitution],
  ['/notices', async () => (await import('./views/notices.tsx')).Notices],
  ['/policies', async () => (await import('./views/policies.tsx')).Policies],
  ['/chair', async () => (await import('./views/chair.tsx')).Chair],
  ['/chair/admit', async () => (await import('./views/chair_admit.tsx')).AdmitMember],
  ['/chair/open-poll', async () => (await import('./views/chair_open_poll.tsx')).OpenPoll],
  ['/chair/meeting', async () => (await import('./views/chair_meeting.tsx')).NewMeeting],
  ['/chair/meetings/:id', async () => (await import('./views/chair_meeting.tsx')).ChangeMeeting],
  ['/chair/polls/:id', async () => (await import('./views/chair_end_poll.tsx')).EndPoll],
  ['/chair/proposals/:id', async () => (await import('./views/chair_move.tsx')).MoveProposal],
];

function find(path: string): { load: () => Promise<View>; values: Values } | null {
  for (const [pattern, load] of VIEWS) {
    const values = match(pattern, path);
    if (values) return { load, values };
  }
  return null;
}

const NotFound = () => (
  <>
    <Heading title="There is no such page">
      Perhaps the address has a typing error, or the page has moved.
    </Heading>
    <p class="row">
      <a class="button main" href="/">
        Go to the first page
      </a>
      <a href="/polls">All polls</a>
      <a href="/proposals">All proposals</a>
    </p>
  </>
);

/**
 * Shown if the code of a page cannot be loaded. This happens after an update of the server, because
 * it no longer has the old files.
 */
const NotLoaded = () => (
  <>
    <Heading title="This page could not be loaded">
      The server may have been updated, or the connection is lost.
    </Heading>
    <p>
      <button class="main" onClick={() => location.reload()}>
        Load it again
      </button>
    </p>
  </>
);

const NO_VALUES = { id: '', poll: '', question: '' };

function App() {
  const { path, search } = useLocation();
  const [shown, show] = useState<{ path: string; View: View; values: Values } | null>(null);
  useEffect(() => {
    const { load, values } = find(path) ?? { load: async () => NotFound, values: {} };
    let left = false;
    Promise.all([load().catch(() => NotLoaded), loadWords()]).then(([View]) => {
      if (!left) show({ path, View, values });
    });
    return () => {
      left = true;
    };
  }, [path]);
  useEffect(() => {
    // Render again when the message catalogue arrives, which is after the page if the cluster was
    // slow or down.
    wordsLoaded.then(() => show((present) => present && { ...present }));
    return watchState((state) => state === 'live' && loadWords());
  }, []);
  useArrival(shown?.path);
  return (
    <Frame path={path}>
      <NewKeys />
      {shown && (
        <Boundary key={shown.path}>
          <shown.View {...NO_VALUES} {...shown.values} search={search} />
        </Boundary>
      )}
    </Frame>
  );
}

showInvisible();
followLinks();
useToken();
follow();
const root = document.getElementById('app');
if (root) render(<App />, root);
