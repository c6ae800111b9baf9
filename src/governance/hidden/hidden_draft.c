/* Checks whether a new poll can be sealed or secret. See hidden.h. */
#include "common/base/mutant.h"
#include "common/hidden/terms.h"
#include "governance/hidden/hidden.h"
#include "governance/poll/roll.h"
#include "governance/trustee/secrecy.h"

static struct slice mode_of(const struct poll *poll)
{
    return slice_of_text(hiding_name(poll->hidden.hiding.mode));
}

static enum conclave_code refuse_field(struct machine_context *context, const char *field,
                                       const char *modes)
{
    return refuse(context, REFUSAL_HIDDEN_FIELD, .field = slice_of_text(field),
                  .state = slice_of_text(modes));
}

/* Takes the strictest mode. If HIDING_IF_POSSIBLE leaves the poll public, marks the poll's policies
 * with it, so that ballots can say why. */
static enum conclave_code choose_mode(struct machine_context *context, struct poll *poll,
                                      struct hiding *hiding)
{
    bool is_possible = false;
    TRY(secrecy_has_begun(context->transaction, &is_possible));
    bool wants_secrecy = hiding->mode == HIDING_IF_POSSIBLE;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const enum hiding_mode mode = poll->questions[i].policy.hidden;
        wants_secrecy = wants_secrecy || mode == HIDING_IF_POSSIBLE;
        hiding->mode = hiding_stricter(hiding->mode, mode, is_possible);
    }
    if (!wants_secrecy) {
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        poll->questions[i].policy.hidden = hiding->mode == HIDING_NONE ? HIDING_IF_POSSIBLE
                                                                       : hiding->mode;
    }
    if (!is_possible && hiding->mode != HIDING_SECRET) { /* drop the keys for the secret vote */
        hiding->least = 0;
        hiding->open_within_ms = hiding->mode == HIDING_NONE ? 0 : hiding->open_within_ms;
    }
    return CONCLAVE_OK;
}

/* Chooses the mode, and fills in the defaults. */
static enum conclave_code choose(struct machine_context *context, struct poll *poll,
                                 struct hiding *hiding)
{
    TRY(choose_mode(context, poll, hiding));
    if (hiding->open_within_ms != 0 && hiding->mode == HIDING_NONE) {
        return refuse_field(context, "open_within_ms", "sealed or secret");
    }
    if (hiding->least != 0 && hiding->mode != HIDING_SECRET) {
        return refuse_field(context, "least", "secret");
    }
    if (hiding->second_for_ms != 0 && hiding->mode != HIDING_SEALED) {
        return refuse_field(context, "second", "sealed");
    }
    if (hiding->mode != HIDING_NONE && hiding->open_within_ms == 0) {
        hiding->open_within_ms = HIDING_OPEN_WITHIN_MS;
    }
    if (hiding->mode == HIDING_SECRET && hiding->least == 0) {
        hiding->least = LIMIT_SECRET_LEAST;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_policies(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        const char *obstacle =
            policy_excluded(context, &question->policy, poll->hidden.hiding.mode);
        if (obstacle != NULL) {
            return refuse(context, REFUSAL_HIDDEN_POLICY, .question = question->id,
                          .policy = question->policy_id, .field = slice_of_text(obstacle),
                          .state = mode_of(poll));
        }
    }
    return CONCLAVE_OK;
}

/* --- The questions of a secret poll --- */

static struct terms_question describe(const struct poll_question *question)
{
    static const enum terms_method methods[] = {[TALLY_YESNO] = TERMS_YESNO,
                                                [TALLY_SCORE] = TERMS_SCORE,
                                                [TALLY_APPROVAL] = TERMS_APPROVAL,
                                                [TALLY_RANKED] = TERMS_RANKED,
                                                [TALLY_STV] = TERMS_STV};
    const struct tally_rule *rule = &question->policy.rule;
    struct terms_question described = {.id = question->id,
                                       .method = methods[rule->method],
                                       .option_count = question->option_count};
    if (rule->method == TALLY_SCORE) {
        described.min = rule->score_min;
        described.max = rule->score_max;
    } else if (rule->method == TALLY_APPROVAL) {
        described.most = rule->most < question->option_count ? rule->most : 0;
    } else if (rule->method == TALLY_RANKED) {
        described.has_none = rule->has_none;
        described.min = rule->unranked == TALLY_UNRANKED_SKIP ? 2 : 0;
    }
    return described;
}

static enum terms_fit add_question(const struct poll *poll, const struct poll_question *question,
                                   struct terms *terms)
{
    const struct terms_question described = describe(question);
    struct slice options[LIMIT_OPTIONS] = {0};
    for (uint32_t i = 0; i < question->option_count; i++) {
        options[i] = poll_options(poll, question)[i].id;
    }
    return terms_add_question(terms, &described, options);
}

void hidden_add_questions(const struct poll *poll, struct terms *terms)
{
    ASSERT(poll->hidden.hiding.mode == HIDING_SECRET);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        enum terms_fit fit = add_question(poll, &poll->questions[i], terms);
        ASSERT(fit == TERMS_FITS);
    }
}

