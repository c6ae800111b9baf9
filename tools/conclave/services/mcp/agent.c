/* See agent.h. */
#include "services/mcp/agent.h"

#include <sodium.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "services/mcp/quote.h"
#include "shared/session/session.h"

#define WIPED_STACK_BYTES (128u * 1024u)

void agent_fail(struct mcp_result *result, const char *format, ...)
{
    char problem[sizeof result->problem]; /* an argument may point into `result` */
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(problem, sizeof problem, format, arguments);
    va_end(arguments);
    memcpy(result->problem, problem, strlen(problem) + 1);
    result->outcome = MCP_FAILED;
}

void agent_finish(struct agent *agent, struct mcp_result *result)
{
    struct scope *scope = agent_scope(agent);
    if (scope->failed) {
        mcp_result_close(result);
        agent_fail(result, "this server ran out of memory. Call it again with the same arguments, "
                           "which cannot make a command count twice");
    }
    scope_clear(scope);
    scope->failed = false;
    sodium_stackzero(WIPED_STACK_BYTES); /* the call may have had the answers of a hidden poll */
}

/* Returns a hint for the agent on how to handle an error, or "". The hints of the command line do
 * not help an agent, because they name commands that it may not be able to run. */
static const char *advice_on(enum conclave_code code)
{
    switch (code) {
    case CONCLAVE_UNKNOWN_POLL:
        return ". poll_list shows all polls; ids are case-sensitive";
    case CONCLAVE_UNKNOWN_QUESTION:
        return ". poll_get shows the questions of a poll; ids are case-sensitive";
    case CONCLAVE_RATIONALE_MISSING:
        return ". Add your reason to this answer as `why`";
    case CONCLAVE_UNKNOWN_TRACK:
        return ". rules_get lists the tracks. Without a constitution there are always "
               "direct and charter";
    case CONCLAVE_UNKNOWN_POLICY:
        return ". rules_get lists the policies";
    case CONCLAVE_UNKNOWN_MEMBER:
        return ". member_list shows all members";
    case CONCLAVE_DUPLICATE_ID:
        return ". Choose another id";
    case CONCLAVE_UNREACHABLE:
    case CONCLAVE_NO_LEADER:
    case CONCLAVE_HALTED:
    case CONCLAVE_BUSY:
    case CONCLAVE_RATE_LIMITED:
    case CONCLAVE_SHUTTING_DOWN:
        return ". Call the tool again later";
    case CONCLAVE_KEY_LOCKED:
    case CONCLAVE_BAD_PASSPHRASE:
    case CONCLAVE_KEY_REVOKED:
    case CONCLAVE_UNKNOWN_AUTHOR:
    case CONCLAVE_BAD_SIGNATURE:
    case CONCLAVE_PROOF_NEEDED:
    case CONCLAVE_WRONG_CLUSTER:
        return ". Only the person who runs this server can mend this: tell them";
    default:
        return "";
    }
}

/* Sets the result to an error message with its code and a hint. `details` are those of the
 * cluster's refusal, and may be missing. */
static void fail_by_code(struct mcp_result *result, enum conclave_code code, const char *message,
                         struct answer details)
{
    agent_fail(result, "%s (%s)%s", scope_safe(details.scope, quote_message(message, details)),
               conclave_code_name(code), advice_on(code));
}

void agent_fail_client(const struct agent *agent, const json_t *reply, struct mcp_result *result)
{
    const struct conclave_failure *failure = conclave_last_failure(agent->cli->client);
    ASSERT(failure->code != CONCLAVE_OK);
    fail_by_code(result, failure->code, failure->message,
                 answer_at(answer_borrow(agent_scope(agent), reply), "details"));
}

