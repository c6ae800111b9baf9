/* See reviewers.h. */
#include "governance/workflow/review/reviewers.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/member/member_table.h"
#include "governance/member/out.h"
#include "governance/run/authors.h"
#include "governance/track/track_store.h"
#include "governance/workflow/review/review.h"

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
                                             reviewers->now_ms, reviewers->state_version, &present);
    *replaced = code == CONCLAVE_OK && !present;
    return code;
}

/* Sets `stands_in` if the step has a group that stands in, and both owners are its reviewers. */
static enum conclave_code needs_stand_in(const struct reviewers *reviewers,
                                         const struct workflow_run *run,
                                         const struct track_step *step, bool *stands_in)
{
    const uint32_t owners[] = {run->author, run->partner};
    *stands_in = step->stand_in.size > 0 && run->partner_owns != 0;
    for (size_t i = 0; i < sizeof owners / sizeof owners[0] && *stands_in; i++) {
        struct member owner;
        TRY(member_load(reviewers->transaction, owners[i], &owner));
        TRY(groups_include(reviewers->transaction, &step->classes, &owner, reviewers->now_ms,
                           stands_in));
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_groups(const struct workflow_run *run, const struct track *track,
                                      struct reviewers *reviewers)
{
    const struct track_step *step = &track->steps[run->step];
    const struct labels stand_in = {.count = 1, .items = {step->stand_in}};
    bool stands_in = false;
    bool replaced = false;
    TRY(needs_stand_in(reviewers, run, step, &stands_in));
    reviewers->by = stands_in ? step->stand_in : step->by;
    reviewers->approvals = step->approvals;
    reviewers->sponsors = step->sponsors;
    reviewers->self_review = step->self_review;
    reviewers->timed = step->at_least_ms > 0;
    reviewers->capped = track->amends && step->sponsors && step->condition_count == 0;
    enum conclave_code code = review_rule_of_step(step, &reviewers->rule);
    if (code == CONCLAVE_OK) {
        code = are_voters_replaced(reviewers, track, &replaced);
    }
    if (code == CONCLAVE_OK && step->classes.count > 0 && !replaced) {
        return groups_voting(reviewers->transaction, stands_in ? &stand_in : &step->classes,
                             reviewers->now_ms, reviewers->state_version, &reviewers->groups);
    }
    reviewers->by = slice_of_text(GROUP_MEMBERS);
    reviewers->groups = (struct labels){.count = 1, .items = {reviewers->by}};
    return code;
}

enum conclave_code reviewers_find(struct kv_transaction *transaction, uint64_t now_ms,
                                  uint32_t state_version, const struct workflow_run *run,
                                  const struct track *track, struct reviewers *reviewers)
{
    struct track_version version;
    *reviewers = (struct reviewers){.transaction = transaction,
                                    .now_ms = now_ms,
                                    .state_version = state_version,
                                    .of_constitution = run->constitution != 0,
                                    .by = run->by,
                                    .approvals = run->needed};
    if (!reviewers->of_constitution) {
        review_rule_of_numbers(run->needed, run->allowed, &reviewers->rule);
        return CONCLAVE_OK;
    }
    if (track == NULL) {
        enum conclave_code code = track_load(transaction, run->track, run->version, NULL, &version);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        track = &version.track;
    }
    return run->step < track->step_count ? find_groups(run, track, reviewers) : CONCLAVE_CORRUPT;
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

/* Like reviewers_admit, but ignores the roll. */
static enum conclave_code is_eligible(const struct reviewers *reviewers,
                                      const struct workflow_run *run, const struct member *member,
                                      bool *eligible)
{
    bool was_author = member->number == run->author;
    enum conclave_code code = reviewers_include(reviewers, member, eligible);
    if (code == CONCLAVE_OK && *eligible && !was_author) {
        code = former_author_is(reviewers->transaction, run->number, member->number, &was_author);
    }
    *eligible = *eligible && member->number != run->recused &&
                (!was_author || reviewers->self_review);
    return code;
}

enum conclave_code reviewers_admit(const struct reviewers *reviewers,
                                   const struct workflow_run *run, const struct member *member,
                                   bool *admitted)
{
    struct review_roll roll;
    TRY(is_eligible(reviewers, run, member, admitted));
    if (!*admitted || !reviewers->rule.freezes) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        review_roll_load(reviewers->transaction, run->number, run->step, &roll);
    *admitted = code == CONCLAVE_OK && review_roll_find(&roll, member->number) != NULL;
    return code;
}

/* --- Freezing a roll --- */

struct enrolment {
    const struct machine_context *context;
    const struct reviewers *reviewers;
    const struct workflow_run *run;
    struct review_roll *roll;
};

static enum conclave_code enrol(const struct enrolment *enrolment, uint32_t number)
{
    const struct reviewers *reviewers = enrolment->reviewers;
    struct member member;
    bool eligible = false;
    if (review_roll_find(enrolment->roll, number) != NULL) {
        return CONCLAVE_OK;
    }
    TRY(member_load(reviewers->transaction, number, &member));
    TRY(is_eligible(reviewers, enrolment->run, &member, &eligible));
    return eligible
               ? review_roll_add(enrolment->context, &reviewers->rule, &member, enrolment->roll)
               : CONCLAVE_OK;
}

static enum conclave_code enrol_members(const struct enrolment *enrolment)
{
    struct member_rows rows;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t place = 0; code == CONCLAVE_OK; place++) {
        code = member_table_read(enrolment->reviewers->transaction, place, &rows);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < rows.count; i++) {
            code = rows.rows[i].active ? enrol(enrolment, rows.rows[i].member) : CONCLAVE_OK;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code enrol_group(const struct enrolment *enrolment, struct slice name)
{
    struct kv_transaction *transaction = enrolment->reviewers->transaction;
    uint32_t number = 0;
    if (slice_is_text(name, GROUP_MEMBERS)) {
        return enrol_members(enrolment);
    }
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK &&
           (code = group_next_place(transaction, name, &number)) == CONCLAVE_OK) {
        code = enrol(enrolment, number);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code reviewers_enrol(const struct machine_context *context,
                                   const struct reviewers *reviewers,
                                   const struct workflow_run *run, struct review_roll *roll)
{
    const struct review_rule *rule = &reviewers->rule;
    const struct labels *groups = &reviewers->groups;
    review_roll_begin(context, rule->freezes, roll);
    if (!rule->freezes) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = groups_sum_seats(reviewers->transaction, groups->items, groups->count,
                                               reviewers->now_ms, &roll->seats[REVIEW_ROLL_WHOLE]);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < rule->group_count; i++) {
        code = groups_sum_seats(reviewers->transaction, &rule->groups[i], 1, reviewers->now_ms,
                                &roll->seats[i]);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < groups->count; i++) {
        code = enrol_group(&(struct enrolment){context, reviewers, run, roll}, groups->items[i]);
    }
    roll->count = code == CONCLAVE_OK ? roll->count : 0;
    return code;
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
        TRY(class_set_load(transaction, number, &labels));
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

/* Returns whether invitees who have not joined are left out of the number of reviewers. */
static bool counts_joined(const struct reviewers *reviewers)
{
    return reviewers->capped || reviewers->timed;
}

/* Counts the reviewers. May stop when it has found `most`. */
static enum conclave_code count_reviewers(const struct reviewers *reviewers,
                                          struct reviewers_known *known, uint32_t most,
                                          uint32_t *members)
{
    if (counts_joined(reviewers)) {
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
    TRY(reviewers->of_constitution
            ? groups_count(reviewers->transaction, &reviewers->groups, reviewers->now_ms, most,
                           members)
            : count_members(reviewers->transaction, reviewers->by, most, members));
    if (known != NULL) {
        uint32_t place = known->count++ % REVIEWERS_KNOWN;
        known->items[place].by = reviewers->by;
        known->items[place].members = *members;
        known->items[place].most = most;
    }
    return CONCLAVE_OK;
}

/* Adds 1 to `count` if the member is one of the reviewers. */
static enum conclave_code count_one(const struct reviewers *reviewers, uint32_t number,
                                    uint32_t *count)
{
    struct member member;
    bool included = false;
    TRY(member_load(reviewers->transaction, number, &member));
    if (!counts_joined(reviewers) || member_has_joined(&member)) {
        TRY(reviewers_include(reviewers, &member, &included));
    }
    *count += included ? 1 : 0;
    return CONCLAVE_OK;
}

/* Counts the reviewers who may not review this proposal. */
static enum conclave_code count_excluded(const struct reviewers *reviewers,
                                         const struct workflow_run *run, uint32_t *count)
{
    struct scan scan;
    uint32_t former;
    *count = 0;
    if (reviewers->self_review) {
        return run->recused == 0 ? CONCLAVE_OK : count_one(reviewers, run->recused, count);
    }
    /* An election has no author. */
    enum conclave_code code = run->author == 0 ? CONCLAVE_OK
                                               : count_one(reviewers, run->author, count);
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

enum conclave_code reviewers_need(const struct reviewers *reviewers, const struct workflow_run *run,
                                  const struct member *member, bool *needed)
{
    uint32_t excluded = 0;
    uint32_t members = 0;
    TRY(is_eligible(reviewers, run, member, needed));
    TRY(count_excluded(reviewers, run, &excluded));
    TRY(count_reviewers(reviewers, NULL, reviewers->approvals + excluded + 1, &members));
    *needed = *needed && !reviewers->self_review && !reviewers->capped &&
              members <= reviewers->approvals + excluded;
    return CONCLAVE_OK;
}

/* --- The reviews of a round --- */

struct verdicts {
    uint32_t approvals;
    uint32_t objections;
};

/* Adds one review to `all` if it counts, and also to `final` if its member cannot change it. */
static enum conclave_code add_review(const struct reviewers *reviewers, uint32_t number,
                                     uint8_t verdict, struct verdicts *all, struct verdicts *final)
{
    struct member member;
    bool included = true;
    bool is_out = false;
    if (reviewers->state_version >= STATE_VERSION_5) {
        TRY(member_load(reviewers->transaction, number, &member));
        TRY(reviewers_include(reviewers, &member, &included));
        if (verdict == REVIEW_OBJECT) {
            TRY(member_is_out(reviewers->transaction, number, &is_out));
        }
        if (member.status == MEMBER_REVOKED || is_out) {
            return CONCLAVE_OK;
        }
    }
    *(verdict == REVIEW_APPROVE ? &all->approvals : &all->objections) += 1;
    *(verdict == REVIEW_APPROVE ? &final->approvals : &final->objections) += included ? 0 : 1;
    return CONCLAVE_OK;
}

static enum conclave_code count_round(const struct reviewers *reviewers,
                                      const struct workflow_run *run, struct verdicts *all,
                                      struct verdicts *final)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    /* The terms are checked once, because the record of a group's seats grows with the group. */
    struct reviewers checked = *reviewers;
    bool lapsed = false;
    TRY(groups_lapsed(reviewers->transaction, &reviewers->groups, reviewers->now_ms, &lapsed));
    checked.now_ms = lapsed ? reviewers->now_ms : GROUPS_BEFORE_TERMS_MS;
    key_of_u32_u32(&prefix, KEY_REVIEW, run->number, run->round);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(reviewers->transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        struct review review;
        if (rest.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        TRY(review_read(value, &review));
        if (load_be32(rest.data) != run->recused &&
            (review.verdict == REVIEW_APPROVE || !reviewers->sponsors)) {
            TRY(add_review(&checked, load_be32(rest.data), review.verdict, all, final));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Sets `can_end` to whether the conditions would be met if every member on the frozen roll who can
 * still review approved. */
static enum conclave_code try_roll(const struct reviewers *reviewers,
                                   const struct workflow_run *run, bool *can_end)
{
    struct review_roll roll;
    struct review_counts best = {.roll = &roll};
    struct review_result result;
    bool anybody = false;
    TRY(review_roll_load_counted(reviewers->transaction, run->number, run->step, &roll));
    for (uint32_t i = 0; i < roll.count; i++) {
        struct review_row *row = &roll.rows[i];
        struct member member;
        bool eligible = false;
        TRY(member_load(reviewers->transaction, row->member, &member));
        TRY(is_eligible(reviewers, run, &member, &eligible));
        row->verdict = member.status == MEMBER_REVOKED ? 0 : row->verdict;
        row->verdict = eligible ? REVIEW_APPROVE : row->verdict;
        best.approvals += row->verdict == REVIEW_APPROVE;
        anybody = anybody || (eligible && member_has_joined(&member));
    }
    review_rule_test(&reviewers->rule, &best, &result);
    *can_end = result.met && (anybody || !reviewers->timed);
    return CONCLAVE_OK;
}

/* Sets `needed` and `can_end` from the number of reviewers, without reading a roll. `final` are the
 * reviews of members who cannot change them. */
static enum conclave_code try_counts(const struct reviewers *reviewers,
                                     const struct workflow_run *run, struct reviewers_known *known,
                                     const struct verdicts *final, struct review_tally *tally)
{
    const struct review_rule *rule = &reviewers->rule;
    uint32_t enough = rule->written              ? LIMIT_APPROVALS
                      : reviewers->approvals > 0 ? reviewers->approvals
                                                 : (reviewers->timed ? 1u : 0u);
    uint32_t excluded = 0;
    uint32_t members = 0;
    struct review_result result;
    enum conclave_code code = count_excluded(reviewers, run, &excluded);
    if (code == CONCLAVE_OK) {
        code = count_reviewers(reviewers, known, enough + excluded, &members);
    }
    uint32_t eligible = members > excluded ? members - excluded : 0;
    const struct review_counts best = {
        .approvals = rule->written && eligible >= enough ? UINT32_MAX : eligible + final->approvals,
        .objections = final->objections};
    if (reviewers->capped && best.approvals < tally->needed) {
        tally->needed = best.approvals;
    }
    review_rule_test(rule, &best, &result);
    bool lacks_audience = reviewers->timed && eligible == 0 && !MUTANT(empty_roll_consents);
    tally->can_end = reviewers->capped || (result.met && !lacks_audience);
    return code;
}

enum conclave_code reviewers_tally(const struct reviewers *reviewers,
                                   const struct workflow_run *run, struct reviewers_known *known,
                                   struct review_tally *tally)
{
    struct verdicts all = {0};
    struct verdicts final = {0};
    enum conclave_code code = count_round(reviewers, run, &all, &final);
    *tally = (struct review_tally){
        .approvals = all.approvals, .objections = all.objections, .needed = reviewers->approvals};
    TRY(code);
    return reviewers->rule.freezes ? try_roll(reviewers, run, &tally->can_end)
                                   : try_counts(reviewers, run, known, &final, tally);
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
    enum conclave_code code =
        reviewers_find(transaction, now_ms, state_version, run, NULL, &reviewers);
    if (code == CONCLAVE_OK) {
        code = reviewers_tally(&reviewers, run, known, &tally);
    }
    *stuck = !tally.can_end || reviewers.timed;
    return code;
}
