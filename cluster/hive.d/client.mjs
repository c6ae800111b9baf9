// A small client of the Model Context Protocol: starts a server, and calls its tools over standard input and output.
// Specification: modelcontextprotocol.io/specification
import { spawn } from 'node:child_process';
import readline from 'node:readline';

const REVISION = '2026-07-28'; // stateless: each request has the version and the client's capabilities
const EARLIER_REVISION = '2025-11-25'; // a session begins with `initialize`
const information = { name: 'hive', version: '1' };

/** @typedef {{command: string, args?: string[], env?: Record<string, string>}} Configuration how to start a server */

// The tool refused the call. The message tells the model how to correct it.
export class ToolError extends Error {
  /**
   * @param {string} tool
   * @param {{text: string}[]} content a sentence, and perhaps JSON with details
   */
  constructor(tool, content) {
    super(`${tool}: ${content.map(({ text }) => text).join(' ')}`);
    this.details = content[1] && JSON.parse(content[1].text);
  }
}

export class Client {
  /**
   * @param {Configuration} configuration
   * @param {boolean} earlier
   */
  constructor({ command, args = [], env = {} }, earlier) {
    /** @type {Map<unknown, {resolve: (result: any) => void, reject: (error: Error) => void}>} */
    this.waiting = new Map();
    this.lastId = 0;
    this.meta = earlier ? undefined
      : { 'io.modelcontextprotocol/protocolVersion': REVISION, 'io.modelcontextprotocol/clientInfo': information,
        'io.modelcontextprotocol/clientCapabilities': {} };
    this.server = spawn(command, args, { env: { ...process.env, ...env }, stdio: ['pipe', 'pipe', 'inherit'] });
    this.ended = new Promise((resolve) => { this.server.on('close', resolve); });
    this.server.on('error', (error) => this.fail(error));
    this.server.stdin.on('error', (error) => this.fail(error));
    this.ended.then(() => this.fail(new Error('the MCP server has ended')));
    readline.createInterface({ input: this.server.stdout }).on('line', (line) => this.receive(JSON.parse(line)));
  }

  /**
   * Starts a server, and returns a connected client.
   * @param {Configuration} configuration
   */
  static async start(configuration, { earlier = false } = {}) {
    const client = new Client(configuration, earlier);
    if (earlier) {
      await client.request('initialize', { protocolVersion: EARLIER_REVISION, capabilities: {}, clientInfo: information });
      client.send({ jsonrpc: '2.0', method: 'notifications/initialized' });
    }
    return client;
  }

  /** @param {object} message */
  send(message) {
    this.server.stdin.write(`${JSON.stringify(message)}\n`);
  }

  /** @param {{id?: unknown, result?: unknown, error?: {message: string, code: number}}} message */
  receive({ id, result, error }) {
    const call = this.waiting.get(id);
    if (!call) return; // a notification
    this.waiting.delete(id);
    if (error) call.reject(new Error(`${error.message} (${error.code})`));
    else call.resolve(result);
  }

  /** @param {Error} error */
  fail(error) {
    for (const { reject } of this.waiting.values()) reject(error);
    this.waiting.clear();
  }

  /**
   * @param {string} method
   * @param {object} params
   * @returns {Promise<any>}
   */
  request(method, params) {
    const id = ++this.lastId;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, { resolve, reject });
      this.send({ jsonrpc: '2.0', id, method, params: { ...params, ...(this.meta && { _meta: this.meta }) } });
    });
  }

  /**
   * Calls a tool, and returns its structured answer.
   * @param {string} name
   * @param {object} args
   */
  async call(name, args = {}) {
    const result = await this.request('tools/call', { name, arguments: args });
    if (result.isError) throw new ToolError(name, result.content);
    return result.structuredContent;
  }

  // Closes the server's input, and waits until it ends.
  close() {
    this.server.stdin.end();
    return this.ended;
  }
}
