/* See restored.h. */
#include "shared/session/restored.h"

#include <string.h>

#include "client/library/client.h"
#include "common/json/convert.h"
#include "shared/contexts/store.h"
#include "shared/session/session.h"
#include "shared/session/target.h"

#define ID_BYTES CONCLAVE_CLUSTER_ID_BYTES

int restored_refuse(struct cli *cli, const uint8_t *expected, const char *hint)
{
    const struct client_identity *met = client_identity(cli->client);
    char text[CLIENT_IDENTITY_TEXT_BYTES];
    if (met->former_count == 0) {
        return cli_error(cli, CONCLAVE_WRONG_CLUSTER, hint,
                         "these nodes belong to the cluster %s, not to %s",
                         scope_hex(&cli->scope, slice_of(met->id, ID_BYTES)),
                         scope_hex(&cli->scope, slice_of(expected, ID_BYTES)));
    }
    client_identity_explain(met, expected, text);
    return cli_error(cli, CONCLAVE_WRONG_CLUSTER, target_hint_for_id(cli, &cli->scope, met->id),
                     "%s", text);
}

static bool read_named(const struct cli *cli, uint8_t id[ID_BYTES])
{
    const char *text = target_setting(cli, "cluster", "CONCLAVE_CLUSTER");
    return text != NULL && convert_hex_parse(text, id, ID_BYTES);
}

int restored_check_named(struct cli *cli)
{
    uint8_t named[ID_BYTES], id[ID_BYTES];
    if (!read_named(cli, named)) {
        return 0;
    }
    TRY(session_cluster_id(cli, id));
    return client_identity(cli->client)->former_count > 0 && memcmp(id, named, ID_BYTES) != 0
               ? restored_refuse(cli, named, "")
               : 0;
}

static void tell(struct restored_news *news, struct scope *scope, const char *what,
                 const char *next)
{
    const char *text =
        scope_safe(scope, scope_join(scope, "; ", what, next)); /* `next` may be NULL */
    if (news->file != NULL && strncmp(text, news->text, sizeof news->text - 1) != 0) {
        (void)fprintf(news->file, "conclave: %s\n", text);
    }
    (void)snprintf(news->text, sizeof news->text, "%s", text);
}

/* Replaces the client by one for the cluster `id`. After a reported error, keeps the client. */
static bool move(struct cli *cli, const uint8_t *id)
{
    struct conclave_client *former = cli->client;
    cli->client = NULL;
    if ((cli->context != NULL && target_reread_context(cli) != 0) || session_connect(cli) != 0) {
        cli->client = former;
        return false;
    }
    if (cli->context == NULL) {
        client_pin_cluster(cli->client, id);
    }
    conclave_set_timeout(cli->client, former->timeout_ms);
    conclave_close(former);
    return true;
}

static enum restored_step follow(struct cli *cli, struct scope *scope, struct restored_news *news)
{
    const struct client_identity *own = client_identity(cli->client);
    const struct client_identity *met = client_stranger(cli->client);
    bool is_restored = met != NULL && (client_identity_continues(met, own->id) ||
                                       client_identity_continues(met, client_identity_origin(own)));
    const char *claim = is_restored ? scope_format(scope, "%s", cli->client->failure.message) : "";
    const uint8_t *next = is_restored ? met->id : NULL;
    struct saved_context saved;
    uint8_t named[ID_BYTES];
    if (cli->context != NULL) {
        contexts_read(scope, cli->context->name, &saved);
        next = saved.problem == NULL && memcmp(saved.cluster, own->id, ID_BYTES) != 0
                   ? saved.cluster
                   : NULL;
    }
    if (next != NULL) {
        const char *id = scope_hex(scope, slice_of(next, ID_BYTES));
        if ((read_named(cli, named) && memcmp(named, next, ID_BYTES) != 0) || !move(cli, next)) {
            return RESTORED_NO;
        }
        tell(news, scope, claim, scope_format(scope, "going on with the cluster %s", id));
        return RESTORED_MOVED;
    }
    enum conclave_code code = cli->client->failure.code;
    bool is_cut_off = code == CONCLAVE_UNAUTHORISED || code == CONCLAVE_UNREACHABLE;
    if (is_restored) {
        tell(news, scope, claim, target_hint(cli, scope, CONCLAVE_WRONG_CLUSTER));
    } else if (is_cut_off && client_has_distrust(cli->client)) {
        tell(news, scope, "a certificate was refused",
             target_hint(cli, scope, CONCLAVE_UNAUTHORISED));
    } else {
        return RESTORED_NO;
    }
    return cli->context != NULL ? RESTORED_WAITS : RESTORED_NO;
}

enum restored_step restored_follow(struct cli *cli, struct restored_news *news)
{
    ASSERT(cli->client != NULL && news != NULL);
    struct scope scope = {.parent = &cli->scope};
    enum restored_step step = follow(cli, &scope, news);
    scope_clear(&scope);
    return step;
}

struct conclave_place restored_place(const struct cli *cli, struct conclave_place former)
{
    uint64_t index = client_identity(cli->client)->index;
    return former.index < index ? former : (struct conclave_place){.index = index};
}
