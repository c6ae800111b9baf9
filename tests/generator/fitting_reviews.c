/* See fitting_reviews.h. */
#include "generator/fitting_reviews.h"

#include "common/base/numbers.h"
#include "generator/fitting.h"

enum review_form {
    BY_NUMBERS,
    BY_SILENCE,
    BY_CONDITIONS,
    REVIEW_FORMS
};

/* The first track of a file is its amending track, whose reviews mostly collect sponsors. */
static enum review_form choose_form(struct draft *draft)
{
    return draft->plain || chance(&draft->random, draft->place.entry == 0 ? 95 : 40) ? BY_NUMBERS
           : chance(&draft->random, 45)                                              ? BY_SILENCE
                                        : BY_CONDITIONS;
}

bool reviewing_presence(struct draft *draft, const struct schema_field *field, unsigned *percent)
{
    static const struct {
        const char *field;
        unsigned percents[REVIEW_FORMS];
    } table[] = {{"approvals", {100, 100, 0}},  {"conditions", {0, 0, 100}},
                 {"at_least", {0, 100, 20}},    {"within", {100, 50, 100}},
                 {"keep_reviews", {35, 0, 15}}, {"stand_in", {3, 0, 0}}};
    if (same(draft->owner, "file_track") && same(field->name, "min_weight")) {
        *percent = draft->place.entry == 0 ? 1 : 8;
        return true;
    }
    if (!same(draft->owner, "file_step")) {
        return false;
    }
    if (same(field->name, "ready")) { /* it excludes several other keys */
        *percent = draft->plain ? 0 : 15;
        return true;
    }
    if (same(field->name, "approvals")) { /* the first key that depends on the form */
        draft->place.review = choose_form(draft);
    }
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        if (same(table[i].field, field->name)) {
            *percent = table[i].percents[draft->place.review];
            return true;
        }
    }
    *percent = draft->place.review == BY_SILENCE ? 10 : 3;
    return same(field->name, "objections") && draft->place.review != BY_NUMBERS;
}

bool reviewing_number(struct draft *draft, const struct schema_field *field, uint64_t *number)
{
    if (same(field->name, "quiet") || same(field->name, "min_weight")) {
        *number = sim_random_between(&draft->random, 1, same(field->name, "quiet") ? MINUTE_MS : 3);
        return true;
    }
    *number = 0;
    return same(draft->owner, "file_step") && same(field->name, "approvals") &&
           draft->place.review == BY_SILENCE && chance(&draft->random, 85);
}

bool reviewing_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    static const char *const conditions[] = {"approve >= 1",
                                             "approve > object",
                                             "object < 1",
                                             "approve >= 1/3 of roll",
                                             "approve >= 1/4 of seats",
                                             "missing <= 2/3 of roll",
                                             "approve + object >= 2",
                                             "approve >= 2 by weight",
                                             "approve >= 1/4 of roll by weight",
                                             "object < 1/3 of roll by weight",
                                             "approve >= 2 by affiliation",
                                             "missing < roll by affiliation",
                                             "approve in general >= 1",
                                             "object in council < 1",
                                             "missing in council <= 1/2 of seats in council"};
    if (!same(draft->owner, "file_step conditions")) {
        return false;
    }
    (void)field;
    fitting_append(
        text, "%s",
        conditions[sim_random_below(&draft->random, sizeof conditions / sizeof conditions[0])]);
    return true;
}
