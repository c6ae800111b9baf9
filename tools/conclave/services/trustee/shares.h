/* What a trustee does so that sealed polls survive a restore (shared/hidden/key_shares.h).
 *
 * It offers its key shares to its host's backup, as the service TRUSTEE_SHARES_SERVICE of the
 * intercom. That service has a thread of its own, which must not touch the replay. So a call gets
 * the latest offer, and makes the trustee's loop renew it. The caller repeats the call until the
 * offer is new enough. An offer is {leaves, index, parcel}: the size of the replay, the set with
 * `true` for each share, and the encrypted set. It is empty until there is one, and {refusal}, with
 * the reason, while the trustee gives no shares.
 *
 * It also keeps the shares of former trustees that a restore has given it. Each becomes a task, and
 * so is published only after the checks that the trustee's own shares get. */
#ifndef CONCLAVE_TRUSTEE_SHARES_H
#define CONCLAVE_TRUSTEE_SHARES_H

#include <pthread.h>

#include "client/intercom/intercom.h"
#include "services/trustee/follower.h"

struct shares {
    const struct home *home;
    json_t *restored;                 /* the set in the file KEY_SHARES_FILE; NULL: none */
    uint64_t tended_leaves;           /* size of the replay at the last shares_tend */
    struct intercom_service *service; /* NULL unless the trustee is a host's, and in service */
    char address[CLIENT_ADDRESS_TEXT_BYTES]; /* of the host's node, in the log */

    pthread_mutex_t lock; /* guards the following fields */
    uint64_t node;        /* of the trustee's host */
    bool is_wanted;       /* a backup has called since the offer was made */
    struct buffer offer;
};

/* Reads the shares from a restore. A damaged file is logged, and left alone. */
void shares_open(struct shares *shares, const struct home *home);
void shares_close(struct shares *shares);

/* Calls `each` for the trustee's own tasks, and for those of the shares from a restore. Fails as
 * trustee_tasks does. */
[[nodiscard]] enum conclave_code shares_each_task(
    const struct shares *shares, const struct trustee_state *state,
    enum conclave_code (*each)(void *context, const struct trustee_task *task), void *context);

/* Erases the shares of polls that have ended, starts or stops the service, and renews the offer.
 * Call it only while the trustee may act on its replay, because that names who can decrypt. */
void shares_tend(struct shares *shares, const struct follower *follower,
                 const struct trustee_state *state);

/* Returns the set that a restore has left in a trustee's directory. It is missing if there is no
 * such file, or if that cannot be read. */
struct answer shares_read_restored(struct scope *scope, const char *directory);

/* Replaces that set, or removes its file if the set is empty. Returns false with errno set on
 * failure. */
[[nodiscard]] bool shares_write_restored(const char *directory, struct answer set);

#endif
