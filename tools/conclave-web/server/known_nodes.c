/* See known_nodes.h. */
#include "server/known_nodes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/library/further_endpoints.h"
#include "client/view/client_source.h"
#include "common/auth/auth.h"
#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/base/whole_file.h"

#define READ_EVERY_MS 1000u

void known_nodes_open(struct known_nodes *nodes, bool follows, const struct conclave_key *key)
{
    *nodes = (struct known_nodes){.follows = follows, .key = key};
    (void)pthread_mutex_init(&nodes->lock, NULL);
}

void known_nodes_close(struct known_nodes *nodes)
{
    (void)pthread_mutex_destroy(&nodes->lock);
}

/* Adds the own node, or all others. */
static void add_nodes(struct known_nodes *nodes, struct answer list, bool adds_own)
{
    const char *key = scope_hex(list.scope, auth_public_key_in(nodes->key->secret_key));
    answer_foreach (node, list, "items") {
        if (nodes->count < LIMIT_NODES && !answer_is(node, "role", "removed") &&
            answer_is(node, "reader", key) == adds_own &&
            client_address_parse(&nodes->addresses[nodes->count], answer_text(node, "client")) ==
                CONCLAVE_OK) {
            nodes->count++;
        }
    }
}

static void keep_list(struct known_nodes *nodes, struct answer list)
{
    (void)pthread_mutex_lock(&nodes->lock);
    nodes->count = 0;
    add_nodes(nodes, list, false);
    add_nodes(nodes, list, true);
    (void)pthread_mutex_unlock(&nodes->lock);
}

void known_nodes_keep_in(struct known_nodes *nodes, const char *directory, const char *endpoints)
{
    if (!nodes->follows || directory[0] == '\0') {
        return;
    }
    struct scope scope = {0};
    json_error_t error;
    (void)mkdir(directory, 0700); /* store_list reports a failure */
    (void)snprintf(nodes->path, sizeof nodes->path, "%s/nodes.json", directory);
    nodes->endpoints = endpoints;
    json_t *json = json_load_file(nodes->path, 0, &error);
    if (json != NULL) {
        struct answer list = answer_own(&scope, json);
        if (answer_is(list, "endpoints", endpoints)) {
            keep_list(nodes, list);
        }
    } else if (access(nodes->path, F_OK) == 0) {
        LOG_WARN("ignoring the stored list of nodes", FIELD_TEXT("file", nodes->path),
                 FIELD_TEXT("reason", error.text));
    }
    scope_clear(&scope);
}

/* Returns all addresses as one text, for comparing. */
static const char *join_addresses(struct scope *scope, const struct known_nodes *nodes)
{
    struct builder joined = builder_begin(scope);
    for (size_t i = 0; i < nodes->count; i++) {
        builder_add_item(&joined, ",", nodes->addresses[i].text);
    }
    return joined.text;
}

static void store_list(const struct known_nodes *nodes, struct answer list)
{
    int rv = json_object_set_new(list.json, "endpoints", json_string(nodes->endpoints));
    const char *text = scope_own(list.scope, json_dumps(list.json, JSON_INDENT(2)), free);
    if (rv != 0 || text == NULL ||
        !whole_file_write(nodes->path, slice_of_text(text), 0600, WHOLE_FILE_REPLACE)) {
        LOG_WARN("cannot store the list of nodes", FIELD_TEXT("file", nodes->path),
                 FIELD_TEXT("reason", strerror(errno)));
    }
}

void known_nodes_read(struct known_nodes *nodes, struct conclave_client *client)
{
    uint64_t now_ms = monotonic_now_ms();
    if (!nodes->follows || (nodes->read_ms != 0 && now_ms - nodes->read_ms < READ_EVERY_MS)) {
        return;
    }
    nodes->read_ms = now_ms;
    struct scope scope = {0};
    struct source source = client_source(client, &scope);
    struct answer list = source_ask(&source, "node.list");
    if (list.json != NULL) {
        const char *before = join_addresses(&scope, nodes);
        keep_list(nodes, list);
        if (nodes->path[0] != '\0' && strcmp(before, join_addresses(&scope, nodes)) != 0) {
            store_list(nodes, list);
        }
    }
    scope_clear(&scope);
}

void known_nodes_give(struct known_nodes *nodes, struct conclave_client *client)
{
    if (nodes->follows) {
        (void)pthread_mutex_lock(&nodes->lock);
        client_set_further_endpoints(client, nodes->addresses, nodes->count);
        (void)pthread_mutex_unlock(&nodes->lock);
    }
}

size_t known_nodes_copy(struct known_nodes *nodes, struct client_address addresses[LIMIT_NODES])
{
    (void)pthread_mutex_lock(&nodes->lock);
    size_t count = nodes->count;
    memcpy(addresses, nodes->addresses, count * sizeof *addresses);
    (void)pthread_mutex_unlock(&nodes->lock);
    return count;
}
