/* Tests that a repeated call of an AI agent takes effect only once: after a crash, after an unknown
 * outcome, and after other commands. The answers of the node are scripted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "tools/conclave/services/mcp/outbox.h"
#include "unit/support/client_calls.h"

#define SUBMITS_MAX 4u

/* Answers of the node in MessagePack, written by hand. The replies to commands are {"code": "ok"}
 * and the like. The answers to the query `request` are {"state": "absent"}, {"state": "unknown"}
 * and
 * {"state": "committed", "reply": {"code": "ok"}}. */
static const uint8_t ok[] = "\x81\xa4"
                            "code\xa2"
                            "ok";
static const uint8_t closed[] = "\x81\xa4"
                                "code\xab"
                                "poll_closed";
static const uint8_t expired[] = "\x81\xa4"
                                 "code\xa7"
                                 "expired";
static const uint8_t reused[] = "\x81\xa4"
                                "code\xac"
                                "nonce_reused";
static const uint8_t unstored[] = "\x82\xa4"
                                  "code\xac"
                                  "unknown_poll\xa5"
                                  "index\x00";
static const uint8_t absent[] = "\x81\xa5"
                                "state\xa6"
                                "absent";
static const uint8_t too_old[] = "\x81\xa5"
                                 "state\xa7"
                                 "unknown";
static const uint8_t committed[] = "\x82\xa5"
                                   "state\xa9"
                                   "committed\xa5"
                                   "reply\x81\xa4"
                                   "code\xa2"
                                   "ok";

#define TEXT(array)                \
    {                              \
        (array), sizeof(array) - 1 \
    }
#define HELLO                           \
    {                                   \
        .step = FAKE_HELLO, .text = "0" \
    }
#define ANSWER(packed)                              \
    {                                               \
        .step = FAKE_ANSWER, .result = TEXT(packed) \
    }
#define EXPIRED                               \
    {                                         \
        .step = FAKE_ERROR, .text = "expired" \
    }
/* The outcome stays unknown: the connection breaks after the first attempt, which the log may have
 * already. So it does not help that the second attempt is refused. */
#define NO_OUTCOME {.step = FAKE_HANG_UP}, EXPIRED

static char directory[] = "/tmp/conclave-test-outbox-XXXXXX";
static uint8_t secret_key[64];

/* The result of outbox_call.stands: the last accepted command is still in force. */
static bool is_in_force;

static bool stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                   struct mcp_result *result)
{
    (void)agent;
    (void)call;
    (void)result;
    assert_string_equal(answer_text(reply, "code"), "ok");
    return is_in_force;
}

/* The result of outbox_call.changed: the time of the last change. 0: the call has no `changed`. */
static uint64_t changed_ms;

static uint64_t changed(struct agent *agent, const struct outbox_call *call,
                        struct mcp_result *result)
{
    (void)agent;
    (void)call;
    (void)result;
    return changed_ms;
}

/* The result of outbox_call.check: a new command may be signed. */
static bool may_sign = true;
static bool lacks_memory; /* memory runs out during the check */

static bool check(struct agent *agent, const struct outbox_call *call, struct mcp_result *result)
{
    assert_string_equal(answer_text(call->body, "poll"), "lunch");
    if (lacks_memory) {
        scope_fail(agent_scope(agent));
    }
    if (!may_sign) {
        agent_fail(result, "it would replace another one");
    }
    return may_sign;
}

/* The result of a call, and what it sent to the node. */
struct done {
    bool is_accepted;
    bool is_repeated;
    char problem[MCP_PROBLEM_BYTES];
    char submits[SUBMITS_MAX][1024]; /* the commands that the node received, in base64 */
    size_t submit_count;
    size_t request_count;
};

/* Casts a ballot in the poll "lunch" through the outbox, with a new client each time, as separate
 * processes do. */
static void call_node(struct fake_node *node, const char *answer, struct done *done)
{
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS),
                      .timeout_ms = ENOUGH_MS,
                      .key_loaded = true,
                      .author = "alice",
                      .output = {.json = true, .file = stdout}};
    struct agent agent = {.cli = &cli, .signs_per_minute = AGENT_SIGNS_DEFAULT};
    struct mcp_result result = {.outcome = MCP_DONE};
    struct outbox_call call = {.kind = "ballot.cast", .stands = stands};
    memcpy(cli.key.secret_key, secret_key, sizeof secret_key);
    cli.output.error = open_memstream(&agent.errors, &agent.errors_size);
    assert_non_null(cli.output.error);
    /* `claimed_at` differs in each call. */
    assert_true(outbox_begin(&agent, &call, "ballot", "lunch",
                             PARAMS(param_text("poll", "lunch"), param_text("answer", answer),
                                    param_number("claimed_at", client_clock_ms())),
                             &result));
    call.changed = changed_ms == 0 ? NULL : changed;
    call.check = check;
    const json_t *reply = outbox_send(&agent, &call, &result).json;
    *done = (struct done){.is_accepted = reply != NULL, .is_repeated = call.is_repeated};
    assert_int_equal(result.outcome, reply != NULL ? MCP_DONE : MCP_FAILED);
    (void)snprintf(done->problem, sizeof done->problem, "%s", result.problem);
    cli_release(&cli);
    (void)fclose(cli.output.error);
    free(agent.errors);
    conclave_close(cli.client);
}

