// The machine of an AI member: a home directory in which Claude Code, Codex and Gemini CLI are set up for the scripted model, as after their
// first start. Programs there get only the variables that are named here.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, run, until } from '../../process/support/cluster.mjs';
import { LAST_WORDS } from './model.mjs';

export class Machine {
  constructor(home, modelUrl) {
    this.home = home;
    this.work = path.join(home, 'work');
    const files = {
      'work/.keep': '',
      '.claude.json': JSON.stringify({ hasCompletedOnboarding: true, projects: { [this.work]: { hasTrustDialogAccepted: true } } }),
      '.codex/config.toml': `model_provider = "scripted"\n[model_providers.scripted]\nname = "scripted"\nbase_url = "${modelUrl}/v1"\nwire_api = "responses"\n`,
      '.gemini/settings.json': JSON.stringify({ security: { auth: { selectedType: 'gemini-api-key' } } }),
    };
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(home, name)), { recursive: true });
      fs.writeFileSync(path.join(home, name), text);
    }
    this.variables = Object.entries({
      HOME: home, PATH: `${binaryDirectory}:${process.env.PATH}`, LANG: 'C.UTF-8', TERM: 'xterm-256color',
      ANTHROPIC_BASE_URL: modelUrl, ANTHROPIC_AUTH_TOKEN: 'none', CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: '1',
      GOOGLE_GEMINI_BASE_URL: modelUrl, GEMINI_API_KEY: 'none',
    }).map(([name, value]) => `${name}=${value}`);
  }

  // Runs shell commands, with the options of `run`, and returns its result.
  shell(commands, options) {
    return run('env', ['-i', ...this.variables, 'bash', '-ec', commands], { directory: this.work, timeoutMs: 600_000, ...options });
  }

  // Runs shell commands that must succeed, and returns their output.
  async must(commands, options) {
    const { status, out, error } = await this.shell(commands, options);
    assert.equal(status, 0, `${commands}\n${out}${error}`);
    return out;
  }

  // Plays the person at a client in a terminal, who asks `model` to vote. `ready` is the pattern of a client that waits for a prompt. `replies`
  // has pairs of a question's pattern and the keys that answer it. Returns the last screen that was answered, when the script has ended.
  async attend({ command, ready, replies }, model) {
    const tmux = (words) => this.must(`tmux -S ~/terminal ${words}`);
    let screen = '';
    let answered = { question: '', screen: '', looks: 0 };
    let prompts = 0;

    // A client takes prompts before its MCP servers have started. The person then asks again.
    async function prompt() {
      if (screen.split(LAST_WORDS).length <= prompts) await tmux('send-keys Enter');
      else if (ready.test(screen)) await tmux(`send-keys -l 'Vote ${++prompts}'`);
    }

    // A client ignores keys while a question is new. So the person answers again if it stays on the screen.
    async function reply() {
      const [pattern, keys] = replies.find(([each]) => each.test(screen)) ?? [];
      const question = pattern?.exec(screen)[0];
      if (!question || (question === answered.question && ++answered.looks < 10)) return;
      answered = { question, screen, looks: 0 };
      await tmux(`send-keys ${keys}`);
    }

    model.results = null;
    await tmux(`new-session -d -x 140 -y 200 '${command}'`);
    try {
      await until(`${command} has voted`, async () => {
        screen = await tmux('capture-pane -p');
        await (model.results ? reply() : prompt());
        return model.results?.length === 3;
      }, 180_000, 300);
    } catch (error) {
      throw new Error(`${error.message}, and shows:\n${screen.trim()}`, { cause: error });
    } finally {
      await tmux('kill-server');
    }
    return answered.screen;
  }
}
