// The entry point: finds the page for the address, and shows it in the frame. Except for the home page, a page's code is loaded when needed.
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useArrival } from './lib/arrival.js';
import { html } from './lib/html.js';
import { follow } from './lib/live.js';
import { followLinks, match, useLocation } from './lib/router.js';
import { useToken } from './lib/token.js';
import { showInvisible } from './lib/visible.js';
import { Boundary, Frame } from './parts/frame.js';
import { NewKeys } from './parts/new_keys.js';
import { Heading } from './parts/parts.js';
import { Home } from './views/home.js';

/** The path of each page, and its component. A component gets the values in the path, and `search`. @type {[string, () => Promise<any>][]} */
const VIEWS = [
  ['/', async () => Home],
  ['/polls', async () => (await import('./views/polls.js')).Polls],
  ['/polls/:id', async () => (await import('./views/poll.js')).Poll],
  ['/decisions', async () => (await import('./views/decisions.js')).Decisions],
  ['/decisions/:poll/:question', async () => (await import('./views/decision.js')).Decision],
  ['/verify', async () => (await import('./views/verify.js')).Verify],
  ['/keys', async () => (await import('./views/keys.js')).Keys],
  ['/reports', async () => (await import('./views/reports.js')).Reports],
  ['/calendar', async () => (await import('./views/calendar.js')).Calendar],
  ['/meetings/:id', async () => (await import('./views/meeting.js')).Meeting],
  ['/history', async () => (await import('./views/history.js')).History],
  ['/cluster', async () => (await import('./views/cluster.js')).Cluster],
  ['/keys/add', async () => (await import('./views/keys_add.js')).AddKey],
  ['/proposals', async () => (await import('./views/proposals.js')).Proposals],
  ['/proposals/:id', async () => (await import('./views/proposal.js')).Proposal],
  ['/proposals/:id/revise', async () => (await import('./views/submit.js')).Revise],
  ['/submit', async () => (await import('./views/submit.js')).Submit],
  ['/tasks', async () => (await import('./views/tasks.js')).AllTasks],
  ['/members', async () => (await import('./views/members.js')).Members],
  ['/members/:id', async () => (await import('./views/member.js')).Member],
  ['/policies', async () => (await import('./views/policies.js')).Policies],
  ['/chair', async () => (await import('./views/chair.js')).Chair],
  ['/chair/admit', async () => (await import('./views/chair_admit.js')).AdmitMember],
  ['/chair/open-poll', async () => (await import('./views/chair_open_poll.js')).OpenPoll],
  ['/chair/meeting', async () => (await import('./views/chair_meeting.js')).NewMeeting],
  ['/chair/meetings/:id', async () => (await import('./views/chair_meeting.js')).ChangeMeeting],
  ['/chair/polls/:id', async () => (await import('./views/chair_end_poll.js')).EndPoll],
  ['/chair/proposals/:id', async () => (await import('./views/chair_move.js')).MoveProposal],
];

/** @param {string} path @returns {{load: () => Promise<any>, values: Record<string, string>} | null} */
function find(path) {
  for (const [pattern, load] of VIEWS) {
    const values = match(pattern, path);
    if (values) return { load, values };
  }
  return null;
}

const NotFound = () => html`<${Heading} title="There is no such page">Perhaps the address has a typing error, or the page has moved.</${Heading}>
  <p class="row"><a class="button main" href="/">Go to the first page</a><a href="/polls">All polls</a><a href="/proposals">All proposals</a></p>`;

/** Shown if the code of a page cannot be loaded. This happens after an update of the server, because it no longer has the old files. */
const NotLoaded = () => html`<${Heading} title="This page could not be loaded">The server may have been updated, or the connection is lost.</${Heading}>
  <p><button class="main" onClick=${() => location.reload()}>Load it again</button></p>`;

function App() {
  const { path, search } = useLocation();
  const [shown, show] = useState(/** @type {{path: string, View: any, values: any} | null} */ (null));
  useEffect(() => {
    const { load, values } = find(path) ?? { load: async () => NotFound, values: {} };
    let left = false;
    load().catch(() => NotLoaded).then((View) => { if (!left) show({ path, View, values }); });
    return () => { left = true; };
  }, [path]);
  useArrival(shown?.path);
  return html`<${Frame} path=${path}><${NewKeys} />
    ${shown && html`<${Boundary} key=${shown.path}><${shown.View} ...${shown.values} search=${search} /></${Boundary}>`}
  </${Frame}>`;
}

showInvisible();
followLinks();
useToken();
follow();
render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app')));
