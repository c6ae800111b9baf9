/* See codex.h. */
#include "services/agent/codex.h"

#include <stdlib.h>
#include <string.h>

#include "client/answer/answer.h"
#include "shell/frame/program.h"

/* Apps and plugins bring MCP servers of their own. */
#define WITHOUT_EXTENSIONS "--disable", "apps", "--disable", "plugins"

/* Sets `setting` to a line of TOML that disables the user's other servers. */
static const char *disable_others(struct scope *scope, const char *codex, const char **setting)
{
    const char *const words[] = {codex, "mcp", "list", "--json", WITHOUT_EXTENSIONS, nullptr};
    const char *output = "";
    const char *problem = program_ask(scope, words, slice_of_text(""), &output);
    const struct answer servers = answer_own(scope, json_loads(output, 0, nullptr));
    if (problem != nullptr || !json_is_array(servers.json)) {
        return scope_format(scope, "`codex mcp list --json` does not list its servers: %s",
                            problem != nullptr ? problem : "it prints no JSON array");
    }
    const char *others = "";
    answer_foreach (server, servers, "") {
        /* A string of JSON is also a quoted key of TOML. */
        const char *key =
            scope_own(scope, json_dumps(answer_at(server, "name").json, JSON_ENCODE_ANY), free);
        if (key == nullptr) {
            return "`codex mcp list --json` lists a server without a name";
        }
        if (!answer_is(server, "name", "conclave")) {
            others = scope_join(scope, ",", others, scope_format(scope, "%s={enabled=false}", key));
        }
    }
    *setting = scope_format(scope, "mcp_servers={%s}", others);
    return nullptr;
}

const char *codex_confine(struct scope *scope, const char *const **words)
{
    const char *const *given = *words;
    const char *slash = strrchr(given[0], '/');
    if (strcmp(slash == nullptr ? given[0] : slash + 1, "codex") != 0) {
        return nullptr;
    }
    const char *setting = "";
    const char *problem = disable_others(scope, given[0], &setting);
    if (problem != nullptr) {
        return problem;
    }
    size_t count = 0;
    while (given[count] != nullptr) {
        count++;
    }
    const char *const first[] = {given[0], WITHOUT_EXTENSIONS, "-c", setting};
    const size_t first_count = sizeof first / sizeof first[0];
    const char **confined = scope_allocate(scope, first_count + count, sizeof *confined);
    if (confined == nullptr || scope->failed) {
        return "out of memory";
    }
    memcpy(confined, first, sizeof first);
    memcpy(confined + first_count, given + 1, count * sizeof *confined);
    *words = confined;
    return nullptr;
}
