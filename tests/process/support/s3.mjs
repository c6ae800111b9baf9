// Runs a real S3 server: MinIO from conda-forge, without its update check and telemetry.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { fileURLToPath } from 'node:url';
import { until } from './cluster.mjs';

const INSTALLER = fileURLToPath(new URL('s3-tools', import.meta.url));
export const S3_SECRET = 'secret-of-the-store';

// Starts the server. `config` of the result is an rclone.conf with the remote `store`.
export async function startS3({ host = '127.0.0.1', port, directory }) {
  const tools = execFileSync(INSTALLER, { encoding: 'utf8' }).trim();
  const endpoint = `http://${host}:${port}`;
  const env = {
    HOME: directory,
    MINIO_ROOT_USER: 'conclave',
    MINIO_ROOT_PASSWORD: S3_SECRET,
    MINIO_UPDATE: 'off',
    MINIO_CALLHOME_ENABLE: 'off',
    MINIO_BROWSER: 'off',
  };
  let child, ended;
  const s3 = {
    config: `[store]
type = s3
provider = Minio
env_auth = false
endpoint = ${endpoint}
access_key_id = conclave
secret_access_key = ${S3_SECRET}
`,
    async start() {
      const words = ['server', '--quiet', '--address', `${host}:${port}`, `${directory}/data`];
      child = spawn(`${tools}/minio`, words, { env, stdio: ['ignore', 'ignore', 'inherit'] });
      ended = once(child, 'exit');
      await until('the S3 server answers', async () => {
        assert.equal(child.exitCode, null, 'the S3 server has ended');
        return (await fetch(`${endpoint}/minio/health/cluster`).catch(() => ({}))).ok;
      });
    },
    // Makes a bucket, and a key that can only list, read and write it. Returns an rclone.conf with that remote, `narrow`.
    makeNarrowKey(bucket) {
      const policy = `${directory}/policy.json`;
      const Action = ['s3:ListBucket', 's3:GetObject', 's3:PutObject'];
      const Resource = [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`];
      const Statement = [{ Effect: 'Allow', Action, Resource }];
      fs.writeFileSync(policy, JSON.stringify({ Version: '2012-10-17', Statement }));
      const alias = `http://conclave:${S3_SECRET}@${host}:${port}`;
      const client = (...words) =>
        execFileSync(`${tools}/mc`, words, { env: { HOME: directory, MC_HOST_store: alias } });
      client('mb', `store/${bucket}`);
      client('admin', 'user', 'add', 'store', 'narrow', S3_SECRET);
      client('admin', 'policy', 'create', 'store', 'narrow', policy);
      client('admin', 'policy', 'attach', 'store', 'narrow', '--user', 'narrow');
      return s3.config.replace('[store]', '[narrow]').replace('id = conclave', 'id = narrow');
    },
    async stop() {
      child.kill('SIGKILL');
      await ended;
    },
  };
  fs.mkdirSync(`${directory}/data`, { recursive: true });
  process.once('exit', () => child.kill('SIGKILL'));
  await s3.start();
  return s3;
}

// Serves the store at `storePort` as Cloudflare R2 does: it names a version after each upload, but refuses a request for that version.
export async function startWithoutVersions(t, port, storePort) {
  const server = http.createServer((request, response) => {
    const { url, method, headers } = request;
    if (url.includes('versionId=')) return response.writeHead(501).end();
    const options = { host: '127.0.0.1', port: storePort, path: url, method, headers };
    const forwarded = http.request(options, (answer) => {
      response.writeHead(answer.statusCode, { ...answer.headers, 'x-amz-version-id': '1' });
      answer.pipe(response);
    });
    return request.pipe(forwarded.on('error', (error) => response.destroy(error)));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  t.after(() => server.close());
}
