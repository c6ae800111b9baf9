/* An independent implementation of the rules for questions with options and their ballots. */
#include "sim/sim_options.h"

#include "sim/sim_unpack.h"

/* --- Policies and questions --- */

void sim_options_begin(struct sim_model *model)
{
    /* As docs/reference/SEMANTICS.md has them. `seats` is missing, because the model knows stv only
     * with the listed order for ties. */
    static const struct sim_policy presets[] = {
        {"approval", {.approval = true, .base = 'd', .pass = {1, 2}, .max = 1}},
        {"ranked", {.ranked = true, .none = true, .pass = {1, 2}, .max = 1}},
        {"ranked-election", {.ranked = true, .skip = true, .pass = {1, 2}, .max = 1}},
    };
    for (size_t i = 0; i < sizeof presets / sizeof presets[0]; i++) {
        ASSERT(model->policy_count < SIM_MEMBERS);
        struct sim_policy *policy = &model->policies[model->policy_count++];
        *policy = presets[i];
        policy->rule.quorum = 'h';
        policy->rule.quorum_share = (struct sim_share){1, 2};
    }
}

bool sim_options_needed(const struct sim_rule *rule)
{
    return rule->approval || rule->ranked || rule->stv;
}

void sim_options_rule(const msgpack_object *policy, struct sim_rule *rule)
{
    const msgpack_object *method = unpack_get(policy, "method");
    const msgpack_object *none = unpack_get(policy, "none");
    rule->approval = unpack_is(method, "approval");
    rule->ranked = unpack_is(method, "ranked");
    rule->stv = unpack_is(method, "stv");
    rule->most = unpack_u64(unpack_get(policy, "most"), 0);
    rule->skip = unpack_is(unpack_get(policy, "unranked"), "skip");
    rule->none = rule->ranked && (none == NULL || unpack_true(none));
    rule->listed = unpack_is(unpack_get(policy, "tie"), "listed");
    if (unpack_get(policy, "pass") == NULL) { /* more than half prefer the option to `none` */
        rule->pass = (struct sim_share){1, 2};
    }
}

bool sim_options_open(struct sim_poll *poll, unsigned question, const msgpack_object *map)
{
    const struct sim_rule *rule = &poll->rules[question];
    const msgpack_object *options = unpack_get(map, "options");
    uint32_t count = unpack_size(options);
    if (count == 0) {
        return !sim_options_needed(rule);
    }
    ASSERT(count > 1 && count <= SIM_OPTIONS);
    for (uint32_t i = 0; i < count; i++) {
        struct slice id = unpack_bytes(unpack_get(unpack_item(options, i), "id"));
        ASSERT(id.size == 1);
        poll->options[question][i] = (char)id.data[0];
    }
    uint64_t seats = unpack_u64(unpack_get(map, "winners"), 1);
    poll->seats[question] = (unsigned)seats;
    bool has_gates = rule->veto || rule->experts;
    return seats <= count - (rule->stv ? 1 : 0) && (seats == 1 || !has_gates);
}

/* --- Answers --- */

/* An answer that is being read. */
struct reading {
    const struct sim_rule *rule;
    const char *options;
    struct sim_answer *given;
    unsigned count; /* options read so far */
};

/* Returns the place of an option, or of `none` if it can be ranked. Returns SIM_PLACES for other
 * ids. */
static unsigned place_of(const struct reading *reading, const msgpack_object *id)
{
    unsigned place = 0;
    while (reading->options[place] != '\0') {
        const char name[2] = {reading->options[place], '\0'};
        if (unpack_is(id, name)) {
            return place;
        }
        place++;
    }
    return reading->rule->none && unpack_is(id, "none") ? place : SIM_PLACES;
}

/* Gives an option its value. Returns false if there is no such option or it has a value already. */
static bool set_value(struct reading *reading, const msgpack_object *id, uint64_t value)
{
    unsigned place = place_of(reading, id);
    if (place == SIM_PLACES || reading->given->values[place] != 0) {
        return false;
    }
    reading->given->values[place] = value;
    reading->count++;
    return true;
}

static bool take_scores(struct reading *reading, const msgpack_object *map)
{
    const struct sim_rule *rule = reading->rule;
    bool fits = map->type == MSGPACK_OBJECT_MAP;
    for (uint32_t i = 0; fits && i < map->via.map.size; i++) {
        uint64_t score = unpack_u64(&map->via.map.ptr[i].val, UINT64_MAX);
        fits = score >= rule->min && score <= rule->max &&
               set_value(reading, &map->via.map.ptr[i].key, score);
    }
    return fits && reading->count == strlen(reading->options);
}

