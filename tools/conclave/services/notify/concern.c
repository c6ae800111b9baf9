/* See concern.h. */
#include "services/notify/concern.h"

#include <string.h>

#include "common/base/clock.h"
#include "shared/session/session.h"

#define AUTHORS_MAX 4096u

enum concerned {
    NOBODY,
    NAMED,
    EVERYBODY
};

/* The members that an event concerns, by the prefix of its type. The first match counts. All other
 * events concern everybody, because a poll or a review may be for all members. */
static const struct {
    const char *prefix;
    enum concerned concerned;
} events[] = {
    {"archive.", NOBODY},
    {"ballot.in", NOBODY},
    {"comment.", NAMED},
    {"delegation.", NOBODY}, /* to-do lists do not depend on delegations */
    {"leader.", NOBODY},
    {"meeting.attendance", NOBODY}, /* a step that it starts has an event of its own */
    {"member.affiliated", NOBODY},
    {"member.changed", NAMED}, /* EVERYBODY if the member is not active; see classify */
    {"member.described", NOBODY},
    {"member.disputed", NOBODY}, /* its notice has an event of its own */
    {"member.invited", NOBODY},
    {"member.joined", NAMED}, /* EVERYBODY if the join waits; see classify */
    {"member.key-", NOBODY},
    {"member.signed-in", NOBODY},
    {"member.spare-", NOBODY},
    {"node.", NOBODY},
    {"policy.", NOBODY},
    {"poll.closed", NOBODY}, /* its proposals have events of their own */
    {"poll.opening", NOBODY},
    {"poll.revealed", NOBODY}, /* members can revise their ballots only after poll.ready */
    {"proposal.replaced", NOBODY},
    {"proposal.ready", NOBODY},
    {"proposal.reviewed", NOBODY}, /* the end of a step has an event of its own */
    {"proposal.shared", NAMED},
    {"proposal.transferred", NAMED},
    {"seat.", NOBODY},
    {"task.", NAMED},
    {"token.", NOBODY},
    {"track.", NOBODY},
    {"trustee", NOBODY},
};

static enum concerned classify(struct answer event)
{
    const char *type = answer_text(event, "type");
    if (strcmp(type, "member.changed") == 0 && !answer_is(event, "status", "active")) {
        return EVERYBODY; /* chairs deal with applicants, and with the tasks of those who left */
    }
    if (strcmp(type, "member.joined") == 0 && answer_has(event, "waits")) {
        return EVERYBODY; /* officers confirm it */
    }
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        if (strncmp(type, events[i].prefix, strlen(events[i].prefix)) == 0) {
            return events[i].concerned;
        }
    }
    return EVERYBODY;
}

/* Appends `id` to the array `ids`. Returns false if memory runs out. */
static bool add_id(struct answer ids, const char *id)
{
    return json_array_append_new(ids.json, json_string(id)) == 0;
}

void concern_forget(struct concern_memory *memory)
{
    json_decref(memory->authors);
    memory->authors = NULL;
}

/* Returns a list of the author and, for a proposal that has one, the second owner. */
static struct answer authors_of(struct answer subject)
{
    return answer_own(subject.scope, json_pack("[s, O*]", answer_text(subject, "author"),
                                               answer_at(subject, "co_owner").json));
}

/* If memory runs out, the author is only asked for again. */
static void remember(struct concern_memory *memory, const char *key, struct answer authors)
{
    if (json_object_size(memory->authors) >= AUTHORS_MAX) {
        concern_forget(memory);
    }
    memory->authors = memory->authors == NULL ? json_object() : memory->authors;
    (void)json_object_set(memory->authors, key, authors.json);
}

/* Sends a query, at most one every `gap_ms`. The answer's `json` is NULL if the query failed or was
 * rate-limited. */
static struct answer query(struct cli *cli, struct concern_memory *memory, struct scope *scope,
                           const char *method, struct param param)
{
    uint64_t now_ms = monotonic_now_ms();
    if (now_ms < memory->next_ms) {
        return answer_borrow(scope, NULL);
    }
    memory->next_ms = now_ms + memory->gap_ms;
    return cli_ask(cli, method, PARAMS(param), .scope = scope, .is_fresh = true, .is_quiet = true);
}

/* Returns whether the event is a new request to join that waits behind an older one. Such a request
 * changes no list, because the officers have one item for all requests, made from the oldest.
 * Strangers can send a thousand requests with one link, so these must not concern everybody. */
static bool is_later_ask(struct cli *cli, struct concern_memory *memory, struct answer event)
{
    if (!answer_is(event, "type", "ask.changed") || !answer_is(event, "state", "waiting")) {
        return false;
    }
    struct answer oldest = query(cli, memory, event.scope, "ask.list", param_number("limit", 1));
    return oldest.json != NULL && !answer_is(oldest, "items.0.id", answer_text(event, "ask"));
}

/* Appends the author of `key` to `ids`. Sends the query if the author is not known. Returns false
 * on failure, or if no query is allowed yet. */
static bool add_author(struct cli *cli, struct concern_memory *memory, const char *key,
                       const char *method, struct param param, struct answer ids)
{
    json_t *known = json_object_get(memory->authors, key);
    if (known != NULL) {
        return json_array_extend(ids.json, known) == 0;
    }
    struct answer answer = query(cli, memory, ids.scope, method, param);
    if (answer.json == NULL) {
        return false;
    }
    remember(memory, key, authors_of(answer));
    return json_array_extend(ids.json, authors_of(answer).json) == 0;
}

/* Adds the owner of a subject's thread (docs/reference/PROCEDURE.md). The subject is "proposal/ID",
 * "poll/ID", "decision/POLL/QUESTION" or "meeting/ID". */
static bool add_owner(struct cli *cli, struct concern_memory *memory, const char *subject,
                      struct answer ids)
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
            const char *id =
                scope_copy(ids.scope, slice_of(subject + size, strcspn(subject + size, "/")));
            return add_author(cli, memory, subject, subjects[i].method, param_text("id", id), ids);
        }
    }
    return subject[0] == '\0';
}

struct answer concern_members(struct cli *cli, struct concern_memory *memory, struct answer event)
{
    static const char *const named[] = {"member", "owner", "author", "to"};
    const struct answer everybody = answer_borrow(event.scope, NULL);
    enum concerned concerned = is_later_ask(cli, memory, event) ? NOBODY : classify(event);
    struct answer ids = concerned == EVERYBODY ? everybody : answer_own(event.scope, json_array());
    if (answer_is(event, "type", "comment.added")) {
        remember(memory, answer_format(event, "comment/{comment}"), authors_of(event));
    } else if (answer_is(event, "type", "proposal.transferred") ||
               answer_is(event, "type", "proposal.shared")) {
        concern_forget(memory);
    }
    if (concerned != NAMED || ids.json == NULL) {
        return ids;
    }
    bool complete = true;
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        const char *id = answer_text(event, named[i]);
        complete = complete && (id[0] == '\0' || add_id(ids, id));
    }
    answer_foreach (mention, event, "mentions") {
        complete = complete && add_id(ids, answer_text(mention, ""));
    }
    uint64_t reply_to = answer_u64(event, "reply_to");
    complete = complete && add_owner(cli, memory, answer_text(event, "on"), ids) &&
               (reply_to == 0 || add_author(cli, memory, answer_format(event, "comment/{reply_to}"),
                                            "comment.get", param_number("comment", reply_to), ids));
    return complete ? ids : everybody;
}
