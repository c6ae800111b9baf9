// Builds the Python package, installs it outside the checkout, and runs the manual's example and the tests in python/ with it. It needs no
// network, because the dependencies and the build tools are Debian's.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { Cluster, binaryDirectory, run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { startGateway } from '../web/support/gateway.mjs';
import { PASSWORD, USER, startNginx } from '../web/support/proxy.mjs';

const PYTHON = '/usr/bin/python3'; // another Python on PATH would not see Debian's packages
const FOLDER = 'tools/clients/python';
const ENVIRONMENT = {
  PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: '', PIP_CONFIG_FILE: os.devNull, PIP_NO_INDEX: '1', PIP_NO_CACHE_DIR: '1',
  https_proxy: '', HTTPS_PROXY: '', no_proxy: '', NO_PROXY: '',
};
const read = (...names) => fs.readFileSync(path.join(...names), 'utf8');

test('the Python package', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const { directory } = cluster;
  async function must(program, args, environment = {}) {
    const { status, out, error } = await run(program, args, { directory, environment: { ...ENVIRONMENT, ...environment }, timeoutMs: 900_000 });
    assert.equal(status, 0, `${program} ${args.join(' ')}\n${out}${error}`);
    return out + error;
  }

  // Installs the package into a new virtual environment, and returns its Python.
  async function install(name, source) {
    const python = path.join(directory, name, 'bin/python');
    await must(PYTHON, ['-m', 'venv', '--system-site-packages', '--without-pip', name]);
    await must(python, ['-m', 'pip', 'install', '--no-build-isolation', source]);
    const module = (await must(python, ['-c', 'import conclave.answers; print(conclave.__file__)'])).trim();
    assert.ok(module.startsWith(path.join(directory, name)), module);
    assert.ok(fs.existsSync(path.join(module, '../py.typed')));
    const [license] = fs.readdirSync(path.join(module, '../..'), { recursive: true }).filter((file) => file.endsWith('/LICENSE'));
    assert.equal(read(module, '../..', license), read(sourceDirectory, 'LICENSE'));
    return python;
  }

  // The repository is a copy of the working tree's folder, so that changes are tested before they are committed.
  const repository = path.join(directory, 'repository');
  fs.cpSync(path.join(sourceDirectory, FOLDER), path.join(repository, FOLDER), { recursive: true });
  fs.cpSync(path.join(sourceDirectory, 'tools/version'), path.join(repository, 'tools/version'));
  const git = (...args) => must('git', ['-C', repository, '-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args]);
  await git('init');
  await git('add', '.');
  await git('commit', '--no-gpg-sign', '-m', 'The package');
  await must(PYTHON, ['-m', 'build', '--no-isolation', '--outdir', 'dist', path.join(repository, FOLDER)]); // makes the wheel from the sdist
  const [version] = (await run(path.join(repository, 'tools/version'), [])).out.split(' ');
  const wheel = `conclave_client-${version}-py3-none-any.whl`;
  assert.deepEqual(fs.readdirSync(path.join(directory, 'dist')).map((name) => name.replace('-', '_').replace('client_', 'client-')).sort(),
    [wheel, `conclave_client-${version}.tar.gz`]);
  const fromWheel = await install('from-wheel', path.join(directory, 'dist', wheel));
  const fromGit = await install('from-git', `git+file://${repository}#subdirectory=${FOLDER}`);

  cluster.web = true;
  await cluster.local('up', '--gateways', '2', '--https');
  const urls = [250, 252].map((offset) => `https://127.0.0.1:${cluster.portBase + offset}`);
  const ca = path.join(cluster.data, 'gateway.pem');
  const example = /```python\n(.*?)```/s.exec(read(sourceDirectory, 'docs/guides/PROGRAMS.md'))[1];

  await t.test('the five lines of the manual vote, from the wheel and from git', async () => {
    assert.equal(example.trim().split('\n').length, 5);
    assert.ok(read(sourceDirectory, FOLDER, 'README.md').includes(example));
    assert.ok(example.includes('https://vote.example.org'));
    await cluster.admit('ada');
    await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--question', 'pizza,title=Pizza?', '--for', '1h']);
    for (const [i, python] of [fromWheel, fromGit].entries()) {
      await must(python, ['-c', example.replace('https://vote.example.org', urls[i])], { SSL_CERT_FILE: ca });
    }
    const receipts = fs.readdirSync(path.join(directory, 'receipts'));
    assert.equal(receipts.length, 2);
    for (const name of receipts) {
      assert.match(name, /^lunch\.ada\.\d+-0\.tlog-proof$/);
      const { status, out, error } = await cluster.conclave(['verify', path.join(directory, 'receipts', name), '--public-key', path.join(directory, 'ada.key')]);
      assert.equal(status, 0, error);
      assert.match(out, /pizza.*yes/);
    }
  });

  await t.test('mypy knows the bodies and answers of the installed package', { skip: byTier('only in the long run', false) }, async () => {
    fs.writeFileSync(path.join(directory, 'typed.py'), example + read(sourceDirectory, 'tests/clients/python/typed.txt'));
    await must(PYTHON, ['-m', 'mypy', '--strict', '--python-executable', fromWheel, '--cache-dir', os.devNull, 'typed.py']);
  });

  await t.test('the tests in python/', async (t) => {
    const port = cluster.portBase + 260;
    const gateway = await startGateway(t, cluster, port, '--path', '/vote', '--proxies', '127.0.0.1', '--key', path.join(cluster.data, 'chair.key'));
    await until('the gateway is ready', async () => (await fetch(`${gateway}/readyz`)).ok);
    const nginx = await startNginx(t, cluster, port + 1, gateway);
    const proxyDirectory = fs.readdirSync(directory).find((name) => name.startsWith('proxy-'));
    const nginxCa = /ssl_certificate\s+(\S+);/.exec(read(directory, proxyDirectory, 'nginx.conf'))[1];
    const setting = { urls, ca, plain: `${gateway}/vote`, nginx: { url: `${nginx}/vote`, ca: nginxCa, login: `${USER}:${PASSWORD}` } };
    const printed = await must(fromWheel, ['-W', 'error', '-m', 'unittest', 'discover', '-s', path.join(sourceDirectory, 'tests/clients/python')], {
      CONCLAVE_TEST: JSON.stringify(setting), CONCLAVE_BIN_DIR: binaryDirectory, CONCLAVE_LOCAL_DIR: cluster.data,
      CONCLAVE_LOCAL_PORT: String(cluster.portBase), CONCLAVE_LOCAL_WAIT: '60', CONCLAVE_ENDPOINTS: cluster.endpoints(),
      CONCLAVE_KEY: path.join(cluster.data, 'chair.key'), CONCLAVE_RECEIPTS: 'off',
    });
    assert.match(printed, /^Ran [1-9]\d* tests in .*\n\nOK\n$/m);
    t.diagnostic(/^Ran .*/m.exec(printed)[0]);
  });
});
