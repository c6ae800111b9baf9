/* See protected.h. */
#include "governance/text/protected.h"

#include "governance/poll/poll.h"
#include "governance/state/head.h"

static bool is(const struct texts_place *place, const char *shape)
{
    return strcmp(place->shape, shape) == 0;
}

static bool has(const struct texts_place *place, const char *field, const char *text)
{
    return slice_is_text(texts_bytes(texts_field(place->map, field)), text);
}

static uint64_t number_of(const struct texts_place *place, const char *field)
{
    const msgpack_object *value = texts_field(place->map, field);
    return value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ? value->via.u64 : 0;
}

static bool is_constitution(const struct texts_place *place, uint32_t version)
{
    bool of_cluster = place->outer != NULL && is(place->outer, "cluster.get") &&
                      strcmp(place->outer->field, "constitution") == 0;
    return (of_cluster || is(place, "constitution.get") || is(place, "constitution")) &&
           number_of(place, "version") == version;
}

/* Returns the id of the poll that the map shows or announces, or an empty slice. */
static struct slice poll_of(const struct texts_place *place)
{
    bool is_poll = is(place, "poll.get") || is(place, "poll_summary") ||
                   is(place, "waiting_poll") ||
                   (is(place, "todo_item") && has(place, "kind", "vote"));
    if (is_poll || is(place, "tally") || is(place, "poll.opened")) {
        return texts_bytes(texts_field(place->map, is_poll ? "id" : "poll"));
    }
    return slice_of("", 0);
}

static enum conclave_code is_binding_vote(struct kv_transaction *transaction, struct slice id,
                                          bool *binding)
{
    uint32_t number;
    enum conclave_code code = poll_find(transaction, id, &number);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    code = poll_load(transaction, number, poll);
    *binding = code == CONCLAVE_OK && poll->state == POLL_STATE_OPEN && !poll_is_straw(poll);
    poll_free(poll);
    return code;
}

/* Returns whether the value is or contains the id. LIMIT_NESTING bounds the recursion. */
static bool names(const msgpack_object *value, struct slice id)
{
    bool found = value->type == MSGPACK_OBJECT_STR && slice_equal(texts_bytes(value), id);
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size;
         i++) {
        found = names(&value->via.map.ptr[i].val, id);
    }
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_ARRAY && i < value->via.array.size;
         i++) {
        found = names(&value->via.array.ptr[i], id);
    }
    return found;
}

/* Only the newest revision is protected, so that a revision can remove a text. */
static bool is_protected_proposal(const struct texts_place *place, struct slice by)
{
    if ((!is(place, "proposal") && !is(place, "proposal.get")) ||
        strcmp(place->field, "history") == 0) {
        return false;
    }
    const msgpack_object *history = texts_field(place->map, "history");
    const msgpack_object *effects = texts_field(place->map, "effects");
    if (history != NULL && history->via.array.size != number_of(place, "revision")) {
        return false;
    }
    bool is_undecided = has(place, "stage", "submitted") || has(place, "stage", "revision");
    return has(place, "stage", "voting") || (is_undecided && effects != NULL && names(effects, by));
}

enum conclave_code protected_text(struct kv_transaction *transaction,
                                  const struct texts_place *place, struct slice by, bool *shown)
{
    struct machine_head head;
    enum conclave_code code = head_load(transaction, &head);
    *shown = false;
    for (; code == CONCLAVE_OK && head.constitution > 0 && !*shown && place != NULL;
         place = place->outer) {
        *shown = is_constitution(place, head.constitution) ||
                 (by.size > 0 && is_protected_proposal(place, by));
        if (!*shown && by.size > 0 && poll_of(place).size > 0) {
            code = is_binding_vote(transaction, poll_of(place), shown);
        }
    }
    return code;
}
