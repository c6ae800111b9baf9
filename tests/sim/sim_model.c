/* An independent implementation of the state machine. */
#include "sim/sim_model.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <xxhash.h>

#include "sim/sim_ballot.h"
#include "sim/sim_changes.h"
#include "sim/sim_constitution.h"
#include "sim/sim_delegation.h"
#include "sim/sim_hidden.h"
#include "sim/sim_joining.h"
#include "sim/sim_keys.h"
#include "sim/sim_membership.h"
#include "sim/sim_names.h"
#include "sim/sim_op.h"
#include "sim/sim_recovery.h"
#include "sim/sim_options.h"
#include "sim/sim_policy.h"
#include "sim/sim_proposals.h"
#include "sim/sim_tlog.h"
#include "sim/sim_replay.h"
#include "sim/sim_rules.h"
#include "sim/sim_subjects.h"
#include "sim/sim_tokens.h"
#include "sim/sim_tracks.h"
#include "sim/sim_signatures.h"
#include "sim/sim_unpack.h"

void sim_model_open(struct sim *sim)
{
    struct sim_model *model = sim->model = sim_checked(calloc(1, sizeof *sim->model));
    /* The presets of docs/reference/SEMANTICS.md that the simulator uses. */
    static const struct sim_policy presets[] = {
        {"simple-majority",
         {.base = 'd', .pass = {1, 2}, .quorum = 'h', .quorum_share = {1, 2}, .max = 1}},
        {"super-majority-80",
         {.base = 'd',
          .pass = {80, 100},
          .at_least = true,
          .quorum = 'h',
          .quorum_share = {1, 2},
          .max = 1}},
        {"unanimous",
         {.base = 'd',
          .pass = {1, 1},
          .at_least = true,
          .quorum = 'h',
          .quorum_share = {1, 1},
          .max = 1}},
    };
    memcpy(model->policies, presets, sizeof presets);
    model->policy_count = sizeof presets / sizeof presets[0];
}

void sim_model_close(struct sim *sim)
{
    struct sim_model *model = sim->model;
    for (unsigned i = 0; i < model->poll_count; i++) {
        free(model->polls[i]->moments);
        free(model->polls[i]);
    }
    free(model->delegations);
    free(model->decisions);
    free(model->kept);
    free(model);
}

static struct sim_member *member_of(struct sim_model *model, struct slice id)
{
    for (unsigned i = 0; i < model->member_count; i++) {
        if (slice_is_text(id, model->members[i].id)) {
            return &model->members[i];
        }
    }
    return NULL;
}

unsigned sim_model_member(const struct sim_model *model, const msgpack_object *id)
{
    for (unsigned i = 0; i < model->member_count; i++) {
        if (unpack_is(id, model->members[i].id)) {
            return i;
        }
    }
    return SIM_NOBODY;
}

const struct sim_voter *sim_model_voter(const struct sim_poll *poll, unsigned member)
{
    for (unsigned i = 0; i < poll->voter_count; i++) {
        if (poll->voters[i].member == member) {
            return &poll->voters[i];
        }
    }
    return NULL;
}

static struct sim_poll *poll_of(const struct sim_model *model, struct slice id)
{
    for (unsigned i = 0; i < model->poll_count; i++) {
        if (slice_is_text(id, model->polls[i]->id)) {
            return model->polls[i];
        }
    }
    return NULL;
}

struct sim_poll *sim_model_poll(const struct sim *sim, const char *id)
{
    return poll_of(sim->model, slice_of_text(id));
}

static bool has_label(char labels[SIM_LABELS][SIM_NAME], unsigned count, const char *prefix,
                      const char *label)
{
    size_t size = strlen(prefix);
    for (unsigned i = 0; i < count; i++) {
        if (strncmp(labels[i], prefix, size) == 0 && strcmp(labels[i] + size, label) == 0) {
            return true;
        }
    }
    return false;
}

bool sim_model_has_label(struct sim_member *member, const char *label)
{
    return has_label(member->classes, member->class_count, "", label) ||
           has_label(member->roles, member->role_count, "", label);
}

