/* See precheck.h. */
#include "client/library/precheck.h"

#include "client/library/choice.h"
#include "common/ballot/form.h"

struct reading {
    const struct precheck_facts *facts;
    uint64_t answered;             /* a bit for each question */
    struct form_question question; /* the one that was found last */
    struct slice options[LIMIT_OPTIONS];
    struct slice sections[LIMIT_SECTIONS];
};

/* Returns the size of an array, but at most `limit`, because a node may send anything. */
static uint32_t count_up_to(const msgpack_object *value, const char *path, uint32_t limit)
{
    uint32_t count = peek_count(value, path);
    return count < limit ? count : limit;
}

static enum form_method method_of(const msgpack_object *rule)
{
    return peek_is(rule, "method", "score")      ? FORM_SCORE
           : peek_is(rule, "method", "approval") ? FORM_APPROVAL
           : peek_is(rule, "method", "ranked")   ? FORM_RANKED
           : peek_is(rule, "method", "stv")      ? FORM_STV
                                                 : FORM_YESNO;
}

static enum form_rationale rationale_of(const msgpack_object *rule)
{
    return peek_is(rule, "rationale.mode", "required") ? FORM_RATIONALE_REQUIRED
           : peek_is(rule, "rationale.mode", "none")   ? FORM_RATIONALE_NONE
                                                       : FORM_RATIONALE_OPTIONAL;
}

static void describe(struct reading *reading, const msgpack_object *tally)
{
    const msgpack_object *rule = peek_at(tally, "rule");
    const msgpack_object *voter = reading->facts->voter;
    struct form_question *question = &reading->question;
    *question = (struct form_question){
        .id = peek_text(tally, "question"),
        .method = method_of(rule),
        .option_count = count_up_to(tally, "options", LIMIT_OPTIONS),
        .options = reading->options,
        .score_min = (uint32_t)peek_number(rule, "min"),
        .score_max = (uint32_t)peek_number(rule, "max"),
        .most = (uint32_t)peek_number(rule, "most"),
        .has_none = method_of(rule) == FORM_RANKED && peek_flag(rule, "none"),
        .skips_unranked = peek_is(rule, "unranked", "skip"),
        .has_veto = peek_at(rule, "veto") != NULL,
        .is_veto_explicit = peek_is(rule, "veto.trigger", "explicit"),
        .veto_score = (uint32_t)peek_number(peek_item(rule, "veto.trigger", 1), ""),
        .veto_class = peek_text(rule, "veto.class"),
        .justification_min = (uint32_t)peek_number(rule, "veto.justification"),
        .has_experts = peek_at(rule, "experts") != NULL,
        .rationale = rationale_of(rule),
        .rationale_min = (uint32_t)peek_number(rule, "rationale.min"),
        .rationale_max = (uint32_t)peek_number(rule, "rationale.max"),
        .section_count = count_up_to(rule, "rationale.sections", LIMIT_SECTIONS),
        .sections = reading->sections,
        .is_elector = peek_flag(voter, "elector"),
        .in_veto_class = peek_contains(voter, "vetoes", peek_text(rule, "veto.class")),
        .is_expert = peek_contains(voter, "domains", peek_text(rule, "experts.domain"))};
    for (uint32_t i = 0; i < question->option_count; i++) {
        reading->options[i] = peek_text(peek_item(tally, "options", i), "id");
    }
    for (uint32_t i = 0; i < question->section_count; i++) {
        reading->sections[i] = peek_text(peek_item(rule, "rationale.sections", i), "");
    }
}

static const struct form_question *find(void *context, struct slice id, uint32_t nth,
                                        uint32_t *place)
{
    struct reading *reading = context;
    const msgpack_object *poll = reading->facts->poll;
    (void)nth;
    for (*place = 0; *place < count_up_to(poll, "questions", LIMIT_QUESTIONS); ++*place) {
        const msgpack_object *tally = peek_item(poll, "questions", *place);
        if (slice_equal(peek_text(tally, "question"), id)) {
            describe(reading, tally);
            return &reading->question;
        }
    }
    return NULL;
}

