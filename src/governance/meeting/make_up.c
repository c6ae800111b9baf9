/* See make_up.h. */
#include "governance/meeting/make_up.h"

#include "common/base/state_version.h"
#include "governance/meeting/meeting_notice.h"
#include "governance/state/kept_version.h"

enum conclave_code make_up_find(struct kv_transaction *transaction, const struct machine_head *head,
                                const struct meeting *meeting, uint64_t now_ms,
                                struct meeting_occurrence *occurrence)
{
    const struct meeting_times *times = &meeting->times;
    if (head->state_version < STATE_VERSION_7 || head->constitution == 0 ||
        meeting->status != MEETING_CALLED || times->repeat == MEETING_ONCE) {
        return CONCLAVE_NOT_FOUND;
    }
    bool defers = false;
    TRY(kept_version_defers(transaction, STATE_VERSION_7, &defers));
    if (defers && meeting->origin != MEETING_BY_HAND) { /* officers could not choose its day */
        return CONCLAVE_NOT_FOUND;
    }
    uint64_t today = meeting_zone_to_local(&times->zone, now_ms) / DAY_MS;
    uint64_t leeway_days = meeting_leeway_days(times);
    *occurrence = meeting_coming_from(times, today > leeway_days ? today - leeway_days : 0, 0);
    if (occurrence->status == OCCURRENCE_CANCELLED ||
        !meeting_has_ended(times, occurrence->at_ms, now_ms)) {
        return CONCLAVE_NOT_FOUND;
    }
    /* An occurrence has no notice if it was closed, or lies before its meeting was called. */
    uint64_t notice_ms;
    TRY(meeting_notice_of(transaction, meeting, occurrence->at_ms, &notice_ms));
    const struct sitting_id id = sitting_id_of(meeting->id, occurrence->at_ms);
    struct sitting sitting;
    enum conclave_code code = sitting_load(transaction, &id, &sitting);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return sitting.items == 0 && sitting.floor == 0 ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}
