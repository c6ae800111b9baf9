/* The polls, proposals and tasks that are open at the end of the log. See lists.h. */

#include "client/report/facts/lists.h"
#include "client/report/compose.h"
#include "client/words/account.h"
#include "client/words/hidden.h"
#include "client/words/step.h"

static struct answer describe_hidden(struct answer poll)
{
    struct answer progress = words_hidden_progress(poll);
    return compose_object(poll.scope, PARAMS(compose_text_at("mode", poll, "hidden.mode"),
                                             compose_text_at("phase", poll, "hidden.phase"),
                                             compose_number_at("round", poll, "hidden.round"),
                                             param_text("kind", words_hidden_kind(poll)),
                                             compose_text_at("progress", progress, "0")));
}

/* Each form of the report marks straw polls by itself. */
static const char *title_of(struct answer poll)
{
    return words_note(poll.scope, answer_text(poll, "title"),
                      answer_has(poll, "straw") ? "" : account_notes_of(poll));
}

struct answer lists_polls(const struct facts *facts)
{
    struct answer list = compose_array(facts->scope);
    shelf_foreach (poll, &facts->polls) {
        if (answer_is(poll, "state", "open") && !facts_is_imported(poll)) {
            compose_add(
                list, PARAMS(compose_text_at("id", poll, "id"), param_text("title", title_of(poll)),
                             compose_number_at("closes", poll, "closes_at"),
                             compose_number_at("voted", poll, "voted"),
                             compose_number_at("of", poll, "roll.heads"),
                             compose_number_at("quorum_missing", poll, "quorum_missing"),
                             param_if(answer_has(poll, "hidden"),
                                      compose_value("hidden", describe_hidden(poll))),
                             param_if(answer_has(poll, "straw"), param_flag("straw", true))));
        }
    }
    compose_sort(list, "closes", "id");
    return list;
}

/* --- Proposals --- */

static bool has_running_step(struct answer proposal)
{
    return answer_is(proposal, "step.state", "active") ||
           answer_is(proposal, "step.state", "returned");
}

/* Returns whether the proposal is open: it is not decided yet, or it is being carried out. */
static bool is_open(struct answer proposal)
{
    return answer_is(proposal, "stage", "submitted") || answer_is(proposal, "stage", "voting") ||
           answer_is(proposal, "stage", "revision") || has_running_step(proposal);
}

static bool awaits_enactment(struct answer proposal)
{
    return answer_is(proposal, "step.state", "active") && answer_is(proposal, "step.kind", "enact");
}

/* Returns the state of a proposal: "in technical review, 1 of 2 approvals". */
static const char *state_of(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    if (awaits_enactment(proposal)) {
        return words_say(scope, answer_is(proposal, "stage", "voting")
                                    ? "step.awaits_enactment"
                                    : "step.awaits_enactment_unvoted");
    }
    if (has_running_step(proposal) || answer_is(proposal, "step.state", "postponed")) {
        const char *step = words_step(answer_at(proposal, "step"), 0);
        const char *later = answer_text(proposal, "standing.superseded_by");
        return later[0] == '\0'
                   ? step
                   : words_say(scope, "step.superseded", "proposal", later, "text", step);
    }
    if (answer_is(proposal, "stage", "voting")) {
        return words_say(scope, "step.none.voting", "poll", answer_text(proposal, "poll"));
    }
    return words_say(scope, answer_is(proposal, "stage", "revision") ? "step.none.revision"
                                                                     : "step.none.submitted");
}

/* Returns the deadline of the proposal's current step, or of its vote. Returns 0 if there is
 * none. */
static uint64_t due_of(const struct facts *facts, struct answer proposal)
{
    struct answer poll = facts_poll(facts, answer_text(proposal, "poll"), proposal.scope);
    uint64_t due_ms = answer_u64(proposal, "step.due");
    if (answer_has(poll, "hidden") && answer_is(poll, "state", "open")) {
        /* The vote goes on after the step's deadline, while it is opened or has a second round. */
        return answer_u64(poll,
                          answer_has(poll, "hidden.open_by") ? "hidden.open_by" : "closes_at");
    }
    return due_ms == 0 && answer_is(poll, "state", "open") ? answer_u64(poll, "closes_at") : due_ms;
}

static void add_proposal(const struct facts *facts, struct answer list, struct answer proposal)
{
    uint64_t due_ms = due_of(facts, proposal);
    bool is_late = answer_has(proposal, "step.late") || (due_ms > 0 && due_ms < facts->now_ms);
    compose_add(list,
                PARAMS(compose_text_at("id", proposal, "id"),
                       compose_text_at("title", proposal, "title"),
                       compose_text_at("author", proposal, "author"),
                       compose_text_at("stage", proposal, "stage"),
                       compose_text_at("track", proposal, "track"),
                       compose_text_at("step", proposal, "step.name"),
                       param_text("state", state_of(proposal)),
                       compose_number_at("since", proposal,
                                         answer_has(proposal, "step") ? "step.since" : "time"),
                       param_number("due", due_ms), param_flag("late", is_late),
                       param_flag("stuck", answer_has(proposal, "step.stuck")),
                       param_if(awaits_enactment(proposal), param_flag("passed", true))));
}

struct answer lists_proposals(const struct facts *facts)
{
    struct answer list = compose_array(facts->scope);
    shelf_foreach (proposal, &facts->proposals) {
        if (is_open(proposal)) {
            add_proposal(facts, list, proposal);
        }
    }
    compose_sort(list, "due", "id");
    return list;
}

/* --- Tasks --- */

/* Returns the overdue tasks, and the numbers of new, finished, open and overdue tasks. */
struct answer lists_tasks(const struct facts *facts)
{
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    struct answer items = compose_array(facts->scope);
    long_list_foreach (task, facts->tasks, "") {
        uint64_t due_ms = answer_u64(task, "due");
        if (due_ms > 0 && due_ms < facts->now_ms) {
            compose_add(items,
                        PARAMS(compose_number_at("id", task, "task"),
                               compose_text_at("title", task, "title"),
                               compose_text_at("on", task, "on"),
                               compose_text_at("owner", task, "owner"), param_number("due", due_ms),
                               compose_text_at("status", task, "status")));
        }
    }
    compose_sort(items, "due", "title");
    return compose_object(facts->scope,
                          PARAMS(param_number("added", counts->tasks_added),
                                 param_number("finished", answer_count(counts->finished, "")),
                                 param_number("open", long_list_count(facts->tasks, "")),
                                 param_number("overdue", answer_count(items, "")),
                                 compose_value("items", items)));
}
