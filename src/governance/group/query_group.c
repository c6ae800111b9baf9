/* group.get, group.list and group.holders. Without a constitution, they show the classes and roles
 * of the members as groups. */
#include "common/schema/group.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/group/seats.h"
#include "governance/member/query_member.h"

#define GROUP_PAIRS  8u
#define HOLDER_PAIRS 6u

static void pair_u64_or_nil(struct buffer *buffer, const char *key, uint64_t value)
{
    codec_write_text(buffer, key);
    if (value > 0) {
        codec_write_u64(buffer, value);
    } else {
        codec_write_nil(buffer);
    }
}

static enum conclave_code write_pairs(const struct query *query, const struct group *group,
                                      struct buffer *buffer)
{
    uint64_t now_ms;
    struct group_size size = {0};
    enum conclave_code code = query_now(query, &now_ms);
    if (code == CONCLAVE_OK) {
        code = group_size(query->transaction, group_name(group), now_ms, &size);
    }
    pair_text(buffer, "id", group->name);
    pair_text(buffer, "title", group->title);
    pair_u64(buffer, "holders", size.holders);
    pair_u64_or_nil(buffer, "seats", group->seats);
    pair_u64_or_nil(buffer, "term", group->term_ms);
    pair_u64_or_nil(buffer, "holdover", group->holdover_ms);
    pair_bool(buffer, "can_vote", size.can_vote);
    codec_write_text(buffer, "powers");
    return code == CONCLAVE_OK ? powers_write_given(query->transaction, group_name(group), buffer)
                               : code;
}

static enum conclave_code load_group(const struct query *query, struct slice name,
                                     struct group *group)
{
    enum conclave_code code = group_load(query->transaction, name, group);
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, code, "there is no group \"%.*s\"", TEXT_ARGUMENTS(name))
               : code;
}

enum conclave_code query_group_get(const struct query *query)
{
    struct group_get_params params;
    struct group group;
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK) {
        code = load_group(query, params.group, &group);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    query_begin(query, GROUP_PAIRS);
    return write_pairs(query, &group, query->answer);
}

static enum conclave_code write_group(const struct query *query, void *context, struct slice name,
                                      struct slice value, struct buffer *item)
{
    (void)context;
    (void)value;
    struct group group;
    enum conclave_code code = group_load(query->transaction, name, &group);
    codec_write_map(item, GROUP_PAIRS);
    return code == CONCLAVE_OK ? write_pairs(query, &group, item) : code;
}

enum conclave_code query_group_list(const struct query *query)
{
    struct group_list_params params;
    struct scan scan;
    group_scan(&scan);
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK) {
        code = query_scan_after(query, &scan, params.after);
    }
    return code == CONCLAVE_OK ? query_list(query, params.limit, &scan, write_group, NULL) : code;
}

/* `seat` is NULL for a holder without a term. */
static enum conclave_code write_holder(const struct query *query, uint32_t number,
                                       const struct seat *seat, struct buffer *item)
{
    struct member holder;
    struct member successor = {0};
    enum conclave_code code = member_load(query->transaction, number, &holder);
    if (code == CONCLAVE_OK && seat != NULL && seat->successor != 0) {
        code = member_load(query->transaction, seat->successor, &successor);
    }
    if (code == CONCLAVE_OK) {
        codec_write_map(item, HOLDER_PAIRS);
        pair_string(item, "id", holder.id);
        pair_string(item, "name", holder.name);
        pair_u64(item, "weight", holder.weight);
        pair_bool(item, "active", holder.status == MEMBER_ACTIVE);
        pair_u64_or_nil(item, "until", seat == NULL ? 0 : seat->until_ms);
        pair_string_or_nil(item, "successor", successor.id);
    }
    return code;
}

static enum conclave_code fill_holders(const struct query *query, const struct group *group,
                                       uint32_t number, struct page *page)
{
    struct seats seats;
    uint64_t now_ms;
    enum conclave_code code = query_now(query, &now_ms);
    if (code == CONCLAVE_OK) {
        code = seats_load(query->transaction, group, &seats);
    }
    while (code == CONCLAVE_OK &&
           (code = group_next_member(query->transaction, group, &number)) == CONCLAVE_OK) {
        const struct seat *seat = seats_held_by(&seats, number);
        if (seat != NULL && seat_lapsed(group, seat, now_ms)) {
            continue;
        }
        if (page_full(page)) {
            break;
        }
        code = write_holder(query, number, seat, &page->item);
        if (code == CONCLAVE_OK && !page_claim_item(page)) {
            break;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_group_holders(const struct query *query)
{
    struct group_holders_params params;
    struct group group;
    uint32_t after = 0;
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK) {
        code = load_group(query, params.group, &group);
    }
    if (code == CONCLAVE_OK && params.after.size > 0) {
        code = query_member_number(query, params.after, &after);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct page page;
    page_open(&page, params.limit);
    code = fill_holders(query, &group, after, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}
