/* See asking.h. */
#include "report/asking.h"

#include <string.h>

#include "frame/session.h"
#include "common/json/convert.h"

/* Sends a query for data that may be archived. Prints no error, because a report can do without
 * archived data. */
static json_t *try_texts(struct asking *asking, const char *method, const json_t *params)
{
    struct body body;
    enum conclave_code code;
    body_init(&body);
    body_fields(&body, params);
    json_t *answer = session_try_since(asking->cli, method, &body, asking->index, &code);
    asking->is_archived = answer == NULL && code == CONCLAVE_ARCHIVED;
    return answer;
}

static json_t *ask(void *context, const char *method, json_t *params)
{
    struct asking *asking = context;
    struct body body;
    json_t *answer = NULL;
    asking->is_archived = false;
    if (strcmp(method, "ballot.list") == 0 || strcmp(method, "proposal.get") == 0 ||
        strcmp(method, "log.read") == 0) {
        answer = try_texts(asking, method, params);
    }
    if (answer == NULL && !asking->is_archived) {
        body_init(&body);
        body_fields(&body, params);
        answer = session_query_since(asking->cli, method, &body, asking->index, &asking->status);
    }
    if (asking->index == 0) {
        asking->index = convert_u64(answer, "index");
    }
    json_decref(params);
    return answer;
}

static bool is_archived(void *context)
{
    return ((const struct asking *)context)->is_archived;
}

struct report_source asking_source(struct asking *asking)
{
    return (struct report_source){asking, ask, is_archived};
}
