/* The counting rule of imported minutes, and the count before anything is recorded.
 *
 * The cluster later counts the same ballots by the same rule. Counting them here first shows the
 * outcomes in advance. */
#include "import/minutes/import.h"

#include <inttypes.h>
#include <string.h>

struct tally_rule import_rule(const struct import *import, const struct minutes_question *question)
{
    bool score = import->minutes.method == MINUTES_SCORE;
    bool is_given = question->pass.denominator > 0;
    return (struct tally_rule){.method = score ? TALLY_SCORE : TALLY_YESNO,
                               .score_min = score ? MINUTES_SCORE_MIN : 0,
                               .score_max = score ? MINUTES_SCORE_MAX : 0,
                               .base = TALLY_DECISIVE,
                               .pass = {is_given ? question->pass.numerator : 1,
                                        is_given ? question->pass.denominator : 2},
                               .comparison = is_given ? TALLY_AT_LEAST : TALLY_GREATER,
                               .has_veto = import->minutes.vetoes,
                               .trigger = score ? TALLY_TRIGGER_SCORE : TALLY_TRIGGER_EXPLICIT,
                               .trigger_score = score ? IMPORT_VETO_SCORE : 0,
                               .veto_share_of = TALLY_OF_ROLL,
                               .veto_reject = {IMPORT_VETO_REJECT, 100},
                               .veto_revise = {IMPORT_VETO_REVISE, 100}};
}

const char *import_pass_text(const struct import *import, const struct minutes_question *question)
{
    struct tally_rule rule = import_rule(import, question);
    return scope_format(&import->cli->scope, "%s %" PRIu32 "/%" PRIu32,
                        rule.comparison == TALLY_GREATER ? ">" : ">=", rule.pass.numerator,
                        rule.pass.denominator);
}

bool import_is_veto(const struct tally_rule *rule, const struct minutes_ballot *ballot,
                    const struct minutes_answer *answer)
{
    if (!rule->has_veto || !ballot->general || answer->why == NULL) {
        return false;
    }
    return rule->trigger == TALLY_TRIGGER_SCORE
               ? answer->choice == MINUTES_SCORED && answer->score <= rule->trigger_score
               : answer->veto;
}

/* Applies the veto rule for scores. A low score with a comment is a veto, so the comment is dropped
 * if the ballot denies a veto. A veto with a higher score does not count, and a note says so. */
static void apply_veto_rule(struct import *import)
{
    struct minutes *minutes = &import->minutes;
    if (!minutes->vetoes || minutes->method != MINUTES_SCORE) {
        return;
    }
    for (size_t i = 0; i < minutes->ballot_count; i++) {
        struct minutes_ballot *ballot = &minutes->ballots[i];
        for (uint32_t j = 0; j < ballot->answer_count; j++) {
            struct minutes_answer *answer = &ballot->answers[j];
            bool low = answer->choice == MINUTES_SCORED && answer->score <= IMPORT_VETO_SCORE;
            if (answer->veto_denied && low) {
                answer->why = NULL;
            } else if (answer->veto && !low) {
                json_t *text = json_sprintf("the veto on %s does not count: its score is above %u",
                                            minutes->questions[answer->question].id,
                                            IMPORT_VETO_SCORE);
                (void)json_array_append_new(
                    minutes->notes, json_pack("{s:s, s:o}", "file", ballot->file, "text", text));
            }
        }
    }
}

static struct tally_answer answer_of(const struct tally_rule *rule,
                                     const struct minutes_ballot *ballot,
                                     const struct minutes_answer *answer)
{
    static const enum tally_choice choices[] = {[MINUTES_ABSTAIN] = TALLY_ABSTAIN,
                                                [MINUTES_NO] = TALLY_NO,
                                                [MINUTES_YES] = TALLY_YES,
                                                [MINUTES_SCORED] = TALLY_SCORED};
    return (struct tally_answer){.choice = choices[answer->choice],
                                 .score = answer->score,
                                 .veto = import_is_veto(rule, ballot, answer)};
}

