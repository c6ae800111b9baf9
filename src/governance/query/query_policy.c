/* policy.get and policy.list. */
#include "common/schema/policy.h"
#include "governance/policy/policy_store.h"
#include "governance/state/head.h"
#include "governance/state/in_file.h"
#include "governance/state/query.h"

static void write_pairs(struct buffer *buffer, struct slice id,
                        const struct policy_version *version)
{
    pair_string(buffer, "id", id);
    pair_u64(buffer, "version", version->version);
    pair_string(buffer, "author", version->author);
    pair_u64(buffer, "index", version->index);
    pair_u64(buffer, "time", version->time_ms);
    codec_write_text(buffer, "policy");
    policy_write(buffer, &version->policy);
}

enum conclave_code query_policy_get(const struct query *query)
{
    struct policy_get_params params;
    struct policy_version version;
    TRY(query_decode(query, &params));
    uint32_t number = params.version > UINT32_MAX ? UINT32_MAX : (uint32_t)params.version;
    uint32_t state_version;
    TRY(head_state_version(query->transaction, &state_version));
    enum conclave_code code =
        number > 0 ? policy_load(query->transaction, params.id, number, &version)
                   : policy_load_or_quick(query->transaction, state_version, params.id, &version);
    if (code == CONCLAVE_NOT_FOUND && number > 0) {
        return query_refuse(query, CONCLAVE_UNKNOWN_POLICY,
                            "there is no policy \"%.*s\" with a version %llu",
                            TEXT_ARGUMENTS(params.id), (unsigned long long)params.version);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_UNKNOWN_POLICY, "there is no policy \"%.*s\"",
                            TEXT_ARGUMENTS(params.id));
    }
    TRY(code);
    query_begin_shape(query);
    write_pairs(query->answer, params.id, &version);
    return CONCLAVE_OK;
}

static enum conclave_code write_policy(const struct query *query, void *context, struct slice id,
                                       struct slice value, struct buffer *item)
{
    (void)context;
    (void)value;
    struct policy_version version;
    TRY(policy_load(query->transaction, id, 0, &version));
    write_pairs(item, id, &version);
    return CONCLAVE_OK;
}

enum conclave_code query_policy_list(const struct query *query)
{
    struct policy_list_params params;
    TRY(query_decode(query, &params));
    struct scan scan;
    TRY(in_file_scan(query->transaction, KEY_POLICY_ID, &scan));
    TRY(query_scan_after(query, &scan, params.after));
    return query_list(query, params.limit, &scan, write_policy, NULL);
}
