/* See ballot_arguments.h. */
#include "services/mcp/ballot_arguments.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "services/mcp/quote.h"
#include "shared/ballots/reasons.h"

void ballot_arguments_add(json_t *properties, json_t *required)
{
    /* The JSON Schema of `answers`. A property has no `type` if it accepts several types. */
    static const char text[] =
        "{\"type\": \"array\", \"minItems\": 1, \"description\": \"Your whole ballot\", \"items\": "
        "{\"type\": \"object\", \"properties\": "
        "{\"question\": {\"type\": \"string\", \"description\": \"Its id\"}, \"answer\": "
        "{\"description\": \"yes, no, abstain, a score such as 7, or options such as x,y: see "
        "`answers` in poll_get\"}, \"why\": {\"type\": \"string\", \"description\": \"Your own "
        "reason\"}, \"veto\": {\"description\": \"true to veto it, or "
        "the options to veto, if the rule lets you; `why` must justify it\"}, \"review\": "
        "{\"description\": \"Your review as an expert, if the rule has experts: approve or object; "
        "for options x:approve,y:object\"}}, \"required\": [\"question\"], "
        "\"additionalProperties\": false}}";
    json_t *answers = json_loads(text, 0, NULL);
    ASSERT(answers != NULL);
    (void)json_object_set_new(properties, "answers", answers);
    (void)json_array_append_new(required, json_string("answers"));
}

/* Returns a value as people type it: "yes", "7", "fox=owl,cat" or "fox:7,owl:3". A missing value is
 * "". */
static const char *type_value(struct answer value)
{
    const char *given = json_string_value(value.json);
    json_t *parsed =
        given != NULL && (given[0] == '[' || given[0] == '{') ? json_loads(given, 0, NULL) : NULL;
    if (given != NULL && parsed == NULL) {
        return given;
    }
    if (json_is_real(value.json) || json_is_boolean(value.json)) {
        return quote_dump(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(15));
    }
    return option_answer_text(parsed == NULL ? value : answer_own(value.scope, parsed));
}

/* --- Questions with several options --- */

static bool read_options(struct draft *draft, struct draft_answer *answer, struct answer question,
                         struct answer item)
{
    const char *problem = "";
    const char *choice = type_value(answer_at(item, "answer"));
    bool good = choice[0] == '\0' || draft_set_options(answer, question, NULL, choice, &problem);
    const char *veto = good ? type_value(answer_at(item, "veto")) : "";
    if (strcasecmp(veto, "true") == 0) {
        problem = "name the options to veto in `veto`, such as x,y";
        good = false;
    } else if (strcasecmp(veto, "false") == 0) {
        answer->withdraws_veto = true;
    } else if (veto[0] != '\0') {
        good = draft_set_vetoes(answer, question, NULL, veto, &problem);
    }
    const char *review = good ? type_value(answer_at(item, "review")) : "";
    good = good &&
           (review[0] == '\0' || draft_set_reviews(answer, question, NULL, review, &problem));
    if (!good) {
        draft->problem = scope_format(draft->scope, "%s: %s", answer->question, problem);
    }
    return good;
}

/* --- Other questions --- */

static bool read_veto(struct draft *draft, struct draft_answer *answer, const char *veto)
{
    answer->veto = strcasecmp(veto, "true") == 0;
    answer->withdraws_veto = strcasecmp(veto, "false") == 0;
    if (answer->veto || answer->withdraws_veto || veto[0] == '\0') {
        return true;
    }
    draft->problem =
        scope_format(draft->scope, "%s: `veto` must be true or false", answer->question);
    return false;
}

static bool read_choice(struct draft *draft, struct draft_answer *answer, struct answer item)
{
    static const char *const reviews[] = {"approve", "object"};
    const char *choice = type_value(answer_at(item, "answer"));
    if ((choice[0] != '\0' && !draft_set_choice(draft, answer, choice)) ||
        !read_veto(draft, answer, type_value(answer_at(item, "veto")))) {
        return false;
    }
    const char *review = type_value(answer_at(item, "review"));
    for (size_t i = 0; i < sizeof reviews / sizeof reviews[0]; i++) {
        review = strcasecmp(review, reviews[i]) == 0 ? reviews[i] : review;
    }
    return review[0] == '\0' || draft_set_review(draft, answer, review);
}

/* --- The ballot --- */

static bool read_answer(struct draft *draft, struct answer poll, struct answer item)
{
    const char *id = answer_text(item, "question");
    const char *why = answer_text(item, "why");
    struct answer question = reasons_question(poll, id);
    size_t before = draft->answer_count;
    struct draft_answer *answer = draft_answer(draft, slice_of_text(id));
    if (answer == NULL) {
        return false;
    }
    if (draft->answer_count == before) {
        draft->problem = scope_format(draft->scope, "%s is answered twice", id);
        return false;
    }
    if (!(option_question(question) ? read_options(draft, answer, question, item)
                                    : read_choice(draft, answer, item))) {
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

static int compare_questions(const void *a, const void *b)
{
    const struct draft_answer *left = a;
    const struct draft_answer *right = b;
    return strcmp(left->question, right->question);
}

bool ballot_arguments_read(struct draft *draft, struct answer poll, struct answer answers)
{
    ASSERT(draft != NULL && poll.json != NULL);
    answer_foreach (item, answers, "") {
        if (!read_answer(draft, poll, item)) {
            return false;
        }
    }
    qsort(draft->answers, draft->answer_count, sizeof draft->answers[0], compare_questions);
    return true;
}
