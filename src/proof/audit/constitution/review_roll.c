/* See review_roll.h. */
#include "proof/audit/constitution/review_roll.h"

#include "common/codec/writer.h"
#include <stdlib.h>

#include "proof/audit/condition.h"
#include "proof/audit/constitution/affiliations.h"
#include "proof/audit/core.h"
#include "proof/audit/figures.h"
#include "proof/audit/notes.h"

#define ROLL_MAX     1000u
#define PLACES       (AUDIT_CONDITIONS * 2u * AUDIT_TERMS)
#define SEATS_MEMBER UINT32_MAX /* the member number of the note that stores the seats */

/* The conditions of a step. A term's place is its index in `terms`. */
struct demands {
    struct audit_condition conditions[AUDIT_CONDITIONS];
    uint32_t count;
    struct {
        const struct audit_term *term;
        enum audit_unit unit;
    } terms[PLACES];
    uint32_t places;
    bool freezes;    /* a term counts members who have not reviewed */
    bool only_heads; /* the conditions count only approvals and objections, by heads */
};

struct reviewer {
    uint64_t weight;
    uint64_t affiliation;
    uint64_t places; /* bit i: belongs to the group of the term at place i */
    bool approves, objects;
};

bool audit_review_has_conditions(const struct audit_workflow_run *run)
{
    return run->file != NULL && run->step.kind == AUDIT_STEP_REVIEW &&
           value_names(value_get(run->step.map, "conditions")) > 0;
}

static void add_terms(struct demands *demands, const struct audit_sum *sum, enum audit_unit unit)
{
    for (unsigned i = 0; i < sum->count; i++) {
        const struct audit_term *term = &sum->terms[i];
        bool is_verdict = slice_is_text(term->measure, "approve") ||
                          slice_is_text(term->measure, "object");
        demands->freezes = demands->freezes || !is_verdict;
        demands->only_heads = demands->only_heads && is_verdict && term->group.size == 0 &&
                              unit == AUDIT_BY_HEADS;
        demands->terms[demands->places].term = term;
        demands->terms[demands->places++].unit = unit;
    }
}

/* Returns false if a condition is malformed. */
static bool read_demands(const struct audit_step *step, struct demands *demands)
{
    const msgpack_object *texts = value_get(step->map, "conditions");
    *demands = (struct demands){.count = value_names(texts), .only_heads = true};
    for (uint32_t i = 0; i < demands->count; i++) {
        if (i == AUDIT_CONDITIONS ||
            !audit_condition_parse(value_name(texts, i), true, &demands->conditions[i])) {
            return false;
        }
        add_terms(demands, &demands->conditions[i].left, demands->conditions[i].unit);
        add_terms(demands, &demands->conditions[i].right, demands->conditions[i].unit);
    }
    return true;
}

static struct audit_note_key key_of(const struct audit_workflow_run *run, uint32_t member)
{
    return audit_note_key(AUDIT_SPACE_REVIEW_ROLL, run->reviews.round, member);
}

/* --- Entering the roll --- */

static void describe(const struct audit *audit, const struct demands *demands,
                     const struct audit_person *person, const struct audit_workflow_run *run,
                     struct reviewer *reviewer)
{
    memset(reviewer, 0, sizeof *reviewer); /* also the padding, which is stored */
    reviewer->weight = person->weight;
    reviewer->affiliation = audit_affiliation_at(person, run->review_moment);
    for (uint32_t i = 0; i < demands->places; i++) {
        struct slice group = demands->terms[i].term->group;
        if (group.size == 0 ||
            (audit_groups_have_say(&audit->constitution.groups, group, audit_file_by(&run->step),
                                   audit->times.now_ms) &&
             audit_groups_include(&audit->constitution.groups, group, person,
                                  audit->times.now_ms))) {
            reviewer->places |= UINT64_C(1) << i;
        }
    }
}

/* Returns the seats of the groups that review, or 0 if one of them has none. */
static uint64_t seats_of_step(const struct audit *audit, const struct audit_authorship *proposal)
{
    const msgpack_object *by = audit_file_by(&proposal->run.step);
    uint64_t now_ms = audit->times.now_ms;
    uint64_t seats = 0;
    if (audit_place_is_taken_over(&audit->constitution, audit_steps_track(proposal), now_ms)) {
        return 0;
    }
    for (uint32_t i = 0; i < value_names(by); i++) {
        if (audit_groups_vote_in(&audit->constitution.groups, value_name(by, i), by, now_ms)) {
            if (audit_groups_seats(&audit->constitution.groups, value_name(by, i)) == 0) {
                return 0;
            }
            seats += audit_groups_seats(&audit->constitution.groups, value_name(by, i));
        }
    }
    return seats;
}

/* Returns true if the review has too many reviewers for a roll, which then stays empty. */
static bool is_too_large(const struct audit *audit, const struct audit_authorship *proposal)
{
    uint32_t count = 0;
    for (size_t i = 0; i < audit->people.count && count <= ROLL_MAX; i++) {
        paged_enforce_limit(audit->people.heap);
        count += audit_reviews_ask(audit, proposal, audit->people.all[i]);
    }
    return count > ROLL_MAX;
}

