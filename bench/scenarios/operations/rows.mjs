// The operations of `bench/run operations`. Each has a preparation before the load begins, the operation itself, and a cleanup. To add one,
// add it to `operations`, and to the help in ../operations.mjs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, inParallel, run as execute, sourceDirectory, until } from '../../../tests/process/support/cluster.mjs';
import { Drill, JoiningNode } from '../../../tests/process/support/drill.mjs';
import { awaitRaise } from '../../../tests/process/support/versions.mjs';
import { pause } from '../../lib/cluster.mjs';
import { scope } from '../../lib/scope.mjs';

const patientMs = 120_000;
const seldomMs = 500; // interval of requests during long operations, because requests affect the voters' latency

// Returns the directory of the last release's programs, which are built without optimization.
const buildRelease = () => execFileSync(path.join(sourceDirectory, 'tests/process/support/release'), { encoding: 'utf8' }).trim();

// The cluster on which an operation runs while members vote.
export class Site {
  constructor(cluster, load) {
    Object.assign(this, { cluster, load, joined: {}, drill: new Drill(cluster) });
    this.drill.endpoints = load.endpoints; // a shared list, so that a removed node gets neither requests nor ballots
  }

  // Adds a node, and starts it with its ticket.
  async join(id, ...words) {
    const node = new JoiningNode(scope, this.cluster, id);
    this.joined[id] = node;
    await this.drill.ok('cluster', ...words, String(id), '--peer', node.peer, '--client', node.client);
    node.start('--join', node.ticket);
    this.load.add(node.client);
    return node;
  }

  standby(id) { return this.join(id, 'add', '--standby'); }

  endpoint(id) { return this.joined[id]?.client ?? this.cluster.endpoint(id); }

  gone(id) {
    assert.ok(this.load.endpoints.includes(this.endpoint(id)));
    this.load.remove(this.endpoint(id));
  }

  // Waits until the nodes have these roles, actual and wanted: "1v 2v 4s".
  seated(text) {
    return this.drill.seated(text.split(' ').map((seat) => `${seat[0]}:${{ v: 'voter', s: 'standby' }[seat[1]]}`).join(' '));
  }

  async leader() {
    return until('a leader', async () => {
      const leading = (await this.drill.seats()).split(' ').find((seat) => seat.includes('*'));
      return leading && Number(leading.split(':')[0]);
    });
  }

  async follower() { return (await this.leader()) % 3 + 1; }

  ready(node) { return until(`node ${node} is ready`, async () => (await this.cluster.http(node, '/readyz'))?.status === 200, patientMs); }

  // Submits large proposals, so that copying or reading the log takes a while.
  async fill(count, bytes) {
    await inParallel(Array.from({ length: count }, (_, i) => i), 4, async (i) => {
      const text = `The text of proposal ${String(i).padStart(4, '0')}. `;
      const body = path.join(this.cluster.directory, `body-${i}.md`);
      fs.writeFileSync(body, text.repeat(Math.ceil(bytes / text.length)).slice(0, bytes));
      await this.drill.ok('proposal', 'submit', `P-${i}`, '--title', `Title number ${i}`, '--file', body);
      fs.rmSync(body);
    });
  }

  logText(node) { return fs.readFileSync(path.join(this.cluster.data, `node${node}.log`), 'utf8'); }
}

// Flips a bit in every copy of a text in a file.
function turnBit(file, text) {
  const bytes = fs.readFileSync(file);
  let count = 0;
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1), count++) bytes[at] ^= 0x20;
  assert.ok(count > 0, `${file} has no "${text}"`);
  fs.writeFileSync(file, bytes);
}

