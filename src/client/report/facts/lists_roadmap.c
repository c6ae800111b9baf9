/* The roadmap. A milestone is a task with a deadline, and its goal is the task's subject. The
 * limits below bound the queries and the size, however long the history is. See lists.h. */
#include <string.h>

#include "client/answer/pager.h"
#include "client/report/compose.h"
#include "client/report/facts/lists.h"
#include "common/codec/utf8.h"

#define FIRST_GOAL     "meeting/roadmap"
#define GOALS_MAX      20u
#define MILESTONES_MAX 20u /* further ones of a goal are only counted */
#define NOTE_CHANGES   10u /* how many of a task's last changes are searched for a note */
#define NOTE_BYTES     200u
/* How long after its deadline a finished milestone counts, because a meeting may never end. */
#define COUNTS_MS (366u * UINT64_C(86400000))

/* Returns the title of a proposal, a meeting or a decision's poll, or NULL if the query fails. */
static const char *ask_title(const struct facts *facts, const char *on)
{
    const char *rest = strchr(on, '/') == NULL ? on : strchr(on, '/') + 1;
    const char *id = scope_copy(facts->scope, slice_of(rest, strcspn(rest, "/")));
    if (strncmp(on, "proposal/", strlen("proposal/")) == 0) {
        return facts_load_proposal(facts, id)
                   ? answer_text(facts_proposal(facts, id, facts->scope), "title")
                   : NULL;
    }
    const char *method = strncmp(on, "meeting/", strlen("meeting/")) == 0 ? "meeting.get"
                                                                          : "poll.get";
    struct answer subject = source_ask(facts->source, method, PARAMS(param_text("id", id)));
    return subject.json == NULL ? NULL : answer_text(subject, "title");
}

static bool add_milestone(const struct facts *facts, struct answer milestones, struct answer task)
{
    uint64_t changes = answer_u64(task, "changes");
    struct answer history = source_ask(
        facts->source, "task.history",
        PARAMS(compose_number_at("task", task, "task"),
               param_number("after", changes > NOTE_CHANGES ? changes - NOTE_CHANGES : 0)),
        .scope = task.scope, .may_be_archived = true);
    struct answer noted = answer_borrow(task.scope, NULL);
    answer_foreach (change, history, "items") {
        noted = answer_is(change, "note", "") ? noted : change;
    }
    const char *whole = answer_text(noted, "note");
    size_t size = codec_utf8_whole(slice_of(whole, strnlen(whole, NOTE_BYTES))).size;
    const char *note =
        scope_format(task.scope, "%.*s%s", (int)size, whole, whole[size] == '\0' ? "" : "…");
    compose_add(
        milestones,
        PARAMS(compose_number_at("id", task, "task"), compose_text_at("title", task, "title"),
               compose_text_at("owner", task, "owner"), compose_number_at("due", task, "due"),
               compose_text_at("status", task, "status"), param_text("note", note),
               compose_text_at("note_by", noted, "author")));
    return history.json != NULL || facts->source->code == CONCLAVE_ARCHIVED;
}

struct goal {
    const char *on;
    uint64_t due_ms, done, of, overdue;
    struct answer milestones;
};

static bool add_milestones(const struct facts *facts, struct goal *goal, struct param filter)
{
    struct scope pages = {.parent = facts->scope};
    struct pager tasks = pager_open(facts->source, "place", "task.list",
                                    PARAMS(param_text("on", goal->on), filter), .scope = &pages);
    bool good = true;
    pager_foreach (task, &tasks) {
        uint64_t due_ms = answer_u64(task, "due");
        bool is_done = answer_is(task, "status", "done");
        if (good && due_ms != 0 && !answer_is(task, "status", "dropped")) {
            goal->due_ms = due_ms > goal->due_ms ? due_ms : goal->due_ms;
            goal->done += is_done;
            goal->overdue += !is_done && due_ms < facts->now_ms;
            good = goal->of++ >= MILESTONES_MAX || add_milestone(facts, goal->milestones, task);
        }
    }
    scope_clear(&pages);
    return good && tasks.code == CONCLAVE_OK;
}

static bool add_goal(const struct facts *facts, struct answer roadmap, const char *on)
{
    struct goal goal = {.on = on, .milestones = compose_array(facts->scope)};
    uint64_t since_ms = facts->now_ms > COUNTS_MS ? facts->now_ms - COUNTS_MS : 0;
    if (!add_milestones(facts, &goal, param_flag("unfinished", true)) ||
        !add_milestones(facts, &goal, param_number("finished_since", since_ms))) {
        return false;
    }
    compose_sort(goal.milestones, "due", "title");
    const char *title = goal.of > 0 ? ask_title(facts, on) : "";
    if (goal.of > 0 && title != NULL) {
        compose_add(roadmap,
                    PARAMS(param_text("on", on), param_text("title", title),
                           param_number("due", goal.due_ms), param_number("done", goal.done),
                           param_number("of", goal.of), param_number("overdue", goal.overdue),
                           compose_value("milestones", goal.milestones)));
    }
    return title != NULL;
}

/* Adds the subjects of the milestones among `tasks`, until there are more than GOALS_MAX. */
static void find_goals(struct answer subjects, struct answer tasks)
{
    long_list_foreach (task, tasks, "") {
        const char *on = answer_text(task, "on");
        if (answer_u64(task, "due") == 0 || answer_contains(subjects, "", on)) {
            continue;
        }
        if (strcmp(on, FIRST_GOAL) == 0) {
            if (json_array_insert_new(subjects.json, 0, json_string(on)) != 0) {
                scope_fail(subjects.scope);
            }
        } else if (answer_count(subjects, "") <= GOALS_MAX) {
            compose_add_text(subjects, on);
        }
    }
}

bool lists_add_roadmap(const struct facts *facts, struct answer report)
{
    struct answer subjects = compose_array(facts->scope);
    struct answer roadmap = compose_array(facts->scope);
    find_goals(subjects, facts->tasks);
    find_goals(subjects, facts->done);
    answer_foreach (on, subjects, "") {
        if (on_index < GOALS_MAX && !add_goal(facts, roadmap, answer_text(on, ""))) {
            return false;
        }
    }
    compose_set(report, PARAMS(compose_value("roadmap", roadmap),
                               param_flag("more_goals", answer_count(subjects, "") > GOALS_MAX)));
    return true;
}