static void set_labels(char labels[SIM_LABELS][SIM_NAME], unsigned *count,
                       const msgpack_object *array)
{
    if (array == NULL) {
        return;
    }
    *count = unpack_size(array);
    ASSERT(*count <= SIM_LABELS);
    for (unsigned i = 0; i < *count; i++) {
        sim_model_name(labels[i], unpack_item(array, i));
    }
}

/* --- Members --- */

void sim_model_set_status(struct sim_member *member, const msgpack_object *status)
{
    member->active = unpack_is(status, "active");
    member->was_inactive = member->was_inactive || !member->active;
    member->applies = unpack_is(status, "applicant");
    member->historic = unpack_is(status, "historic");
    member->out = member->out && !member->active && !member->applies;
}

static void update(struct sim_member *member, const msgpack_object *body)
{
    member->weight = unpack_u64(unpack_get(body, "weight"), member->weight);
    set_labels(member->classes, &member->class_count, unpack_get(body, "classes"));
    set_labels(member->roles, &member->role_count, unpack_get(body, "roles"));
    const msgpack_object *status = unpack_get(body, "status");
    if (status != NULL) {
        sim_model_set_status(member, status);
    }
}

static const char *admit(struct sim_model *model, const msgpack_object *body)
{
    if (member_of(model, unpack_bytes(unpack_get(body, "id"))) != NULL) {
        return "duplicate_id";
    }
    ASSERT(model->member_count < SIM_MEMBERS);
    struct sim_member *member = &model->members[model->member_count++];
    *member = (struct sim_member){.weight = 1, .active = true};
    sim_model_name(member->id, unpack_get(body, "id"));
    sim_keys_admit(member, body);
    update(member, body);
    return "ok";
}

/* Returns true if the status, the weight or a label differs. */
static bool differs(const struct sim_member *a, const struct sim_member *b)
{
    return a->active != b->active || a->applies != b->applies || a->historic != b->historic ||
           a->weight != b->weight || a->class_count != b->class_count ||
           a->role_count != b->role_count ||
           memcmp(a->classes, b->classes, a->class_count * sizeof a->classes[0]) != 0 ||
           memcmp(a->roles, b->roles, a->role_count * sizeof a->roles[0]) != 0;
}

static const char *update_member(struct sim *sim, const msgpack_object *body)
{
    struct sim_member *member = member_of(sim->model, unpack_bytes(unpack_get(body, "id")));
    if (member == NULL) {
        return "unknown_member";
    }
    if (member->revoked) {
        return "?";
    }
    const struct sim_member before = *member;
    update(member, body);
    if (differs(&before, member)) {
        sim_tracks_reviewers_changed(sim);
    }
    sim_count(sim, SIM_member_changed);
    return "ok";
}

/* --- Polls --- */

void sim_model_freeze_roll(struct sim_model *model, struct sim_poll *poll)
{
    for (unsigned m = 0; m < model->member_count; m++) {
        struct sim_member *member = &model->members[m];
        struct sim_voter voter = {.member = m, .weight = member->weight};
        bool on_roll = voter.elector =
            poll->electorate[0] == '\0' ||
            has_label(member->classes, member->class_count, "", poll->electorate);
        for (unsigned q = 0; q < poll->question_count; q++) {
            const struct sim_rule *rule = &poll->rules[q];
            voter.vetoer[q] = rule->veto && voter.elector &&
                              has_label(member->classes, member->class_count, "", rule->veto_class);
            voter.expert[q] = rule->experts &&
                              has_label(member->roles, member->role_count, "expert:", rule->domain);
            on_roll = on_roll || voter.expert[q];
        }
        if (member->active && on_roll) {
            poll->voters[poll->voter_count++] = voter;
        }
    }
}

void sim_model_add_poll(struct sim *sim, struct sim_poll *poll)
{
    struct sim_model *model = sim->model;
    ASSERT(model->poll_count < SIM_ALL_POLLS);
    poll->state = "open";
    poll->changed = true;
    poll->has_rules_8 = model->rules >= 8;
    model->polls[model->poll_count++] = poll;
}

