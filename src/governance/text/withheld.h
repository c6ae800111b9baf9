/* Keeps withheld texts out of what is read (docs/guides/TAKING_DOWN.md).
 *
 * Queries write their answers as if nothing were withheld. One filter then finds the texts by the
 * answer's description (common/schema/texts.h), hashes them, and replaces those that a withholding
 * names. So it covers every copy of a text, and fields that are added later, under two conditions:
 *
 * - An answer has each text whole, in a field of its own.
 * - A query that searches or cuts texts skips the withheld ones (query_withheld).
 *
 * The filter only reads, and no command's decision depends on it. */
#ifndef GOVERNANCE_WITHHELD_H
#define GOVERNANCE_WITHHELD_H

#include "common/codec/envelope.h"
#include "common/schema/texts.h"
#include "governance/state/machine_types.h"

struct query;

/* Sets `any` to whether a withholding is in force. */
enum conclave_code withheld_any(struct kv_transaction *transaction, bool *any) MUST_USE;

/* Sets `withheld` to whether a text is withheld. `member` wrote it or bears it as a name, or is
 * empty. */
enum conclave_code query_withheld(const struct query *query, struct slice text, struct slice member,
                                  bool *withheld) MUST_USE;

/* Likewise, for a text at its place in a command by `author`. */
enum conclave_code withheld_at(struct kv_transaction *transaction, struct slice text,
                               struct slice author, const struct texts_place *place, bool *withheld)
    MUST_USE;

/* Returns the ciphertext of a hidden ballot, or NULL for any other command. */
msgpack_object *withheld_find_box(const struct envelope *envelope);

/* Visits the texts in that ciphertext, once the secret key of its round is public. Anybody can then
 * open it, also if it was replaced, refused or void. */
enum conclave_code withheld_visit_sealed(struct kv_transaction *transaction,
                                         const struct envelope *envelope, texts_visitor *visit,
                                         void *context) MUST_USE;

/* Filters the answer that begins at `start` in query->answer. */
enum conclave_code withheld_from_answer(const struct query *query, size_t start) MUST_USE;

/* Appends the filtered event to `filtered`. */
enum conclave_code withheld_from_event(struct kv_transaction *transaction, struct slice event,
                                       struct buffer *filtered) MUST_USE;

/* Sets `number` to a withholding that names a text of a command in the log, or to 0. Then only
 * members may get its bytes. If `masked` is not NULL, appends what others get instead: nothing for
 * a refused command, and otherwise a copy without these texts, the nonce and the signature. */
enum conclave_code withheld_from_command(struct kv_transaction *transaction, struct slice command,
                                         bool accepted, uint32_t *number, struct buffer *masked)
    MUST_USE;

#endif
