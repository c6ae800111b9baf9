// An assembly on test hosts, as its members see it from their own machine: the `conclave` command runs in the lab, and reaches the nodes by the
// hosts' names.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, run, until } from '../../process/support/cluster.mjs';

// The members' files. The directory is in the lab's memory, so it ends with the lab.
export const home = fs.mkdtempSync('/run/members-');
export const keyFile = (member) => path.join(home, `${member}.key`);

const conclave = (args, options) => run(path.join(binaryDirectory, 'conclave'), args, { directory: home, ...options });

function outputOf(args, { status, out, error }) {
  assert.equal(status, 0, `conclave ${args.join(' ')}\n${out}${error}`);
  return out;
}

// Makes a member's key file, and returns the public key.
export async function newKey(member) {
  const args = ['key', 'new', member, '--key', keyFile(member), '--json'];
  return JSON.parse(outputOf(args, await conclave(args))).public_key;
}

export class Assembly {
  // `hosts` are those with a node; a test changes this list when hosts come and go. `ca` is the CA's certificate, and `member` the default signer.
  constructor({ hosts, ca, member, port = 7201 }) {
    Object.assign(this, { hosts, ca, member, port, caFile: path.join(home, `ca-${port}.pem`) });
    fs.writeFileSync(this.caFile, ca);
  }

  // Returns the assembly `name` that `conclave host` has set up on these hosts.
  static async on(hosts, name, options) {
    return new Assembly({ hosts, ca: await hosts[0].run(`cat /etc/conclave/assemblies/${name}/node/ca.pem`), ...options });
  }

  // Runs `conclave`, and returns {status, out, error}.
  attempt(args, member = this.member) {
    const endpoints = this.hosts.map(({ name }) => `${name}:${this.port}`).join(',');
    return conclave(args, { environment: { CONCLAVE_ENDPOINTS: endpoints, CONCLAVE_CA: this.caFile, CONCLAVE_KEY: keyFile(member), CONCLAVE_RECEIPTS: 'off' } });
  }

  // Runs `conclave`, which must succeed, and returns its output.
  async run(args, member) {
    return outputOf(args, await this.attempt([...args, '--timeout', '60s'], member));
  }

  async json(args, member) {
    return JSON.parse(await this.run([...args, '--json'], member));
  }

  // Returns the versions of the running nodes.
  async versions() {
    return (await this.json(['status'])).nodes.map(({ status }) => status?.version);
  }

  // Makes a token for this number of nodes, and returns the command with which a host joins.
  async joinCommand(nodes) {
    const { token } = await this.json(['cluster', 'token', '--nodes', String(nodes)]);
    return `echo ${token} | sudo conclave host join`;
  }

  // Waits until the cluster is healthy, and its nodes are exactly the voters with these ids. Returns their rows of `conclave cluster status`.
  async hasVoters(ids) {
    let said;
    const look = async () => {
      said = await this.attempt(['cluster', 'status', '--json', '--timeout', '5s']);
      if (said.status !== 0) return null;
      const { health, nodes } = JSON.parse(said.out);
      return health === 'healthy' && nodes.every(({ seat }) => seat === 'voter') && nodes.map(({ node }) => node).join() === ids.join() && nodes;
    };
    return until(`the healthy voters ${ids}`, look, undefined, 200).catch(async (error) => {
      const journals = await Promise.all(this.hosts.map(async (host) => `--- ${host.name}\n${await host.journal(20)}`));
      assert.fail([error.message, said.out, said.error, ...journals].join('\n'));
    });
  }
}
