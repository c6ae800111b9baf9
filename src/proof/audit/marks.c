/* See marks.h. */
#include "proof/audit/marks.h"

#define UNKNOWN UINT32_MAX

static const char not_an_option[] = "it names something that is no option";
static const char named_twice[] = "it names an option twice";

/* Returns the index of the option `id`. If `none` can be ranked, its index follows that of the last
 * option. */
static uint32_t place_of(const struct audit_question *question, const msgpack_object *id)
{
    for (uint32_t i = 0; i < question->contest.options; i++) {
        if (value_is(id, question->options[i].id)) {
            return i;
        }
    }
    return question->rule.none && value_is(id, "none") ? question->contest.options : UNKNOWN;
}

/* Sets the value of an option that has none yet. */
static const char *mark(const struct audit_question *question, const msgpack_object *id,
                        uint32_t value, struct audit_marks *marks)
{
    uint32_t place = place_of(question, id);
    if (place == UNKNOWN) {
        return not_an_option;
    }
    if (marks->values[place] != 0) {
        return named_twice;
    }
    marks->values[place] = (uint16_t)value;
    return NULL;
}

static const char *read_scores(const struct audit_question *question, const msgpack_object *map,
                               struct audit_marks *marks)
{
    if (map->type != MSGPACK_OBJECT_MAP || map->via.map.size != question->contest.options) {
        return "it does not have a score for each option";
    }
    for (uint32_t i = 0; i < question->contest.options; i++) {
        uint64_t score = value_u64(value_get(map, question->options[i].id), UINT64_MAX);
        if (score < question->rule.min || score > question->rule.max) {
            return "a score is missing or out of range";
        }
        marks->values[i] = (uint16_t)score;
    }
    return NULL;
}

/* Reads a ranking. The options of an inner array share a rank. */
static const char *read_ranking(const struct audit_question *question, const msgpack_object *list,
                                struct audit_marks *marks)
{
    bool single = question->rule.method == AUDIT_METHOD_STV;
    uint32_t ranked = 0;
    const char *wrong = NULL;
    for (uint32_t rank = 1; wrong == NULL && rank <= value_count(list); rank++) {
        const msgpack_object *item = value_item(list, rank - 1);
        bool shared = item->type == MSGPACK_OBJECT_ARRAY;
        uint32_t count = shared ? value_count(item) : 1;
        if (count == 0 || (single && count > 1)) {
            return "a rank does not have the right number of options";
        }
        for (uint32_t i = 0; wrong == NULL && i < count; i++) {
            wrong = mark(question, shared ? value_item(item, i) : item, rank, marks);
        }
        ranked += count;
    }
    bool skips = question->rule.method == AUDIT_METHOD_RANKED && question->rule.skips_unranked;
    return wrong != NULL || ranked >= (skips ? 2u : 1u) ? wrong : "it ranks too few options";
}

const char *audit_marks_choose(const struct audit_question *question, const msgpack_object *answer,
                               struct audit_marks *marks)
{
    const struct audit_rule *rule = &question->rule;
    const char *wrong = NULL;
    if (rule->method == AUDIT_METHOD_SCORE) {
        return read_scores(question, answer, marks);
    }
    if (answer->type != MSGPACK_OBJECT_ARRAY) {
        return "it is no list of options";
    }
    if (rule->method != AUDIT_METHOD_APPROVAL) {
        return read_ranking(question, answer, marks);
    }
    if (rule->most != 0 && value_count(answer) > rule->most) {
        return "it approves more options than one ballot may";
    }
    for (uint32_t i = 0; wrong == NULL && i < value_count(answer); i++) {
        wrong = mark(question, value_item(answer, i), 1, marks);
    }
    return wrong;
}

static const char *read_reviews(const struct audit_question *question, const msgpack_object *map,
                                struct audit_marks *marks)
{
    if (map->type != MSGPACK_OBJECT_MAP) {
        return "its reviews do not name options";
    }
    for (uint32_t i = 0; i < map->via.map.size; i++) {
        const msgpack_object_kv *pair = &map->via.map.ptr[i];
        uint32_t place = place_of(question, &pair->key);
        bool approves = value_is(&pair->val, "approve");
        if (place >= question->contest.options) {
            return not_an_option;
        }
        if (audit_set_has(marks->approvals | marks->objections, place)) {
            return named_twice;
        }
        if (!approves && !value_is(&pair->val, "object")) {
            return "a review is neither for nor against an option";
        }
        *(approves ? &marks->approvals : &marks->objections) |= 1u << place;
    }
    return NULL;
}

const char *audit_marks_gates(const struct audit_question *question, const msgpack_object *map,
                              struct audit_marks *marks)
{
    const msgpack_object *vetoes = value_get(map, "veto");
    const msgpack_object *reviews = value_get(map, "review");
    if (vetoes != NULL && vetoes->type != MSGPACK_OBJECT_ARRAY) {
        return "its vetoes do not name options";
    }
    for (uint32_t i = 0; i < value_count(vetoes); i++) {
        uint32_t place = place_of(question, value_item(vetoes, i));
        if (place >= question->contest.options) {
            return not_an_option;
        }
        if (question->rule.method == AUDIT_METHOD_APPROVAL && marks->values[place] != 0) {
            return "it vetoes an option that it approves";
        }
        marks->vetoes |= 1u << place;
    }
    return reviews == NULL ? NULL : read_reviews(question, reviews, marks);
}
