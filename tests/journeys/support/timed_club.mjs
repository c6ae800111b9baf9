// A club whose hosts and members share a wall clock that the test sets forward, so a template's rules stay as they are.
import { generateKeyPairSync } from 'node:crypto';
import fs from 'node:fs';
import { Host } from '../../hosts/support/hosts.mjs';
import { Clock } from '../../process/support/clock.mjs';
import { until } from '../../process/support/cluster.mjs';
import { bearer } from '../../web/support/token.mjs';
import { Club } from './club.mjs';
import { Internet, SITE } from './internet.mjs';
import { install } from './manual.mjs';

export const DAY_MS = 86_400_000;
const SHARED = '/run/lab/shared'; // /lab on the hosts
const USE_CLOCK = `
printf '%s\\n' LD_PRELOAD=/lab/clock.so CHAOS_CLOCK_FILE=/lab/clock >/etc/clock.env
mkdir /etc/systemd/system/conclave-.service.d
printf '%s\\n' [Service] EnvironmentFile=/etc/clock.env >/etc/systemd/system/conclave-.service.d/clock.conf
echo 'Defaults env_file=/etc/clock.env' >/etc/sudoers.d/clock`;

export class TimedClub extends Club {
  #offsetMs = 0;
  clock = new Clock(`${SHARED}/clock`);

  static async prepare(t, deb = process.env.CONCLAVE_PACKAGE) {
    const club = new this();
    fs.copyFileSync(club.clock.environment.LD_PRELOAD, `${SHARED}/clock.so`);
    club.internet = await Internet.start(t);
    club.mail = club.internet.mail;
    await club.rentHosts(['one', 'two', 'three'], deb);
    return club;
  }

  get now() {
    return Date.now() + this.#offsetMs;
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

  // Lets a little more than these days pass.
  advance(days) {
    this.#offsetMs += Math.round(days * DAY_MS) + 60_000;
    this.clock.set(this.#offsetMs);
  }

  // Does the same, and waits until the gateways tell pages the new time, and check tokens by it.
  async pass(days) {
    this.advance(days);
    const reachedMs = this.now - 60_000;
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
