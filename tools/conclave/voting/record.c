/* Writes a decision as a MADR record. See record.h. */
#include "voting/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <yaml.h>

#include "common/base/memory.h"
#include "common/codec/utf8.h"
#include "client/answer/format.h"
#include "common/json/convert.h"
#include "proposals/rule.h"
#include "client/report/escape.h"
#include "client/report/result/result.h"
#include "voting/closing.h"
#include "voting/option_answer.h"
#include "voting/record_blocks.h"

#define LINE_BYTES   2048u
#define REASON_BYTES 500u /* of a longer reason only the beginning */
#define REASONS_MAX  20u
#define DECIDERS_MAX 50u
#define DAY_BYTES    (sizeof "2026-12-31")
#define STATUS_BYTES (sizeof "superseded by /" + 2u * LIMIT_ID_BYTES)

/* Adds a link to the record of another decision. */
static void add_record_link(cmark_node *parent, const char *decision)
{
    char name[RECORD_NAME_BYTES];
    cmark_node *link = block_add(parent, CMARK_NODE_LINK);
    record_name(decision, name);
    (void)cmark_node_set_url(link, name);
    block_text(link, decision);
}

/* --- Front matter --- */

static void day_of(uint64_t time_ms, char day[DAY_BYTES])
{
    char time[FORMAT_TIME_BYTES];
    format_time(time_ms, time);
    (void)snprintf(day, DAY_BYTES, "%.10s", time);
}

static void status_of(const json_t *decision, char status[STATUS_BYTES])
{
    static const char *const statuses[][2] = {{"passed", "accepted"},
                                              {"failed", "rejected"},
                                              {"rejected_by_veto", "rejected"},
                                              {"to_revision", "returned for revision"},
                                              {"experts_missing", "returned for revision"},
                                              {"no_quorum", "no quorum"}};
    const char *outcome = convert_text(decision, "outcome");
    const char *later = convert_text(decision, "superseded_by");
    if (later[0] != '\0') {
        (void)snprintf(status, STATUS_BYTES, "superseded by %s", later);
        return;
    }
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        if (strcmp(outcome, statuses[i][0]) == 0) {
            outcome = statuses[i][1];
            break;
        }
    }
    (void)snprintf(status, STATUS_BYTES, "%s", outcome);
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
static bool emit_deciders(yaml_emitter_t *emitter, const struct record *record)
{
    yaml_event_t event;
    const json_t *items = json_object_get(record->ballots, "items");
    const json_t *tally = json_object_get(record->decision, "tally");
    if (!emit_scalar(emitter, "decision-makers", YAML_ANY_SCALAR_STYLE)) {
        return false;
    }
    if (convert_bool(record->ballots, "more") || json_array_size(items) > DECIDERS_MAX) {
        char text[96];
        (void)snprintf(text, sizeof text, "%" PRIu64 " of %" PRIu64 " members",
                       convert_u64(tally, "ballots"),
                       convert_u64(json_object_get(tally, "roll"), "heads"));
        return emit_scalar(emitter, text, YAML_ANY_SCALAR_STYLE);
    }
    bool ok =
        yaml_sequence_start_event_initialize(&event, NULL, NULL, 1, YAML_FLOW_SEQUENCE_STYLE) &&
        yaml_emitter_emit(emitter, &event);
    for (size_t i = 0; ok && i < json_array_size(items); i++) {
        ok = emit_scalar(emitter, convert_text(json_array_get(items, i), "member"),
                         YAML_DOUBLE_QUOTED_SCALAR_STYLE);
    }
    return ok && yaml_sequence_end_event_initialize(&event) && yaml_emitter_emit(emitter, &event);
}

static bool emit_front_matter(yaml_emitter_t *emitter, const struct record *record)
{
    yaml_event_t event;
    char status[STATUS_BYTES];
    char day[DAY_BYTES];
    status_of(record->decision, status);
    day_of(convert_u64(record->decision, "time"), day);
    return yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING) &&
           yaml_emitter_emit(emitter, &event) &&
           yaml_document_start_event_initialize(&event, NULL, NULL, NULL, 0) &&
           yaml_emitter_emit(emitter, &event) &&
           yaml_mapping_start_event_initialize(&event, NULL, NULL, 1, YAML_BLOCK_MAPPING_STYLE) &&
           yaml_emitter_emit(emitter, &event) &&
           emit_pair(emitter, "decision", convert_text(record->decision, "id")) &&
           emit_pair(emitter, "status", status) && emit_pair(emitter, "date", day) &&
           emit_deciders(emitter, record) && yaml_mapping_end_event_initialize(&event) &&
           yaml_emitter_emit(emitter, &event) && yaml_document_end_event_initialize(&event, 1) &&
           yaml_emitter_emit(emitter, &event) && yaml_stream_end_event_initialize(&event) &&
           yaml_emitter_emit(emitter, &event);
}

