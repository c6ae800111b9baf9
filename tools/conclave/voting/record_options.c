/* Writes the options of a decision record, and which of them was chosen. See record.h. */
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "client/report/result/words.h"
#include "voting/record.h"
#include "voting/record_blocks.h"

/* Adds an option with its votes: "Yes: 3 votes, weight 5". */
static void add_option(cmark_node *list, const char *name, const json_t *votes)
{
    uint64_t heads = convert_item_u64(votes, 0);
    uint64_t weight = convert_item_u64(votes, 1);
    cmark_node *item = block_item(list);
    block_line(item, "%s: %" PRIu64 " %s", name, heads, heads == 1 ? "vote" : "votes");
    if (weight != heads) {
        block_line(item, ", weight %" PRIu64, weight);
    }
}

/* Adds the options of a question that has several, by their result. */
static void add_results(cmark_node *list, const json_t *tally)
{
    struct result_ids ids;
    result_order(tally, &ids);
    for (size_t i = 0; i < ids.count; i++) {
        const char *mark = result_mark(tally, ids.ids[i], true);
        block_line(block_item(list), "%s: %s%s%s%s", ids.ids[i], result_title(tally, ids.ids[i]),
                   mark[0] == '\0' ? "" : " (", mark, mark[0] == '\0' ? "" : ")");
    }
}

void record_add_options(cmark_node *document, const json_t *tally)
{
    block_heading(document, 2, "Considered Options");
    cmark_node *list = block_list(document);
    if (result_has_options(tally)) {
        add_results(list, tally);
    } else if (strcmp(convert_text(tally, "method"), "score") == 0) {
        add_option(list, "Scored", json_object_get(tally, "scored"));
    } else {
        add_option(list, "Yes", json_object_get(tally, "yes"));
        add_option(list, "No", json_object_get(tally, "no"));
    }
}

void record_add_winners(cmark_node *line, const json_t *tally)
{
    const json_t *winners = json_object_get(json_object_get(tally, "result"), "winners");
    size_t count = json_array_size(winners);
    block_text(line, count == 0   ? "No option was chosen"
                     : count == 1 ? "Chosen option: "
                                  : "Chosen options: ");
    for (size_t i = 0; i < count; i++) {
        block_line(line, "%s\"%s\"", i == 0 ? "" : ", ", convert_item_text(winners, i));
    }
    block_text(line, ", because ");
}

void record_add_count(cmark_node *document, const json_t *tally)
{
    json_t *parts[] = {words_result(tally, true), words_figures(tally), words_stages(tally)};
    cmark_node *list = block_list(document);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        for (size_t j = 0; j < json_array_size(parts[i]); j++) {
            block_text(block_item(list), convert_item_text(parts[i], j));
        }
        json_decref(parts[i]);
    }
}
