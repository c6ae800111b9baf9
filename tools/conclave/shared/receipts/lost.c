/* See lost.h. */
#include "shared/receipts/lost.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "client/library/identity.h"
#include "client/words/words.h"
#include "shared/receipts/closes.h"
#include "shared/receipts/present.h"
#include "shared/receipts/receipt_print.h"
#include "shared/session/own_clock.h"
#include "shared/session/receipts_guard.h"
#include "shell/files/directory.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"

/* A loss that its owner cannot repair matters for this long after the restore. */
#define NEWS_MS (30ull * 86400u * 1000u)

struct search {
    struct cli *cli;
    const struct client_identity *cluster;
    struct answer losses;
    bool reads_all, is_recent;
    const char *directory, *file; /* the present receipt */
    uint64_t time_ms;
};

/* --- One loss --- */

static enum conclave_code add(const struct search *search, const char *poll, const char *member,
                              const char *text, bool matters, json_t *open)
{
    struct scope *scope = search->losses.scope;
    json_t *loss = json_pack("{s:s, s:s, s:s, s:s, s:s, s:b, s:O*}", "file",
                             scope_safe(scope, search->file), "time",
                             scope_number(scope, search->time_ms), "poll", poll, "member", member,
                             "text", scope_safe(scope, text), "matters", matters, "open", open);
    return json_array_append_new(search->losses.json, loss) == 0 ? CONCLAVE_OK : CONCLAVE_NO_MEMORY;
}

static bool is_missing(enum conclave_code code)
{
    return conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_NOT_FOUND);
}

/* Asks for something that may not exist. */
static enum conclave_code ask(const struct search *search, const char *method,
                              const struct param *params, struct answer *answer)
{
    *answer = cli_ask(search->cli, method, params, .scope = search->losses.scope, .is_quiet = true);
    enum conclave_code code = search->cli->cluster.code;
    return is_missing(code) ? CONCLAVE_OK : code;
}

static enum conclave_code ask_ballot(const struct search *search, const char *poll,
                                     const char *member, struct answer *ballot)
{
    return ask(search, "ballot.get", PARAMS(param_text("poll", poll), param_text("member", member)),
               ballot);
}

/* Returns when a ballot was last cast or revised, or 0 if there is none. */
static uint64_t cast_ms(struct answer ballot)
{
    uint64_t first_ms = answer_u64(ballot, "time"),
             revised_ms = answer_u64(ballot, "revision.time");
    return revised_ms > first_ms ? revised_ms : first_ms;
}

static enum conclave_code add_ballot(const struct search *search, const char *id,
                                     const char *member)
{
    struct answer poll, ballot;
    TRY(ask(search, "poll.get", PARAMS(param_text("id", id)), &poll));
    TRY(ask_ballot(search, id, member, &ballot));
    bool is_cast = cast_ms(ballot) > search->time_ms;
    bool is_open = answer_is(poll, "state", "open") && !answer_is(poll, "hidden.phase", "opening");
    const char *sequel = poll.json == NULL     ? "lost.no_poll"
                         : is_cast             ? "lost.cast"
                         : !is_open            ? "lost.over"
                         : ballot.json != NULL ? "lost.older"
                                               : "lost.again";
    struct scope *scope = poll.scope;
    const char *text = scope_join(
        scope, "; ",
        words_say(scope, "lost.ballot", "poll", id, "time", scope_time(scope, search->time_ms)),
        words_say(scope, sequel));
    bool waits = is_open && !is_cast;
    return add(search, id, member, text, waits || (poll.json == NULL && search->is_recent),
               waits ? poll.json : NULL);
}

static enum conclave_code add_close(const struct search *search, const struct audit_receipt *proven,
                                    const char *id)
{
    struct answer poll;
    TRY(ask(search, "poll.get", PARAMS(param_text("id", id)), &poll));
    struct scope *scope = poll.scope;
    const char *text =
        scope_join(scope, "; ",
                   words_say(scope, closes_is_certain(proven) ? "lost.close" : "lost.due", "poll",
                             id, "time", scope_time(scope, search->time_ms), "file", search->file),
                   closes_outcome(scope, proven, search->directory, id));
    return add(search, id, "", text, search->is_recent || answer_is(poll, "state", "open"), NULL);
}

