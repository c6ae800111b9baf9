/* Writes the options of a decision record, and which of them was chosen. See decision_document.h.
 */
#include <inttypes.h>

#include "client/words/count.h"
#include "client/words/election.h"
#include "client/words/figures.h"
#include "client/words/hidden.h"
#include "client/words/result.h"
#include "commands/voting/decision_document.h"
#include "commands/voting/markdown_blocks.h"

/* Adds an option with its votes: "Yes: 3 votes, weight 5". */
static void add_option(cmark_node *list, const char *name, struct answer votes)
{
    uint64_t heads = answer_u64(votes, "0");
    uint64_t weight = answer_u64(votes, "1");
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
        add_option(list, "Scored", answer_at(tally, "scored"));
    } else {
        add_option(list, "Yes", answer_at(tally, "yes"));
        add_option(list, "No", answer_at(tally, "no"));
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

void decision_document_add_count(cmark_node *document, struct answer tally)
{
    struct words_question question = words_question(tally, true);
    struct answer texts = words_result(question);
    words_add(texts, words_figures(question));
    words_add_all(texts, words_stages(question));
    cmark_node *list = block_list(document);
    answer_foreach (text, texts, "") {
        block_text(block_item(list), answer_text(text, ""));
    }
}
