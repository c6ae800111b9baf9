/* See endpoint_heads.h. */
#include "commands/proof/endpoint_heads.h"

#include "client/library/address.h"
#include "proof/audit/value.h"
#include "shared/session/session.h"

#define SILENCE_MS 5000u

static void warn(struct endpoint_heads *heads, struct cli *cli, const char *place, const char *why)
{
    if (json_array_append_new(heads->warnings, json_sprintf("ignoring %s: %s", place, why)) != 0) {
        scope_fail(&cli->scope);
    }
}

static bool is_of_cluster(struct slice note, const struct audit_signers *anchor)
{
    char origin[CHECKPOINT_ORIGIN_BYTES];
    struct slice line;
    checkpoint_origin(anchor->nodes.cluster_id, origin);
    return note_next_line(&note, &line) && slice_is_text(line, origin);
}

/* Adds the head in an answer to record.checkpoint. Returns false if it does not count. */
static bool add_head(struct endpoint_heads *heads, struct cli *cli,
                     const struct audit_signers *anchor, const char *place, struct slice packed)
{
    struct codec_tree answer = {.zone = NULL};
    struct audit_signers signers = *anchor;
    bool counts = codec_parse(&answer, packed) == CONCLAVE_OK;
    struct slice note = value_bytes(value_get(&answer.root, "note"));
    counts = counts && replay_read_note(note, &heads->items[heads->count].head);
    bool may_ignore = counts && anchor->set.count > 1 &&
                      (heads->is_pinned || is_of_cluster(note, anchor)) &&
                      (!heads->is_remembered || value_count(value_get(&answer.root, "links")) == 0);
    if (may_ignore && !replay_is_signed(&signers, &answer.root)) {
        warn(heads, cli, place, "its checkpoint " ANCHOR_NOT_FOLLOWED);
        counts = false;
    }
    if (counts) {
        heads->items[heads->count++].place = place;
    }
    codec_tree_close(&answer);
    return counts;
}

/* Asks the addresses of an endpoint, and lists in `avoided` those whose answer does not count. */
static int ask_endpoint(struct endpoint_heads *heads, struct cli *cli,
                        const struct audit_signers *anchor, const char *endpoint,
                        struct ip_filter *avoided)
{
    struct ip_filter asked = {.mode = IP_FILTER_EXCLUDE};
    int status = 0;
    for (unsigned i = 0; status == 0 && i == asked.count && i < LOOKUP_ADDRESSES; i++) {
        /* Each address gets a new client, so that no answer can affect the next request. */
        struct conclave_client *client;
        struct slice answer;
        char shown[CLIENT_ADDRESS_TEXT_BYTES];
        TRY(session_open_client(cli, &endpoint, 1, SILENCE_MS, &client));
        enum conclave_code code =
            client_ask_next_address(client, &asked, "record.checkpoint", &answer);
        const char *ip = asked.listed[i];
        const char *name = client_endpoint_shown(endpoint, shown);
        const char *place = scope_join(&cli->scope, " at ",
                                       scope_copy(&cli->scope, slice_of_text(name)),
                                       strstr(name, ip) == NULL ? ip : "");
        if (code != CONCLAVE_OK || !add_head(heads, cli, anchor, place, answer)) {
            (void)ip_filter_add(avoided, ip);
        }
        bool is_missed = code != CONCLAVE_OK && anchor->set.count == 1 && (i == 0 || ip[0] != '\0');
        if (is_missed &&
            conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_PROOF_NEEDED)) {
            status = cli_error(
                cli, code,
                "the endpoints may have different logs: name a trusted receipt with --anchor",
                "%s refuses a read that another endpoint allows: %s", place,
                conclave_last_failure(client)->message);
        } else if (is_missed) {
            warn(heads, cli, place, conclave_code_text(code));
        }
        conclave_close(client);
    }
    return status;
}

int endpoint_heads_ask(struct endpoint_heads *heads, struct cli *cli,
                       const struct audit_signers *anchor)
{
    ASSERT(cli->client != NULL && heads->count == 0);
    heads->warnings = scope_json(&cli->scope, json_array());
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        struct ip_filter avoided = {.mode = IP_FILTER_AVOID};
        bool has_none = heads->count == 0;
        TRY(ask_endpoint(heads, cli, anchor, cli->endpoints[i], &avoided));
        if (has_none && heads->count > 0) {
            client_prefer(cli->client, i, &avoided);
        }
    }
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}
