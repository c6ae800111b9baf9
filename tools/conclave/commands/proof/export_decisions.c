/* See export_decisions.h. */
#include "commands/proof/export_decisions.h"

#include <stdlib.h>
#include <string.h>

#include "commands/proof/readable.h"
#include "proof/backup/backup_parts.h"
#include "proof/backup/backup_write.h"
#include "common/json/convert.h"

/* --- Polls --- */

/* A poll's id and a slash, so that polls sort as the ids of their decisions do. */
struct prefix {
    char text[LIMIT_ID_BYTES + 2];
};

static void add_id(struct export *export, struct slice id)
{
    struct prefix prefix = {.text = ""};
    if (id.size == 0 || id.size > LIMIT_ID_BYTES || memchr(id.data, 0, id.size) != NULL) {
        return; /* no poll has such an id */
    }
    memcpy(prefix.text, id.data, id.size);
    prefix.text[id.size] = '/';
    buffer_append(&export->polls, &prefix, sizeof prefix);
    export->all_polls = export->all_polls || export->polls.status != CONCLAVE_OK;
}

static void add_poll(struct export *export, const msgpack_object *value)
{
    struct slice id;
    if (value != NULL && codec_get_string(value, &id) == CONCLAVE_OK) {
        add_id(export, id);
    }
}

static void collect_from_command(struct export *export, const msgpack_object *command)
{
    const msgpack_object *signed_bytes = backup_member(command, "command");
    const msgpack_object *code = backup_member(command, "code");
    struct slice bytes;
    struct slice result;
    if (signed_bytes == NULL || codec_get_bytes(signed_bytes, &bytes) != CONCLAVE_OK ||
        code == NULL || codec_get_string(code, &result) != CONCLAVE_OK ||
        !slice_is_text(result, "ok")) {
        return;
    }
    struct slice kind = envelope_kind(bytes);
    bool is_result = slice_is_text(kind, "trustee.result");
    if (!slice_is_text(kind, "poll.close") && !slice_is_text(kind, "poll.cancel") && !is_result) {
        return;
    }
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, bytes, &error) != CONCLAVE_OK) {
        export->all_polls = true;
        return;
    }
    add_poll(export, backup_member(envelope.body, is_result ? "poll" : "id"));
    envelope_close(&envelope);
}

void export_collect_polls(struct export *export, const msgpack_object *entry)
{
    ASSERT(export != NULL && entry != NULL);
    msgpack_object_array closes = backup_items(entry, "closes");
    msgpack_object_array commands = backup_items(entry, "commands");
    for (uint32_t i = 0; !export->all_polls && i < closes.size; i++) {
        add_poll(export, &closes.ptr[i]);
    }
    for (uint32_t i = 0; !export->all_polls && i < commands.size; i++) {
        collect_from_command(export, &commands.ptr[i]);
    }
}

/* Adds the polls that have ended in this entry, as its events report them. */
static int collect_from_events(struct export *export, uint64_t index)
{
    struct scope scope = {.parent = &export->cli->scope};
    struct pager events = pager_open(&export->source, "", "event.list",
                                     PARAMS(param_number("to", index)), .scope = &scope);
    events.start = param_number("from", index);
    pager_foreach (event, &events) {
        if (answer_is(event, "type", "poll.closed")) {
            add_id(export, slice_of_text(answer_text(event, "poll")));
        }
    }
    scope_clear(&scope);
    return events.code == CONCLAVE_OK ? 0 : export->cli->status;
}

/* A manager's rejection, an effect or a new constitution can end a poll without the poll's id
 * appearing in the log entry. Finds these entries by their notices. */
static int find_unnamed_polls(struct export *export)
{
    struct scope scope = {.parent = &export->cli->scope};
    struct answer cluster = cli_ask(export->cli, "cluster.get", .scope = &scope);
    int status = cluster.json == NULL ? export->cli->status : 0;
    if (answer_has(cluster, "constitution")) {
        struct pager notices = pager_open(&export->source, "id", "notice.list",
                                          PARAMS(param_flag("recent", true)), .scope = &scope);
        notices.page_items = 20; /* few are newer than the last backup */
        pager_foreach (notice, &notices) {
            struct answer effect = answer_at(notice, "effect");
            if (status != 0 || export->all_polls || answer_u64(notice, "index") < export->first) {
                break;
            }
            if (answer_is(notice, "kind", "constitution") ||
                answer_field(effect, "proposal.reject").json != NULL ||
                answer_field(effect, "poll.close").json != NULL ||
                answer_field(effect, "poll.cancel").json != NULL) {
                status = collect_from_events(export, answer_u64(notice, "index"));
            }
        }
        status = notices.code == CONCLAVE_OK ? status : export->cli->status;
    }
    scope_clear(&scope);
    return status;
}

/* --- Links --- */

/* Finds out whether one of the exported entries made the decision that `link` names as
 * "poll/question". Under a constitution, the enactment of a decision sets its links, so that must
 * be among these entries too. */
