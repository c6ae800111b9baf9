/* See meeting_topics.h. */
#include "commands/discussion/meeting_topics.h"

#include <string.h>

#include "client/words/outcome.h"
#include "shared/discussion/discussion.h"
#include "shared/session/session.h"

/* For each kind of reference, the query, and the paths of the title and the state. */
static const struct {
    const char *prefix;
    const char *method;
    const char *title, *state;
} kinds[] = {
    {"proposal/", "proposal.get", "title", "stage"},
    {"poll/", "poll.get", "title", "state"},
    {"decision/", "decision.get", "tally.title", "outcome"},
    {"meeting/", "meeting.get", "title", "status"},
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
    struct discussion subject = {.on = NULL};
    if (!meeting_topic_is_reference(text)) {
        TRY(discussion_match(cli, &cli->scope, text, &subject));
    }
    (void)json_array_append_new(agenda,
                                json_string(subject.counts.json != NULL ? subject.on : text));
    return 0;
}

/* Asks for the subject of a reference. */
static struct answer ask(struct cli *cli, size_t kind, const char *id)
{
    const char *slash = strchr(id, '/');
    if (slash == NULL) {
        return cli_ask(cli, kinds[kind].method, PARAMS(param_text("id", id)));
    }
    /* The id of a decision is POLL/QUESTION. */
    const char *poll = scope_copy(&cli->scope, slice_of(id, (size_t)(slash - id)));
    return cli_ask(cli, kinds[kind].method,
                   PARAMS(param_text("poll", poll), param_text("question", slash + 1)));
}

struct answer meeting_topics(struct cli *cli, struct answer agenda)
{
    struct answer topics = answer_own(&cli->scope, json_array());
    answer_foreach (item, agenda, "") {
        const char *topic = answer_text(item, "");
        const char *title = topic;
        const char *state = NULL;
        size_t kind = kind_of(topic);
        if (kind < KINDS) {
            struct answer subject = ask(cli, kind, topic + strlen(kinds[kind].prefix));
            if (subject.json == NULL) {
                return subject;
            }
            title = answer_text(subject, kinds[kind].title);
            state = answer_text(subject, kinds[kind].state);
        }
        (void)json_array_append_new(topics.json, json_pack("{s:s, s:s, s:s?}", "topic", topic,
                                                           "title", title, "state", state));
    }
    return topics;
}

void meeting_topics_print(const struct output *output, struct answer topics)
{
    answer_foreach (topic, topics, "") {
        output_print(output, OUTPUT_PLAIN, "%3zu. ", topic_index + 1);
        output_safe(output, OUTPUT_PLAIN, answer_text(topic, "title"));
        if (answer_has(topic, "state")) {
            output_print(output, OUTPUT_PLAIN, "  ");
            output_safe(output, OUTPUT_DIM, answer_text(topic, "topic"));
            output_print(output, OUTPUT_DIM, ", ");
            const char *state = answer_text(topic, "state");
            bool is_decision =
                strcmp(kinds[kind_of(answer_text(topic, "topic"))].state, "outcome") == 0;
            output_safe(output, OUTPUT_DIM,
                        is_decision ? words_outcome(topic.scope, state) : state);
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}
