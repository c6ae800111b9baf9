/* See yaml_syntax.h. */
#include "shell/files/yaml_syntax.h"

#include <string.h>

#define NO_COLON "could not find expected ':'" /* the text of one of libyaml's errors */

/* Returns a hint for a syntax error if a tab or a no-break space may be the cause: if there is one
 * on the reported line or the line before. Otherwise returns "". */
static const char *explain_line(struct slice text, size_t line)
{
    for (; line > 1; line--) {
        const uint8_t *end = text.size == 0 ? NULL : memchr(text.data, '\n', text.size);
        if (end == NULL) {
            return "";
        }
        size_t size = (size_t)(end - text.data) + 1;
        text = slice_of(text.data + size, text.size - size);
    }
    const uint8_t *end = text.size == 0 ? NULL : memchr(text.data, '\n', text.size);
    size_t size = end == NULL ? text.size : (size_t)(end - text.data) + 1;
    end = line == 0 || size == text.size ? NULL : memchr(text.data + size, '\n', text.size - size);
    size = end == NULL ? size : (size_t)(end - text.data);
    if (size > 0 && memchr(text.data, '\t', size) != NULL) {
        return "; there is a tab: use spaces";
    }
    return size > 0 && memmem(text.data, size, "\xc2\xa0", 2) != NULL
               ? "; there is a no-break space: type a normal one"
               : "";
}

/* Returns a hint if the reported line, the line before it or the file begins like a comment of
 * another language or like a list item of a word processor. Otherwise returns "". */
static const char *explain_start(struct slice text, size_t line)
{
    static const char list[] = "; begin each item of a list with a hyphen (-) and a space";
    static const char *const starts[][2] = {
        {"//", "; a comment begins with # in YAML, and JSON has none"},
        {"* ", list},
        {"• ", list},
        {"– ", list},
        {"— ", list}};
    bool is_indent = true;
    for (size_t i = 0, current = 0; i < text.size && current <= line; i++) {
        for (size_t k = 0;
             is_indent && (i == 0 || current + 1 >= line) && k < sizeof starts / sizeof starts[0];
             k++) {
            size_t size = strlen(starts[k][0]);
            if (text.size - i >= size && memcmp(text.data + i, starts[k][0], size) == 0) {
                return starts[k][1];
            }
        }
        current += text.data[i] == '\n';
        is_indent = text.data[i] == '\n' || (is_indent && text.data[i] == ' ');
    }
    return "";
}

static bool problem_begins(const yaml_parser_t *parser, const char *start)
{
    return strncmp(parser->problem, start, strlen(start)) == 0;
}

/* Returns a hint for a syntax error, or "". */
static const char *explain_syntax(const yaml_parser_t *parser, struct slice text, size_t line)
{
    const char *hint = explain_start(text, line);
    if (hint[0] != '\0') {
        return hint;
    }
    hint = explain_line(text, line);
    if (problem_begins(parser, "mapping values") && strstr(hint, "no-break") == NULL) {
        return "; put quotes around a value that contains a colon, or correct the indentation";
    }
    if (text.size >= 3 && memcmp(text.data, "```", 3) == 0) {
        return "; remove the lines with ``` around the file";
    }
    if (hint[0] != '\0') {
        return hint;
    }
    if (problem_begins(parser, NO_COLON)) {
        return "; write a name, a colon, a space and the value";
    }
    if (problem_begins(parser, "did not find expected key") ||
        problem_begins(parser, "did not find expected '-'")) {
        return "; check the indentation and the quotes of this line, and of the line before it";
    }
    if (problem_begins(parser, "did not find expected ','")) {
        return "; close the bracket, or put quotes around a value that contains brackets";
    }
    return problem_begins(parser, "found character that cannot start") ||
                   problem_begins(parser, "did not find expected alphabetic")
               ? "; put quotes around a value that begins with a sign"
               : "";
}

void yaml_syntax_report(const yaml_parser_t *parser, struct slice text,
                        const struct yaml_lines *lines, struct problems *problems)
{
    uint32_t context_line = yaml_lines_of(lines, parser->context_mark);
    /* libyaml notices a missing colon only at the next token, which may be many lines later. So
     * report the line of the key. */
    uint32_t line = problem_begins(parser, NO_COLON) ? context_line
                                                     : yaml_lines_of(lines, parser->problem_mark);
    if (parser->error == YAML_READER_ERROR) { /* such an error has a byte offset, but no line */
        line = 1;
        for (size_t i = 0; i < parser->problem_offset && i < text.size; i++) {
            line += text.data[i] == '\n';
        }
    }
    struct scope scope = {.newest = NULL};
    const char *context =
        parser->context == NULL ? ""
        : context_line == line
            ? scope_format(&scope, " %s", parser->context)
            : scope_format(&scope, " %s that begins on line %u", parser->context, context_line);
    problems_add(problems, line, "not valid YAML: %s%s%s", parser->problem, context,
                 explain_syntax(parser, text, line - 1));
    scope_clear(&scope);
}

bool yaml_syntax_check_comments(struct slice text, struct problems *problems)
{
    unsigned line = 1;
    bool in_comment = false;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t *at = text.data + i;
        if (*at == '\n' || *at == '\r') {
            line += *at == '\r' || i == 0 || at[-1] != '\r';
            in_comment = false;
        } else if (*at == '#') {
            in_comment = in_comment || i == 0 || at[-1] <= ' ';
        } else if (in_comment && (memcmp(at - 1, "\xc2\x85", 2) == 0 ||
                                  (i >= 2 && (memcmp(at - 2, "\xe2\x80\xa8", 3) == 0 ||
                                              memcmp(at - 2, "\xe2\x80\xa9", 3) == 0)))) {
            problems_add(problems, line,
                         "there is an invisible line separator (U+0085, U+2028 or U+2029) after "
                         "#: remove it");
            return false;
        }
    }
    return true;
}

void yaml_syntax_check_question_marks(struct slice text, const struct yaml_lines *lines,
                                      struct problems *problems)
{
    yaml_parser_t parser;
    yaml_token_t token;
    if (text.size == 0 || memchr(text.data, '?', text.size) == NULL) {
        return;
    }
    if (yaml_parser_initialize(&parser) == 0) {
        problems_add(problems, 0, "out of memory");
        return;
    }
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser, text.data, text.size);
    size_t mark_end = SIZE_MAX; /* where the last question mark before a key ends */
    while (yaml_parser_scan(&parser, &token) != 0 && token.type != YAML_NO_TOKEN) {
        /* Skip empty tokens. libyaml emits them for a key without a question mark, and at the end
         * of some blocks. */
        bool is_empty = token.end_mark.index == token.start_mark.index;
        if (token.start_mark.index == mark_end && !is_empty) {
            problems_add(problems, yaml_lines_of(lines, token.start_mark),
                         "put quotes around a text in { } or [ ] that begins with ?");
        }
        if (token.type == YAML_KEY_TOKEN && !is_empty) {
            mark_end = token.end_mark.index;
        }
        yaml_token_delete(&token);
    }
    if (parser.error == YAML_MEMORY_ERROR) {
        problems_add(problems, 0, "out of memory");
    }
    yaml_parser_delete(&parser);
}
