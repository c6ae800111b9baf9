// What a deployment finds on the internet, under the names of the manual: Let's Encrypt, played by Pebble, and a mail provider with a strict
// Postfix. The lab has no route out.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import fs from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import { home } from '../../hosts/support/assembly.mjs';
import { Host, lab } from '../../hosts/support/hosts.mjs';
import { makeCertificate } from '../../process/support/certificate.mjs';
import { run, until } from '../../process/support/cluster.mjs';
import { Inbox } from '../../web/support/mail.mjs';

export const SITE_NAME = 'vote.example.org';
export const SITE = `https://${SITE_NAME}`;
export const RELAY_PASSWORD = 'correct horse: battery';

const LETS_ENCRYPT = 'acme-v02.api.letsencrypt.org';
const RELAY_NAME = 'smtp.example.org';
export const LAB_ADDRESS = '10.77.0.1';
const MAILDIR = '/run/lab/hosts/provider/upper/var/mail/all/Maildir/new';

// The provider takes mail only after a login, and only from a client that greets it with a full name.
const POSTFIX = `
DEBIAN_FRONTEND=noninteractive apt-get install --yes postfix sasl2-bin libsasl2-modules
useradd --create-home --home-dir /var/mail/all all
postconf -e myhostname=${RELAY_NAME} mydestination=example.org inet_protocols=ipv4 mynetworks= home_mailbox=Maildir/ \\
    local_recipient_maps= luser_relay=all@example.org smtpd_tls_chain_files=/etc/postfix/relay.pem smtpd_sasl_auth_enable=yes smtpd_peername_lookup=no \\
    smtpd_helo_required=yes smtpd_helo_restrictions=reject_invalid_helo_hostname,reject_non_fqdn_helo_hostname \\
    smtpd_sender_restrictions=reject_non_fqdn_sender smtpd_client_restrictions=permit_sasl_authenticated,reject strict_rfc821_envelopes=yes
postconf -X smtpd_tls_cert_file smtpd_tls_key_file
postconf -M 'submissions/inet=submissions inet n - n - - smtpd -o smtpd_tls_wrappermode=yes'
printf %s '${RELAY_PASSWORD}' | saslpasswd2 -p -c -u example.org vote
adduser postfix sasl
cat >/etc/postfix/relay.pem
systemctl restart postfix@-`;

const certificateFor = (name) =>
  makeCertificate(home, name, 'rsa:2048', '-addext', `subjectAltName=DNS:${name}`);
const read = (file) => fs.readFileSync(file, 'utf8');

// The mails that the provider has delivered, to any address.
class Provider extends Inbox {
  #seen = new Set();

  async collect() {
    for (const name of fs.existsSync(MAILDIR) ? fs.readdirSync(MAILDIR).sort() : []) {
      if (this.#seen.has(name)) continue;
      this.#seen.add(name);
      const raw = read(path.join(MAILDIR, name));
      await this.keep(raw, [raw.match(/^X-Original-To: (.*)$/m)[1]]);
    }
  }
}

async function startProvider() {
  const files = await certificateFor(RELAY_NAME);
  const [host] = await Host.boot(['provider'], null);
  await lab('name', RELAY_NAME, await host.address());
  await host.run(POSTFIX, { input: read(files.key) + read(files.certificate) });
  return read(files.certificate);
}

// Returns the certificates of the ACME server itself, of its root and of its issuer, and its log so far.
async function startLetsEncrypt(t) {
  const files = await certificateFor(LETS_ENCRYPT);
  const settings = path.join(home, 'pebble.json');
  await lab('name', LETS_ENCRYPT, LAB_ADDRESS);
  fs.writeFileSync(
    settings,
    JSON.stringify({
      pebble: {
        listenAddress: `${LAB_ADDRESS}:14000`,
        managementListenAddress: `${LAB_ADDRESS}:15000`,
        certificate: files.certificate,
        privateKey: files.key,
        httpPort: 80,
        tlsPort: 443,
      },
    }),
  );
  const pebble = spawn('pebble', ['-config', settings], {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: { PATH: process.env.PATH, PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' },
  });
  let log = '';
  pebble.stdout.on('data', (data) => {
    log += data;
  });
  t.after(() => pebble.kill());
  const get = async (target) =>
    (
      await run('curl', [
        '--silent',
        '--noproxy',
        '*',
        '--cacert',
        files.certificate,
        `https://${LETS_ENCRYPT}:${target}`,
      ])
    ).out;
  const root = await until('Pebble answers', () => get('15000/roots/0'));

  // certbot asks for /directory at port 443, and Pebble has it elsewhere.
  const directory = await get('14000/dir');
  const front = https.createServer(
    { cert: read(files.certificate), key: read(files.key) },
    (_, answer) => answer.setHeader('Content-Type', 'application/json').end(directory),
  );
  await new Promise((resolve) => front.listen(443, LAB_ADDRESS, resolve));
  t.after(() => front.close().closeAllConnections());
  return {
    own: read(files.certificate),
    root,
    issuer: await get('15000/intermediates/0'),
    log: () => log,
  };
}

export class Internet {
  mail = new Provider();

  static async start(t) {
    const [acme, relay] = await Promise.all([startLetsEncrypt(t), startProvider()]);
    const internet = Object.assign(new Internet(), {
      acme,
      trustFile: path.join(home, 'trusted.pem'),
    });
    fs.writeFileSync(internet.trustFile, acme.own + acme.root + relay);
    return internet;
  }

  // Returns how many certificates the ACME server has issued.
  get issued() {
    return this.acme.log().match(/Issued certificate/g)?.length ?? 0;
  }

  // Lets a host trust these servers, as it trusts the real ones.
  async introduce(host) {
    await host.run('cat >/usr/local/share/ca-certificates/internet.crt; update-ca-certificates', {
      input: read(this.trustFile),
    });
  }

  // Lets the site's name resolve to the hosts, in this order.
  async pointSiteAt(hosts) {
    await lab('name', SITE_NAME, ...(await Promise.all(hosts.map((host) => host.address()))));
  }

  // The variables with which members' programs trust the site's certificate.
  get environment() {
    return {
      SSL_CERT_FILE: this.trustFile,
      NODE_EXTRA_CA_CERTS: this.trustFile,
      no_proxy: '*',
      NO_PROXY: '*',
    };
  }

  // The same for Chromium. Its own resolver would take only the first address of a name in /etc/hosts.
  get browserArguments() {
    const key = new X509Certificate(this.acme.issuer).publicKey.export({
      type: 'spki',
      format: 'der',
    });
    return [
      `--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`,
      '--disable-features=AsyncDns',
      '--no-proxy-server',
    ];
  }

  // Sends a request to the site at one host, and returns {status, body}. The status is 0 unless the certificate is trusted.
  async request(host, target, ...curlOptions) {
    assert.ok(target.startsWith(SITE));
    const { out } = await run('curl', [
      '--silent',
      '--noproxy',
      '*',
      '--max-time',
      '30',
      '--cacert',
      this.trustFile,
      '--write-out',
      '%{http_code}',
      '--resolve',
      `${SITE_NAME}:443:${await host.address()}`,
      ...curlOptions,
      target,
    ]);
    return { status: Number(out.slice(-3)), body: out.slice(0, -3) };
  }
}
