/* See replaced.h. */
#include "proof/audit/replaced.h"

#include <stdio.h>

#define RULES_REPLACING 4u /* first version in which proposals replace others */

void audit_replaced_close(struct audit_links *links)
{
    audit_index_close(&links->proposals, links->heap);
    while (links->first_proposal != NULL) {
        struct audit_proposal *next = links->first_proposal->next;
        paged_free(links->heap, links->first_proposal);
        links->first_proposal = next;
    }
}

/* Finds the record of a proposal, or adds an empty one. Returns NULL if there is no memory. */
static struct audit_proposal *find_or_add(struct audit_links *links, const char *id)
{
    struct audit_proposal *found = audit_index_find(&links->proposals, slice_of_text(id));
    if (found != NULL) {
        return found;
    }
    struct audit_proposal *made = paged_allocate(links->heap, 1, sizeof *made);
    if (made == NULL) {
        return NULL;
    }
    (void)snprintf(made->id, sizeof made->id, "%s", id);
    made->next = links->first_proposal;
    links->first_proposal = made;
    enum conclave_code code =
        audit_index_put(&links->proposals, links->heap, made, slice_of_text(made->id));
    return code == CONCLAVE_OK ? made : NULL;
}

enum conclave_code audit_replaced_apply(struct audit_links *links, const struct envelope *envelope)
{
    ASSERT(links != NULL && envelope != NULL);
    const msgpack_object *replaces = value_get(envelope->body, "replaces");
    char id[LIMIT_ID_BYTES + 1];
    if (replaces == NULL || (!slice_is_text(envelope->kind, "proposal.submit") &&
                             !slice_is_text(envelope->kind, "proposal.revise"))) {
        return CONCLAVE_OK;
    }
    if (value_count(replaces) > LIMIT_REPLACES ||
        !value_copy_id(id, value_bytes(value_get(envelope->body, "id")))) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_proposal *proposal = find_or_add(links, id);
    if (proposal == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    proposal->replaces_count = value_count(replaces);
    for (uint32_t i = 0; i < proposal->replaces_count; i++) {
        if (!value_copy_id(proposal->replaces[i], value_bytes(value_item(replaces, i)))) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

uint32_t audit_replaced_count(const struct audit_links *links, const char *id)
{
    const struct audit_proposal *proposal = audit_index_find(&links->proposals, slice_of_text(id));
    return proposal == NULL ? 0 : proposal->replaces_count;
}

/* Returns true if the decision has a winner other than `old` that has not been replaced. */
static bool has_other_winner(struct audit_links *links, const struct audit_matter *decision,
                             const struct audit_proposal *old)
{
    bool found = decision->has_free_winner;
    for (const struct audit_matter *option = decision->next_option; option != NULL;
         option = option->next_option) {
        const struct audit_proposal *other =
            audit_index_find(&links->proposals, slice_of_text(option->proposal));
        found = found || (other != NULL && other != old && option->passed &&
                          other->accepted_by == decision && other->replaced_by == NULL);
    }
    return found;
}

/* Updates a proposal that `by` replaces, after a vote on `by`. */
static enum conclave_code settle_one(struct audit_links *links, struct audit_proposal *old,
                                     const struct audit_proposal *by,
                                     const struct audit_matter *matter, bool passed)
{
    struct audit_matter *decision = old->accepted_by;
    bool corrects = matter->imported && !passed;
    if (decision == NULL || (old->replaced_by != NULL && (old->replaced_by != by || !corrects))) {
        return CONCLAVE_OK; /* an earlier vote replaced it */
    }
    old->replaced_by = passed ? by : NULL;
    bool ends = passed && !has_other_winner(links, decision, old);
    decision->superseded_by = ends && matter->question->id[0] != '\0' ? matter->question : NULL;
    decision->replaced_by = ends && decision->proposal[0] != '\0' ? by->id : NULL;
    return passed ? CONCLAVE_OK : audit_links_uphold(links, decision, matter->question);
}

enum conclave_code audit_replaced_settle(struct audit_links *links, struct audit_matter *matter,
                                         const char *outcome)
{
    ASSERT(links != NULL && matter != NULL && outcome != NULL);
    bool passed = strcmp(outcome, "passed") == 0;
    if (matter->proposal[0] == '\0' || !audit_links_decides(outcome)) {
        return CONCLAVE_OK;
    }
    struct audit_proposal *proposal = find_or_add(links, matter->proposal);
    if (proposal == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (passed) {
        proposal->accepted_by = matter->question;
    } else if (links->rules < RULES_REPLACING || matter->imported) {
        proposal->accepted_by = NULL;
    }
    for (uint32_t i = 0; i < proposal->replaces_count; i++) {
        struct audit_proposal *old = find_or_add(links, proposal->replaces[i]);
        if (old == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        TRY(settle_one(links, old, proposal, matter, passed));
    }
    return CONCLAVE_OK;
}