static enum conclave_code freeze(struct audit *audit, const struct audit_authorship *proposal,
                                 const struct demands *demands)
{
    const struct audit_workflow_run *run = &proposal->run;
    uint64_t seats[PLACES] = {0};
    for (uint32_t i = 0; i < demands->places; i++) {
        struct slice group = demands->terms[i].term->group;
        seats[i] = group.size > 0 ? audit_groups_seats(&audit->constitution.groups, group)
                                  : seats_of_step(audit, proposal);
    }
    TRY(audit_note_write(audit->replay.kv, key_of(run, SEATS_MEMBER),
                         slice_of(seats, sizeof seats)));
    for (size_t i = 0; i < audit->people.count; i++) {
        const struct audit_person *person = audit->people.all[i];
        struct reviewer reviewer;
        paged_enforce_limit(audit->people.heap);
        if (audit_reviews_ask(audit, proposal, person)) {
            describe(audit, demands, person, run, &reviewer);
            TRY(audit_note_write(audit->replay.kv, key_of(run, person->number),
                                 slice_of(&reviewer, sizeof reviewer)));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_review_roll_begin(struct audit *audit, struct audit_authorship *proposal)
{
    struct demands demands;
    if (!read_demands(&proposal->run.step, &demands)) {
        return CONCLAVE_BAD_REQUEST;
    }
    proposal->run.review_moment = audit->people.declarations;
    if (demands.freezes && !is_too_large(audit, proposal)) {
        TRY(freeze(audit, proposal, &demands));
    }
    return audit_review_roll_test(audit, &proposal->run);
}

enum conclave_code audit_review_roll_mark(struct audit *audit, const struct audit_workflow_run *run,
                                          const struct audit_person *person, bool approves)
{
    struct demands demands;
    struct reviewer reviewer;
    struct buffer note;
    if (!read_demands(&run->step, &demands) || demands.only_heads) {
        return CONCLAVE_OK;
    }
    buffer_init(&note, sizeof reviewer);
    enum conclave_code code = audit_note_read(audit->replay.kv, key_of(run, person->number), &note);
    if (code == CONCLAVE_OK) {
        memcpy(&reviewer, note.data, sizeof reviewer);
    }
    buffer_close(&note);
    if (code == CONCLAVE_NOT_FOUND && !demands.freezes) {
        if (!approves && run->step.sponsors) {
            return CONCLAVE_OK;
        }
        describe(audit, &demands, person, run, &reviewer);
    } else if (code != CONCLAVE_OK) {
        return code;
    }
    reviewer.approves = approves;
    reviewer.objects = !approves && !run->step.sponsors;
    return audit_note_write(audit->replay.kv, key_of(run, person->number),
                            slice_of(&reviewer, sizeof reviewer));
}

/* --- Testing --- */

/* The sum of one unit over some reviewers. */
struct total {
    uint64_t value;
    struct buffer affiliations; /* by affiliation: one uint64_t for each reviewer */
};

static void add(struct total *total, const struct reviewer *reviewer, enum audit_unit unit)
{
    if (unit == AUDIT_BY_AFFILIATION) {
        buffer_append(&total->affiliations, &reviewer->affiliation, sizeof reviewer->affiliation);
    } else {
        total->value += unit == AUDIT_BY_WEIGHT ? reviewer->weight : 1;
    }
}

static int compare_affiliations(const void *left, const void *right)
{
    return memcmp(left, right, sizeof(uint64_t));
}

/* Adds the number of distinct affiliations to the value, and frees their list. */
static enum conclave_code finish(struct total *total)
{
    struct buffer *list = &total->affiliations;
    const size_t size = sizeof(uint64_t);
    enum conclave_code code = list->status;
    if (list->size > 0) {
        qsort(list->data, list->size / size, size, compare_affiliations);
    }
    for (size_t at = 0; at < list->size; at += size) {
        total->value += at == 0 || memcmp(list->data + at - size, list->data + at, size) != 0;
    }
    buffer_close(list);
    return code;
}

/* One pass over the roll, for one term. */
struct pass {
    const struct audit *audit;
    struct slice measure;
    enum audit_unit unit;
    uint32_t place;
    struct total all, answered;
    uint64_t seats;
};

static void visit(void *context, uint32_t member, struct slice note)
{
    struct pass *pass = context;
    struct reviewer reviewer;
    if (member == SEATS_MEMBER) {
        memcpy(&pass->seats, note.data + pass->place * sizeof pass->seats, sizeof pass->seats);
        return;
    }
    memcpy(&reviewer, note.data, sizeof reviewer);
    const struct audit_person *person = pass->audit->people.all[member];
    if ((reviewer.places >> pass->place & 1u) == 0 ||
        (person->out && (person->revoked || !reviewer.approves))) {
        return;
    }
    add(&pass->all, &reviewer, pass->unit);
    bool answered = (reviewer.approves && !slice_is_text(pass->measure, "object")) ||
                    (reviewer.objects && !slice_is_text(pass->measure, "approve"));
    if (answered && !person->revoked) {
        add(&pass->answered, &reviewer, pass->unit);
    }
}

static enum conclave_code measure_roll(const struct audit *audit,
                                       const struct audit_workflow_run *run,
                                       const struct demands *demands, uint32_t place,
                                       uint64_t *value)
{
    struct pass pass = {.audit = audit,
                        .measure = demands->terms[place].term->measure,
                        .unit = demands->terms[place].unit,
                        .place = place};
    buffer_init(&pass.all.affiliations, audit->people.count * sizeof(uint64_t));
    buffer_init(&pass.answered.affiliations, audit->people.count * sizeof(uint64_t));
    enum conclave_code code = audit_notes_each(audit->replay.kv, AUDIT_SPACE_REVIEW_ROLL,
                                               run->reviews.round, visit, &pass);
    enum conclave_code of_all = finish(&pass.all);
    enum conclave_code of_answered = finish(&pass.answered);
    uint64_t roll = pass.all.value;
    *value = slice_is_text(pass.measure, "roll")      ? roll
             : slice_is_text(pass.measure, "seats")   ? (pass.seats > roll ? pass.seats : roll)
             : slice_is_text(pass.measure, "missing") ? roll - pass.answered.value
                                                      : pass.answered.value;
    return code != CONCLAVE_OK ? code : of_all != CONCLAVE_OK ? of_all : of_answered;
}

struct values {
    const struct demands *demands;
    uint64_t of[PLACES];
};

static uint64_t value_of(const void *context, const struct audit_term *term, enum audit_unit unit)
{
    const struct values *values = context;
    uint32_t place = 0;
    (void)unit;
    while (place + 1 < values->demands->places && values->demands->terms[place].term != term) {
        place++;
    }
    return values->of[place];
}

/* Sets the value of each term. `values` then points to `demands`. */
static enum conclave_code measure_all(const struct audit *audit,
                                      const struct audit_workflow_run *run, struct demands *demands,
                                      struct values *values)
{
    enum conclave_code code = read_demands(&run->step, demands) ? CONCLAVE_OK
                                                                : CONCLAVE_BAD_REQUEST;
    *values = (struct values){.demands = demands};
    for (uint32_t i = 0; code == CONCLAVE_OK && i < demands->places; i++) {
        bool approves = slice_is_text(demands->terms[i].term->measure, "approve");
        values->of[i] = approves ? run->reviews.approvals : run->reviews.objections;
        if (!demands->only_heads) {
            code = measure_roll(audit, run, demands, i, &values->of[i]);
        }
    }
    return code;
}

enum conclave_code audit_review_roll_test(const struct audit *audit, struct audit_workflow_run *run)
{
    struct audit_reviews *reviews = &run->reviews;
    struct demands demands;
    struct values values;
    enum conclave_code code = measure_all(audit, run, &demands, &values);
    reviews->met = reviews->approvals > 0 || run->step.at_least_ms > 0;
    reviews->objected = false;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < demands.count; i++) {
        const struct audit_condition *condition = &demands.conditions[i];
        if (!audit_condition_met(condition, value_of, &values, NULL)) {
            reviews->met = false;
            reviews->objected = reviews->objected || audit_condition_has(condition, "object");
        }
    }
    return code;
}

enum conclave_code audit_review_roll_compare(struct audit *audit,
                                             const struct audit_authorship *proposal,
                                             const msgpack_object *step)
{
    struct audit_workflow_run run = proposal->run;
    struct audit_mismatch mismatch;
    struct demands demands;
    struct values values;
    struct buffer written;
    TRY(audit_reviews_refresh(audit, &run));
    TRY(measure_all(audit, &run, &demands, &values));
    buffer_init(&written, KV_VALUE_BYTES);
    struct codec_map map = codec_map_begin(&written);
    codec_write_text(&written, "conditions");
    codec_write_array(&written, demands.count);
    for (uint32_t i = 0; i < demands.count; i++) {
        uint64_t sums[2];
        bool met = audit_condition_met(&demands.conditions[i], value_of, &values, sums);
        audit_condition_write(&written, &demands.conditions[i], sums, met);
    }
    codec_map_end(map);
    enum conclave_code code = written.status;
    code = code == CONCLAVE_OK ? audit_figures_compare_map(buffer_slice(&written), step, &mismatch)
                               : code;
    buffer_close(&written);
    return code != CONCLAVE_OK || mismatch.path[0] == '\0'
               ? code
               : audit_break(audit, AUDIT_INVARIANT_STEPS,
                             "the review of proposal \"%s\" has %s = %s; its verdicts say %s",
                             proposal->id, mismatch.path, mismatch.said, mismatch.is);
}
