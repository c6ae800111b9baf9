/* See mention_warnings.h. */
#include "discussion/mention_warnings.h"

#include <string.h>

#include "frame/session.h"
#include "frame/warnings.h"
#include "common/json/convert.h"

void mention_warnings_give(struct cli *cli, uint64_t comment, const char *text)
{
    ASSERT(cli != NULL && text != NULL);
    struct body params;
    enum conclave_code code;
    if (strchr(text, '@') == NULL) {
        return;
    }
    body_init(&params);
    body_u64(&params, "comment", comment);
    body_bool(&params, "warnings", true);
    json_t *answer = session_try(cli, "comment.get", &params, &code);
    if (answer == NULL) {
        warnings_now(cli, "cannot check whom the comment mentions: %s", conclave_code_text(code));
    }
    const json_t *warnings = json_object_get(answer, "warnings");
    for (size_t i = 0; i < json_array_size(warnings); i++) {
        warnings_now(cli, "%s", convert_item_text(warnings, i));
    }
    json_decref(answer);
}
