/* See todo_wait.h. */
#include "services/mcp/todo_wait.h"

#include "common/base/clock.h"
#include "services/mcp/reading.h"
#include "common/json/convert.h"
#include "shared/session/session.h"
#include "shared/todo/todo_item.h"
#include "client/library/client.h"

#define READ_GAP_MS  1000u /* least time between two queries for the list */
#define RETRY_GAP_MS 2000u /* least time between two attempts to start a watch */
#define QUERY_MS     4000u /* the timeout of queries during a wait: they delay other calls */
#define EVENTS_MAX   1000u /* for one tick, so that a flood of events cannot starve other calls */

static uint64_t query_timeout_ms(const struct cli *cli)
{
    return cli->timeout_ms < QUERY_MS ? cli->timeout_ms : QUERY_MS;
}

/* Starts a watch. It has a client of its own, because only closing a client ends its watch. */
static void connect_watch(struct agent *agent)
{
    struct agent_watch *watch = &agent->watch;
    struct cli *cli = agent->cli;
    uint64_t index;
    watch->is_connected = (watch->client != NULL ||
                           session_open_client(cli, cli->endpoints, cli->endpoint_count,
                                               query_timeout_ms(cli), &watch->client) == 0) &&
                          conclave_watch(watch->client, &index) == CONCLAVE_OK;
    if (!watch->is_connected) {
        agent_read_error(agent, NULL); /* drops it: the last query reports a lasting failure */
    }
    if (cli->client != NULL) {
        client_doubt(cli->client);
    }
    watch->retry_ms = monotonic_now_ms() + RETRY_GAP_MS;
    watch->is_dirty = true;
}

/* Takes the events that have arrived. */
static void read_events(struct agent *agent)
{
    struct agent_watch *watch = &agent->watch;
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned i = 0; i < EVENTS_MAX && code == CONCLAVE_OK; i++) {
        struct conclave_bytes packed;
        code = conclave_next_event(watch->client, 0, &packed);
        if (code == CONCLAVE_OK && !watch->is_dirty) {
            struct scope scope = {.parent = agent_scope(agent)};
            json_t *event = convert_packed_to_json(slice_of(packed.data, packed.size));
            watch->is_dirty = todo_can_change(answer_own(&scope, event), agent->cli->author);
            scope_clear(&scope);
        }
    }
    watch->is_connected = code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME;
}

bool todo_wait_has_news(void *context)
{
    struct agent *agent = context;
    struct agent_watch *watch = &agent->watch;
    if (watch->is_connected) {
        read_events(agent);
    } else if (monotonic_now_ms() >= watch->retry_ms) {
        connect_watch(agent);
        if (!watch->is_connected && watch->client != NULL &&
            (client_stranger(watch->client) != NULL || client_has_distrust(watch->client))) {
            return true; /* the query tells the model */
        }
    }
    /* Without a watch the cluster is probably down, and each query would delay other calls. */
    return watch->is_connected && watch->is_dirty &&
           monotonic_now_ms() - watch->read_ms >= READ_GAP_MS;
}

void todo_wait_end(void *context)
{
    struct agent *agent = context;
    if (agent->watch.client != NULL) {
        conclave_close(agent->watch.client);
    }
    agent->watch = (struct agent_watch){.client = NULL};
}

void todo_wait_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                   struct mcp_result *result)
{
    (void)tool;
    struct cli *cli = agent->cli;
    bool is_resumed = call->has_waited && cli->client != NULL;
    if (is_resumed) {
        conclave_set_timeout(cli->client, query_timeout_ms(cli));
    }
    reading_todo_list(agent, true, result);
    if (is_resumed) {
        conclave_set_timeout(cli->client, cli->timeout_ms);
    }
    bool has_failed = result->outcome != MCP_DONE;
    agent->watch.read_ms = monotonic_now_ms();
    agent->watch.is_dirty = has_failed;
    uint64_t seconds = json_object_get(call->arguments, "seconds") == NULL
                           ? TODO_WAIT_SECONDS
                           : convert_u64(call->arguments, "seconds");
    bool is_empty = json_array_size(json_object_get(result->value, "items")) == 0;
    bool may_pass = is_resumed && client_stranger(cli->client) == NULL;
    if (!call->is_last && seconds > 0 && (has_failed ? may_pass : is_empty)) {
        mcp_result_close(result);
        result->outcome = MCP_WAITS;
        result->wait_ms = (seconds < TODO_WAIT_SECONDS ? seconds : TODO_WAIT_SECONDS) * 1000u;
    }
}