static enum conclave_code refuse_question(struct machine_context *context, const struct poll *poll,
                                          const struct poll_question *question, enum terms_fit fit)
{
    struct terms_question described = describe(question);
    uint32_t cells = 0;
    if (fit == TERMS_SECOND_RANKING) {
        return refuse(context, REFUSAL_SECRET_RANKED_TWICE, .question = question->id);
    }
    if (fit == TERMS_RANKING_TOO_LONG) {
        return refuse(context, REFUSAL_SECRET_RANKED_OPTIONS, .question = question->id,
                      .got = terms_places(&described), .limit = LIMIT_SECRET_RANKED);
    }
    if (fit == TERMS_MALFORMED) {
        return refuse(context, REFUSAL_HIDDEN_POLICY, .question = question->id,
                      .policy = question->policy_id, .field = slice_of_text("a method"),
                      .state = mode_of(poll));
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        described = describe(&poll->questions[i]);
        cells += terms_cells(&described);
    }
    return refuse(context, REFUSAL_SECRET_CELLS, .got = cells, .limit = LIMIT_SECRET_CELLS);
}

static enum conclave_code check_questions(struct machine_context *context, const struct poll *poll)
{
    struct terms terms = {.secret = true};
    for (uint32_t i = 0; i < poll->question_count; i++) {
        enum terms_fit fit = add_question(poll, &poll->questions[i], &terms);
        if (fit != TERMS_FITS) {
            return refuse_question(context, poll, &poll->questions[i], fit);
        }
    }
    return terms_ranking(&terms) != NULL && poll->roll_heads > LIMIT_SECRET_RANKED_ROLL
               ? refuse(context, REFUSAL_SECRET_RANKED_ROLL, .got = poll->roll_heads,
                        .limit = LIMIT_SECRET_RANKED_ROLL)
               : CONCLAVE_OK;
}

/* --- The roll --- */

struct roll_figures {
    uint32_t members; /* with the experts who may only review */
    uint32_t greatest_weight;
};

static void measure(void *context, const struct roll_voter *voter)
{
    struct roll_figures *figures = context;
    figures->members++;
    if (voter->elector && voter->weight > figures->greatest_weight) {
        figures->greatest_weight = voter->weight;
    }
}

static enum conclave_code check_roll(struct machine_context *context, const struct poll *poll,
                                     const struct roll_draft *roll)
{
    const struct hiding *hiding = &poll->hidden.hiding;
    struct roll_figures figures = {0};
    if (poll->roll_heads <= LIMIT_HIDDEN_ROLL) {
        TRY(roll_draft_visit(context->transaction, poll, roll, measure, &figures));
    }
    uint64_t members = figures.members > poll->roll_heads ? figures.members : poll->roll_heads;
    if (members > LIMIT_HIDDEN_ROLL) {
        return refuse(context, REFUSAL_HIDDEN_ROLL_LARGE, .got = members,
                      .limit = LIMIT_HIDDEN_ROLL);
    }
    if (hiding->mode != HIDING_SECRET) {
        return CONCLAVE_OK;
    }
    if (poll->roll_heads < hiding->least) {
        return refuse(context, REFUSAL_SECRET_ROLL_SMALL, .got = poll->roll_heads,
                      .least = hiding->least);
    }
    return poll->roll_weight != poll->roll_heads * figures.greatest_weight &&
                   !MUTANT(secret_with_weights)
               ? refuse(context, REFUSAL_SECRET_WEIGHTS)
               : CONCLAVE_OK;
}

/* Takes the early ends out of the poll's policies, because hidden answers cannot be tested. */
static void keep_full_time(struct poll *poll)
{
    poll->early_close = false;
    poll->min_open_ms = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        poll->questions[i].policy.close_when = slice_of("", 0);
        poll->questions[i].policy.early_close = false;
        poll->questions[i].policy.min_open_ms = 0;
    }
}

/* Takes "none of these" off a ballot on which the most votes win, if the count cannot tell how many
 * have chosen it. Refuses a question that has given it a title. */
static enum conclave_code drop_uncounted_none(struct machine_context *context, struct poll *poll)
{
    for (uint32_t i = 0; poll->has_rules_8 && i < poll->question_count; i++) {
        struct poll_question *question = &poll->questions[i];
        const struct tally_rule *rule = &question->policy.rule;
        if (rule->method != TALLY_APPROVAL || rule->pass.numerator > 0 ||
            poll_reveals_none(poll, question)) {
            continue;
        }
        if (!slice_is_text(question->none, POLL_NONE_TITLE)) {
            return refuse(context, REFUSAL_NONE_UNCOUNTED, .question = question->id);
        }
        question->none = slice_of("", 0);
    }
    return CONCLAVE_OK;
}

enum conclave_code hidden_draft(struct machine_context *context, struct poll *poll,
                                const struct roll_draft *roll, const struct hiding *asked)
{
    struct poll_hidden *hidden = &poll->hidden;
    struct hiding chosen = *asked;
    TRY(choose(context, poll, &chosen));
    if (chosen.mode == HIDING_NONE) {
        return CONCLAVE_OK; /* `hidden` stays all zeros, as poll_load expects if it has no mode */
    }
    hidden->hiding = chosen;
    bool secret = hidden->hiding.mode == HIDING_SECRET;
    if (poll->imported || (secret && poll->delegation_steps > 0)) {
        return refuse(context, REFUSAL_HIDDEN_EXCLUDES, .state = mode_of(poll),
                      .field = slice_of_text(poll->imported ? "imported" : "delegation"));
    }
    hidden->phase = PHASE_PREPARING;
    hidden->round = 1;
    TRY(check_policies(context, poll));
    keep_full_time(poll);
    TRY(check_roll(context, poll, roll));
    if (secret) {
        TRY(check_questions(context, poll));
        TRY(drop_uncounted_none(context, poll));
    }
    TRY(trustees_named(context->transaction, &hidden->trustees));
    return hidden->trustees.count == 0
               ? refuse(context, REFUSAL_HIDDEN_NO_TRUSTEES, .state = mode_of(poll))
               : CONCLAVE_OK;
}
