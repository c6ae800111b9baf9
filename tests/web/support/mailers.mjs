// Hosts of `conclave host --dir` that each run a mailer, and members who send requests to their gateways.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import https from 'node:https';
import { keyOf } from '../../chaos/lib/rpc.mjs';
import { Hosts } from '../../process/support/hosts.mjs';
import { Relay, SENDER, signMail } from './mail.mjs';

export const LOGIN = 'vote:se:cret';
export const PARTS = ['node', 'web', 'trustee'];

export class Assembly {
  // Founds three hosts whose nodes and gateways run. `mailer` has further options for the mailers.
  static found(t, ...mailer) {
    return Assembly.foundHosts(t, [1, 2, 3], mailer);
  }

  static async foundHosts(t, ids, mailer = []) {
    const hosts = await Hosts.open(t);
    const assembly = Object.assign(new Assembly(), { hosts, mailer });
    t.after(() => Promise.all([1, 2, 3, 4].map((n) => hosts.stop(n, ['mail']))));
    assembly.relay = await Relay.start(t, hosts.directory, { tls: 'smtps', login: LOGIN });
    assembly.relay.log = () => hosts.logTails();
    const { token, invitation } = await hosts.found(
      1,
      '--nodes',
      String(ids.length),
      ...assembly.listen(1),
    );
    assembly.token = token;
    hosts.start(1, PARTS);
    for (const n of ids.slice(1)) await assembly.join(n);
    await hosts.voters(ids);
    await hosts.json(['join'], { input: invitation });
    assembly.cluster = Buffer.from((await hosts.json(['cluster', 'show'])).cluster, 'hex');
    for (const n of ids)
      await hosts.until(`the gateway of host ${n}`, () =>
        assembly.send(n, '').catch(({ code }) => assert.equal(code, 'ECONNREFUSED')),
      );
    return assembly;
  }

  address(n) {
    return `127.0.0.1:${this.hosts.base + 260 + n}`;
  }

  listen(n) {
    return ['--mail-listen', this.address(n)];
  }

  async join(n) {
    await this.hosts.join(n, this.token, ...this.listen(n));
    this.hosts.start(n, PARTS);
  }

  // Starts the mailer of a host as its unit does, or else with these options.
  startMailer(n, options = ['--follow-settings', ...this.mailer]) {
    const { hosts } = this;
    const variables = Object.fromEntries(
      [...fs.readFileSync(hosts.of(n, 'mail/mail.env'), 'utf8').matchAll(/^(\w+)=(.*)$/gm)].map(
        (line) => line.slice(1),
      ),
    );
    hosts.launch(n, 'mail', [
      'conclave',
      'notify',
      '--serve',
      ...options,
      '--state',
      this.state(n),
      '--listen',
      this.address(n),
      '--endpoint',
      variables.CONCLAVE_ENDPOINTS,
      '--ca',
      variables.CONCLAVE_CA,
      '--key',
      variables.CONCLAVE_KEY,
    ]);
  }

  switchOn(n) {
    this.hosts.start(n, PARTS);
    this.startMailer(n);
  }

  // Ends a mailer as `systemctl stop` does.
  async stopMailer(n) {
    const { child, ended } = this.hosts.programs.get(`${n} mail`);
    child.kill('SIGTERM');
    assert.deepEqual(await ended, [0, null], this.log(n));
    await this.hosts.stop(n, ['mail']);
  }

  switchOff(n) {
    return this.hosts.stop(n, [...PARTS, 'mail']);
  }

  // Gives the assembly its relay by a command on host `n`.
  async setUpMail(n, ...more) {
    await this.hosts.json(
      [
        'host',
        'mail',
        '--dir',
        this.hosts.of(n),
        ...this.relay.options,
        '--relay-login',
        '-',
        '--mail',
        'alice@example.org',
        ...more,
      ],
      { input: LOGIN },
    );
    assert.equal((await this.relay.next('alice@example.org')).from.address, SENDER);
  }

  state(n, name = '') {
    return this.hosts.of(n, `mail/state/${name}`);
  }

  // Returns a file of a mailer, or null.
  stored(n, name) {
    return fs.existsSync(this.state(n, `${name}.json`))
      ? JSON.parse(fs.readFileSync(this.state(n, `${name}.json`)))
      : null;
  }

