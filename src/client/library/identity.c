/* See identity.h. hello.c compares the ids. */
#include "client/library/identity.h"

#include <sodium.h>
#include <stdio.h>
#include <time.h>

#include "client/library/client.h"
#include "client/library/peek.h"

#define ID_BYTES   CONCLAVE_CLUSTER_ID_BYTES
#define TIME_BYTES 32u

const struct client_identity *client_identity(const struct conclave_client *client)
{
    return &client->cluster;
}

void client_greet_any_cluster(struct conclave_client *client)
{
    client->greets_any_cluster = true;
}

const char *client_answering_cluster(const struct conclave_client *client)
{
    return client->endpoints[client->current].connection.cluster;
}

const struct client_identity *client_stranger(const struct conclave_client *client)
{
    return client->failure.code == CONCLAVE_WRONG_CLUSTER && client->has_stranger
               ? &client->stranger
               : NULL;
}

bool client_key_is_refused(const struct conclave_client *client)
{
    return client->is_key_refused;
}

bool client_has_distrust(const struct conclave_client *client)
{
    bool has = client->watch.distrusted;
    for (size_t i = 0; i < client->endpoint_count; i++) {
        has = has || client->endpoints[i].connection.distrusted;
    }
    return has;
}

bool client_identity_continues(const struct client_identity *identity, const uint8_t *id)
{
    bool found = false;
    for (uint32_t i = 0; i < identity->former_count; i++) {
        found = found || memcmp(identity->former[i], id, ID_BYTES) == 0;
    }
    return found;
}

const uint8_t *client_identity_origin(const struct client_identity *identity)
{
    return identity->former_count > 0 ? identity->former[0] : identity->id;
}

static const char *time_or(uint64_t time_ms, char text[TIME_BYTES], const char *unknown)
{
    struct tm parts;
    time_t seconds = (time_t)(time_ms / 1000u);
    return time_ms != 0 && gmtime_r(&seconds, &parts) != NULL &&
                   strftime(text, TIME_BYTES, "%Y-%m-%d %H:%M:%SZ", &parts) > 0
               ? text
               : unknown;
}

void client_identity_explain(const struct client_identity *identity, const uint8_t *expected,
                             char text[CLIENT_IDENTITY_TEXT_BYTES])
{
    char id[2 * ID_BYTES + 1], old[sizeof id], from[TIME_BYTES], until[sizeof from];
    (void)sodium_bin2hex(id, sizeof id, identity->id, ID_BYTES);
    (void)sodium_bin2hex(old, sizeof old, expected, ID_BYTES);
    if (identity->former_count == 0) {
        snprintf(text, CLIENT_IDENTITY_TEXT_BYTES,
                 "the node belongs to another cluster: %s, not %s", id, old);
        return;
    }
    bool is_last = memcmp(identity->former[identity->former_count - 1], expected, ID_BYTES) == 0;
    bool continues = client_identity_continues(identity, expected);
    snprintf(text, CLIENT_IDENTITY_TEXT_BYTES,
             "the node says that %s restored %s %s from a backup, and that everything from %s to "
             "%s was lost%s. The new id is %s",
             identity->by[0] == '\0' ? "a member" : identity->by,
             continues ? "the cluster" : "another cluster than", old,
             time_or(identity->lost_from_ms, from, "its end"),
             time_or(identity->lost_until_ms, until, "the restore"),
             continues && !is_last ? ", besides what earlier restores have lost" : "", id);
}

void client_identity_read(struct client_identity *identity, const msgpack_object *hello)
{
    const msgpack_object *restored = peek_at(hello, "restored");
    *identity = (struct client_identity){.is_replaying = peek_flag(hello, "replaying"),
                                         .index = peek_number(restored, "index"),
                                         .lost_from_ms = peek_number(restored, "lost_from"),
                                         .lost_until_ms = peek_number(restored, "lost_until")};
    for (uint32_t i = 0; i < peek_count(restored, "clusters") && i < GENESIS_FORMER_MAX; i++) {
        struct slice id = peek_bytes(peek_item(restored, "clusters", i), "");
        if (id.size == ID_BYTES) {
            memcpy(identity->former[identity->former_count++], id.data, id.size);
        }
    }
    struct slice by = peek_text(restored, "by");
    if (envelope_id_valid(by)) {
        memcpy(identity->by, by.data, by.size);
    }
}
