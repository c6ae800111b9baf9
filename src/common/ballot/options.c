/* See options.h. */
#include "common/ballot/options.h"

/* Returns the index of the option with this id, or UINT32_MAX. */
static uint32_t find_option(const struct form_question *question, struct slice id)
{
    for (uint32_t i = 0; i < question->option_count; i++) {
        if (slice_equal(question->options[i], id)) {
            return i;
        }
    }
    return UINT32_MAX;
}

/* Finds the index of the option that `value` names. If the policy lets voters rank `none`, its
 * index follows that of the last option. Refuses an unknown option, and a value that is not an
 * id. */
static enum conclave_code find_place(const struct options_check *check, const msgpack_object *value,
                                     uint32_t *place)
{
    const struct form_question *question = check->question;
    struct slice id;
    *place = 0;
    if (codec_get_string(value, &id) != CONCLAVE_OK) {
        return form_refuse(check->error, REFUSAL_ANSWER_NOT_OPTIONS, .question = question->id);
    }
    uint32_t found = slice_is_text(id, "none") && question->has_none ? question->option_count
                                                                     : find_option(question, id);
    if (found == UINT32_MAX) {
        return form_refuse(check->error, REFUSAL_OPTION_UNKNOWN, .value = id,
                           .question = question->id);
    }
    *place = found;
    return CONCLAVE_OK;
}

/* Returns the id of an option for a message. */
static struct slice id_of(const struct options_check *check, uint32_t place)
{
    return place == check->question->option_count ? slice_of_text("none")
                                                  : check->question->options[place];
}

/* Sets the rank of an option. Refuses an option that is ranked twice. */
static enum conclave_code set_rank(const struct options_check *check, const msgpack_object *value,
                                   uint16_t rank)
{
    uint32_t place;
    TRY(find_place(check, value, &place));
    if (check->answer->values[place] != 0) {
        return form_refuse(check->error, REFUSAL_OPTION_TWICE, .value = id_of(check, place),
                           .question = check->question->id);
    }
    check->answer->values[place] = rank;
    return CONCLAVE_OK;
}

static enum conclave_code read_approvals(const struct options_check *check,
                                         const msgpack_object *items, uint32_t count)
{
    uint32_t most = check->question->most;
    if (most > 0 && count > most) {
        return form_refuse(check->error, REFUSAL_OPTIONS_OVER_MOST, .got = count, .limit = most,
                           .question = check->question->id);
    }
    for (uint32_t i = 0; i < count; i++) {
        TRY(set_rank(check, &items[i], 1));
    }
    return CONCLAVE_OK;
}

/* Gives the same rank to each option of an array. */
static enum conclave_code read_equals(const struct options_check *check,
                                      const msgpack_object *array, uint16_t rank, uint32_t *ranked)
{
    const msgpack_object *items;
    uint32_t count;
    enum conclave_code code = codec_get_array(array, 1, UINT32_MAX, &items, &count);
    if (code != CONCLAVE_OK) {
        return form_refuse(check->error, REFUSAL_ANSWER_NOT_OPTIONS,
                           .question = check->question->id);
    }
    if (check->question->method == FORM_STV && count > 1) {
        return form_refuse(check->error, REFUSAL_RANKS_EQUAL, .question = check->question->id);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        code = set_rank(check, &items[i], rank);
    }
    *ranked += count;
    return code;
}

static enum conclave_code read_ranking(const struct options_check *check,
                                       const msgpack_object *items, uint32_t count)
{
    const struct form_question *question = check->question;
    uint32_t ranked = 0;
    for (uint32_t i = 0; i < count; i++) {
        /* Cap the rank so that it fits. A ranking that reaches the cap must name some option twice,
         * so set_rank refuses it anyway. */
        uint16_t rank = (uint16_t)(i < FORM_PLACES ? i + 1 : FORM_PLACES);
        if (items[i].type == MSGPACK_OBJECT_ARRAY) {
            TRY(read_equals(check, &items[i], rank, &ranked));
        } else {
            TRY(set_rank(check, &items[i], rank));
            ranked++;
        }
    }
    bool skips = question->method == FORM_RANKED && question->skips_unranked;
    if (ranked < (skips ? 2u : 1u)) {
        return form_refuse(check->error, skips ? REFUSAL_RANKING_SHORT : REFUSAL_RANKING_EMPTY,
                           .question = check->question->id);
    }
    return CONCLAVE_OK;
}

