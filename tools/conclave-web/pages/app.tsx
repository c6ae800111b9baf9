// The entry point: finds the page for the address, and shows it in the frame. Except for the home
// page, a page's code is loaded when needed.
import { render, type ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { gateway } from './lib/api.ts';
import { useArrival } from './lib/arrival.ts';
import { identity } from './lib/keys.ts';
import { loadSentences, t } from './lib/language.tsx';
import { follow, watchState } from './lib/live.ts';
import { useMailLanguage } from './lib/mail_language.ts';
import { ROOT } from './lib/root.ts';
import { followLinks, match, useLocation } from './lib/router.ts';
import { showInvisible } from './lib/visible.ts';
import { loadWords, wordsLoaded } from './lib/words.ts';
import { BackToMeeting } from './parts/back_to_meeting.tsx';
import { Boundary, Frame, isDoor } from './parts/frame.tsx';
import { NewKeys } from './parts/new_keys.tsx';
import { Heading } from './parts/parts.tsx';
import { Home } from './views/home.tsx';

/** The component of a page. It gets the values in its path, and the query of the address. */
type View = ComponentType<Record<'id' | 'poll' | 'question', string> & { search: URLSearchParams }>;
type Values = Record<string, string>;

/** The path of each page, and its component. */
const VIEWS: [string, () => Promise<View>][] = [
  ['/', async () => Home],
  ['/search', async () => (await import('./views/search.tsx')).Search],
  ['/new', async () => (await import('./views/new.tsx')).New],
  ['/polls', async () => (await import('./views/polls.tsx')).Polls],
  ['/polls/:id', async () => (await import('./views/poll.tsx')).Poll],
  ['/decisions', async () => (await import('./views/decisions.tsx')).Decisions],
  ['/decisions/:poll/:question', async () => (await import('./views/decision.tsx')).Decision],
  ['/verify', async () => (await import('./views/verify.tsx')).Verify],
  ['/reports', async () => (await import('./views/reports.tsx')).Reports],
  ['/calendar', async () => (await import('./views/calendar.tsx')).Calendar],
  ['/meetings', async () => (await import('./views/meetings.tsx')).Meetings],
  ['/meetings/:id', async () => (await import('./views/meeting.tsx')).Meeting],
  ['/meetings/:id/minutes', async () => (await import('./views/meeting_minutes.tsx')).Minutes],
  ['/meetings/:id/screen', async () => (await import('./views/meeting_screen.tsx')).Screen],
  ['/history', async () => (await import('./views/history.tsx')).History],
  ['/cluster', async () => (await import('./views/cluster.tsx')).Cluster],
  ['/proposals', async () => (await import('./views/proposals.tsx')).Proposals],
  ['/proposals/:id', async () => (await import('./views/proposal.tsx')).Proposal],
  ['/proposals/:id/attach', async () => (await import('./views/attach.tsx')).Attach],
  ['/proposals/:id/revise', async () => (await import('./views/submit.tsx')).Revise],
  ['/submit', async () => (await import('./views/submit.tsx')).Submit],
  ['/tasks', async () => (await import('./views/tasks.tsx')).AllTasks],
  ['/join', async () => (await import('./views/join.tsx')).Join],
  ['/sign-in', async () => (await import('./views/sign_in.tsx')).SignIn],
  ['/mail/confirm', async () => (await import('./views/mail.tsx')).ConfirmAddress],
  ['/mail/unsubscribe', async () => (await import('./views/mail.tsx')).Unsubscribe],
  ['/lost', async () => (await import('./views/lost.tsx')).Lost],
  ['/lost/stop', async () => (await import('./views/lost.tsx')).StopRecovery],
  ['/account', async () => (await import('./views/account.tsx')).Account],
  ['/keys/add', async () => (await import('./views/account_add.tsx')).AddKey],
  ['/people', async () => (await import('./views/people.tsx')).People],
  ['/people/invite', async () => (await import('./views/people_invite.tsx')).Invite],
  ['/people/links', async () => (await import('./views/people_links.tsx')).OpenLinks],
  ['/people/recover', async () => (await import('./views/people_recover.tsx')).Recover],
  ['/members/:id', async () => (await import('./views/member.tsx')).Member],
  ['/groups', async () => (await import('./views/groups.tsx')).Groups],
  ['/groups/:id', async () => (await import('./views/groups.tsx')).Group],
  ['/rules', async () => (await import('./views/rules.tsx')).Rules],
  ['/rules/start', async () => (await import('./views/rules_start.tsx')).RulesStart],
  ['/settings', async () => (await import('./views/settings.tsx')).Settings],
  ['/notices', async () => (await import('./views/notices.tsx')).Notices],
  ['/withheld', async () => (await import('./views/withheld.tsx')).Withheld],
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
    <Heading title={t('There is no such page')}>
      {t('Perhaps the address has a typing error, or the page has moved.')}
    </Heading>
    <p class="row">
      <a class="button main" href="/">
        {t('Go to Home')}
      </a>
      <a class="button" href="/search">
        {t('Search')}
      </a>
    </p>
  </>
);

/**
 * Shown if the code of a page cannot be loaded. This happens after an update of the server, because
 * it no longer has the old files.
 */
const NotLoaded = () => (
  <>
    <Heading title={t('This page could not be loaded')}>
      {t('The server may have been updated, or the connection is lost.')}
    </Heading>
    <p>
      <button class="main" onClick={() => location.reload()}>
        {t('Load it again')}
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
    Promise.all([load().catch(() => NotLoaded), loadWords(), loadSentences(path), identity()]).then(
      ([View]) => {
        if (!left) show({ path, View, values });
      },
    );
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
  useMailLanguage();
  useArrival(shown?.path);
  return (
    <Frame path={shown?.path ?? path}>
      {!isDoor(shown?.path ?? path) && <NewKeys />}
      <BackToMeeting path={shown?.path ?? path} />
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
gateway.reader = identity;
follow();
const root = document.getElementById('app');
loadSentences(location.pathname.slice(ROOT.length) || '/').then(
  () => root && render(<App />, root),
);
