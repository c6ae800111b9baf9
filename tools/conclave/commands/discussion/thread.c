/* See thread.h. */
#include "commands/discussion/thread.h"

#include <string.h>

#include "client/words/time.h"
#include "shared/session/own_clock.h"

#define INDENT    4u
#define DEPTH_MAX 5u /* deeper replies are not indented further */
#define NONE      SIZE_MAX

static const char *ago(struct answer answer, const char *path, uint64_t now_ms)
{
    return words_ago(answer.scope, answer_u64(answer, path), now_ms);
}

void thread_print_text(const struct output *output, size_t column, struct answer answer,
                       const char *path)
{
    struct scope scope = {.parent = answer.scope};
    for (const char *line = answer_text(answer, path); *line != '\0';) {
        size_t size = strcspn(line, "\n");
        size_t shown = size > 0 && line[size - 1] == '\r' ? size - 1 : size;
        output_print(output, OUTPUT_PLAIN, "%*s", shown == 0 ? 0 : (int)column, "");
        output_words(output, column, scope_copy(&scope, slice_of(line, shown)));
        scope_clear(&scope);
        line += size + (line[size] == '\n');
    }
}

static void print_state(const struct output *output, struct answer comment, uint64_t now_ms)
{
    const char *kind = answer_text(comment, "kind");
    if (answer_has(comment, "open")) {
        output_print(output, OUTPUT_PLAIN, ", ");
        output_print(output, strcmp(kind, "concern") == 0 ? OUTPUT_BAD : OUTPUT_NOTICE, "open %s",
                     kind);
    } else if (strcmp(kind, "comment") != 0) {
        output_print(output, OUTPUT_PLAIN, ", %s", kind);
    }
    if (answer_has(comment, "resolved")) {
        output_print(output, OUTPUT_PLAIN, ", ");
        output_print(output, OUTPUT_GOOD, "resolved by ");
        output_safe(output, OUTPUT_GOOD, answer_text(comment, "resolved.by"));
        output_print(output, OUTPUT_GOOD, " %s", ago(comment, "resolved.time", now_ms));
    }
}

static void print_hidden(const struct output *output, struct answer comment, size_t column,
                         uint64_t now_ms)
{
    struct answer hidden = answer_at(comment, "hidden");
    output_print(output, OUTPUT_DIM, "%*shidden by ", (int)column, "");
    output_safe(output, OUTPUT_DIM, answer_text(hidden, "by"));
    output_print(output, OUTPUT_DIM, " %s, with this reason:\n", ago(hidden, "time", now_ms));
    thread_print_text(output, column + INDENT, hidden, "reason");
    if (!answer_has(comment, "body")) {
        output_print(output, OUTPUT_DIM, "%*sto read it: conclave comment show %s --hidden\n",
                     (int)column, "", answer_text(comment, "comment"));
    } else {
        output_print(output, OUTPUT_DIM, "%*sthe hidden text:\n", (int)column, "");
    }
}

void thread_print_comment(const struct output *output, struct answer comment, size_t column,
                          bool names_parent, uint64_t now_ms)
{
    ASSERT(output != NULL && comment.json != NULL);
    output_print(output, OUTPUT_PLAIN, "%*s", (int)column, "");
    output_print(output, OUTPUT_ACCENT, "%s", answer_text(comment, "comment"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_BOLD, answer_text(comment, "author"));
    output_print(output, OUTPUT_DIM, ", %s", ago(comment, "time", now_ms));
    print_state(output, comment, now_ms);
    if (names_parent && answer_has(comment, "reply_to")) {
        output_print(output, OUTPUT_PLAIN, ", answers comment %s",
                     answer_text(comment, "reply_to"));
    }
    if (answer_has(comment, "voter")) {
        output_print(output, OUTPUT_PLAIN, ", answers the reasons of ");
        output_safe(output, OUTPUT_PLAIN, answer_text(comment, "voter"));
    }
    if (answer_u64(comment, "version") > 1) {
        output_print(output, OUTPUT_DIM, ", edited %s", ago(comment, "edited", now_ms));
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    bool hidden = answer_has(comment, "hidden");
    if (hidden) {
        print_hidden(output, comment, column + INDENT, now_ms);
    }
    thread_print_text(output, column + (hidden ? 2 * INDENT : INDENT), comment, "body");
}

/* --- The tree --- */

struct node {
    uint64_t number;
    /* Indexes of the parent, first and last reply, and next sibling; or NONE. */
    size_t parent, first, last, next;
    unsigned depth;
};

static size_t find(const struct node *nodes, size_t count, uint64_t number)
{
    size_t low = 0;
    size_t high = count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (nodes[middle].number < number) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < count && nodes[low].number == number ? low : NONE;
}

/* Appends the node to the replies of its parent. nodes[0] is the thread itself. */
static void link_node(struct node *nodes, size_t i, uint64_t reply_to)
{
    size_t parent = reply_to == 0 ? NONE : find(nodes, i, reply_to);
    parent = parent == NONE ? 0 : parent;
    nodes[i].parent = parent;
    nodes[i].depth = parent == 0 ? 0 : nodes[parent].depth + 1;
    if (nodes[parent].first == NONE) {
        nodes[parent].first = i;
    } else {
        nodes[nodes[parent].last].next = i;
    }
    nodes[parent].last = i;
}

bool thread_print(const struct output *output, struct answer comments, uint64_t now_ms)
{
    ASSERT(output != NULL && comments.json != NULL);
    size_t count = answer_count(comments, "") + 1;
    struct node *nodes = scope_allocate(comments.scope, count, sizeof *nodes);
    if (nodes == NULL) {
        return false;
    }
    nodes[0] = (struct node){.first = NONE, .last = NONE, .next = NONE};
    answer_foreach (comment, comments, "") {
        nodes[comment_index + 1] = (struct node){
            .number = answer_u64(comment, "comment"), .first = NONE, .last = NONE, .next = NONE};
        link_node(nodes, comment_index + 1, answer_u64(comment, "reply_to"));
    }
    for (size_t at = nodes[0].first; at != NONE;) {
        unsigned depth = nodes[at].depth < DEPTH_MAX ? nodes[at].depth : DEPTH_MAX;
        output_print(output, OUTPUT_PLAIN, "\n");
        thread_print_comment(output, answer_item(comments, at - 1), (size_t)depth * INDENT,
                             nodes[at].parent == 0 || nodes[at].depth > DEPTH_MAX, now_ms);
        size_t next = nodes[at].first;
        while (next == NONE && at != 0) {
            next = nodes[at].next;
            at = nodes[at].parent;
        }
        at = next;
    }
    return true;
}

int thread_print_page(struct cli *cli, struct answer comments)
{
    return thread_print(&cli->output, comments, own_clock_cluster_ms(cli)) ? 0 : cli_no_memory(cli);
}

void thread_print_omitted(const struct output *output, struct answer comments)
{
    struct answer first = answer_item(comments, 0);
    if (answer_u64(first, "place") > 1) {
        output_safe(
            output, OUTPUT_DIM,
            answer_format(first, "  only the latest; conclave comment list {on} shows all"));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}
