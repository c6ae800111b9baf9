/* The actions of officers: handing over invitations, and reading addresses. */
#include <string.h>

#include "client/answer/fields.h"
#include "services/mailer/allowance.h"
#include "services/mailer/index.h"
#include "services/mailer/letters.h"
#include "services/mailer/request.h"

#define PEOPLE_MAX  100u
#define MISSES_MAX  5000u /* unknown addresses a day, against guessing by holders of `register` */
#define REMINDER_MS (3u * DAY_MS)

static bool check_officer(struct request *request)
{
    if (request_has_power(request, "membership") || request_has_power(request, "register")) {
        return true;
    }
    request_refuse(request, CONCLAVE_UNAUTHORISED, "only those who may invite can do this");
    return false;
}

/* Returns the answer of key.whose if the secret is that of a valid invitation of this member by the
 * request's author. Another officer could otherwise take a link without a trace in the log, and
 * then confirm the join. */
static struct answer check_link(struct request *request, const char *id, const char *secret)
{
    const struct answer missing = answer_borrow(request->scope, NULL);
    if (!mailer_is_token(secret)) {
        return missing;
    }
    struct answer whose =
        request_checked(request, mailer_ask_link(request->mailer, request->scope, secret));
    if (!answer_is(whose, "purpose", "link") || !answer_is(whose, "state", "valid") ||
        !answer_is(whose, "member", id) ||
        !answer_is(whose, "inviter.id", answer_text(request->author, "id"))) {
        return missing;
    }
    /* A member's own link for signing in is no invitation. */
    struct answer member = request_ask(request, "member.get", PARAMS(param_text("id", id)));
    return member.json == NULL || answer_has(member, "joined") ? missing : whose;
}

static void store_invitation(struct request *request, struct mailbox *box, struct answer whose,
                             const char *secret, const char *address)
{
    struct mailer *mailer = request->mailer;
    struct scope *scope = request->scope;
    struct answer fields = mailbox_fields(scope, box);
    const char *old = scope_copy(scope, slice_of_text(answer_text(fields, "address")));
    if (!mime_same_address(scope, address, old)) {
        (void)json_object_clear(answer_at(fields, "choices").json);
    }
    if (mailbox_set_address(fields, address, request->now_ms)) {
        letters_warn_invited(mailer, scope, box, old);
    }
    mailbox_set_place(fields, mailbox_fields(scope, request->box)); /* the inviter's */
    mailbox_set_place(fields, request->body);
    mailer_set(fields, "inviter", json_string(answer_text(request->author, "id")));
    mailer_set(
        fields, "link",
        json_pack("{s:s, s:I}", "secret", secret, "until", (json_int_t)answer_u64(whose, "until")));
    letters_remove(mailer, box, "kind", "invitation");
    (void)letter_add(mailer, scope, box, "invitation", "invitation", request->now_ms);
    (void)letter_add(mailer, scope, box, "invitation", "reminder", request->now_ms + REMINDER_MS);
    mailbox_save(mailer, box);
}

/* Mails an invitation. `secret` and `address` are "" to use the stored ones. With a stored secret,
 * the mail is sent even if it was sent before. Returns NULL, or why nothing is mailed. */
static const char *invite(struct request *request, const char *id, const char *secret,
                          const char *address)
{
    struct scope *scope = request->scope;
    struct mailbox *box = mailbox_find(request->mailer, id);
    struct answer fields = answer_borrow(scope, box == NULL ? NULL : box->json);
    const char *old = scope_copy(scope, slice_of_text(answer_text(fields, "address")));
    bool is_repeated = answer_is(fields, "link.secret", secret);
    if (secret[0] == '\0') {
        secret = scope_copy(scope, slice_of_text(answer_text(fields, "link.secret")));
        is_repeated = false;
    }
    address = address[0] == '\0' ? old : address;
    struct answer whose = check_link(request, id, secret);
    if (whose.json == NULL) {
        return "bad_link";
    }
    if (!mime_is_public_address(address)) {
        return address[0] == '\0' ? "no_address" : "bad_address";
    }
    bool is_same = mime_same_address(scope, address, old);
    if (is_repeated && is_same) {
        return NULL;
    }
    const char *problem =
        !is_same && answer_count(fields, "former") >= MAILBOX_FORMER_MAX
            ? "too_many"
            : allowance_take_stranger(request->mailer, scope, "invitation", address);
    box = problem == NULL ? mailbox_open(request->mailer, id) : NULL;
    if (box != NULL) {
        store_invitation(request, box, whose, secret, address);
    }
    return problem;
}

