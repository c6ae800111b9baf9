/* Makes the ballot of a sealed or secret poll. conclave_vote, the command line and MCP all use it:
 *
 *   1. hidden_vote_open waits for the poll's key, and checks it (hidden_key.h, poll_view.h).
 *   2. The caller decides whether it trusts the trustees, by their fingerprint.
 *   3. hidden_vote_encrypt checks the answers (precheck.h), and encrypts them.
 *   4. The caller submits the body as ballot.cast.
 *
 * The queries are the same for all answers, so a node learns nothing from them. Failures are set
 * as the client's last failure. */
#ifndef CLIENT_HIDDEN_VOTE_H
#define CLIENT_HIDDEN_VOTE_H

#include "client/library/hidden_key.h"
#include "client/library/poll_view.h"

struct hidden_request {
    const char *poll, *member; /* must outlive the vote; `member` is NULL to check only the key */
    struct poll_view least;    /* what the caller already knows of the poll */
    uint64_t wait_ms;          /* for the trustees to make the key */
};

struct hidden_vote {
    struct conclave_client *client;
    struct hidden_request request;
    struct poll_view view;
    struct terms terms;
    char trustees[CONCLAVE_TRUSTEES_BYTES]; /* their fingerprint */
    struct peek poll, key, roll, member;    /* the answers of the node */
};

/* Fails with PREPARING if the key is not made in time, with NOT_PROVEN if a check fails, with the
 * refusal that the member's ballot would get, or as conclave_query does. Sets `vote` to NULL then.
 */
enum conclave_code hidden_vote_open(struct conclave_client *client,
                                    const struct hidden_request *request, struct hidden_vote **vote)
    MUST_USE;
void hidden_vote_close(struct hidden_vote *vote); /* `vote` may be NULL */

/* Appends the body of ballot.cast. `plain` is the body for an ordinary poll (ballot_body.h), which
 * the caller wipes. Fails with the refusal that the ballot would get in an ordinary poll, or as
 * conclave_query does. */
enum conclave_code hidden_vote_encrypt(const struct hidden_vote *vote, struct slice plain,
                                       struct buffer *body) MUST_USE;

#endif
