/* Shows the measures of reasons: hints before a ballot is sent, and vote --check. */

#include "common/json/convert.h"
#include "shared/session/listing.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "shared/ballots/rationale.h"
#include "shared/ballots/reasons.h"

#define TELL_PROPOSALS 1u /* most proposals whose text is fetched for hints */
#define TELL_HINTS     3u /* most hints shown for one ballot; further ones are only counted */

const char *reasons_hint(struct scope *scope, const struct reason_measures *measures)
{
    ASSERT(measures != NULL);
    const struct quality *quality = &measures->quality;
    if (measures->percent == 100) {
        return scope_format(scope, "your reason is the same as %s's: what decided it for you?",
                            measures->member);
    }
    if (measures->percent > 0) {
        return scope_format(scope,
                            "your reason is %u %% the same as %s's: what decided it for you?",
                            measures->percent, measures->member);
    }
    if (quality->sections_empty == 1) {
        return "1 section of your reason has no text of its own";
    }
    if (quality->sections_empty > 1) {
        return scope_format(scope, "%u sections of your reason have no text of their own",
                            quality->sections_empty);
    }
    if (quality->words == 0) {
        return "your reason has no words: a sentence helps others to follow you";
    }
    if (quality->is_padded) {
        return "your reason repeats itself: a shorter one says as much";
    }
    if (quality->is_short) {
        return scope_format(scope,
                            "your reason has only %u word%s: a sentence helps others to follow you",
                            quality->words, quality->words == 1 ? "" : "s");
    }
    return quality->is_vague ? "your reason names nothing from the question or its proposal: what "
                               "decided your answer?"
                             : "";
}

static bool has_reasons(const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (draft->answers[i].why != NULL) {
            return true;
        }
    }
    return false;
}

int reasons_tell(struct cli *cli, const struct draft *draft, struct answer poll, const char **hints)
{
    ASSERT(cli != NULL && draft != NULL && hints != NULL);
    *hints = "";
    if (cli->output.json || cli->output.quiet || !has_reasons(draft)) {
        return 0;
    }
    TRY(session_load_key(cli));
    TRY(session_connect(cli));
    struct reasons reasons;
    struct builder lines = builder_begin(poll.scope);
    size_t count = 0;
    reasons_open(&reasons, cli, poll, TELL_PROPOSALS, true);
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct reason_measures measures;
        if (answer->why != NULL && reasons_measure(&reasons, draft->poll, answer, &measures) &&
            answer_is(reasons.poll, "state", "open")) {
            const char *hint = reasons_hint(poll.scope, &measures);
            if (hint[0] != '\0' && count++ < TELL_HINTS) {
                builder_format(&lines, "conclave: hint: %s: %s\n", answer->question,
                               scope_safe(poll.scope, hint));
            }
        }
    }
    if (count > TELL_HINTS) {
        size_t more = count - TELL_HINTS;
        builder_format(&lines,
                       "conclave: hint: %zu more reason%s could say more: --check shows all\n",
                       more, more == 1 ? "" : "s");
    }
    *hints = lines.text;
    return 0;
}

/* Returns why the cluster would refuse the reason, or "". */
static const char *find_problem(struct answer poll, const struct draft_answer *answer)
{
    struct answer question = reasons_question(poll, answer->question);
    if (!answer_is(poll, "state", "open")) {
        return answer_format(poll, "the poll is {state}");
    }
    if (question.json == NULL) {
        return "the poll does not have this question";
    }
    struct rationale rationale = rationale_of(question, answer->choice[0] != '\0', answer->veto);
    if (!rationale.is_allowed && answer->why != NULL) {
        return "the policy takes no reasons";
    }
    return rationale_problem(&rationale, answer->why == NULL ? "" : answer->why);
}

/* Returns the measures of one answer as JSON, or NULL if it neither has nor needs a reason. */
static json_t *check_answer(struct reasons *reasons, const struct draft *draft,
                            const struct draft_answer *answer)
{
    struct reason_measures measures = {.percent = 0};
    const struct quality *quality = &measures.quality;
    const char *problem = find_problem(reasons->poll, answer);
    const char *hint = "";
    if (answer->why == NULL && problem[0] == '\0') {
        return NULL;
    }
    if (answer->why != NULL && reasons_measure(reasons, draft->poll, answer, &measures)) {
        hint = reasons_hint(draft->scope, &measures);
    }
    json_t *similar = measures.percent == 0 ? json_null()
                                            : json_pack("{s:s, s:i}", "member", measures.member,
                                                        "percent", (int)measures.percent);
    return json_pack("{s:s, s:i, s:i, s:i, s:i, s:b, s:b, s:b, s:b, s:o, s:o, s:o}", "question",
                     answer->question, "words", (int)quality->words, "terms",
                     (int)quality->own_terms, "sections_missing", (int)quality->sections_missing,
                     "sections_empty", (int)quality->sections_empty, "short", quality->is_short,
                     "padded", quality->is_padded, "vague", quality->is_vague, "comparable",
                     quality->is_comparable, "similar", similar, "problem",
                     convert_text_or_null(problem), "hint", convert_text_or_null(hint));
}

static const char *advice_of(struct answer item, void *context)
{
    (void)context;
    return answer_format(item, answer_has(item, "problem") ? "{problem}" : "{hint|-}");
}

static enum output_style style_of_advice(struct answer item)
{
    return answer_has(item, "problem") ? OUTPUT_BAD : OUTPUT_PLAIN;
}

static const struct listing_column check_columns[] = {
    {"QUESTION", OUTPUT_LEFT, .template = "{question}"},
    {"WORDS", OUTPUT_RIGHT, .template = "{words}"},
    {"TERMS", OUTPUT_RIGHT, .template = "{terms}"},
    {"ADVICE", OUTPUT_WRAP, .text = advice_of, .style = style_of_advice},
    {0},
};

/* Returns the measures of all reasons, and the number of ballots with which they were compared. */
static struct answer check_answers(struct reasons *reasons, const struct draft *draft)
{
    json_t *items = json_array();
    for (size_t i = 0; i < draft->answer_count; i++) {
        json_t *item = check_answer(reasons, draft, &draft->answers[i]);
        if (item != NULL) {
            (void)json_array_append_new(items, item);
        }
    }
    return answer_own(draft->scope,
                      json_pack("{s:s, s:i, s:o}", "poll", draft->poll, "compared",
                                (int)answer_count(reasons->ballots, "items"), "items", items));
}

int reasons_check(struct cli *cli, const struct draft *draft, json_t *warnings)
{
    ASSERT(cli != NULL && draft != NULL);
    struct answer poll = answer_borrow(&cli->scope, NULL);
    int status = session_load_key(cli);
    if (status == 0) {
        poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", draft->poll)));
    }
    if (poll.json == NULL) {
        warnings_give(cli, warnings, NULL);
        return status == 0 ? cli->status : status;
    }
    struct reasons reasons;
    reasons_open(&reasons, cli, poll, LIMIT_QUESTIONS, false);
    struct answer checked = check_answers(&reasons, draft);
    warnings_give(cli, warnings, checked.json);
    if (reasons.code != CONCLAVE_OK) {
        return cli_error(cli, reasons.code, NULL, "the ballots or the proposals cannot be read: %s",
                         conclave_code_text(reasons.code));
    }
    if (cli_printed(cli, "reasons", checked)) {
        return cli->status;
    }
    struct output_table table;
    listing_table_init(&table, check_columns);
    answer_foreach (item, checked, "items") {
        listing_add_row(&table, check_columns, item, NULL);
    }
    output_table_finish(&table, &cli->output, "the ballot has no reasons");
    return 0;
}
