/* Leaves an unattended Codex no MCP server but Conclave's.
 *
 * Codex starts every server that its user has registered, and runs their read-only tools without
 * approval. A member's text could make the AI model read the key file with such a tool. Unlike
 * Claude Code and Gemini CLI, Codex has no option that names the allowed servers. Its option
 * --ignore-user-config would also drop the user's choice of a model provider. */
#ifndef CONCLAVE_AGENT_CODEX_H
#define CONCLAVE_AGENT_CODEX_H

#include "client/answer/scope.h"

/* If the command `words` is `codex`, asks Codex for its servers, and replaces `words` by a command
 * that disables the others, and its apps and plugins. The command's own options follow these, so
 * they can enable a server again. Returns NULL, or the reason why the command must not run. */
const char *codex_confine(struct scope *scope, const char *const **words) MUST_USE;

#endif
