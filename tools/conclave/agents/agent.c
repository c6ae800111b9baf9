/* See agent.h. */
#include "agents/agent.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "agents/quote.h"
#include "common/base/memory.h"
#include "common/codec/text.h"
#include "frame/session.h"
#include "common/json/convert.h"

void agent_fail(struct mcp_result *result, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(result->problem, sizeof result->problem, format, arguments);
    va_end(arguments);
    result->outcome = MCP_FAILED;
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
        return ". There are always direct and charter; proposal_get shows the track of a proposal";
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
        return ". Only the person who runs this server can mend this: tell them";
    case CONCLAVE_WRONG_CLUSTER: /* the cluster was restored from a backup, or founded anew */
        return ". The person who runs this server must restart it: tell them";
    default:
        return "";
    }
}

/* Sets the result to an error message with its code and a hint. `details` are those of the
 * cluster's refusal, or NULL. */
static void fail_by_code(struct mcp_result *result, enum conclave_code code, const char *message,
                         const json_t *details)
{
    char text[QUOTE_MESSAGE_BYTES];
    quote_message(message, details, text);
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    agent_fail(result, "%s (%s)%s", safe == NULL ? conclave_code_text(code) : safe,
               conclave_code_name(code), advice_on(code));
    memory_free(safe);
}

void agent_fail_client(const struct agent *agent, const json_t *reply, struct mcp_result *result)
{
    const struct conclave_failure *failure = conclave_last_failure(agent->cli->client);
    ASSERT(failure->code != CONCLAVE_OK);
    fail_by_code(result, failure->code, failure->message, json_object_get(reply, "details"));
}

void agent_take_error(struct agent *agent, struct mcp_result *result)
{
    struct cli *cli = agent->cli;
    FILE *errors = cli->output.error;
    (void)fflush(errors);
    if (agent->errors_size == 0 && cli->identify_status != 0) {
        /* The key file could not be loaded when a node first required a proof of identity. This
         * error was printed only then, so print it again. */
        (void)!session_load_key(cli);
        (void)fflush(errors);
    }
    json_t *error = json_loadb(agent->errors, agent->errors_size, JSON_DISABLE_EOF_CHECK, NULL);
    const char *name = convert_text(error, "code");
    enum conclave_code code = conclave_code_from_name(name, strlen(name));
    const char *message = convert_text(error, "message");
    agent->is_cut_off = conclave_code_exit_status(code) ==
                        conclave_code_exit_status(CONCLAVE_UNREACHABLE);
    fail_by_code(result, code == CONCLAVE_CODE_COUNT ? CONCLAVE_INTERNAL : code,
                 message[0] == '\0' ? "the command failed" : message,
                 json_object_get(json_object_get(error, "reply"), "details"));
    json_decref(error);
    rewind(errors);
}

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    struct agent *agent = context;
    agent->is_cut_off = false;
    return cli_source(agent->cli)->send(agent->cli, method, params, answer);
}

static void report_failure(void *context, enum conclave_code code, const char *problem)
{
    struct agent *agent = context;
    cli_source(agent->cli)->report(agent->cli, code, problem);
    agent_take_error(agent, agent->result);
}

struct source *agent_source(struct agent *agent, struct mcp_result *result)
{
    agent->result = result;
    agent->source = (struct source){.context = agent,
                                    .send = send_query,
                                    .report = report_failure,
                                    .scope = &agent->scope,
                                    .is_stale = agent->cli->stale,
                                    .code = agent->source.code};
    return &agent->source;
}

json_t *agent_ask(struct agent *agent, const char *method, struct body *params,
                  struct mcp_result *result)
{
    int status;
    agent->is_cut_off = false;
    json_t *answer = session_query(agent->cli, method, params, &status);
    if (answer == NULL) {
        agent_take_error(agent, result);
    }
    return answer;
}

json_t *agent_ask_for(struct agent *agent, const char *method, struct body *params,
                      struct mcp_result *result)
{
    int status;
    bool is_stale = agent->cli->stale;
    agent->cli->stale = false;
    json_t *answer = session_query(agent->cli, method, params, &status);
    agent->cli->stale = is_stale;
    if (answer == NULL && agent->cli->client != NULL &&
        conclave_last_failure(agent->cli->client)->code == CONCLAVE_NOT_FOUND) {
        rewind(agent->cli->output.error);
        return json_null();
    }
    if (answer == NULL) {
        agent_take_error(agent, result);
    }
    return answer;
}

bool agent_take_turn(struct agent *agent, struct mcp_result *result)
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
    int status = cli->author[0] == '\0' ? session_read_key(cli, cli->key_path, &file) : 0;
    if (cli->author[0] == '\0' && status == 0) {
        memcpy(cli->author, file.member_id, sizeof cli->author);
    }
    key_file_wipe(&file);
    if (status != 0) {
        agent_take_error(agent, result);
        return NULL;
    }
    return cli->author;
}

const char *agent_signer(struct agent *agent, struct mcp_result *result)
{
    if (session_load_key(agent->cli) != 0) {
        agent_take_error(agent, result);
        return NULL;
    }
    return agent->cli->author;
}

bool agent_sees_poll(const struct agent *agent, const char *poll)
{
    return agent->polls == NULL || fnmatch(agent->polls, poll, 0) == 0;
}
