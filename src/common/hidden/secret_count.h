/* Counts a secret poll from what the log has. Trustees, the auditor and the exporter all use it.
 *
 *   1. secret_count_open, with the terms and the finished ceremony
 *   2. secret_count_add_ballot for each ballot of the box, in its order; secret_count_end_ballots
 *   3. secret_count_add_step for each mix, part and result, in the order of the log
 *
 * From step 3 on, secret_count_due says what a seat sends next, and secret_count_make makes it.
 * Making a step does not add it: it counts only once it comes back from the log.
 *
 * Rankings are shuffled `need` times. The first valid mix for a step counts, unless its seat made
 * an earlier step. Then the first `need` valid parts decrypt the sums and the rankings. A part has
 * a `struct decryption` for each cell, question after question, and then for each ranking.
 */
#ifndef HIDDEN_SECRET_COUNT_H
#define HIDDEN_SECRET_COUNT_H

#include "common/hidden/pedersen.h"
#include "common/hidden/secret_election.h"

struct secret_count;

enum secret_step_kind {
    SECRET_STEP_NONE, /* only from secret_count_due: the seat waits, or has finished */
    SECRET_STEP_MIX,
    SECRET_STEP_PART,
    SECRET_STEP_RESULT
};

struct secret_step {
    enum secret_step_kind kind;
    uint32_t seat;
    uint32_t number; /* of a mix, from 0 */
};

enum secret_step_verdict {
    SECRET_STEP_COUNTS, /* a result: it equals the result of this count */
    SECRET_STEP_LATE,   /* others were first, as happens to honest seats; it is not checked */
    SECRET_STEP_WRONG   /* no honest seat sends it: a false proof or result, too early, or twice */
};

/* Begins a count, with its own copies of both arguments. Returns BAD_VALUE unless the terms are
 * those of a secret poll, and the ceremony is finished and has their seats and key. Or NO_MEMORY.
 */
enum conclave_code secret_count_open(struct secret_count **count, struct slice packed_terms,
                                     const struct pedersen *ceremony) MUST_USE;
void secret_count_close(struct secret_count *count); /* accepts NULL */

const struct terms *secret_count_terms(const struct secret_count *count);
const struct secret_election *secret_count_election(const struct secret_count *count);

/* Adds the next ballot of the box. `valid` must be the answer of secret_ballot_valid for it, which
 * the caller may have got earlier or on another thread. Each member may have one ballot. Returns
 * LIMIT_REACHED for more ballots than a roll can have members. */
enum conclave_code secret_count_add_ballot(struct secret_count *count, struct slice member,
                                           struct slice ballot, bool valid) MUST_USE;

/* Ends the box, and writes its hash: the SHA-256 of "conclave box v1|", the fingerprint and "|",
 * and for each ballot the member's id, a zero byte and the ballot's SHA-256. Or NO_MEMORY. */
enum conclave_code secret_count_end_ballots(struct secret_count *count,
                                            uint8_t box_hash[CURVE_WORD_BYTES]) MUST_USE;

/* Checks a step, which may be any bytes, and uses it if it counts. After an error (NO_MEMORY, or
 * NOT_PROVEN if a ballot was falsely called valid), the count can only be closed. */
enum conclave_code secret_count_add_step(struct secret_count *count, struct secret_step step,
                                         struct slice data, enum secret_step_verdict *verdict)
    MUST_USE;

/* Returns the step that the seat should send now. */
struct secret_step secret_count_due(const struct secret_count *count, uint32_t seat);

/* Appends the data of the step that is due. Only a part uses `share`. Returns WRONG_STAGE if no
 * step is due, BAD_VALUE if the share is not the seat's, or the buffer's status. */
enum conclave_code secret_count_make(const struct secret_count *count, uint32_t seat,
                                     const struct scalar *share, struct buffer *data) MUST_USE;

/* Returns the packed result (secret_result.h), or an empty slice while it is not known. */
struct slice secret_count_result(const struct secret_count *count);

/* For the exporter, after secret_count_end_ballots: the sum of each cell, and then the rankings,
 * sorted at first and in their new order after each mix. Returns their number. */
uint32_t secret_count_ciphertexts(const struct secret_count *count,
                                  const struct ciphertext **ciphertexts);

/* For the exporter, once they are decrypted: the message of each of these ciphertexts. */
const struct point *secret_count_messages(const struct secret_count *count);

#endif
