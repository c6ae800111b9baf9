// Casts secret ballots in an election of 3 seats among 10 candidates, and watches the page meanwhile.
import { press, sees, waitFor } from './browser.mjs';
import { settled } from './looks.mjs';

const SEATS = 3;
const CANDIDATES = 'Ana Bruno Chen Dalia Emil Farah Gus Hana Ivo Jun'.split(' ');
const POLICIES = {
  approval: { method: 'approval', most: SEATS, pass: [0, 1, '>='] },
  stv: { method: 'stv', tie: 'listed' },
};

// Opens the election `id` with one of POLICIES, and waits for its key.
export async function openElection(polls, id, method) {
  const title = 'Who joins the board?';
  const options = CANDIDATES.map((name) => ({ id: name.toLowerCase(), title: name }));
  await polls.team.submit('chair', 'policy.put', { id, policy: { title, ...POLICIES[method] } });
  const questions = [{ id: 'q', title, policy: id, winners: SEATS, options }];
  await polls.open(id, title, { hidden: 'secret', questions });
  await polls.ready(id);
}

// Chooses these candidates on the page of an election. Returns the button that casts the ballot.
export async function fillBallot(page, names) {
  for (const name of names) {
    const row = await waitFor(
      page,
      `the candidate ${name}`,
      (wanted) =>
        [...document.querySelectorAll('.ballot :is(.rank, label)')].find((each) =>
          each.innerText.includes(wanted),
        ),
      name,
    );
    await row.evaluate((element) => element.click());
  }
  await settled(page);
  if (await page.$('::-p-text(Review my ballot)')) {
    await press(page, 'Review my ballot');
    await sees(page, 'Is this your ballot?');
  }
  return page.$('.ballot button.main');
}

// Runs in the page. Watches it from the next click until it says that the vote is in. Then the
// promise `globalThis.watched` has the time, the longest task, and the values that the bar had.
// Browsers report only tasks of more than 50 ms, so the longest is 0 if there is none.
export function watchCasting() {
  const tasks = [];
  const values = [];
  let tappedMs;
  addEventListener('click', ({ timeStamp }) => (tappedMs ??= timeStamp), true);
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
  observer.observe({ type: 'longtask' });
  globalThis.watched = new Promise((resolve) => {
    const report = () => {
      const ms = performance.now() - tappedMs;
      const durations = [...tasks, ...observer.takeRecords()]
        .filter(({ startTime, duration }) => startTime + duration > tappedMs)
        .map(({ duration }) => duration);
      resolve({ ms, longestMs: Math.max(0, ...durations), values });
    };
    new MutationObserver((_, changes) => {
      const position = document.querySelector('.ballot progress')?.position ?? -1;
      if (position >= 0 && position !== values.at(-1)) values.push(position);
      if (document.querySelector('h1')?.textContent === 'Your vote is in.') {
        changes.disconnect();
        requestAnimationFrame(() => setTimeout(report)); // after the frame that shows it
      }
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
  });
}
