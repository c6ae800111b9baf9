/* --join: finds the proposal that each question is about, so that all minutes share the proposals
 * of a folder, and a later vote on a proposal supersedes the earlier one.
 *
 * A wrong join cannot be undone, and hives reuse numbers: P-022 in one meeting need not be 022 in
 * the next. So the titles must confirm what the ids suggest. */
#include <string.h>

#include "client/answer/fields.h"
#include "client/words/words.h"
#include "import/minutes/import.h"
#include "import/minutes/minutes_internal.h"
#include "import/minutes_id.h"

#define WORD_BYTES_MIN 4u /* shorter words, such as "for", say nothing about a title */

struct joining {
    struct import *import;
    struct answer proposals;                /* all in the cluster, by id */
    struct answer decisions;                /* those in force, by the id of their proposal */
    struct answer joined, made, superseded; /* lists of ids, for the notes */
};

void import_read_joins(struct import *import)
{
    struct minutes *minutes = &import->minutes;
    for (uint32_t i = 0; i < minutes->question_count; i++) {
        struct minutes_question *question = &minutes->questions[i];
        import->subjects[i].proposal =
            minutes_map(minutes, scope_format(&minutes->scope, "%s/proposal", question->id));
    }
}

static int read_cluster(struct joining *joining)
{
    struct cli *cli = joining->import->cli;
    struct pager proposals = pager_open(cli_source(cli), "id", "proposal.list");
    pager_foreach (proposal, &proposals) {
        (void)json_object_set(joining->proposals.json, answer_text(proposal, "id"), proposal.json);
    }
    if (proposals.code != CONCLAVE_OK) {
        return cli->status;
    }
    struct pager decisions = pager_open(cli_source(cli), "id", "decision.list");
    pager_foreach (decision, &decisions) {
        if (import_decides(decision) && !answer_has(decision, "superseded_by")) {
            (void)json_object_set(joining->decisions.json, answer_text(decision, "tally.proposal"),
                                  decision.json);
        }
    }
    return decisions.code == CONCLAVE_OK ? 0 : cli->status;
}

/* Returns the percentage of the words in `title` that `other` has too, or 100 without words. */
static size_t percent_shared(struct scope *scope, const char *title, const char *other)
{
    static const char between[] = " ,.:;-&/()0123456789";
    size_t words = 0;
    size_t shared = 0;
    for (const char *at = title; *at != '\0'; at += strspn(at, between)) {
        size_t size = strcspn(at, between);
        if (size >= WORD_BYTES_MIN) {
            words++;
            shared += strcasestr(other, scope_copy(scope, slice_of(at, size))) != NULL;
        }
        at += size;
    }
    return words == 0 ? 100 : 100 * shared / words;
}

static void ask_for_proposal(struct joining *joining, const struct minutes_question *question,
                             struct answer proposal)
{
    const char *id = answer_text(proposal, "id");
    minutes_add_problem(&joining->import->minutes, "proposals.json", question->id, nullptr,
                        "%s is \"%.100s\" here, and %s is \"%.100s\" in the cluster: give --map "
                        "'%s/proposal=%s' if they are the same, or else --map '%s/proposal=%s'",
                        question->id, question->title, id, answer_text(proposal, "title"),
                        question->id, id, question->id,
                        import_own_proposal(joining->import, question));
}

/* Returns the id of the proposal that a question is about. It need not exist yet. */
static const char *find_proposal(struct joining *joining, const struct minutes_question *question)
{
    struct minutes *minutes = &joining->import->minutes;
    struct scope *scope = &minutes->scope;
    const char *own = import_own_proposal(joining->import, question);
    struct answer same = answer_field(joining->proposals, question->id);
    if (answer_field(joining->proposals, own).json != NULL) {
        return own; /* an earlier version of these minutes has made it */
    }
    if (same.json != NULL) {
        if (percent_shared(scope, question->title, answer_text(same, "title")) == 0) {
            ask_for_proposal(joining, question, same);
        }
        return question->id;
    }
    answer_foreach_field (id, proposal, joining->proposals, "") {
        if (!minutes_same_question(id, question->id)) {
            continue;
        }
        bool has_title = strcmp(question->title, question->id) != 0;
        size_t percent = percent_shared(scope, question->title, answer_text(proposal, "title"));
        if (has_title && percent > 50) {
            minutes_note(minutes, "proposals.json", "%s is taken as the proposal %s", question->id,
                         id);
            return scope_copy(scope, slice_of_text(id));
        }
        if (!has_title || percent > 0) {
            ask_for_proposal(joining, question, proposal);
            break;
        }
        minutes_note(minutes, "proposals.json", "%s is not taken as %s, which has another title",
                     question->id, id);
    }
    return question->id;
}

/* Sets the decision that a question supersedes. Older minutes must not supersede newer ones. */
static void find_decision(struct joining *joining, const char *question,
                          struct import_subject *subject)
{
    struct import *import = joining->import;
    struct answer earlier = answer_field(joining->decisions, subject->proposal);
    const char *date = answer_text(earlier, "imported.date");
    if (earlier.json == NULL) {
        return;
    }
    if (import->date != NULL && strcmp(date, import->date) > 0 &&
        !answer_is(earlier, "imported.source", import->minutes.id)) {
        minutes_add_problem(&import->minutes, "proposals.json", question, NULL,
                            "these minutes of %s would supersede %s of %s: import the oldest "
                            "minutes first, or correct their day with --map date=YYYY-MM-DD",
                            import->date, answer_text(earlier, "id"), date);
    }
    subject->supersedes = answer_text(earlier, "id");
    words_add(joining->superseded, subject->supersedes);
}

static void join_question(struct joining *joining, const struct minutes_question *question,
                          struct import_subject *subject)
{
    if (subject->proposal == NULL) {
        subject->proposal = find_proposal(joining, question);
    }
    struct answer proposal = answer_field(joining->proposals, subject->proposal);
    const char *own = import_own_proposal(joining->import, question);
    subject->is_shared = proposal.json != NULL && strcmp(subject->proposal, own) != 0;
    if (subject->is_shared && !answer_has(proposal, "imported")) {
        minutes_add_problem(&joining->import->minutes, "proposals.json", question->id, NULL,
                            "the proposal %s was not submitted with --imported: give this question "
                            "a proposal of its own with --map '%s/proposal=%s'",
                            subject->proposal, question->id, own);
    }
    words_add(subject->is_shared ? joining->joined : joining->made, subject->proposal);
    find_decision(joining, question->id, subject);
}

static void note_list(struct minutes *minutes, const char *what, struct answer ids)
{
    if (answer_count(ids, "") > 0) {
        minutes_note(minutes, "proposals.json", "%s: %s", what, words_list_join(ids, ", "));
    }
}

int import_join(struct import *import)
{
    struct minutes *minutes = &import->minutes;
    struct scope *scope = &import->cli->scope;
    struct joining joining = {.import = import,
                              .proposals = answer_own(scope, json_object()),
                              .decisions = answer_own(scope, json_object()),
                              .joined = words_list(scope),
                              .made = words_list(scope),
                              .superseded = words_list(scope)};
    TRY(read_cluster(&joining));
    for (uint32_t i = 0; i < minutes->question_count; i++) {
        join_question(&joining, &minutes->questions[i], &import->subjects[i]);
    }
    note_list(minutes, "about proposals in the cluster", joining.joined);
    note_list(minutes, "about proposals whose text is their entry in this file", joining.made);
    note_list(minutes, "these minutes supersede", joining.superseded);
    return scope->failed ? cli_no_memory(import->cli) : 0;
}
