/* See history.h. */
#include "client/history/history.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <string.h>

#include "common/base/memory.h"
#include "client/history/node_tree.h"

#define FORK "the cluster has lost or changed its history"
/* Leaves room for the directory of a cluster, which is named by its id in hex. */
#define ROOT_BYTES (PATH_MAX - 2u * AUTH_CLUSTER_ID_BYTES - 2u)

struct history {
    struct history_options options;
    char root[ROOT_BYTES]; /* as in struct history_options; "": nothing is stored */
    pthread_mutex_t lock;  /* protects the fields below */
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct known remembered; /* the newest known checkpoint of the cluster `cluster_id` */
    /* the message about a fork found since the last successful check; NULL: none */
    const char *contradiction;
    struct scope scope; /* owns `contradiction` */
};

/* The state of one check of a node's tree against the known checkpoints. */
struct check {
    struct history *history;
    struct client_probe *probe;
    struct known_cluster cluster;
    struct known remembered, receipt; /* checkpoints that the node's tree must extend */
    struct node_tree tree;
    struct known now; /* the node's checkpoint, if it was needed */
    /* the known checkpoint that the node contradicts; NULL: none */
    const struct known *contradicted;
};

static bool is_about(const struct history *history, const struct known_cluster *cluster)
{
    return memcmp(history->cluster_id, cluster->id, sizeof cluster->id) == 0;
}

static void recall(struct check *check)
{
    struct history *history = check->history;
    struct scope *scope = check->cluster.scope;
    if (history->root[0] != '\0') {
        check->cluster.directory =
            scope_format(scope, "%s/%s", history->root,
                         scope_hex(scope, slice_of(check->cluster.id, sizeof check->cluster.id)));
    }
    (void)pthread_mutex_lock(&history->lock);
    if (is_about(history, &check->cluster)) {
        known_copy(&check->remembered, &history->remembered);
    }
    (void)pthread_mutex_unlock(&history->lock);
    if (check->remembered.size == 0) {
        known_read_remembered(&check->remembered, &check->cluster);
    }
    check->cluster.anchor = &check->remembered;
    known_read_newest_receipt(&check->receipt, &check->cluster);
    if (check->receipt.size > check->remembered.size) {
        check->cluster.anchor = &check->receipt;
    }
}

/* Returns whether an error stops the command. Other errors mean that the node cannot be checked. */
static bool stops_command(const struct check *check, enum conclave_code code)
{
    return code == CONCLAVE_NO_MEMORY || client_probe_may_retry(check->probe);
}

static enum conclave_code fetch_checkpoint(struct check *check)
{
    enum conclave_code code = node_tree_checkpoint(check->probe, &check->cluster, &check->now);
    /* A node may be unable to provide a checkpoint. Its tree can still be compared. */
    return code != CONCLAVE_NOT_FINAL && stops_command(check, code) ? code : CONCLAVE_OK;
}

/* Compares the node's tree with the known checkpoints, and sets check->contradicted. Fetches the
 * node's checkpoint if it has more than `above` leaves. */
static enum conclave_code compare(struct check *check, uint64_t above)
{
    const struct known *const known[] = {&check->receipt, &check->remembered};
    check->contradicted = NULL;
    check->now.size = 0;
    TRY(node_tree_sizes(check->probe, &check->tree));
    if (check->tree.final_size > above) {
        TRY(fetch_checkpoint(check));
    }
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; i < 2 && code == CONCLAVE_OK && check->contradicted == NULL; i++) {
        bool continues = true;
        if (known[i]->size > 0) {
            code = node_tree_continues(check->probe, known[i], &check->now, &continues);
        }
        check->contradicted = code == CONCLAVE_OK && !continues ? known[i] : NULL;
    }
    return code;
}

/* Describes the fork, and stores the evidence. A log of former signers is no evidence. */
static const char *record_fork(struct check *check)
{
    struct scope *scope = check->cluster.scope;
    const struct known *before = check->contradicted;
    if (check->now.is_ignored) {
        return scope_format(scope,
                            "the node at %.96s has another log, which " ANCHOR_NOT_FOLLOWED
                            ": it may run from an old snapshot",
                            client_probe_endpoint(check->probe));
    }
    const char *sentence =
        scope_format(scope,
                     FORK ": it signed a log of %" PRIu64
                          " leaves with the root %s..., and the node at %.96s has a log of %" PRIu64
                          " leaves that does not continue it",
                     before->size, scope_hex(scope, slice_of(before->root.bytes, 8)),
                     client_probe_endpoint(check->probe), check->tree.size);
    if (check->history->root[0] == '\0') {
        return sentence;
    }
    const char *path = known_keep_evidence(before, &check->now, &check->cluster, sentence);
    return path != NULL ? scope_format(scope, "%s; the evidence is in %s", sentence, path)
                        : scope_format(scope, "%s; the evidence cannot be stored in %s: %s",
                                       sentence, check->cluster.directory, strerror(errno));
}

