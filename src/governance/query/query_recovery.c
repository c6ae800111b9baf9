/* recovery.list, and the items about recoveries on the to-do list. */
#include "common/schema/recovery.h"
#include "governance/query/query_member.h"
#include "governance/query/todo/todo.h"
#include "governance/recovery/recovery.h"
#include "governance/state/head.h"

/* A recovery as it stands now. The slices point into the store. */
struct found {
    struct member member;
    struct recovery recovery;
    struct recovery_count count;
};

struct reading {
    struct kv_transaction *transaction;
    struct machine_head head;
    uint64_t now_ms;
    struct scan scan;
};

static enum conclave_code begin(const struct query *query, struct reading *reading)
{
    struct key prefix;
    key_begin(&prefix, KEY_RECOVERY);
    scan_begin(&reading->scan, &prefix);
    reading->transaction = query->transaction;
    TRY(head_load(query->transaction, &reading->head));
    return query_now(query, &reading->now_ms);
}

/* Loads the recovery of the member with this number. Returns NOT_FOUND if there is none. */
static enum conclave_code find(const struct reading *reading, uint32_t number, struct found *found)
{
    struct kv_transaction *transaction = reading->transaction;
    TRY(member_load(transaction, number, &found->member));
    TRY(recovery_load(transaction, &found->member, reading->now_ms, &found->recovery));
    return recovery_count(transaction, &reading->head, &found->member, &found->recovery,
                          reading->now_ms, &found->count);
}

/* Reads the next recovery that is not over. Returns NOT_FOUND at the end. */
static enum conclave_code next(struct reading *reading, struct found *found)
{
    struct slice id;
    struct slice value;
    enum conclave_code code;
    while ((code = scan_next(reading->transaction, &reading->scan, &id, &value)) == CONCLAVE_OK) {
        uint32_t number = 0;
        bool key_ended;
        code = recovery_read(value, reading->now_ms, &found->recovery);
        if (code == CONCLAVE_OK) {
            code = member_find(reading->transaction, id, &number, &key_ended);
            code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        code = code == CONCLAVE_OK ? find(reading, number, found) : code;
        if (code != CONCLAVE_NOT_FOUND) {
            break;
        }
    }
    return code;
}

/* --- recovery.list --- */

static enum conclave_code write_recovery(struct kv_transaction *transaction,
                                         const struct found *found, struct buffer *item)
{
    const struct recovery *recovery = &found->recovery;
    const struct recovery_confirmation *leading = &recovery->confirmations[found->count.leading];
    pair_string(item, "id", found->member.id);
    pair_text(item, "state", recovery_state_name(recovery->state));
    pair_bytes(item, "key", slice_of(leading->key, sizeof leading->key));
    pair_bytes(item, "proof", slice_of(leading->proof, sizeof leading->proof));
    pair_u64(item, "confirmed", found->count.confirmed);
    pair_u64(item, "needed", found->count.rule.officers);
    codec_write_text(item, "confirmations");
    codec_write_array(item, recovery->count);
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct recovery_confirmation *confirmation = &recovery->confirmations[i];
        struct member officer;
        TRY(member_load(transaction, confirmation->officer, &officer));
        struct codec_map map = codec_map_begin(item);
        pair_string(item, "by", officer.id);
        pair_bytes(item, "key", slice_of(confirmation->key, sizeof confirmation->key));
        pair_u64(item, "time", confirmation->time_ms);
        pair_bool(item, "counts", found->count.counts[i]);
        codec_map_end(map);
    }
    pair_u64(item, "since", recovery->since_ms);
    pair_u64(item, "until", recovery->until_ms);
    return CONCLAVE_OK;
}

static enum conclave_code list_one(const struct query *query, const struct reading *reading,
                                   struct slice id, struct page *page)
{
    struct found found;
    uint32_t number = 0;
    TRY(query_member_number(query, id, &number));
    TRY(find(reading, number, &found));
    TRY(write_recovery(query->transaction, &found, &page->item));
    (void)page_claim_item(page); /* one item always fits */
    return CONCLAVE_OK;
}

static enum conclave_code list_all(struct reading *reading, struct page *page)
{
    struct found found;
    enum conclave_code code;
    while ((code = next(reading, &found)) == CONCLAVE_OK && !page_full(page)) {
        code = write_recovery(reading->transaction, &found, &page->item);
        if (code != CONCLAVE_OK || !page_claim_item(page)) {
            break;
        }
    }
    return code;
}

enum conclave_code query_recovery_list(const struct query *query)
{
    struct recovery_list_params params;
    struct reading reading;
    TRY(query_decode(query, &params));
    TRY(begin(query, &reading));
    TRY(query_scan_after(query, &reading.scan, params.after));
    struct page page;
    page_open(&page, params.limit);
    enum conclave_code code = params.member.size > 0
                                  ? list_one(query, &reading, params.member, &page)
                                  : list_all(&reading, &page);
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* --- The to-do list --- */

/* Returns the kind of the item that this recovery is for the member, or NULL. */
static const char *kind_of_item(const struct todo *todo, const struct found *found, bool is_officer)
{
    const struct recovery *recovery = &found->recovery;
    if (found->member.number == todo->member->number) {
        return recovery->state == RECOVERY_STOPPED ? NULL : "recovery";
    }
    if (is_officer && recovery->state <= RECOVERY_WAITING &&
        found->count.confirmed < found->count.rule.officers &&
        recovery_find_officer(recovery, todo->member->number) == recovery->count) {
        return "recover";
    }
    bool is_told = recovery->state == RECOVERY_WAITING && todo->member->status == MEMBER_ACTIVE;
    return is_told ? "recovery" : NULL;
}

enum conclave_code todo_recoveries(const struct todo *todo)
{
    struct reading reading;
    struct found found;
    bool is_officer = false;
    enum conclave_code code = begin(todo->query, &reading);
    if (code == CONCLAVE_OK) {
        code = recovery_may_confirm(reading.transaction, todo->member, POWER_RECOVER, todo->now_ms,
                                    &is_officer);
    }
    while (code == CONCLAVE_OK && (code = next(&reading, &found)) == CONCLAVE_OK) {
        const bool is_own = found.member.number == todo->member->number;
        /* The owner's warning is not charged to an officer, who could crowd it out with others. */
        const struct todo_waiting item = {.kind = kind_of_item(todo, &found, is_officer),
                                          .id = found.member.id,
                                          .title = found.member.name,
                                          .from = is_own ? 0
                                                         : found.recovery.confirmations[0].officer,
                                          .since_ms = found.recovery.since_ms,
                                          .due_ms = found.recovery.until_ms};
        code = item.kind == NULL ? CONCLAVE_OK : todo_add(todo, &item);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
