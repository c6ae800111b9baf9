/* See protected.h. */
#include "governance/text/protected.h"

#include "common/base/state_version.h"
#include "governance/effect/effect_store.h"
#include "governance/group/power.h"
#include "governance/member/member.h"
#include "governance/poll/poll.h"
#include "governance/proposal/proposal.h"
#include "governance/run/workflow_run.h"
#include "governance/state/head.h"
#include "governance/track/track_store.h"

static bool is(const struct texts_place *place, const char *shape)
{
    return strcmp(place->shape, shape) == 0;
}

static bool has(const struct texts_place *place, const char *field, const char *text)
{
    return slice_is_text(texts_bytes(texts_field(place->map, field)), text);
}

static uint64_t number_of(const struct texts_place *place, const char *field)
{
    const msgpack_object *value = texts_field(place->map, field);
    return value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ? value->via.u64 : 0;
}

static bool is_constitution(const struct texts_place *place, uint32_t version)
{
    bool of_cluster = place->outer != NULL && is(place->outer, "cluster.get") &&
                      strcmp(place->outer->field, "constitution") == 0;
    return (of_cluster || is(place, "constitution.get") || is(place, "constitution")) &&
           number_of(place, "version") == version;
}

/* Returns the id of the poll that the map shows or announces, or an empty slice. */
static struct slice poll_of(const struct texts_place *place)
{
    bool is_poll = is(place, "poll.get") || is(place, "poll_summary") ||
                   is(place, "waiting_poll") ||
                   (is(place, "todo_item") &&
                    (has(place, "kind", "vote") || has(place, "kind", "reconsider")));
    if (is_poll || is(place, "tally") || is(place, "poll.opened")) {
        return texts_bytes(texts_field(place->map, is_poll ? "id" : "poll"));
    }
    return slice_of("", 0);
}

static enum conclave_code is_binding_vote(struct kv_transaction *transaction, struct slice id,
                                          bool *binding)
{
    uint32_t number;
    enum conclave_code code = poll_find(transaction, id, &number);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    code = poll_load(transaction, number, poll);
    *binding = code == CONCLAVE_OK && poll->state == POLL_STATE_OPEN && !poll_is_straw(poll);
    poll_free(poll);
    return code;
}

/* Returns whether the value is or contains the id. LIMIT_NESTING bounds the recursion. */
static bool names(const msgpack_object *value, struct slice id)
{
    bool found = value->type == MSGPACK_OBJECT_STR && slice_equal(texts_bytes(value), id);
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size;
         i++) {
        found = names(&value->via.map.ptr[i].val, id);
    }
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_ARRAY && i < value->via.array.size;
         i++) {
        found = names(&value->via.array.ptr[i], id);
    }
    return found;
}

