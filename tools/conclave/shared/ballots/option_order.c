/* See option_order.h. */
#include "shared/ballots/option_order.h"

#include <conclave/limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/sha256.h"

struct placed {
    uint8_t digest[SHA256_BYTES];
    struct answer option;
};

/* Returns a text with its terminating zero byte. */
static struct slice with_zero(const char *text)
{
    return slice_of(text, strlen(text) + 1);
}

static int compare(const void *a, const void *b)
{
    const struct placed *left = a;
    const struct placed *right = b;
    return memcmp(left->digest, right->digest, SHA256_BYTES);
}

struct answer option_order(const uint8_t cluster_id[16], const char *poll, struct answer question,
                           const char *member)
{
    ASSERT(cluster_id != NULL && poll != NULL && member != NULL);
    struct placed placed[LIMIT_OPTIONS];
    struct answer options = answer_at(question, "options");
    size_t count = answer_count(options, "");
    count = count < LIMIT_OPTIONS ? count : LIMIT_OPTIONS;
    for (size_t i = 0; i < count; i++) {
        placed[i].option = answer_item(options, i);
        const struct slice parts[] = {
            slice_of_text("conclave order v1\n"),
            slice_of(cluster_id, 16),
            with_zero(poll),
            with_zero(answer_text(question, "question")),
            with_zero(member),
            slice_of_text(answer_text(placed[i].option, "id")),
        };
        sha256_parts(parts, sizeof parts / sizeof parts[0], placed[i].digest);
    }
    if (!answer_is(question, "order", "fixed")) {
        qsort(placed, count, sizeof placed[0], compare);
    }
    json_t *order = scope_json(question.scope, json_array());
    bool failed = order == NULL;
    for (size_t i = 0; i < count; i++) {
        failed = failed || json_array_append(order, placed[i].option.json) != 0;
    }
    bool has_none = answer_has(question, "none") && !answer_is(question, "method", "score");
    if (has_none) {
        json_t *none =
            json_pack("{s:s, s:s}", "id", "none", "title", answer_text(question, "none"));
        failed = failed || json_array_append_new(order, none) != 0;
    }
    return answer_borrow(question.scope, failed ? NULL : order);
}