static bool take_options(struct reading *reading, const msgpack_object *array)
{
    const struct sim_rule *rule = reading->rule;
    for (uint32_t i = 0; i < unpack_size(array); i++) {
        const msgpack_object *item = unpack_item(array, i);
        uint32_t equals = unpack_size(item);
        if (equals > 1 && !rule->ranked) {
            return false;
        }
        for (uint32_t j = 0; j < equals; j++) {
            if (!set_value(reading, unpack_item(item, j), i + 1)) {
                return false;
            }
        }
        if (equals == 0 && !set_value(reading, item, rule->approval ? 1 : i + 1)) {
            return false;
        }
    }
    if (rule->approval) {
        return rule->most == 0 || reading->count <= rule->most;
    }
    return reading->count >= (rule->skip ? 2 : 1);
}

static bool take_vetoes(struct reading *reading, const msgpack_object *array)
{
    for (uint32_t i = 0; i < unpack_size(array); i++) {
        unsigned place = place_of(reading, unpack_item(array, i));
        if (place >= strlen(reading->options) ||
            (reading->rule->approval && reading->given->values[place] > 0)) {
            return false;
        }
        reading->given->vetoes[place] = true;
    }
    return true;
}

static bool take_reviews(struct reading *reading, const msgpack_object *map)
{
    for (uint32_t i = 0; i < map->via.map.size; i++) {
        unsigned place = place_of(reading, &map->via.map.ptr[i].key);
        if (place >= strlen(reading->options)) {
            return false;
        }
        reading->given->reviews[place] = unpack_is(&map->via.map.ptr[i].val, "approve") ? 1 : -1;
        reading->given->reviewed = true;
    }
    return true;
}

static bool take_choice(struct reading *reading, const msgpack_object *value)
{
    if (unpack_is(value, "abstain")) {
        reading->given->choice = SIM_ABSTAIN;
        return true;
    }
    reading->given->choice = SIM_CHOSEN;
    return reading->rule->score ? take_scores(reading, value) : take_options(reading, value);
}

bool sim_options_take(const struct sim_poll *poll, const struct sim_voter *voter, unsigned question,
                      const msgpack_object *map, struct sim_answer *given)
{
    const struct sim_rule *rule = &poll->rules[question];
    const msgpack_object *value = unpack_get(map, "a");
    const msgpack_object *vetoes = unpack_get(map, "veto");
    const msgpack_object *reviews = unpack_get(map, "review");
    size_t why_size = unpack_bytes(unpack_get(map, "why")).size;
    struct reading reading = {.rule = rule, .options = poll->options[question], .given = given};
    if (value != NULL && (!voter->elector || !take_choice(&reading, value))) {
        return false;
    }
    if (reviews != NULL && (!voter->expert[question] || !take_reviews(&reading, reviews))) {
        return false;
    }
    if (unpack_size(vetoes) > 0 &&
        (!rule->veto || !voter->vetoer[question] || value == NULL ||
         why_size < rule->justification || !take_vetoes(&reading, vetoes))) {
        return false;
    }
    return value == NULL ? given->reviewed : !rule->required || why_size > 0;
}

/* --- The report --- */

/* Returns whether an option was elected although no option beats all others. */
static bool has_circle(const struct sim_contest *result)
{
    unsigned first = result->leaders[0];
    bool beaten = false;
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        beaten = beaten || (result->passes[i] && result->pairs[i][first] > result->pairs[first][i]);
    }
    return result->leader_count > 0 && beaten;
}

void sim_options_note(struct sim *sim, const struct sim_poll *poll, unsigned question,
                      const struct sim_contest *result)
{
    const struct sim_rule *rule = &poll->rules[question];
    if (poll->options[question][0] == '\0') {
        return;
    }
    sim_count(sim, rule->approval ? SIM_approval_decided
                   : rule->ranked ? SIM_ranked_decided
                   : rule->stv    ? SIM_stv_decided
                                  : SIM_scores_decided);
    SOMETIMES(sim, rule->ranked && has_circle(result), ranked_circle);
    SOMETIMES(sim, result->stage_count > 0 && result->stages[result->stage_count - 1].lost > 0,
              stv_rounded);
}
