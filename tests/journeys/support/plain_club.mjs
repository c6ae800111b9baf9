// A BrowserClub whose people read each page before they tap. `jargon` collects what is not in a member's words.
import { closePage, fillIn, press, sees } from '../../web/support/browser.mjs';
import { jargonIn, jargonOn } from '../../web/support/plain_words.mjs';
import { tick } from '../../web/support/rules.mjs';
import { BrowserClub } from './browser_club.mjs';
import { DAY_MS } from './timed_club.mjs';

export class PlainClub extends BrowserClub {
  jargon = new Map(); // each finding, and where it was last seen
  faults = [];
  #pictures = 0;

  async #read({ page }) {
    for (const line of await jargonOn(page)) this.jargon.set(line, page.url());
    this.faults.push(...page.faults.splice(0));
  }

  // Taps links and buttons, one after the other.
  async tap(person, ...labels) {
    for (const label of labels) {
      await this.#read(person);
      await press(person.page, label);
    }
  }

  // Opens an address, and taps from there.
  async go(person, address, ...labels) {
    await this.visit(person, address);
    await this.tap(person, ...labels);
  }

  async see(person, ...texts) {
    for (const text of texts) await sees(person.page, text);
    await this.#read(person);
    await this.picture(person, `year-${String((this.#pictures += 1)).padStart(3, '0')}`);
  }

  // Taps a button that first says what it will do.
  async confirm(person, label, consequence) {
    await this.tap(person, label);
    await this.see(person, consequence);
    await this.tap(person, `Yes: ${label}`);
  }

  async fill({ page }, fields) {
    for (const [label, text] of Object.entries(fields)) {
      await fillIn(page, label, '');
      await page.keyboard.sendCharacter(text);
    }
  }

  async vote(person, answer) {
    await tick(person.page, answer);
    await this.tap(person, `Cast my vote: ${answer}`);
    await this.see(person, 'Your vote is in.');
  }

  // Closes all pages first, because their timers do not follow the clock.
  async pass(days) {
    for (const person of this.people) {
      if (person.page) await closePage(person.page);
      delete person.page;
    }
    await super.pass(days);
  }

  passUntil(ms) {
    return this.pass((ms - this.now) / DAY_MS);
  }

  async readMails() {
    await this.mail.collect?.();
    for (const { subject, text } of this.mail.mails)
      for (const line of jargonIn(`${subject}\n${text}`)) this.jargon.set(line, subject);
  }
}
