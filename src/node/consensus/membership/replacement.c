/* Finds failed voters and their replacements. See the header. */
#include "node/consensus/membership/replacement.h"

#include "common/base/mutant.h"
#include "governance/cluster/node.h"

/* Upper limit for the time that one check adds. If more has passed, the leader was not running. */
#define LOOK_MAX_MS 1000u

/* --- Measuring contact --- */

struct replacement_node replacement_of(const struct replacement *replacement, uint64_t node_id)
{
    for (unsigned i = 0; i < replacement->count; i++) {
        if (replacement->nodes[i].node_id == node_id) {
            return replacement->nodes[i];
        }
    }
    return (struct replacement_node){.node_id = node_id};
}

void replacement_count(struct replacement *replacement, uint64_t term,
                       const struct raft_configuration *configuration, uint64_t now_ms,
                       uint64_t within_ms,
                       bool (*has_contact)(void *context, uint64_t node_id, uint64_t since_ms),
                       void *context)
{
    ASSERT(term != 0 && configuration->n <= LIMIT_NODES && now_ms >= replacement->looked_ms);
    if (replacement->term != term) {
        *replacement = (struct replacement){.term = term, .looked_ms = now_ms};
    }
    uint64_t passed_ms = now_ms - replacement->looked_ms;
    if (passed_ms > LOOK_MAX_MS) {
        passed_ms = LOOK_MAX_MS;
    }
    struct replacement counted = *replacement;
    counted.count = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        struct replacement_node node = replacement_of(replacement, configuration->servers[i].id);
        if (has_contact(context, node.node_id, replacement->looked_ms)) {
            node.silent_ms = MUTANT(silence_not_reset) ? node.silent_ms + passed_ms : 0;
            node.up_ms += passed_ms;
        } else {
            node.silent_ms += passed_ms;
            node.up_ms = node.silent_ms < within_ms ? node.up_ms : 0;
        }
        counted.nodes[counted.count++] = node;
    }
    counted.looked_ms = now_ms;
    *replacement = counted;
}

/* --- Planning --- */

static bool majority_is_up(const struct raft_configuration *configuration,
                           const struct replacement_view *view)
{
    unsigned up = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        up += server->role == RAFT_VOTER && view->is_up(view->context, server->id);
    }
    return 2 * up > configuration_voters(configuration);
}

/* Returns true if the loss of this node costs a vote: it is a voter, or it was to replace a voter
 * that is unavailable too. */
static bool vote_is_lost(const struct node_record *node,
                         const struct raft_configuration *configuration, uint64_t after_ms,
                         const struct replacement *replacement)
{
    if (configuration_is_voter(configuration, node->id)) {
        return true;
    }
    return node->replaces != 0 &&
           (!configuration_is_voter(configuration, node->replaces) ||
            replacement_of(replacement, node->replaces).silent_ms >= after_ms);
}

/* Finds the voter that has been unreachable for longest. Returns false while a node that is up is
 * about to get its vote. A node that is not in the configuration yet does not count: it may have to
 * wait for another one to leave (reconciler_plan.c). */
static bool find_failed(const struct node_list *list,
                        const struct raft_configuration *configuration, uint64_t self,
                        uint64_t after_ms, const struct replacement_view *view,
                        struct replacement_step *step)
{
    const struct replacement *replacement = view->replacement;
    for (uint32_t i = 0; i < list->count; i++) {
        const struct node_record *node = &list->nodes[i];
        if (node->role != NODE_VOTER || node->id == self ||
            (view->only_id != 0 && node->id != view->only_id)) {
            continue;
        }
        uint64_t silent_ms = replacement_of(replacement, node->id).silent_ms;
        if (silent_ms < after_ms) {
            const struct raft_server *server = configuration_find(configuration, node->id);
            if (node->commanded && server != NULL && server->role != RAFT_VOTER) {
                return false;
            }
        } else if (vote_is_lost(node, configuration, after_ms, replacement) &&
                   (step->voter_id == 0 || silent_ms > step->silent_ms)) {
            step->voter_id = node->id;
            step->silent_ms = silent_ms;
        }
    }
    return step->voter_id != 0;
}

static bool may_replace(const struct node_record *node,
                        const struct raft_configuration *configuration,
                        const struct replacement_view *view)
{
    const struct raft_server *server = configuration_find(configuration, node->id);
    return node->role == NODE_STANDBY && !node->held_back && server != NULL &&
           server->role == RAFT_STANDBY && view->is_up(view->context, node->id) &&
           view->has_log(view->context, node->id);
}

void replacement_plan(const struct node_list *list, const struct raft_configuration *configuration,
                      uint64_t self, uint64_t after_ms, const struct replacement_view *view,
                      struct replacement_step *step)
{
    ASSERT(list != NULL && configuration != NULL && step != NULL);
    struct replacement_step found = {.voter_id = 0};
    *step = found;
    if (after_ms == 0 || !majority_is_up(configuration, view) ||
        !find_failed(list, configuration, self, after_ms, view, &found)) {
        return;
    }
    uint64_t longest_ms = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        const struct node_record *node = &list->nodes[i];
        uint64_t up_ms = replacement_of(view->replacement, node->id).up_ms;
        if (may_replace(node, configuration, view) &&
            (found.standby_id == 0 || up_ms > longest_ms)) {
            found.standby_id = node->id;
            longest_ms = up_ms;
        }
    }
    if (found.standby_id != 0) {
        *step = found;
    }
}
