/* See trustees.h. */
#include "proof/audit/trustees.h"

#include "common/auth/node_trustee.h"
#include "proof/audit/core.h"
#include "proof/audit/kinds.h"

#define RULES_FEW_TRUSTEES 6u /* first version in which one or two nodes can have their own */

static bool is_trustee(const struct audit_action *action, const msgpack_object *id)
{
    const struct audit_person *person = audit_people_find(action->rights->people, value_bytes(id));
    return person != NULL && person->run_by != NULL;
}

enum conclave_code audit_trustees_guard(const struct audit_action *action)
{
    if (action->origin == AUDIT_BY_HAND &&
        (action->author->run_by != NULL) !=
            (audit_senders_of(action->kind) == AUDIT_SENDERS_TRUSTEES)) {
        return audit_action_wrong(action, action->author->run_by != NULL
                                              ? "the author was a trustee"
                                              : "the author was no trustee");
    }
    if (!audit_kind_begins(action->kind, "member.") &&
        !audit_kind_begins(action->kind, "recovery.")) {
        return CONCLAVE_OK;
    }
    const msgpack_object *invited = value_get(action->body, "people");
    /* A stranger whose request is refused may have asked for any id. */
    bool concerns = is_trustee(action, value_get(action->body, "id")) &&
                    !value_is(value_get(action->body, "status"), "refused");
    for (uint32_t i = 0; i < value_count(invited); i++) {
        concerns = concerns || is_trustee(action, value_get(value_item(invited, i), "id"));
    }
    return concerns ? audit_action_wrong(action, "it is about a trustee") : CONCLAVE_OK;
}

/* Returns true if the id begins with "trustee", or is "tr" and a number. */
static bool is_trustee_id(struct slice id)
{
    static const char word[] = "trustee";
    size_t end = 2;
    if (id.size <= end || memcmp(id.data, word, end) != 0) {
        return false;
    }
    while (end < id.size && id.data[end] >= '0' && id.data[end] <= '9') {
        end++;
    }
    return end == id.size || (id.size >= strlen(word) && memcmp(id.data, word, strlen(word)) == 0);
}

enum conclave_code audit_trustees_add(const struct audit_action *action,
                                      struct audit_people *people)
{
    struct audit_person *author = people->all[action->author->number];
    struct audit_person *trustee;
    if (!is_trustee_id(value_bytes(value_get(action->body, "id")))) {
        return audit_action_wrong(action, "its id does not show that it is a trustee");
    }
    if (author->trustees_added++ >= LIMIT_TRUSTEES_ADDED) {
        return audit_action_wrong(action, "the author had added too many trustees");
    }
    enum conclave_code code = audit_people_admit(people, action->body, &trustee);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_BAD_REQUEST ? audit_action_wrong(action, "its id was in use")
                                            : code;
    }
    trustee->active = false;
    trustee->run_by = author;
    return CONCLAVE_OK;
}

enum conclave_code audit_trustees_announced(struct audit *audit, struct audit_node *node)
{
    struct audit_people *people = &audit->people;
    char id[LIMIT_ID_BYTES + 1];
    trustee_id_of_key(node->trustee, id);
    if (node->has_trustee && audit_people_find(people, slice_of_text(id)) == NULL &&
        node->trustees_added < LIMIT_NODE_TRUSTEES && people->count < LIMIT_MEMBERS) {
        struct audit_person *trustee;
        TRY(audit_people_admit_as(people, slice_of_text(id), NULL,
                                  slice_of(node->trustee, AUDIT_KEY_BYTES), &trustee));
        node->trustees_added++;
        trustee->active = false;
        uint32_t founder = audit->links.rules >= AUDIT_RULES_OUTAGES ? people->founder : 0;
        trustee->run_by = node->admitted_by != NULL ? node->admitted_by : people->all[founder];
    }
    audit_trustees_follow(audit);
    return CONCLAVE_OK;
}

/* Returns the present node with the lowest id above `after`, or NULL. */
static const struct audit_node *next_node(const struct audit_nodes *nodes, uint64_t after)
{
    const struct audit_node *next = NULL;
    for (size_t i = 0; i < nodes->count; i++) {
        const struct audit_node *node = &nodes->all[i];
        if (!node->removed && node->id > after && (next == NULL || node->id < next->id)) {
            next = node;
        }
    }
    return next;
}