static enum conclave_code add_receipt(struct search *search, const struct audit_receipt *proven)
{
    struct scope *scope = search->losses.scope;
    const char *poll = receipt_poll(scope, proven);
    search->time_ms = proven->leaf.time_ms;
    if (poll != NULL && slice_is_text(proven->leaf.code, "ok")) {
        return add_ballot(search, poll, scope_copy(scope, proven->envelope.author));
    }
    struct answer closed = closes_polls(scope, proven);
    answer_foreach (id, closed, "") {
        /* A closing counts only for the poll for which closes_keep has stored it. */
        const char *name =
            scope_format(scope, "/%s.%" PRIu64 "-", answer_text(id, ""), proven->leaf.index);
        if (closes_is_certain(proven) || strstr(search->file, name) != NULL) {
            return add_close(search, proven, words_label(answer_text(id, "")));
        }
    }
    return add(search, "", "", words_say(scope, "lost.command"), search->is_recent, NULL);
}

/* --- Files. One that is not valid proves nothing, and `conclave audit` reports it. --- */

/* Sets `is_last` if the older receipts of the directory cannot be lost. */
static enum conclave_code read_receipt(struct search *search, bool *is_last)
{
    struct audit_receipt proven;
    struct codec_error error;
    struct buffer text;
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&text, RECEIPT_BYTES_MAX);
    if (kept_file_read(search->file, &text) == CONCLAVE_OK &&
        audit_receipt_open_with(&proven, buffer_slice(&text), NULL, search->cli->chair_key,
                                &error) == CONCLAVE_OK) {
        bool lacks = false;
        /* The loss of a leaf that this cluster has signed is a fork, which no restore excuses. */
        if (memcmp(proven.signers.nodes.cluster_id, search->cluster->id, AUTH_CLUSTER_ID_BYTES) !=
                0 &&
            present_is_related(search->cli, &proven)) {
            code = present_lacks(search->cli, &proven, &lacks);
        }
        code = lacks ? add_receipt(search, &proven) : code;
        *is_last = !lacks && !search->reads_all;
        audit_receipt_close(&proven);
    }
    buffer_close(&text);
    return code;
}

/* The last ballots of a cluster were acknowledged, but may have got no receipt. */
static enum conclave_code read_pending(struct search *search)
{
    struct receipts_ballot ballot;
    if (!receipts_read_pending(search->losses.scope, search->file, &ballot) ||
        !client_identity_continues(search->cluster, ballot.cluster)) {
        return CONCLAVE_OK;
    }
    if (ballot.index < search->cluster->index) { /* only an earlier restore can have lost it */
        struct answer present;
        TRY(ask_ballot(search, ballot.poll, ballot.member, &present));
        if (cast_ms(present) >= ballot.time_ms) {
            return CONCLAVE_OK;
        }
    }
    search->time_ms = ballot.time_ms != 0 ? ballot.time_ms : search->cluster->lost_from_ms;
    return add_ballot(search, ballot.poll, ballot.member);
}

static int compare_newest_first(const void *first, const void *second)
{
    uint64_t a = known_index_in_name(*(const char *const *)first);
    uint64_t b = known_index_in_name(*(const char *const *)second);
    return (a < b) - (a > b);
}