static void read_submits(struct fake_node *node, struct done *done)
{
    done->request_count = fake_node_request_count(node);
    for (size_t i = 0; i < done->request_count; i++) {
        if (slice_is_text(fake_node_method(node, i), "submit")) {
            json_t *params = convert_packed_to_json(fake_node_params(node, i));
            assert_in_range(done->submit_count, 0, SUBMITS_MAX - 1);
            (void)snprintf(done->submits[done->submit_count++], sizeof done->submits[0], "%s",
                           convert_text(params, "command"));
            json_decref(params);
        }
    }
}

static void call_with(const struct fake_script *script, size_t size, const char *answer,
                      struct done *done)
{
    struct fake_node *node = fake_node_start(script, size);
    call_node(node, answer, done);
    read_submits(node, done);
    fake_node_stop(node);
}

/* Decodes a command that the node received. Returns its body as JSON, and writes its nonce. */
static json_t *read_command(const char *submitted, uint8_t nonce[16])
{
    struct buffer command;
    struct envelope envelope;
    struct codec_error error;
    buffer_init(&command, 1024);
    assert_true(convert_base64_parse(submitted, &command));
    assert_int_equal(envelope_decode(&envelope, buffer_slice(&command), &error), CONCLAVE_OK);
    assert_true(slice_is_text(envelope.kind, "ballot.cast"));
    memcpy(nonce, envelope.nonce.data, 16);
    json_t *body = convert_to_json(envelope.body);
    envelope_close(&envelope);
    buffer_close(&command);
    return body;
}

/* Expects that `submitted` withdraws `first`: it has the same nonce and an empty body. */
static void expect_withdrawal(const char *submitted, const char *first)
{
    uint8_t nonces[2][16];
    json_t *empty = read_command(submitted, nonces[0]);
    json_decref(read_command(first, nonces[1]));
    assert_int_equal(json_object_size(empty), 0);
    assert_memory_equal(nonces[0], nonces[1], 16);
    json_decref(empty);
}

#define CALL(done, answer, ...)                                    \
    do {                                                           \
        static const struct fake_script script_[] = {__VA_ARGS__}; \
        call_with(SCRIPT(script_), answer, done);                  \
    } while (0)

/* Writes the path of the member's directory in the outbox. */
static void find_place(char path[256])
{
    char cluster[33];
    memset(cluster, 0, sizeof cluster);
    for (size_t i = 0; i < 16; i++) {
        (void)snprintf(cluster + 2 * i, 3, "%02x", FAKE_CLUSTER_BYTE);
    }
    (void)snprintf(path, 256, "%s/conclave/mcp/%s/alice", directory, cluster);
}

/* Resets the outbox and the script before each test. */
static int forget(void **state)
{
    (void)state;
    changed_ms = 0;
    may_sign = true;
    char path[300];
    find_place(path);
    (void)snprintf(path + strlen(path), sizeof path - strlen(path), "/ballot.lunch");
    (void)unlink(path);
    return 0;
}

/* --- Tests --- */

static void a_repeated_call_sends_nothing(void **state)
{
    (void)state;
    struct done first, again;
    is_in_force = true;
    CALL(&first, "yes", HELLO, ANSWER(ok));
    assert_true(first.is_accepted && !first.is_repeated);
    assert_int_equal(first.submit_count, 1);
    CALL(&again, "yes", HELLO, ANSWER(closed));
    assert_true(again.is_accepted && again.is_repeated);
    assert_int_equal(again.submit_count, 0);
}

