/* The commands that found the cluster and change its settings. */
#ifndef GOVERNANCE_CLUSTER_H
#define GOVERNANCE_CLUSTER_H

#include "governance/state/cluster_record.h"

/* Returns "public" or "members". */
const char *cluster_reads_name(enum cluster_reads reads);

/* Returns the setting `ballot_checks`: "every_node" or "receiver". */
const char *cluster_ballot_checks_name(const struct machine_head *head);

/* Parses "public" or "members". Refuses any other text with BAD_VALUE. */
enum conclave_code cluster_parse_reads(struct machine_context *context, struct slice text,
                                       enum cluster_reads *reads) MUST_USE;

/* Applies genesis, which creates the cluster, its first chair (member 1) and the presets. Sets
 * `command->author` to 1. */
enum conclave_code cluster_apply_genesis(struct machine_context *context, struct command *command)
    MUST_USE;

/* Puts a later state machine version into force, and sends the event. From STATE_VERSION_8 on,
 * members get a notice. `author` is empty if the cluster raises the version by itself. */
enum conclave_code cluster_raise_version(struct machine_context *context, struct slice author,
                                         uint32_t version) MUST_USE;

/* Returns whether the nonce ends with the epoch that the last cluster.time began. */
bool cluster_time_has_epoch(const struct machine_head *head, struct slice nonce);

/* Returns whether the command may have been signed before log time was last set back. Such a
 * command is refused, unless the table of replies has its reply. */
bool cluster_time_is_old(const struct machine_head *head, const struct envelope *envelope);

/* Sends the event cluster.changed with the present settings. */
enum conclave_code cluster_report_settings(struct machine_context *context) MUST_USE;

/* Sets `ballot_checks` to "every_node" or "receiver", and sends the event. */
enum conclave_code cluster_set_ballot_checks(struct machine_context *context, struct slice name)
    MUST_USE;

/* Changes who may read. */
enum conclave_code cluster_set_reads(struct machine_context *context, enum cluster_reads reads)
    MUST_USE;

/* Reads the index before which log entries may be archived, or 0. */
enum conclave_code cluster_archive_before(struct kv_transaction *transaction, uint64_t *before)
    MUST_USE;

#endif
