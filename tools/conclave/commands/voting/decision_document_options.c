/* Writes the options of a decision record, and which of them was chosen. See decision_document.h.
 */
#include <inttypes.h>

#include "client/words/count.h"
#include "client/words/election.h"
#include "client/words/hidden.h"
#include "client/words/result.h"
#include "commands/voting/decision_document.h"
#include "commands/voting/markdown_blocks.h"

/* Adds an option with its votes: "Yes: 3 votes, weight 5". */
static void add_option(cmark_node *list, const char *name, struct result_votes votes)
{
    uint64_t heads = votes.heads;
    uint64_t weight = votes.weight;
    cmark_node *item = block_item(list);
    block_line(item, "%s: %" PRIu64 " %s", name, heads, heads == 1 ? "vote" : "votes");
    if (weight != heads) {
        block_line(item, ", weight %" PRIu64, weight);
    }
}

/* Adds the options of a question that has several, by their result. */
static void add_results(cmark_node *list, struct answer tally)
{
    struct result_ids ids;
    result_order(tally, &ids);
    for (size_t i = 0; i < ids.count; i++) {
        const char *mark = words_mark(words_question(tally, true), ids.ids[i]);
        block_line(block_item(list), "%s: %s%s%s%s", ids.ids[i], result_title(tally, ids.ids[i]),
                   mark[0] == '\0' ? "" : " (", mark, mark[0] == '\0' ? "" : ")");
    }
    if (result_none(tally) > 0) {
        block_line(block_item(list), "%s: %s (%s)", RESULT_NONE, result_title(tally, RESULT_NONE),
                   scope_number(tally.scope, result_none(tally)));
    }
}

void decision_document_add_options(cmark_node *document, struct answer tally)
{
    block_heading(document, 2, "Considered Options");
    cmark_node *list = block_list(document);
    if (words_uncounted(tally)[0] != '\0') {
        block_text(block_item(list), words_sentence(tally.scope, words_uncounted(tally)));
    } else if (result_has_options(tally)) {
        add_results(list, tally);
    } else if (answer_is(tally, "method", "score")) {
        add_option(list, "Scored", result_answered(tally, "scored"));
    } else {
        add_option(list, "Yes", result_answered(tally, "yes"));
        add_option(list, "No", result_answered(tally, "no"));
    }
}

void decision_document_add_winners(cmark_node *line, struct answer tally)
{
    size_t count = answer_count(words_chosen(tally), "");
    block_text(line, count == 0   ? "No option was chosen"
                     : count == 1 ? "Chosen option: "
                                  : "Chosen options: ");
    block_text(line, answer_format(words_chosen(tally), "{:quoted}"));
    block_text(line, ", because ");
}
