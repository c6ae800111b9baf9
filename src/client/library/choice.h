/* Converts the answers and reviews that people type to the form that a ballot needs. */
#ifndef CLIENT_CHOICE_H
#define CLIENT_CHOICE_H

#include "client/library/client.h"

/* Appends the answer to a question: "yes", "7", "fox,owl". The form of an answer about options
 * depends on the question's method, which a query finds out. Other answers need no query. Returns
 * OK, or the code of the failed query, which is then the client's last failure. */
enum conclave_code choice_write(struct conclave_client *client, const char *poll,
                                const char *question, const char *choice, struct buffer *body)
    MUST_USE;

/* Appends an expert's review: "approve", or of options: "fox:approve,owl:object". */
void choice_write_review(const char *review, struct buffer *body);

#endif
