/* See ballots.h. */
#include "generator/ballots.h"

#include "common/codec/object.h"
#include "common/codec/writer.h"
#include "generator/queries.h"

struct question {
    struct sim_random *random;
    const msgpack_object *rule, *options;
    uint32_t option_count;
};

static void write_option(const struct question *question, uint32_t place, struct buffer *out)
{
    const msgpack_object *option = value_item(question->options, place);
    codec_write_string(out, option == NULL ? slice_of_text("none")
                                           : value_bytes(value_get(option, "id")));
}

static void write_score(const struct question *question, struct buffer *out)
{
    uint64_t min = value_u64(value_get(question->rule, "min"), 0);
    uint64_t max = value_u64(value_get(question->rule, "max"), 0);
    codec_write_u64(
        out, chance(question->random, 40) ? max : sim_random_between(question->random, min, max));
}

/* Writes some of the options in a random order. In a ranking, the first two may be equal. */
static void write_options(const struct question *question, struct buffer *out)
{
    uint32_t places[LIMIT_OPTIONS + 1] = {0};
    bool is_ranked = value_is(value_get(question->rule, "method"), "ranked");
    uint32_t count = question->option_count + value_true(value_get(question->rule, "none"));
    uint64_t most = value_u64(value_get(question->rule, "most"), count);
    ASSERT(count <= LIMIT_OPTIONS + 1);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t other = sim_random_below(question->random, i + 1);
        places[i] = places[other];
        places[other] = i;
    }
    count =
        (uint32_t)sim_random_between(question->random, 1, most > 0 && most < count ? most : count);
    bool has_equals = is_ranked && count >= 2 && chance(question->random, 25);
    codec_write_array(out, count - has_equals);
    if (has_equals) {
        codec_write_array(out, 2);
    }
    for (uint32_t i = 0; i < count; i++) {
        write_option(question, places[i], out);
    }
}

static void write_choice(const struct question *question, struct buffer *out)
{
    const msgpack_object *method = value_get(question->rule, "method");
    if (chance(question->random, 8)) {
        codec_write_text(out, "abstain");
    } else if (value_is(method, "yesno")) {
        codec_write_text(out, chance(question->random, 75) ? "yes" : "no");
    } else if (!value_is(method, "score")) {
        write_options(question, out);
    } else if (question->option_count == 0) {
        write_score(question, out);
    } else {
        codec_write_map(out, question->option_count);
        for (uint32_t i = 0; i < question->option_count; i++) {
            write_option(question, i, out);
            write_score(question, out);
        }
    }
}

static bool has_map(const msgpack_object *map, const char *key)
{
    const msgpack_object *value = value_get(map, key);
    return value != NULL && value->type == MSGPACK_OBJECT_MAP;
}

static void write_answer(struct sim_random *random, const msgpack_object *tally, struct buffer *out)
{
    const struct question question = {.random = random,
                                      .rule = value_get(tally, "rule"),
                                      .options = value_get(tally, "options"),
                                      .option_count = value_count(value_get(tally, "options"))};
    const msgpack_object *mode = value_get(value_get(question.rule, "rationale"), "mode");
    bool vetoes = has_map(question.rule, "veto") && chance(random, 20);
    bool reviews = has_map(question.rule, "experts") && chance(random, 50);
    bool explains = vetoes || value_is(mode, "required") ||
                    (value_is(mode, "optional") && chance(random, 30));
    codec_write_map(out, 2u + vetoes + reviews + explains);
    codec_write_text(out, "q");
    codec_write_string(out, value_bytes(value_get(tally, "question")));
    codec_write_text(out, "a");
    write_choice(&question, out);
    if (explains) {
        codec_write_text(out, "why");
        codec_write_text(out, "Because it is better for all of us in the long run, I think.");
    }
    if (vetoes) {
        codec_write_text(out, "veto");
        if (question.option_count == 0) {
            codec_write_bool(out, true);
        } else {
            codec_write_array(out, 1);
            write_option(&question, 0, out);
        }
    }
    if (reviews) {
        codec_write_text(out, "review");
        if (question.option_count > 0) {
            codec_write_map(out, 1);
            write_option(&question, 0, out);
        }
        codec_write_text(out, chance(random, 75) ? "approve" : "object");
    }
}

bool ballots_write_answers(struct draft *draft, struct buffer *out)
{
    struct query_answer answer;
    if (draft->subject == NULL) {
        return false;
    }
    const msgpack_object *poll =
        queries_get(draft->history, "poll.get", draft->subject->id, &answer);
    const msgpack_object *questions = value_get(poll, "questions");
    uint32_t count = value_count(questions);
    count -= count > 1 && chance(&draft->random, 10);
    codec_write_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        write_answer(&draft->random, value_item(questions, i), out);
    }
    queries_close(&answer);
    return true;
}

/* --- Support --- */

