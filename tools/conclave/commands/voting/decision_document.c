/* Writes a decision as a MADR record. See decision_document.h. */
#include "commands/voting/decision_document.h"

#include <string.h>
#include <yaml.h>

#include "client/words/account.h"
#include "client/words/attached.h"
#include "client/words/count.h"
#include "client/words/effect.h"
#include "client/words/figures.h"
#include "client/words/formula.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "common/codec/utf8.h"
#include "client/report/layout/escape.h"
#include "shared/ballots/option_answer.h"
#include "commands/voting/markdown_blocks.h"

#define REASON_BYTES 500u /* a longer reason is cut to this size */
#define REASONS_MAX  20u
#define DECIDERS_MAX 50u

/* Adds a paragraph with a link to the record of another decision, such as "Upheld by LINK." */
static void add_record_link(cmark_node *document, const char *before, struct answer id)
{
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_text(line, before);
    cmark_node *link = block_add(line, CMARK_NODE_LINK);
    (void)cmark_node_set_url(link, decision_document_name(id.scope, answer_text(id, "")));
    block_text(link, answer_text(id, ""));
    block_text(line, ".");
}

static const char *name_at(struct answer item, const char *path)
{
    return words_name(item.scope, WORDS_MEMBER, answer_text(item, path));
}

static void add_quote(cmark_node *document, struct scope *scope, const char *text)
{
    if (text[0] == '\0') {
        return;
    }
    struct buffer quote;
    buffer_init(&quote, DECISION_DOCUMENT_BYTES);
    escape_quote(&quote, text, "");
    buffer_append(&quote, "", 1);
    if (quote.status == CONCLAVE_OK) { /* libcmark copies a block of HTML unchanged */
        (void)cmark_node_set_literal(block_add(document, CMARK_NODE_HTML_BLOCK),
                                     (const char *)quote.data);
    } else {
        scope_fail(scope);
    }
    buffer_close(&quote);
}

/* --- Front matter --- */

static const char *day_of(struct answer time)
{
    return scope_format(time.scope, "%.10s", scope_time(time.scope, answer_u64(time, "")));
}

static const char *status_of(struct answer decision)
{
    static const char *const statuses[][2] = {{"passed", "accepted"},
                                              {"failed", "rejected"},
                                              {"rejected_by_veto", "rejected"},
                                              {"to_revision", "returned for revision"},
                                              {"experts_missing", "returned for revision"},
                                              {"no_quorum", "no quorum"},
                                              {"not_opened", "not opened"}};
    if (!answer_is(decision, "superseded_by", "")) {
        return answer_format(decision, "superseded by {superseded_by}");
    }
    if (!answer_is(decision, "replaced_by", "") &&
        json_is_false(answer_at(decision, "in_force").json)) {
        return answer_format(decision, "superseded by {replaced_by}");
    }
    if (answer_has(decision, "straw")) {
        return "straw poll";
    }
    if (json_is_false(answer_at(decision, "in_force").json) &&
        answer_is(decision, "outcome", "passed") &&
        (answer_has(decision, "tally.unenacted") ||
         !words_effects_attach(answer_at(decision, "tally.effects")))) {
        return "passed, not enacted";
    }
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        if (answer_is(decision, "outcome", statuses[i][0])) {
            return statuses[i][1];
        }
    }
    return answer_text(decision, "outcome");
}

static int append_yaml(void *buffer, unsigned char *bytes, size_t size)
{
    buffer_append(buffer, bytes, size);
    return ((struct buffer *)buffer)->status == CONCLAVE_OK;
}

static bool emit_scalar(yaml_emitter_t *emitter, const char *text, yaml_scalar_style_t style)
{
    yaml_event_t event;
    return yaml_scalar_event_initialize(&event, NULL, NULL, (const yaml_char_t *)text,
                                        (int)strlen(text), 1, 1, style) &&
           yaml_emitter_emit(emitter, &event);
}

static bool emit_pair(yaml_emitter_t *emitter, const char *name, const char *value)
{
    return emit_scalar(emitter, name, YAML_ANY_SCALAR_STYLE) &&
           emit_scalar(emitter, value, YAML_ANY_SCALAR_STYLE);
}

/* Writes the members who voted, or only their number if they are many. Quotes the names, because a
 * member may be called "no" or "007". */
