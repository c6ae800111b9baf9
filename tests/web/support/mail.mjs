// Mail for tests: an SMTP server on loopback (smtp-server), and the mailer of a cluster that sends to it. postal-mime reads the mails.
//
//   const cluster = await Cluster.start(t, 3, { web: true });
//   const relay = await startMail(t, cluster);
//   const { subject, text, links } = await relay.next('mira@example.org', /invites you/);
import assert from 'node:assert/strict';
import { createHash, randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import PostalMime from 'postal-mime';
import { SMTPServer } from 'smtp-server';
import { makeCertificate } from '../../process/support/certificate.mjs';
import { until } from '../../process/support/cluster.mjs';

export const SENDER = 'vote@example.org';
const PATIENCE_MS = 90_000;

// Mails that have arrived.
export class Inbox {
  mails = []; // each is {to, raw, subject, text, links, header(name), from}, and at a Relay also {isEncrypted, user}

  async keep(raw, recipients, more = {}) {
    const { subject, text, from, headers } = await PostalMime.parse(raw);
    const header = (name) => headers.find(({ key }) => key === name.toLowerCase())?.value;
    for (const to of recipients) this.mails.push({ to, raw, subject, text, from, header, links: text.match(/(?<=^ *)https?:\/\/\S+/gm) ?? [], ...more });
  }

  // Returns the mails to an address whose subject matches.
  all(address, subject = /^/) {
    return this.mails.filter((mail) => mail.to === address && subject.test(mail.subject));
  }

  // Waits for such a mail that no earlier call has returned. A subclass that must fetch its mails has the method `collect`.
  async next(address, subject = /^/, patienceMs = PATIENCE_MS) {
    const look = async () => {
      await this.collect?.();
      return this.all(address, subject).find(({ isRead }) => !isRead);
    };
    const mail = await until(`a mail to ${address} about ${subject}`, look, patienceMs)
      .catch((error) => assert.fail([error.message, ...this.all(address).map((each) => `got: ${each.subject}`), this.log?.()].join('\n')));
    return Object.assign(mail, { isRead: true });
  }
}

export class Relay extends Inbox {
  attempts = []; // the recipient of each RCPT, also if it was refused
  replyTo = () => 250; // returns the reply code for a recipient, or [code, text]
  port = 0;

  // `tls` is "starttls", "smtps" or "none". With `login`, "USER:PASSWORD", the relay accepts mail only after it. `name` is that of its certificate.
  // With `token`, the login is XOAUTH2.
  static async start(t, directory, { tls = 'starttls', login, token, address = '127.0.0.1', name = `IP:${address}` } = {}) {
    const relay = Object.assign(new Relay(), { tls, login, token, address });
    relay.files = await makeCertificate(directory, `relay-${randomBytes(4).toString('hex')}`, 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256',
      '-addext', `subjectAltName=${name}`);
    await relay.listen();
    t.after(() => relay.close());
    return relay;
  }

  get url() {
    return `${this.tls === 'smtps' ? 'smtps' : 'smtp'}://${this.address}:${this.port}`;
  }

  // The options with which a mailer uses this relay.
  get options() {
    return ['--relay', this.url, '--relay-ca', this.files.certificate, '--from', SENDER];
  }

  // Also continues after `close`, on the same port.
  async listen() {
    const refusal = (responseCode, message) => Object.assign(new Error(message), { responseCode });
    this.server = new SMTPServer({
      secure: this.tls === 'smtps',
      disabledCommands: [...(this.tls === 'none' ? ['STARTTLS'] : []), ...(this.login || this.token ? [] : ['AUTH'])],
      authMethods: this.token ? ['XOAUTH2'] : ['PLAIN', 'LOGIN'],
      key: fs.readFileSync(this.files.key),
      cert: fs.readFileSync(this.files.certificate),
      disableReverseLookup: true,
      closeTimeout: 1,
      onAuth: ({ username, password, accessToken }, _, done) => ((this.token ? accessToken === this.token : `${username}:${password}` === this.login)
        ? done(null, { user: username }) : done(refusal(535, 'wrong password'))),
      onRcptTo: ({ address }, _, done) => {
        this.attempts.push(address);
        const [code, text] = [this.replyTo(address)].flat();
        done(code === 250 ? null : refusal(code, text ?? (code < 500 ? 'try again later' : 'no such user')));
      },
      onData: (stream, { envelope, secure, user }, done) => stream.toArray()
        .then((parts) => this.keep(Buffer.concat(parts), envelope.rcptTo.map(({ address }) => address), { isEncrypted: secure, user }))
        .then(() => done(), done),
    });
    this.server.on('error', () => {}); // a client hung up, as it must after a wrong certificate
    await new Promise((resolve) => this.server.listen(this.port, this.address, resolve));
    this.port = this.server.server.address().port;
  }

  close() {
    return new Promise((resolve) => this.server.close(resolve));
  }
}

// Starts a relay and the cluster's mailer, and restarts the gateway for it. Links lead to cluster.webUrl(), unless the options have --site.
// Returns the relay, with `log()` for the mailer's output and `restartMailer()`.
export async function startMail(t, cluster, ...options) {
  const relay = await Relay.start(t, cluster.directory);
  relay.log = () => fs.readFileSync(path.join(cluster.data, 'mailer.log'), 'utf8');
  relay.restartMailer = () => cluster.local('mail', ...relay.options, ...(options.includes('--site') ? [] : ['--site', cluster.webUrl()]), ...options);
  await relay.restartMailer();
  return relay;
}

// Returns the headers of a signed request, as docs/reference/HTTP.md describes them. `cluster` is the cluster's id, 16 bytes.
export function signMail({ cluster, member, key, action, body, notAfter = Date.now() + 600_000 }) {
  const time = Buffer.alloc(8);
  time.writeBigUInt64BE(BigInt(notAfter));
  const statement = Buffer.concat([Buffer.from('conclave mail v1\n'), cluster, time, randomBytes(16),
    createHash('sha256').update(`${action}\n${body}`).digest(), key.publicKey, Buffer.from(member)]);
  return { 'Conclave-Signature': Buffer.concat([statement, sign(null, statement, key.privateKey)]).toString('base64url') };
}

// Sends a request to the mailer, signed by `member` of a Team unless that is null. Returns the answer, or the problem with its `code`.
export async function askMailer(site, team, member, action, fields = {}) {
  const body = JSON.stringify(fields);
  const signed = member && signMail({ cluster: team.cluster, member, key: team.key(member), action, body });
  return (await fetch(`${site}/api/v1/mail/${action}`, { method: 'POST', body, headers: { 'Content-Type': 'application/json', ...signed } })).json();
}

// Gives a member of a Team a confirmed address. The team must have sent a command before.
export async function subscribe(site, team, relay, member, address = `${member}@example.org`, more = {}) {
  assert.equal((await askMailer(site, team, member, 'change', { address, ...more })).pending, address);
  const isLink = (link) => link.includes('/mail/confirm#');
  let link;
  while (!link) link = (await relay.next(address)).links.find(isLink);
  assert.deepEqual(await askMailer(site, team, null, 'confirm', { token: new URL(link).hash.slice(1) }), { address });
}
