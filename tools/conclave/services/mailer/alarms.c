/* See alarms.h. */
#include "services/mailer/alarms.h"

#include <stdlib.h>
#include <string.h>

#include "client/answer/fields.h"
#include "client/trouble/trouble.h"
#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "common/base/numbers.h"
#include "services/mailer/allowance.h"
#include "services/mailer/letters.h"

#define FIELD "alarm "
/* A trouble that has begun so often within a day is not said to have ended until that day is over.
 */
#define BEGINS_PER_DAY 3u
#define MAILS_PER_DAY  20u /* further alarms are gathered for an hour */

struct alarms {
    uint64_t patience_ms;
    json_t *memory; /* of trouble_follow */
    /* By their keys: the troubles that have begun and were present at the last look, and those that
     * have ended. */
    json_t *begun, *ended;
};

static bool is_alarm(const char *field)
{
    return strncmp(field, FIELD, strlen(FIELD)) == 0;
}

static void add_news(struct answer news, const char *list, struct answer trouble)
{
    if (json_array_append_new(answer_field_array(news, list).json, json_deep_copy(trouble.json)) !=
        0) {
        scope_fail(news.scope);
    }
}

static const char *address_of(struct scope *scope, const struct mailbox *box)
{
    return box == NULL ? "" : answer_text(mailbox_fields(scope, box), "address");
}

/* The operator gets no second copy of the mails to a holder. */
static bool gets_alarms(const struct mailer *mailer, struct scope *scope, const struct mailbox *box)
{
    struct answer holders = answer_at(answer_borrow(scope, mailer->assembly), "holders");
    const char *operator_address = answer_text(mailbox_fields(scope, box), "alarms_to");
    if (operator_address[0] == '\0') {
        return answer_field(holders, box->recipient.member).json != NULL &&
               address_of(scope, box)[0] != '\0';
    }
    answer_foreach_field (id, holds, holders, "") {
        if (mime_same_address(scope, operator_address,
                              address_of(scope, mailbox_find(mailer, id)))) {
            return false;
        }
    }
    return true;
}

struct answer alarms_news(const struct mailer *mailer, struct scope *scope,
                          const struct mailbox *box)
{
    struct answer news = answer_own(scope, json_object());
    struct answer fields = mailbox_fields(scope, box);
    if (!gets_alarms(mailer, scope, box)) {
        return news;
    }
    answer_foreach_field (key, trouble, answer_borrow(scope, mailer->alarms->begun), "") {
        if (answer_field(fields, answer_format(trouble, FIELD "{key}")).json == NULL) {
            add_news(news, "begun", trouble);
        }
    }
    answer_foreach_field (name, trouble, fields, "") {
        if (is_alarm(name) &&
            json_object_get(mailer->alarms->ended, name + strlen(FIELD)) != NULL &&
            allowance_used(answer_at(fields, "counts"), name, mailer_now_ms(mailer)) <
                BEGINS_PER_DAY) {
            add_news(news, "ended", trouble);
        }
    }
    return news;
}

void alarms_settle(const struct mailer *mailer, struct answer fields, struct answer letter)
{
    struct answer counts = answer_at(fields, "counts");
    answer_foreach (trouble, letter, "news.begun") {
        const char *name = answer_format(trouble, FIELD "{key}");
        mailer_set(fields, name, json_incref(trouble.json));
        allowance_count(counts, name, DAY_MS, mailer_now_ms(mailer));
    }
    answer_foreach (trouble, letter, "news.ended") {
        (void)json_object_del(fields.json, answer_format(trouble, FIELD "{key}"));
    }
    if (answer_has(letter, "news")) {
        allowance_count(counts, "alarms", DAY_MS, mailer_now_ms(mailer));
    }
}

