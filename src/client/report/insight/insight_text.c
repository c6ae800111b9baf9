/* Writes an insight as text for a terminal. Does not wrap long lines. */

#include "client/report/insight/findings.h"
#include "client/report/insight/forecast.h"
#include "client/report/insight/insight.h"
#include "client/answer/phrase.h"

static const char *count_at(struct answer insight, const char *path, const char *one,
                            const char *many)
{
    return phrase_count(insight.scope, answer_u64(insight, path), one, many);
}

/* Adds the poll, and the number of polls and questions that it is compared with. */
static void add_head(struct builder *text, struct answer insight)
{
    size_t earlier = answer_count(insight, "earlier");
    size_t archived = answer_count(insight, "archived");
    builder_add(text, answer_format(insight, "{title}\n{poll}, {state}, "));
    builder_add(text, count_at(insight, "ballots", "ballot", "ballots"));
    if (earlier > 0) {
        builder_format(text, "; compared with %s, together %s",
                       phrase_count(text->scope, earlier, "earlier poll", "earlier polls"),
                       count_at(insight, "questions", "question", "questions"));
    }
    builder_add(text, "\n");
    if (archived > 0) {
        builder_format(text,
                       "The node cannot read the archived ballots of %s, so they are left out.\n",
                       phrase_count(text->scope, archived, "poll", "polls"));
    }
}

static void add_findings(struct builder *text, struct answer insight)
{
    uint64_t more = answer_u64(insight, "more");
    answer_foreach (finding, insight, "findings") {
        builder_add(text, answer_format(finding, "\n{text}\n    {show.0}\n[    {show.1}\n]"));
    }
    if (answer_count(insight, "findings") == 0) {
        builder_add(text, "\nNothing stands out.\n");
    }
    if (more > 0) {
        builder_add(text, more == 1 ? "\nThere is " : "\nThere are ");
        builder_add(text,
                    answer_format(insight, "{more:number} more: conclave insight {poll} --json\n"));
    }
    if (answer_count(insight, "findings") > 0) {
        builder_add(text,
                    "\nThese are counts, and say nothing about intentions. To ask the voters:\n");
        builder_add(
            text, answer_format(insight, "    conclave comment add poll/{poll} --kind question\n"));
    }
}

/* Adds notes about incomplete data: why it is unknown which answers were changed, and how many
 * voters were compared if some were left out. */
static void add_unknown(struct builder *text, struct answer insight)
{
    if (answer_has(insight, "changes.why")) {
        builder_format(text, "\nIt is not known which answers were changed: %s replaced, %s.\n",
                       count_at(insight, "changes.replaced", "ballot was", "ballots were"),
                       answer_is(insight, "changes.why", "many") ? "too many to read"
                       : answer_is(insight, "changes.why", "archived")
                           ? "and the node cannot read its archive"
                           : "and the cluster did not store their events");
    }
    if (answer_u64(insight, "pairs.members") < answer_u64(insight, "pairs.of")) {
        builder_add(text,
                    answer_format(insight,
                                  "\nOnly the {pairs.members:number} voters with the most answers "
                                  "were compared with each other, of {pairs.of:number}.\n"));
    }
}

/* Returns what a reader must know about the answers of a sealed or secret poll, or "". */
static const char *describe_hidden(struct answer insight)
{
    if (answer_is(insight, "hidden.mode", "secret")) {
        return "\nThe poll is secret, so nothing is known about anybody's answers.\n";
    }
    if (answer_is(insight, "hidden.answers", "none")) {
        return answer_is(insight, "state", "open")
                   ? "\nThe ballots are still sealed, so there is nothing to compare yet.\n"
                   : "\nThe ballots were never opened, so there is nothing to compare.\n";
    }
    if (answer_is(insight, "hidden.answers", "first")) {
        return "\nThis is about the blind first round. The revised ballots are sealed.\n";
    }
    return answer_has(insight, "hidden") && !answer_has(insight, "rounds")
               ? "\nThe ballots were sealed, so nobody could follow the count.\n"
               : "";
}

const char *insight_text(struct answer insight, const char *zone)
{
    struct builder text = builder_begin(insight.scope);
    add_head(&text, insight);
    if (answer_u64(insight, "ballots") == 0) {
        builder_add(&text, answer_is(insight, "state", "open")
                               ? "\nNobody has voted yet, so there is nothing to compare.\n"
                               : "\nNobody voted, so there is nothing to compare.\n");
    } else if (answer_is(insight, "hidden.answers", "none")) {
        builder_add(&text, describe_hidden(insight));
    } else {
        builder_add(&text, describe_hidden(insight));
        add_findings(&text, insight);
        add_unknown(&text, insight);
        builder_format(&text, "\n%s\n", findings_independence(answer_at(insight, "independence")));
    }
    builder_add(&text, forecast_text(answer_at(insight, "forecast"), zone));
    return text.text;
}
