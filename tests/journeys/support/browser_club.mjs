// A club whose people have only browsers, and one agent. Hosts and members share a wall clock that the test sets forward, so the template's rules
// stay as they are. CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import { generateKeyPairSync } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { Host } from '../../hosts/support/hosts.mjs';
import { Clock } from '../../process/support/clock.mjs';
import { until } from '../../process/support/cluster.mjs';
import { launch, open } from '../../web/support/browser.mjs';
import { bearer } from '../../web/support/token.mjs';
import { Club } from './club.mjs';
import { Internet, SITE } from './internet.mjs';
import { install } from './manual.mjs';
import { Agent } from './members.mjs';

const DAY_MS = 86_400_000;
const SHARED = '/run/lab/shared'; // /lab on the hosts
const USE_CLOCK = `
printf '%s\\n' LD_PRELOAD=/lab/clock.so CHAOS_CLOCK_FILE=/lab/clock >/etc/clock.env
mkdir /etc/systemd/system/conclave-.service.d
printf '%s\\n' [Service] EnvironmentFile=/etc/clock.env >/etc/systemd/system/conclave-.service.d/clock.conf
echo 'Defaults env_file=/etc/clock.env' >/etc/sudoers.d/clock`;

export class BrowserClub extends Club {
  #offsetMs = 0;
  clock = new Clock(`${SHARED}/clock`);

  static async prepare(t, deb = process.env.CONCLAVE_PACKAGE) {
    const club = new BrowserClub();
    fs.copyFileSync(club.clock.environment.LD_PRELOAD, `${SHARED}/clock.so`);
    club.internet = await Internet.start(t);
    club.mail = club.internet.mail;
    await club.rentHosts(['one', 'two', 'three'], deb);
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

  // Starts hosts that have nothing but the package, and points the site's name at them.
  async rentHosts(names, deb = process.env.CONCLAVE_PACKAGE) {
    this.hosts = await Host.boot(names, null);
    await Promise.all(
      this.hosts.map(async (host) => {
        await host.run(USE_CLOCK);
        await install(host, deb);
        await this.internet.introduce(host);
      }),
    );
    await this.internet.pointSiteAt(this.hosts);
  }

  // Opens an address on the person's phone, in place of the page that was open there.
  async visit(person, address = '/') {
    person.phone ??= await this.browser.createBrowserContext();
    await person.page?.close();
    person.page = await open(person.phone, new URL(address, SITE).href, {
      width: 390,
      height: 844,
    });
    return person.page;
  }

  async picture({ page }, name) {
    const directory = process.env.CONCLAVE_SCREENSHOTS;
    if (directory)
      await page.screenshot({ path: path.join(directory, `journey-${name}.png`), fullPage: true });
  }

  // Lets a little more than these days pass, and waits until the gateways tell pages the new time, and check tokens by it.
  async pass(days) {
    this.#offsetMs += days * DAY_MS + 60_000;
    this.clock.set(this.#offsetMs);
    const reachedMs = Date.now() + this.#offsetMs - 60_000;
    for (const host of this.hosts) {
      await until('the new time', async () => {
        const { status, body } = await this.internet.request(host, `${SITE}/api/v1/`);
        if (status !== 200 || Number(JSON.parse(body).time) <= reachedMs) return false;
        const cluster = Buffer.from(JSON.parse(body).cluster, 'hex');
        const token = bearer({
          cluster,
          member: 'nobody',
          key: generateKeyPairSync('ed25519'),
          notAfter: reachedMs + 600_000,
        });
        const refusal = await this.internet.request(
          host,
          `${SITE}/api/v1/members`,
          '--header',
          `Authorization: ${token.Authorization}`,
        );
        return refusal.status === 401 && !refusal.body.includes('15 minutes at most');
      });
    }
  }
}
