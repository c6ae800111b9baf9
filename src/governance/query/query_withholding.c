/* The query text.withholdings. */
#include <stdio.h>

#include "common/schema/withholding.h"
#include "governance/state/query.h"
#include "governance/text/withholding.h"

static enum conclave_code write_item(const struct query *query, uint32_t number,
                                     struct buffer *buffer)
{
    struct withholding withholding;
    char id[sizeof "4294967295"];
    TRY(withholding_load(query->transaction, number, &withholding));
    (void)snprintf(id, sizeof id, "%u", number);
    const struct text_withholdings_item item = {.id = slice_of_text(id),
                                                .time = withholding.time_ms,
                                                .by = withholding.by,
                                                .proposal = withholding.proposal,
                                                .texts = withholding.digests.size / SHA256_BYTES,
                                                .of = withholding.of,
                                                .ground = withholding.ground,
                                                .reason = withholding.reason,
                                                .restored = withholding.restored_ms};
    query_put_item(query, &item, buffer);
    return CONCLAVE_OK;
}

enum conclave_code query_text_withholdings(const struct query *query)
{
    struct text_withholdings_params params;
    struct withholding_counts counts = {0};
    uint32_t after = UINT32_MAX;
    TRY(query_decode(query, &params));
    TRY(withholding_counts(query->transaction, &counts));
    if (params.after.size > 0 && query_read_number(params.after, &after) != params.after.size) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "after is not the number of a withholding");
    }
    struct page page;
    page_open(&page, params.limit);
    uint32_t number = after > counts.latest ? counts.latest : (after > 0 ? after - 1 : 0);
    enum conclave_code code = CONCLAVE_OK;
    for (; number > 0 && !page_full(&page); number--) {
        code = write_item(query, number, &page.item);
        if (code != CONCLAVE_OK || !page_claim_item(&page)) {
            break;
        }
    }
    code = code == CONCLAVE_OK ? page_finish(&page, query) : code;
    page_close(&page);
    return code;
}