/* Refuses the command because of the fork. Uses a short fixed message if memory runs out. */
static enum conclave_code refuse(struct check *check)
{
    struct history *history = check->history;
    const char *message = record_fork(check);
    message = check->cluster.scope->failed ? FORK : message;
    (void)pthread_mutex_lock(&history->lock);
    scope_clear(&history->scope);
    const char *copy = scope_copy(&history->scope, slice_of_text(message));
    history->contradiction = copy[0] == '\0' ? FORK : copy;
    (void)pthread_mutex_unlock(&history->lock);
    return client_probe_refuse(check->probe, message);
}

/* Remembers the node's checkpoint if it is the newest. Warns if another node has contradicted the
 * history, because the command now succeeds and would not report that. */
static void approve(struct check *check)
{
    struct history *history = check->history;
    struct scope *scope = check->cluster.scope;
    (void)pthread_mutex_lock(&history->lock);
    if (history->contradiction != NULL) {
        const char *message = scope_format(scope, "using another node, because one says that %s",
                                           history->contradiction);
        history->options.warn(history->options.context,
                              scope->failed ? history->contradiction : message);
        history->contradiction = NULL;
    }
    if (check->now.size > check->remembered.size && !check->remembered.lacks_key &&
        (!is_about(history, &check->cluster) || check->now.size > history->remembered.size)) {
        memcpy(history->cluster_id, check->cluster.id, sizeof history->cluster_id);
        known_copy(&history->remembered, &check->now);
        if (history->root[0] != '\0' && !known_remember(&check->now, &check->cluster)) {
            const char *message =
                scope_format(scope, "the cluster's checkpoint cannot be remembered in %s: %s",
                             check->cluster.directory, strerror(errno));
            history->options.warn(history->options.context, message);
        }
    }
    (void)pthread_mutex_unlock(&history->lock);
}

static enum conclave_code run(struct check *check)
{
    enum conclave_code code = node_tree_cluster(check->probe, check->cluster.id);
    if (code == CONCLAVE_OK) {
        recall(check);
        code = check->cluster.scope->failed ? CONCLAVE_NO_MEMORY
                                            : compare(check, check->remembered.size);
    }
    if (code == CONCLAVE_OK && check->contradicted != NULL) {
        code = node_tree_catch_up(check->probe);
        /* Fetch the node's checkpoint even if it is not newer, as evidence of the fork. */
        code = code == CONCLAVE_OK ? compare(check, 0) : code;
    }
    if (code != CONCLAVE_OK) {
        return stops_command(check, code) ? code : CONCLAVE_OK;
    }
    if (check->contradicted != NULL) {
        return refuse(check);
    }
    approve(check);
    return CONCLAVE_OK;
}

static enum conclave_code check_node(void *context, struct client_probe *probe)
{
    struct history *history = context;
    struct scope scope = {0};
    struct check check = {
        .history = history,
        .probe = probe,
        .cluster = {.chair_key = history->options.chair_key, .directory = "", .scope = &scope}};
    known_init(&check.remembered);
    known_init(&check.receipt);
    known_init(&check.now);
    enum conclave_code code = run(&check);
    known_close(&check.now);
    known_close(&check.receipt);
    known_close(&check.remembered);
    scope_clear(&scope);
    return code;
}

/* --- Public functions --- */

enum conclave_code history_open(const struct history_options *options, struct history **history)
{
    ASSERT(options != NULL && options->warn != NULL && history != NULL);
    const char *root = options->root == NULL ? "" : options->root;
    if (strlen(root) >= ROOT_BYTES) {
        return CONCLAVE_TOO_LARGE;
    }
    struct history *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->options = *options;
    made->options.root = NULL;
    memcpy(made->root, root, strlen(root) + 1);
    (void)pthread_mutex_init(&made->lock, NULL);
    known_init(&made->remembered);
    *history = made;
    return CONCLAVE_OK;
}

void history_close(struct history *history)
{
    if (history == NULL) {
        return;
    }
    known_close(&history->remembered);
    scope_clear(&history->scope);
    (void)pthread_mutex_destroy(&history->lock);
    memory_free(history);
}

void history_guard(struct history *history, struct conclave_client *client)
{
    ASSERT(history != NULL);
    client_guard_set(client, (struct client_guard){.check = check_node, .context = history});
}

static void close_own(void *context)
{
    history_close(context);
}

enum conclave_code history_guard_own(const struct history_options *options,
                                     struct conclave_client *client)
{
    struct history *history;
    TRY(history_open(options, &history));
    client_guard_set(client, (struct client_guard){check_node, close_own, history});
    return CONCLAVE_OK;
}

enum conclave_code history_refresh(struct conclave_client *client)
{
    return client_guard_run(client);
}
