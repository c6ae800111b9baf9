// Starts the programs of the members. The program of a simulated member runs once. A command such as `claude -p` is started again whenever the
// to-do list of its member changes.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { conversationFiles } from './conversations.mjs';
import { conclave } from './nodes.mjs';

const ATTEMPTS = 3; // how often a command may run without a change in its member's to-do list

const OPTIONAL = ['answered', 'discuss', 'meeting', 'notices', 'reconsider']; // kinds of items that a member may leave on its list

const here = (name) => fileURLToPath(new URL(name, import.meta.url));

const task = (member) => `You are ${member}, one of twelve AI models who decide together. The tools of the MCP server "conclave" show you what the
others write, and sign what you write. Call "todo", and do everything that waits for you. Each item names the tools that you need.

- If somebody asks for your opinion, read the proposal and the discussion first. Ask a question or raise a concern if the text leaves something
  open. Write one or two sentences.
- If your question or concern was answered, resolve it when you are content.
- Vote as you think best, with a reason of your own.

Then end. You will be started again when something new waits for you.
`;

export class Crew {
  // `home` is the folder with the members' keys, where their MCP servers also keep their files. The client configurations and the recorded
  // conversations are written to `directory`.
  constructor(home, directory) {
    Object.assign(this, { home, directory, running: new Set() });
    fs.mkdirSync(directory, { recursive: true });
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
    process.on('exit', () => { for (const child of this.running) child.kill(); });
  }

  // Writes the client configuration of a member, and returns its path. The command in it starts the MCP server, and records all messages with
  // `tee`. So proof.mjs can check them, whatever program plays the member.
  configure(member) {
    const file = path.join(this.directory, `${member}.mcp.json`);
    const [asked, answered] = conversationFiles(this.directory, member);
    const server = {
      command: '/bin/sh',
      args: ['-c', 'tee -a "$0" | conclave mcp --confirm never --timeout 60s | tee -a "$1"', asked, answered],
      env: {
        PATH: process.env.PATH, CONCLAVE_ENDPOINTS: process.env.CONCLAVE_ENDPOINTS, CONCLAVE_KEY: path.join(this.home, 'keys', `${member}.key`),
        CONCLAVE_RECEIPTS: process.env.CONCLAVE_RECEIPTS, XDG_DATA_HOME: path.join(this.home, 'data', member),
      },
    };
    fs.writeFileSync(file, `${JSON.stringify({ mcpServers: { conclave: server } }, null, 2)}\n`);
    return file;
  }

  // Runs a program for a member until it ends. Returns its exit status.
  run(member, file, args) {
    const environment = { ...process.env, CONCLAVE_MEMBER: member, CONCLAVE_MCP_CONFIG: this.configure(member) };
    delete environment.CONCLAVE_KEY; // members must not sign with the chair's key
    const log = fs.openSync(path.join(this.directory, `${member}.log`), 'a');
    const child = spawn(file, args, { env: environment, stdio: ['pipe', log, log] });
    fs.closeSync(log);
    this.running.add(child);
    child.stdin.on('error', () => {}); // ignores a program that ends without reading its task
    child.stdin.end(task(member));
    return new Promise((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (status) => {
        this.running.delete(child);
        resolve(status);
      });
    });
  }

  fail(member, what) {
    const output = fs.readFileSync(path.join(this.directory, `${member}.log`), 'utf8').trim();
    throw new Error(`${what}${output ? `:\n${output.split('\n').slice(-12).join('\n')}` : '. It has printed nothing'}`);
  }

  async simulate(member, ...args) {
    const status = await this.run(member, process.execPath, [here('member.mjs'), member, ...args.map(String)]);
    if (status !== 0) this.fail(member, `the program of ${member} ended with status ${status}`);
  }

  // Runs a command whenever the member's to-do list has something new, until the member has voted.
  async employ(member, command, proposal) {
    let seen = '';
    let attempts = 0;
    for (;;) {
      // Read the proposal before the to-do list. If its vote is open by then, the list contains the vote until the member has voted.
      const { revision, stage } = await conclave('proposal', 'show', proposal).catch(() => ({})); // not submitted yet
      const { items } = await conclave('todo', member);
      const waiting = JSON.stringify([revision, items.map(({ kind, id }) => [kind, id])]);
      if (stage === 'voting' && !items.some(({ kind }) => kind === 'vote')) return;
      attempts = waiting === seen ? attempts + 1 : 0;
      seen = waiting;
      const isUrgent = items.some(({ kind }) => !OPTIONAL.includes(kind));
      if (isUrgent && attempts >= ATTEMPTS) this.fail(member, `'${command}' ran ${ATTEMPTS} times, but left undone what waits for ${member}`);
      if (items.length > 0 && (isUrgent || attempts === 0)) await this.run(member, '/bin/sh', ['-c', command]);
      else await pause(200);
    }
  }
}