static void only_the_last_command_is_repeated(void **state)
{
    (void)state;
    struct done yes, no, again;
    is_in_force = true;
    CALL(&yes, "yes", HELLO, ANSWER(ok));
    CALL(&no, "no", HELLO, ANSWER(ok));
    CALL(&again, "yes", HELLO, ANSWER(ok));
    assert_true(again.is_accepted && !again.is_repeated);
    assert_int_equal(again.submit_count, 1);
    assert_string_not_equal(again.submits[0], yes.submits[0]);
    is_in_force = false; /* the member has voted in a browser meanwhile */
    CALL(&yes, "yes", HELLO, ANSWER(ok));
    assert_false(yes.is_repeated);
    assert_int_equal(yes.submit_count, 1);
}

static void an_unknown_outcome_is_settled_by_the_same_bytes(void **state)
{
    (void)state;
    struct done first, again;
    is_in_force = true;
    CALL(&first, "yes", HELLO, NO_OUTCOME);
    assert_false(first.is_accepted);
    assert_non_null(strstr(first.problem, "it is not known yet whether your command took effect"));
    CALL(&again, "yes", HELLO, ANSWER(ok));
    assert_true(again.is_accepted && again.is_repeated);
    assert_int_equal(again.submit_count, 1);
    assert_string_equal(again.submits[0], first.submits[0]);
}

/* Such a refusal uses up no nonce, so the first attempt could still take effect. */
static void a_refusal_that_is_not_stored_leads_to_a_withdrawal(void **state)
{
    (void)state;
    struct done first, again;
    is_in_force = true;
    CALL(&first, "yes", HELLO, NO_OUTCOME);
    CALL(&again, "yes", HELLO, ANSWER(unstored), ANSWER(reused), ANSWER(committed));
    assert_int_equal(again.submit_count, 2);
    expect_withdrawal(again.submits[1], first.submits[0]);
    assert_true(again.is_accepted && again.is_repeated); /* the first attempt was faster */
}

static void another_command_withdraws_the_last_one(void **state)
{
    (void)state;
    struct done yes, no;
    is_in_force = true;
    CALL(&yes, "yes", HELLO, NO_OUTCOME);
    CALL(&no, "no", HELLO, NO_OUTCOME);
    assert_false(no.is_accepted);
    assert_non_null(strstr(no.problem, "your command was not sent"));
    assert_int_equal(no.submit_count, 2); /* two attempts with the same bytes */
    expect_withdrawal(no.submits[1], yes.submits[0]);
    CALL(&no, "no", HELLO, ANSWER(reused), ANSWER(ok));
    assert_true(no.is_accepted && !no.is_repeated);
    assert_int_equal(no.submit_count, 2);
    expect_withdrawal(no.submits[0], yes.submits[0]);
    uint8_t nonce[16];
    json_t *body = read_command(no.submits[1], nonce);
    assert_string_equal(convert_text(body, "answer"), "no");
    json_decref(body);
}

/* The outcome of the agent's ballot is unknown, so the member votes in another program. If the
 * agent then repeats its call, the member's newer ballot must stay in force. */
static void a_newer_command_is_not_replaced_by_sending_again(void **state)
{
    (void)state;
    struct done first, again;
    is_in_force = true;
    CALL(&first, "yes", HELLO, NO_OUTCOME);
    changed_ms = UINT64_MAX;
    CALL(&again, "yes", HELLO, ANSWER(absent), ANSWER(closed));
    assert_non_null(strstr(again.problem, "something newer about the same (ballot.lunch)"));
    assert_int_equal(again.submit_count, 1);
    expect_withdrawal(again.submits[0], first.submits[0]);
    may_sign = false;
    CALL(&again, "yes", HELLO);
    may_sign = true;
    assert_string_equal(again.problem, "it would replace another one");

    /* The same is true if the agent's ballot was accepted before the member replaced it. */
    CALL(&first, "yes", HELLO, ANSWER(ok));
    is_in_force = false;
    CALL(&again, "yes", HELLO);
    assert_non_null(strstr(again.problem, "something newer"));
    CALL(&again, "yes", HELLO, ANSWER(ok));
    is_in_force = true;
    assert_true(again.is_accepted && !again.is_repeated);

    CALL(&first, "no", HELLO, NO_OUTCOME);
    changed_ms = 1; /* the last change is older than the agent's ballot */
    CALL(&again, "no", HELLO, ANSWER(absent), ANSWER(ok));
    changed_ms = 0;
    assert_true(again.is_accepted && again.is_repeated);
    assert_int_equal(again.submit_count, 1);
    assert_string_equal(again.submits[0], first.submits[0]);
}

static void a_refused_command_leaves_the_last_one(void **state)
{
    (void)state;
    struct done done;
    is_in_force = true;
    CALL(&done, "yes", HELLO, ANSWER(ok));
    CALL(&done, "no", HELLO, ANSWER(closed));
    assert_false(done.is_accepted);
    CALL(&done, "yes", HELLO);
    assert_true(done.is_accepted && done.is_repeated);
    assert_int_equal(done.submit_count, 0);
}