/* Freezes the roll of a new poll and adds the poll to the model. If the poll cannot be opened,
 * frees it and returns false. */
static bool begin_poll(struct sim *sim, struct sim_poll *poll)
{
    struct sim_model *model = sim->model;
    bool has_elector = false;
    sim_model_freeze_roll(model, poll);
    for (unsigned i = 0; i < poll->voter_count; i++) {
        has_elector = has_elector || poll->voters[i].elector;
    }
    if (!has_elector || !sim_policy_can_open(model, poll) || !sim_proposals_open(sim, poll)) {
        free(poll);
        return false;
    }
    sim_model_add_poll(sim, poll);
    return true;
}

const struct sim_poll *sim_model_ask(struct sim *sim, struct sim_proposal *proposal,
                                     const struct sim_step *step, const char *policy)
{
    struct sim_model *model = sim->model;
    const struct sim_policy *asked = sim_policy_of_question(model, slice_of_text(policy));
    ASSERT(asked != NULL);
    if (sim_options_needed(&asked->rule)) {
        return NULL;
    }
    struct sim_poll *poll = sim_checked(calloc(1, sizeof *poll));
    for (unsigned i = 1; i == 1 || sim_model_poll(sim, poll->id) != NULL; i++) {
        int size = i == 1 ? snprintf(poll->id, sizeof poll->id, "%s-vote", proposal->id)
                          : snprintf(poll->id, sizeof poll->id, "%s-vote-%u", proposal->id, i);
        ASSERT(size > 0 && (size_t)size < sizeof poll->id);
    }
    if (strchr(proposal->category, ' ') == NULL) { /* it is a label */
        memcpy(poll->category, proposal->category, SIM_NAME);
    }
    memcpy(poll->electorate, step->electorate, SIM_NAME);
    memcpy(poll->questions[0], proposal->id, SIM_NAME);
    memcpy(poll->policies[0], asked->id, SIM_NAME);
    poll->by_cluster = true;
    poll->carrying = step->carrying;
    poll->opened_ms = model->time_ms;
    poll->closes_ms = model->time_ms + step->within_ms;
    poll->question_count = 1;
    poll->rules[0] = asked->rule;
    poll->proposals[0][0] = proposal;
    return begin_poll(sim, poll) ? poll : NULL;
}

static const char *open_poll(struct sim *sim, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    if (poll_of(model, unpack_bytes(unpack_get(body, "id"))) != NULL) {
        return "duplicate_id";
    }
    const msgpack_object *questions = unpack_get(body, "questions");
    ASSERT(unpack_size(questions) <= SIM_QUESTIONS);
    struct sim_poll *poll = sim_checked(calloc(1, sizeof *poll));
    sim_model_name(poll->id, unpack_get(body, "id"));
    sim_model_name(poll->category, unpack_get(body, "category"));
    sim_model_name(poll->electorate, unpack_item(unpack_get(body, "classes"), 0));
    poll->carrying = sim_delegation_read(unpack_get(body, "delegation"));
    poll->opened_ms = model->time_ms;
    poll->closes_ms = model->time_ms + unpack_u64(unpack_get(body, "open_for_ms"), 0);
    poll->question_count = unpack_size(questions);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const msgpack_object *question = unpack_item(questions, i);
        sim_model_name(poll->questions[i], unpack_get(question, "id"));
        sim_model_name(poll->policies[i], unpack_get(question, "policy"));
        const struct sim_policy *policy =
            sim_policy_of_question(model, unpack_bytes(unpack_get(question, "policy")));
        if (policy == NULL) {
            free(poll);
            return i == 0 && unpack_get(question, "proposal") == NULL ? "unknown_policy" : "?";
        }
        poll->rules[i] = policy->rule;
        if (!sim_options_open(poll, i, question) || !sim_proposals_take(model, poll, i, question) ||
            !sim_changes_candidates(model, poll, i, question)) {
            free(poll);
            return "?";
        }
    }
    return begin_poll(sim, poll) ? "ok" : "?";
}

