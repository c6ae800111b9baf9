/* notice.list, and the items for unread notices on the to-do list. */
#include <stdio.h>

#include "common/schema/notice.h"
#include "governance/member/member.h"
#include "governance/notice/notice_record.h"
#include "governance/query/query_member.h"
#include "governance/query/todo/todo.h"
#include "governance/state/outage.h"
#include "governance/state/period.h"

#define NUMBER_BYTES sizeof "4294967295"

#define RESTORED_SHOWN_MS (UINT64_C(30) * 24 * 3600 * 1000)

static struct slice number_text(char text[NUMBER_BYTES], uint32_t number)
{
    /* cppcheck-suppress uninitvar ; snprintf fills it */
    return slice_of(text, (size_t)snprintf(text, NUMBER_BYTES, "%u", number));
}

static void write_notice(struct buffer *item, uint32_t number, const struct notice_record *notice)
{
    char id[NUMBER_BYTES];
    if (notice->group.size > 0) {
        pair_string(item, "group", notice->group);
    }
    pair_string(item, "id", number_text(id, number));
    pair_u64(item, "number", number);
    pair_text(item, "kind", notice_kind_name(notice->kind));
    pair_string_or_nil(item, "by", notice->by);
    pair_string_or_nil(item, "power", notice->power);
    pair_string_or_nil(item, "proposal", notice->proposal);
    codec_write_text(item, "effect");
    if (notice->command.size == 0) {
        codec_write_nil(item);
    } else {
        struct codec_map map = codec_map_begin(item);
        codec_write_string(item, notice->command);
        if (notice->body.size > 0) {
            codec_write_raw(item, notice->body);
        } else {
            codec_write_map(item, 0);
        }
        codec_map_end(map);
    }
    codec_write_text(item, "version");
    if (notice->version > 0) {
        codec_write_u64(item, notice->version);
    } else {
        codec_write_nil(item);
    }
    pair_string(item, "reason", notice->reason);
    pair_u64(item, "index", notice->index);
    pair_u64(item, "time", notice->time_ms);
}

/* Writes the pair `restored`, or `down_ms` and `gateways`, if the notice has an outage. */
static enum conclave_code write_outage(const struct query *query, uint32_t number,
                                       const struct notice_record *notice, struct buffer *item)
{
    struct outage outage = {0};
    if (notice->kind == NOTICE_OUTAGE) {
        const struct period period = {.kind = PERIOD_NOTICE, .number = number};
        struct period_record record;
        TRY(period_load(query->transaction, &period, &record));
        pair_u64(item, "down_ms", record.lost_ms);
        if (record.gateways_ms > 0) {
            pair_bool(item, "gateways", true);
        }
    }
    if (notice->kind == NOTICE_RESTORE) {
        TRY(outage_after(query->transaction, notice->index - 1, &outage));
    }
    if (outage.index == notice->index) {
        codec_write_text(item, "restored");
        struct codec_map map = codec_map_begin(item);
        TRY(outage_write(query, &outage, item));
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

/* The notices with numbers above `low`, up to `high`. */
struct range {
    uint32_t low;
    uint32_t high;
};

static enum conclave_code find_range(const struct query *query,
                                     const struct notice_list_params *params, struct range *range)
{
    *range = (struct range){0};
    TRY(notice_latest(query->transaction, &range->high));
    if (params->unread.size > 0) {
        uint32_t member;
        TRY(query_member_number(query, params->unread, &member));
        TRY(notice_read_through(query->transaction, member, &range->low));
    }
    if (params->after.size == 0) {
        return CONCLAVE_OK;
    }
    uint32_t after;
    if (query_read_number(params->after, &after) != params->after.size) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "after is not the number of a notice");
    }
    if (params->recent && after <= range->high) {
        range->high = after > 0 ? after - 1 : 0;
    } else if (!params->recent && after > range->low) {
        range->low = after;
    }
    return CONCLAVE_OK;
}

enum conclave_code query_notice_list(const struct query *query)
{
    struct notice_list_params params;
    struct range range;
    TRY(query_decode(query, &params));
    TRY(find_range(query, &params, &range));
    struct page page;
    page_open(&page, params.limit);
    enum conclave_code code = CONCLAVE_OK;
    while (range.low < range.high && !page_full(&page)) {
        uint32_t number = params.recent ? range.high-- : ++range.low;
        struct notice_record notice;
        code = notice_load(query->transaction, number, &notice);
        if (code != CONCLAVE_OK) {
            break;
        }
        write_notice(&page.item, number, &notice);
        code = write_outage(query, number, &notice, &page.item);
        if (code != CONCLAVE_OK || !page_claim_item(&page)) {
            break;
        }
    }
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* Adds an item for a recent restore whose notice is unread. Empties `unread` if it has no other. */
static enum conclave_code add_restored(const struct todo *todo, struct range *unread)
{
    struct outage outage;
    char id[NUMBER_BYTES];
    TRY(outage_latest(todo->query->transaction, &outage));
    if (outage.notice <= unread->low || outage.until_ms == 0 ||
        todo->now_ms > outage.until_ms + RESTORED_SHOWN_MS) {
        return CONCLAVE_OK;
    }
    unread->low += unread->high - unread->low == 1 ? 1 : 0;
    return todo_add(todo, &(struct todo_waiting){.kind = "restored",
                                                 .id = number_text(id, outage.notice),
                                                 .title = slice_of_text("Restored from a backup"),
                                                 .since_ms = outage.until_ms,
                                                 .outage = &outage});
}

enum conclave_code todo_notices(const struct todo *todo)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct range unread = {0};
    struct notice_record first;
    if (todo->member->status != MEMBER_ACTIVE) {
        return CONCLAVE_OK;
    }
    TRY(notice_latest(transaction, &unread.high));
    if (unread.high > 0) {
        TRY(notice_read_through(transaction, todo->member->number, &unread.low));
        TRY(add_restored(todo, &unread));
    }
    if (unread.low >= unread.high) {
        return CONCLAVE_OK;
    }
    TRY(notice_load(transaction, unread.low + 1, &first));
    char id[NUMBER_BYTES];
    char title[NUMBER_BYTES + sizeof " unread notices"];
    uint32_t count = unread.high - unread.low;
    (void)snprintf(title, sizeof title, "%u unread notice%s", count, count == 1 ? "" : "s");
    return todo_add(todo, &(struct todo_waiting){.kind = "notices",
                                                 .id = number_text(id, unread.high),
                                                 .title = slice_of_text(title),
                                                 .since_ms = first.time_ms});
}
