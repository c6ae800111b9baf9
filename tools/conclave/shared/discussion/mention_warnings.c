/* See mention_warnings.h. */
#include "shared/discussion/mention_warnings.h"

#include <string.h>

#include "shared/session/session.h"
#include "shell/frame/warnings.h"

void mention_warnings_give(struct cli *cli, uint64_t comment, const char *text)
{
    ASSERT(cli != NULL && text != NULL);
    if (strchr(text, '@') == NULL) {
        return;
    }
    /* Freed on return, because `conclave mcp` is long-lived and calls this often. */
    struct scope scope = {.parent = &cli->scope};
    struct answer answer = cli_ask(
        cli, "comment.get", PARAMS(param_number("comment", comment), param_flag("warnings", true)),
        .scope = &scope, .is_fresh = true, .is_quiet = true);
    if (answer.json == NULL) {
        warnings_now(cli, "cannot check whom the comment mentions: %s",
                     conclave_code_text(cli_source(cli)->code));
    }
    answer_foreach (warning, answer, "warnings") {
        warnings_now(cli, "%s", answer_text(warning, ""));
    }
    scope_clear(&scope);
}
