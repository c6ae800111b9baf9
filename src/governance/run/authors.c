/* See authors.h. */
#include "governance/run/authors.h"

enum conclave_code former_author_add(struct machine_context *context, uint32_t proposal,
                                     uint32_t member)
{
    struct key key;
    key_of_u32_u32(&key, KEY_FORMER_AUTHOR, proposal, member);
    return store_put_empty(context->transaction, &key);
}

enum conclave_code former_author_is(struct kv_transaction *transaction, uint32_t proposal,
                                    uint32_t member, bool *is)
{
    struct key key;
    key_of_u32_u32(&key, KEY_FORMER_AUTHOR, proposal, member);
    return store_has(transaction, &key, is);
}

void former_author_scan(struct scan *scan, uint32_t proposal)
{
    struct key prefix;
    key_of_u32(&prefix, KEY_FORMER_AUTHOR, proposal);
    scan_begin(scan, &prefix);
}

enum conclave_code former_author_next(struct kv_transaction *transaction, struct scan *scan,
                                      uint32_t *member)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    if (rest.size != sizeof *member) {
        return CONCLAVE_CORRUPT;
    }
    *member = load_be32(rest.data);
    return CONCLAVE_OK;
}
