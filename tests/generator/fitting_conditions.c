/* See fitting_conditions.h. */
#include "generator/fitting_conditions.h"

#include "generator/fitting.h"

#define PICK(array_) (array_)[sim_random_below(&draft->random, sizeof(array_) / sizeof(array_)[0])]

/* The bits of draft_place.policy. */
enum {
    HAS_CONDITIONS = 1,
    COUNTS_VETOES = 2,
    CLOSES_EARLY = 4,
    HAS_SCORES = 8
};

static bool has_field(const struct draft *draft, const char *name)
{
    const struct schema_field *field = draft->fields;
    while (field->name != NULL && !same(field->name, name)) {
        field++;
    }
    return field->name != NULL;
}

static uint32_t choose_form(struct draft *draft)
{
    if (!draft->place.in_file || draft->plain) {
        return 0;
    }
    uint32_t form = has_field(draft, "max") ? HAS_SCORES : 0;
    form |= chance(&draft->random, 50) ? HAS_CONDITIONS : 0;
    form |= has_field(draft, "close_when") && chance(&draft->random, 25) ? CLOSES_EARLY : 0;
    bool may_veto = (form & HAS_CONDITIONS) != 0 && has_field(draft, "veto");
    return form | (may_veto && chance(&draft->random, 25) ? COUNTS_VETOES : 0);
}

bool conditions_presence(struct draft *draft, const struct schema_field *field, unsigned *percent)
{
    static const struct {
        const char *owner, *field;
        uint32_t form;
        unsigned with, without; /* the field's chance in percent, with and without that bit */
    } table[] = {{"policy", "conditions", HAS_CONDITIONS, 100, 0},
                 {"policy", "close_when", CLOSES_EARLY, 100, 0},
                 {"policy", "min_open_ms", CLOSES_EARLY, 50, 0},
                 {"policy", "pass", HAS_CONDITIONS, 30, 100},
                 {"policy veto", "share_of", COUNTS_VETOES, 0, 100},
                 {"policy veto", "reject", COUNTS_VETOES, 0, 100},
                 {"policy veto", "revise", COUNTS_VETOES, 0, 100}};
    const bool in_policy = same(draft->owner, "policy");
    if (in_policy && same(field->name, "conditions")) { /* the first optional key */
        draft->place.policy = choose_form(draft);
    }
    const uint32_t form = draft->place.policy;
    if (in_policy && same(field->name, "pass") && has_field(draft, "unranked")) {
        return false; /* a ranking has a default */
    }
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        if (same(table[i].owner, draft->owner) && same(table[i].field, field->name)) {
            *percent = (form & table[i].form) != 0 ? table[i].with : table[i].without;
            return true;
        }
    }
    if (in_policy && same(field->name, "early_close") &&
        (form & (HAS_CONDITIONS | CLOSES_EARLY)) == CLOSES_EARLY) {
        *percent = 40;
        return true;
    }
    bool needs_veto = same(field->name, "veto") && (form & COUNTS_VETOES) != 0;
    bool is_excluded = (same(field->name, "early_close") && (form & HAS_CONDITIONS) != 0) ||
                       (same(field->name, "base") && (form & HAS_CONDITIONS) != 0);
    *percent = needs_veto ? 100 : 3;
    return in_policy && (needs_veto || is_excluded);
}

bool conditions_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    static const char *const on_votes[] = {"yes > no",
                                           "yes >= 2",
                                           "yes >= 2/3 of yes + no by weight",
                                           "yes >= 1/5 of seats",
                                           "yes >= 2 by affiliation",
                                           "no in council <= 1/2 of roll in council",
                                           "yes in general >= no else to_revision",
                                           "yes + abstain > 1/9 of roll by weight else no_quorum"};
    static const char *const on_scores[] = {"score >= 1/2 of max_score",
                                            "score > 1/3 of max_score by weight else to_revision",
                                            "score in council + score >= 3"};
    static const char *const on_turnout[] = {
        "present >= 1/5 of roll else no_quorum", "present >= 2 else no_quorum",
        "missing < roll by affiliation", "missing in general <= 3/4 of seats in general",
        "abstain < 2"};
    static const char *const on_vetoes[] = {"veto < 1 else rejected_by_veto",
                                            "veto <= 1/3 of present by weight else to_revision"};
    const uint32_t form = draft->place.policy;
    const bool closes = same(draft->owner, "policy") && same(field->name, "close_when");
    if (!closes && !same(draft->owner, "policy conditions")) {
        return false;
    }
    const char *chosen;
    if (closes) {
        static const char *const endings[] = {"present >= 2", "missing < 1/2 of roll",
                                              "present in council >= 1 by weight"};
        chosen = PICK(endings);
    } else if (draft->position > 0 && chance(&draft->random, 50)) {
        chosen = PICK(on_turnout);
    } else if (draft->position == 0 && (form & COUNTS_VETOES) != 0) {
        chosen = PICK(on_vetoes);
    } else {
        chosen = (form & HAS_SCORES) != 0 ? PICK(on_scores) : PICK(on_votes);
    }
    fitting_append(text, "%s", chosen);
    return true;
}
