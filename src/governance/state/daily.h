/* Limits how often one member does something within 24 hours of log time. */
#ifndef GOVERNANCE_DAILY_H
#define GOVERNANCE_DAILY_H

#include "governance/state/context.h"

enum daily_kind {
    DAILY_APPLICANTS = 1,     /* applicants registered; LIMIT_REGISTERED_A_DAY */
    DAILY_STRAW,              /* questions of straw polls; LIMIT_STRAW_A_DAY */
    DAILY_KEYS = 4,           /* new keys of a member; LIMIT_KEYS_A_DAY */
    DAILY_RENAMES = 6,        /* of their own name; LIMIT_RENAMES_A_DAY */
    DAILY_CONFIRMED = 8,      /* keys confirmed for recoveries; LIMIT_CONFIRMED_A_DAY */
    DAILY_LINKS = 9,          /* open links; LIMIT_LINKS_A_DAY */
    DAILY_DEPARTURES = 10,    /* recorded by an officer. These count for 60 days */
    DAILY_WITHHOLDINGS = 12,  /* by hand, under a constitution. Each is a notice */
    DAILY_AFFILIATIONS = 13,  /* LIMIT_AFFILIATIONS_A_DAY */
    DAILY_PAUSES = 14,        /* LIMIT_PAUSES_A_DAY */
    DAILY_PROFILES = 17,      /* LIMIT_AFFILIATIONS_A_DAY */
    DAILY_ARRIVALS = 20,      /* at meetings; LIMIT_ARRIVALS_A_DAY */
    DAILY_ANNOUNCEMENTS = 21, /* counted by node id; LIMIT_ANNOUNCEMENTS_A_DAY */
    DAILY_JOINS_AGAIN = 22,   /* repeated joins, counted likewise */
    DAILY_MINUTES = 23,       /* revisions of written minutes */
    DAILY_AMENDMENTS = 3 /* submitted or revised. Each is a notice, and a flood would bury others */
};

/* Refuses the command if `count` more would take its author above the limit. Writes nothing. */
enum conclave_code daily_check(struct machine_context *context, const struct command *command,
                               enum daily_kind kind, uint32_t count) MUST_USE;

/* Counts the command, which has passed daily_check. */
enum conclave_code daily_count(struct machine_context *context, const struct command *command,
                               enum daily_kind kind, uint32_t count) MUST_USE;

/* Does both. For a handler, this is the last check and the first write. */
enum conclave_code daily_take(struct machine_context *context, const struct command *command,
                              enum daily_kind kind, uint32_t count) MUST_USE;

/* Takes one, under a further limit that may differ from call to call. */
enum conclave_code daily_take_below(struct machine_context *context, const struct command *command,
                                    enum daily_kind kind, uint32_t limit) MUST_USE;

#endif
