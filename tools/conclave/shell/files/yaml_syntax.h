/* Explains the syntax errors of libyaml, and refuses text that it reads differently from YAML
 * 1.2. */
#ifndef CONCLAVE_YAML_SYNTAX_H
#define CONCLAVE_YAML_SYNTAX_H

#include <yaml.h>

#include "shell/files/problems.h"
#include "shell/files/yaml_lines.h"

/* Adds the error at which `parser` has stopped in `text`, with its line and a hint. */
void yaml_syntax_report(const yaml_parser_t *parser, struct slice text,
                        const struct yaml_lines *lines, struct problems *problems);

/* libyaml follows YAML 1.1, in which U+0085, U+2028 and U+2029 end a line. So it would read the
 * rest of a comment as data. Returns false after a problem if one of them may be in a comment. */
bool yaml_syntax_check_comments(struct slice text, struct problems *problems) MUST_USE;

/* libyaml reads `[?x]` as `[? x]`, a map with the key "x", where YAML 1.2 has the text "?x". Only
 * its tokens show the difference. Adds a problem for each such text. `text` must be valid and
 * within the limits. */
void yaml_syntax_check_question_marks(struct slice text, const struct yaml_lines *lines,
                                      struct problems *problems);

#endif