static bool settled(const struct sim_poll *poll, uint64_t time_ms)
{
    for (unsigned i = 0; i < poll->question_count; i++) {
        if (!poll->rules[i].early || !poll->rules[i].final ||
            time_ms < poll->opened_ms + poll->rules[i].min_open_ms || time_ms < poll->held_ms ||
            !sim_recount_settled(poll, i)) {
            return false;
        }
    }
    return true;
}

void sim_model_end_poll(struct sim *sim, struct sim_poll *poll, const char *state, bool early)
{
    poll->state = state;
    poll->changed = true;
    if (strcmp(state, "closed") == 0) {
        sim_changes_mark_removed(sim->model, poll);
        sim_delegation_carry(sim, poll, early);
    }
    if (!sim_is_bound(sim)) {
        sim_proposals_end(sim, poll);
    }
}

static void close_due(struct sim *sim, struct sim_poll *poll)
{
    if (poll == NULL || strcmp(poll->state, "open") != 0) {
        return;
    }
    if (sim->model->time_ms > poll->closes_ms) {
        sim_count(sim, SIM_poll_closed_by_deadline);
        sim_model_end_poll(sim, poll, "closed", false);
    } else if (settled(poll, sim->model->time_ms)) {
        sim_count(sim, SIM_poll_closed_settled);
        sim->report.counts[SIM_options_settled] += poll->options[0][0] != '\0';
        sim_model_end_poll(sim, poll, "closed", true);
    }
}

static const char *close_poll(struct sim *sim, const msgpack_object *body, bool cancel)
{
    struct sim_poll *poll = poll_of(sim->model, unpack_bytes(unpack_get(body, "id")));
    if (poll == NULL) {
        return "unknown_poll";
    }
    if (strcmp(poll->state, "open") != 0 || (cancel && sim->model->time_ms > poll->closes_ms)) {
        return "poll_closed";
    }
    sim_count(sim, cancel ? SIM_poll_cancelled : SIM_poll_closed_by_chair);
    sim_model_end_poll(sim, poll, cancel ? "cancelled" : "closed", false);
    return "ok";
}

/* --- Commands --- */

static const char *apply(struct sim *sim, unsigned author, const msgpack_object *kind,
                         const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    const char *code = sim->tokens != NULL ? sim_tokens_decide(sim, kind) : NULL;
    code = code != NULL ? code : sim_hidden_decide(sim, author, kind, body);
    if (code != NULL) {
        return code;
    }
    struct sim_member *member = &model->members[author];
    if (unpack_is(kind, "ballot.cast")) {
        return sim_ballot_cast(sim, poll_of(model, unpack_bytes(unpack_get(body, "poll"))), author,
                               body);
    }
    if (!sim_rules_known(sim, kind)) {
        sim_count(sim, SIM_upgrade_unknown);
        return "unknown_kind";
    }
    const char *bound = sim_changes_decide(sim, author, kind, body);
    bound = bound != NULL ? bound : sim_names_decide(sim, author, kind, body);
    bound = bound != NULL ? bound : sim_joining_decide(sim, author, kind, body);
    bound = bound != NULL ? bound : sim_recovery_decide(sim, author, kind, body);
    bound = bound != NULL ? bound : sim_constitution_decide(sim, kind, body);
    if (bound != NULL) {
        return bound;
    }
    const char *keys = sim_keys_decide(sim, author, kind, body);
    if (keys != NULL) {
        return keys;
    }
    if (!member->active && !(member->applies && sim_proposals_for_applicants(kind))) {
        return "not_active";
    }
    if (sim_subjects_decide_kind(kind)) {
        return sim_subjects_decide(sim, author, kind, body);
    }
    const char *delegated = sim_delegation_decide(sim, author, kind, body);
    if (delegated != NULL) {
        return delegated;
    }
    if (!sim_is_bound(sim) && !has_label(member->roles, member->role_count, "", "chair")) {
        sim_count(sim, SIM_not_chair);
        return "not_chair";
    }
    if (unpack_is(kind, "member.admit")) {
        return admit(model, body);
    }
    if (unpack_is(kind, "member.update")) {
        return update_member(sim, body);
    }
    if (unpack_is(kind, "member.revoke")) {
        return sim_keys_revoke(sim, sim_model_member(model, unpack_get(body, "id")));
    }
    if (unpack_is(kind, "policy.put")) {
        return sim_policy_put(model, body);
    }
    if (unpack_is(kind, "poll.open")) {
        return open_poll(sim, body);
    }
    if (unpack_is(kind, "node.add") || unpack_is(kind, "node.update") ||
        unpack_is(kind, "node.remove") || unpack_is(kind, "node.lead") ||
        unpack_is(kind, "cluster.set")) {
        return sim_membership_decide(sim, kind, body);
    }
    if (unpack_is(kind, "cluster.upgrade") || unpack_is(kind, "cluster.archive")) {
        return sim_rules_decide(sim, kind, body);
    }
    if (unpack_is(kind, "track.put")) {
        return sim_tracks_put(sim, body);
    }
    ASSERT(unpack_is(kind, "poll.close") || unpack_is(kind, "poll.cancel"));
    return close_poll(sim, body, unpack_is(kind, "poll.cancel"));
}

