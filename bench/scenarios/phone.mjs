// How long a secret ballot takes on a slow phone, and whether its page stays responsive.
//
// A member votes in an election of 3 seats among 10 candidates, in Chromium with a slowed processor
// and a width of 390 px. Each round has a new poll and a newly loaded page. Prints the medians of
// the time from the tap until the page says that the vote is in, of the longest task of the page in
// that time, and of the number of values that the progress bar had. Chromium reports only tasks of
// more than 50 ms, so 0 means that there was none.
// It installs the npm packages of tests/process/second-client and tests/web.
//
//   --rounds N    ballots of each kind (default 5)
//   --slowdown N  how many times slower the processor is (default 6)
//   approval      the member ticks three candidates
//   stv           the member ranks three candidates
import { launch, open, signIn } from '../../tests/web/support/browser.mjs';
import { HiddenPolls } from '../../tests/web/support/hidden.mjs';
import { fillBallot, openElection, watchCasting } from '../../tests/web/support/phone.mjs';
import { Team } from '../../tests/web/support/world.mjs';
import { pause, startCluster } from '../lib/cluster.mjs';
import { medians, printHead, printRow, repeat } from '../lib/figures.mjs';
import { scope } from '../lib/scope.mjs';

const TOUCH_MS = 100; // how long the finger rests on the button

async function measureBallot(browser, polls, id, slowdown) {
  const page = await open(await browser.createBrowserContext(), polls.site);
  await page.setViewport({ width: 390, height: 800, hasTouch: true, isMobile: true });
  await signIn(page, polls.site, polls.team.keyFile('ada'));
  await page.goto(`${polls.site}/polls/${id}`);
  const button = await fillBallot(page, ['Chen', 'Hana', 'Emil']);
  await button.scrollIntoView();
  await page.evaluate(watchCasting);
  await page.emulateCPUThrottling(slowdown);
  await button.touchStart();
  await pause(TOUCH_MS);
  await button.touchEnd();
  const { ms, longestMs, values } = await page.evaluate(() => globalThis.watched);
  await page.browserContext().close();
  return { seconds: ms / 1000, longestMs, steps: values.length };
}

export default async function ({ parts, rounds, slowdown }) {
  const cluster = await startCluster({ web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  scope.after(() => team.close());
  for (const id of ['ada', 'ben']) await team.admit(id, { kind: 'person' });
  const polls = new HiddenPolls(cluster, team);
  const browser = await launch(scope);
  printHead('ballot', 'tap until it is in, s', 'longest task, ms', 'progress steps');
  for (const method of parts) {
    const runs = await repeat(rounds, async (round) => {
      await openElection(polls, `${method}-${round}`, method);
      return measureBallot(browser, polls, `${method}-${round}`, slowdown);
    });
    const { seconds, longestMs, steps } = medians(runs);
    printRow(method, seconds, longestMs, steps);
  }
}
