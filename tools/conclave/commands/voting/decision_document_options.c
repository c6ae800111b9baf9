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
    const struct words_question question = {tally, true, words_names_in_document(tally)};
    for (size_t i = 0; i < ids.count; i++) {
        const char *id = ids.ids[i];
        const char *name = question.names == WORDS_TITLES
                               ? result_name(tally, id)
                               : scope_format(tally.scope, "%s: %s", id, result_title(tally, id));
        block_line(block_item(list), "%s", words_note(tally.scope, name, words_mark(question, id)));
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
    bool has_titles = words_names_in_document(tally) == WORDS_TITLES;
    struct answer chosen = words_list(tally.scope);
    answer_foreach (option, words_chosen(tally), "") {
        const char *id = answer_text(option, "");
        words_add(chosen, has_titles ? result_name(tally, id) : id);
    }
    size_t count = answer_count(chosen, "");
    block_text(line, count == 0   ? "No option was chosen"
                     : count == 1 ? "Chosen option: "
                                  : "Chosen options: ");
    block_text(line, answer_format(chosen, "{:quoted}"));
    block_text(line, ", because ");
}
