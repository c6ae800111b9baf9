/* See option_order.h. */
#include "voting/option_order.h"

#include <conclave/limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/sha256.h"
#include "common/json/convert.h"

struct placed {
    uint8_t digest[SHA256_BYTES];
    json_t *option;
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

json_t *option_order(const uint8_t cluster_id[16], const char *poll, const json_t *question,
                     const char *member)
{
    ASSERT(cluster_id != NULL && poll != NULL && member != NULL);
    struct placed placed[LIMIT_OPTIONS];
    const json_t *options = json_object_get(question, "options");
    const char *method = convert_text(question, "method");
    size_t count = json_array_size(options);
    count = count < LIMIT_OPTIONS ? count : LIMIT_OPTIONS;
    for (size_t i = 0; i < count; i++) {
        placed[i].option = json_array_get(options, i);
        const struct slice parts[] = {
            slice_of_text("conclave order v1\n"),
            slice_of(cluster_id, 16),
            with_zero(poll),
            with_zero(convert_text(question, "question")),
            with_zero(member),
            slice_of_text(convert_text(placed[i].option, "id")),
        };
        sha256_parts(parts, sizeof parts / sizeof parts[0], placed[i].digest);
    }
    if (strcmp(convert_text(question, "order"), "fixed") != 0) {
        qsort(placed, count, sizeof placed[0], compare);
    }
    json_t *order = json_array();
    bool failed = order == NULL;
    for (size_t i = 0; i < count; i++) {
        failed = failed || json_array_append(order, placed[i].option) != 0;
    }
    bool has_none = !convert_is_null(question, "none") && strcmp(method, "score") != 0;
    if (has_none) {
        json_t *none =
            json_pack("{s:s, s:s}", "id", "none", "title", convert_text(question, "none"));
        failed = failed || json_array_append_new(order, none) != 0;
    }
    if (failed) {
        json_decref(order);
        return NULL;
    }
    return order;
}