static void genesis(struct sim_model *model, const msgpack_object *body)
{
    const msgpack_object *chair = unpack_get(body, "chair");
    struct sim_member *member = &model->members[model->member_count++];
    *member = (struct sim_member){.weight = 1, .active = true, .role_count = 1};
    sim_model_name(member->id, unpack_get(chair, "id"));
    sim_keys_admit(member, chair);
    memcpy(member->roles[0], "chair", sizeof "chair");
}

static void keep(struct sim_model *model, unsigned author, struct slice nonce, size_t decision)
{
    if (model->kept_count == model->kept_capacity) {
        model->kept_capacity = model->kept_capacity * 2 + 256;
        model->kept = sim_checked(realloc(model->kept, model->kept_capacity * sizeof *model->kept));
    }
    struct sim_kept *kept = &model->kept[model->kept_count++];
    *kept = (struct sim_kept){.author = author, .decision = decision};
    ASSERT(nonce.size == sizeof kept->nonce);
    memcpy(kept->nonce, nonce.data, nonce.size);
}

static const struct sim_kept *find_kept(const struct sim_model *model, unsigned author,
                                        struct slice nonce)
{
    for (size_t i = model->kept_count; i > 0; i--) {
        const struct sim_kept *kept = &model->kept[i - 1];
        if (kept->author == author && slice_equal(nonce, slice_of(kept->nonce, 16))) {
            return kept;
        }
    }
    return NULL;
}

/* Returns true if the cluster has dropped a stored reply. It may do so at any time after the
 * command has expired, but no run lasts that long unless its clocks leap. */
static bool is_forgotten(const struct sim *sim, const struct sim_kept *kept, uint32_t position)
{
    const struct sim_model *model = sim->model;
    return sim->leap_ms > 0 && model->decisions[kept->decision].not_after_ms < model->time_ms &&
           strcmp(sim_replay_code(sim, position), "nonce_reused") != 0;
}

/* Decides the latest command, and sets the result code in `decision`. `bytes` is the command,
 * [envelope, signature]. */
