/* Checks the conditions of an upgrade. See the header. */
#include "node/consensus/propose/upgrade.h"

#include <stdarg.h>
#include <stdio.h>

#include "common/base/logger.h"
#include "common/base/state_version.h"
#include "common/codec/utf8.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/forward.h"

/* Returns the number in the body's only field, or 0 if the body has another form. */
static uint64_t read_number(const struct envelope *envelope, const char *name)
{
    uint64_t number = 0;
    struct codec_error error;
    const struct codec_field fields[] = {{name, CODEC_U64, true, 0, 0, 0}};
    return codec_decode_map(envelope->body, fields, 1, true, &number, &error) == CONCLAVE_OK
               ? number
               : 0;
}

enum upgrade_approval upgrade_approval(struct slice kind)
{
    return slice_is_text(kind, "cluster.upgrade") ? UPGRADE_APPROVAL_VERSION
           : slice_is_text(kind, "cluster.time")  ? UPGRADE_APPROVAL_TIME
                                                  : UPGRADE_APPROVAL_NONE;
}

/* Returns the state machine version or the time that the command asks for, or 0 if its body is
 * invalid. */
static uint64_t read_wanted(const struct pending_record *record)
{
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, slice_of(record->bytes, record->size), &error) != CONCLAVE_OK) {
        return 0;
    }
    uint64_t wanted =
        read_number(&envelope, record->approval == UPGRADE_APPROVAL_VERSION ? "rules" : "time");
    envelope_close(&envelope);
    return wanted;
}

void upgrade_record(struct replica *replica, uint64_t node_id, uint32_t version)
{
    struct node_runs *place = NULL;
    for (size_t i = 0; i < sizeof replica->runs / sizeof replica->runs[0]; i++) {
        struct node_runs *runs = &replica->runs[i];
        if (runs->node_id == node_id) {
            place = runs;
            break;
        }
        place = place == NULL && runs->node_id == 0 ? runs : place;
    }
    /* The table is full only with more nodes than a configuration can have: ignore this node. */
    if (place != NULL) {
        *place = (struct node_runs){.node_id = version == 0 ? 0 : node_id, .version = version};
    }
}

uint32_t upgrade_runs(const struct replica *replica, uint64_t node_id)
{
    if (node_id == replica->config.node_id) {
        return replica->config.state_version_max == 0 ? STATE_VERSION_MAX
                                                      : replica->config.state_version_max;
    }
    for (size_t i = 0; i < sizeof replica->runs / sizeof replica->runs[0]; i++) {
        if (replica->runs[i].node_id == node_id) {
            return replica->runs[i].version;
        }
    }
    return 0;
}

/* Why the cluster cannot change to a state machine version. */
struct objection {
    char text[MESSAGE_SENTENCE_BYTES]; /* empty: no objection */
};

static void add_text(struct objection *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void add_text(struct objection *why, const char *format, ...)
{
    size_t size = strlen(why->text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why->text + size, sizeof why->text - size, format, arguments);
    va_end(arguments);
}

/* Adds a list such as "node 2 (10.0.0.2:7101) supports version 2, node 3 (...) supports version 2".
 * Returns the number of nodes. */
static unsigned add_nodes(const struct replica *replica, uint64_t version, bool connected,
                          bool with_address, struct objection *why)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    unsigned count = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        uint32_t runs = upgrade_runs(replica, server->id);
        if (runs >= version || (runs > 0) != connected) {
            continue;
        }
        add_text(why, "%snode %llu",
                 count > 0              ? ", "
                 : why->text[0] == '\0' ? ""
                                        : "; ",
                 server->id);
        if (with_address) {
            add_text(why, " (%s)", server->address);
        }
        if (connected) {
            add_text(why, " supports version %u", runs);
        } else {
            add_text(why, " is not connected");
        }
        count++;
    }
    return count;
}

/* Lists the nodes that prevent the upgrade, and what the operator must do. */
static void list_objections(const struct replica *replica, uint64_t version, bool with_address,
                            struct objection *why)
{
    why->text[0] = '\0';
    if (add_nodes(replica, version, true, with_address, why) > 0) {
        add_text(why, ": install a conclaved that supports version %llu there and restart it",
                 (unsigned long long)version);
    }
    unsigned down = add_nodes(replica, version, false, with_address, why);
    if (down > 0) {
        add_text(why, down == 1 ? ": start it" : ": start them");
    }
}

static void find_objection(const struct replica *replica, uint64_t version, struct objection *why)
{
    struct objection nodes;
    list_objections(replica, version, true, &nodes);
    char head[64];
    int size = snprintf(head, sizeof head, "state machine version %llu needs every node: ",
                        (unsigned long long)version);
    /* If many nodes have long addresses, leave the addresses out: a truncated sentence helps
     * nobody. */
    if (strlen(nodes.text) + (size_t)size >= sizeof why->text) {
        list_objections(replica, version, false, &nodes);
    }
    if (nodes.text[0] != '\0') {
        add_text(why, "%s%s", head, nodes.text);
    }
}

static struct slice text_of(const struct objection *why)
{
    return codec_utf8_whole(slice_of_text(why->text));
}

/* Refuses a command and reports why. If it may have entered the log through another leader, its
 * outcome is reported as unknown. */
static void refuse(struct replica *replica, struct pending_record *record,
                   const struct objection *why)
{
    bool maybe = record->proposed || record->forwards > 0;
    LOG_WARN(record->approval == UPGRADE_APPROVAL_VERSION
                 ? "the cluster does not go over to later rules"
                 : "log time is not set back",
             FIELD_TEXT("why", why->text));
    pending_remove(&replica->pending, record);
    forward_refused(replica, record, maybe ? CONCLAVE_UNKNOWN_OUTCOME : CONCLAVE_NOT_SUPPORTED,
                    text_of(why));
    pending_record_free(record);
}

bool upgrade_writes(const struct replica *replica)
{
    return upgrade_runs(replica, replica->config.node_id) >= STATE_VERSION_3;
}

/* Checks that the time of a cluster.time command is close to the cluster's time. */
static void check_time(const struct replica *replica, uint64_t wanted_ms, struct objection *why)
{
    uint64_t time_ms = clocks_view(replica).time_ms;
    uint64_t off_ms = wanted_ms > time_ms ? wanted_ms - time_ms : time_ms - wanted_ms;
    if (replica->state_version >= STATE_VERSION_4 &&
        off_ms > LIMIT_TIME_SET_MS) { /* earlier versions refuse the command anyway */
        add_text(why,
                 "log time can only be set to the cluster's time: that is %llu by the clocks of "
                 "its nodes, and not %llu",
                 (unsigned long long)time_ms, (unsigned long long)wanted_ms);
    }
}

void upgrade_run(struct replica *replica)
{
    if (replica->pending.approvals == 0 || !replica_leads_ready(replica) ||
        !upgrade_writes(replica) || clocks_awaited(replica)) {
        return;
    }
    struct pending_record *record = replica->pending.queued.first;
    while (record != NULL) {
        struct pending_record *next = record->next;
        if (record->approval != UPGRADE_APPROVAL_NONE) {
            uint64_t wanted = read_wanted(record);
            struct objection why = {.text = ""};
            if (record->approval == UPGRADE_APPROVAL_TIME) {
                check_time(replica, wanted, &why);
            } else if (wanted > replica->state_version) {
                /* the state machine itself refuses the present version and earlier ones */
                find_objection(replica, wanted, &why);
            }
            record->approved = why.text[0] == '\0';
            if (!record->approved) {
                refuse(replica, record, &why);
            }
        }
        record = next;
    }
}