static void count_question(const struct import *import, uint32_t question,
                           const struct tally_rule *rule, struct tally *tally)
{
    const struct minutes *minutes = &import->minutes;
    for (size_t i = 0; i < minutes->ballot_count; i++) {
        const struct minutes_ballot *ballot = &minutes->ballots[i];
        const struct tally_voter voter = {
            .weight = 1, .in_electorate = true, .in_veto_class = rule->has_veto && ballot->general};
        for (uint32_t j = 0; j < ballot->answer_count; j++) {
            const struct minutes_answer *answer = &ballot->answers[j];
            if (answer->question == question && answer->choice != MINUTES_LEFT_OUT) {
                const struct tally_answer counted = answer_of(rule, ballot, answer);
                tally_add(tally, rule, &voter, &counted);
            }
        }
    }
}

/* Reports a problem if the threshold may be a rounded two thirds (66.7) and the outcome depends on
 * it. */
static void check_two_thirds(struct import *import, const struct minutes_question *question,
                             const struct tally_verdict *verdict)
{
    static const struct tally_fraction two_thirds = {2, 3};
    if (question->pass_name == NULL || !minutes_share_is_two_thirds(question->pass) ||
        tally_share_reaches(verdict->support, verdict->support_of, two_thirds, TALLY_AT_LEAST) ==
            verdict->support_passes) {
        return;
    }
    minutes_add_problem(&import->minutes, question->pass_file, question->pass_name, NULL,
                        "%s decides %s: %" PRIu64 "/%" PRIu64
                        " is two thirds, and is not %u/%u: --map '%s=2/3' or --map '%s=%u/%u' says "
                        "which is meant",
                        question->pass_name, question->id, verdict->support, verdict->support_of,
                        question->pass.numerator, question->pass.denominator, question->pass_name,
                        question->pass_name, question->pass.numerator, question->pass.denominator);
}

static json_t *pair(uint64_t first, uint64_t second)
{
    return json_pack("[o, o]", json_sprintf("%" PRIu64, first), json_sprintf("%" PRIu64, second));
}

static json_t *tally_json(const struct minutes_question *question, const struct tally_rule *rule,
                          const struct tally *tally, const struct tally_verdict *verdict)
{
    char text[TALLY_TEXT_BYTES];
    tally_explain(verdict, rule, text);
    uint64_t answers = tally->yes_heads + tally->no_heads + tally->abstain_heads +
                       tally->scored_heads;
    return json_pack("{s:s, s:s, s:o, s:o, s:o, s:{s:s, s:s, s:o, s:o}}", "question", question->id,
                     "title", question->title, "answers", json_sprintf("%" PRIu64, answers), "yes",
                     pair(tally->yes_heads, tally->yes_weight), "no",
                     pair(tally->no_heads, tally->no_weight), "verdict", "outcome",
                     tally_outcome_name(verdict->outcome), "text", text, "support",
                     pair(verdict->support, verdict->support_of), "veto",
                     pair(verdict->veto_have, verdict->veto_of));
}

void import_count(struct import *import)
{
    struct minutes *minutes = &import->minutes;
    struct tally_roll roll = {.heads = minutes->ballot_count, .weight = minutes->ballot_count};
    for (size_t i = 0; i < minutes->ballot_count; i++) {
        roll.veto_heads += minutes->vetoes && minutes->ballots[i].general ? 1 : 0;
    }
    apply_veto_rule(import);
    for (uint32_t i = 0; i < minutes->question_count; i++) {
        const struct minutes_question *question = &minutes->questions[i];
        struct tally_rule rule = import_rule(import, question);
        struct tally tally = {0};
        struct tally_verdict verdict;
        count_question(import, i, &rule, &tally);
        tally_decide(&tally, &rule, &roll, &verdict);
        check_two_thirds(import, question, &verdict);
        (void)json_array_append_new(import->counted.json,
                                    tally_json(question, &rule, &tally, &verdict));
    }
}
