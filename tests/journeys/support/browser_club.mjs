// A club whose people have only browsers, and one agent. CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import path from 'node:path';
import { closePage, launch, open } from '../../web/support/browser.mjs';
import { SITE } from './internet.mjs';
import { Agent } from './members.mjs';
import { TimedClub } from './timed_club.mjs';
import { keepMailedLink, loseStorageAndReturn } from '../../web/support/way_back.mjs';

export class BrowserClub extends TimedClub {
  static async prepare(t, deb) {
    const club = await super.prepare(t, deb);
    club.browser = await launch(t, 'chrome', {
      args: ['--no-sandbox', '--disable-gpu', ...club.internet.browserArguments],
      env: { ...process.env, ...club.clock.environment },
    });
    club.people = ['Alice', 'Bob', 'Cleo', 'Dan'].map((name) => ({
      name,
      address: `${name.toLowerCase()}@example.org`,
    }));
    [club.alice, club.bob, club.cleo, club.dan] = club.people;
    club.aria = new Agent(t, club.internet, 'Aria');
    Object.assign(club.aria.environment, club.clock.environment);
    return club;
  }

  // Opens an address on the person's phone, in place of the page that was open there.
  async visit(person, address = '/') {
    person.phone ??= await this.browser.createBrowserContext();
    if (person.page) await closePage(person.page);
    person.page = await open(person.phone, new URL(address, SITE).href, {
      width: 390,
      height: 844,
    });
    return person.page;
  }

  // Ends a newcomer's first visit with the code in their own mailbox.
  async keepWayBack(person) {
    person.mailedLink = await keepMailedLink(await this.visit(person));
  }

  // The person's phone forgets them, and they come back by the link that they have kept.
  async forgetAndReturn(person) {
    await loseStorageAndReturn(await this.visit(person), person.mailedLink, person.name);
  }

  async picture({ page }, name) {
    const directory = process.env.CONCLAVE_SCREENSHOTS;
    if (directory)
      await page.screenshot({ path: path.join(directory, `journey-${name}.png`), fullPage: true });
  }
}
