// Follows the recorded messages between the members and their MCP servers.
import fs from 'node:fs';
import path from 'node:path';

// The tools that sign a command, with the kind of this command.
export const kinds = {
  proposal_submit: 'proposal.submit',
  proposal_revise: 'proposal.revise',
  comment_add: 'comment.add',
  comment_resolve: 'comment.resolve',
  comment_acknowledge: 'comment.acknowledge',
  notice_acknowledge: 'notice.acknowledge',
  review_give: 'proposal.review',
  task_update: 'task.update',
  vote_cast: 'ballot.cast',
};

// Returns the paths of the two files of a conversation: the member's requests, and the server's answers. Each line is a JSON message.
export function conversationFiles(directory, member) {
  return ['asked', 'answered'].map((what) => path.join(directory, `${member}.${what}.jsonl`));
}

// Reads a file of JSON lines while another process appends to it.
class Growing {
  constructor(file) {
    this.descriptor = fs.openSync(file, 'a+');
    this.offset = 0;
    this.rest = Buffer.alloc(0);
    this.buffer = Buffer.alloc(2 ** 16);
  }

  // Returns the messages that were appended since the last call.
  read() {
    const messages = [];
    for (;;) {
      const size = fs.readSync(this.descriptor, this.buffer, 0, this.buffer.length, this.offset);
      if (size === 0) return messages;
      this.offset += size;
      const data = Buffer.concat([this.rest, this.buffer.subarray(0, size)]);
      const end = data.lastIndexOf('\n') + 1;
      this.rest = data.subarray(end);
      messages.push(...data.subarray(0, end).toString().split('\n').filter(Boolean).map((line) => JSON.parse(line)));
    }
  }
}

// Finds the tool calls of a member. The times `began` and `ended` of a call are those at which its request and answer were read from the files.
class Conversation {
  constructor(directory, member) {
    this.member = member;
    [this.asked, this.answered] = conversationFiles(directory, member).map((file) => new Growing(file));
    this.requests = new Map(); // requests without an answer, by id
    this.answers = []; // answers whose request was not read yet
  }

  // Returns the calls that were answered since the last call of this function.
  read() {
    this.answers.push(...this.answered.read().filter(({ id, method }) => id !== undefined && !method));
    const now = Date.now();
    for (const { id, method, params } of this.asked.read()) {
      if (id === undefined || !method) continue;
      const call = method === 'tools/call' ? { tool: params.name, args: params.arguments, signs: params.name in kinds } : {};
      this.requests.set(id, { member: this.member, ...call, began: now });
    }
    const [answered, early] = [true, false].map((isKnown) => this.answers.filter(({ id }) => this.requests.has(id) === isKnown));
    this.answers = early;
    return answered.map((answer) => this.finish(answer, now)).filter(({ tool }) => tool);
  }

  finish({ id, result }, now) {
    const call = this.requests.get(id);
    this.requests.delete(id);
    return { ...call, ended: now, isDone: Boolean(result) && !result.isError, answer: result?.structuredContent };
  }
}

export class Conversations {
  constructor(directory, members) {
    fs.mkdirSync(directory, { recursive: true });
    this.all = members.map((member) => new Conversation(directory, member));
  }

  // Returns the calls of all members that were answered since the last call of this function.
  read() {
    return this.all.flatMap((conversation) => conversation.read());
  }

  // Returns the requests of all members that have no answer yet.
  waiting() {
    return this.all.flatMap(({ requests }) => [...requests.values()]);
  }
}
