/* See milestones.h. */
#include "generator/milestones.h"

#include "governance/meeting/sitting.h"
#include "governance/state/keys.h"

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
        names_add(&history->names, "proposal", id, 0);
        names_add(&history->names, "election", id, 0);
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
        names_add(&history->names, "poll", value_bytes(value_get(event, "poll")), 0);
    } else if (value_is(type, "trustee.step")) {
        names_add(&history->names, "hidden", value_bytes(value_get(event, "poll")), 0);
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
        milestones[MILESTONE_ENDED_TERM] += value_is(value_get(event, "change"), "ended");
    } else if (value_is(type, "notice.added") && value_is(kind, "effect")) {
        count_effect(history->counts, value_bytes(value_get(event, "command")));
    } else if (value_is(type, "notice.added")) {
        milestones[MILESTONE_FURTHER_CALL] += value_is(kind, "call");
    } else if (value_is(type, "proposal.step")) {
        milestones[MILESTONE_DETOUR] += value_is(end, "failed") || value_is(end, "no_quorum");
        milestones[MILESTONE_TIE] += value_is(end, "tied");
        milestones[MILESTONE_WINNING_RIVAL] += value_is(value_get(event, "track"), "rival") &&
                                               value_is(value_get(event, "from"), "enact") &&
                                               value_is(end, "done");
        note_election(history, value_bytes(value_get(event, "proposal")));
        milestones[MILESTONE_POSTPONEMENT] += value_is(end, "postponed");
        /* Revisions, and the wait of `enact`, also restart steps. */
        milestones[MILESTONE_SWEEP] += parts->command_count == 0 && !value_is(kind, "enact") &&
                                       (value_is(end, "restarted") || value_is(end, "withdrawn"));
        milestones[MILESTONE_FAILED_ENACTMENT] += value_is(value_get(event, "from"), "enact") &&
                                                  value_is(end, "returned");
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
