/* See core_check.h. */
#include "node/consensus/raft/core_check.h"

#include <raft.h>
#include <stdio.h>
#include <string.h>

#define OWN_ID   1u
#define VOTER_ID 2u /* another server, so that the core starts no election */

/* Up to 0.22.0, raft_init stores this default at the start of `snapshot`. In 0.22.1, other fields
 * have that place. */
#define OLD_SNAPSHOT_THRESHOLD 1024u

static bool has_old_layout(const struct raft *raft)
{
    unsigned first_field;
    memcpy(&first_field, &raft->snapshot, sizeof first_field);
    return first_field == OLD_SNAPSHOT_THRESHOLD;
}

/* Returns NULL if the initialised core behaves like 0.22.1, or else the reason. */
static const char *find_difference(struct raft *raft)
{
    if (has_old_layout(raft)) {
        return "it is 0.22.0 or older, whose fields and events differ";
    }
    struct raft_snapshot_metadata metadata = {.index = 1, .term = 1, .configuration_index = 1};
    struct raft_event event = {.type = RAFT_START,
                               .start = {.term = 1, .metadata = &metadata, .start_index = 2}};
    struct raft_update update;
    raft_configuration_init(&metadata.configuration);
    if (raft_configuration_add(&metadata.configuration, VOTER_ID, "-", RAFT_VOTER) != 0 ||
        raft_step(raft, &event, &update) != 0) {
        return "it does not start";
    }
    if (raft->configuration.servers != metadata.configuration.servers) {
        raft_configuration_close(&metadata.configuration);
        return "it manages memory differently";
    }
    return NULL;
}

bool core_check(char problem[LIBRARY_PROBLEM_BYTES])
{
    struct raft raft = {0};
    const char *reason = "it cannot be initialised";
    if (raft_init(&raft, NULL, NULL, OWN_ID, "-") == 0) {
        raft.tracer = NULL;
        reason = find_difference(&raft);
        raft_close(&raft, NULL);
    }
    if (reason == NULL) {
        return true;
    }
    (void)snprintf(problem, LIBRARY_PROBLEM_BYTES,
                   "this libraft is not the release 0.22.1, because %s: install that release",
                   reason);
    return false;
}
