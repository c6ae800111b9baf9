// The last step of joining, and the return of a member whose browser has forgotten them.
import { press, sees, waitFor } from './browser.mjs';
import { clearStorage } from './people.mjs';

// Returns the recipient, the subject, the text and the link of the draft that the page offers.
export async function draftIn(page) {
  const found = await waitFor(
    page,
    'the draft of a mail',
    () => document.querySelector('a[href^="mailto:"]')?.href,
  );
  const { pathname: to, searchParams: fields } = new URL(await found.jsonValue());
  const text = fields.get('body');
  return { to, subject: fields.get('subject'), text, link: /^http\S+/m.exec(text)[0] };
}

// Lets a member keep the mailed code, where the page offers a way back. Returns the mail's link.
export async function keepMailedLink(page) {
  await sees(page, 'Get back in next time');
  const hasPasskeys = await page.evaluate(() => document.body.innerText.includes('Save a passkey'));
  await press(page, hasPasskeys ? 'Get a recovery code instead' : 'Get a recovery code');
  const { link } = await draftIn(page);
  await press(page, 'I have kept it');
  return link;
}

// Deletes the browser's storage, as Safari does after a week, and signs in with the mailed link.
export async function loseStorageAndReturn(page, link, name) {
  await clearStorage(page);
  await page.goto(link);
  await press(page, `Sign in as ${name}`);
  await sees(page, `Signed in as ${name}`);
  await waitFor(page, 'the end of signing in', () => !location.pathname.endsWith('/sign-in'));
}

// Declines the way back, in any language, where the page asks a newcomer for it.
export async function declineWayBack(page) {
  await page.bringToFront();
  for (const button of ['button.link', '.ask button']) {
    const selector = `[aria-labelledby=spare-offer] ${button}`;
    const found = await waitFor(
      page,
      selector,
      (wanted) => document.querySelector(wanted),
      selector,
    );
    await found.evaluate((element) => element.click());
  }
}
