/* See thread.h. */
#include "discussion/thread.h"

#include <inttypes.h>
#include <string.h>

#include "common/base/duration.h"
#include "common/base/memory.h"
#include "client/answer/format.h"
#include "frame/own_clock.h"
#include "common/json/convert.h"

#define INDENT       4u
#define DEPTH_MOST   5u /* deeper replies are indented like this */
#define SECOND_MS    UINT64_C(1000)
#define MINUTE_MS    (60 * SECOND_MS)
#define HOUR_MS      (60 * MINUTE_MS)
#define DAY_MS       (24 * HOUR_MS)
#define JUST_NOW_MS  (5 * SECOND_MS)
#define DATE_FROM_MS (30 * DAY_MS)
#define NONE         SIZE_MAX

void thread_ago(uint64_t time_ms, uint64_t now_ms, char text[THREAD_AGO_BYTES])
{
    char words[DURATION_BYTES];
    uint64_t past_ms = now_ms > time_ms ? now_ms - time_ms : 0;
    uint64_t unit_ms = past_ms < MINUTE_MS ? SECOND_MS
                       : past_ms < HOUR_MS ? MINUTE_MS
                       : past_ms < DAY_MS  ? HOUR_MS
                                           : DAY_MS;
    if (past_ms < JUST_NOW_MS) {
        snprintf(text, THREAD_AGO_BYTES, "just now");
    } else if (past_ms < DATE_FROM_MS) {
        duration_words(past_ms / unit_ms * unit_ms, words);
        snprintf(text, THREAD_AGO_BYTES, "%s ago", words);
    } else {
        char date[FORMAT_TIME_BYTES];
        format_time(time_ms, date);
        snprintf(text, THREAD_AGO_BYTES, "on %.10s", date);
    }
}

void thread_print_text(const struct output *output, size_t column, const char *text)
{
    ASSERT(output != NULL && text != NULL);
    for (const char *line = text; *line != '\0';) {
        size_t size = strcspn(line, "\n");
        size_t shown = size > 0 && line[size - 1] == '\r' ? size - 1 : size;
        char *copy = memory_allocate(shown + 1);
        if (copy != NULL) {
            memcpy(copy, line, shown);
            copy[shown] = '\0';
        }
        output_print(output, OUTPUT_PLAIN, "%*s", shown == 0 ? 0 : (int)column, "");
        output_words(output, column, copy == NULL ? "(out of memory)" : copy);
        memory_free(copy);
        line += size + (line[size] == '\n');
    }
}

/* Prints ", WORDS NAME TIME" about what somebody did with the comment. */
static void print_by(const struct output *output, enum output_style style, const char *words,
                     const json_t *deed, uint64_t now_ms)
{
    char ago[THREAD_AGO_BYTES];
    thread_ago(convert_u64(deed, "time"), now_ms, ago);
    output_print(output, OUTPUT_PLAIN, ", ");
    output_print(output, style, "%s by ", words);
    output_safe(output, style, convert_text(deed, "by"));
    output_print(output, style, " %s", ago);
}

static void print_state(const struct output *output, const json_t *comment, uint64_t now_ms)
{
    const char *kind = convert_text(comment, "kind");
    const json_t *resolved = json_object_get(comment, "resolved");
    if (convert_bool(comment, "open")) {
        output_print(output, OUTPUT_PLAIN, ", ");
        output_print(output, strcmp(kind, "concern") == 0 ? OUTPUT_BAD : OUTPUT_NOTICE, "open %s",
                     kind);
    } else if (strcmp(kind, "comment") != 0) {
        output_print(output, OUTPUT_PLAIN, ", %s", kind);
    }
    if (json_is_object(resolved)) {
        print_by(output, OUTPUT_GOOD, "resolved", resolved, now_ms);
    }
}