/* Reads the score of one option, and adds the option to `scored`. */
static enum conclave_code read_score(const struct options_check *check,
                                     const msgpack_object_kv *pair, uint32_t *scored)
{
    const struct form_question *question = check->question;
    uint32_t place;
    uint64_t score;
    TRY(find_place(check, &pair->key, &place));
    ASSERT(place < question->option_count); /* `none` cannot be scored */
    if ((*scored >> place & 1u) != 0) {
        return form_refuse(check->error, REFUSAL_OPTION_TWICE, .value = id_of(check, place),
                           .question = question->id);
    }
    if (codec_get_u64(&pair->val, &score) != CONCLAVE_OK || score < question->score_min ||
        score > question->score_max) {
        return form_refuse(check->error, REFUSAL_OPTION_SCORE, .value = id_of(check, place),
                           .least = question->score_min, .limit = question->score_max,
                           .question = question->id);
    }
    check->answer->values[place] = (uint16_t)score;
    *scored |= 1u << place;
    return CONCLAVE_OK;
}

/* Reads the scores. Every option needs one, because sums are only comparable if they have the same
 * voters. */
static enum conclave_code read_scores(const struct options_check *check,
                                      const msgpack_object_map *map)
{
    const struct form_question *question = check->question;
    uint32_t scored = 0;
    for (uint32_t i = 0; i < map->size; i++) {
        TRY(read_score(check, &map->ptr[i], &scored));
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        if ((scored >> i & 1u) == 0) {
            return form_refuse(check->error, REFUSAL_OPTION_UNSCORED, .value = id_of(check, i),
                               .question = question->id);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code options_read_answer(const struct options_check *check,
                                       const msgpack_object *value)
{
    enum form_method method = check->question->method;
    const msgpack_object *items;
    uint32_t count;
    if (method == FORM_SCORE) {
        return value->type == MSGPACK_OBJECT_MAP
                   ? read_scores(check, &value->via.map)
                   : form_refuse(check->error, REFUSAL_ANSWER_NOT_SCORES,
                                 .question = check->question->id);
    }
    if (codec_get_array(value, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return form_refuse(check->error, REFUSAL_ANSWER_NOT_OPTIONS,
                           .question = check->question->id);
    }
    return method == FORM_APPROVAL ? read_approvals(check, items, count)
                                   : read_ranking(check, items, count);
}

/* --- Vetoes and reviews --- */

enum conclave_code options_read_vetoes(const struct options_check *check,
                                       const msgpack_object *value)
{
    const struct form_question *question = check->question;
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(value, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return form_refuse(check->error, REFUSAL_VETO_NOT_OPTIONS, .question = question->id);
    }
    for (uint32_t i = 0; i < count; i++) {
        uint32_t place;
        TRY(find_place(check, &items[i], &place));
        bool approves = question->method == FORM_APPROVAL && check->answer->values[place] > 0;
        if (place == question->option_count || approves) {
            return form_refuse(check->error, REFUSAL_VETO_OF_OPTION, .value = id_of(check, place),
                               .question = question->id);
        }
        check->answer->vetoes |= 1u << place;
    }
    return CONCLAVE_OK;
}

enum conclave_code options_read_reviews(const struct options_check *check,
                                        const msgpack_object *value)
{
    const struct form_question *question = check->question;
    if (value->type != MSGPACK_OBJECT_MAP) {
        return form_refuse(check->error, REFUSAL_REVIEW_NOT_OPTIONS, .question = question->id);
    }
    for (uint32_t i = 0; i < value->via.map.size; i++) {
        const msgpack_object_kv *pair = &value->via.map.ptr[i];
        uint32_t place;
        struct slice review = slice_of("", 0);
        TRY(find_place(check, &pair->key, &place));
        bool is_text = codec_get_string(&pair->val, &review) == CONCLAVE_OK;
        bool approves = is_text && slice_is_text(review, "approve");
        uint32_t bit = place < question->option_count ? 1u << place : 0;
        if (bit == 0 || (!approves && !slice_is_text(review, "object"))) {
            return form_refuse(check->error, REFUSAL_REVIEW_UNKNOWN, .value = review,
                               .question = question->id);
        }
        if (((check->answer->approvals | check->answer->objections) & bit) != 0) {
            return form_refuse(check->error, REFUSAL_OPTION_TWICE, .value = id_of(check, place),
                               .question = question->id);
        }
        check->answer->approvals |= approves ? bit : 0;
        check->answer->objections |= approves ? 0 : bit;
    }
    return CONCLAVE_OK;
}
