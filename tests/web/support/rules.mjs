// Steps on the page of the rules.
import { choose, fieldOf, press, waitFor } from './browser.mjs';

// Taps these words in the rule with this title, lets `fill` use the dialog, and puts the value in the draft.
export async function editRule(page, title, words, fill) {
  await page.bringToFront();
  await waitFor(page, 'the end of an earlier dialog', () => !document.querySelector('dialog'));
  const button = await waitFor(page, `"${words}" in the rule "${title}"`, (rule, wanted) => [...document.querySelectorAll('.rules > li')]
    .filter((item) => item.querySelector('h3 bdi')?.textContent === rule).flatMap((item) => [...item.querySelectorAll('button.value')])
    .find((each) => each.querySelector('bdi')?.textContent === wanted), title, words);
  await button.focus();
  await page.keyboard.press('Enter');
  await fill();
  await press(page, 'Put it in the draft');
  await waitFor(page, 'the end of the dialog', () => !document.querySelector('dialog'));
}

// Chooses the radio button or checkbox with this label.
export async function tick(page, label) {
  await (await fieldOf(page, label)).focus();
  await page.keyboard.press('Space');
}

// Answers the questions of the club's template: an annual meeting in `days`, and the names of the first board.
export async function answerClub(page, board, days = 300) {
  const day = new Date(await page.evaluate(() => Date.now()) + days * 86_400_000).toISOString().slice(0, 10);
  await choose(page, 'Date and time', `${day.replace('-02-29', '-02-28')}T19:00`); // no yearly meeting is on a leap day
  await press(page, 'nobody yet');
  for (const name of board) await tick(page, name);
  await press(page, 'Put it in the draft');
  await waitFor(page, 'the end of the dialog', () => !document.querySelector('dialog'));
}