/* Lets trouble_follow find the end of troubles that were mailed before this process saw them. */
static void recall(const struct alarms *alarms, struct answer fields)
{
    struct answer memory = answer_borrow(fields.scope, alarms->memory);
    answer_foreach_field (name, trouble, fields, "") {
        const char *key = answer_text(trouble, "key");
        if (is_alarm(name) && !answer_has(answer_field(memory, key), "told") &&
            json_object_get(alarms->ended, key) == NULL) {
            mailer_set(memory, key, json_pack("{s:O, s:s}", "trouble", trouble.json, "told", "1"));
        }
    }
}

/* The letter waits a little, so that the troubles which begin or end together share it. */
static void add_letter(struct mailer *mailer, struct scope *scope, struct mailbox *box)
{
    struct answer fields = mailbox_fields(scope, box);
    struct answer news = alarms_news(mailer, scope, box);
    uint64_t now_ms = mailer_now_ms(mailer);
    answer_foreach (letter, fields, "letters") {
        if (answer_is(letter, "kind", "alarm")) {
            return;
        }
    }
    if (answer_count(news, "") > 0) {
        bool is_flood = allowance_used(answer_at(fields, "counts"), "alarms", now_ms) >=
                        MAILS_PER_DAY;
        (void)letter_add(mailer, scope, box, "alarm",
                         answer_format(news, "alarm {begun.0.key} {ended.0.key}"),
                         now_ms + (is_flood ? HOUR_MS : mailer->alarms->patience_ms / 10));
    }
}

static void update_mailbox(struct mailer *mailer, struct scope *scope, const char *name)
{
    struct mailbox *box = mailbox_find(mailer, name);
    if (box != NULL) {
        recall(mailer->alarms, mailbox_fields(scope, box));
    }
    if (box != NULL && mailer->role == MAILER_ACTIVE) {
        add_letter(mailer, scope, box);
    }
}

void alarms_follow(struct mailer *mailer, struct answer health)
{
    struct scope *scope = health.scope;
    const struct alarms *alarms = mailer->alarms;
    struct answer holders = answer_at(answer_borrow(scope, mailer->assembly), "holders");
    struct answer memory = answer_borrow(scope, alarms->memory);
    struct answer news =
        trouble_follow(memory.json, health, clock_wall_ms(&clock_system), alarms->patience_ms);
    answer_foreach (trouble, news, "ended") {
        mailer_set(answer_borrow(scope, alarms->ended), answer_text(trouble, "key"), json_true());
    }
    (void)json_object_clear(alarms->begun);
    answer_foreach (trouble, trouble_list(health), "") {
        const char *key = answer_text(trouble, "key");
        (void)json_object_del(alarms->ended, key);
        if (answer_has(answer_field(memory, key), "told")) {
            mailer_set(answer_borrow(scope, alarms->begun), key, json_deep_copy(trouble.json));
        }
    }
    answer_foreach_field (id, holds, holders, "") {
        update_mailbox(mailer, scope, id);
    }
    update_mailbox(mailer, scope, MAILBOX_OPERATOR);
}

int alarms_open(struct mailer *mailer)
{
    struct scope *scope = &mailer->cli->scope;
    const char *given = args_text(&mailer->cli->args, "alarm-after");
    uint64_t seconds = TROUBLE_PATIENCE_MS / 1000;
    given = given != NULL ? given : getenv("CONCLAVE_ALARM_AFTER");
    if (given != NULL && given[0] != '\0' &&
        (!decimal_parse_u64(given, &seconds) || seconds == 0 || seconds > DAY_MS / 1000)) {
        return cli_usage(mailer->cli, "--alarm-after and CONCLAVE_ALARM_AFTER take a number of "
                                      "seconds from 1 to 86400");
    }
    mailer->alarms = scope_allocate(scope, 1, sizeof *mailer->alarms);
    if (mailer->alarms != NULL) {
        *mailer->alarms = (struct alarms){.patience_ms = seconds * 1000,
                                          .memory = scope_json(scope, json_object()),
                                          .begun = scope_json(scope, json_object()),
                                          .ended = scope_json(scope, json_object())};
    }
    return scope->failed ? cli_no_memory(mailer->cli) : 0;
}