/* Writes the shortest rationale that has all sections. */
static void write_rationale(const msgpack_object *rationale, struct buffer *out)
{
    const msgpack_object *sections = value_get(rationale, "sections");
    struct buffer text;
    buffer_init(&text, LIMIT_COMMAND_BYTES);
    for (uint32_t i = 0; i < value_count(sections); i++) {
        struct slice section = value_bytes(value_item(sections, i));
        if (text.size == 0 || memmem(text.data, text.size, section.data, section.size) == NULL) {
            buffer_append(&text, section.data, section.size);
        }
    }
    while (text.size == 0 || text.size < value_u64(value_get(rationale, "min"), 0)) {
        buffer_append(&text, ".", 1);
    }
    codec_write_string(out, buffer_slice(&text));
    buffer_close(&text);
}

/* Chooses the only option, and ranks `none` behind it. */
static void write_support_of_option(const struct question *question, struct buffer *out)
{
    bool has_scores = value_is(value_get(question->rule, "method"), "score");
    uint32_t count = 1u + value_true(value_get(question->rule, "none"));
    (has_scores ? codec_write_map : codec_write_array)(out, count);
    for (uint32_t i = 0; i < count; i++) {
        write_option(question, i, out);
    }
    if (has_scores) {
        codec_write_object(out, value_get(question->rule, "max"));
    }
}

static void write_by(struct history *history, const msgpack_object *poll,
                     const struct person *voter, struct buffer *out)
{
    struct query_answer member;
    const msgpack_object *model =
        value_get(queries_get(history, "member.get", voter->id, &member), "model");
    struct slice asked = value_bytes(value_get(poll, "asked"));
    codec_write_map(out, 3);
    codec_write_text(out, "model");
    codec_write_string(out, value_bytes(model));
    codec_write_text(out, "prompt");
    codec_write_bytes(out, asked);
    codec_write_text(out, "question");
    codec_write_bytes(out, asked);
    queries_close(&member);
}

static bool is_expert(struct history *history, const msgpack_object *poll,
                      const struct person *voter)
{
    struct query_answer answer;
    char id[LIMIT_ID_BYTES + 1];
    bool found = false;
    ASSERT(value_copy_id(id, value_bytes(value_get(poll, "id"))));
    const msgpack_object *items =
        value_get(queries_get(history, "poll.roll", id, &answer), "items");
    for (uint32_t i = 0; i < value_count(items); i++) {
        const msgpack_object *item = value_item(items, i);
        found |= value_is(value_get(item, "member"), voter->id) &&
                 value_count(value_get(item, "domains")) > 0;
    }
    queries_close(&answer);
    return found;
}

unsigned ballots_right_form(struct history *history, const msgpack_object *poll,
                            const struct person *voter)
{
    struct query_answer member;
    const msgpack_object *rule = value_get(value_item(value_get(poll, "questions"), 0), "rule");
    bool has_by =
        value_is(value_get(queries_get(history, "member.get", voter->id, &member), "kind"),
                 "model") &&
        value_is(value_get(rule, "by"), "required");
    queries_close(&member);
    return (has_map(rule, "experts") && is_expert(history, poll, voter) ? 0u : 2u) + has_by;
}

bool ballots_write_support(struct history *history, const msgpack_object *poll,
                           const struct person *voter, unsigned form, struct buffer *body)
{
    const msgpack_object *question = value_item(value_get(poll, "questions"), 0);
    const msgpack_object *rule = value_get(question, "rule");
    const msgpack_object *rationale = value_get(rule, "rationale");
    const struct question choice = {.random = &history->random,
                                    .rule = rule,
                                    .options = value_get(question, "options"),
                                    .option_count = value_count(value_get(question, "options"))};
    bool reviews = form < 2;
    bool has_by = form % 2 == 1;
    bool explains = value_is(value_get(rationale, "mode"), "required");
    if ((reviews && !has_map(rule, "experts")) ||
        (has_by && !value_is(value_get(rule, "by"), "required"))) {
        return false;
    }
    buffer_clear(body);
    codec_write_map(body, 2u + has_by);
    codec_write_text(body, "poll");
    codec_write_object(body, value_get(poll, "id"));
    codec_write_text(body, "answers");
    codec_write_array(body, 1);
    codec_write_map(body, 2u + explains + reviews);
    codec_write_text(body, "q");
    codec_write_object(body, value_get(question, "question"));
    codec_write_text(body, "a");
    if (choice.option_count > 1) { /* voters differ about options */
        write_choice(&choice, body);
    } else if (choice.option_count == 1) {
        write_support_of_option(&choice, body);
    } else if (value_is(value_get(rule, "method"), "score")) {
        codec_write_object(body, value_get(rule, "max"));
    } else {
        codec_write_text(body, "yes");
    }
    if (explains) {
        codec_write_text(body, "why");
        write_rationale(rationale, body);
    }
    if (reviews) {
        codec_write_text(body, "review");
        codec_write_text(body, "approve");
    }
    if (has_by) {
        codec_write_text(body, "by");
        write_by(history, poll, voter, body);
    }
    return true;
}
