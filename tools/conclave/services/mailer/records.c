/* See records.h. */
#include "services/mailer/records.h"

#include <stdlib.h>
#include <string.h>

#include "client/answer/fields.h"
#include "common/codec/envelope.h"
#include "services/mailer/mailbox.h"
#include "services/mailer/setup.h"
#include "services/mailer/stamps.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"

#define PAGE_BYTES  (128u * 1024u)
#define BLOCKED_MAX 3000u /* so that the record fits into a reply */

/* The name of such a record is '#' and the name of its file. */
static const char *const files[] = {MIRROR_LOGIN, MIRROR_OFFSITE, MIRROR_LIMITS};
#define FILES (sizeof files / sizeof files[0])

/* --- Serving --- */

static struct answer keep_settings(struct answer mailbox)
{
    static const char *const names[] = {"address", "refused", "former", "inviter",  "language",
                                        "zone",    "choices", "left",   "alarms_to"};
    struct answer kept = answer_own(mailbox.scope, json_object());
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct answer value = answer_field(mailbox, names[i]);
        json_t *stamp = answer_field(answer_at(mailbox, "stamps"), names[i]).json;
        if (json_is_string(value.json) || json_is_true(value.json) || answer_count(value, "") > 0) {
            mailer_set(kept, names[i], json_incref(value.json));
        }
        if (stamp != NULL) {
            mailer_set(answer_field_object(kept, "stamps"), names[i], json_incref(stamp));
        }
    }
    return kept;
}

/* Keeps the hashes of the strangers who have unsubscribed. */
static struct answer keep_blocked(struct answer limits)
{
    struct answer kept = answer_own(limits.scope, json_object());
    answer_foreach_field (key, count, limits, "") {
        if (strncmp(key, "blocked ", strlen("blocked ")) == 0 &&
            answer_count(kept, "") < BLOCKED_MAX) {
            mailer_set(kept, key, json_incref(count.json));
        }
    }
    return kept;
}

/* Returns the next position, or 0. No mailbox is ever removed, so paging skips none. */
static size_t fill_page(struct mailer *mailer, size_t at, struct answer page)
{
    for (size_t bytes = 0; at < FILES + mailer->count; at++) {
        const char *name = at < FILES ? files[at] : mailer->mailboxes[at - FILES]->recipient.member;
        struct answer record = mirror_export(mailer, page.scope, name);
        if (at >= FILES) {
            record = keep_settings(record);
        } else if (strcmp(name, MIRROR_LIMITS) == 0) {
            record = keep_blocked(record);
        }
        bytes += strlen(name) + json_dumpb(record.json, NULL, 0, JSON_COMPACT);
        if (bytes > PAGE_BYTES && answer_count(page, "") > 0) {
            return at;
        }
        if (answer_count(record, "") > 0) {
            mailer_set(page, name, json_incref(record.json));
        }
    }
    return 0;
}

void records_answer(void *context, uint64_t caller, struct slice request, struct buffer *reply)
{
    struct mailer *mailer = context;
    (void)caller;
    if (!turns_lock(&mailer->turns)) {
        return;
    }
    struct scope scope = {.parent = &mailer->cli->scope};
    struct answer page = answer_own(&scope, json_pack("{s:{}}", "records"));
    setup_read_files(mailer);
    mailer_set_number(page, "next",
                      fill_page(mailer, strtoul(scope_copy(&scope, request), NULL, 10),
                                answer_at(page, "records")));
    mailer_set(page, "behind", json_boolean(mailer->role == MAILER_BEHIND));
    if (mailer->status == 0 && !scope.failed) {
        mailer_append_json(reply, page);
    }
    scope_clear(&scope);
    turns_unlock(&mailer->turns);
}

/* --- Restoring --- */

void records_merge(const char *name, struct answer own, struct answer other)
{
    if (mailbox_name_is_valid(name)) {
        (void)stamps_merge(own, other);
        return;
    }
    if (answer_u64(other, "given") > answer_u64(own, "given")) {
        (void)json_object_clear(own.json);
    }
    if (!answer_has(own, "given") && json_is_object(other.json) &&
        json_object_update_missing(own.json, other.json) != 0) {
        scope_fail(own.scope);
    }
}

static bool is_file(const char *name)
{
    for (size_t i = 0; i < FILES; i++) {
        if (strcmp(name, files[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* Ignores the records of a later release. */
static int store_record(struct cli *cli, const struct state *state, const char *name,
                        struct answer record)
{
    bool is_mailbox = mailbox_name_is_valid(name);
    if (strcmp(name, RECORDS_PLACE) == 0) {
        return state_write(cli, state, "", "place", json_incref(record.json));
    }
    if (!is_mailbox && !is_file(name)) {
        return 0;
    }
    const char *folder = is_mailbox ? MAILBOX_FOLDER : "";
    const char *file = is_mailbox ? name : name + 1;
    struct answer own = answer_own(record.scope, json_object());
    TRY(state_read(cli, state, folder, file, &own));
    records_merge(name, own, record);
    if (is_mailbox && answer_has(own, "address") && !answer_has(own, "token")) {
        mailer_set(own, "token", json_string(mailer_token(own.scope)));
    }
    if (is_mailbox && !mailbox_complete(own)) {
        warnings_now(cli, "the mail settings of %s are invalid, and are not restored", name);
        return 0;
    }
    return record.scope->failed ? cli_no_memory(cli)
                                : state_write(cli, state, folder, file, json_incref(own.json));
}

static int store_all(struct cli *cli, struct state *state, struct answer records)
{
    const char *folder = scope_format(&cli->scope, "%s/" MAILBOX_FOLDER, state->directory);
    TRY(state_open(cli, state));
    enum conclave_code code = kept_directory_make(folder);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s: %s", folder, conclave_code_text(code));
    }
    answer_foreach_field (name, record, records, "") {
        struct scope scope = {.parent = &cli->scope};
        int status = store_record(cli, state, name, answer_borrow(&scope, record.json));
        scope_clear(&scope);
        TRY(status);
    }
    return state_delete(cli, state, "", "assembly"); /* it names the former cluster's nodes */
}

int records_store(struct cli *cli, const char *state_directory, struct answer records)
{
    struct state state = {.directory = state_directory, .lock = -1};
    int status = store_all(cli, &state, records);
    state_close(&state);
    return status;
}

size_t records_count_addresses(struct answer records)
{
    size_t count = 0;
    answer_foreach_field (name, record, records, "") {
        count += name[0] != '#' && answer_has(record, "address");
    }
    return count;
}
