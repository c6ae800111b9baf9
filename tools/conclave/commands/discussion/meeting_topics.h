/* The topics of a meeting's agenda: references such as "proposal/P-001", and texts. */
#ifndef CONCLAVE_MEETING_TOPICS_H
#define CONCLAVE_MEETING_TOPICS_H

#include "shell/frame/cli.h"

/* Adds the user's topic to `agenda`. The id of a proposal, a poll or a meeting, or POLL/QUESTION,
 * becomes a reference, and anything else stays a text. Returns 0 or the exit status. */
int meeting_topic_add(struct cli *cli, const char *text, json_t *agenda) MUST_USE;

/* Returns whether a topic is a reference. */
bool meeting_topic_is_reference(const char *topic);

/* Looks up the titles of an agenda. Returns [{topic, title, state}], or a missing answer with
 * cli->status set. A text is its own title and has no state. */
struct answer meeting_topics(struct cli *cli, struct answer agenda) MUST_USE;

/* Prints the result of meeting_topics, one numbered topic a line. */
void meeting_topics_print(const struct output *output, struct answer topics);

#endif
