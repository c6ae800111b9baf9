/* Shows the measures of reasons: hints before a ballot is sent, and vote --check. */
#include <string.h>

#include "common/base/memory.h"
#include "frame/session.h"
#include "terminal/text.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "voting/rationale.h"
#include "voting/reasons.h"

#define TELL_PROPOSALS 1u /* proposals whose text is read for hints */
#define TELL_HINTS     3u /* hints for one ballot; more are only counted */

void reasons_hint(const struct reason_measures *measures, char text[REASONS_HINT_BYTES])
{
    ASSERT(measures != NULL && text != NULL);
    const struct quality *quality = &measures->quality;
    text[0] = '\0';
    if (measures->percent == 100) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason is the same as %s's: what decided it for you?",
                       measures->member);
    } else if (measures->percent > 0) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason is %u %% the same as %s's: what decided it for you?",
                       measures->percent, measures->member);
    } else if (quality->sections_empty > 0) {
        (void)snprintf(text, REASONS_HINT_BYTES, "%u section%s of your reason %s no text of %s own",
                       quality->sections_empty, quality->sections_empty == 1 ? "" : "s",
                       quality->sections_empty == 1 ? "has" : "have",
                       quality->sections_empty == 1 ? "its" : "their");
    } else if (quality->words == 0) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason has no words: a sentence helps others to follow you");
    } else if (quality->is_padded) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason repeats itself: a shorter one says as much");
    } else if (quality->is_short) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason has only %u word%s: a sentence helps others to follow you",
                       quality->words, quality->words == 1 ? "" : "s");
    } else if (quality->is_vague) {
        (void)snprintf(text, REASONS_HINT_BYTES,
                       "your reason names nothing from the question or its proposal: what decided "
                       "your answer?");
    }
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

static void add_hint(struct buffer *hints, const char *question, const char *hint)
{
    const char *const parts[] = {"conclave: hint: ", question, ": "};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        buffer_append(hints, parts[i], strlen(parts[i]));
    }
    text_safe(hints, slice_of_text(hint), TEXT_ONE_LINE);
    buffer_append(hints, "\n", 1);
}

int reasons_tell(struct cli *cli, const struct draft *draft, json_t *poll, struct buffer *hints)
{
    ASSERT(cli != NULL && draft != NULL && hints != NULL);
    if (cli->output.json || cli->output.quiet || !has_reasons(draft)) {
        return 0;
    }
    int status = session_load_key(cli);
    status = status == 0 ? session_connect(cli) : status;
    if (status != 0) {
        return status;
    }
    struct reasons reasons;
    size_t count = 0;
    reasons_open(&reasons, cli, poll, TELL_PROPOSALS, true);
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct reason_measures measures;
        char hint[REASONS_HINT_BYTES];
        if (answer->why != NULL && reasons_measure(&reasons, draft->poll, answer, &measures) &&
            strcmp(convert_text(reasons.poll, "state"), "open") == 0) {
            reasons_hint(&measures, hint);
            if (hint[0] != '\0' && count++ < TELL_HINTS) {
                add_hint(hints, answer->question, hint);
            }
        }
    }
    reasons_close(&reasons);
    if (count > TELL_HINTS) {
        size_t more = count - TELL_HINTS;
        char text[REASONS_HINT_BYTES];
        (void)snprintf(text, sizeof text,
                       "conclave: hint: %zu more reason%s could say more: --check shows all\n",
                       more, more == 1 ? "" : "s");
        buffer_append(hints, text, strlen(text));
    }
    return 0;
}

/* Writes why the cluster would refuse the reason, or "". */
static void find_problem(const json_t *poll, const struct draft_answer *answer,
                         char problem[RATIONALE_PROBLEM_BYTES])
{
    const json_t *question = reasons_question(poll, answer->question);
    const char *state = convert_text(poll, "state");
    problem[0] = '\0';
    if (strcmp(state, "open") != 0) {
        (void)snprintf(problem, RATIONALE_PROBLEM_BYTES, "the poll is %.32s", state);
        return;
    }
    if (question == NULL) {
        (void)snprintf(problem, RATIONALE_PROBLEM_BYTES, "the poll does not have this question");
        return;
    }
    struct rationale rationale = rationale_of(question, answer->choice[0] != '\0', answer->veto);
    if (!rationale.taken && answer->why != NULL) {
        (void)snprintf(problem, RATIONALE_PROBLEM_BYTES, "the policy takes no reasons");
    } else if (!rationale_check(&rationale, answer->why == NULL ? "" : answer->why, problem)) {
        ASSERT(problem[0] != '\0');
    }
}

