/* The actions of the mailer. docs/reference/HTTP.md, "Mail", has their fields and answers. */
#ifndef MAILER_REQUEST_H
#define MAILER_REQUEST_H

#include "services/mailer/mailbox.h"

struct request {
    struct mailer *mailer;
    struct scope *scope;
    uint64_t now_ms;
    struct answer body;
    struct answer author; /* of a signed request: the answer of member.get */
    struct mailbox *box;  /* is saved before the answer is sent; at first that of the author */
    struct answer reply;  /* an empty object, which the action fills */
    enum conclave_code code;
    const char *detail;
};

/* Refuses the request, unless it is refused already. */
void request_refuse(struct request *request, enum conclave_code code, const char *detail);

/* Returns the answer to the last query. Refuses the request if the cluster did not answer. If the
 * object does not exist, the answer is only missing. */
struct answer request_checked(struct request *request, struct answer answer);

#define request_ask(request_, ...) \
    request_checked(request_, mailer_ask((request_)->mailer, (request_)->scope, __VA_ARGS__))

/* Returns whether the author holds a power, or is a chair if there is no constitution. */
bool request_has_power(const struct request *request, const char *power);

/* request_own.c */
void request_settings(struct request *request);
void request_change(struct request *request);
void request_confirm(struct request *request);
void request_unsubscribe(struct request *request);

/* request_remind.c */
void request_reach(struct request *request);
void request_remind(struct request *request);

/* request_invite.c */
void request_invite(struct request *request);
void request_correct(struct request *request);
void request_owners(struct request *request);
void request_addresses(struct request *request);

/* request_lost.c */
void request_ticket(struct request *request);
void request_recover(struct request *request);

#endif
