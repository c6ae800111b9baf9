// Follows the files in which `record` keeps the members' tasks, and their messages to and from their MCP servers.
import fs from 'node:fs';
import path from 'node:path';

/**
 * A request of a member's program, with its answer once that has come. `began` and `ended` are the times at which the two were read here.
 * @typedef {object} Call
 * @property {string} member
 * @property {string} method
 * @property {{name?: string, arguments?: object}} written the call as the program wrote it, which can name `tool` through other_tool
 * @property {string} [tool]
 * @property {Record<string, any>} args
 * @property {number} began
 * @property {number} [ended]
 * @property {Record<string, any>} [result]
 */

/** Reads a file of records while another process appends to it. */
class Growing {
  /**
   * @param {string} file
   * @param {string} separator the character that ends a record
   */
  constructor(file, separator) {
    this.file = file;
    this.separator = separator;
    this.offset = 0;
  }

  // Returns the complete records that were appended since the last call.
  read() {
    const size = fs.statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
    if (size === this.offset) return [];
    const data = Buffer.alloc(size - this.offset);
    const descriptor = fs.openSync(this.file, 'r');
    const length = fs.readSync(descriptor, data, 0, data.length, this.offset);
    fs.closeSync(descriptor);
    const end = data.subarray(0, length).lastIndexOf(this.separator) + 1;
    this.offset += end;
    return data.toString('utf8', 0, end).split(this.separator).filter(Boolean);
  }
}

class Conversation {
  /**
   * @param {string} directory
   * @param {string} member
   */
  constructor(directory, member) {
    this.member = member;
    this.tasks = new Growing(path.join(directory, `${member}.tasks`), '\0');
    this.asked = new Growing(path.join(directory, `${member}.asked.jsonl`), '\n');
    this.answered = new Growing(path.join(directory, `${member}.answered.jsonl`), '\n');
    /** @type {{id: unknown, call: Call}[]} the requests without an answer, oldest first, because each run uses the same ids again */
    this.waiting = [];
    /** @type {{id: unknown, method?: string, result?: Record<string, any>}[]} `tee` can write an answer before the other `tee` has written its request */
    this.early = [];
    /** @type {Record<string, any>} of the last call */
    this.args = {};
  }

  // Returns the calls that were answered since the last call of this function.
  read() {
    const now = Date.now();
    for (const { id, method, params } of this.asked.read().map((line) => JSON.parse(line))) {
      if (id === undefined || !method) continue;
      const written = method === 'tools/call' ? params : {};
      const { name: tool, arguments: args = {} } = written.name === 'other_tool' && written.arguments?.arguments ? written.arguments : written;
      // A call that only confirms the effects stands for the call before it.
      this.args = args.seen && args.id ? { ...this.args, ...args } : args;
      this.waiting.push({ id, call: { member: this.member, method, written, tool, args: this.args, began: now } });
    }
    const answers = [...this.early, ...this.answered.read().map((line) => JSON.parse(line))].filter(({ id, method }) => id !== undefined && !method);
    this.early = [];
    const calls = answers.flatMap((answer) => {
      const place = this.waiting.findIndex(({ id }) => id === answer.id);
      if (place >= 0) return Object.assign(this.waiting.splice(place, 1)[0].call, { ended: now, result: answer.result });
      this.early.push(answer);
      return [];
    });
    // If a later run has used an id again, the earlier run has ended without its answer.
    this.waiting = this.waiting.filter(({ id }, i) => !this.waiting.slice(i + 1).some((later) => later.id === id));
    return calls;
  }
}

export class Conversations {
  /**
   * Calls `listener` whenever a member's files have grown, with the new tasks and the newly answered calls.
   * @param {string} directory
   * @param {string[]} members
   * @param {(member: string, tasks: string[], calls: Call[]) => void} listener
   */
  constructor(directory, members, listener) {
    this.all = new Map(members.map((member) => [member, new Conversation(directory, member)]));
    this.read = (/** @type {Conversation | undefined} */ conversation) => {
      const calls = conversation?.read() ?? []; // before the tasks, so that no call comes without the task of its run
      if (conversation) listener(conversation.member, conversation.tasks.read(), calls);
    };
    this.watcher = fs.watch(directory, (_, file) => this.read(this.all.get(String(file).split('.')[0])));
  }

  // Returns the calls of all members that have no answer yet.
  waiting() {
    return [...this.all.values()].flatMap(({ waiting }) => waiting.map(({ call }) => call));
  }

  // Reads the rest of all files, and stops following them.
  close() {
    this.watcher.close();
    this.all.forEach(this.read);
  }
}