static bool emit_deciders(yaml_emitter_t *emitter, const struct decision_document *record)
{
    yaml_event_t event;
    struct answer items = answer_at(record->ballots, "items");
    if (!emit_scalar(emitter, "decision-makers", YAML_ANY_SCALAR_STYLE)) {
        return false;
    }
    if (answer_has(record->ballots, "more") || answer_count(items, "") > DECIDERS_MAX) {
        const char *text =
            answer_format(record->decision, "{tally.ballots} of {tally.roll.heads} members");
        return emit_scalar(emitter, text, YAML_ANY_SCALAR_STYLE);
    }
    bool ok =
        yaml_sequence_start_event_initialize(&event, NULL, NULL, 1, YAML_FLOW_SEQUENCE_STYLE) &&
        yaml_emitter_emit(emitter, &event);
    for (size_t i = 0; ok && i < answer_count(items, ""); i++) {
        ok = emit_scalar(emitter, name_at(answer_item(items, i), "member"),
                         YAML_DOUBLE_QUOTED_SCALAR_STYLE);
    }
    return ok && yaml_sequence_end_event_initialize(&event) && yaml_emitter_emit(emitter, &event);
}

/* Writes a claim of the importer, if the record has it. */
static bool emit_imported(yaml_emitter_t *emitter, const char *name, struct answer value)
{
    return value.json == NULL ||
           (emit_scalar(emitter, name, YAML_ANY_SCALAR_STYLE) &&
            emit_scalar(emitter, answer_text(value, ""), YAML_DOUBLE_QUOTED_SCALAR_STYLE));
}

static bool emit_front_matter(yaml_emitter_t *emitter, const struct decision_document *record)
{
    yaml_event_t event;
    return yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING) &&
           yaml_emitter_emit(emitter, &event) &&
           yaml_document_start_event_initialize(&event, NULL, NULL, NULL, 0) &&
           yaml_emitter_emit(emitter, &event) &&
           yaml_mapping_start_event_initialize(&event, NULL, NULL, 1, YAML_BLOCK_MAPPING_STYLE) &&
           yaml_emitter_emit(emitter, &event) &&
           emit_pair(emitter, "decision", answer_text(record->decision, "id")) &&
           emit_pair(emitter, "status", status_of(record->decision)) &&
           emit_pair(emitter, "date", day_of(answer_at(record->decision, "time"))) &&
           emit_imported(emitter, "imported-date", answer_at(record->decision, "imported.date")) &&
           emit_imported(emitter, "imported-author",
                         answer_at(record->decision, "imported.author")) &&
           emit_deciders(emitter, record) && yaml_mapping_end_event_initialize(&event) &&
           yaml_emitter_emit(emitter, &event) && yaml_document_end_event_initialize(&event, 1) &&
           yaml_emitter_emit(emitter, &event) && yaml_stream_end_event_initialize(&event) &&
           yaml_emitter_emit(emitter, &event);
}

static enum conclave_code write_front_matter(const struct decision_document *record,
                                             struct buffer *markdown)
{
    yaml_emitter_t emitter;
    if (!yaml_emitter_initialize(&emitter)) {
        return CONCLAVE_NO_MEMORY;
    }
    yaml_emitter_set_output(&emitter, append_yaml, markdown);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_emitter_set_width(&emitter, -1);
    bool ok = emit_front_matter(&emitter, record);
    yaml_emitter_delete(&emitter);
    buffer_append(markdown, "---\n\n", 5);
    return ok ? markdown->status : CONCLAVE_NO_MEMORY;
}

/* --- Context, options and outcome --- */

static void add_context(cmark_node *document, const struct decision_document *record)
{
    struct answer tally = answer_at(record->decision, "tally");
    block_heading(document, 2, "Context and Problem Statement");
    if (record->proposal.json == NULL) {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH), "The question was: %s",
                   answer_text(tally, "title"));
        return;
    }
    add_quote(document, tally.scope,
              decision_document_context(tally.scope, answer_text(record->proposal, "body")));
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_line(line, "Proposal %s, revision %s%s%s: ",
               words_name(tally.scope, WORDS_PROPOSAL, answer_text(tally, "proposal")),
               answer_text(tally, "proposal_revision"),
               answer_is(record->proposal, "author", "") ? "" : ", by ",
               name_at(record->proposal, "author"));
    block_code(
        line,
        answer_format(tally, "conclave proposal show {proposal} --revision {proposal_revision}"));
    if (answer_has(record->proposal, "imported")) {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH), "The proposal was imported (%s).",
                   account_origin(record->proposal));
    }
}

