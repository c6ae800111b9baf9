/* Finds the context of a decision in the text of its proposal. See decision_document.h. */
#include <string.h>

#include "commands/proposals/proposal_list.h"
#include "commands/voting/decision_document.h"

constexpr size_t HEADING_BYTES = 128; /* only so much of a heading is searched for keywords */

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

static bool is_heading(const char *line)
{
    return line[0] == '#' && line[strspn(line, "#")] == ' ';
}

static bool names_context(const char *heading)
{
    static const char *const words[] = {"abstract", "background", "context", "motivation",
                                        "problem",  "summary",    "why"};
    char text[HEADING_BYTES] = {};
    for (size_t i = 0; i + 1 < sizeof text && heading[i] != '\n' && heading[i] != '\0'; i++) {
        text[i] = (char)slice_lower_case((uint8_t)heading[i]);
    }
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strstr(text, words[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

const char *decision_document_context(struct scope *scope, const char *body)
{
    struct builder named = builder_begin(scope);
    struct slice first = {};
    size_t sections = 0; /* those that have more than a heading */
    const char *start = body + proposal_markdown_start(slice_of_text(body));
    start += strspn(start, "\r\n");
    for (const char *at = start, *end; *at != '\0'; at = end) {
        const char *text = is_heading(at) ? next_line(at) : at;
        for (end = text; *end != '\0' && !is_heading(end);) {
            end = next_line(end);
        }
        if (text + strspn(text, " \r\n") >= end) {
            continue;
        }
        struct slice section = slice_of(at, (size_t)(end - at));
        bool is_title = at == start && at[1] == ' ';
        if (is_heading(at) && !is_title && names_context(at)) {
            builder_add_slice(&named, section);
        }
        first = sections++ == 0 ? section : first;
    }
    return sections < 2 ? "" : named.size > 0 ? named.text : scope_copy(scope, first);
}