static void a_refused_command_is_forgotten(void **state)
{
    (void)state;
    struct done first, again;
    CALL(&first, "yes", HELLO, ANSWER(closed));
    assert_false(first.is_accepted);
    assert_non_null(strstr(first.problem, "(poll_closed)"));
    CALL(&again, "yes", HELLO, NO_OUTCOME);
    assert_string_not_equal(again.submits[0], first.submits[0]);
    /* The first attempt was refused, but the agent learns this only now. The reason may no longer
     * apply, so a new command is signed. */
    CALL(&first, "yes", HELLO, ANSWER(closed), ANSWER(ok));
    assert_true(first.is_accepted && !first.is_repeated);
    assert_int_equal(first.submit_count, 2);
    assert_string_equal(first.submits[0], again.submits[0]);
    assert_string_not_equal(first.submits[1], again.submits[0]);
}

/* The cluster refuses an expired command even if it was accepted earlier, so this refusal does not
 * prove that the command had no effect. */
static void an_expired_command_is_signed_anew_if_it_was_never_decided(void **state)
{
    (void)state;
    struct done first, again;
    is_in_force = true;
    CALL(&first, "yes", HELLO, NO_OUTCOME);
    CALL(&again, "yes", HELLO, ANSWER(expired), ANSWER(absent), HELLO, ANSWER(ok));
    assert_true(again.is_accepted && !again.is_repeated);
    assert_int_equal(again.submit_count, 2);
    assert_string_equal(again.submits[0], first.submits[0]);
    assert_string_not_equal(again.submits[1], first.submits[0]);

    CALL(&first, "no", HELLO, NO_OUTCOME);
    CALL(&again, "no", HELLO, ANSWER(expired), ANSWER(committed));
    assert_true(again.is_accepted && again.is_repeated);
    assert_int_equal(again.submit_count, 1);

    CALL(&first, "yes", HELLO, NO_OUTCOME);
    CALL(&again, "yes", HELLO, ANSWER(expired), ANSWER(too_old));
    assert_false(again.is_accepted);
    assert_non_null(strstr(again.problem, "read whether it took effect"));
    assert_int_equal(again.submit_count, 1);
    CALL(&again, "yes", HELLO, ANSWER(ok));
    assert_true(again.is_accepted && !again.is_repeated);
}

/* Kills a process after it has sent its command, and before it gets an answer. */
static void a_killed_process_leaves_one_command(void **state)
{
    (void)state;
    static const struct fake_script silent[] = {HELLO, {.step = FAKE_SILENCE}};
    struct done killed = {.submit_count = 0}, again;
    is_in_force = true;
    struct fake_node *node = fake_node_start(SCRIPT(silent));
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)alarm(60);
        call_node(node, "maybe", &again);
        _exit(0);
    }
    while (fake_node_request_count(node) < 2) {
        assert_int_equal(waitpid(child, NULL, WNOHANG), 0);
        (void)sched_yield();
    }
    assert_int_equal(kill(child, SIGKILL), 0);
    assert_int_equal(waitpid(child, NULL, 0), child);
    read_submits(node, &killed);
    fake_node_stop(node);
    CALL(&again, "maybe", HELLO, ANSWER(ok));
    assert_true(again.is_accepted && again.is_repeated);
    assert_int_equal(again.submit_count, 1);
    assert_string_equal(again.submits[0], killed.submits[0]);
}

/* --- Files --- */

static void files_are_private_and_have_no_secret(void **state)
{
    (void)state;
    char path[256];
    char text[8192] = "";
    struct done done;
    struct stat status;
    CALL(&done, "yes", HELLO, ANSWER(ok));
    find_place(path);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0700);
    (void)snprintf(path + strlen(path), sizeof path - strlen(path), "/ballot.lunch");
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0600);
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    (void)fclose(file);
    struct buffer command;
    buffer_init(&command, sizeof text);
    json_t *json = json_loads(text, 0, NULL);
    assert_true(convert_base64_parse(convert_text(json, "command"), &command));
    assert_null(memmem(command.data, command.size, secret_key, 32)); /* the seed */
    json_decref(json);
    buffer_close(&command);
}

static void nothing_is_sent_that_cannot_be_stored(void **state)
{
    (void)state;
    struct done done;
    assert_int_equal(setenv("XDG_DATA_HOME", "/dev/null", 1), 0);
    CALL(&done, "yes", HELLO, ANSWER(ok));
    assert_int_equal(setenv("XDG_DATA_HOME", directory, 1), 0);
    assert_false(done.is_accepted);
    assert_int_equal(done.submit_count, 0);
    assert_non_null(strstr(done.problem, "cannot be stored on this machine: Not a directory"));
}

