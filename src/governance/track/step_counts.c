/* See step_counts.h. */
#include "governance/track/step_counts.h"

#include <stdio.h>

#include "governance/discussion/discussion.h"
#include "governance/member/member_table.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/standing.h"
#include "governance/state/subject.h"
#include "governance/task/task.h"
#include "governance/track/authors.h"

#define KNOWN_SETS 1024u /* most class sets in the cache; most clusters have fewer */

/* Adds the tasks of the subject "KIND/ID". */
static enum conclave_code add_tasks(struct kv_transaction *transaction, const char *kind,
                                    struct slice id, struct step_counts *counts)
{
    char subject[SUBJECT_BYTES + 1];
    struct task_counts tasks;
    int size =
        snprintf(subject, sizeof subject, "%s/%.*s", kind, (int)id.size, (const char *)id.data);
    enum conclave_code code = task_count(transaction, slice_of(subject, (size_t)size), &tasks);
    if (code == CONCLAVE_OK) {
        counts->tasks += tasks.tasks;
        counts->unfinished += tasks.unfinished;
    }
    return code;
}

enum conclave_code step_count(struct kv_transaction *transaction, const struct proposal *proposal,
                              struct step_counts *counts)
{
    const struct subject subject = {.kind = SUBJECT_PROPOSAL, .id = proposal->id};
    struct discussion_counts discussion;
    struct standing standing;
    enum conclave_code code = discussion_count(transaction, &subject, &discussion);
    *counts = (struct step_counts){.concerns = code == CONCLAVE_OK ? discussion.concerns : 0};
    if (code == CONCLAVE_OK) {
        code = add_tasks(transaction, "proposal", proposal->id, counts);
    }
    if (code == CONCLAVE_OK) {
        code = standing_load(transaction, proposal->id, &standing);
    }
    if (code == CONCLAVE_OK) {
        code = add_tasks(transaction, "decision", slice_of_text(standing.decision), counts);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

bool step_has_other_poll(const struct workflow_run *run, const struct proposal *proposal)
{
    bool lacks_poll = run->stuck == STUCK_NO_POLL || run->stuck == STUCK_NO_QUORUM ||
                      run->stuck == STUCK_CANCELLED;
    return lacks_poll && proposal->stage == PROPOSAL_VOTING;
}

bool reviewer_is(const struct member *member, struct slice by)
{
    return labels_have(&member->classes, by) || labels_have(&member->roles, by);
}

/* A cache of which class sets contain a label. Many members have the same set. */
struct known_sets {
    struct slice label;
    struct {
        uint32_t number; /* the class set's number, from 1; 0: this entry is unused */
        bool has;
    } sets[KNOWN_SETS];
};

static enum conclave_code set_has(struct kv_transaction *transaction, struct known_sets *known,
                                  uint32_t number, bool *has)
{
    uint32_t place = number % KNOWN_SETS;
    if (known->sets[place].number != number || number == 0) {
        struct labels labels;
        enum conclave_code code = class_set_load(transaction, number, &labels);
        if (code != CONCLAVE_OK) {
            return code;
        }
        known->sets[place].number = number;
        known->sets[place].has = labels_have(&labels, known->label);
    }
    *has = known->sets[place].has;
    return CONCLAVE_OK;
}

/* Counts the active members with a class or role. */
static enum conclave_code count_members(struct kv_transaction *transaction, struct slice by,
                                        uint32_t *members)
{
    struct known_sets known = {.label = by};
    struct member_rows rows;
    enum conclave_code code = CONCLAVE_OK;
    *members = 0;
    for (uint32_t place = 0; code == CONCLAVE_OK; place++) {
        code = member_table_read(transaction, place, &rows);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < rows.count; i++) {
            bool has = false;
            if (rows.rows[i].active) {
                code = set_has(transaction, &known, rows.rows[i].class_set, &has);
            }
            if (code == CONCLAVE_OK && rows.rows[i].active && !has) {
                code = set_has(transaction, &known, rows.rows[i].role_set, &has);
            }
            *members += has ? 1 : 0;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code members_with(struct kv_transaction *transaction,
                                       struct reviewers *reviewers, struct slice by,
                                       uint32_t *members)
{
    for (uint32_t i = 0; i < reviewers->count && i < REVIEWERS_KNOWN; i++) {
        if (slice_equal(reviewers->known[i].by, by)) {
            *members = reviewers->known[i].members;
            return CONCLAVE_OK;
        }
    }
    uint32_t place = reviewers->count++ % REVIEWERS_KNOWN;
    enum conclave_code code = count_members(transaction, by, members);
    reviewers->known[place].by = by;
    reviewers->known[place].members = *members;
    return code;
}

/* Adds 1 to `count` if the member is active and has the class or role of the reviewers. */
static enum conclave_code count_reviewer(struct kv_transaction *transaction, uint32_t number,
                                         struct slice by, uint32_t *count)
{
    struct member member;
    enum conclave_code code = member_load(transaction, number, &member);
    bool is = code == CONCLAVE_OK && member.status == MEMBER_ACTIVE && reviewer_is(&member, by);
    *count += is ? 1 : 0;
    return code;
}

enum conclave_code reviewers_enough(struct kv_transaction *transaction, struct reviewers *reviewers,
                                    const struct workflow_run *run, bool *enough)
{
    uint32_t members = 0;
    uint32_t authors = 0;
    uint32_t former;
    struct scan scan;
    enum conclave_code code = members_with(transaction, reviewers, run->by, &members);
    if (code == CONCLAVE_OK && members >= run->needed) {
        code = count_reviewer(transaction, run->author, run->by, &authors);
    }
    former_author_scan(&scan, run->number);
    while (code == CONCLAVE_OK && members >= run->needed + authors) {
        code = former_author_next(transaction, &scan, &former);
        if (code == CONCLAVE_OK && former != run->author) {
            code = count_reviewer(transaction, former, run->by, &authors);
        }
    }
    *enough = members >= run->needed + authors;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
