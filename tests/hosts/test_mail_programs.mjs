// Mail with real programs, from the sandbox of the mailer's unit: a strict Postfix by SMTP, its
// sendmail, and msmtp with OAuth.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { Relay, SENDER } from '../web/support/mail.mjs';
import { home } from './support/assembly.mjs';
import { Host, lab } from './support/hosts.mjs';

const LAB_ADDRESS = '10.77.0.1';

const SET_UP = `
DEBIAN_FRONTEND=noninteractive apt-get install --yes postfix msmtp openssl
useradd ada
openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=relay -addext subjectAltName=IP:127.0.0.1 \\
    -keyout /etc/postfix/relay.key -out /etc/relay.pem
postconf -e mydestination=example.org,xn--bcher-kva.example inet_interfaces=loopback-only \\
    inet_protocols=ipv4 default_transport=error smtpd_tls_cert_file=/etc/relay.pem \\
    smtpd_tls_key_file=/etc/postfix/relay.key smtpd_peername_lookup=no smtpd_helo_required=yes \\
    smtpd_helo_restrictions=reject_invalid_helo_hostname,reject_non_fqdn_helo_hostname \\
    smtpd_sender_restrictions=reject_non_fqdn_sender strict_rfc821_envelopes=yes mynetworks=
systemctl restart postfix@-
mkdir -p /etc/conclave /etc/systemd/system/conclave-mail.service.d
touch /etc/conclave/mail.env`;

// Replaces only the command of the unit.
const ONCE = `
cat >/etc/systemd/system/conclave-mail.service.d/once.conf
systemctl daemon-reload
systemctl start conclave-mail || true
cat /run/once.log`;

test('mail with real programs', async (t) => {
  const [host] = await Host.boot(['post']);
  await host.run(SET_UP);
  const send = (to, options, from = SENDER) =>
    host.run(ONCE, {
      input: `[Service]\nType=oneshot\nRestart=no\nStandardOutput=truncate:/run/once.log\nExecStart=
ExecStart=/usr/bin/conclave notify --test-mail ${to} --from ${from} ${options}\n`,
    });
  const arrive = (count) =>
    until(
      `${count} mails`,
      async () =>
        (await host.attempt("grep -c '^Subject:' /var/mail/ada")).out.trim() === `${count}`,
    );
  const ACCEPTED = /^the relay has accepted/;
  // The hint shows who is blamed.
  const ours = (words) => new RegExp(`${words}.*\nhint: check --relay`);
  const theirs = (words) => new RegExp(`${words}.*\nhint: check the recipient`);

  await t.test('a strict Postfix accepts our mail, and its refusals are told apart', async () => {
    const smtp = '--relay-ca /etc/relay.pem --relay smtp://127.0.0.1:25';
    assert.match(await send('ada@example.org', smtp), ACCEPTED);
    assert.match(await send('ada@Bücher.example', smtp, 'vote@bücher.example'), ACCEPTED);
    await arrive(2);
    assert.match(await send('bob@example.org', smtp), theirs('550 5.1.1 <RECIPIENT>'));
    assert.match(await send('ada@example.org', `${smtp}/post`), ours('504 5.5.2 <post>: Helo'));
    assert.match(
      await send('ada@example.org', `${smtp}/a.org`, 'vote@post'),
      ours('Sender address'),
    );
    assert.match(await send('ada@example.net', smtp), ours('Relay access denied'));
  });

  await t.test("Postfix's sendmail works, although it cannot change its group", async () => {
    assert.match(await send('ada@example.org', '--relay sendmail'), ACCEPTED);
    await arrive(3);
  });

  await t.test("a host's mailer sends invitations through sendmail", async () => {
    await lab('name', 'vote.test', await host.address());
    const printed =
      await host.run(`conclave host found --name hive --officer alice --site https://vote.test \\
      --relay sendmail --from ${SENDER} --mail ada@example.org`);
    await arrive(4);
    await host.run(`openssl s_client -connect vote.test:443 </dev/null | openssl x509 >site.pem
      conclave login --ca site.pem '${printed.match(/https:\/\/vote\.test\/\S+/)[0]}'
      conclave invite --name Ada --mail ada@bücher.example`);
    await until('the invitation', async () =>
      /^Subject: .*invites you/m.test(await host.run('cat /var/mail/ada')),
    );
  });

  await t.test('msmtp logs in with OAuth', async () => {
    const relay = await Relay.start(t, home, { address: LAB_ADDRESS, token: 'fresh' });
    const msmtp = '--relay sendmail --sendmail /usr/bin/msmtp';
    const configure = (token) =>
      host.run('cat >/etc/msmtprc', {
        input: `account default\nhost ${LAB_ADDRESS}\nport ${relay.port}\ntls on\ntls_trust_file /etc/oauth.pem
auth xoauth2\nuser ${SENDER}\npasswordeval echo ${token}\n`,
      });
    assert.match(
      await send('eva@example.org', msmtp),
      ours('status 78: .*account default not found'),
    );
    await host.run('cat >/etc/oauth.pem', { input: fs.readFileSync(relay.files.certificate) });
    await configure('expired');
    assert.match(await send('eva@example.org', msmtp), ours('status 77: .*authentication failed'));
    await configure('fresh');
    assert.match(await send('eva@example.org', msmtp), ACCEPTED);
    assert.equal((await relay.next('eva@example.org')).user, SENDER);
    relay.replyTo = () => [550, 'relay not permitted'];
    assert.match(await send('eva@example.org', msmtp), ours('550 relay not permitted'));
    relay.replyTo = () => [550, '5.1.1 unknown'];
    assert.match(await send('eva@example.org', msmtp), theirs('550 5.1.1 unknown'));
  });

  await t.test("the test mail fails if the mailer's user cannot send", async () => {
    const relay = await Relay.start(t, home, { address: LAB_ADDRESS });
    await host.run('cat >/etc/oauth.pem', { input: fs.readFileSync(relay.files.certificate) });
    await host.run('cat >/etc/msmtprc; chmod 600 /etc/msmtprc', {
      input: `account default\nhost ${LAB_ADDRESS}\nport ${relay.port}\ntls on\ntls_trust_file /etc/oauth.pem\n`,
    });
    await host.run(`mkdir -p /etc/systemd/system/conclave-mail@.service.d
      printf '[Service]\\nEnvironment=CONCLAVE_SENDMAIL=/usr/bin/msmtp\\n' \\
        >/etc/systemd/system/conclave-mail@.service.d/msmtp.conf
      systemctl daemon-reload
      printf 'Subject: Hello\\n\\nHello\\n' | msmtp --from ${SENDER} root@example.org`);
    const command = "conclave host mail --mail '100%$ure@example.org'";
    const refused = await host.attempt(`${command} 2>&1`);
    assert.notEqual(refused.status, 0);
    assert.match(refused.out, /account default not found[^]*the user conclave-mail/);

    await host.run(`chgrp conclave-mail /etc/msmtprc; chmod 640 /etc/msmtprc; ${command}`);
    await relay.next('100%$ure@example.org');
    assert.equal(await host.run("find /run -name 'conclave-mail-test*'"), '');
  });
});