static enum conclave_code write_front_matter(const struct record *record, struct buffer *markdown)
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

static void add_context(cmark_node *document, const struct record *record)
{
    const json_t *tally = json_object_get(record->decision, "tally");
    block_heading(document, 2, "Context and Problem Statement");
    if (record->proposal == NULL) {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH), "The question was: %s",
                   convert_text(tally, "title"));
        return;
    }
    record_add_context(document, convert_text(record->proposal, "body"));
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_line(line, "Proposal %s, revision %s, by %s: ", convert_text(tally, "proposal"),
               convert_text(tally, "proposal_revision"), convert_text(record->proposal, "author"));
    char command[LINE_BYTES];
    (void)snprintf(command, sizeof command, "conclave proposal show %s --revision %s",
                   convert_text(tally, "proposal"), convert_text(tally, "proposal_revision"));
    block_code(line, command);
}

static void add_outcome(cmark_node *document, const json_t *decision)
{
    const json_t *tally = json_object_get(decision, "tally");
    const char *outcome = convert_text(decision, "outcome");
    const char *later = convert_text(decision, "superseded_by");
    const json_t *upheld = json_object_get(decision, "upheld_by");
    char rule[RULE_TEXT_BYTES];
    char early[CLOSING_TEXT_BYTES];
    block_heading(document, 2, "Decision Outcome");
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    if (result_has_options(tally)) {
        record_add_winners(line, tally);
    } else if (strcmp(outcome, "passed") == 0) {
        block_text(line, "Chosen option: \"Yes\", because ");
    } else if (strcmp(outcome, "failed") == 0 || strcmp(outcome, "rejected_by_veto") == 0) {
        block_text(line, "Chosen option: \"No\", because ");
    } else {
        block_text(line, "No option was chosen, because ");
    }
    const char *reason = convert_text(decision, "reason");
    block_line(line, "%s.", reason[0] == '\0' ? convert_text(decision, "text") : reason);
    rule_summary(json_object_get(tally, "rule"), rule);
    line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_line(line, "Rule: %s version %s: %s.", convert_text(tally, "policy"),
               convert_text(tally, "policy_version"), rule);
    if (convert_item_u64(json_object_get(tally, "abstain"), 0) > 0) {
        block_line(line, " Abstained: %s.",
                   convert_item_text(json_object_get(tally, "abstain"), 0));
    }
    if (result_has_options(tally)) {
        record_add_count(document, tally);
    }
    closing_early_text(decision, early);
    if (early[0] != '\0') {
        block_line(block_add(document, CMARK_NODE_PARAGRAPH), "The poll was %s.", early);
    }
    if (later[0] != '\0') {
        line = block_add(document, CMARK_NODE_PARAGRAPH);
        block_text(line, "Superseded by ");
        add_record_link(line, later);
        block_text(line, ".");
    }
    for (size_t i = 0; i < json_array_size(upheld); i++) {
        line = block_add(document, CMARK_NODE_PARAGRAPH);
        block_text(line, "Upheld by ");
        add_record_link(line, convert_item_text(upheld, i));
        block_text(line, ".");
    }
}

/* --- Tasks, proof and reasons --- */

static void add_tasks(cmark_node *document, const json_t *decision)
{
    const json_t *tasks = json_object_get(decision, "tasks");
    size_t i;
    const json_t *task;
    if (json_array_size(tasks) == 0) {
        return;
    }
    block_heading(document, 3, "Tasks");
    cmark_node *list = block_list(document);
    json_array_foreach(tasks, i, task)
    {
        cmark_node *item = block_item(list);
        uint64_t due_ms = convert_u64(task, "due");
        block_line(item, "%s: ", convert_text(task, "status"));
        block_text(item, convert_text(task, "title"));
        block_line(item, " (%s, task %s", convert_text(task, "owner"), convert_text(task, "task"));
        if (due_ms != 0) {
            char day[DAY_BYTES];
            day_of(due_ms, day);
            block_line(item, ", due %s", day);
        }
        block_text(item, ")");
    }
    if (convert_bool(decision, "tasks_more")) {
        block_text(block_item(list), "and more");
    }
}

