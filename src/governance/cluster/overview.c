/* See overview.h. */
#include "governance/cluster/overview.h"

#include "governance/cluster/replacement.h"
#include "governance/poll/poll.h"
#include "governance/state/head.h"
#include "governance/trustee/trustee.h"

/* Returns whether more than half of the poll's time has passed, and less than half of its roll has
 * voted. */
static bool is_slow(const struct poll *poll, uint64_t now_ms)
{
    uint64_t half_ms = (poll->closes_at_ms - poll->opened_at_ms) / 2;
    return now_ms > poll->opened_at_ms && now_ms - poll->opened_at_ms > half_ms &&
           poll->cast_heads < poll->roll_heads - poll->cast_heads;
}

static void count_poll(const struct poll *poll, uint64_t now_ms, struct machine_overview *overview)
{
    overview->open++;
    overview->voted += poll->cast_heads;
    overview->rolled += poll->roll_heads;
    /* A hidden poll that waits for its trustees has been closed in time. */
    bool awaits = poll_awaits_trustees(poll);
    uint64_t deadline_ms = awaits ? poll->hidden.open_by_ms : poll->closes_at_ms;
    if (now_ms > deadline_ms) {
        uint64_t overdue_ms = now_ms - deadline_ms;
        overview->overdue++;
        if (overdue_ms > overview->overdue_ms_max) {
            overview->overdue_ms_max = overdue_ms;
        }
    }
    uint64_t since_ms = awaits ? poll->hidden.closed_at_ms : poll->opened_at_ms;
    if ((awaits || poll->hidden.phase == PHASE_PREPARING) &&
        now_ms > since_ms + overview->awaiting_ms_max) {
        overview->awaiting_ms_max = now_ms - since_ms;
    }
    overview->slow += !awaits && poll->hidden.round < 2 && is_slow(poll, now_ms);
}

static enum conclave_code count_open_polls(struct kv_transaction *transaction, uint64_t now_ms,
                                           struct poll *poll, struct machine_overview *overview)
{
    struct key prefix;
    struct scan scan;
    struct slice value;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        if (value.size != 4) {
            return CONCLAVE_CORRUPT;
        }
        TRY(poll_load(transaction, load_be32(value.data), poll));
        count_poll(poll, now_ms, overview);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code machine_overview(struct kv_transaction *transaction, uint64_t now_ms,
                                    struct machine_overview *overview)
{
    ASSERT(transaction != NULL && overview != NULL);
    struct machine_head head;
    struct replacement_record replacement = {.taken = 0};
    TRY(head_load(transaction, &head));
    TRY(replacement_load(transaction, &replacement));
    uint32_t trustees = 0;
    TRY(trustees_added(transaction, &trustees));
    *overview = (struct machine_overview){.time_ms = head.time_ms,
                                          .members = head.members - trustees,
                                          .proposals = head.proposals,
                                          .polls = head.polls,
                                          .ballots = head.ballots,
                                          .commands = head.commands,
                                          .refused = head.refused,
                                          .voters_replaced = replacement.taken,
                                          .auto_replace_s = replacement.auto_replace_s};
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = count_open_polls(transaction, now_ms, poll, overview);
    poll_free(poll);
    return code;
}
