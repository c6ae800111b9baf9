/* See audit_source.h. */
#include "shared/receipts/audit_source.h"

#include <conclave/limits.h>

struct replayed {
    struct source source;
    struct audit *audit;
    struct buffer *answer;
};

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    const struct replayed *replayed = context;
    buffer_clear(replayed->answer);
    enum conclave_code code = audit_query(replayed->audit, method, params, replayed->answer);
    *answer = buffer_slice(replayed->answer);
    return code;
}

static void ignore_failure(void *, enum conclave_code, const char *)
{
}

struct source *audit_source(struct scope *scope, struct audit *audit)
{
    struct replayed *replayed = scope_allocate(scope, 1, sizeof *replayed);
    struct buffer *answer = scope_buffer(scope, LIMIT_FRAME_BYTES);
    if (replayed == nullptr || answer == nullptr) {
        return nullptr;
    }
    *replayed = (struct replayed){.source = {.context = replayed,
                                             .send = send_query,
                                             .report = ignore_failure,
                                             .scope = scope},
                                  .audit = audit,
                                  .answer = answer};
    return &replayed->source;
}
