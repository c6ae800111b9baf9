/* A fast path for reading the JSON line of a log entry in an export or backup, without parsing it.
 *
 * A line shows each command twice: as its bytes, and as the JSON decoded from them (entry_json.h).
 * This module takes the bytes from the line, lets yajl write the line that Conclave writes for
 * them, and compares the two byte by byte. If they are equal, the line is valid JSON, and all its
 * fields agree with the bytes.
 *
 * A line that is not recognised need not be wrong, and the caller must parse it. This happens if it
 * has other white space or another order of keys, if the entry is not a batch, closes polls or has
 * internal commands, or if a command is malformed. */
#ifndef JSON_ENTRY_LINE_H
#define JSON_ENTRY_LINE_H

#include <conclave/limits.h>

#include "common/base/buffer.h"

/* The contents of a recognised line: a batch of commands. */
struct entry_line {
    uint64_t index, term, time_ms;
    bool has_log_time;
    uint64_t log_time_ms;
    bool with_internal_commands; /* a batch of version 2 with no internal commands */
    uint32_t command_count;
    struct slice commands[LIMIT_BATCH_COMMANDS]; /* point into `bytes` */
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    struct buffer bytes;
};

void entry_line_open(struct entry_line *line);
void entry_line_close(struct entry_line *line);

/* Returns true, and fills `line`, if it recognises `text`, a line with its newline. Returns false
 * also if memory runs out. */
bool entry_line_recognise(struct entry_line *line, struct slice text) MUST_USE;

#endif
