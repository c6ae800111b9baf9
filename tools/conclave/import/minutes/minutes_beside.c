/* Finds entries beside the answers in a ballot that may change them: a revised vote, answers in
 * another place, a separate veto. The reader does not use these entries, so they are problems. */
#include <string.h>
#include <strings.h>

#include "import/minutes/minutes_internal.h"

static const char ids[] = "proposal_id|question_id|proposal|question|motion|id";

/* Returns whether a key names an earlier answer or a statistic: "previous_vote", "averageScore". */
static bool is_history(const char *key)
{
    return minutes_key_has(
        key, "previous|former|earlier|original|initial|average|mean|total|count|highest|lowest");
}

static bool is_answer(const json_t *value)
{
    uint32_t score;
    enum minutes_choice vote = minutes_vote(value);
    return vote == MINUTES_YES || vote == MINUTES_NO ||
           minutes_score(value, &score) == MINUTES_SCORED;
}

/* Returns whether an object is an answer, such as {"proposal_id": "P-1", "new_vote": "REJECT"}, or
 * a map of answers, such as {"P-1": "REJECT"}. */
static bool holds_answer(const struct minutes *minutes, const json_t *object)
{
    bool named = minutes_field(object, ids) != NULL;
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)object, key, value)
    {
        bool answer = named ? minutes_key_has(key, "vote|answer|choice|score|points|weight") &&
                                  !is_history(key)
                            : minutes_question_at(minutes, key) >= 0;
        if (answer && is_answer(value)) {
            return true;
        }
    }
    return false;
}

bool minutes_has_answers(const struct minutes *minutes, const json_t *value)
{
    ASSERT(minutes != NULL);
    size_t i;
    const char *key;
    json_t *item;
    json_array_foreach(value, i, item)
    {
        if (minutes_has_answers(minutes, item)) {
            return true;
        }
    }
    json_object_foreach((json_t *)value, key, item)
    {
        if (!is_history(key) && minutes_has_answers(minutes, item)) {
            return true;
        }
    }
    return json_is_object(value) && holds_answer(minutes, value);
}

/* Returns whether a map has remarks on the questions instead of answers: "confidence": {"P-1":
 * 8}. */
static bool is_remark(const char *key, const json_t *value)
{
    return json_is_object(value) && minutes_field(value, ids) == NULL &&
           minutes_key_has(key, "confiden|priorit|importan|expected|predict|comment|reason|"
                                "rationale|note|spent|effort");
}

/* Returns whether a ballot's entry has a veto. A right to veto, such as "can_veto": true, is not a
 * veto. */
static bool is_veto(const char *key, const json_t *value)
{
    return minutes_key_has(key, "veto") &&
           !minutes_key_has(key, "canveto|mayveto|vetoright|vetopower") && !json_is_number(value) &&
           minutes_is_set(value);
}

const char *minutes_other_answers(const struct minutes *minutes, const json_t *ballot,
                                  const json_t *list)
{
    ASSERT(minutes != NULL);
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)ballot, key, value)
    {
        if (value != list && !is_history(key) && !is_remark(key, value) &&
            (is_veto(key, value) || minutes_has_answers(minutes, value))) {
            return key;
        }
    }
    return NULL;
}

/* Returns whether `value` is a valid answer that differs from `parsed`. */
static bool differs(const json_t *value, const struct minutes_answer *parsed,
                    enum minutes_method method)
{
    uint32_t score = 0;
    enum minutes_choice choice = method == MINUTES_SCORE ? minutes_score(value, &score)
                                                         : minutes_vote(value);
    return choice > MINUTES_LEFT_OUT && (choice != parsed->choice || score != parsed->score);
}

/* Returns whether a value beside the answer changes how it counts: an objection, an abstention, a
 * weight other than 1, or another scale. */
static bool denies(const char *key, const json_t *value, const struct minutes_answer *parsed,
                   enum minutes_method method)
{
    static const char objections[] = "block|blocked|blocking|objection|paramount_objection|abstain|"
                                     "abstained";
    return (minutes_key_is(key, objections) && minutes_is_set(value)) ||
           (minutes_key_is(key, "vote_weight|voting_weight|voting_power") &&
            !minutes_is_one(value)) ||
           (method == MINUTES_SCORE && parsed->choice == MINUTES_SCORED &&
            minutes_key_is(key, "out_of|max|max_score|maximum|scale") &&
            !minutes_scale_fits(value));
}

/* Returns whether a value beside an answer is a flag, a remark or a duration, not another answer:
 * "changed": "no", "revision": 2, "seconds_spent": 8. */
static bool is_flag(const char *key, const json_t *value)
{
    const char *text = json_string_value(value);
    return json_is_boolean(value) ||
           minutes_key_has(key, "seconds|comment|reason|suggested|requested") ||
           (text != NULL && (strcasecmp(text, "yes") == 0 || strcasecmp(text, "no") == 0) &&
            minutes_key_is(key, "changed|updated|corrected|amended")) ||
           (json_is_number(value) && minutes_key_is(key, "revision|revision_number"));
}

const char *minutes_changing_key(const json_t *answer, const struct minutes_answer *parsed,
                                 enum minutes_method method)
{
    static const char changes[] = "chang|revis|final|newvote|newscore|newweight|newanswer|correct|"
                                  "amend|updat|second|latest";
    const char *same = method == MINUTES_SCORE ? "score|points|rating|grade"
                                               : "vote|answer|choice|decision|position|support";
    ASSERT(parsed != NULL);
    const char *void_key = parsed->choice > MINUTES_ABSTAIN ? minutes_void_key(answer) : NULL;
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)answer, key, value)
    {
        bool other = minutes_key_is(key, same) ||
                     (minutes_key_has(key, changes) && !is_flag(key, value));
        if ((other && differs(value, parsed, method)) ||
            (parsed->choice > MINUTES_ABSTAIN && denies(key, value, parsed, method))) {
            return key;
        }
    }
    return void_key;
}