static void decide(struct sim *sim, const msgpack_object *bytes, const msgpack_object *envelope,
                   struct sim_decision *decision)
{
    struct sim_model *model = sim->model;
    if (model->member_count == 0) {
        genesis(model, unpack_item(envelope, 6));
        decision->code = "ok";
        return;
    }
    if (!slice_equal(unpack_bytes(unpack_item(envelope, 1)), slice_of(sim->cluster_id, 16))) {
        decision->code = "wrong_cluster";
        return;
    }
    unsigned author = sim_model_member(model, unpack_item(envelope, 2));
    if (author == SIM_NOBODY) {
        const struct slice id = unpack_bytes(unpack_item(envelope, 2));
        author = slice_is_text(id, "cluster:node") ? SIM_NODE_AUTHOR : sim_hidden_author(sim, id);
    }
    if (sim_signatures_is_forged(sim, decision->hash)) {
        sim_count(sim, SIM_forgery_in_log);
        decision->code = "bad_signature";
        return;
    }
    uint64_t not_after_ms = unpack_u64(unpack_item(envelope, 4), 0);
    if (author == SIM_NOBODY || not_after_ms < model->time_ms) {
        decision->code = author == SIM_NOBODY ? "unknown_author" : "expired";
        sim->report.counts[SIM_command_expired] += author != SIM_NOBODY;
        return;
    }
    struct slice nonce = unpack_bytes(unpack_item(envelope, 3));
    const struct sim_kept *kept = find_kept(model, author, nonce);
    kept = kept != NULL && is_forgotten(sim, kept, decision->position) ? NULL : kept;
    decision->not_after_ms = not_after_ms;
    decision->code =
        kept == NULL && author < SIM_NOBODY ? sim_keys_check(sim, author, bytes, envelope) : NULL;
    if (decision->code != NULL) {
        return;
    }
    if (kept == NULL) {
        decision->code =
            not_after_ms > model->time_ms + DAY_MS
                ? "not_after_too_far"
                : apply(sim, author, unpack_item(envelope, 5), unpack_item(envelope, 6));
        keep(model, author, nonce, model->decision_count - 1);
        return;
    }
    const struct sim_decision *first = &model->decisions[kept->decision];
    if (first->hash != decision->hash) {
        sim_count(sim, SIM_nonce_reused);
        decision->code = "nonce_reused";
        return;
    }
    sim_count(sim, SIM_command_twice_in_log);
    decision->first = false;
    decision->code = first->code;
    decision->answer_index = first->index;
    decision->answer_position = first->position;
}

