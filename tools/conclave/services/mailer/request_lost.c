/* The actions of "I lost access". They need no key, and grant nothing: the first mails a link to
 * the member, and the second passes the request for a new key on to the officers. */
#include <string.h>

#include "client/answer/fields.h"
#include "services/mailer/allowance.h"
#include "services/mailer/officers.h"
#include "services/mailer/index.h"
#include "services/mailer/letters.h"
#include "services/mailer/request.h"

#define TICKET_MS        (7u * DAY_MS)
#define REQUESTS_PER_DAY 3u  /* of one member */
#define RECEIVED_PER_DAY 20u /* of one officer */
#define OFFICERS_MAX     20u
#define KEY_BYTES        43u /* in base64url */
#define PROOF_BYTES      86u
#define BASE64URL        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* The answer is the same for every address. Nothing is written before it, because that would take
 * measurably longer for a member's address. */
void request_ticket(struct request *request)
{
    struct mailer *mailer = request->mailer;
    struct scope *scope = request->scope;
    const char *address = answer_text(request->body, "address");
    answer_foreach (id, index_find_address(mailer, scope, address), "") {
        struct mailbox *box = mailbox_find(mailer, answer_text(id, ""));
        struct answer fields = mailbox_fields(scope, box);
        if (!allowance_take(answer_at(fields, "counts"), "lost", 1, request->now_ms)) {
            continue;
        }
        if (answer_has(fields, "inviter")) { /* has no access yet, and needs the invitation */
            (void)letter_add(mailer, scope, box, "invitation", "invitation", request->now_ms);
            continue;
        }
        /* A stranger who asks again must not end the link that the member has got. */
        const char *token = answer_u64(fields, "ticket.until") > request->now_ms
                                ? answer_text(fields, "ticket.token")
                                : mailer_token(scope);
        mailer_set(fields, "ticket",
                   json_pack("{s:s, s:I}", "token", token, "until",
                             (json_int_t)request->now_ms + (json_int_t)TICKET_MS));
        (void)letter_add(mailer, scope, box, "lost", "lost", request->now_ms);
    }
}

/* Returns "conclave-key~1~MEMBER~KEY~PROOF~" if the text begins so, else NULL. The name of the
 * device that follows is left out, so that no free text reaches the officers. */
static const char *check_text(struct scope *scope, const char *text, const char *member)
{
    const char *head = scope_format(scope, "conclave-key~1~%s~", member);
    if (strncmp(text, head, strlen(head)) != 0) {
        return NULL;
    }
    const char *key = text + strlen(head);
    if (strspn(key, BASE64URL) != KEY_BYTES || key[KEY_BYTES] != '~') {
        return NULL;
    }
    const char *proof = key + KEY_BYTES + 1;
    if (strspn(proof, BASE64URL) != PROOF_BYTES || proof[PROOF_BYTES] != '~') {
        return NULL;
    }
    return scope_copy(scope, slice_of(text, (size_t)(proof - text) + PROOF_BYTES + 1));
}

struct passing {
    struct request *request;
    const char *text;
    struct answer told; /* an object with the ids of the officers who get the mail */
};

static void tell(struct passing *passing, const char *officer)
{
    struct request *request = passing->request;
    struct scope *scope = request->scope;
    struct mailbox *box = mailbox_find(request->mailer, officer);
    if (box == NULL || box == request->box || answer_field(passing->told, officer).json != NULL ||
        answer_count(passing->told, "") >= OFFICERS_MAX) {
        return;
    }
    struct answer fields = mailbox_fields(scope, box);
    if (!answer_has(fields, "address") ||
        strcmp(mailbox_choice(request->mailer, fields, "questions"), "off") == 0 ||
        !allowance_take(answer_at(fields, "counts"), "request", RECEIVED_PER_DAY,
                        request->now_ms)) {
        return;
    }
    struct answer letter =
        letter_add(request->mailer, scope, box, "request", passing->text, request->now_ms);
    mailer_set(letter, "member", json_string(request->box->recipient.member));
    mailer_set(letter, "request", json_string(passing->text));
    mailbox_save(request->mailer, box);
    mailer_set(passing->told, officer, json_true());
}

void request_recover(struct request *request)
{
    struct mailer *mailer = request->mailer;
    struct scope *scope = request->scope;
    request->box =
        index_find_token(mailer, scope, "ticket.token", answer_text(request->body, "ticket"));
    struct answer fields = answer_borrow(scope, request->box == NULL ? NULL : request->box->json);
    if (request->box == NULL || answer_u64(fields, "ticket.until") <= request->now_ms) {
        request_refuse(request, CONCLAVE_NOT_FOUND, "this link has expired");
        return;
    }
    struct passing passing = {.request = request,
                              .text = check_text(scope, answer_text(request->body, "request"),
                                                 request->box->recipient.member),
                              .told = answer_own(scope, json_object())};
    if (passing.text == NULL) {
        request_refuse(request, CONCLAVE_BAD_VALUE, "this is no request for a key of this member");
        return;
    }
    struct answer cluster = request_ask(request, "cluster.get", NULL);
    if (cluster.json == NULL) {
        return;
    }
    if (!allowance_take(answer_at(fields, "counts"), "recover", REQUESTS_PER_DAY,
                        request->now_ms)) {
        request_refuse(request, CONCLAVE_LIMIT_REACHED, "too many requests: try again tomorrow");
        return;
    }
    mailbox_changed(mailer, request->box);
    struct answer officers = officers_find(cli_source(mailer->cli), cluster, "recover");
    answer_foreach_field (officer, holds, request_checked(request, officers), "") {
        tell(&passing, officer);
    }
    mailer_set_number(request->reply, "emailed", answer_count(passing.told, ""));
}