static void take(void *context, uint32_t place, const struct form_answer *answer)
{
    struct reading *reading = context;
    (void)answer;
    reading->answered |= UINT64_C(1) << place;
}

/* Returns whether a question or an option has a new constitution among its effects. */
static bool amends(const msgpack_object *item)
{
    for (uint32_t i = 0; i < peek_count(item, "effects"); i++) {
        const msgpack_object *effect = peek_item(item, "effects", i);
        if (effect->type == MSGPACK_OBJECT_MAP && effect->via.map.size == 1 &&
            peek_is(&effect->via.map.ptr[0].key, "", "constitution.apply")) {
            return true;
        }
    }
    return false;
}

static bool is_amendment(const msgpack_object *tally)
{
    bool found = amends(tally);
    for (uint32_t i = 0; !found && i < peek_count(tally, "options"); i++) {
        found = amends(peek_item(tally, "options", i));
    }
    return found;
}

/* Refuses the ballot of a model that lacks `by`, as governance/poll/ballot_by.c does. */
static enum conclave_code check_missing_by(const struct reading *reading, struct codec_error *error)
{
    const struct precheck_facts *facts = reading->facts;
    bool has_model = peek_text(facts->member, "model").size > 0;
    for (uint32_t i = 0; i < count_up_to(facts->poll, "questions", LIMIT_QUESTIONS); i++) {
        const msgpack_object *tally = peek_item(facts->poll, "questions", i);
        if ((reading->answered >> i & 1u) != 0 && peek_is(tally, "rule.by", "required") &&
            peek_is(facts->member, "kind", "model") && (has_model || !is_amendment(tally))) {
            return form_refuse(error, REFUSAL_BY_MISSING, .question = peek_text(tally, "question"),
                               .member = peek_text(facts->member, "id"));
        }
    }
    return CONCLAVE_OK;
}

static bool has_answer(const msgpack_object *ballot, struct slice question)
{
    for (uint32_t i = 0; i < peek_count(ballot, "answers"); i++) {
        if (slice_equal(peek_text(peek_item(ballot, "answers", i), "q"), question)) {
            return true;
        }
    }
    return false;
}

/* Refuses a ballot that leaves out a question which the earlier one answers, or may answer. The
 * state machine cannot check that, because it reads hidden ballots only when it is too late. */
static enum conclave_code check_kept(const struct reading *reading, struct codec_error *error)
{
    const struct precheck_facts *facts = reading->facts;
    const bool is_readable = peek_count(facts->earlier, "answers") > 0 &&
                             peek_at(facts->earlier, "revision") == nullptr;
    for (uint32_t i = 0; i < count_up_to(facts->poll, "questions", LIMIT_QUESTIONS); i++) {
        const struct slice id = peek_text(peek_item(facts->poll, "questions", i), "question");
        if ((reading->answered >> i & 1u) != 0) {
            continue;
        }
        if (is_readable && has_answer(facts->earlier, id)) {
            return form_refuse(error, REFUSAL_ANSWER_DROPPED, .question = id,
                               .field = slice_of_text("answer"));
        }
        if (!is_readable && peek_flag(facts->voter, "elector")) {
            return form_refuse(error, REFUSAL_ANSWER_MAY_BE_DROPPED, .question = id);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code precheck_ballot(const struct precheck_facts *facts,
                                   const msgpack_object *answers, const msgpack_object *by,
                                   struct codec_error *error)
{
    struct reading reading = {.facts = facts};
    const struct form form = {peek_text(facts->poll, "id"), choice_has_options(facts->poll), find,
                              take, &reading};
    const struct form_by by_facts = {.poll = form.poll,
                                     .asked = peek_bytes(facts->poll, "asked"),
                                     .member = peek_text(facts->member, "id"),
                                     .model = peek_text(facts->member, "model")};
    TRY(form_check_answers(&form, answers, error));
    if (facts->earlier != nullptr) {
        TRY(check_kept(&reading, error));
    }
    return by == NULL ? check_missing_by(&reading, error) : form_check_by(&by_facts, by, error);
}
