/* Determines which member wrote a text. See reading.h.
 *
 * The current author of a proposal did not always write its texts, because members can transfer
 * proposals. Other members can also change the title of a task or a meeting. So the functions below
 * look for the command that set a text, and return its author. */
#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "services/mcp/shown.h"

/* The queries for subjects such as "poll/lunch", by the prefix of the subject. */
static const struct author_source {
    const char *prefix;
    const char *method;
    const char *key;  /* the field of the query for the subject's id */
    bool is_numbered; /* the id is a number */
} sources[] = {
    {"poll/", "poll.get", "id", false},         {"decision/", "poll.get", "id", false},
    {"proposal/", "proposal.get", "id", false}, {"meeting/", "meeting.get", "id", false},
    {"task/", "task.get", "task", true},
};

/* Queries a subject. The answer is missing after a failure. */
static struct answer ask_subject(struct agent *agent, struct scope *scope, const char *subject,
                                 uint64_t index)
{
    for (size_t i = 0; i < sizeof sources / sizeof sources[0]; i++) {
        size_t size = strlen(sources[i].prefix);
        if (strncmp(subject, sources[i].prefix, size) == 0) {
            const char *rest = subject + size;
            const char *id = scope_copy(scope, slice_of(rest, strcspn(rest, "/")));
            struct param key = sources[i].is_numbered
                                   ? param_number(sources[i].key, strtoull(id, NULL, 10))
                                   : param_text(sources[i].key, id);
            return agent_ask(agent, NULL, sources[i].method, PARAMS(key), .scope = scope,
                             .since_index = index);
        }
    }
    return answer_borrow(scope, NULL);
}

const char *reading_writer(struct answer proposal, const char *field)
{
    const char *writer = answer_text(proposal, "author");
    const char *text = NULL;
    answer_foreach (revision, proposal, "history") {
        const char *revised = answer_text(revision, field);
        if (answer_u64(revision, "revision") > answer_u64(proposal, "revision")) {
            break;
        }
        if (text == NULL || strcmp(revised, text) != 0) {
            text = revised;
            writer = answer_text(revision, "author");
        }
    }
    return writer;
}

/* Returns the member who set the current title of a task, or "" if that is unknown. */
static const char *find_task_author(struct agent *agent, struct answer task, uint64_t index)
{
    struct answer history = agent_ask(agent, NULL, "task.history",
                                      PARAMS(param_number("task", answer_u64(task, "task")),
                                             param_number("limit", LIMIT_TASK_CHANGES)),
                                      .scope = task.scope, .since_index = index);
    const char *author = "";
    answer_foreach (change, history, "items") {
        author = answer_has(change, "title") ? answer_text(change, "author") : author;
    }
    return author;
}

/* Returns the member who wrote the title of a subject, or "" if that is unknown. */
static const char *find_author(struct agent *agent, struct answer subject, uint64_t index)
{
    struct answer question = answer_at(subject, "questions.0");
    if (answer_is(subject, "author", "") && answer_has(question, "proposal")) {
        /* This poll was opened automatically, and has the title of its only proposal. */
        return answer_text(shown_proposal(agent, question, index, NULL), "titled_by");
    }
    if (answer_u64(subject, "changes") > 1) {
        return find_task_author(agent, subject, index);
    }
    /* A meeting with a `sequence` above 0 was changed, and the cluster does not report by whom. */
    return answer_u64(subject, "sequence") > 0 ? "" : reading_writer(subject, "title");
}

void reading_add_title(struct agent *agent, json_t *shown, struct answer item, const char *subject,
                       uint64_t index)
{
    /* Freed on return, because a subject can have a long text. */
    struct scope scope = {.parent = item.scope};
    quote_texts(shown, item, "title",
                find_author(agent, ask_subject(agent, &scope, subject, index), index));
    scope_clear(&scope);
}
