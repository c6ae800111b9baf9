/* Converts the answers and reviews that people type to the form that a ballot needs. */
#ifndef CLIENT_CHOICE_H
#define CLIENT_CHOICE_H

#include "client/library/client.h"

/* Appends an answer as users type it ("yes", "7", "fox,owl") as MessagePack. The encoding of an
 * answer that names options depends on the question's voting method, so this function then queries
 * the cluster. Returns OK, or the code of the failed query, which is then the client's last
 * failure. */
enum conclave_code choice_write(struct conclave_client *client, const char *poll,
                                const char *question, const char *choice, struct buffer *body)
    MUST_USE;

/* Appends an expert's review: "approve", or one for each option: "fox:approve,owl:object". */
void choice_write_review(const char *review, struct buffer *body);

#endif
