/* See json_source.h. */
#include "unit/support/json_source.h"

#include <conclave/limits.h>

#include "unit/support/machine_json.h"
#include "client/answer/pager.h"
#include "common/json/convert.h"

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    struct json_source *fake = context;
    static const char *const text_keys[] = {"after", "id", "poll", "question", NULL};
    json_t *given = convert_packed_to_json(params);
    if (given == NULL) { /* tests make allocations fail */
        return CONCLAVE_NO_MEMORY;
    }
    bool is_numbered = json_object_get(given, "after") != NULL && pager_is_numbered(method);
    convert_restore_integers(given, is_numbered ? text_keys + 1 : text_keys);
    json_t *json = fake->ask(fake->context, method, given);
    json_decref(given);
    if (json == NULL) {
        return fake->failure;
    }
    buffer_clear(&fake->packed);
    machine_pack(&fake->packed, json);
    json_decref(json);
    *answer = buffer_slice(&fake->packed);
    return fake->packed.status;
}

/* A test sees a failure as a missing result. */
static void report_nothing(void *context, enum conclave_code code, const char *problem)
{
    (void)context;
    (void)code;
    (void)problem;
}

struct source *json_source_open(struct json_source *fake, json_source_ask *ask, void *context)
{
    *fake = (struct json_source){.source = {.context = fake,
                                            .send = send_query,
                                            .report = report_nothing,
                                            .scope = &fake->scope},
                                 .ask = ask,
                                 .context = context,
                                 .failure = CONCLAVE_INTERNAL};
    buffer_init(&fake->packed, LIMIT_ANSWER_BYTES);
    return &fake->source;
}

json_t *json_source_close(struct json_source *fake, struct answer result)
{
    json_t *kept = json_incref(result.json);
    scope_clear(&fake->scope);
    buffer_close(&fake->packed);
    return kept;
}
