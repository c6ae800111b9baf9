/* A warrant lets halted nodes skip ("set aside") the part of a log entry that they cannot apply. It
 * is a chair's command cluster.set-aside, with the signatures ("endorsements") of the nodes that
 * sign checkpoints. docs/internals/CONSENSUS.md, "Halting", is the contract. The log has a warrant
 * as an internal command:
 *
 *   [6, command: bin, [[node id, signature: bin 64], ...]]
 *
 * This file has the format. governance/set_aside.h decides whether a warrant is valid.
 */
#ifndef AUTH_SET_ASIDE_H
#define AUTH_SET_ASIDE_H

#include "common/auth/signers.h"
#include "common/codec/part.h"

#define SET_ASIDE_INTERNAL_TYPE 6u
#define SET_ASIDE_KIND          "cluster.set-aside"
/* The largest size of the chair's command, chosen so that a warrant with its endorsements fits into
 * LIMIT_NOTICE_BYTES. */
#define SET_ASIDE_COMMAND_BYTES 448u

/* A decoded warrant. The slices point into the bytes that were read. */
struct warrant {
    uint64_t entry;
    struct part part;
    struct slice command; /* [envelope, signature] */
    struct slice envelope, signature, cluster, author;
    uint64_t not_after_ms;
    unsigned endorsement_count;
    struct signers_endorsement endorsements[LIMIT_NODES];
};

/* Returns true if an internal command begins like a warrant. */
static inline bool warrant_is(struct slice internal_command)
{
    return internal_command.size > 2 && internal_command.data[0] == 0x93 &&
           internal_command.data[1] == SET_ASIDE_INTERNAL_TYPE;
}

/* Read a chair's command into a warrant without endorsements, or a whole warrant. They verify no
 * signature. Errors: BAD_REQUEST if the form is wrong; NO_MEMORY. */
enum conclave_code warrant_read_command(struct warrant *warrant, struct slice command) MUST_USE;
enum conclave_code warrant_read(struct warrant *warrant, struct slice internal_command) MUST_USE;

void warrant_write(struct buffer *buffer, const struct warrant *warrant);

/* Writes the statement that a signer signs to endorse the command: WARRANT_LINE, followed by the
 * SHA-256 of the envelope. */
#define WARRANT_LINE            "conclave set-aside v1\n"
#define WARRANT_STATEMENT_BYTES (sizeof WARRANT_LINE - 1 + AUTH_SHA256_BYTES)
struct slice warrant_statement(const struct warrant *warrant,
                               uint8_t statement[WARRANT_STATEMENT_BYTES]);

/* Returns how many nodes of the set have validly endorsed the command. */
unsigned warrant_endorsers(const struct warrant *warrant, const struct signer_set *set);

#endif
