/* A census finds the members who have certain labels, in one pass over the member table. An
 * adoption needs it for the groups that it creates, and queries for a cluster without groups. */
#ifndef GOVERNANCE_CENSUS_H
#define GOVERNANCE_CENSUS_H

#include "governance/group/group_record.h"

/* What a census finds about one label. Only active and suspended members count. */
struct census_label {
    struct slice name;
    bool in_classes;
    bool in_roles;
    struct group_counts counts;
    uint8_t *bitmap; /* of the members who have it (group_bitmap_bytes); NULL: there are none */
};

struct census {
    struct kv_transaction *transaction;
    const struct machine_head *head;
    uint32_t count;
    struct census_label labels[LIMIT_CONSTITUTION_ITEMS];
    size_t bitmap_bytes;
    uint32_t active; /* all active members; counted only with `count_all` */
};

/* Takes the census for the distinct names that the caller has set, and sorts them. Without
 * `count_all`, reads the members only if some member has ever had one of the labels. */
enum conclave_code census_take(struct census *census, bool count_all) MUST_USE;

/* Sets the names of the census to the first labels after `after`, in the order of memcmp, that any
 * member has or has had. Sets `more` if there are later ones. */
enum conclave_code census_choose(struct census *census, struct slice after, bool *more) MUST_USE;

/* Advances `member` to the next one who has the label. Start with 0. Returns false at the end. */
bool census_next(const struct census *census, const struct census_label *label, uint32_t *member);

/* Returns the label with this name after census_take, or NULL. */
struct census_label *census_find(struct census *census, struct slice name);

/* Frees the bitmap of one label early. Reusing its memory is much faster than touching new pages.
 */
void census_release(struct census_label *label);

void census_close(struct census *census);

#endif
