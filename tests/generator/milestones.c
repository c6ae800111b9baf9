/* See milestones.h. */
#include "generator/milestones.h"

#include "governance/meeting/sitting.h"
#include "governance/state/keys.h"

/* The milestones that are reached when a step ends. debates.c defines these tracks and steps. NULL
 * matches any name. */
static const struct {
    enum milestone milestone;
    const char *track, *step, *end;
} step_ends[] = {{MILESTONE_DETOUR, NULL, NULL, "failed"},
                 {MILESTONE_DETOUR, NULL, NULL, "no_quorum"},
                 {MILESTONE_TIE, NULL, NULL, "tied"},
                 {MILESTONE_RUNOFF, NULL, NULL, "runoff"},
                 {MILESTONE_NO_MEETING, NULL, NULL, "no_meeting"},
                 {MILESTONE_OBJECTION, NULL, NULL, "objected"},
                 {MILESTONE_POSTPONEMENT, NULL, NULL, "postponed"},
                 {MILESTONE_CONVENED, NULL, NULL, "convened"},
                 {MILESTONE_FAILED_ENACTMENT, NULL, "enact", "returned"},
                 {MILESTONE_CASTING_VOTE, NULL, "casting", "done"},
                 {MILESTONE_WINNING_RIVAL, "rival", "enact", "done"},
                 {MILESTONE_WINNING_RIVAL, "strict-rival", "enact", "done"},
                 {MILESTONE_AMENDED_TEXT, "change", "enact", "done"},
                 {MILESTONE_MEETING_VOTE, "change", "floor", "done"},
                 {MILESTONE_MOTION, "close", "enact", "done"},
                 {MILESTONE_MOTION, "rest", "enact", "done"},
                 {MILESTONE_LAZY_AMENDMENT, "t0", "lazy", "done"},
                 {MILESTONE_SIGNED_AMENDMENT, "t0", "sign-off", "done"},
                 {MILESTONE_CHOSEN_AMENDMENT, "t0", "talk", "done"},
                 {MILESTONE_SECOND_BODY, "t0", "assent", "done"}};

static bool has(const msgpack_object *event, const char *key, const char *wanted)
{
    return wanted == NULL || value_is(value_get(event, key), wanted);
}

static void count_effect(struct counts *counts, struct slice kind)
{
    size_t count;
    const struct schema_command *schema = schema_find_command(kind);
    ASSERT(schema != NULL);
    counts->effects[schema - schema_commands(&count)]++;
}

/* No command submits an election, so its id is learned from its steps. */
static void note_election(struct history *history, struct slice id)
{
    static const char prefix[] = "election.";
    if (id.size >= sizeof prefix && memcmp(id.data, prefix, sizeof prefix - 1) == 0) {
        names_note(&history->names, "proposal", id, 0);
    }
}

void milestones_note_event(struct history *history, const struct batch_parts *parts,
                           const msgpack_object *event)
{
    uint64_t *milestones = history->counts->milestones;
    const msgpack_object *type = value_get(event, "type");
    const msgpack_object *kind = value_get(event, "kind");
    const msgpack_object *end = value_get(event, "end");
    if (value_is(type, "poll.opened")) {
        names_note(&history->names, "poll", value_bytes(value_get(event, "poll")), 0);
    } else if (value_is(type, "trustee.step")) {
        names_note(&history->names, "hidden", value_bytes(value_get(event, "poll")), 0);
    } else if (value_is(type, "poll.revealed")) {
        milestones[MILESTONE_SECOND_ROUND]++;
    } else if (value_is(type, "constitution.adopted")) {
        history->rule_changes++;
        milestones[MILESTONE_FIRST_ADOPTION] += value_u64(value_get(event, "version"), 0) == 1;
        if (value_bytes(value_get(event, "proposal")).size > 0) {
            milestones[MILESTONE_AMENDMENT]++;
            count_effect(history->counts, slice_of_text("constitution.apply"));
        }
    } else if (value_is(type, "proposal.enacted")) {
        history->rule_changes++;
        milestones[MILESTONE_ENACTMENT]++;
    } else if (value_is(type, "group.changed")) {
        milestones[MILESTONE_ENDED_TERM] += has(event, "change", "ended");
        milestones[MILESTONE_INACTIVE_HOLDER] += has(event, "change", "absent");
    } else if (value_is(type, "notice.added") && value_is(kind, "effect")) {
        count_effect(history->counts, value_bytes(value_get(event, "command")));
    } else if (value_is(type, "notice.added")) {
        milestones[MILESTONE_FURTHER_CALL] += value_is(kind, "call");
    } else if (value_is(type, "proposal.step")) {
        const uint64_t motions = milestones[MILESTONE_MOTION];
        for (size_t i = 0; i < sizeof step_ends / sizeof step_ends[0]; i++) {
            milestones[step_ends[i].milestone] += has(event, "track", step_ends[i].track) &&
                                                  has(event, "from", step_ends[i].step) &&
                                                  has(event, "end", step_ends[i].end);
        }
        if (milestones[MILESTONE_MOTION] > motions) { /* proposal.move causes no notice */
            count_effect(history->counts, slice_of_text("proposal.move"));
        }
        note_election(history, value_bytes(value_get(event, "proposal")));
        /* Revisions, and the wait of `enact`, also restart steps. */
        milestones[MILESTONE_SWEEP] += parts->command_count == 0 && !value_is(kind, "enact") &&
                                       (value_is(end, "restarted") || value_is(end, "withdrawn"));
    }
}

static bool has_key(struct history *history, struct kv_transaction *transaction,
                    struct slice prefix)
{
    struct slice key;
    enum conclave_code code = kv_seek(transaction, prefix, &key, NULL);
    if (code == CONCLAVE_NOT_FOUND) {
        return false;
    }
    history_expect(history, code, "looking for a milestone");
    return key.size >= prefix.size && memcmp(key.data, prefix.data, prefix.size) == 0;
}

void milestones_note_state(struct history *history, struct kv_transaction *transaction)
{
    static const uint8_t queue[] = {KEY_VOTE_QUEUE};
    static const uint8_t business[] = {KEY_SITTING, SITTING_ITEM};
    uint64_t *milestones = history->counts->milestones;
    milestones[MILESTONE_WAITING_VOTE] +=
        has_key(history, transaction, slice_of(queue, sizeof queue));
    milestones[MILESTONE_SITTING_STEP] +=
        has_key(history, transaction, slice_of(business, sizeof business));
}
