/* Sets parts of a log entry aside (docs/internals/CONSENSUS.md, "Halting").
 *
 * A warrant (common/auth/set_aside.h) enters the log after the entry that it names, and has no
 * effect there. Before a node applies the named entry, it adds the warrant to the entry's own
 * internal commands. The result is the *amended entry*. The state machine, the leaves, exports and
 * backups know only amended entries, so none of them has to look ahead.
 *
 * All of this works under every state machine version, because a halted cluster cannot upgrade. It
 * changes no decision of a release: releases cannot apply an entry with a warrant.
 */
#ifndef GOVERNANCE_SET_ASIDE_H
#define GOVERNANCE_SET_ASIDE_H

#include "common/auth/set_aside.h"
#include "governance/state/context.h"

/* Checks that an active chair, or under a constitution a holder of `nodes`, has signed the command
 * for this cluster. Returns BAD_SIGNATURE if not, or a failure of the store. */
enum conclave_code set_aside_check_chair(struct kv_transaction *transaction,
                                         const struct warrant *warrant) MUST_USE;

/* The nodes whose endorsements of a warrant count. A majority of each of the two signer sets is
 * needed. The sets differ while the signers are about to change. The next set must agree too,
 * because the log may already have the change after the faulty entry, and that set could then sign
 * a checkpoint that covers the entry. */
struct set_aside_signers {
    struct signer_set in_force, next;
};
enum conclave_code set_aside_signers(struct kv_transaction *transaction,
                                     struct set_aside_signers *signers) MUST_USE;
bool set_aside_endorsed(const struct warrant *warrant, const struct set_aside_signers *signers);

/* Reads a warrant, and checks the chair and the endorsements. Returns NOT_FOUND if it is invalid,
 * or a failure. */
enum conclave_code set_aside_check(struct kv_transaction *transaction, struct slice bytes,
                                   struct warrant *warrant) MUST_USE;

/* Sets `done` to whether this part of this entry has been set aside. */
enum conclave_code set_aside_done(struct kv_transaction *transaction, uint64_t entry,
                                  struct part part, bool *done) MUST_USE;

/* Sets `any` to whether anything has ever been set aside. */
enum conclave_code set_aside_any(struct kv_transaction *transaction, bool *any) MUST_USE;

/* Amends the entry `index`, whose batch is `data`. The transaction has the state before the entry.
 * `warrants` are those from later committed entries, in the order of the log. Warrants that are
 * invalid, name another entry or repeat a part are left out. If no warrant is left, `amended` stays
 * empty. If a warrant names the whole entry, `amended` contains only the warrants. Returns only
 * failures. */
enum conclave_code set_aside_amend(struct kv_transaction *transaction, uint64_t index,
                                   struct slice data, const struct slice *warrants, size_t count,
                                   struct buffer *amended) MUST_USE;

/* Puts the valid warrants of an amended entry in force. Call it before anything else of the batch.
 * Returns only failures. */
enum conclave_code set_aside_begin(struct machine_context *context, const struct batch *batch)
    MUST_USE;

#endif
