// Lets a release store what lives outside the nodes, and goes on from there with today's programs:
// the hosts' settings, trustees in the middle of hidden polls, a context, receipts, the mailer, and
// the state of `agent` and `notify`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { Hosts } from '../../process/support/hosts.mjs';
import { awaitRaise, HOLD, versionOf } from '../../process/support/versions.mjs';
import { Relay, signMail } from '../../web/support/mail.mjs';
import { Team } from '../../web/support/world.mjs';
import { offline } from './files.mjs';
import { noteMade, resume } from './reopen.mjs';

const PARTS = ['node', 'web', 'trustee'];
const NUMBERS = [1, 2, 3];
const ADDRESS = 'alice@example.org';

class Deployment extends Hosts {
  offsetMs = 0; // of the programs' clock

  // Runs a command of the member aria, who has a home directory with a context.
  async aria(words, input) {
    const unset = [
      'CONCLAVE_ENDPOINTS',
      'CONCLAVE_CA',
      'CONCLAVE_KEY',
      'CONCLAVE_RECEIPTS',
      'XDG_CONFIG_HOME',
      'XDG_STATE_HOME',
      'XDG_DATA_HOME',
    ];
    const environment = {
      ...Object.fromEntries(unset.map((name) => [name, undefined])),
      HOME: this.file('aria'),
    };
    const { status, out, error } = await this.conclave(['--timeout', '60s', ...words], {
      environment,
      input,
    });
    assert.equal(status, 0, `conclave ${words.join(' ')}\n${error}`);
    return out;
  }

  // Runs aria's agent and notifier once. Returns the polls that each of them was given. Aria
  // does not vote, so only the stored attempt keeps the agent from returning to a poll.
  async wake() {
    const [agent, notify] = ['agent.out', 'notify.out'].map((name) => this.file(name));
    for (const file of [agent, notify]) fs.writeFileSync(file, '');
    const options = ['--once', '--kinds', 'vote', '--attempts', '1'];
    await this.aria(['agent', ...options, '--', 'sh', '-c', `cat >>${agent}`]);
    await this.aria(['notify', '--once', '--command', `cat >>${notify}`]);
    return [agent, notify].map((file) => [
      ...new Set(fs.readFileSync(file, 'utf8').match(/\b(lunch|dinner)\b/g)),
    ]);
  }

  open(poll, ...options) {
    return this.json([
      'poll',
      'open',
      poll,
      '--title',
      poll,
      '--for',
      '7d',
      '--question',
      'q,title=Shall we?',
      ...options,
    ]);
  }

  async startMailer(relay) {
    this.launch(1, 'mailer', [
      'conclave',
      'notify',
      '--serve',
      '--state',
      this.file('mailer'),
      '--listen',
      `127.0.0.1:${this.base + 250}`,
      '--site',
      'https://vote.example.org',
      ...relay.options,
      '--endpoint',
      this.endpoint(1),
      '--ca',
      this.of(1, 'web/ca.pem'),
      '--key',
      this.file('alice.key'),
    ]);
    await this.until('the mailer listens', () =>
      fs.readFileSync(this.file('mailer1.log'), 'utf8').includes('the mailer listens'),
    );
  }

  // Sends the mailer a request of alice, as a gateway would.
  async askMailer(action, fields = {}) {
    const body = JSON.stringify(fields);
    const cluster = Buffer.from((await this.json(['cluster', 'show'])).cluster, 'hex');
    const headers = signMail({
      cluster,
      member: 'alice',
      key: new Team(this.directory).key('alice'),
      action,
      body,
      notAfter: Date.now() + this.offsetMs + 600_000,
    });
    const answer = await fetch(`http://127.0.0.1:${this.base + 250}/${action}`, {
      method: 'POST',
      body,
      headers,
    });
    assert.equal(answer.status, 200);
    return answer.json();
  }

  // Checks that the auditor accepts the log.
  async verify(name) {
    await this.json(['export', '--out', this.file(name)]);
    await offline(['verify', '--export', this.file(name)]);
  }

  // Verifies the cluster under its stored version. Then starts these parts, and waits for the raise.
  async upgradeFrom(version, parts) {
    const { environment } = this;
    this.environment = { ...environment, ...HOLD };
    for (const n of NUMBERS) this.start(n);
    await this.voters(NUMBERS);
    await this.verify('held.jsonl');
    assert.equal(await versionOf(this), version);
    await this.end();
    this.environment = environment;
    for (const n of NUMBERS) this.start(n, parts);
    await this.voters(NUMBERS);
    await awaitRaise(this);
  }

  end() {
    return Promise.all(NUMBERS.map((n) => this.stop(n, ['mailer', ...PARTS])));
  }
}

