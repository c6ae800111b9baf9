/* See notices.h. */
#include "shared/todo/notices.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/notice.h"
#include "common/base/decimal.h"
#include "shared/session/session.h"

uint64_t notices_told(struct answer items)
{
    static const char prefix[] = "notices  ";
    uint64_t told = 0;
    answer_foreach_field (key, item, items, "") {
        uint64_t number;
        if (strncmp(key, prefix, strlen(prefix)) == 0 &&
            decimal_parse_u64(key + strlen(prefix), &number) && number > told) {
            told = number;
        }
    }
    return told;
}

static void add_to_item(struct cli *cli, const char *member, struct answer item, uint64_t told)
{
    struct scope scope = {.parent = item.scope};
    /* Leave out notices that came after the item, whose command does not acknowledge them. */
    const char *after = scope_format(&scope, "%llu", answer_u64(item, "id") + 1ull);
    struct answer page =
        cli_ask(cli, "notice.list",
                PARAMS(param_text("unread", member), param_flag("recent", true),
                       param_text("after", after), param_number("limit", NOTICES_SHOWN + 1u)),
                .scope = &scope, .is_fresh = true, .is_quiet = true);
    json_t *lines = json_array();
    told = told > answer_u64(item, "id") ? 0 : told; /* a restore has lost the told ones */
    answer_foreach (notice, page, "items") {
        if (answer_u64(notice, "number") > told) {
            (void)json_array_append_new(
                lines, json_string(notice_index < NOTICES_SHOWN
                                       ? words_notice(notice)
                                       : words_say(&scope, "todo.earlier_notices")));
        }
    }
    (void)json_object_set_new(item.json, "notices", lines);
    scope_clear(&scope);
}

void notices_add(struct cli *cli, const char *member, struct answer items, uint64_t told)
{
    ASSERT(cli != NULL && member != NULL);
    answer_foreach (item, items, "") {
        if (answer_is(item, "kind", "notices")) {
            add_to_item(cli, member, item, told);
        }
    }
}
