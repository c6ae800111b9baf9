/* See refresh.h. */
#include "services/notify/refresh.h"

#include "shared/session/session.h"
#include "shared/todo/meetings.h"
#include "shared/todo/notices.h"

struct answer refresh_find(struct answer items, struct answer wanted)
{
    answer_foreach (item, items, "") {
        if (answer_is(item, "kind", answer_text(wanted, "kind")) &&
            answer_is(item, "id", answer_text(wanted, "id")) &&
            answer_is(item, "on", answer_text(wanted, "on"))) {
            return item;
        }
    }
    return answer_borrow(items.scope, NULL);
}

struct answer refresh_ask_list(struct cli *cli, struct scope *scope, const char *member)
{
    return cli_ask(cli, "todo",
                   PARAMS(param_text("member", member), param_number("limit", LIMIT_PAGE_ITEMS)),
                   .scope = scope, .is_quiet = true);
}

/* Reads as many notices as the item had. The newest comes first, so they are the same ones. */
static void refresh_notices(struct cli *cli, const char *member, struct answer item)
{
    size_t count = answer_count(item, "notices");
    notices_add(cli, member, answer_own(item.scope, json_pack("[O]", item.json)), 0);
    while (answer_count(item, "notices") > count) {
        (void)json_array_remove(answer_at(item, "notices").json, count);
    }
}

void refresh_message(struct cli *cli, struct answer message, struct answer list)
{
    answer_foreach (item, message, "data.items") {
        if (answer_is(item, "kind", "notices")) {
            refresh_notices(cli, answer_text(message, "subject"), item);
            continue;
        }
        meetings_add(cli, item);
        const char *title = answer_text(refresh_find(answer_at(list, "items"), item), "title");
        if (json_object_set_new(item.json, "title", json_string(title)) != 0) {
            scope_fail(message.scope);
        }
    }
}
