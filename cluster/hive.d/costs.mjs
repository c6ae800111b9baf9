// Counts the text that models would have read and written in place of the simulated members of cluster/hive.

/** @typedef {{decision: string, part: string, runs: number, calls: number, signed: number, fixed: number, read: number, written: number}} Cost */

/**
 * Returns the unit of the count, and a function that measures a text in it. Without the tokenizer from npm, the unit is the character.
 * @returns {Promise<[string, (text: string) => number]>}
 */
async function measure() {
  try {
    const { countTokens } = await import('gpt-tokenizer/encoding/o200k_base');
    return ['tokens', (text) => countTokens(text, { disallowedSpecial: new Set() })];
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ERR_MODULE_NOT_FOUND')) throw error;
    return ['characters', (text) => text.length];
  }
}

/** One run of a member's program. */
export class Run {
  /**
   * @param {string} task
   * @param {string} decision the decision that the run counts for
   */
  constructor(task, decision) {
    this.decision = decision;
    this.part = 'the rest';
    this.calls = 0;
    this.signed = 0;
    /** @type {Record<'fixed' | 'read' | 'written', string[]>} `fixed` has what the model reads in every run */
    this.texts = { fixed: [], read: [task], written: [] };
  }

  /** @param {import('./conversations.mjs').Call} call */
  add({ tool, written, result = {} }) {
    if (!tool) {
      // A client shows its model the server's instructions, and these three fields of each tool.
      const tools = result.tools?.map((/** @type {Record<string, unknown>} */ { name, description, inputSchema }) => ({ name, description, inputSchema }));
      this.texts.fixed.push(tools ? JSON.stringify(tools) : result.instructions ?? '');
      return;
    }
    if (tool === 'vote_cast' && !result.structuredContent?.replaced) this.part = 'the vote';
    this.calls++;
    this.signed += Number(result.structuredContent?.repeated === false);
    this.texts.written.push(`${written.name} ${JSON.stringify(written.arguments)}`);
    for (const { text } of result.content ?? []) this.texts.read.push(text);
  }
}

/**
 * Adds up the runs of each decision, in two parts: those in which a member cast its first ballot, and the rest.
 * @param {string[]} decisions
 * @param {Run[]} runs
 * @returns {Promise<{unit: string, items: Cost[]}>}
 */
export async function costsOf(decisions, runs) {
  const [unit, size] = await measure();
  /** @type {Map<string, number>} most members read the same texts */
  const sizes = new Map();
  const items = decisions.flatMap((decision) => ['the vote', 'the rest'].map((part) => {
    const cost = { decision, part, runs: 0, calls: 0, signed: 0, fixed: 0, read: 0, written: 0 };
    for (const { calls, signed, texts } of runs.filter((run) => run.decision === decision && run.part === part)) {
      cost.runs++;
      cost.calls += calls;
      cost.signed += signed;
      for (const column of /** @type {const} */ (['fixed', 'read', 'written'])) {
        for (const text of texts[column]) {
          if (!sizes.has(text)) sizes.set(text, size(text));
          cost[column] += sizes.get(text) ?? 0;
        }
      }
    }
    return cost;
  }));
  return { unit, items };
}
