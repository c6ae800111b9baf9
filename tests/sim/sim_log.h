/* Notes the log on each disk as it is written, so that the checkers need not read the logs again.
 *
 *   I12 Log Matching (Ongaro, 2014, figure 3.2): if two logs have an entry with the same index and
 *       term, all entries before it are the same
 */
#ifndef TESTS_SIM_LOG_H
#define TESTS_SIM_LOG_H

#include "node/log/log.h"
#include "sim/sim.h"

#define SIM_ROLE_ABSENT  (-1)
#define SIM_ROLE_STANDBY 0
#define SIM_ROLE_VOTER   1
#define SIM_ROLE_SPARE   2

struct sim_configuration {
    uint64_t index, term;
    int role[SIM_NODES + 1];  /* index: server */
    unsigned voters, members; /* as bits: 1 << server */
};

/* Data about entries that all logs share. */
void sim_logs_open(struct sim *sim);
void sim_logs_close(struct sim *sim);

/* The notes of one disk's log. */
struct sim_log;
struct sim_log *sim_log_open(void);
void sim_log_close(struct sim_log *log);
struct sim_log *sim_log_copy(const struct sim_log *log);

/* Called after log_append(first_index, entries, entry_count) on a node's disk. The cost depends
 * only on the size of the write. */
void sim_log_written(struct sim *sim, unsigned node, struct sim_log *log, uint64_t first_index,
                     const struct log_entry *entries, size_t entry_count);

uint64_t sim_log_last(const struct sim_log *log);
uint64_t sim_log_last_term(const struct sim_log *log);
uint64_t sim_log_writes(const struct sim_log *log); /* number of writes */
bool sim_log_has(const struct sim_log *log, uint64_t index, uint64_t hash);

/* Returns the last configuration at or before `index`, or NULL. */
const struct sim_configuration *sim_log_configuration(const struct sim_log *log, uint64_t index);

/* Returns the hash of an entry's term, type and data. */
uint64_t sim_log_hash(const struct log_entry *entry);

/* Decodes an entry of type CONFIGURATION. */
struct sim_configuration sim_log_parse(uint64_t index, const struct log_entry *entry);

#endif