void agent_read_error(struct agent *agent, struct mcp_result *result)
{
    struct cli *cli = agent->cli;
    FILE *errors = cli->output.error;
    (void)fflush(errors);
    if (agent->errors_size == 0 && cli->identify_status != 0) {
        /* Loading the key file failed when a node first required a proof of identity. That error
         * was printed only once, so load the key again to repeat it. */
        (void)!session_load_key(cli);
        (void)fflush(errors);
    }
    json_t *json = json_loadb(agent->errors, agent->errors_size, JSON_DISABLE_EOF_CHECK, NULL);
    struct answer error = json == NULL ? answer_borrow(agent_scope(agent), NULL)
                                       : answer_own(agent_scope(agent), json);
    const char *name = answer_text(error, "code");
    enum conclave_code code = conclave_code_from_name(name, strlen(name));
    code = code == CONCLAVE_CODE_COUNT ? CONCLAVE_INTERNAL : code;
    agent->is_cut_off = conclave_code_exit_status(code) ==
                        conclave_code_exit_status(CONCLAVE_UNREACHABLE);
    if (result != NULL) {
        fail_by_code(result, code, answer_format(error, "{message|the command failed}"),
                     answer_at(error, "reply.details"));
    }
    rewind(errors);
}

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    struct agent *agent = ((struct agent_source *)context)->agent;
    agent->is_cut_off = false;
    return cli_source(agent->cli)->send(agent->cli, method, params, answer);
}

static void report_failure(void *context, enum conclave_code code, const char *problem)
{
    struct agent_source *source = context;
    struct cli *cli = source->agent->cli;
    if (code == CONCLAVE_NO_MEMORY && source->result == NULL) {
        /* Nobody receives this error, so fail the call. Otherwise its result would silently lack a
         * part. */
        scope_fail(agent_scope(source->agent));
    }
    cli_source(cli)->report(cli, code, problem);
    agent_read_error(source->agent, source->result);
}

struct source *agent_source_open(struct agent_source *source)
{
    source->source = (struct source){.context = source,
                                     .send = send_query,
                                     .report = report_failure,
                                     .scope = agent_scope(source->agent),
                                     .is_stale = source->agent->cli->stale};
    return &source->source;
}

struct answer agent_run_query(struct agent *agent, struct mcp_result *result,
                              const struct source_query *query)
{
    if (!agent->is_cut_off || query->since_index == 0) {
        return source_run(agent_source(agent, result), query);
    }
    if (result != NULL) {
        agent_fail(result, "the cluster does not answer now. Call the tool again later");
    }
    return answer_borrow(query->scope == NULL ? agent_scope(agent) : query->scope, NULL);
}

bool agent_check_rate(struct agent *agent, struct mcp_result *result)
{
    /* rate_take applies a limit per second. Its clock runs 60 times slower here, so the limit is
     * per minute. */
    const struct rate_limit limit = {agent->signs_per_minute, agent->signs_per_minute};
    uint64_t now_us = clock_monotonic_us(&clock_system) / 60;
    if (rate_take(&agent->bucket, &limit, now_us)) {
        return true;
    }
    uint64_t wait_us = rate_wait_us(&agent->bucket, &limit, now_us) * 60;
    agent_fail(result,
               "nothing was sent, because you may sign only %" PRIu32
               " commands a minute: call the tool again in %" PRIu64 " s",
               agent->signs_per_minute, wait_us / RATE_SECOND_US + 1);
    return false;
}

const char *agent_member(struct agent *agent, struct mcp_result *result)
{
    struct cli *cli = agent->cli;
    struct key_file file = {.locked = false};
    int status = cli->author[0] == '\0' ? key_read(cli, cli->key_path, &file) : 0;
    if (cli->author[0] == '\0' && status == 0) {
        memcpy(cli->author, file.member_id, sizeof cli->author);
    }
    key_file_wipe(&file);
    if (status != 0) {
        agent_read_error(agent, result);
        return NULL;
    }
    return cli->author;
}

const char *agent_signer(struct agent *agent, struct mcp_result *result)
{
    if (session_load_key(agent->cli) != 0) {
        agent_read_error(agent, result);
        return NULL;
    }
    return agent->cli->author;
}

bool agent_sees_poll(const struct agent *agent, const char *poll)
{
    return agent->polls == NULL || fnmatch(agent->polls, poll, 0) == 0;
}
