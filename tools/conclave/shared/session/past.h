/* Parses times in the past, as people write them after --since and --until. */
#ifndef CONCLAVE_PAST_H
#define CONCLAVE_PAST_H

#include <stdint.h>

#include "shell/frame/cli.h"

/* Parses "yesterday", and everything that until_parse accepts, as a time in the past. The name of a
 * weekday means the most recent such day, which may be today. A duration counts back from `now_ms`.
 * A day means its first millisecond if `starts` is set, else its last. */
bool past_parse(const char *text, uint64_t now_ms, bool starts, uint64_t *time_ms) MUST_USE;

/* Read an option with past_parse, at the time of this machine or at `now_ms`. Leave `time_ms`
 * unchanged if the option was not given. Say on standard error how a date or a time of day was read
 * if the user's time zone is not UTC. Return 0 or the exit status. */
int past_read_option(struct cli *cli, const char *option, bool starts, uint64_t *time_ms) MUST_USE;
int past_read_option_at(struct cli *cli, const char *option, uint64_t now_ms, bool starts,
                        uint64_t *time_ms) MUST_USE;

#endif
