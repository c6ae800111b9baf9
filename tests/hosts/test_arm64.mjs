// Runs the packages for arm64 under qemu. support/cross-build makes them. qemu on x86-64 orders
// memory accesses more strictly than an arm64 processor, so this test finds no missing barrier.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { binaryDirectory, Cluster } from '../process/support/cluster.mjs';
import { addTrial, bareRoot, must, passesWith, scratch } from './support/archive.mjs';

const built = process.env.CONCLAVE_ARM64;
const arm64 = `${built}/bin`;
const packaged = (pattern) =>
  `${built}/packages/${fs.readdirSync(`${built}/packages`).find((name) => pattern.test(name))}`;

const INIT = `#!/bin/busybox sh
/bin/busybox --install -s /bin
mount -t proc proc /proc
mount -t devtmpfs dev /dev
ln -s /proc/self/fd /dev/fd
ip link set lo up
uname -m
grep -m 1 KernelPageSize /proc/self/smaps
su - ada -c /trial 2>&1 </dev/null | cat
poweroff -f
`;

test('the Debian package names its processor and libraries', async () => {
  const fields = await must('dpkg-deb', ['--field', packaged(/^conclave_.*deb$/)]);
  assert.match(fields, /^Architecture: arm64$/m);
  for (const name of ['libc6', 'liblmdb0', 'lib25519-1'])
    assert.match(fields, new RegExp(`^Depends:.* ${name}\\b`, 'm'));
});

test('a cluster of both processors', async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true, trustees: true });
  const restart = (part, programs) => {
    cluster.programs = programs;
    return cluster.local('restart', part);
  };
  for (const part of ['2', '3', 'trustee2']) await restart(part, arm64);
  assert.match(fs.readlinkSync(`/proc/${cluster.pid(2)}/exe`), /qemu-aarch64/);
  const ada = await cluster.admit('ada');
  const bob = await cluster.admit('bob');

  for (const [poll, ...options] of [['open'], ['sealed', '--sealed'], ['secret', '--secret']]) {
    const texts = ['--title', 'Grüße 日本語', '--question', 'q,title=Пицца?']; // arm64's char is unsigned
    await cluster.json(['poll', 'open', poll, '--for', '1h', ...texts, ...options], {
      programs: arm64,
    });
    await cluster.json(['vote', poll, 'yes'], { programs: arm64 });
    await cluster.json(['vote', poll, 'yes'], { key: ada });
    await cluster.json(['vote', poll, 'no'], { key: bob });
    await cluster.json(['poll', 'close', poll, '--yes']);
    assert.equal((await cluster.json(['decision', 'show', `${poll}/q`])).outcome, 'passed');
  }
  assert.equal(new Set(await cluster.digests()).size, 1);

  // Each processor takes over the files that the other has left in a crash.
  for (const [node, programs] of [
    ['1', arm64],
    ['3', binaryDirectory],
  ]) {
    await cluster.local('kill', node);
    await restart(node, programs);
  }
  assert.equal(new Set(await cluster.digests()).size, 1);
  const log = `${cluster.directory}/log`;
  await cluster.json(['export', '--out', log]);
  const verify = (programs) => must(`${programs}/conclave`, ['verify', '--export', log]);
  assert.equal(await verify(arm64), await verify(binaryDirectory));
});

test('the histories that releases have stored on x86-64', async () => {
  await passesWith(arm64, 'releases', 'test_stored_histories.mjs');
});

test('the archive, on a kernel with pages of 16 kB', async () => {
  const root = bareRoot(`${built}/root/guest`);
  addTrial(root, packaged(/linux-aarch64/));
  fs.writeFileSync(`${root}/init`, INIT, { mode: 0o755 });
  // With -icount, the guest's clock counts its instructions, so a slow machine causes no timeouts.
  const boot = `find . | busybox cpio -o -H newc >"$1/initrd"
    mount --bind "$1" "$0/mnt"
    mount --rbind /dev "$0/dev"
    exec chroot "$0" qemu-system-aarch64 -M virt -cpu neoverse-n1 -icount shift=0,sleep=off -m 3G -nic none -nographic \\
      -no-reboot -kernel /guest/kernel -initrd /mnt/initrd -append 'quiet panic=-1'`;
  const shown = await must('unshare', ['--mount', 'sh', '-ec', boot, `${built}/root`, scratch()], {
    directory: root,
  });
  assert.match(shown, /aarch64\s+KernelPageSize: +16 kB[^]*the trial has passed/);
});
