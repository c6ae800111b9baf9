/* The actions with which members manage their own address and choices. */
#include <string.h>

#include "client/answer/fields.h"
#include "common/json/convert.h"
#include "services/mailer/allowance.h"
#include "services/mailer/index.h"
#include "services/mailer/letters.h"
#include "services/mailer/reports.h"
#include "services/mailer/request.h"

#define CONFIRM_MS            (7u * DAY_MS)
#define CONFIRMATIONS_PER_DAY 3u

void request_settings(struct request *request)
{
    struct scope *scope = request->scope;
    struct answer fields = mailbox_fields(scope, request->box);
    struct answer reply = request->reply;
    struct answer choices = answer_own(scope, json_object());
    bool is_pending = answer_u64(fields, "pending.until") > request->now_ms;
    const char *language = answer_text(fields, "language");
    mailer_set(reply, "address", convert_text_or_null(answer_text(fields, "address")));
    mailer_set(reply, "pending",
               convert_text_or_null(is_pending ? answer_text(fields, "pending.address") : ""));
    mailer_set(
        reply, "refused",
        convert_text_or_null(answer_text(fields, is_pending ? "pending.refused" : "refused")));
    mailer_set(reply, "language", json_string(language[0] == '\0' ? "en" : language));
    mailer_set(reply, "zone", json_string(mailbox_zone(request->mailer, fields)));
    for (size_t i = 0; i < MAILBOX_CHOICES; i++) {
        const char *name = mailbox_choices[i].name;
        mailer_set(choices, name, json_string(mailbox_choice(request->mailer, fields, name)));
    }
    mailer_set(reply, "choices", json_incref(choices.json));
    struct answer list = answer_field_array(reply, "former");
    answer_foreach (former, fields, "former") {
        uint64_t until_ms = answer_u64(former, "until");
        if (until_ms > request->now_ms &&
            json_array_append_new(list.json,
                                  json_pack("{s:s, s:s}", "address", answer_text(former, "address"),
                                            "until", scope_number(scope, until_ms))) != 0) {
            scope_fail(scope);
        }
    }
}

static bool is_choice(const char *name, const char *value)
{
    for (size_t i = 0; i < MAILBOX_CHOICES; i++) {
        for (const char *const *known = mailbox_choices[i].values; *known != NULL; known++) {
            if (strcmp(mailbox_choices[i].name, name) == 0 && strcmp(*known, value) == 0) {
                return true;
            }
        }
    }
    return false;
}

static void drop_pending(struct request *request)
{
    (void)json_object_del(request->box->json, "pending");
    letters_remove(request->mailer, request->box, "kind", "confirmation");
}

static void set_address(struct request *request, const char *address)
{
    if (mailbox_set_address(mailbox_fields(request->scope, request->box), address,
                            request->now_ms)) {
        letters_warn(request->mailer, request->scope, request->box, "address", "address");
    }
    drop_pending(request);
}

static void ask_to_confirm(struct request *request, const char *address)
{
    struct mailer *mailer = request->mailer;
    struct scope *scope = request->scope;
    struct answer fields = mailbox_fields(scope, request->box);
    if (!mime_is_public_address(address)) {
        request_refuse(request, CONCLAVE_BAD_VALUE,
                       mime_is_address(address) ? "this is no mail address, such as ada@example.org"
                                                : mime_address_problem(address));
        return;
    }
    if (mime_same_address(scope, address, answer_text(fields, "address"))) {
        drop_pending(request);
        return;
    }
    const char *problem = answer_count(fields, "former") < MAILBOX_FORMER_MAX &&
                                  allowance_take(answer_at(fields, "counts"), "confirmation",
                                                 CONFIRMATIONS_PER_DAY, request->now_ms)
                              ? allowance_take_stranger(mailer, scope, "confirmation", address)
                              : "too_many";
    if (problem != NULL) {
        bool is_blocked = strcmp(problem, "unsubscribed") == 0;
        request_refuse(request, is_blocked ? CONCLAVE_UNAUTHORISED : CONCLAVE_LIMIT_REACHED,
                       is_blocked ? "the owner of this address wants no mail"
                                  : "too many changes of address: try again tomorrow");
        return;
    }
    allowance_save(mailer);
    drop_pending(request);
    mailer_set(fields, "pending",
               json_pack("{s:s, s:s, s:s, s:I}", "address", address, "token", mailer_token(scope),
                         "stop", mailer_token(scope), "until",
                         (json_int_t)request->now_ms + (json_int_t)CONFIRM_MS));
    (void)letter_add(mailer, scope, request->box, "confirmation", "confirmation", request->now_ms);
}

void request_change(struct request *request)
{
    struct answer fields = mailbox_fields(request->scope, request->box);
    struct answer address = answer_at(request->body, "address");
    answer_foreach_field (name, value, request->body, "choices") {
        if (!is_choice(name, answer_text(value, ""))) {
            request_refuse(request, CONCLAVE_BAD_VALUE, "there is no such choice");
            return;
        }
    }
    if (json_is_null(address.json)) {
        set_address(request, "");
    } else if (address.json != NULL) {
        ask_to_confirm(request, answer_text(address, ""));
    }
    if (request->code != CONCLAVE_OK) {
        return;
    }
    answer_foreach_field (name, value, request->body, "choices") {
        mailer_set(answer_at(fields, "choices"), name, json_incref(value.json));
    }
    mailbox_set_place(fields, request->body);
    letters_move_digest(request->mailer, request->scope, request->box);
    reports_plan(request->mailer, request->box, 0);
    request_settings(request);
}

void request_confirm(struct request *request)
{
    struct scope *scope = request->scope;
    request->box = index_find_token(request->mailer, scope, "pending.token",
                                    answer_text(request->body, "token"));
    if (request->box == NULL ||
        answer_u64(mailbox_fields(scope, request->box), "pending.until") <= request->now_ms) {
        request_refuse(request, CONCLAVE_NOT_FOUND, "this link was used, or has expired");
        return;
    }
    mailer_set(request->reply, "address",
               json_string(answer_text(mailbox_fields(scope, request->box), "pending.address")));
    set_address(request, answer_text(request->reply, "address"));
}

void request_unsubscribe(struct request *request)
{
    struct mailer *mailer = request->mailer;
    struct scope *scope = request->scope;
    const char *token = answer_text(request->body, "token");
    struct mailbox *asked = index_find_token(mailer, scope, "pending.stop", token);
    request->box = asked != NULL ? asked : index_find_token(mailer, scope, "token", token);
    if (request->box == NULL) {
        request_refuse(request, CONCLAVE_NOT_FOUND, "this link is no longer in use");
        return;
    }
    struct answer fields = mailbox_fields(scope, request->box);
    if (asked != NULL) {
        allowance_block_stranger(mailer, scope, "confirmation",
                                 answer_text(fields, "pending.address"));
        allowance_save(mailer);
        drop_pending(request);
        return;
    }
    /* An invitee keeps the address, for the warning if somebody else uses the link. */
    if (answer_has(fields, "inviter")) {
        allowance_block_stranger(mailer, scope, "invitation", answer_text(fields, "address"));
        allowance_save(mailer);
        (void)json_object_del(fields.json, "link");
    }
    for (size_t i = 0; i < MAILBOX_CHOICES; i++) {
        mailer_set(answer_at(fields, "choices"), mailbox_choices[i].name, json_string("off"));
    }
    letters_move_digest(mailer, scope, request->box);
    reports_plan(mailer, request->box, 0);
}
