/* Learns whether a poll hides its ballots, without believing a single node.
 *
 * A node that calls a hidden poll ordinary would get a readable ballot. So would a node that shows
 * the first round of a sealed poll during its second round, because the first key is public by
 * then. Signatures cannot prevent either. So the client remembers what it has learned about a
 * poll, and asks a second node if it has one. */
#ifndef CLIENT_POLL_VIEW_H
#define CLIENT_POLL_VIEW_H

#include <conclave/client.h>
#include <conclave/limits.h>

#include "client/library/peek.h"

enum poll_mode {
    POLL_MODE_ORDINARY,
    POLL_MODE_SEALED,
    POLL_MODE_SECRET
};

/* How a poll takes ballots. Its mode never changes, and its round only grows. */
struct poll_view {
    enum poll_mode mode;
    uint32_t round;   /* 0 for an ordinary poll */
    bool has_options; /* so conclave_vote needs the poll to understand an answer */
};

/* The polls in which a client has voted last. */
#define POLL_VIEWS_KEPT 16u
struct poll_views {
    struct {
        char poll[LIMIT_ID_BYTES + 1];
        struct poll_view view;
    } kept[POLL_VIEWS_KEPT];
    size_t next; /* the place that is reused next */
};

/* Returns "ordinary", "sealed" or "secret". */
const char *poll_mode_name(enum poll_mode mode);

/* Reads the view from an answer of poll.get. An unknown mode counts as secret. */
struct poll_view poll_view_of(const msgpack_object *poll);

/* Returns the remembered view of a poll, or NULL. */
const struct poll_view *poll_view_recall(const struct conclave_client *client, const char *poll);
void poll_view_remember(struct conclave_client *client, const char *poll, struct poll_view view);

/* Sends a query with up to two fields of text (NULL: none), and keeps its answer. Fails
 * as conclave_query does. */
struct poll_query {
    const char *method;
    const char *first, *first_value, *second, *second_value;
    bool is_stale;
};
enum conclave_code poll_view_ask(struct conclave_client *client, const struct poll_query *query,
                                 struct peek *answer) MUST_USE;

/* Checks the view that the current node has given. It must hide as much as `least`, and as the
 * remembered view. Then the other endpoints are asked until one agrees with the view and with
 * `key`, which is empty for an ordinary poll.
 *
 * Fails with NOT_PROVEN if some contradict and none agrees, and the client then prefers a node that
 * contradicted. Nodes that do not answer soon are passed over, so that they cannot stop a vote. */
enum conclave_code poll_view_confirm(struct conclave_client *client, const char *poll,
                                     struct poll_view view, struct poll_view least,
                                     struct slice key) MUST_USE;

/* Likewise for the number of a member's next hidden ballot. A node that named too high a number
 * could hold that ballot back, and let it replace one that the member casts later elsewhere. */
enum conclave_code poll_view_confirm_number(struct conclave_client *client, const char *poll,
                                            struct poll_view view, const char *member,
                                            uint64_t number) MUST_USE;

/* Likewise for a poll that the node calls ordinary, which the client then remembers. */
enum conclave_code poll_view_confirm_ordinary(struct conclave_client *client, const char *poll,
                                              struct poll_view least) MUST_USE;

#endif
