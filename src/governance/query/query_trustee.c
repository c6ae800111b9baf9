/* The query trustee.list. */
#include "common/schema/trustee.h"
#include "governance/cluster/node_trustees.h"
#include "governance/member/reading.h"
#include "governance/query/query_member.h"
#include "governance/trustee/secrecy.h"

/* The trustees of the present nodes. */
struct hosted {
    struct trustee_list list;
    uint64_t node_ids[LIMIT_TRUSTEES];
};

/* Adds the trustee to the page, if the list names it or not as `named` says. */
static enum conclave_code add_item(const struct query *query, const struct hosted *hosted,
                                   uint32_t number, bool named, struct page *page)
{
    struct trustee trustee;
    struct member member;
    struct member runs_it;
    TRY(trustee_load(query->transaction, number, &trustee));
    if ((trustee.named != 0) != named || page_full(page)) {
        return CONCLAVE_OK;
    }
    TRY(member_load(query->transaction, number, &member));
    TRY(member_load(query->transaction, trustee.operator_member, &runs_it));
    uint32_t place = trustee_list_place(&hosted->list, number);
    pair_string(&page->item, "id", member.id);
    pair_bytes(&page->item, "key", slice_of(member.public_key, MEMBER_KEY_BYTES));
    pair_string(&page->item, "operator", runs_it.id);
    pair_bool(&page->item, "named", named);
    pair_bool(&page->item, "in_service", trustee_in_service(&trustee));
    bool operator_left = false;
    TRY(reading_is_former(query->transaction, &runs_it, &operator_left, nullptr));
    if (operator_left) {
        pair_bool(&page->item, "operator_left", true);
    }
    if (place < hosted->list.count) {
        pair_u64(&page->item, "node", hosted->node_ids[place]);
    }
    (void)page_claim_item(page); /* sets `more` if the item does not fit */
    return CONCLAVE_OK;
}

static enum conclave_code add_unnamed(const struct query *query, const struct hosted *hosted,
                                      uint32_t after, struct page *page)
{
    struct key key;
    struct scan scan;
    struct slice rest;
    enum conclave_code code = CONCLAVE_OK;
    key_begin(&key, KEY_TRUSTEE);
    scan_begin(&scan, &key);
    key_u32(&key, after);
    scan_after(&scan, &key);
    while (code == CONCLAVE_OK && !page->more &&
           (code = scan_next(query->transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        code = rest.size == sizeof(uint32_t)
                   ? add_item(query, hosted, load_be32(rest.data), false, page)
                   : CONCLAVE_CORRUPT;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_trustee_list(const struct query *query)
{
    struct trustee_list_params params;
    struct trustee_list named = {0};
    struct hosted hosted;
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    if (params.after.size > 0) {
        TRY(query_member_number(query, params.after, &after));
    }
    TRY(trustees_named(query->transaction, &named));
    bool has_begun = false;
    TRY(secrecy_has_begun(query->transaction, &has_begun));
    TRY(node_trustees_list(query->transaction, &hosted.list, hosted.node_ids));
    struct page page;
    page_open(&page, params.limit);
    page.limit += after == 0 ? named.count : 0;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && after == 0 && i < named.count; i++) {
        code = add_item(query, &hosted, named.members[i], true, &page);
    }
    code = code == CONCLAVE_OK ? add_unnamed(query, &hosted, after, &page) : code;
    if (code == CONCLAVE_OK && page.items.status != CONCLAVE_OK) {
        code = store_buffer_failure(&page.items);
    }
    if (code == CONCLAVE_OK) {
        query_begin(query);
        pair_u64(query->answer, "need", trustees_need(named.count));
        pair_bool(query->answer, "follows_nodes", named.follows_nodes);
        if (has_begun) {
            pair_bool(query->answer, "secrecy_begun", true);
        }
        pair_bool(query->answer, "more", page.more);
        codec_write_text(query->answer, "trustees");
        codec_write_array(query->answer, page.count);
        buffer_append(query->answer, page.items.data, page.items.size);
    }
    page_close(&page);
    return code;
}
