// Runs real proxies: tinyproxy as a forward proxy, and nginx and HAProxy with the configurations in docs/examples. Only addresses and files are
// replaced, unless a test asks for more.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { makeCertificate } from '../../process/support/certificate.mjs';
import { sourceDirectory, until } from '../../process/support/cluster.mjs';

export const USER = 'club';
export const PASSWORD = 'sesame';

// Returns the text of an example, with each pair [from, to] replaced.
function example(name, replacements) {
  let text = fs.readFileSync(path.join(sourceDirectory, 'docs/examples', name), 'utf8').replace(/^ *#.*\n/gm, '');
  for (const [from, to] of replacements) {
    assert.ok(text.includes(from), `${name} has no "${from}"`);
    text = text.replace(from, to);
  }
  return text;
}

// Returns a new directory with a certificate, and a function that writes a file there.
async function prepare(cluster) {
  const directory = fs.mkdtempSync(path.join(cluster.directory, 'proxy-'));
  const write = (name, text) => {
    fs.writeFileSync(path.join(directory, name), text);
    return path.join(directory, name);
  };
  return { directory, write, ...await makeCertificate(directory, 'localhost', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256') };
}

const isListening = (port) => new Promise((resolve) => {
  const socket = net.connect(port, '127.0.0.1', () => { socket.destroy(); resolve(true); });
  socket.on('error', () => resolve(false));
});

// Starts a server, and returns its address when it listens. The test ends it.
async function serve(t, port, program, ...args) {
  const PATH = `${process.env.PATH}:/usr/sbin:${path.join(sourceDirectory, 'build/servers')}`; // tools/setup unpacks servers there
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'], env: { ...process.env, PATH } });
  let log = '';
  child.stderr.on('data', (data) => { log += data; });
  await once(child, 'spawn');
  const ended = once(child, 'exit');
  t.after(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  await until(`${program} listens`, async () => child.exitCode !== null || await isListening(port));
  assert.equal(child.exitCode, null, log);
  return `https://localhost:${port}`;
}

// Starts nginx in front of the gateway at the address `gateway`. With `strips`, it removes /vote from requests.
export async function startNginx(t, cluster, port, gateway, { strips = false } = {}) {
  const { directory, write, certificate, key } = await prepare(cluster);
  const server = example('nginx.conf', [['listen 443', `listen 127.0.0.1:${port}`], ['/etc/nginx/example.org.pem', certificate],
    ['/etc/nginx/example.org.key', key], ['/etc/nginx/vote.passwords', write('passwords', `${USER}:{PLAIN}${PASSWORD}\n`)],
    ['http://127.0.0.1:8080', strips ? `${gateway}/` : gateway]]);
  const folders = ['client_body', 'proxy', 'fastcgi', 'scgi', 'uwsgi'].map((name) => `${name}_temp_path ${name};`).join('\n');
  const file = write('nginx.conf', `daemon off; master_process off; pid nginx.pid; events {}\nhttp {\naccess_log off;\n${folders}\n${server}}\n`);
  return serve(t, port, 'nginx', '-e', 'stderr', '-p', directory, '-c', file);
}

// Starts HAProxy in front of two gateways. It uses the next port too.
export async function startHaproxy(t, cluster, port, gateways) {
  const { write, certificate, key } = await prepare(cluster);
  const pem = write('both.pem', fs.readFileSync(certificate, 'utf8') + fs.readFileSync(key, 'utf8'));
  const text = example('haproxy.cfg', [['bind :80\n', `bind 127.0.0.1:${port + 1}\n`], ['bind :443', `bind 127.0.0.1:${port}`],
    ['/etc/haproxy/vote.example.org.pem', pem], ...gateways.map((gateway, i) => [`10.0.0.1${i + 1}:8080`, new URL(gateway).host])]);
  return serve(t, port, 'haproxy', '-db', '-f', write('haproxy.cfg', text));
}

// Starts a forward proxy that wants USER and PASSWORD, and connects only to these ports. Returns {address, log}: HOST:PORT, and a function that
// returns its log.
export async function startTinyproxy(t, cluster, port, ports) {
  const directory = fs.mkdtempSync(path.join(cluster.directory, 'proxy-'));
  const [file, log] = ['conf', 'log'].map((name) => path.join(directory, name));
  fs.writeFileSync(file, [`Port ${port}`, 'Listen 127.0.0.1', `LogFile "${log}"`, 'LogLevel Connect', `BasicAuth ${USER} ${PASSWORD}`,
    ...ports.map((allowed) => `ConnectPort ${allowed}`), ''].join('\n'));
  await serve(t, port, 'tinyproxy', '-d', '-c', file);
  return { address: `127.0.0.1:${port}`, log: () => fs.readFileSync(log, 'utf8') };
}

// Returns a file with the certificates of all reverse proxies so far.
export function proxyCertificates(cluster) {
  const files = fs.readdirSync(cluster.directory).map((name) => path.join(cluster.directory, name, 'localhost.pem')).filter(fs.existsSync);
  const all = path.join(cluster.directory, 'proxies.pem');
  fs.writeFileSync(all, files.map((file) => fs.readFileSync(file, 'utf8')).join(''));
  return all;
}
