/* Parses times in the past, as people write them after --since and --until. */
#ifndef CONCLAVE_PAST_H
#define CONCLAVE_PAST_H

#include <stdbool.h>
#include <stdint.h>

#include "frame/cli.h"

/* Parses "yesterday", and everything that until_parse accepts, as a time in the past. A weekday is
 * the last one that has begun at `now_ms`. A duration counts back from `now_ms`. A day means its
 * first millisecond if `starts` is set, else its last. */
bool past_parse(const char *text, uint64_t now_ms, bool starts, uint64_t *time_ms) MUST_USE;

/* Reads an option with past_parse, at the time of this machine. Leaves `time_ms` unchanged if the
 * option was not given. Returns 0 or the exit status. */
int past_take(struct cli *cli, const char *option, bool starts, uint64_t *time_ms) MUST_USE;

#endif
