/* See ballot_arguments.h. */
#include "agents/ballot_arguments.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/json/convert.h"
#include "voting/reasons.h"

void ballot_arguments_add(json_t *properties, json_t *required)
{
    /* Values without a `type` can have several forms. */
    static const char text[] =
        "{\"type\": \"array\", \"minItems\": 1, \"description\": \"Your whole ballot: it replaces "
        "your earlier one as a whole\", \"items\": {\"type\": \"object\", \"properties\": "
        "{\"question\": {\"type\": \"string\", \"description\": \"Its id\"}, \"answer\": "
        "{\"description\": \"yes, no, abstain, a score such as 7, or options such as x,y: see "
        "`answers` in poll_get\"}, \"why\": {\"type\": \"string\", \"description\": \"Your own "
        "reason, which everybody can read\"}, \"veto\": {\"description\": \"true to veto it, or "
        "the options to veto, if the rule lets you; `why` must justify it\"}, \"review\": "
        "{\"description\": \"Your review as an expert, if the rule has experts: approve or object; "
        "for options x:approve,y:object\"}}, \"required\": [\"question\"], "
        "\"additionalProperties\": false}}";
    json_t *answers = json_loads(text, 0, NULL);
    ASSERT(answers != NULL);
    (void)json_object_set_new(properties, "answers", answers);
    (void)json_array_append_new(required, json_string("answers"));
}

/* Writes a value as people type it: "yes", "7", "fox=owl,cat" or "fox:7,owl:3". A missing value is
 * "". */
static const char *type_value(struct scope *scope, const json_t *value)
{
    const char *given = json_string_value(value);
    json_t *parsed =
        given != NULL && (given[0] == '[' || given[0] == '{') ? json_loads(given, 0, NULL) : NULL;
    if (given != NULL && parsed == NULL) {
        return given;
    }
    const char *text;
    if (json_is_real(value) || json_is_boolean(value)) {
        char *number = json_dumps(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(15));
        text = scope_format(scope, "%s", number == NULL ? "?" : number);
        free(number);
    } else {
        text = option_answer_text(answer_borrow(scope, parsed == NULL ? value : parsed));
    }
    json_decref(parsed);
    return text;
}

/* --- Questions with several options --- */

static bool take_options(struct draft *draft, struct draft_answer *answer, struct answer question,
                         const json_t *item)
{
    const char *problem = "";
    const char *choice = type_value(draft->scope, json_object_get(item, "answer"));
    bool good = choice[0] == '\0' || draft_set_options(answer, question, NULL, choice, &problem);
    const char *veto = good ? type_value(draft->scope, json_object_get(item, "veto")) : "";
    if (strcasecmp(veto, "true") == 0) {
        problem = "name the options to veto in `veto`, such as x,y";
        good = false;
    } else if (veto[0] != '\0' && strcasecmp(veto, "false") != 0 && strcmp(veto, "none") != 0) {
        good = draft_set_vetoes(answer, question, NULL, veto, &problem);
    }
    const char *review = good ? type_value(draft->scope, json_object_get(item, "review")) : "";
    good = good &&
           (review[0] == '\0' || draft_set_reviews(answer, question, NULL, review, &problem));
    if (!good) {
        draft->problem = scope_format(draft->scope, "%s: %s", answer->question, problem);
    }
    return good;
}

/* --- Other questions --- */

static bool take_veto(struct draft *draft, struct draft_answer *answer, const char *veto)
{
    answer->veto = strcasecmp(veto, "true") == 0;
    if (answer->veto || veto[0] == '\0' || strcasecmp(veto, "false") == 0) {
        return true;
    }
    draft->problem =
        scope_format(draft->scope, "%s: `veto` must be true or false", answer->question);
    return false;
}

static bool take_choice(struct draft *draft, struct draft_answer *answer, const json_t *item)
{
    static const char *const reviews[] = {"approve", "object"};
    const char *choice = type_value(draft->scope, json_object_get(item, "answer"));
    if ((choice[0] != '\0' && !draft_set_choice(draft, answer, choice)) ||
        !take_veto(draft, answer, type_value(draft->scope, json_object_get(item, "veto")))) {
        return false;
    }
    const char *review = type_value(draft->scope, json_object_get(item, "review"));
    for (size_t i = 0; i < sizeof reviews / sizeof reviews[0]; i++) {
        review = strcasecmp(review, reviews[i]) == 0 ? reviews[i] : review;
    }
    return review[0] == '\0' || draft_set_review(draft, answer, review);
}

/* --- The ballot --- */

static bool take_answer(struct draft *draft, const json_t *poll, const json_t *item)
{
    const char *id = convert_text(item, "question");
    const char *why = convert_text(item, "why");
    struct answer question = reasons_question(answer_borrow(draft->scope, poll), id);
    size_t before = draft->answer_count;
    struct draft_answer *answer = draft_answer(draft, slice_of_text(id));
    if (answer == NULL) {
        return false;
    }
    if (draft->answer_count == before) {
        draft->problem = scope_format(draft->scope, "%s is answered twice", id);
        return false;
    }
    if (!(option_question(question) ? take_options(draft, answer, question, item)
                                    : take_choice(draft, answer, item))) {
        return false;
    }
    if (answer->choice[0] == '\0' && answer->review[0] == '\0') {
        draft->problem = scope_format(draft->scope, "%s has no `answer`", id);
        return false;
    }
    if (why[0] != '\0') {
        draft_set_why(draft, answer, why);
    }
    return true;
}

static int by_question(const void *a, const void *b)
{
    const struct draft_answer *left = a;
    const struct draft_answer *right = b;
    return strcmp(left->question, right->question);
}

bool ballot_arguments_take(struct draft *draft, const json_t *poll, const json_t *answers)
{
    ASSERT(draft != NULL && poll != NULL);
    for (size_t i = 0; i < json_array_size(answers); i++) {
        if (!take_answer(draft, poll, json_array_get(answers, i))) {
            return false;
        }
    }
    qsort(draft->answers, draft->answer_count, sizeof draft->answers[0], by_question);
    return true;
}
