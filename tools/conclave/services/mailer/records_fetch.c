/* See records_fetch.h. */
#include "services/mailer/records_fetch.h"

#include "client/answer/fields.h"
#include "client/intercom/intercom.h"
#include "services/mailer/setup.h"

#define CALL_MS   10000u /* longer than a query that holds the mailer up */
#define PAGES_MAX 1000u

bool records_may_fetch(const struct cli *cli)
{
    struct conclave_key key;
    bool is_host = setup_read_key(cli, &key) && strcmp(key.member, READER_AUTHOR) == 0;
    conclave_wipe_key(&key);
    return is_host;
}

/* Returns whether the host's mailer has sent all its records. */
static bool ask_host(struct intercom *intercom, uint64_t node, struct answer records,
                     bool *is_behind)
{
    uint64_t next = 0;
    for (unsigned i = 0; i < PAGES_MAX; i++) {
        struct scope scope = {.parent = records.scope};
        struct buffer *reply = scope_buffer(&scope, INTERCOM_BODY_BYTES);
        struct answer page = answer_borrow(&scope, NULL);
        if (reply != NULL && intercom_call(intercom, node, RECORDS_SERVICE,
                                           slice_of_text(scope_number(&scope, next)), CALL_MS,
                                           reply) == CONCLAVE_OK) {
            page = mailer_parse(&scope, buffer_slice(reply));
        }
        answer_foreach_field (name, record, page, "records") {
            records_merge(name, answer_field_object(answer_borrow(&scope, records.json), name),
                          record);
        }
        bool has_answered = answer_has(page, "records");
        *is_behind = *is_behind || answer_has(page, "behind");
        next = answer_u64(page, "next");
        scope_clear(&scope);
        if (next == 0) {
            return has_answered;
        }
    }
    return false;
}

static const char *ask_all(struct intercom *intercom, struct answer *records)
{
    struct intercom_host hosts[LIMIT_NODES];
    struct answer merged = answer_own(records->scope, json_object());
    size_t count = intercom_hosts(intercom, hosts);
    size_t answers = 0;
    bool is_any_current = false;
    for (size_t i = 0; i < count; i++) {
        bool is_behind = false;
        if (ask_host(intercom, hosts[i].node_id, merged, &is_behind)) {
            answers++;
            is_any_current = is_any_current || !is_behind;
        }
    }
    if (answers == 0) {
        return "no mailer answers";
    }
    *records = merged;
    return merged.scope->failed ? conclave_code_text(CONCLAVE_NO_MEMORY)
           : is_any_current || answers == count
               ? NULL
               : "the mailers that answer still wait for the others";
}

const char *records_fetch(struct cli *cli, struct answer *records)
{
    struct conclave_key key;
    struct intercom *intercom = NULL;
    const struct conclave_options options = setup_client_options(cli, &key);
    *records = answer_borrow(&cli->scope, NULL);
    const char *problem = "only a host's reader key can ask the mailers";
    if (records_may_fetch(cli)) {
        enum conclave_code code = intercom_open(&options, &intercom);
        problem = code == CONCLAVE_OK ? ask_all(intercom, records) : conclave_code_text(code);
    }
    intercom_close(intercom);
    conclave_wipe_key(&key);
    return problem;
}
