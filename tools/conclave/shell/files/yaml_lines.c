/* See yaml_lines.h. */
#include "shell/files/yaml_lines.h"

/* In UTF-8. */
#define NEXT_LINE           0xc285u
#define LINE_SEPARATOR      0xe280a8u
#define PARAGRAPH_SEPARATOR 0xe280a9u

void yaml_lines_init(struct yaml_lines *lines)
{
    *lines = (struct yaml_lines){.line_ends = 0};
    buffer_init(&lines->separators, SIZE_MAX / 2);
}

void yaml_lines_close(struct yaml_lines *lines)
{
    buffer_close(&lines->separators);
}

static bool ends_with_separator(uint32_t bytes)
{
    return (bytes & 0xffffu) == NEXT_LINE || (bytes & 0xffffffu) == LINE_SEPARATOR ||
           (bytes & 0xffffffu) == PARAGRAPH_SEPARATOR;
}

void yaml_lines_add(struct yaml_lines *lines, struct slice piece)
{
    for (size_t i = 0; i < piece.size; i++) {
        uint8_t byte = piece.data[i];
        bool follows_return = (lines->last_bytes & 0xffu) == '\r';
        lines->last_bytes = (lines->last_bytes & 0xffffu) << 8 | byte;
        if (byte == '\r' || (byte == '\n' && !follows_return)) {
            lines->line_ends++;
        } else if (ends_with_separator(lines->last_bytes)) {
            lines->line_ends++;
            buffer_append(&lines->separators, &lines->line_ends, sizeof lines->line_ends);
        }
    }
}

uint32_t yaml_lines_of(const struct yaml_lines *lines, yaml_mark_t mark)
{
    const uint32_t *separators = (const uint32_t *)(const void *)lines->separators.data;
    size_t before = 0; /* becomes the number of separators before the mark */
    size_t end = lines->separators.size / sizeof *separators;
    while (before < end) {
        size_t middle = before + (end - before) / 2;
        if (separators[middle] <= mark.line) {
            before = middle + 1;
        } else {
            end = middle;
        }
    }
    return (uint32_t)(mark.line - before) + 1;
}
