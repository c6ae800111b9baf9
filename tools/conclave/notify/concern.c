/* See concern.h. */
#include "notify/concern.h"

#include <string.h>

#include "frame/session.h"
#include "common/json/convert.h"

enum concerned {
    NOBODY,
    NAMED,
    EVERYBODY
};

/* Whom an event concerns, by the prefix of its type. The first match counts. All other events
 * concern everybody, because a poll or a review may be for all members. */
static const struct {
    const char *prefix;
    enum concerned concerned;
} events[] = {
    {"archive.", NOBODY},
    {"ballot.in", NOBODY},
    {"comment.", NAMED},
    {"delegation.", NOBODY}, /* to-do lists do not depend on delegations */
    {"leader.", NOBODY},
    {"member.changed", NAMED}, /* if the member is active; see classify */
    {"member.key-", NOBODY},
    {"node.", NOBODY},
    {"policy.", NOBODY},
    {"poll.closed", NOBODY}, /* its proposals have events of their own */
    {"proposal.replaced", NOBODY},
    {"proposal.reviewed", NOBODY}, /* the end of a step has an event of its own */
    {"proposal.transferred", NAMED},
    {"seat.", NOBODY},
    {"task.", NAMED},
    {"track.", NOBODY},
};

static enum concerned classify(const json_t *event)
{
    const char *type = convert_text(event, "type");
    if (strcmp(type, "member.changed") == 0 &&
        strcmp(convert_text(event, "status"), "active") != 0) {
        return EVERYBODY; /* chairs deal with applicants, and with the tasks of those who left */
    }
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        if (strncmp(type, events[i].prefix, strlen(events[i].prefix)) == 0) {
            return events[i].concerned;
        }
    }
    return EVERYBODY;
}

/* Adds the field `author` in the answer to a query. `params` has the parameter, and is freed.
 * Returns false if the query failed. */
static bool add_author(struct cli *cli, const char *method, struct body *params, json_t *ids)
{
    enum conclave_code code;
    json_t *answer = session_try(cli, method, params, &code);
    bool added = answer != NULL &&
                 json_array_append_new(ids, json_string(convert_text(answer, "author"))) == 0;
    json_decref(answer);
    return added;
}

/* Adds the owner of a subject's thread (docs/guides/DISCUSSION.md). The subject is "proposal/ID",
 * "poll/ID", "decision/POLL/QUESTION" or "meeting/ID". */
static bool add_owner(struct cli *cli, const char *subject, json_t *ids)
{
    static const struct {
        const char *prefix, *method;
    } subjects[] = {{"proposal/", "proposal.get"},
                    {"poll/", "poll.get"},
                    {"decision/", "poll.get"},
                    {"meeting/", "meeting.get"}};
    for (size_t i = 0; i < sizeof subjects / sizeof subjects[0]; i++) {
        size_t size = strlen(subjects[i].prefix);
        if (strncmp(subject, subjects[i].prefix, size) == 0) {
            char id[LIMIT_ID_BYTES + 1];
            struct body params;
            (void)snprintf(id, sizeof id, "%.*s", (int)strcspn(subject + size, "/"),
                           subject + size);
            body_init(&params);
            body_text(&params, "id", id);
            return add_author(cli, subjects[i].method, &params, ids);
        }
    }
    return subject[0] == '\0';
}

json_t *concern_members(struct cli *cli, const json_t *event)
{
    ASSERT(cli != NULL && event != NULL);
    static const char *const named[] = {"member", "owner", "author", "to"};
    enum concerned concerned = classify(event);
    json_t *ids = concerned == EVERYBODY ? NULL : json_array();
    if (concerned != NAMED || ids == NULL) {
        return ids;
    }
    bool complete = true;
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        const char *id = convert_text(event, named[i]);
        complete = complete && (id[0] == '\0' || json_array_append_new(ids, json_string(id)) == 0);
    }
    const json_t *mentions = json_object_get(event, "mentions");
    complete = complete &&
               (mentions == NULL || json_array_extend(ids, (json_t *)(uintptr_t)mentions) == 0);
    complete = complete && add_owner(cli, convert_text(event, "on"), ids);
    if (complete && convert_u64(event, "reply_to") != 0) {
        struct body body;
        body_init(&body);
        body_u64(&body, "comment", convert_u64(event, "reply_to"));
        complete = add_author(cli, "comment.get", &body, ids);
    }
    if (!complete) {
        json_decref(ids);
        return NULL;
    }
    return ids;
}
