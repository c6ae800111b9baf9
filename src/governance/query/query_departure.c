/* departure.list, and the items about departures on the to-do list. */
#include "common/schema/departure.h"
#include "governance/query/todo/todo.h"
#include "governance/recovery/departure.h"

struct filter {
    struct slice member;
    uint64_t now_ms;
};

static void scan_departures(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_DEPARTURE);
    scan_begin(scan, &prefix);
}

static enum conclave_code load_id(const struct query *query, uint32_t number, struct slice *id)
{
    struct member member = {.id = slice_of("", 0)};
    TRY(number == 0 ? CONCLAVE_OK : member_load(query->transaction, number, &member));
    *id = member.id;
    return CONCLAVE_OK;
}

static enum conclave_code write_item(const struct query *query, void *context, struct slice id,
                                     struct slice value, struct buffer *buffer)
{
    const struct filter *filter = context;
    struct departure_record departure;
    TRY(departure_read(value, filter->now_ms, &departure));
    if (departure.state == DEPARTURE_NONE ||
        (filter->member.size > 0 && !slice_equal(filter->member, id))) {
        return CONCLAVE_OK;
    }
    struct departure_list_item item = {
        .id = id,
        .state = slice_of_text(departure_state_name(departure.state)),
        .until = departure.until_ms};
    TRY(load_id(query, departure.officer, &item.officer));
    TRY(load_id(query, departure.second, &item.second));
    TRY(load_id(query, departure.objector, &item.objector));
    query_put_item(query, &item, buffer);
    return CONCLAVE_OK;
}

enum conclave_code query_departure_list(const struct query *query)
{
    struct departure_list_params params;
    struct scan scan;
    TRY(query_decode(query, &params));
    struct filter filter = {.member = params.member};
    TRY(query_now(query, &filter.now_ms));
    scan_departures(&scan);
    TRY(query_scan_after(query, &scan, params.after));
    return query_list(query, params.limit, &scan, write_item, &filter);
}

static enum conclave_code add_item(const struct todo *todo,
                                   const struct departure_record *departure)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct member member;
    const bool is_own = departure->member == todo->member->number;
    const bool is_told = is_own || departure->state == DEPARTURE_WAITING;
    bool may_second = false;
    if (!is_told && departure->officer != todo->member->number) {
        TRY(recovery_may_confirm(transaction, todo->member, POWER_DEPART, todo->now_ms,
                                 &may_second));
    }
    TRY(member_load(transaction, departure->member, &member));
    /* The member's own warning is not charged to an officer, who could crowd it out. */
    const struct todo_waiting item = {.kind = is_told ? "departure" : "depart",
                                      .id = member.id,
                                      .title = member.name,
                                      .from = is_own ? 0 : departure->officer,
                                      .since_ms = departure->since_ms,
                                      .due_ms = departure->until_ms};
    return is_told || may_second ? todo_add(todo, &item) : CONCLAVE_OK;
}

enum conclave_code todo_departures(const struct todo *todo)
{
    struct scan scan;
    struct slice value;
    enum conclave_code code;
    scan_departures(&scan);
    while ((code = scan_next(todo->query->transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        struct departure_record departure;
        TRY(departure_read(value, todo->now_ms, &departure));
        if (departure_is_under_way(&departure) && todo->member->status == MEMBER_ACTIVE) {
            TRY(add_item(todo, &departure));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