static void print_hidden(const struct output *output, const json_t *comment, size_t column,
                         uint64_t now_ms)
{
    const json_t *hidden = json_object_get(comment, "hidden");
    char ago[THREAD_AGO_BYTES];
    thread_ago(convert_u64(hidden, "time"), now_ms, ago);
    output_print(output, OUTPUT_DIM, "%*shidden by ", (int)column, "");
    output_safe(output, OUTPUT_DIM, convert_text(hidden, "by"));
    output_print(output, OUTPUT_DIM, " %s, with this reason:\n", ago);
    thread_print_text(output, column + INDENT, convert_text(hidden, "reason"));
    if (convert_is_null(comment, "body")) {
        output_print(output, OUTPUT_DIM, "%*sto read it: conclave comment show %s --hidden\n",
                     (int)column, "", convert_text(comment, "comment"));
    } else {
        output_print(output, OUTPUT_DIM, "%*sthe hidden text:\n", (int)column, "");
    }
}

void thread_print_comment(const struct output *output, const json_t *comment, size_t column,
                          bool answers, uint64_t now_ms)
{
    ASSERT(output != NULL && comment != NULL);
    char ago[THREAD_AGO_BYTES];
    thread_ago(convert_u64(comment, "time"), now_ms, ago);
    output_print(output, OUTPUT_PLAIN, "%*s", (int)column, "");
    output_print(output, OUTPUT_ACCENT, "%s", convert_text(comment, "comment"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_BOLD, convert_text(comment, "author"));
    output_print(output, OUTPUT_DIM, ", %s", ago);
    print_state(output, comment, now_ms);
    if (answers && !convert_is_null(comment, "reply_to")) {
        output_print(output, OUTPUT_PLAIN, ", answers comment %s",
                     convert_text(comment, "reply_to"));
    }
    if (!convert_is_null(comment, "voter")) {
        output_print(output, OUTPUT_PLAIN, ", answers the reasons of ");
        output_safe(output, OUTPUT_PLAIN, convert_text(comment, "voter"));
    }
    if (convert_u64(comment, "version") > 1) {
        thread_ago(convert_u64(comment, "edited"), now_ms, ago);
        output_print(output, OUTPUT_DIM, ", edited %s", ago);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    bool hidden = json_is_object(json_object_get(comment, "hidden"));
    if (hidden) {
        print_hidden(output, comment, column + INDENT, now_ms);
    }
    thread_print_text(output, column + (hidden ? 2 * INDENT : INDENT),
                      convert_text(comment, "body"));
}

/* --- The tree --- */

struct node {
    uint64_t number;
    size_t parent, first, last, next; /* indexes of nodes, or NONE */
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

bool thread_print(const struct output *output, const json_t *comments, uint64_t now_ms)
{
    ASSERT(output != NULL && comments != NULL);
    size_t count = json_array_size(comments) + 1;
    struct node *nodes = memory_allocate_zeroed(count, sizeof *nodes);
    if (nodes == NULL) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        const json_t *comment = i == 0 ? NULL : json_array_get(comments, i - 1);
        nodes[i] = (struct node){.number = i == 0 ? 0 : convert_u64(comment, "comment"),
                                 .first = NONE,
                                 .last = NONE,
                                 .next = NONE};
        if (i > 0) {
            link_node(nodes, i, convert_u64(comment, "reply_to"));
        }
    }
    for (size_t at = nodes[0].first; at != NONE;) {
        unsigned depth = nodes[at].depth < DEPTH_MOST ? nodes[at].depth : DEPTH_MOST;
        output_print(output, OUTPUT_PLAIN, "\n");
        thread_print_comment(output, json_array_get(comments, at - 1), (size_t)depth * INDENT,
                             nodes[at].parent == 0 || nodes[at].depth > DEPTH_MOST, now_ms);
        size_t next = nodes[at].first;
        while (next == NONE && at != 0) {
            next = nodes[at].next;
            at = nodes[at].parent;
        }
        at = next;
    }
    memory_free(nodes);
    return true;
}

int thread_print_page(struct cli *cli, const json_t *comments)
{
    return thread_print(&cli->output, comments, own_clock_cluster_ms(cli))
               ? 0
               : cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "%s",
                           conclave_code_text(CONCLAVE_NO_MEMORY));
}
