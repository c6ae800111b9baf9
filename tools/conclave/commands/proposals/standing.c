/* See standing.h. */
#include "commands/proposals/standing.h"

#include <inttypes.h>
#include <string.h>

#include "client/words/election.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "shared/counts/count.h"

#define WINNERS_SHOWN 3u

enum output_style standing_style(struct answer proposal)
{
    const char *stage = answer_text(proposal, "stage");
    if (!answer_is(proposal, "standing.superseded_by", "")) {
        return OUTPUT_DIM;
    }
    return strcmp(stage, "accepted") == 0   ? OUTPUT_GOOD
           : strcmp(stage, "rejected") == 0 ? OUTPUT_BAD
           : strcmp(stage, "voting") == 0   ? OUTPUT_ACCENT
           : strcmp(stage, "revision") == 0 ? OUTPUT_NOTICE
                                            : OUTPUT_PLAIN;
}

/* Appends "upheld by ID", or "upheld 3 times, last by ID". */
static void add_upheld(struct builder *text, const char *by, uint64_t count)
{
    if (count == 1) {
        builder_format(text, ", upheld by %s", by);
    } else if (count > 1) {
        builder_format(text, ", upheld %" PRIu64 " times, last by %s", count, by);
    }
}

const char *standing_text(struct answer proposal)
{
    struct builder text = builder_begin(proposal.scope);
    uint64_t upheld = answer_u64(proposal, "standing.upheld");
    if (!answer_is(proposal, "standing.superseded_by", "")) {
        return answer_format(proposal, "superseded by {standing.superseded_by}");
    }
    if (answer_has(proposal, "standing") && !answer_is(proposal, "stage", "accepted")) {
        /* The proposal is still in force, although a new vote on it has changed its stage. */
        builder_add(&text, answer_format(proposal, "{stage}, in force"));
    } else if (answer_is(proposal, "step.state", "postponed")) {
        builder_add(&text, "postponed");
    } else {
        builder_add(&text, upheld > 0 ? "in force" : answer_text(proposal, "stage"));
    }
    add_upheld(&text, answer_text(proposal, "standing.upheld_by"), upheld);
    return text.text;
}

/* Appends the options that won: ": ada, ben". If there are many, names only the first ones. */
static void add_winners(struct builder *text, struct answer winners)
{
    size_t count = answer_count(winners, "");
    size_t shown = count <= WINNERS_SHOWN ? count : WINNERS_SHOWN - 1;
    for (size_t i = 0; i < shown; i++) {
        builder_format(text, "%s%s", i == 0 ? ": " : ", ",
                       answer_text(answer_item(winners, i), ""));
    }
    if (shown < count) {
        builder_format(text, " and %zu more", count - shown);
    }
}

/* Returns the id of the decision or proposal that supersedes a decision, or "". */
static const char *successor(struct answer decision)
{
    return answer_text(decision,
                       answer_is(decision, "replaced_by", "") ? "superseded_by" : "replaced_by");
}

const char *standing_of_decision(struct answer decision)
{
    struct builder text = builder_begin(decision.scope);
    struct answer upheld_by = answer_at(decision, "upheld_by");
    size_t upheld = answer_count(upheld_by, "");
    const char *tie = words_tie_note(answer_at(decision, "tally"));
    builder_add(&text,
                words_verdict(answer_at(decision, "tally"), answer_text(decision, "outcome")));
    if (answer_is(decision, "outcome", "passed")) {
        builder_add(&text, answer_has(decision, "tally.to_runoff") ? ", already chosen" : "");
        add_winners(&text, words_chosen(answer_at(decision, "tally")));
    }
    if (tie[0] != '\0') {
        builder_format(&text, " (%s)", tie);
    }
    if (answer_has(decision, "straw")) {
        builder_add(&text, ", straw poll");
    } else if (successor(decision)[0] != '\0') {
        builder_format(&text, ", superseded by %s", successor(decision));
    } else if (upheld > 0) {
        add_upheld(&text, answer_text(answer_item(upheld_by, upheld - 1), ""), upheld);
    }
    return text.text;
}

enum output_style standing_decision_style(struct answer decision)
{
    return successor(decision)[0] != '\0' ? OUTPUT_DIM
                                          : count_outcome_style(answer_text(decision, "outcome"));
}

void standing_print(const struct output *output, struct answer proposal)
{
    output_field(output, "stage", standing_text(proposal));
    output_field(output, "decision",
                 answer_has(proposal, "standing.enacted")
                     ? answer_format(proposal, "enacted without a vote, {standing.enacted:time}")
                     : answer_text(proposal, "standing.decision"));
    answer_foreach (id, proposal, "replaces") {
        output_field(output, id_index == 0 ? "replaces" : "", answer_text(id, ""));
    }
}

const char *standing_origin(struct answer item, void *context)
{
    (void)context;
    const char *origin = scope_join(item.scope, " ", answer_text(item, "imported.date"),
                                    answer_text(item, "imported.author"));
    return origin[0] == '\0' && answer_has(item, "imported") ? "yes" : origin;
}