/* Sets `removes` to whether an effect removes all holders of one of the officer's groups. */
static enum conclave_code removes_group_of(struct kv_transaction *transaction,
                                           const msgpack_object *effects, struct slice officer,
                                           bool *removes)
{
    struct member member = {0};
    uint32_t number = 0;
    bool key_ended;
    enum conclave_code code = member_find(transaction, officer, &number, &key_ended);
    code = code == CONCLAVE_OK ? member_load(transaction, number, &member) : code;
    *removes = false;
    for (uint32_t i = 0; code == CONCLAVE_OK && !*removes && i < effects->via.array.size; i++) {
        const msgpack_object *body = texts_field(&effects->via.array.ptr[i], "group.remove");
        *removes = body != NULL && texts_field(body, "members") == NULL &&
                   member_has_label(&member, texts_bytes(texts_field(body, "group")));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Sets `shown` if members may be deciding on a submitted proposal, even by silence. They are not
 * while it is postponed, or waits for a vote that will show it. */
static enum conclave_code is_being_decided(struct kv_transaction *transaction, struct slice id,
                                           bool *shown)
{
    struct proposal proposal;
    struct workflow_run run;
    struct track_version version;
    TRY(proposal_load(transaction, id, &proposal));
    TRY(workflow_run_load(transaction, proposal.number, NULL, &run));
    bool waits = run.stuck != STUCK_NOT || run.waits != 0 || run.awaits_meeting != 0;
    *shown = run.state != RUN_POSTPONED && !(run.kind == STEP_VOTE && waits);
    if (run.state == RUN_ACTIVE && run.kind == STEP_DISCUSSION) {
        TRY(track_load(transaction, run.track, run.version, NULL, &version));
        uint32_t next = track_route(&version.track, run.step, ROUTE_DONE);
        *shown = next >= version.track.step_count || version.track.steps[next].kind != STEP_VOTE;
    }
    return CONCLAVE_OK;
}

/* Only the newest revision is protected, so that a revision can remove a text. */
static enum conclave_code is_protected_proposal(struct kv_transaction *transaction,
                                                const struct texts_place *place, struct slice by,
                                                bool covers_all, bool *shown)
{
    const msgpack_object *history = texts_field(place->map, "history");
    const msgpack_object *effects = texts_field(place->map, "effects");
    if (strcmp(place->field, "history") == 0 ||
        (history != NULL && history->via.array.size != number_of(place, "revision"))) {
        return CONCLAVE_OK;
    }
    if (covers_all && has(place, "stage", "submitted")) {
        enum conclave_code code =
            is_being_decided(transaction, texts_bytes(texts_field(place->map, "id")), shown);
        if (*shown || store_failed(code)) {
            return code;
        }
    }
    bool has_effects_ahead = effects != NULL && by.size > 0 &&
                             (has(place, "stage", "submitted") || has(place, "stage", "revision"));
    *shown = has(place, "stage", "voting") || (has_effects_ahead && names(effects, by));
    return !*shown && has_effects_ahead ? removes_group_of(transaction, effects, by, shown)
                                        : CONCLAVE_OK;
}

/* Sets `ends` if an effect ends the term of a whole group that may take texts down. The officer may
 * have lost the seat through it, so the present holders do not matter. */
static enum conclave_code ends_office(struct kv_transaction *transaction,
                                      const msgpack_object *effects, bool *ends)
{
    struct labels offices;
    TRY(power_groups(transaction, POWER_MODERATE, slice_of("", 0), &offices));
    for (uint32_t i = 0; !*ends && i < effects->via.array.size; i++) {
        const msgpack_object *effect = &effects->via.array.ptr[i];
        const msgpack_object *body = texts_field(effect, "group.remove");
        body = body != nullptr ? body : texts_field(effect, "group.call-election");
        *ends = body != nullptr && texts_field(body, "members") == nullptr &&
                labels_have(&offices, texts_bytes(texts_field(body, "group")));
    }
    return CONCLAVE_OK;
}

/* Sets `is_about` if the effects of the proposal name the officer, or end the officer's term. */
static enum conclave_code is_proposal_about(struct kv_transaction *transaction, struct slice id,
                                            struct slice officer, bool *is_about)
{
    struct slice packed = {};
    struct codec_tree effects;
    if (envelope_id_valid(id)) {
        TRY(effects_load(transaction, id, LIMIT_REVISIONS, &packed));
    }
    if (packed.size == 0) {
        return CONCLAVE_OK;
    }
    TRY(codec_parse(&effects, packed));
    *is_about = names(&effects.root, officer);
    enum conclave_code code = ends_office(transaction, &effects.root, is_about);
    if (code == CONCLAVE_OK && !*is_about) {
        code = removes_group_of(transaction, &effects.root, officer, is_about);
    }
    codec_tree_close(&effects);
    return code;
}

static enum conclave_code is_poll_about(struct kv_transaction *transaction, struct slice id,
                                        struct slice officer, bool *is_about)
{
    uint32_t number;
    enum conclave_code code = poll_find(transaction, id, &number);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct poll *poll = poll_new();
    code = poll == nullptr ? CONCLAVE_NO_MEMORY : poll_load(transaction, number, poll);
    if (code == CONCLAVE_OK && poll->author.size == 0) {
        code = is_proposal_about(transaction, poll->questions[0].proposal, officer, is_about);
    }
    poll_free(poll);
    return code;
}

/* Sets `is_about` if the map is a proposal about the officer, or repeats its title. */
static enum conclave_code is_about_officer(struct kv_transaction *transaction,
                                           const struct texts_place *place, struct slice officer,
                                           bool *is_about)
{
    if (is(place, "proposal") || is(place, "proposal.get") || is(place, "proposal.submit") ||
        is(place, "proposal.revise")) {
        return is_proposal_about(transaction, texts_bytes(texts_field(place->map, "id")), officer,
                                 is_about);
    }
    if (strcmp(place->field, "title") != 0) {
        return CONCLAVE_OK;
    }
    const struct slice proposal = texts_bytes(texts_field(place->map, "proposal"));
    return proposal.size == 0 && poll_of(place).size > 0
               ? is_poll_about(transaction, poll_of(place), officer, is_about)
               : is_proposal_about(transaction, proposal, officer, is_about);
}

/* Pages and mails show names instead of ids, so an officer without a name would act unseen. */
static bool is_own_name(const struct texts_place *place, struct slice by)
{
    return strcmp(place->field, "name") == 0 &&
           slice_equal(texts_bytes(texts_field(place->map, "id")), by);
}

/* Sets `shown` if the texts in a map are protected from the officer `by`, or from a vote if `by` is
 * empty. */
static enum conclave_code is_protected_from(struct kv_transaction *transaction,
                                            const struct texts_place *place, struct slice by,
                                            bool covers_all, bool *shown)
{
    if (is(place, "proposal") || is(place, "proposal.get")) {
        return is_protected_proposal(transaction, place, by, covers_all, shown);
    }
    if (poll_of(place).size > 0) {
        return is_binding_vote(transaction, poll_of(place), shown);
    }
    *shown = by.size > 0 && is_own_name(place, by);
    return CONCLAVE_OK;
}

enum conclave_code protected_text(struct kv_transaction *transaction,
                                  const struct texts_place *place, struct slice by, bool *shown)
{
    struct machine_head head;
    enum conclave_code code = head_load(transaction, &head);
    *shown = false;
    for (; code == CONCLAVE_OK && head.constitution > 0 && !*shown && place != NULL;
         place = place->outer) {
        *shown = is_constitution(place, head.constitution);
        bool covers_all = head.state_version >= STATE_VERSION_6;
        if (!*shown && by.size > 0 && head.state_version >= STATE_VERSION_8) {
            TRY(is_about_officer(transaction, place, by, shown));
        }
        if (!*shown && (by.size > 0 || covers_all)) {
            code = is_protected_from(transaction, place, by, covers_all, shown);
        }
    }
    return code;
}