static json_t *text_or_null(const char *text)
{
    return text[0] == '\0' ? json_null() : json_string(text);
}

/* Returns the measures of one answer as JSON, or NULL if it neither has nor needs a reason. */
static json_t *check_answer(struct reasons *reasons, const struct draft *draft,
                            const struct draft_answer *answer)
{
    struct reason_measures measures = {.percent = 0};
    const struct quality *quality = &measures.quality;
    char problem[RATIONALE_PROBLEM_BYTES];
    char hint[REASONS_HINT_BYTES] = "";
    find_problem(reasons->poll, answer, problem);
    if (answer->why == NULL && problem[0] == '\0') {
        return NULL;
    }
    if (answer->why != NULL && reasons_measure(reasons, draft->poll, answer, &measures)) {
        reasons_hint(&measures, hint);
    }
    json_t *similar = measures.percent == 0 ? json_null()
                                            : json_pack("{s:s, s:i}", "member", measures.member,
                                                        "percent", (int)measures.percent);
    return json_pack("{s:s, s:i, s:i, s:i, s:i, s:b, s:b, s:b, s:b, s:o, s:o, s:o}", "question",
                     answer->question, "words", (int)quality->words, "terms",
                     (int)quality->own_terms, "sections_missing", (int)quality->sections_missing,
                     "sections_empty", (int)quality->sections_empty, "short", quality->is_short,
                     "padded", quality->is_padded, "vague", quality->is_vague, "comparable",
                     quality->is_comparable, "similar", similar, "problem", text_or_null(problem),
                     "hint", text_or_null(hint));
}

static void print_check(const struct output *output, const json_t *items)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "QUESTION", OUTPUT_LEFT);
    output_table_column(&table, "WORDS", OUTPUT_RIGHT);
    output_table_column(&table, "TERMS", OUTPUT_RIGHT);
    output_table_column(&table, "ADVICE", OUTPUT_WRAP);
    size_t i;
    const json_t *item;
    json_array_foreach(items, i, item)
    {
        const char *problem = json_string_value(json_object_get(item, "problem"));
        const char *hint = json_string_value(json_object_get(item, "hint"));
        output_table_cell(&table, json_string_value(json_object_get(item, "question")));
        output_table_number(&table, (uint64_t)json_integer_value(json_object_get(item, "words")));
        output_table_number(&table, (uint64_t)json_integer_value(json_object_get(item, "terms")));
        output_table_styled(&table, problem != NULL ? OUTPUT_BAD : OUTPUT_PLAIN,
                            problem != NULL ? problem
                            : hint != NULL  ? hint
                                            : "-");
    }
    output_table_finish(&table, output, "the ballot has no reasons");
}

/* Measures the reasons of the ballot. Sets `compared` to the number of other ballots. */
static json_t *check_answers(struct cli *cli, const struct draft *draft, json_t *poll,
                             size_t *compared, enum conclave_code *code)
{
    struct reasons reasons;
    json_t *items = json_array();
    reasons_open(&reasons, cli, poll, LIMIT_QUESTIONS, false);
    for (size_t i = 0; i < draft->answer_count; i++) {
        json_t *item = check_answer(&reasons, draft, &draft->answers[i]);
        if (item != NULL) {
            (void)json_array_append_new(items, item);
        }
    }
    *compared = json_array_size(json_object_get(reasons.ballots, "items"));
    *code = reasons.code;
    reasons_close(&reasons);
    return items;
}

int reasons_check(struct cli *cli, const struct draft *draft, json_t *warnings)
{
    ASSERT(cli != NULL && draft != NULL);
    struct body params;
    json_t *poll = NULL;
    int status = session_load_key(cli);
    if (status == 0) {
        body_init(&params);
        body_text(&params, "id", draft->poll);
        poll = session_query(cli, "poll.get", &params, &status);
    }
    if (poll == NULL) {
        warnings_give(cli, warnings, NULL);
        return status;
    }
    size_t compared;
    enum conclave_code code;
    json_t *items = check_answers(cli, draft, poll, &compared, &code);
    json_decref(poll);
    json_t *reply = json_pack("{s:s, s:i, s:o}", "poll", draft->poll, "compared", (int)compared,
                              "items", items);
    warnings_give(cli, warnings, reply);
    if (code != CONCLAVE_OK) {
        json_decref(reply);
        return cli_error(cli, code, NULL, "the ballots or the proposals cannot be read: %s",
                         conclave_code_text(code));
    }
    if (cli->output.json) {
        output_json(&cli->output, "reasons", reply);
    } else {
        print_check(&cli->output, items);
        json_decref(reply);
    }
    return 0;
}