async function found(hosts) {
  const { token, invitation } = await hosts.found(1);
  hosts.start(1, PARTS);
  for (const n of [2, 3]) {
    await hosts.join(n, token);
    hosts.start(n, PARTS);
  }
  await hosts.voters(NUMBERS);
  await hosts.json(['join'], { input: invitation });
  await hosts.json([
    'member',
    'admit',
    'bob',
    '--public-key',
    (await hosts.json(['key', 'new', 'bob'], { as: 'bob' })).public_key,
  ]);
  fs.mkdirSync(hosts.file('aria'));
  await hosts.aria(
    ['login'],
    (await hosts.conclave(['invite', '--name', 'Aria', '--id', 'aria', '--kind', 'model'])).out,
  );
  await hosts.until(
    'three trustees are in service',
    async () =>
      (await hosts.json(['trustee', 'list'])).trustees.filter(({ named }) => named).length === 3,
  );
}

const backUp = (hosts) =>
  hosts.json(['backup', 'save', '--incremental', hosts.of(1, 'backup/parts')], {
    environment: hosts.backupVariables(1),
  });

// Of `t`, only the method `after` is used.
export async function writeDeployment(t, directory, { programs, portBase }) {
  const hosts = new Deployment({ directory, base: portBase, binaries: programs });
  t.after(() => hosts.end());
  await found(hosts);
  for (const poll of ['sealed', 'secret']) {
    await hosts.open(poll, `--${poll}`);
    await hosts.json(['vote', poll, 'no']);
    await hosts.aria(['vote', poll, 'yes']);
  }
  await hosts.open('lunch');
  assert.deepEqual(await hosts.wake(), [['lunch'], ['lunch']]);

  const relay = await Relay.start(t, directory);
  await hosts.startMailer(relay);
  await hosts.askMailer('change', { address: ADDRESS, zone: 'Europe/Berlin' });
  const link = (await relay.next(ADDRESS)).links.find((each) => each.includes('/mail/confirm#'));
  await hosts.askMailer('confirm', { token: new URL(link).hash.slice(1) });
  relay.replyTo = () => 451; // so a mail stays in the queue
  await hosts.open('picnic');
  await hosts.until(
    'the mailer has tried to send',
    () => relay.attempts.length > relay.mails.length,
  );

  await backUp(hosts);
  await hosts.end();
  noteMade(directory, { portBase, relay: relay.files });
}

// Returns the stored hosts, which are stopped, and the facts that were noted about them.
export function reopen(directory) {
  const { made, clock, offsetMs } = resume(directory);
  const hosts = new Deployment({ directory, base: made.portBase, environment: clock.environment });
  hosts.offsetMs = offsetMs;
  return { hosts, made };
}

export async function checkDeployment(t, directory, version) {
  const { hosts, made } = reopen(directory);
  t.after(() => hosts.end());

  await t.test("the hosts' settings start every service, and the version rises", async () => {
    await hosts.upgradeFrom(version, PARTS);
    for (const n of NUMBERS)
      await hosts.until(`gateway ${n} answers`, () => hosts.web(n, '/api/v1/'));
    const { node, name } = await hosts.json(['host', 'join', '--dir', hosts.of(2)]);
    assert.deepEqual([node, name], ['2', 'hive']);
  });
  await t.test('the context and its receipts work', async () => {
    assert.equal(JSON.parse(await hosts.aria(['todo', '--json'])).member, 'aria');
    assert.match(await hosts.aria(['audit']), /2 receipts/);
  });
  await t.test('the mailer has its addresses and its queue', async () => {
    const relay = Object.assign(new Relay(), {
      tls: 'starttls',
      address: '127.0.0.1',
      files: made.relay,
    });
    await relay.listen();
    t.after(() => relay.close());
    await hosts.startMailer(relay);
    const { address, zone } = await hosts.askMailer('settings');
    assert.deepEqual([address, zone], [ADDRESS, 'Europe/Berlin']);
    await hosts.until('the queued mail arrives', () =>
      relay.all(ADDRESS).some(({ text }) => text.includes('picnic')),
    );
  });
  await t.test('agent and notify remember what they have done', async () => {
    await hosts.open('dinner');
    assert.deepEqual(await hosts.wake(), [['dinner'], ['dinner']]);
  });
  await t.test('the trustees open the polls whose keys they have kept', async () => {
    for (const poll of ['sealed', 'secret']) {
      await hosts.json(['vote', poll, 'yes'], { as: 'bob' });
      await hosts.json(['poll', 'close', poll, '--yes']);
      await hosts.until(
        `${poll} is decided`,
        async () => (await hosts.json(['poll', 'show', poll])).state === 'closed',
      );
      const { outcome, tally } = await hosts.json(['decision', 'show', `${poll}/q`]);
      assert.deepEqual([outcome, tally.yes[0], tally.no[0]], ['passed', '2', '1']);
    }
  });
  await t.test("the host's backup is continued", async () => {
    await backUp(hosts);
    assert.equal(
      (await hosts.json(['backup', 'verify', hosts.of(1, 'backup/parts')])).decisions,
      '2',
    );
  });
  await t.test('the whole log verifies', () => hosts.verify('raised.jsonl'));
}
