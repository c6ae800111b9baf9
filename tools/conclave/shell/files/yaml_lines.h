/* Turns libyaml's line numbers into those of an editor.
 *
 * libyaml follows YAML 1.1, in which the separators U+0085, U+2028 and U+2029 end a line. Editors
 * show them within a line, so libyaml's numbers are too high after each of them. */
#ifndef CONCLAVE_YAML_LINES_H
#define CONCLAVE_YAML_LINES_H

#include <yaml.h>

#include "common/base/buffer.h"

struct yaml_lines {
    uint32_t last_bytes; /* the newest is in the lowest 8 bits */
    uint32_t line_ends;  /* with the separators */
    /* For each separator, a uint32_t: libyaml's number of the line after it. Its status tells
     * whether memory ran out. */
    struct buffer separators;
};

void yaml_lines_init(struct yaml_lines *lines);
void yaml_lines_close(struct yaml_lines *lines);

/* Counts the line ends in `piece`. Call it with all of libyaml's input, in order. */
void yaml_lines_add(struct yaml_lines *lines, struct slice piece);

/* Returns the editor's line number, from 1, of a position that libyaml reports. */
uint32_t yaml_lines_of(const struct yaml_lines *lines, yaml_mark_t mark);

#endif