static enum conclave_code read_directory(struct search *search, const char *path)
{
    struct scope *scope = search->losses.scope;
    struct directory files;
    bool is_last = false;
    if (!directory_read(scope, path, NULL, &files) || files.count == 0) {
        return CONCLAVE_OK;
    }
    qsort(files.names, files.count, sizeof *files.names, compare_newest_first);
    search->directory = path;
    for (size_t i = 0; i < files.count; i++) {
        bool is_pending = kept_name_ends(files.names[i], RECEIPTS_PENDING_SUFFIX);
        if (is_pending || (!is_last && kept_name_ends(files.names[i], RECEIPTS_SUFFIX))) {
            search->file = scope_join(scope, "/", path, files.names[i]);
            TRY(is_pending ? read_pending(search) : read_receipt(search, &is_last));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_cluster(struct search *search, const char *path)
{
    TRY(read_directory(search, path));
    return read_directory(search, scope_join(search->losses.scope, "/", path, CLOSES_FOLDER));
}

enum conclave_code lost_find(struct cli *cli, const char *root, struct answer losses)
{
    struct scope *scope = losses.scope;
    struct search search = {.cli = cli,
                            .cluster = client_identity(cli->client),
                            .losses = losses,
                            .reads_all = root != NULL};
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    struct directory clusters;
    const char *why;
    root = root != NULL ? root : receipts_root(scope, &why);
    /* The comparison needs a quorum, which a stale read must not wait for. */
    if (root == NULL || (cli->stale && !search.reads_all) ||
        !directory_read(scope, root, NULL, &clusters)) {
        return CONCLAVE_OK;
    }
    TRY(conclave_cluster_id(cli->client, id));
    if (search.cluster->former_count == 0) {
        return CONCLAVE_OK;
    }
    uint64_t back_ms = search.cluster->lost_until_ms != 0 ? search.cluster->lost_until_ms
                                                          : search.cluster->lost_from_ms;
    search.is_recent = own_clock_cluster_ms(cli) < back_ms + NEWS_MS;
    const char *own = scope_hex(scope, slice_of(id, sizeof id));
    for (size_t i = 0; i < clusters.count; i++) {
        if (strlen(clusters.names[i]) == strlen(own) && strcmp(clusters.names[i], own) != 0) {
            TRY(read_cluster(&search, scope_join(scope, "/", root, clusters.names[i])));
        }
    }
    return read_cluster(&search, root);
}

/* --- Telling --- */

/* Puts a loss at the top of the list, instead of the cluster's own request for that vote. */
static void add_item(struct answer items, struct answer loss)
{
    const char *kind = answer_has(loss, "open") ? "vote" : "lost";
    const char *poll = answer_text(loss, "poll");
    answer_foreach (item, items, "") {
        if (answer_is(item, "kind", kind) && answer_is(item, "id", poll)) {
            bool is_close = answer_is(loss, "member", "");
            if (answer_has(item, "lost") && !is_close) {
                return;
            }
            (void)json_array_remove(items.json, item_index);
        }
    }
    json_t *item =
        json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:b}", "kind", kind, "id", poll, "on",
                  answer_format(loss, answer_has(loss, "open") ? "" : "poll/{poll}"), "title",
                  answer_format(loss, answer_has(loss, "open") ? "{open.title}" : "{poll}"),
                  "detail", answer_text(loss, "text"), "since", answer_text(loss, "time"), "due",
                  answer_format(loss, "{open.closes_at|0}"), "lost", true);
    if (json_array_insert_new(items.json, 0, item) != 0) {
        scope_fail(items.scope);
    }
}

enum conclave_code lost_add_items(struct cli *cli, const char *member, struct answer todo)
{
    struct answer losses = words_list(todo.scope);
    answer_foreach (item, todo, "items") {
        (void)json_object_del(item.json, "lost"); /* a model trusts the `detail` of such items */
    }
    TRY(lost_find(cli, NULL, losses));
    answer_foreach (loss, losses, "") {
        if (answer_has(loss, "matters") && !answer_is(loss, "poll", "") &&
            (answer_is(loss, "member", member) || answer_is(loss, "member", ""))) {
            add_item(answer_at(todo, "items"), loss);
        }
    }
    return CONCLAVE_OK;
}

void lost_check_poll(struct cli *cli, const char *poll, bool is_closed)
{
    enum conclave_code last = cli->client == NULL ? CONCLAVE_CONFIG : cli->cluster.code;
    if (last != CONCLAVE_OK && !is_missing(last)) {
        return;
    }
    struct answer losses = words_list(&cli->scope);
    enum conclave_code code = lost_find(cli, NULL, losses);
    if (code != CONCLAVE_OK) {
        warnings_now(cli, "your receipts could not be compared with the log: %s",
                     conclave_code_text(code));
    }
    answer_foreach (loss, losses, "") {
        if (answer_is(loss, "poll", poll) && answer_is(loss, "member", "")) {
            warnings_now(cli, "%s", answer_text(loss, "text"));
        }
    }
    if (is_closed) {
        closes_keep(cli, poll);
    }
}