static void add_outcome(cmark_node *document, const struct account *account)
{
    struct answer decision = account->poll;
    struct answer tally = answer_at(decision, "tally");
    const char *outcome = answer_text(decision, "outcome");
    block_heading(document, 2, "Decision Outcome");
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    if (result_has_options(tally)) {
        decision_document_add_winners(line, tally);
    } else if (strcmp(outcome, "passed") == 0) {
        block_text(line, "Chosen option: \"Yes\", because ");
    } else if (strcmp(outcome, "failed") == 0 || strcmp(outcome, "rejected_by_veto") == 0) {
        block_text(line, "Chosen option: \"No\", because ");
    } else {
        block_text(line, "No option was chosen, because ");
    }
    const char *reason = answer_text(decision, "reason");
    const char *count = answer_text(decision, "text");
    count = words_has_random_id(count) ? words_figures(account->question) : count;
    block_line(line, "%s.", reason[0] == '\0' ? count : reason);
    block_line(block_add(document, CMARK_NODE_PARAGRAPH), "Rule: %s version %s: %s.",
               answer_text(tally, "policy"), answer_text(tally, "policy_version"),
               words_formula(answer_at(tally, "rule")));
    struct answer texts = account_lines(account);
    words_add_all(texts, account_remarks(account));
    cmark_node *list = block_list(document);
    answer_foreach (text, texts, "") {
        block_text(block_item(list), answer_text(text, ""));
    }
    if (!answer_is(decision, "superseded_by", "")) {
        add_record_link(document, "Superseded by ", answer_at(decision, "superseded_by"));
    }
    answer_foreach (vote, decision, "upheld_by") {
        add_record_link(document, "Upheld by ", vote);
    }
}

/* Says who could vote, unless there is no more to say than the size of the roll. */
static void add_voters(cmark_node *document, struct answer decision)
{
    struct answer lines = words_voters(decision);
    if (answer_count(lines, "") > 1 || answer_has(decision, "constitution")) {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH), "Could vote: %s.",
                   words_list_join(lines, "; "));
    }
    if (answer_has(decision, "constitution")) {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH),
                   "The poll opened under version %s of the constitution.",
                   answer_text(decision, "constitution"));
    }
}

static void add_text(cmark_node *document, const struct account *account)
{
    if (account_text(account)[0] != '\0') {
        block_heading(document, 3,
                      words_capital(account->poll.scope, account_text_heading(account)));
        add_quote(document, account->poll.scope, account_text(account));
    }
}

static void add_effects(cmark_node *document, const struct decision_document *record)
{
    cmark_node *list = NULL;
    struct answer lines = words_effects(answer_at(record->decision, "tally.effects"));
    answer_foreach (change, record->changes, "") {
        words_add(lines, answer_text(change, ""));
    }
    answer_foreach (line, lines, "") {
        if (list == NULL) {
            block_heading(document, 3, "Effects");
            list = block_list(document);
        }
        block_text(block_item(list), answer_text(line, ""));
    }
}

/* --- Tasks, proof and reasons --- */

static void add_tasks(cmark_node *document, struct answer decision)
{
    struct answer tasks = answer_at(decision, "tasks");
    if (answer_count(tasks, "") == 0) {
        return;
    }
    block_heading(document, 3, "Tasks");
    cmark_node *list = block_list(document);
    answer_foreach (task, tasks, "") {
        cmark_node *item = block_item(list);
        block_line(item, "%s: ", answer_text(task, "status"));
        block_text(item, answer_text(task, "title"));
        block_line(item, " (%s, task %s", name_at(task, "owner"), answer_text(task, "task"));
        if (answer_u64(task, "due") != 0) {
            block_line(item, ", due %s", day_of(answer_at(task, "due")));
        }
        block_text(item, ")");
    }
    if (answer_has(decision, "tasks_more")) {
        block_text(block_item(list), "and more");
    }
}

static void add_confirmation(cmark_node *document, struct answer decision)
{
    block_heading(document, 3, "Confirmation");
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_line(line,
               "The decision is in entry %s of the cluster's log. To count the signed ballots "
               "again: ",
               answer_text(decision, "index"));
    block_code(line, "conclave export --out log.json && conclave verify --export log.json");
}