static void add_confirmation(cmark_node *document, const json_t *decision)
{
    block_heading(document, 3, "Confirmation");
    cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
    block_line(line,
               "The decision is in entry %s of the cluster's log. To count the signed ballots "
               "again: ",
               convert_text(decision, "index"));
    block_code(line, "conclave export --out log.json && conclave verify --export log.json");
}

/* Returns the first words of an argument in MADR, such as "Good", or NULL if the answer has no
 * reason. An answer about several options is written as it was typed: "fox,owl". */
static const char *argument_of(const json_t *answer, char text[LINE_BYTES])
{
    const char *choice = convert_text(answer, "a");
    const char *review = convert_text(answer, "review");
    const json_t *options = json_object_get(answer, "a");
    if (convert_text(answer, "why")[0] == '\0') {
        return NULL;
    }
    if (json_is_array(options) || json_is_object(options)) {
        struct scope scope = {0};
        (void)snprintf(text, LINE_BYTES, "%s", option_answer_text(answer_borrow(&scope, options)));
        scope_clear(&scope);
        return text[0] == '\0' ? "None of these" : text;
    }
    if (convert_bool(answer, "veto")) {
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
    (void)snprintf(text, LINE_BYTES, "Score %s", choice);
    return text;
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
static void add_reasons(cmark_node *document, const struct record *record)
{
    const char *question = convert_text(record->decision, "question");
    const json_t *ballots = json_object_get(record->ballots, "items");
    bool has_options = result_has_options(json_object_get(record->decision, "tally"));
    bool more = convert_bool(record->ballots, "more");
    cmark_node *list = NULL;
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(ballots); i++) {
        const json_t *ballot = json_array_get(ballots, i);
        size_t j;
        const json_t *answer;
        json_array_foreach(json_object_get(ballot, "answers"), j, answer)
        {
            char text[LINE_BYTES];
            const char *argument = argument_of(answer, text);
            if (argument == NULL || strcmp(convert_text(answer, "q"), question) != 0) {
                continue;
            }
            if (count == REASONS_MAX) {
                more = true;
                break;
            }
            if (count++ == 0) {
                block_heading(document, 2, "Pros and Cons of the Options");
                block_heading(document, 3, has_options ? "Answers of the voters" : "Yes");
                list = block_list(document);
            }
            cmark_node *item = block_item(list);
            block_line(item, "%s, because %s wrote: ", argument, convert_text(ballot, "member"));
            add_reason(item, convert_text(answer, "why"));
        }
    }
    if (more) {
        char command[LINE_BYTES];
        cmark_node *line = block_add(document, CMARK_NODE_PARAGRAPH);
        (void)snprintf(command, sizeof command, "conclave ballot list %s --json",
                       convert_text(record->decision, "poll"));
        block_text(line, "All ballots with their reasons: ");
        block_code(line, command);
    }
}

/* --- The record --- */

void record_name(const char *decision, char name[RECORD_NAME_BYTES])
{
    (void)snprintf(name, RECORD_NAME_BYTES, "%s.md", decision);
    for (char *at = name; *at != '\0'; at++) {
        /* No id has a "~" or ",", and file names on Windows have no ":". */
        *at = *at == '/' ? '~' : *at == ':' ? ',' : *at;
    }
}

enum conclave_code record_write(const struct record *record, struct buffer *markdown)
{
    ASSERT(record->decision != NULL && markdown != NULL);
    const json_t *tally = json_object_get(record->decision, "tally");
    enum conclave_code code = write_front_matter(record, markdown);
    if (code != CONCLAVE_OK) {
        return code;
    }
    cmark_node *document = cmark_node_new(CMARK_NODE_DOCUMENT);
    block_heading(document, 1, convert_text(tally, "title"));
    add_context(document, record);
    record_add_options(document, tally);
    add_outcome(document, record->decision);
    add_tasks(document, record->decision);
    add_confirmation(document, record->decision);
    add_reasons(document, record);
    escape_document(markdown, document);
    cmark_node_free(document);
    return markdown->status;
}
