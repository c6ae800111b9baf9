/* See sim_changes.h. */
#include "sim/sim_changes.h"

#include "sim/sim_constitution.h"
#include "sim/sim_policy.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define EXTENSIONS_MAX 3u
#define STATEMENTS_MAX 10u /* by one author */

/* --- Random commands --- */

/* Returns the place of the member's own option, or else of any. */
static unsigned choose_option(struct sim *sim, const struct sim_poll *poll, unsigned question,
                              unsigned member, bool *is_own)
{
    unsigned count = (unsigned)strlen(poll->options[question]);
    for (unsigned i = 0; i < count; i++) {
        *is_own = poll->candidates[question][i] == member + 1;
        if (*is_own) {
            return i;
        }
    }
    return count == 0 ? 0 : (unsigned)sim_draw(sim, count);
}

const char *sim_changes_command(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_model *model = sim->model;
    if (model->poll_count == 0 || (model->rules < SIM_CHANGES_FROM && sim_draw(sim, 20) != 0)) {
        return NULL;
    }
    uint64_t age = sim_draw(sim, model->poll_count < 3 ? model->poll_count : 3);
    const struct sim_poll *poll = model->polls[model->poll_count - 1 - age];
    unsigned question = (unsigned)sim_draw(sim, poll->question_count);
    bool is_own = false;
    unsigned place = choose_option(sim, poll, question, member, &is_own);
    bool is_open = strcmp(poll->state, "open") == 0;
    /* The chair insists, so that it reaches the limit. */
    bool insists = member == 0 && is_open && poll->extensions > 0;
    if (sim_draw(sim, is_own || insists ? 2 : member == 0 ? 8 : 60) != 0) {
        return NULL;
    }
    const char option[] = {poll->options[question][place], '\0'};
    buffer_clear(body);
    if (!is_open && sim_draw(sim, 2) == 0) {
        codec_write_map(body, 3);
        pair(body, "poll", poll->id);
        pair(body, "question", poll->questions[question]);
        pair(body, "text", "So be it.");
        return "decision.state";
    }
    if (option[0] != '\0' && (is_own || sim_draw(sim, 2) == 0)) {
        codec_write_map(body, 3);
        pair(body, "id", poll->id);
        pair(body, "question", poll->questions[question]);
        pair(body, "option", option);
        return "poll.withdraw";
    }
    codec_write_map(body, 2);
    pair(body, "id", poll->id);
    pair_number(body, "closes_at", poll->closes_ms - 50 + sim_draw(sim, 1000));
    return "poll.extend";
}

/* --- The model --- */

bool sim_changes_candidates(const struct sim_model *model, struct sim_poll *poll, unsigned question,
                            const msgpack_object *map)
{
    const msgpack_object *options = unpack_get(map, "options");
    for (uint32_t i = 0; i < unpack_size(options); i++) {
        const msgpack_object *id = unpack_get(unpack_item(options, i), "member");
        unsigned member = id == NULL ? SIM_NOBODY : sim_model_member(model, id);
        if (id != NULL &&
            (member == SIM_NOBODY || (model->rules >= 8 && model->members[member].revoked))) {
            return false;
        }
        poll->candidates[question][i] = id == NULL ? 0 : member + 1;
    }
    return true;
}

void sim_changes_mark_removed(const struct sim_model *model, struct sim_poll *poll)
{
    for (unsigned q = 0; poll->has_rules_8 && q < poll->question_count; q++) {
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            const unsigned candidate = poll->candidates[q][i];
            poll->removed[q][i] = candidate != 0 && model->members[candidate - 1].revoked;
        }
    }
}

/* A command, with what its ids name. */
struct change {
    unsigned author;
    const msgpack_object *kind;
    struct sim_poll *poll;
    unsigned question, place;
    uint64_t closes_ms;
};

static bool has_ballot(const struct sim_poll *poll)
{
    bool found = false;
    for (unsigned i = 0; i < poll->voter_count; i++) {
        found = found || poll->voters[i].ballots > 0;
    }
    return found;
}

