/* See restorers.h. */
#include "shared/keys/restorers.h"

#include "client/answer/pager.h"
#include "common/auth/auth.h"
#include "common/json/convert.h"

struct answer restorers_list(struct source *source)
{
    struct answer all = answer_own(source->scope, json_array());
    struct pager pager = pager_open(source, "id", "cluster.restorers", .is_quiet = true);
    while (pager_next(&pager)) {
        if (json_array_extend(all.json, answer_at(pager.page, "items").json) != 0) {
            pager.code = CONCLAVE_NO_MEMORY;
        }
    }
    return pager.code == CONCLAVE_OK ? all : answer_borrow(all.scope, nullptr);
}

void restorers_append_keys(struct answer restorers, struct buffer *keys)
{
    answer_foreach (member, restorers, "") {
        answer_foreach (item, member, "keys") {
            uint8_t key[AUTH_PUBLIC_KEY_BYTES];
            if (convert_hex_parse(answer_text(item, "key"), key, sizeof key)) {
                buffer_append(keys, key, sizeof key);
            }
        }
    }
}
