/* constitution.get and constitution.list. */
#include <inttypes.h>
#include <stdio.h>

#include "common/schema/constitution.h"
#include "governance/constitution/adopt.h"
#include "governance/state/query.h"

static enum conclave_code write_pairs(const struct query *query,
                                      const struct constitution *constitution,
                                      struct buffer *buffer)
{
    char id[sizeof "4294967295"];
    (void)snprintf(id, sizeof id, "%" PRIu32, constitution->version);
    pair_text(buffer, "id", id);
    pair_u64(buffer, "version", constitution->version);
    pair_string(buffer, "title", constitution->title);
    pair_bytes(buffer, "sha256", slice_of(constitution->sha256, sizeof constitution->sha256));
    codec_write_text(buffer, "replaces");
    if (constitution->version == 1) {
        codec_write_nil(buffer);
    } else {
        struct constitution before;
        enum conclave_code code =
            constitution_load(query->transaction, constitution->version - 1, &before);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        codec_write_bytes(buffer, slice_of(before.sha256, sizeof before.sha256));
    }
    pair_string_or_nil(buffer, "by", constitution->by);
    pair_string_or_nil(buffer, "proposal", constitution->proposal);
    pair_string_or_nil(buffer, "decision", constitution->decision);
    pair_u64(buffer, "index", constitution->index);
    pair_u64(buffer, "time", constitution->time_ms);
    return CONCLAVE_OK;
}

enum conclave_code query_constitution_get(const struct query *query)
{
    struct constitution_get_params params;
    struct constitution constitution;
    struct slice file, source;
    TRY(query_decode(query, &params));
    uint32_t version = params.version > UINT32_MAX ? UINT32_MAX : (uint32_t)params.version;
    enum conclave_code code = constitution_load(query->transaction, version, &constitution);
    if (code == CONCLAVE_NOT_FOUND && version > 0) {
        return query_refuse(query, code, "the constitution has no version %" PRIu64,
                            params.version);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, code, "the cluster has no constitution");
    }
    TRY(code);
    TRY(constitution_load_part(query->transaction, constitution.version, CONSTITUTION_FILE, &file));
    TRY(constitution_load_part(query->transaction, constitution.version, CONSTITUTION_SOURCE,
                               &source));
    query_begin_shape(query);
    TRY(write_pairs(query, &constitution, query->answer));
    codec_write_text(query->answer, "file");
    size_t file_start = query->answer->size;
    codec_write_raw(query->answer, file);
    codec_map_skip(query->map, file_start);
    pair_string_or_nil(query->answer, "source", source);
    return CONCLAVE_OK;
}

/* Adds the versions after `after` to the page, until it is full. */
static enum conclave_code fill_page(const struct query *query, uint32_t after, struct page *page)
{
    for (uint32_t before = after; before < UINT32_MAX; before++) {
        struct constitution constitution;
        enum conclave_code code = constitution_load(query->transaction, before + 1, &constitution);
        if (code != CONCLAVE_OK || page_full(page)) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        TRY(write_pairs(query, &constitution, &page->item));
        if (!page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code query_constitution_list(const struct query *query)
{
    struct constitution_list_params params;
    struct page page;
    uint64_t after = 0;
    TRY(query_decode(query, &params));
    TRY(query_read_after(query, params.after, UINT32_MAX, &after));
    page_open(&page, params.limit);
    enum conclave_code code = fill_page(query, (uint32_t)after, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}
