/* Fuzzes the reader of constitutions and of effects in YAML or JSON
 * (tools/conclave/shared/constitutions/rules_file.h). An accepted file gives a map that can be put
 * into words. Everything else must be reported as a problem.
 *
 * fuzz: -max_len=1200
 */
#include "tools/conclave/shared/constitutions/rules_file.h"

#include "client/constitution/planner.h"
#include "client/words/effect.h"
#include "common/codec/utf8.h"
#include "fuzz/harness.h"

void fuzz_open(void)
{
    ASSERT(auth_init() == CONCLAVE_OK);
}

/* Input: a byte that selects constitution or effects, then the text. */
void fuzz_run(struct slice input)
{
    bool has_effects = fuzz_take(&input) % 2 == 1;
    struct scope scope = {0};
    struct problems problems = {.file = "file"};
    struct rules_file draft;
    if (!codec_utf8_valid(input)) { /* rules_file_read has converted the text */
        return;
    }
    rules_file_init(&draft, problems.file);
    draft.form = has_effects ? &form_of_effects : draft.form;
    buffer_append(&draft.text, input.data, input.size);
    bool accepted = rules_file_parse(&draft, &scope, &problems);
    ASSERT(accepted == (problems_count(&problems) == 0));
    if (accepted) {
        const struct answer none = {.scope = &scope};
        struct answer lines = has_effects ? words_effects(draft.file)
                                          : planner_differences(none, draft.file);
        ASSERT(json_is_array(lines.json));
    }
    problems_close(&problems);
    rules_file_close(&draft);
    scope_clear(&scope);
}

void fuzz_seeds(void)
{
    fuzz_seed_text(
        "yaml",
        "0title: Rules\nreads: members\ndefault_category: art\nsecond_call: 30d\n"
        "groups:\n  board: {seats: 3, term: 365d, holdover: 60d, initial: [ann, {id: bob, until: "
        "2027-06-30}]}\npowers: {nodes: [board], 'polls:board': members}\n"
        "policies:\n  most: {method: yesno, pass: [1, 2, '>'], quorum: [1, 2, heads]}\n"
        "tracks:\n  amend:\n    may: [rules]\n    steps:\n"
        "      - {name: back, kind: review, by: members, approvals: 2, objections: ignore, within: "
        "7d}\n      - {name: vote, kind: vote, policy: most, open_for: 7d}\n"
        "      - {name: wait, kind: enact, after: 1d}\n"
        "  recall:\n    recuse: true\n    effects: [{group.remove: {group: board, members: "
        "[$member]}}]\n    steps: [{name: vote, kind: vote, policy: most, open_for: 1d}]\n"
        "meetings:\n  yearly: {title: Y, at: 2027-01-04 10:00, zone: UTC, for: 2h, repeat: "
        "yearly}\n");
    fuzz_seed_text("json",
                   "0{\"title\": \"R\", \"groups\": {\"g\": {\"seats\": 1, \"term\": 5}}, "
                   "\"policies\": {\"p\": {\"method\": \"yesno\", \"pass\": [1, 2, \">\"]}}, "
                   "\"tracks\": {\"t\": {\"may\": [\"rules\"], \"steps\": [{\"name\": \"v\", "
                   "\"kind\": \"vote\", \"policy\": \"p\", \"open_for\": 1000}]}}}");
    fuzz_seed_text("effects", "1- group.remove: {group: board, members: all}\n"
                              "- member.update: {id: ann, weight: 2, add_classes: [g]}\n"
                              "- meeting.call: {id: m, title: M, at: 2027-01-04 10:00, for: 1h}\n");
}