/* Sets the modification time of a file in the member's directory to `days` ago. Creates an empty
 * file if it does not exist. */
static void write_file(const char *name, unsigned days, char path[300])
{
    find_place(path);
    (void)snprintf(path + strlen(path), 300 - strlen(path), "/%s", name);
    FILE *file = fopen(path, "ae");
    assert_non_null(file);
    (void)fclose(file);
    const struct timespec then = {.tv_sec = time(NULL) - (time_t)days * 24 * 3600};
    const struct timespec times[] = {then, then};
    assert_int_equal(utimensat(AT_FDCWD, path, times, 0), 0);
}

static void old_files_are_removed_once_a_day(void **state)
{
    (void)state;
    struct done done;
    char lock[300], week[300], young[300];
    CALL(&done, "yes", HELLO, ANSWER(ok));
    write_file("ballot.old", 8, week);
    write_file("ballot.young", 6, young);
    CALL(&done, "no", HELLO, ANSWER(ok));
    assert_int_equal(access(week, F_OK), 0); /* old files were already removed today */
    write_file("LOCK", 2, lock);
    CALL(&done, "yes", HELLO, ANSWER(ok));
    assert_int_equal(access(week, F_OK), -1);
    assert_int_equal(access(young, F_OK), 0);
    assert_int_equal(access(lock, F_OK), 0);
    assert_int_equal(unlink(young), 0);

    /* The file seems old only because this machine's clock was wrong. By the cluster's time, the
     * command was sent just now, so the file must stay. */
    write_file("ballot.lunch", 8, week);
    write_file("LOCK", 8, lock);
    CALL(&done, "yes", HELLO);
    assert_true(done.is_repeated);
}

static int open_directory(void **state)
{
    (void)state;
    static const uint8_t seed[32] = {1, 2, 3};
    uint8_t public_key[32];
    assert_non_null(mkdtemp(directory));
    assert_int_equal(setenv("XDG_DATA_HOME", directory, 1), 0);
    return crypto_sign_seed_keypair(public_key, secret_key, seed);
}

static int remove_directory(void **state)
{
    (void)state;
    char path[256];
    char file[512];
    static const char *const names[] = {"LOCK", "ballot.lunch"};
    find_place(path);
    for (size_t i = 0; i < 2; i++) {
        (void)snprintf(file, sizeof file, "%s/%s", path, names[i]);
        (void)unlink(file);
    }
    for (size_t size = strlen(path); size >= strlen(directory); size--) {
        if (path[size] == '/' || path[size] == '\0') {
            path[size] = '\0';
            assert_int_equal(rmdir(path), 0);
        }
    }
    return 0;
}

static void nothing_is_signed_after_memory_has_run_out(void **state)
{
    (void)state;
    struct done done;
    lacks_memory = true;
    CALL(&done, "yes", HELLO);
    lacks_memory = false;
    assert_false(done.is_accepted);
    assert_int_equal(done.submit_count, 0);
    assert_string_equal(done.problem, conclave_code_text(CONCLAVE_NO_MEMORY));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_repeated_call_sends_nothing, forget),
        cmocka_unit_test_setup(only_the_last_command_is_repeated, forget),
        cmocka_unit_test_setup(an_unknown_outcome_is_settled_by_the_same_bytes, forget),
        cmocka_unit_test_setup(a_refusal_that_is_not_stored_leads_to_a_withdrawal, forget),
        cmocka_unit_test_setup(another_command_withdraws_the_last_one, forget),
        cmocka_unit_test_setup(a_newer_command_is_not_replaced_by_sending_again, forget),
        cmocka_unit_test_setup(a_refused_command_leaves_the_last_one, forget),
        cmocka_unit_test_setup(a_refused_command_is_forgotten, forget),
        cmocka_unit_test_setup(an_expired_command_is_signed_anew_if_it_was_never_decided, forget),
        cmocka_unit_test_setup(a_killed_process_leaves_one_command, forget),
        cmocka_unit_test_setup(files_are_private_and_have_no_secret, forget),
        cmocka_unit_test_setup(nothing_is_sent_that_cannot_be_stored, forget),
        cmocka_unit_test_setup(nothing_is_signed_after_memory_has_run_out, forget),
        cmocka_unit_test_setup(old_files_are_removed_once_a_day, forget),
    };
    return cmocka_run_group_tests(tests, open_directory, remove_directory);
}