  log(n) {
    return fs.readFileSync(this.hosts.file(`mail${n}.log`), 'utf8');
  }

  // Waits until the last thing that these mailers have said of their roles is, for example, {1: 'is active', 2: 'stands by'}.
  roles(wanted) {
    const role = (n) => [...this.log(n).matchAll(/^the mailer (.*)$/gm)].at(-1)?.[1];
    return this.hosts.until(`the roles ${JSON.stringify(wanted)}`, () =>
      Object.entries(wanted).every(([n, text]) => role(n) === text),
    );
  }

  // Returns whether any file of a host's mailer has this text.
  has(n, text) {
    const search = (file) =>
      fs.statSync(file).isDirectory()
        ? fs.readdirSync(file).some((name) => !name.includes('.json.') && search(`${file}/${name}`))
        : fs.readFileSync(file, 'utf8').includes(text);
    return search(this.state(n));
  }

  // Waits until these hosts' copies of a mailbox satisfy the condition.
  copies(hosts, member, what, condition) {
    return this.hosts.until(what, () =>
      hosts.every((n) => condition(this.stored(n, `mailbox/${member}`) ?? {})),
    );
  }

  async admit(id, ...more) {
    const made = await this.hosts.json(['key', 'new', id], { as: id });
    await this.hosts.json([
      'member',
      'admit',
      id,
      '--public-key',
      made.public_key,
      '--kind',
      'person',
      ...more,
    ]);
  }

  sign(member, action, body) {
    const key = keyOf(
      Buffer.from(
        fs.readFileSync(this.hosts.file(`${member}.key`), 'utf8').split('\n')[1],
        'base64url',
      ).subarray(0, 32),
    );
    return signMail({ cluster: this.cluster, member, key, action, body });
  }

  // Sends a request to the gateway of host `n`, and returns the JSON of the answer.
  send(n, path, body, headers = {}) {
    return new Promise((resolve, reject) => {
      https
        .request(
          {
            host: '127.0.0.1',
            port: this.hosts.base + 200 + n,
            path: `/api/v1/${path}`,
            method: body === undefined ? 'GET' : 'POST',
            rejectUnauthorized: false,
            agent: false,
            headers: { 'Content-Type': 'application/json', ...headers },
          },
          (answer) =>
            answer.toArray().then((parts) => resolve(JSON.parse(Buffer.concat(parts))), reject),
        )
        .on('error', reject)
        .end(body);
    });
  }

  // Sends an action to the mailer, signed by `member` unless that is null.
  ask(n, member, action, fields = {}) {
    const body = JSON.stringify(fields);
    return this.send(n, `mail/${action}`, body, member ? this.sign(member, action, body) : {});
  }

  // Asks for an address, and returns the token of the mail that asks to confirm it.
  async askFor(n, member, address = `${member}@example.org`, more = {}) {
    const answer = await this.ask(n, member, 'change', { address, ...more });
    assert.equal(answer.pending, address, JSON.stringify(answer));
    return new URL(
      (await this.relay.next(address)).links.find((link) => link.includes('/mail/confirm#')),
    ).hash.slice(1);
  }

  async subscribe(n, member, address = `${member}@example.org`, more = {}) {
    assert.deepEqual(
      await this.ask(n, null, 'confirm', { token: await this.askFor(n, member, address, more) }),
      { address },
    );
  }

  // Invites a person, and hands the link to the mailer. Returns its secret.
  async invite(n, id) {
    const { items } = await this.hosts.json([
      'invite',
      '--name',
      id,
      '--id',
      id,
      '--site',
      'https://vote.example.org',
    ]);
    const secret = new URL(items[0].link).hash.slice(1);
    assert.deepEqual(
      (
        await this.ask(n, 'alice', 'invite', {
          people: [{ id, secret, address: `${id}@example.org` }],
        })
      ).items,
      [{ id, problem: null }],
    );
    return secret;
  }

  openPoll(id) {
    return this.hosts.json([
      'poll',
      'open',
      id,
      '--title',
      id,
      '--question',
      'q,title=Shall we?',
      '--for',
      '3d',
    ]);
  }
}

// Returns a function like t.test for the steps of a story, which ends at the first one that fails.
export function steps(t) {
  return async (name, step) => {
    let hasPassed = false;
    await t.test(name, async () => {
      await step();
      hasPassed = true;
    });
    assert.ok(hasPassed, name);
  };
}