/* Returns the first words of an argument in MADR, such as "Good", or NULL if the answer has no
 * reason. An answer about several options is written as it was typed: "fox,owl". */
static const char *argument_of(struct answer answer)
{
    const char *choice = answer_text(answer, "a");
    const char *review = answer_text(answer, "review");
    struct answer options = answer_at(answer, "a");
    if (answer_text(answer, "why")[0] == '\0') {
        return NULL;
    }
    if (json_is_array(options.json) || json_is_object(options.json)) {
        const char *text = option_answer_text(options);
        return text[0] == '\0' ? "None of these" : text;
    }
    if (json_is_true(answer_at(answer, "veto").json)) {
        return "Bad (veto)";
    }
    choice = choice[0] == '\0' ? review : choice;
    if (strcmp(choice, "yes") == 0 || strcmp(choice, "approve") == 0) {
        return "Good";
    }
    if (strcmp(choice, "no") == 0 || strcmp(choice, "object") == 0) {
        return "Bad";
    }
    if (strcmp(choice, "abstain") == 0 || choice[0] == '\0') {
        return "Neutral";
    }
    return scope_format(answer.scope, "Score %s", choice);
}

/* Adds the beginning of a reason, up to the last whole word. */
static void add_reason(cmark_node *item, const char *why)
{
    size_t size = strlen(why);
    if (size <= REASON_BYTES) {
        block_line(item, "%s", why);
        return;
    }
    size = codec_utf8_whole(slice_of(why, REASON_BYTES)).size;
    while (size > REASON_BYTES / 2 && why[size - 1] != ' ' && why[size - 1] != '\n') {
        size--;
    }
    block_line(item, "%.*s...", (int)size, why);
}

/* Adds the reasons in the ballots, and how to see the others. */
static void add_reasons(cmark_node *document, const struct decision_document *record)
{
    const char *question = answer_text(record->decision, "question");
    bool has_options = result_has_options(answer_at(record->decision, "tally"));
    bool more = answer_has(record->ballots, "more");
    cmark_node *list = NULL;
    size_t count = 0;
    answer_foreach (ballot, record->ballots, "items") {
        answer_foreach (answer, ballot, "answers") {
            const char *argument = answer_is(answer, "q", question) ? argument_of(answer) : NULL;
            if (argument == NULL) {
                continue;
            }
            if (count == REASONS_MAX) {
                more = true;
                continue;
            }
            if (count++ == 0) {
                block_heading(document, 2, "Pros and Cons of the Options");
                block_heading(document, 3, has_options ? "Answers of the voters" : "Yes");
                list = block_list(document);
            }
            cmark_node *item = block_item(list);
            block_line(item, "%s, because %s wrote: ", argument, name_at(ballot, "member"));
            add_reason(item, answer_text(answer, "why"));
        }
    }
    if (more) {
        cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
        block_text(line, "All ballots with their reasons: ");
        block_code(line, answer_format(record->decision, "conclave ballot list {poll} --json"));
    }
}

/* --- The record --- */

const char *decision_document_name(struct scope *scope, const char *decision)
{
    struct builder name = builder_begin(scope);
    for (const char *at = decision; *at != '\0'; at++) {
        /* Replace "/" and ":", which Windows forbids in file names, by signs that no id has. */
        builder_add_slice(&name, slice_of(*at == '/' ? "~" : *at == ':' ? "," : at, 1));
    }
    builder_add(&name, ".md");
    return name.text;
}

enum conclave_code decision_document_write(const struct decision_document *record,
                                           struct buffer *markdown)
{
    ASSERT(record->decision.json != NULL && markdown != NULL);
    struct answer tally = answer_at(record->decision, "tally");
    TRY(write_front_matter(record, markdown));
    cmark_node *document = cmark_node_new(CMARK_NODE_DOCUMENT);
    struct account account = account_of_decision(record->decision, words_names_in_document(tally));
    account.proposal = answer_borrow(tally.scope, record->proposal.json);
    block_heading(document, 1, account_title(&account));
    add_context(document, record);
    decision_document_add_options(document, tally);
    add_outcome(document, &account);
    add_voters(document, record->decision);
    add_text(document, &account);
    add_effects(document, record);
    add_tasks(document, record->decision);
    add_confirmation(document, record->decision);
    add_reasons(document, record);
    escape_document(markdown, document);
    cmark_node_free(document);
    return tally.scope->failed ? CONCLAVE_NO_MEMORY : markdown->status;
}
