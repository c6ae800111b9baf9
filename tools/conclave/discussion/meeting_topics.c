/* See meeting_topics.h. */
#include "discussion/meeting_topics.h"

#include <string.h>

#include "discussion/discussion.h"
#include "frame/session.h"
#include "common/json/convert.h"

/* For each kind of reference, the query that returns the title, and the field with the state. */
static const struct {
    const char *prefix;
    const char *method;
    const char *state;
} kinds[] = {
    {"proposal/", "proposal.get", "stage"},
    {"poll/", "poll.get", "state"},
    {"decision/", "decision.get", "outcome"},
    {"meeting/", "meeting.get", "status"},
};

#define KINDS (sizeof kinds / sizeof kinds[0])

static size_t kind_of(const char *topic)
{
    size_t i = 0;
    while (i < KINDS && strncmp(topic, kinds[i].prefix, strlen(kinds[i].prefix)) != 0) {
        i++;
    }
    return i;
}

bool meeting_topic_is_reference(const char *topic)
{
    return kind_of(topic) < KINDS;
}

int meeting_topic_add(struct cli *cli, const char *text, json_t *agenda)
{
    char on[DISCUSSION_ON_BYTES];
    json_t *counts = NULL;
    int status = meeting_topic_is_reference(text) ? 0 : discussion_match(cli, text, on, &counts);
    if (status == 0) {
        (void)json_array_append_new(agenda, json_string(counts != NULL ? on : text));
    }
    json_decref(counts);
    return status;
}

/* Asks for the subject of a reference. */
static json_t *ask(struct cli *cli, size_t kind, const char *id, int *status)
{
    struct body params;
    char poll[LIMIT_ID_BYTES + 1];
    const char *slash = strchr(id, '/');
    body_init(&params);
    if (slash == NULL) {
        body_text(&params, "id", id);
    } else { /* a decision: POLL/QUESTION */
        (void)snprintf(poll, sizeof poll, "%.*s", (int)(slash - id), id);
        body_text(&params, "poll", poll);
        body_text(&params, "question", slash + 1);
    }
    return session_query(cli, kinds[kind].method, &params, status);
}

json_t *meeting_topics(struct cli *cli, const json_t *agenda, int *status)
{
    json_t *topics = json_array();
    size_t i;
    const json_t *item;
    *status = 0;
    json_array_foreach(agenda, i, item)
    {
        const char *text = json_string_value(item);
        size_t kind = kind_of(text);
        json_t *subject = NULL;
        if (kind < KINDS) {
            subject = ask(cli, kind, text + strlen(kinds[kind].prefix), status);
            if (subject == NULL) {
                json_decref(topics);
                return NULL;
            }
        }
        const json_t *titled = json_object_get(subject, "tally"); /* only decisions have one */
        titled = titled == NULL ? subject : titled;
        const char *title = subject == NULL ? text : convert_text(titled, "title");
        (void)json_array_append_new(
            topics, json_pack("{s:s, s:s, s:s?}", "topic", text, "title", title, "state",
                              subject == NULL ? NULL : convert_text(subject, kinds[kind].state)));
        json_decref(subject);
    }
    return topics;
}

void meeting_topics_print(const struct output *output, const json_t *topics)
{
    size_t i;
    const json_t *topic;
    json_array_foreach(topics, i, topic)
    {
        output_print(output, OUTPUT_PLAIN, "%3zu. ", i + 1);
        output_safe(output, OUTPUT_PLAIN, convert_text(topic, "title"));
        if (!convert_is_null(topic, "state")) {
            output_print(output, OUTPUT_PLAIN, "  ");
            output_safe(output, OUTPUT_DIM, convert_text(topic, "topic"));
            output_print(output, OUTPUT_DIM, ", ");
            output_safe(output, OUTPUT_DIM, convert_text(topic, "state"));
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}
