/* See room.h. */
#include "services/mailer/room.h"

#include "client/answer/pager.h"

/* The longest debate or vote that counts as held in the room. A summary waits no longer than this
 * for the next result. */
#define ROOM_MS (UINT64_C(3) * 3600000u)

struct answer room_find(struct mailer *mailer, struct scope *scope, const char *field,
                        const char *id, uint64_t time_ms)
{
    static const char *const occurrences[] = {"next", "previous", "at"};
    uint64_t now_ms = mailer_now_ms(mailer);
    uint64_t since_ms = time_ms - LIMIT_MEETING_MS - ROOM_MS;
    struct pager meetings = pager_open(cli_source(mailer->cli), "id", "meeting.list",
                                       PARAMS(param_number("since", since_ms)), .scope = scope,
                                       .is_quiet = true);
    pager_foreach (meeting, &meetings) {
        for (size_t i = 0; i < sizeof occurrences / sizeof occurrences[0]; i++) {
            uint64_t at_ms = answer_u64(meeting, occurrences[i]);
            if (at_ms < since_ms || at_ms > now_ms) {
                continue;
            }
            const char *key = answer_text(meeting, "id");
            struct pager business =
                pager_open(cli_source(mailer->cli), "id", "meeting.business",
                           PARAMS(param_text("id", key), param_number("at", at_ms)), .scope = scope,
                           .is_quiet = true);
            pager_foreach (item, &business) {
                if (answer_is(item, field, id) && time_ms <= answer_u64(item, "time") + ROOM_MS) {
                    return answer_own(
                        scope, json_pack("{s:s, s:I}", "meeting", key, "at", (json_int_t)at_ms));
                }
            }
        }
    }
    return answer_borrow(scope, NULL);
}

bool room_has_todo(struct mailer *mailer, struct answer item)
{
    bool is_vote = answer_is(item, "kind", "vote") || answer_is(item, "kind", "quorum");
    uint64_t due_ms = answer_u64(item, "due");
    if ((!is_vote && !answer_is(item, "kind", "discuss")) || due_ms == 0 ||
        due_ms > mailer_now_ms(mailer) + ROOM_MS) {
        return false;
    }
    struct answer known = answer_borrow(item.scope, mailer->polls);
    const char *key = answer_format(item, "room {kind} {id} {since}");
    if (answer_field(known, key).json == NULL) {
        struct answer room = room_find(mailer, item.scope, is_vote ? "poll" : "proposal",
                                       answer_text(item, "id"), due_ms);
        mailer_set(known, key, json_boolean(room.json != NULL));
    }
    return answer_has(answer_field(known, key), "");
}

/* Returns whether a proposal of the business is being debated or voted on in the room. */
static bool is_under_way(struct mailer *mailer, struct answer item, bool is_running)
{
    struct answer proposal = mailer_ask(
        mailer, item.scope, "proposal.get",
        PARAMS(param_text("id", answer_text(item, "proposal")), param_flag("brief", true)));
    bool is_debate = is_running && answer_is(proposal, "step.kind", "discussion");
    uint64_t due_ms = answer_u64(proposal, "step.due");
    return (is_debate || answer_is(proposal, "stage", "voting")) && due_ms != 0 &&
           due_ms <= mailer_now_ms(mailer) + ROOM_MS;
}

static bool has_item_under_way(struct mailer *mailer, struct answer room, bool is_running)
{
    struct pager business = pager_open(cli_source(mailer->cli), "id", "meeting.business",
                                       PARAMS(param_text("id", answer_text(room, "meeting")),
                                              param_number("at", answer_u64(room, "at"))),
                                       .scope = room.scope, .is_quiet = true);
    pager_foreach (item, &business) {
        if (answer_u64(item, "time") + ROOM_MS >= mailer_now_ms(mailer) &&
            is_under_way(mailer, item, is_running)) {
            return true;
        }
    }
    return false;
}

static bool has_items_to_come(struct answer sitting)
{
    answer_foreach (waiting, sitting, "waiting") {
        if (answer_has(waiting, "has_notice")) {
            return true;
        }
    }
    return answer_has(sitting, "floor");
}

uint64_t room_summary_ms(struct mailer *mailer, struct answer room)
{
    struct answer sitting = mailer_ask(mailer, room.scope, "meeting.sitting",
                                       PARAMS(param_text("id", answer_text(room, "meeting")),
                                              param_number("at", answer_u64(room, "at"))));
    bool is_running = answer_is(sitting, "state", "running") && !answer_has(sitting, "closed");
    uint64_t now_ms = mailer_now_ms(mailer);
    uint64_t until_ms = answer_u64(sitting, "until");
    if (is_running && has_items_to_come(sitting)) {
        return until_ms > now_ms && until_ms < now_ms + ROOM_MS ? until_ms : now_ms + ROOM_MS;
    }
    return has_item_under_way(mailer, room, is_running) ? now_ms + ROOM_MS : now_ms;
}
