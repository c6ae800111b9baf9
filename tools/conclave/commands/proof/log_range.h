/* Finds the entries of the log in a range of time: `log --since` and `log --until`. */
#ifndef CONCLAVE_LOG_RANGE_H
#define CONCLAVE_LOG_RANGE_H

#include "shared/session/session.h"

struct log_range {
    uint64_t since_ms; /* 0: no lower limit */
    uint64_t until_ms; /* inclusive; UINT64_MAX: no upper limit */
    uint64_t first;    /* no entry in the range has a lower index */
    uint64_t end;      /* all entries in the range have a lower index; UINT64_MAX: not known */
    uint64_t last;     /* index of the log's last entry; 0: not known */
};

/* Reads --since and --until and finds the entries by bisection, with about 20 reads in a log of a
 * million entries. Returns 0, or the exit status. */
int log_range_find(struct cli *cli, struct log_range *range) MUST_USE;

/* Returns the log time of an entry in ms, or 0 if it has none, such as a barrier. */
uint64_t log_range_time_ms(struct answer entry);

/* Returns whether an entry between `first` and `end` is in the range of time. Some entries between
 * them are not, if log time was set back. */
bool log_range_has(const struct log_range *range, struct answer entry) MUST_USE;

#endif