static const char *judge_withdrawal(const struct change *change, bool is_chair)
{
    const struct sim_poll *poll = change->poll;
    if (poll->candidates[change->question][change->place] != change->author + 1) {
        if (!is_chair || has_ballot(poll)) {
            return is_chair ? "not_author" : "not_chair";
        }
    }
    return poll->withdrawn[change->question][change->place] ||
                   poll->proposals[change->question][change->place] != NULL
               ? "bad_value"
               : "ok";
}

static const char *judge(struct sim *sim, const struct change *change)
{
    struct sim_member *member = &sim->model->members[change->author];
    const struct sim_poll *poll = change->poll;
    bool withdraws = unpack_is(change->kind, "poll.withdraw");
    bool is_chair = member->active && sim_model_has_label(member, "chair");
    bool is_open = strcmp(poll->state, "open") == 0;
    if (!member->active && !(member->applies && withdraws)) {
        return "not_active";
    }
    if (!withdraws && !is_chair) {
        return "not_chair";
    }
    if (unpack_is(change->kind, "decision.state")) {
        bool is_full = poll->statements[change->question][change->author] == STATEMENTS_MAX;
        return is_open ? "not_found" : is_full ? "limit_reached" : "ok";
    }
    if (!is_open || sim->model->time_ms > poll->closes_ms) {
        return "poll_closed";
    }
    if (withdraws) {
        return judge_withdrawal(change, is_chair);
    }
    SOMETIMES(sim, poll->extensions == EXTENSIONS_MAX, extension_refused);
    return poll->extensions == EXTENSIONS_MAX     ? "limit_reached"
           : change->closes_ms <= poll->closes_ms ? "bad_value"
                                                  : "ok";
}

static void carry_out(struct sim *sim, const struct change *change)
{
    struct sim_poll *poll = change->poll;
    if (unpack_is(change->kind, "decision.state")) {
        poll->statements[change->question][change->author]++;
        sim_count(sim, SIM_outcome_stated);
        return;
    }
    poll->changed = true;
    if (unpack_is(change->kind, "poll.withdraw")) {
        poll->withdrawn[change->question][change->place] = true;
        poll->rules[change->question].early = false;
        sim_count(sim, SIM_option_withdrawn);
        return;
    }
    struct sim_proposal *proposal = poll->proposals[0][0];
    if (poll->by_cluster && proposal != NULL && proposal->run.due_ms == poll->closes_ms) {
        proposal->run.due_ms = change->closes_ms;
    }
    poll->closes_ms = change->closes_ms;
    poll->extensions++;
    sim_count(sim, SIM_poll_extended);
}

const char *sim_changes_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                               const msgpack_object *body)
{
    const struct sim_model *model = sim->model;
    bool states = unpack_is(kind, "decision.state");
    char id[SIM_NAME];
    if (!states && !unpack_is(kind, "poll.extend") && !unpack_is(kind, "poll.withdraw")) {
        return NULL;
    }
    if (model->rules < SIM_CHANGES_FROM) {
        return "unknown_kind";
    }
    sim_model_name(id, unpack_get(body, states ? "poll" : "id"));
    struct change change = {.author = author,
                            .kind = kind,
                            .poll = sim_model_poll(sim, id),
                            .closes_ms = unpack_u64(unpack_get(body, "closes_at"), 0)};
    ASSERT(change.poll != NULL);
    for (unsigned i = 0; i < change.poll->question_count; i++) {
        if (unpack_is(unpack_get(body, "question"), change.poll->questions[i])) {
            change.question = i;
        }
    }
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        const char option[] = {change.poll->options[change.question][i], '\0'};
        change.place = unpack_is(unpack_get(body, "option"), option) ? i : change.place;
    }
    /* Under a constitution, the auditor checks who may send it. */
    const char *code = sim_is_bound(sim) ? sim_constitution_code(sim) : judge(sim, &change);
    if (strcmp(code, "ok") == 0) {
        carry_out(sim, &change);
    }
    return code;
}