static void command(struct sim *sim, uint32_t position, struct slice bytes)
{
    struct sim_model *model = sim->model;
    if (model->decision_count == model->decision_capacity) {
        model->decision_capacity = model->decision_capacity * 2 + 256;
        model->decisions = sim_checked(
            realloc(model->decisions, model->decision_capacity * sizeof *model->decisions));
    }
    struct sim_decision *decision = &model->decisions[model->decision_count++];
    *decision = (struct sim_decision){.index = model->index,
                                      .position = position,
                                      .time_ms = model->time_ms,
                                      .hash = XXH3_64bits(bytes.data, bytes.size),
                                      .first = true,
                                      .answer_index = model->index,
                                      .answer_position = position};
    if (!sim_op_signed(sim, decision->hash) && !sim_signatures_is_forged(sim, decision->hash)) {
        sim_break(sim, "I7: the log has a command at %" PRIu64 ".%u that nobody signed",
                  model->index, position);
        return;
    }
    msgpack_unpacked outer;
    msgpack_unpacked inner;
    msgpack_unpacked_init(&outer);
    msgpack_unpacked_init(&inner);
    ASSERT(msgpack_unpack_next(&outer, (const char *)bytes.data, bytes.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    struct slice envelope = unpack_bytes(unpack_item(&outer.data, 0));
    ASSERT(msgpack_unpack_next(&inner, (const char *)envelope.data, envelope.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    decide(sim, &outer.data, &inner.data, decision);
    model->commands += decision->first;
    model->refused += decision->first && strcmp(decision->code, "ok") != 0;
    sim_count(sim, SIM_commands_decided);
    sim->report.counts[SIM_commands_accepted] += decision->first &&
                                                 strcmp(decision->code, "ok") == 0;
    sim_say(sim, "log %" PRIu64 ".%u: command %016" PRIx64 ": %.*s by %.*s: %s%s", model->index,
            position, decision->hash, (int)unpack_bytes(unpack_item(&inner.data, 5)).size,
            (const char *)unpack_bytes(unpack_item(&inner.data, 5)).data,
            (int)unpack_bytes(unpack_item(&inner.data, 2)).size,
            (const char *)unpack_bytes(unpack_item(&inner.data, 2)).data, decision->code,
            decision->first ? "" : " (again)");
    msgpack_unpacked_destroy(&inner);
    msgpack_unpacked_destroy(&outer);
}

/* --- Entries --- */

void sim_model_entry(struct sim *sim, uint64_t index, const struct log_entry *entry)
{
    struct sim_model *model = sim->model;
    ASSERT(index == model->index + 1);
    model->index = index;
    sim_replay_entry(sim, index, entry);
    if (sim->broken[0] != 0) {
        return;
    }
    if (entry->type != LOG_ENTRY_COMMAND) {
        sim_tlog_entry(sim, index, 0, 0);
        return;
    }
    msgpack_unpacked batch;
    msgpack_unpacked_init(&batch);
    ASSERT(msgpack_unpack_next(&batch, (const char *)entry->data.data, entry->data.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    uint64_t time_ms = unpack_u64(unpack_item(&batch.data, 1), 0);
    /* A new leader that has not applied all entries may use too low a timestamp. Log time does not
     * go back. */
    model->time_ms = time_ms > model->time_ms ? time_ms : model->time_ms;
    const msgpack_object *closes = unpack_item(&batch.data, 2);
    for (uint32_t i = 0; i < unpack_size(closes); i++) {
        close_due(sim, poll_of(model, unpack_bytes(unpack_item(closes, i))));
    }
    const msgpack_object *internal_commands = unpack_item(&batch.data, 4);
    for (uint32_t i = 0; i < unpack_size(internal_commands); i++) {
        sim_membership_internal_command(sim, unpack_bytes(unpack_item(internal_commands, i)));
        sim_tlog_internal_command(sim, unpack_bytes(unpack_item(internal_commands, i)));
        sim_rules_internal_command(sim, unpack_bytes(unpack_item(internal_commands, i)));
        if (!sim_is_bound(sim)) {
            sim_outage_internal_command(sim, unpack_bytes(unpack_item(internal_commands, i)));
            sim_tracks_internal_command(sim, unpack_bytes(unpack_item(internal_commands, i)));
        }
    }
    sim_constitution_follow(sim, 0);
    sim_outage_batch(sim, entry->term);
    const msgpack_object *commands = unpack_item(&batch.data, 3);
    sim_rules_batch(sim, unpack_u64(unpack_item(&batch.data, 0), 0), commands);
    for (uint32_t i = 0; i < unpack_size(commands); i++) {
        command(sim, i, unpack_bytes(unpack_item(commands, i)));
        sim_constitution_follow(sim, i + 1);
    }
    sim_tlog_entry(sim, index,
                   (unpack_size(closes) > 0 ? 1u : 0u) +
                       (unpack_size(internal_commands) > 0 ? 1u : 0u),
                   unpack_size(commands));
    sim->report.counts[SIM_batch_of_many] += unpack_size(commands) >= 5;
    for (unsigned i = 0; i < model->poll_count; i++) {
        if (model->polls[i]->changed) {
            sim_model_note_moment(sim, model->polls[i]);
        }
    }
    msgpack_unpacked_destroy(&batch);
}

const struct sim_decision *sim_model_decision(const struct sim *sim, uint64_t index,
                                              uint64_t position)
{
    const struct sim_model *model = sim->model;
    size_t low = 0;
    size_t high = model->decision_count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        const struct sim_decision *decision = &model->decisions[middle];
        if (decision->index == index && decision->position == position) {
            return decision;
        }
        if (decision->index < index ||
            (decision->index == index && decision->position < position)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return NULL;
}

uint64_t sim_model_has(const struct sim *sim, uint64_t hash)
{
    for (size_t i = 0; i < sim->model->decision_count; i++) {
        if (sim->model->decisions[i].hash == hash) {
            return sim->model->decisions[i].index;
        }
    }
    return 0;
}
