// Plays the members of an assembly in containers. They are outside: they reach one address, and cannot resolve the nodes' names.
import assert from 'node:assert/strict';
import { createPrivateKey, createPublicKey, randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import path from 'node:path';
import { binaryDirectory, run, until } from '../../process/support/cluster.mjs';
import { encode } from '../../process/support/relay.mjs';
import { signMail } from '../../web/support/mail.mjs';
import { Group } from '../../web/support/privacy/group.mjs';
import { assertPrivate } from '../../web/support/privacy/search.mjs';

const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex'); // RFC 8410

// Sends a request with the options of node:http. Returns {status, type, text}.
export function request(options, body) {
  return new Promise((resolve, reject) => {
    (options.protocol === 'https:' ? https : http).request({ ...options, signal: AbortSignal.timeout(60_000) }, (answer) => {
      let text = '';
      answer.on('data', (data) => { text += data; }).on('error', reject)
        .on('end', () => resolve({ status: answer.statusCode, type: answer.headers['content-type'], text }));
    }).on('error', reject).end(body);
  });
}

export class Assembly {
  // `node` returns the address of a node's client port, and `gateway` the options of a request to the gateway.
  constructor(directory, { node, gateway }) {
    Object.assign(this, { directory, node, gateway });
  }

  // Runs the command line as a member. Returns {status, out, error}.
  attempt(words, { as = 'alice', input } = {}) {
    return run(path.join(binaryDirectory, 'conclave'), [...words, '--timeout', '60s'], {
      input,
      directory: this.directory,
      environment: { HOME: this.directory, CONCLAVE_ENDPOINTS: this.node(), CONCLAVE_CA: 'ca.pem', CONCLAVE_KEY: `${as}.key`, CONCLAVE_RECEIPTS: 'off' },
    });
  }

  async conclave(words, options) {
    const { status, out, error } = await this.attempt(words, options);
    assert.equal(status, 0, `conclave ${words.join(' ')}\n${out}${error}`);
    return out;
  }

  // Signs the first officer in, who admits bob and carol, and opens the public poll `lunch` and the secret poll `trip`.
  async begin(invitation, ca) {
    fs.writeFileSync(path.join(this.directory, 'ca.pem'), ca);
    await this.conclave(['join'], { input: invitation });
    for (const name of ['bob', 'carol']) {
      await this.conclave(['key', 'new', name], { as: name });
      await this.conclave(['member', 'admit', name, '--public-key', `${name}.key`]);
    }
    const open = (id, ...more) => ['poll', 'open', id, '--title', id, '--question', 'go,title=Go?', '--for', '1h', ...more];
    await this.conclave(open('lunch'));
    await until('three trustees', async () => JSON.parse(await this.conclave(['trustee', 'list', '--json'])).trustees.filter(({ named }) => named).length === 3);
    await this.conclave(open('trip', '--secret'));
    for (const [as, answer] of [['alice', 'yes'], ['bob', 'yes'], ['carol', 'no']]) await this.conclave(['vote', 'trip', answer], { as });
  }

  // Plants marks, and looks for them as a visitor, and in the text that `logs` returns.
  assertPrivate(logs) {
    const { directory, node, gateway } = this;
    return assertPrivate(new Group({ directory, node, gateway, ca: path.join(directory, 'ca.pem') }), logs);
  }

  async #call(route, body, headers) {
    const { status, text } = await until('the gateway', async () => {
      const options = this.gateway();
      const answer = await request({ ...options, headers: { ...options.headers, ...headers }, path: `/api/v1/${route}`, method: body ? 'POST' : 'GET' }, body)
        .catch((error) => assert.equal(error.code, 'ECONNREFUSED', error)); // the gateway does not listen yet
      return answer?.status !== 503 && answer;
    });
    assert.equal(status, 200, text);
    return JSON.parse(text);
  }

  #keyOf(member) {
    const [, , secret] = fs.readFileSync(path.join(this.directory, `${member}.key`), 'utf8').split(/\s+/);
    return createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, Buffer.from(secret, 'base64url')]), format: 'der', type: 'pkcs8' });
  }

  // Sends the mailer a request of a member, through the gateway.
  async askMailer(member, action, fields = {}) {
    const privateKey = this.#keyOf(member);
    const key = { privateKey, publicKey: Buffer.from(createPublicKey(privateKey).export({ format: 'jwk' }).x, 'base64url') };
    const body = JSON.stringify(fields);
    const signature = signMail({ cluster: Buffer.from((await this.#call('')).cluster, 'hex'), member, key, action, body });
    return this.#call(`mail/${action}`, body, { 'Content-Type': 'application/json', ...signature });
  }

  // Uses what the programs load only at run time: libical, the time zones, libidn2 and libcurl. Links in mails must lead to `site`.
  async useLibraries(relay, site) {
    const name = `bob${randomBytes(4).toString('hex')}`;
    await until('the address of the officer', async () => (await this.askMailer('alice', 'settings')).address === 'alice@example.org');
    assert.equal((await this.askMailer('bob', 'change', { address: `${name}@bücher.example`, zone: 'Asia/Calcutta' })).zone, 'Asia/Calcutta');
    const { links } = await until('the mail to bob', () => relay.mails.find(({ to }) => to.startsWith(name)));
    assert.ok(links.some((link) => link.startsWith(`${site}/`)), links.join(' '));
    await this.conclave(['cluster', 'set', '--reads', 'public', '--yes']);
    await until('the calendar', async () => /^BEGIN:VCALENDAR/.test((await request({ ...this.gateway(), path: '/api/v1/calendar' })).text));
    await this.conclave(['cluster', 'set', '--reads', 'members']);
  }

  // Casts a ballot in `lunch` through the gateway.
  async vote(member, answer) {
    const key = this.#keyOf(member);
    const { cluster, time } = await this.#call('');
    const nonce = randomBytes(16);
    nonce.writeBigUInt64BE(BigInt(time));
    const envelope = encode([1, Buffer.from(cluster, 'hex'), member, nonce, Number(time) + 3_600_000, 'ballot.cast',
      { poll: 'lunch', answers: [{ q: 'go', a: answer }] }]);
    await this.#call('commands', encode([envelope, sign(null, envelope, key)]));
  }

  // Closes a poll, and waits for the result that two of the three members are in favour.
  async count(poll) {
    const closed = await this.attempt(['poll', 'close', poll, '--yes']);
    await until(`the result of ${poll} ${closed.error}`, async () => /2 of 3 in favour/.test(await this.conclave(['tally', poll])));
  }
}

// Runs `status --check` in a container of the backup. Returns its {status, out}, and the `kinds` of the troubles as one text.
export async function troublesIn(container) {
  const { status, out } = await container().exec(['conclave-container', 'ask', 'status', '--check', '--json']);
  return { status, out, kinds: (JSON.parse(out || '{}').troubles ?? []).map(({ kind }) => kind).join(' ') };
}

// Waits until every service that a node expects has reported, and there is no trouble.
export async function untroubled(container) {
  let said;
  await until('no trouble', async () => {
    said = await container().exec(['conclave-container', 'ask', 'status', '--json']);
    const services = said.status === 0 ? JSON.parse(said.out).nodes.flatMap(({ status }) => status?.services ?? []) : [];
    const hasReported = (name) => services.some(({ service }) => service === name);
    if (!['gateway', 'mailer', 'backup'].every(hasReported) || services.some(({ state }) => state !== 'ok')) return false;
    said = await troublesIn(container);
    return said.status === 0;
  }, undefined, 500).catch((error) => { throw new Error(`${error.message}\n${said.out}`); });
}

// Waits until `conclave-container ask cluster status` in this container shows so many voters, all well, and no other node. Returns their ids.
export async function votersIn(container, count) {
  let said;
  return until(`${count} voters`, async () => {
    said = await container().exec(['conclave-container', 'ask', 'cluster', 'status', '--json']);
    const { health, voters, nodes } = said.status === 0 ? JSON.parse(said.out) : {};
    return health === 'healthy' && Number(voters) === count && nodes.length === count && nodes.map(({ node }) => Number(node));
  }, undefined, 250).catch((error) => { throw new Error(`${error.message}\n${said.out}${said.error}`); });
}