void request_invite(struct request *request)
{
    size_t count = json_array_size(answer_at(request->body, "people").json);
    if (!check_officer(request)) {
        return;
    }
    if (count == 0 || count > PEOPLE_MAX) {
        request_refuse(request, CONCLAVE_BAD_VALUE, "people must be a list of 1 to 100");
        return;
    }
    struct answer items = answer_field_array(request->reply, "items");
    for (size_t i = 0; i < count && request->code == CONCLAVE_OK; i++) {
        struct answer person = answer_item(answer_at(request->body, "people"), i);
        const char *id = answer_text(person, "id");
        const char *secret = answer_text(person, "secret");
        const char *problem = secret[0] == '\0'
                                  ? "bad_link"
                                  : invite(request, id, secret, answer_text(person, "address"));
        if (json_array_append_new(items.json,
                                  json_pack("{s:s, s:s?}", "id", id, "problem", problem)) != 0) {
            scope_fail(request->scope);
        }
    }
    allowance_save(request->mailer);
}

void request_correct(struct request *request)
{
    if (check_officer(request)) {
        const char *id = answer_text(request->body, "id");
        const char *problem = invite(request, id, "", answer_text(request->body, "address"));
        mailer_set(request->reply, "id", json_string(id));
        mailer_set(request->reply, "problem", problem == NULL ? json_null() : json_string(problem));
        allowance_save(request->mailer);
    }
}

void request_owners(struct request *request)
{
    struct answer addresses = answer_at(request->body, "addresses");
    struct answer items = answer_field_array(request->reply, "items");
    if (!check_officer(request)) {
        return;
    }
    if (!json_is_array(addresses.json) || answer_count(addresses, "") > LIMIT_PAGE_ITEMS) {
        request_refuse(request, CONCLAVE_BAD_VALUE, "addresses must be a list of at most 1,000");
        return;
    }
    struct answer counts = answer_at(mailbox_fields(request->scope, request->box), "counts");
    if (allowance_used(counts, "owners", request->now_ms) >= MISSES_MAX) {
        request_refuse(request, CONCLAVE_LIMIT_REACHED, "too many unknown addresses for one day");
        return;
    }
    answer_foreach (address, addresses, "") {
        struct answer ids =
            index_find_address(request->mailer, request->scope, answer_text(address, ""));
        if (answer_count(ids, "") == 0 && !request_has_power(request, "membership")) {
            allowance_count(counts, "owners", DAY_MS, request->now_ms);
        }
        if (json_array_append(items.json, ids.json) != 0) {
            scope_fail(request->scope);
        }
    }
}

/* Adds a member's address if the author may see it. Holders of `register` see only those of the
 * people whom they have invited, until these join. */
static void add_address(struct request *request, const struct mailbox *box)
{
    struct answer fields = mailbox_fields(request->scope, box);
    if (!answer_has(fields, "address") ||
        (answer_has(request->body, "refused") && !answer_has(fields, "refused")) ||
        (!request_has_power(request, "membership") &&
         !answer_is(fields, "inviter", answer_text(request->author, "id")))) {
        return;
    }
    json_t *item = json_pack("{s:s, s:s, s:O?}", "id", box->recipient.member, "address",
                             answer_text(fields, "address"), "refused",
                             answer_at(fields, "refused").json);
    if (json_array_append_new(answer_at(request->reply, "items").json, item) != 0) {
        scope_fail(request->scope);
    }
}

void request_addresses(struct request *request)
{
    const struct mailer *mailer = request->mailer;
    struct answer items = answer_field_array(request->reply, "items");
    const char *after = answer_text(request->body, "after");
    struct answer ids = answer_at(request->body, "ids");
    bool has_ids = answer_has(ids, "");
    size_t next = has_ids ? mailer->count : 0;
    if (!check_officer(request)) {
        return;
    }
    if (answer_count(ids, "") > LIMIT_PAGE_ITEMS) {
        request_refuse(request, CONCLAVE_BAD_VALUE, "ids must be a list of at most 1,000");
        return;
    }
    answer_foreach (id, ids, "") {
        const struct mailbox *box = mailbox_find(mailer, answer_text(id, ""));
        if (box != NULL) {
            add_address(request, box);
        }
    }
    for (; next < mailer->count && answer_count(items, "") < LIMIT_PAGE_ITEMS; next++) {
        if (strcmp(mailer->mailboxes[next]->recipient.member, after) > 0) {
            add_address(request, mailer->mailboxes[next]);
        }
    }
    mailer_set(request->reply, "more", json_boolean(next < mailer->count));
}