static int is_written(const struct export *export, struct answer link, bool *written)
{
    struct cli *cli = export->cli;
    const char *id = answer_text(link, "");
    const char *slash = strchr(id, '/');
    *written = false;
    if (slash == NULL || (size_t)(slash - id) > LIMIT_ID_BYTES) {
        return cli_error(cli, CONCLAVE_INTERNAL, "", "the node's answer is not valid");
    }
    struct scope scope = {.parent = link.scope};
    const char *poll = scope_copy(&scope, slice_of(id, (size_t)(slash - id)));
    struct answer decision = cli_ask(
        cli, "decision.get", PARAMS(param_text("poll", poll), param_text("question", slash + 1)),
        .scope = &scope);
    *written = decision.json != NULL && answer_u64(decision, "index") < export->from &&
               answer_u64(decision, "enacted_index") < export->from;
    scope_clear(&scope);
    return decision.json == NULL ? cli->status : 0;
}

/* Like is_written, for the enactment of a proposal, perhaps without a vote. */
static int is_enactment_written(const struct export *export, struct answer link, bool *written)
{
    struct scope scope = {.parent = link.scope};
    struct answer proposal =
        cli_ask(export->cli, "proposal.get",
                PARAMS(param_text("id", answer_text(link, "")), param_flag("brief", true)),
                .scope = &scope);
    *written = answer_u64(proposal, "standing.enacted_index") < export->from;
    int status = proposal.json == NULL ? export->cli->status : 0;
    if (strchr(answer_text(proposal, "standing.decision"), '/') != NULL) {
        status = is_written(export, answer_at(proposal, "standing.decision"), written);
    }
    scope_clear(&scope);
    return status;
}

/* Removes links to decisions that were made after the last exported entry. */
static int drop_later_links(const struct export *export, struct answer decision)
{
    struct answer upheld_by = answer_at(decision, "upheld_by");
    struct answer by = answer_at(decision, "superseded_by");
    bool written = true;
    if (!answer_is(by, "", "")) {
        TRY(is_written(export, by, &written));
    } else if (!answer_is(decision, "replaced_by", "")) {
        TRY(is_enactment_written(export, answer_at(decision, "replaced_by"), &written));
    }
    if (!written) {
        (void)json_object_set_new(decision.json, "superseded_by", json_null());
        (void)json_object_set_new(decision.json, "replaced_by", json_null());
    }
    for (size_t i = answer_count(upheld_by, ""); i > 0; i--) {
        TRY(is_written(export, answer_item(upheld_by, i - 1), &written));
        if (!written) {
            (void)json_array_remove(upheld_by.json, i - 1);
        }
    }
    return 0;
}

/* Removes the holders whom an election has seated after the last exported entry. */
static int drop_later_seating(const struct export *export, struct answer tally)
{
    bool written = true;
    if (answer_count(tally, "election.seated") > 0) {
        TRY(is_enactment_written(export, answer_at(tally, "proposal"), &written));
    }
    if (!written) {
        readable_drop_seating(tally.json);
    }
    return 0;
}

/* --- Lines --- */

/* Writes a decision if one of the written entries made it. */
static int write_decision(struct export *export, struct answer decision)
{
    uint64_t index = answer_u64(decision, "index");
    int status = 0;
    if (decision.json == NULL) {
        return cli_no_memory(export->cli);
    }
    if (index < export->first || index >= export->from) {
        return 0;
    }
    /* Entries after the last written one may have changed these fields. */
    (void)json_object_del(decision.json, "in_force");
    (void)json_object_del(decision.json, "statement");
    (void)json_object_del(answer_at(decision, "tally").json, "unenacted");
    TRY(drop_later_seating(export, answer_at(decision, "tally")));
    if (export->without_links) {
        backup_parts_drop_links(decision.json);
    } else {
        status = drop_later_links(export, decision);
    }
    export->decisions++;
    return status == 0 ? export_line(export, "decision", json_incref(decision.json)) : status;
}

/* Writes the decisions of one poll, or of all polls if `poll` is NULL. */
static int write_decisions(struct export *export, const char *poll)
{
    struct scope scope = {.parent = &export->cli->scope};
    struct source_packed page = {0};
    struct pager decisions = pager_open(&export->source, "id", "decision.list",
                                        PARAMS(param_text("poll", poll)), .scope = &scope,
                                        .packed = &page, .may_be_missing = poll != NULL);
    int status = 0;
    while (status == 0 && pager_next(&decisions)) {
        for (uint32_t i = 0; status == 0 && i < page.count; i++) {
            struct scope item = {.parent = &scope};
            status = write_decision(export, answer_own(&item, convert_to_json(&page.items[i])));
            scope_clear(&item);
        }
    }
    scope_clear(&scope);
    bool is_missing = poll != NULL && decisions.code == CONCLAVE_NOT_FOUND;
    return decisions.code == CONCLAVE_OK || is_missing ? status : export->cli->status;
}

static int by_prefix(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct prefix));
}

int export_decisions(struct export *export)
{
    ASSERT(export != NULL);
    if (!export->all_polls) {
        TRY(find_unnamed_polls(export));
    }
    if (export->all_polls) {
        return write_decisions(export, NULL);
    }
    struct prefix *polls = (struct prefix *)export->polls.data;
    size_t count = export->polls.size / sizeof *polls;
    if (count > 0) {
        qsort(polls, count, sizeof *polls, by_prefix);
    }
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || by_prefix(&polls[i - 1], &polls[i]) != 0) {
            struct prefix id = polls[i];
            id.text[strlen(id.text) - 1] = '\0';
            TRY(write_decisions(export, id.text));
        }
    }
    return 0;
}