// Moves a node's data to a separate disk of this size. (bench/run gives this scenario its own mount namespace.)
async function moveToDisk(site, node, bytes) {
  const data = path.join(site.cluster.data, `node${node}`);
  const disk = path.join(site.cluster.directory, `disk${node}`);
  await site.cluster.local('stop', String(node));
  fs.mkdirSync(disk);
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${bytes}`, 'tmpfs', disk]);
  execFileSync('cp', ['-a', `${data}/.`, disk]);
  execFileSync('mount', ['--bind', disk, data]);
  scope.after(() => execFileSync('umount', ['-l', data, disk]));
  await site.cluster.local('restart', String(node));
  return path.join(disk, 'filler');
}

function fillDisk(filler) {
  const file = fs.openSync(filler, 'a');
  const chunk = Buffer.alloc(64 * 1024, 1);
  for (let size = chunk.length; size >= 512;) {
    try {
      fs.writeSync(file, chunk, 0, size);
    } catch (error) {
      assert.equal(error.code, 'ENOSPC');
      size /= 2;
    }
  }
  fs.closeSync(file);
}

const healthy = (site) => until('all is well', async () => JSON.parse((await site.drill.command('status', '--json', '--timeout', '3s')).out || '{}').health === 'healthy', patientMs);

async function revive(site, node) {
  await site.cluster.local('restart', String(node));
  await healthy(site);
}

async function restartAll(site) {
  for (const node of [1, 2, 3]) {
    await site.cluster.local('stop', String(node));
    await revive(site, node);
  }
}

// `run` gets the result of `prepare`. `finish` restarts nodes, because the log is checked on all of them.
export const operations = {
  nothing: { run: () => pause(10_000) },

  add: { async run(site) {
    await site.join(4, 'add');
    await site.seated('1v 2v 3v 4v');
  } },

  promote: { async prepare(site) {
    await site.standby(4);
    await site.seated('1v 2v 3v 4s');
  }, async run(site) {
    await site.drill.ok('cluster', 'promote', '4');
    await site.seated('1v 2v 3v 4v');
  } },

  demote: { async prepare(site) {
    await site.join(4, 'add');
    await site.seated('1v 2v 3v 4v');
  }, async run(site) {
    await site.drill.ok('cluster', 'demote', '4');
    await site.seated('1v 2v 3v 4s');
  } },

  remove: { async prepare(site) {
    await site.join(4, 'add');
    await site.seated('1v 2v 3v 4v');
    return site.leader();
  }, async run(site, leader) {
    await site.drill.ok('cluster', 'remove', String(leader));
    await site.seated([1, 2, 3, 4].filter((id) => id !== leader).map((id) => `${id}v`).join(' '));
    site.gone(leader);
  } },

  replace: { async run(site) {
    const dead = await site.follower();
    await site.cluster.local('kill', String(dead));
    site.gone(dead);
    await site.join(4, 'replace', String(dead));
    await site.seated([1, 2, 3, 4].filter((id) => id !== dead).map((id) => `${id}v`).join(' '));
  } },

  transfer: { async run(site) {
    const target = await site.follower();
    await site.drill.ok('cluster', 'transfer', String(target));
    await site.drill.transferLeadership(target, patientMs); // repeats the request until the target leads
  } },

  auto_replace: { async prepare(site) {
    await site.standby(4);
    await site.seated('1v 2v 3v 4s');
    await site.drill.ok('cluster', 'set', '--auto-replace', '10s');
    return site.leader();
  }, async run(site, leader) {
    await site.cluster.local('kill', String(leader));
    await site.seated([1, 2, 3, 4].map((id) => `${id}${id === leader ? 's' : 'v'}`).join(' '));
  }, finish: revive },

  grow_and_shrink: { async run(site) {
    await site.join(4, 'add');
    await site.join(5, 'add');
    await site.seated('1v 2v 3v 4v 5v');
    for (const [id, left] of [[1, '2v 3v 4v 5v'], [2, '3v 4v 5v']]) {
      await site.drill.ok('cluster', 'remove', String(id));
      await site.seated(left);
      site.gone(id);
    }
  } },

  kill: { prepare: (site) => site.leader(), async run(site, leader) {
    await site.cluster.local('kill', String(leader));
    await until('another one leads', async () => await site.leader() !== leader, patientMs);
  }, finish: revive },

  rolling_restart: { run: restartAll },

  rolling_upgrade: { programs: buildRelease, async run(site) {
    site.cluster.programs = binaryDirectory;
    await restartAll(site);
    await awaitRaise(site.cluster);
  } },

  catch_up: { prepare: (site) => site.fill(400, 60_000), async run(site) {
    await site.standby(4);
    await until('node 4 has the log', async () => {
      const { nodes = [] } = JSON.parse((await site.drill.command('cluster', 'status', '--json', '--timeout', '5s')).out || '{}');
      const entry = nodes.find(({ node }) => node === '4');
      return entry?.seat === 'standby' && entry.state === 'follower' && Number(entry.behind ?? NaN) < 20;
    }, patientMs, seldomMs);
  } },

  disk_full: { async prepare(site) {
    const node = await site.follower();
    return { node, filler: await moveToDisk(site, node, 64 * 1024 * 1024) };
  }, async run(site, { node, filler }) {
    fillDisk(filler);
    // Ballots alone would fill the reserved disk space slowly, so submit large proposals too.
    let stop = false;
    const body = path.join(site.cluster.directory, 'large.md');
    fs.writeFileSync(body, 'x'.repeat(60_000));
    const writing = inParallel([1, 2, 3, 4], 4, async (writer) => {
      for (let i = 0; !stop; i++) await site.drill.command('proposal', 'submit', `L-${writer}-${i}`, '--title', 'Large', '--file', body, '--timeout', '3s');
    });
    await until('it says so', async () => (await site.cluster.http(node, '/readyz'))?.status === 503, patientMs);
    stop = true;
    await writing;
    fs.rmSync(filler);
    await site.ready(node);
  } },

  repair: { async prepare(site) {
    await site.fill(20, 3000);
    return site.follower();
  }, async run(site, node) {
    await site.cluster.local('stop', String(node));
    turnBit(path.join(site.cluster.data, `node${node}/log/data.mdb`), 'The text of proposal 0011');
    await site.cluster.local('restart', String(node)).catch(() => {}); // the node may need longer to start
    await until('it is repaired', async () => await site.cluster.metric(node, 'conclave_log_repairs_total') >= 1, patientMs);
    await healthy(site);
  } },

  log_lost: { prepare: (site) => site.follower(), async run(site, node) {
    await site.cluster.local('stop', String(node));
    const file = path.join(site.cluster.data, `node${node}/log/data.mdb`);
    const bytes = fs.readFileSync(file);
    for (const page of [0, 4096]) bytes[page + 16] ^= 1; // LMDB's magic number in both meta pages
    fs.writeFileSync(file, bytes);
    await site.cluster.local('restart', String(node)).catch(() => {}); // the node needs longer to start
    await until('it has a new log', () => /a new log takes the place of the damaged one/.test(site.logText(node)), patientMs);
    await site.ready(node);
    await site.seated('1v 2v 3v');
  } },

  scrub: { async prepare(site) {
    await site.fill(400, 60_000);
    return site.follower();
  }, async run(site, node) {
    await site.cluster.local('restart', String(node)); // each start begins a new round of the scrub
    await until('a round has ended', async () => await site.cluster.metric(node, 'conclave_scrub_rounds_total') >= 1, patientMs, seldomMs);
  } },

  archive: { async prepare(site) {
    await site.fill(400, 60_000);
    await site.drill.ok('cluster', 'archive', '--before', '200');
    return site.follower();
  }, async run(site, node) {
    await site.cluster.local('stop', String(node));
    const done = await execute(path.join(binaryDirectory, 'conclaved'), ['archive', '--before', '200', path.join(site.cluster.data, `node${node}`)]);
    assert.equal(done.status, 0, `${done.out}${done.error}`);
    await revive(site, node);
  } },

  backup: { prepare: (site) => site.fill(400, 60_000), async run(site) {
    await site.drill.ok('backup', 'save', path.join(site.cluster.directory, 'operations.backup'));
  } },

  restore: { async prepare(site) {
    await site.fill(400, 60_000);
    const file = path.join(site.cluster.directory, 'operations.backup');
    await site.drill.ok('backup', 'save', file);
    return file;
  }, async run(site, file) {
    const { cluster } = site;
    const out = path.join(cluster.directory, 'new');
    const ports = [1, 2, 3].map((node) => ({ peer: `127.0.0.1:${cluster.portBase + 40 + node}`, client: `127.0.0.1:${cluster.portBase + 140 + node}` }));
    await site.drill.ok('restore', file, '--key', path.join(cluster.data, 'chair.key'), '--out', out,
      ...ports.flatMap(({ peer, client }, i) => ['--node', `${i + 1}=${peer},${client}`]));
    for (const node of [1, 2, 3]) {
      const restored = new JoiningNode(scope, cluster, node);
      restored.log = path.join(out, `node${node}.log`);
      restored.run('--config', path.join(out, `node${node}.ini`), '--bootstrap', path.join(out, 'genesis'), '--restore', file);
    }
    await until('the restored cluster is well', async () => {
      const answer = await cluster.conclave(['status', '--json', '--timeout', '3s'], { endpoints: ports.map(({ client }) => client).join(',') });
      return answer.status === 0 && JSON.parse(answer.out).health === 'healthy';
    }, patientMs);
  } },
};
