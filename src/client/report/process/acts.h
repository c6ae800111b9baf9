/* Decides which commands are acts by hand, and describes them and notices for a report. */
#ifndef REPORT_ACTS_H
#define REPORT_ACTS_H

#include "client/report/facts/facts.h"
#include "client/report/process/lines.h"

struct acts {
    const struct facts *facts;
    struct lines lines;
    struct shelf authors; /* the authors of proposals and decisions, by `on` of a task */
};

/* The place of a command in the log. */
struct act_place {
    uint64_t index;
    uint64_t time_ms;
    bool is_bound; /* a constitution was in force */
};

void acts_open(struct acts *acts, const struct facts *facts);

/* Returns the key in `traces.events` of the events of a log entry whose `field` is `id`. */
const char *acts_event_key(struct scope *scope, uint64_t index, const char *field, const char *id);

/* Adds an accepted command (entry_json_expand) that has no notice, unless it is what any member can
 * do. Returns false if a query failed. */
bool acts_add_command(struct acts *acts, const struct act_place *place, struct answer command)
    MUST_USE;

/* Adds the applicants whom a vote has admitted in this log entry, unless a constitution gives them
 * a notice. Call it after the entry's commands. Returns false if a query failed. */
bool acts_add_admissions(struct acts *acts, const struct act_place *place, struct scope *scope)
    MUST_USE;

/* Adds the members whose recovery or departure took effect in this log entry. */
void acts_add_recoveries(struct acts *acts, const struct act_place *place, struct scope *scope);

void acts_add_notice(struct acts *acts, struct answer notice);

#endif
