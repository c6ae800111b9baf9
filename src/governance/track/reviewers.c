/* See reviewers.h. */
#include "governance/track/reviewers.h"

#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/member/member_table.h"
#include "governance/track/authors.h"
#include "governance/track/review.h"
#include "governance/track/track_store.h"

#define KNOWN_SETS 1024u /* most class sets in the cache; most clusters have fewer */

/* --- Who reviews --- */

/* Sets `replaced` to whether all members take the place of the amending track's voters, because
 * these cannot vote, or none of them has joined. */
static enum conclave_code are_voters_replaced(const struct reviewers *reviewers,
                                              const struct track *track, bool *replaced)
{
    bool present;
    uint32_t vote = track_find_vote(track);
    *replaced = false;
    if (!track->amends || vote == track->step_count || track->steps[vote].classes.count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = groups_present(reviewers->transaction, &track->steps[vote].classes,
                                             reviewers->now_ms, &present);
    *replaced = code == CONCLAVE_OK && !present;
    return code;
}

static enum conclave_code find_groups(const struct track *track, const struct track_step *step,
                                      struct reviewers *reviewers)
{
    bool replaced;
    reviewers->by = step->by;
    reviewers->approvals = step->approvals;
    reviewers->sponsors = step->sponsors;
    reviewers->capped = track->amends && step->sponsors;
    enum conclave_code code = are_voters_replaced(reviewers, track, &replaced);
    if (code == CONCLAVE_OK && step->classes.count > 0 && !replaced) {
        return groups_voting(reviewers->transaction, &step->classes, reviewers->now_ms,
                             &reviewers->groups);
    }
    reviewers->by = slice_of_text(GROUP_MEMBERS);
    reviewers->groups = (struct labels){.count = 1, .items = {reviewers->by}};
    return code;
}

enum conclave_code reviewers_find(struct kv_transaction *transaction, uint64_t now_ms,
                                  const struct workflow_run *run, const struct track *track,
                                  struct reviewers *reviewers)
{
    struct track_version version;
    *reviewers = (struct reviewers){.transaction = transaction,
                                    .now_ms = now_ms,
                                    .of_constitution = run->constitution != 0,
                                    .by = run->by,
                                    .approvals = run->needed};
    if (!reviewers->of_constitution) {
        return CONCLAVE_OK;
    }
    if (track == NULL) {
        enum conclave_code code = track_load(transaction, run->track, run->version, NULL, &version);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        track = &version.track;
    }
    return run->step < track->step_count ? find_groups(track, &track->steps[run->step], reviewers)
                                         : CONCLAVE_CORRUPT;
}

enum conclave_code reviewers_include(const struct reviewers *reviewers, const struct member *member,
                                     bool *included)
{
    if (reviewers->of_constitution) {
        return groups_include(reviewers->transaction, &reviewers->groups, member, reviewers->now_ms,
                              included);
    }
    *included = member->status == MEMBER_ACTIVE && (labels_have(&member->classes, reviewers->by) ||
                                                    labels_have(&member->roles, reviewers->by));
    return CONCLAVE_OK;
}

/* --- How many reviewers there are --- */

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

/* Counts the active members with a class or role. May stop when it has found `most`. */
static enum conclave_code count_members(struct kv_transaction *transaction, struct slice by,
                                        uint32_t most, uint32_t *members)
{
    struct known_sets known = {.label = by};
    struct member_rows rows;
    enum conclave_code code = CONCLAVE_OK;
    *members = 0;
    for (uint32_t place = 0; code == CONCLAVE_OK && *members < most; place++) {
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

/* Counts the reviewers. May stop when it has found `most`. */
static enum conclave_code count_reviewers(const struct reviewers *reviewers,
                                          struct reviewers_known *known, uint32_t most,
                                          uint32_t *members)
{
    if (reviewers->capped) {
        return groups_count_joined(reviewers->transaction, &reviewers->groups, reviewers->now_ms,
                                   most, members);
    }
    for (uint32_t i = 0; known != NULL && i < known->count && i < REVIEWERS_KNOWN; i++) {
        *members = known->items[i].members;
        if (slice_equal(known->items[i].by, reviewers->by) &&
            (*members >= most || *members < known->items[i].most)) {
            return CONCLAVE_OK;
        }
    }
    enum conclave_code code =
        reviewers->of_constitution
            ? groups_count(reviewers->transaction, &reviewers->groups, reviewers->now_ms, most,
                           members)
            : count_members(reviewers->transaction, reviewers->by, most, members);
    if (code == CONCLAVE_OK && known != NULL) {
        uint32_t place = known->count++ % REVIEWERS_KNOWN;
        known->items[place].by = reviewers->by;
        known->items[place].members = *members;
        known->items[place].most = most;
    }
    return code;
}

/* Adds 1 to `count` if the member is one of the reviewers. */
static enum conclave_code count_one(const struct reviewers *reviewers, uint32_t number,
                                    uint32_t *count)
{
    struct member member;
    bool included = false;
    enum conclave_code code = member_load(reviewers->transaction, number, &member);
    if (code == CONCLAVE_OK && (!reviewers->capped || member_has_joined(&member))) {
        code = reviewers_include(reviewers, &member, &included);
    }
    *count += included ? 1 : 0;
    return code;
}

/* Counts the reviewers who may not review this proposal. */
static enum conclave_code count_excluded(const struct reviewers *reviewers,
                                         const struct workflow_run *run, uint32_t *count)
{
    struct scan scan;
    uint32_t former;
    *count = 0;
    enum conclave_code code = count_one(reviewers, run->author, count);
    if (code == CONCLAVE_OK && run->recused != 0 && run->recused != run->author) {
        code = count_one(reviewers, run->recused, count);
    }
    former_author_scan(&scan, run->number);
    while (code == CONCLAVE_OK) {
        code = former_author_next(reviewers->transaction, &scan, &former);
        if (code == CONCLAVE_OK && former != run->author && former != run->recused) {
            code = count_one(reviewers, former, count);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- The reviews of a round --- */

struct verdicts {
    uint32_t approvals;
    uint32_t objections;
};

/* Adds one review to `all` if it counts, and also to `final` if its member cannot change it. */
static enum conclave_code add_review(const struct reviewers *reviewers, uint32_t state_version,
                                     uint32_t number, uint8_t verdict, struct verdicts *all,
                                     struct verdicts *final)
{
    struct member member;
    bool included = true;
    if (state_version >= STATE_VERSION_5) {
        enum conclave_code code = member_load(reviewers->transaction, number, &member);
        if (code == CONCLAVE_OK) {
            code = reviewers_include(reviewers, &member, &included);
        }
        if (code != CONCLAVE_OK || member.status == MEMBER_REVOKED) {
            return code;
        }
    }
    *(verdict == REVIEW_APPROVE ? &all->approvals : &all->objections) += 1;
    *(verdict == REVIEW_APPROVE ? &final->approvals : &final->objections) += included ? 0 : 1;
    return CONCLAVE_OK;
}

static enum conclave_code count_round(const struct reviewers *reviewers, uint32_t state_version,
                                      const struct workflow_run *run, struct verdicts *all,
                                      struct verdicts *final)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    enum conclave_code code;
    key_of_u32_u32(&prefix, KEY_REVIEW, run->number, run->round);
    scan_begin(&scan, &prefix);
    while ((code = scan_next(reviewers->transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        struct review review;
        code = rest.size == sizeof(uint32_t) ? review_read(value, &review) : CONCLAVE_CORRUPT;
        if (code == CONCLAVE_OK && load_be32(rest.data) != run->recused &&
            (review.verdict == REVIEW_APPROVE || !reviewers->sponsors)) {
            code = add_review(reviewers, state_version, load_be32(rest.data), review.verdict, all,
                              final);
        }
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code reviewers_tally(const struct reviewers *reviewers, uint32_t state_version,
                                   const struct workflow_run *run, struct reviewers_known *known,
                                   struct review_tally *tally)
{
    struct verdicts all = {0};
    struct verdicts final = {0};
    uint32_t excluded = 0;
    uint32_t members = 0;
    enum conclave_code code = count_round(reviewers, state_version, run, &all, &final);
    if (code == CONCLAVE_OK) {
        code = count_excluded(reviewers, run, &excluded);
    }
    if (code == CONCLAVE_OK) {
        code = count_reviewers(reviewers, known, reviewers->approvals + excluded, &members);
    }
    uint32_t possible = (members > excluded ? members - excluded : 0) + final.approvals;
    uint32_t needed = reviewers->capped && possible < reviewers->approvals ? possible
                                                                           : reviewers->approvals;
    *tally =
        (struct review_tally){.approvals = all.approvals,
                              .objections = all.objections,
                              .needed = needed,
                              .can_end = possible >= needed && final.objections <= run->allowed};
    return code;
}

enum conclave_code reviewers_confirm_stuck(struct kv_transaction *transaction, uint64_t now_ms,
                                           uint32_t state_version, const struct workflow_run *run,
                                           struct reviewers_known *known, bool *stuck)
{
    struct reviewers reviewers;
    struct review_tally tally = {0};
    *stuck = run->stuck != STUCK_NOT;
    if (run->stuck != STUCK_NO_REVIEWERS) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = reviewers_find(transaction, now_ms, run, NULL, &reviewers);
    if (code == CONCLAVE_OK) {
        code = reviewers_tally(&reviewers, state_version, run, known, &tally);
    }
    *stuck = !tally.can_end;
    return code;
}
