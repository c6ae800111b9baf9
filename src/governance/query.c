/* Calls the function that answers a query. */
#include "common/schema/schema.h"
#include "governance/machine.h"
#include "governance/state/query.h"
#include "governance/text/withheld.h"

static const struct {
    const char *method;
    enum conclave_code (*answer)(const struct query *query);
} queries[] = {
#define HANDLER(method_, function_) {(method_), (function_)},
    QUERY_HANDLERS(HANDLER)
#undef HANDLER
};

#define QUERY_COUNT (sizeof queries / sizeof queries[0])

static size_t find_query(struct slice method)
{
    size_t i = 0;
    while (i < QUERY_COUNT && !slice_is_text(method, queries[i].method)) {
        i++;
    }
    return i;
}

bool machine_is_query(struct slice method)
{
    return find_query(method) < QUERY_COUNT;
}

enum conclave_code machine_query(struct kv_transaction *transaction, const struct machine_log *log,
                                 struct slice method, const msgpack_object *params,
                                 uint64_t applied_index, struct slice digest, struct buffer *answer,
                                 struct codec_error *error)
{
    ASSERT(transaction != NULL && params != NULL && answer != NULL && error != NULL);
    struct query query = {.schema = schema_find_query(method),
                          .transaction = transaction,
                          .log = log,
                          .params = params,
                          .applied_index = applied_index,
                          .digest = digest,
                          .answer = answer,
                          .error = error,
                          .wording = CONTEST_WORDING_LATEST};
    size_t place = find_query(method);
    if (place == QUERY_COUNT) {
        return query_refuse(&query, CONCLAVE_UNKNOWN_METHOD, "there is no query \"%.*s\"",
                            TEXT_ARGUMENTS(method));
    }
    ASSERT(query.schema != NULL);
    size_t size_before = answer->size;
    struct codec_map map = codec_map_begin(answer);
    query.map = &map;
    enum conclave_code code = log == NULL || log->withholds_nothing
                                  ? CONCLAVE_OK
                                  : withheld_any(transaction, &query.withholds);
    if (code == CONCLAVE_OK) {
        code = queries[place].answer(&query);
    }
    if (code == CONCLAVE_OK) {
        codec_map_end(map);
        code = answer->status;
    }
    if (code == CONCLAVE_OK && query.withholds) {
        code = withheld_from_answer(&query, size_before);
    }
    if (code != CONCLAVE_OK) {
        answer->size = size_before;
    }
    return code;
}
