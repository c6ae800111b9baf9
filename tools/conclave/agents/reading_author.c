/* Determines which member wrote a text. See reading.h.
 *
 * The current author of a proposal did not always write its texts, because members can transfer
 * proposals. Other members can also change the title of a task or a meeting. So the functions below
 * look for the command that set a text, and return its author. */
#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/shown.h"
#include "common/json/convert.h"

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

/* Queries a subject. Returns the answer, or NULL on failure. */
static json_t *ask_subject(struct agent *agent, const char *subject, uint64_t index)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    char id[LIMIT_ID_BYTES + 1];
    for (size_t i = 0; i < sizeof sources / sizeof sources[0]; i++) {
        size_t size = strlen(sources[i].prefix);
        if (strncmp(subject, sources[i].prefix, size) == 0) {
            struct body params;
            const char *rest = subject + size;
            (void)snprintf(id, sizeof id, "%.*s", (int)strcspn(rest, "/"), rest);
            body_init(&params);
            if (sources[i].is_numbered) {
                body_u64(&params, sources[i].key, strtoull(id, NULL, 10));
            } else {
                body_text(&params, sources[i].key, id);
            }
            return reading_ask(agent, sources[i].method, &params, index, &ignored);
        }
    }
    return NULL;
}

const char *reading_writer(const json_t *proposal, const char *field)
{
    const json_t *history = json_object_get(proposal, "history");
    const char *writer = convert_text(proposal, "author");
    const char *text = NULL;
    for (size_t i = 0; i < json_array_size(history); i++) {
        const json_t *revision = json_array_get(history, i);
        const char *revised = convert_text(revision, field);
        if (convert_u64(revision, "revision") > convert_u64(proposal, "revision")) {
            break;
        }
        if (text == NULL || strcmp(revised, text) != 0) {
            text = revised;
            writer = convert_text(revision, "author");
        }
    }
    return writer;
}

/* Writes the member who set the current title of a task, or "" if that is unknown. */
static void find_title_of_task(struct agent *agent, const json_t *task, uint64_t index,
                               char author[READING_AUTHOR_BYTES])
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    struct body params;
    body_init(&params);
    body_u64(&params, "task", convert_u64(task, "task"));
    body_u64(&params, "limit", LIMIT_TASK_CHANGES);
    json_t *history = reading_ask(agent, "task.history", &params, index, &ignored);
    const json_t *items = json_object_get(history, "items");
    author[0] = '\0';
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *change = json_array_get(items, i);
        if (!convert_is_null(change, "title")) {
            (void)snprintf(author, READING_AUTHOR_BYTES, "%s", convert_text(change, "author"));
        }
    }
    json_decref(history);
}

void reading_author(struct agent *agent, const char *subject, uint64_t index,
                    char author[READING_AUTHOR_BYTES])
{
    json_t *answer = ask_subject(agent, subject, index);
    const json_t *question = json_array_get(json_object_get(answer, "questions"), 0);
    if (convert_text(answer, "author")[0] == '\0' && !convert_is_null(question, "proposal")) {
        /* This poll was opened automatically, and has the title of its only proposal. */
        struct mcp_result ignored = {.outcome = MCP_DONE};
        json_t *proposal = shown_proposal(agent, question, index, &ignored);
        (void)snprintf(author, READING_AUTHOR_BYTES, "%s", convert_text(proposal, "titled_by"));
        json_decref(proposal);
    } else if (convert_u64(answer, "changes") > 1) {
        find_title_of_task(agent, answer, index, author);
    } else if (convert_u64(answer, "sequence") > 0) {
        /* The cluster does not report who has changed a meeting. */
        author[0] = '\0';
    } else {
        (void)snprintf(author, READING_AUTHOR_BYTES, "%s", reading_writer(answer, "title"));
    }
    if (author[0] == '\0') {
        (void)snprintf(author, READING_AUTHOR_BYTES, "%s", QUOTE_SOMEBODY);
    }
    json_decref(answer);
}