void audit_trustees_follow(struct audit *audit)
{
    struct audit_people *people = &audit->people;
    const struct audit_nodes *nodes = &audit->nodes;
    uint32_t present = 0;
    struct audit_trustees named = {.count = 0};
    for (const struct audit_node *node = next_node(nodes, 0);
         node != NULL && named.count < LIMIT_TRUSTEES; node = next_node(nodes, node->id)) {
        char id[LIMIT_ID_BYTES + 1];
        present++;
        trustee_id_of_key(node->trustee, id);
        const struct audit_person *trustee = audit_people_find(people, slice_of_text(id));
        bool counts = node->has_trustee && trustee != NULL && trustee->run_by != NULL &&
                      audit_people_has_key(trustee, node->trustee);
        for (uint32_t i = 0; i < named.count; i++) {
            counts = counts && named.all[i] != trustee;
        }
        if (counts) {
            named.all[named.count++] = trustee;
        }
    }
    const uint32_t before = people->trustees_lost ? 0 : people->trustees.count;
    const bool few_do = audit->links.rules >= RULES_FEW_TRUSTEES && before < LIMIT_TRUSTEES_LEAST &&
                        (before > 0 || present < LIMIT_TRUSTEES_LEAST);
    uint32_t least = few_do ? 1 : LIMIT_TRUSTEES_LEAST;
    if (audit->links.rules >= AUDIT_RULES_FAILURES && before > 0) {
        least = before > 1 && present > 1 ? 2 : 1;
    }
    if (people->trustees_follow_nodes && named.count >= least) {
        people->trustees = named;
        people->trustees_lost = false;
    }
}

static bool has_equal_voters(const struct audit_people *people)
{
    uint64_t heads = 0;
    uint64_t weight = 0;
    for (size_t i = 0; i < people->count && heads <= LIMIT_HIDDEN_ROLL; i++) {
        paged_enforce_limit(people->heap);
        const struct audit_person *person = people->all[i];
        if (!person->active) {
            continue;
        }
        if (heads++ > 0 && person->weight != weight) {
            return false;
        }
        weight = person->weight;
    }
    return heads >= LIMIT_SECRET_LEAST && heads <= LIMIT_HIDDEN_ROLL;
}

static bool awaits_only_voters(const struct audit *audit)
{
    return audit->links.rules >= AUDIT_RULES_BALLOTS && audit->people.trustees.count > 0;
}

bool audit_secrecy_has_begun(const struct audit *audit)
{
    const struct audit_people *people = &audit->people;
    return people->secrecy_begun ||
           (awaits_only_voters(audit) && people->voters_changed && has_equal_voters(people));
}

void audit_secrecy_follow(struct audit *audit)
{
    if (awaits_only_voters(audit)) {
        audit->people.secrecy_begun = audit_secrecy_has_begun(audit);
        audit->people.voters_changed = false;
    }
}

enum conclave_code audit_trustees_name(const struct audit_action *action, struct audit *audit,
                                       const msgpack_object *map)
{
    struct audit_people *people = &audit->people;
    const msgpack_object *ids = value_get(map, "trustees");
    struct audit_trustees named = {.count = value_names(ids)};
    if (ids == NULL) {
        return CONCLAVE_OK;
    }
    people->trustees_follow_nodes = named.count == 1 &&
                                    slice_is_text(value_name(ids, 0), TRUSTEES_OF_NODES);
    if (people->trustees_follow_nodes) {
        audit_trustees_follow(audit);
        return CONCLAVE_OK;
    }
    if (named.count > LIMIT_TRUSTEES || (named.count > 0 && named.count < LIMIT_TRUSTEES_LEAST)) {
        return audit_action_wrong(action, "it names %u trustees", named.count);
    }
    for (uint32_t i = 0; i < named.count; i++) {
        named.all[i] = audit_people_find(people, value_name(ids, i));
        if (named.all[i] == NULL || named.all[i]->run_by == NULL) {
            return audit_action_wrong(action, "\"%.*s\" is no trustee", SHOWN(value_name(ids, i)));
        }
        for (uint32_t j = 0; j < i; j++) {
            if (audit_people_has_key(named.all[j], named.all[i]->keys[0].bytes)) {
                return audit_action_wrong(action, "it names a trustee's key twice");
            }
        }
    }
    people->trustees = named;
    people->trustees_lost = false;
    return CONCLAVE_OK;
}
