/* Tests what `conclave verify --export` says if trustees have lied in the count of a secret poll.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tools/conclave/commands/proof/verify_export.h"
#include "support/export_maker.h"
#include "support/hidden_play.h"
#include "unit/support/machine_json.h"

static struct export_maker maker;
static struct actor trustees[3], voters[2];
static char said[4096];

static bool ask(void *context, const char *method, struct slice params, struct buffer *answer)
{
    (void)context;
    return audit_replay_query(&maker.replay, maker.index, method, params, answer) == CONCLAVE_OK;
}

static const struct hidden_play play = {.ask = ask, .poll = "p"};

/* Decides a command in an entry of its own, and closes `body`. */
static void send_packed(struct actor *author, const char *kind, struct buffer *body)
{
    actor_command(author, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms, kind,
                  buffer_slice(body));
    export_maker_entry(&maker);
    assert_int_equal(maker.replay.codes[0], CONCLAVE_OK);
    buffer_close(body);
}

static struct buffer pack(json_t *value)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, value);
    json_decref(value);
    return packed;
}

static void send_as_chair(const char *kind, json_t *value)
{
    struct buffer body = pack(value);
    send_packed(&maker.chair, kind, &body);
}

static void step(size_t trustee, enum hidden_lie lie)
{
    struct buffer body;
    struct hidden_step made;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    assert_true(hidden_play_trustee(&play, trustees[trustee].id, lie, &body, &made));
    send_packed(&trustees[trustee], made.kind, &body);
}

static void vote(struct actor *voter)
{
    struct buffer answers = pack(machine_json("[{'q':'q','a':'yes'}]"));
    struct hidden_vote ballot = {
        .member = voter->id, .number = 1, .answers = buffer_slice(&answers)};
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    assert_true(hidden_play_ballot(&play, &ballot, &body));
    send_packed(voter, "ballot.cast", &body);
    buffer_close(&answers);
}

static void hold_poll(void)
{
    send_as_chair("cluster.upgrade", machine_json("{'rules':5}"));
    for (size_t i = 0; i < 3; i++) {
        const char id[] = {'t', 'r', (char)('1' + i), '\0'};
        char key[2 * AUTH_PUBLIC_KEY_BYTES + 1];
        actor_init(&trustees[i], id);
        (void)sodium_bin2hex(key, sizeof key, trustees[i].key.public_key, AUTH_PUBLIC_KEY_BYTES);
        send_as_chair("trustee.add", machine_json("{'id':'%s','key':'hex:%s'}", id, key));
    }
    for (size_t i = 0; i < 2; i++) {
        actor_init(&voters[i], i == 0 ? "ann" : "bob");
        actor_admit(&maker.chair, export_maker_command(&maker), maker.cluster_id,
                    maker.not_after_ms, &voters[i]);
    }
    export_maker_entry(&maker);
    send_as_chair("cluster.set", machine_json("{'trustees':['tr1','tr2','tr3']}"));
    send_as_chair("poll.open",
                  machine_json("{'id':'p','title':'P','open_for_ms':60000,'hidden':'secret',"
                               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}"));
    for (size_t i = 0; i < 9; i++) {
        step(i % 3, HIDDEN_HONEST);
    }
    vote(&maker.chair);
    vote(&voters[0]);
    vote(&voters[1]);
    send_as_chair("poll.close", machine_json("{'id':'p'}"));
}

/* Verifies a poll whose result has two signers. tr3 lies, and tr1 too if `both`. Returns the exit
 * status. The output is in `said`. */
static int verify_with_liars(bool both, bool as_json)
{
    char path[] = "/tmp/conclave-test-verify-XXXXXX";
    export_maker_open(&maker, fdopen(mkstemp(path), "w"));
    hold_poll();
    step(0, HIDDEN_HONEST);
    step(1, HIDDEN_HONEST);
    step(2, HIDDEN_LIE_RESULT);
    step(1, HIDDEN_HONEST);
    step(0, both ? HIDDEN_LIE_RESULT : HIDDEN_HONEST);
    export_maker_close(&maker);
    assert_int_equal(fclose(maker.file), 0);
    struct cli cli = {
        .output = {.file = fmemopen(said, sizeof said, "w"), .error = stderr, .json = as_json}};
    int status = verify_export(&cli, &(struct verify_wish){.path = path});
    cli_release(&cli);
    assert_int_equal(fclose(cli.output.file), 0);
    assert_int_equal(unlink(path), 0);
    return status;
}

static void expect_said(const char *text)
{
    if (strstr(said, text) == NULL) {
        fail_msg("\"%s\" is not in: %s", text, said);
    }
}

static void one_liar_is_named(void **state)
{
    (void)state;
    assert_int_equal(verify_with_liars(false, false), VERIFY_IN_PART); /* it has no checkpoint */
    expect_said("1 secret poll: the voters and proofs of 3 ballots checked");
    expect_said("in poll p, these trustees sent something false, which was not used: tr3\n");
}

static void a_false_result_fails(void **state)
{
    (void)state;
    assert_int_equal(verify_with_liars(true, false), VERIFY_DISPUTED);
    assert_ptr_equal(strstr(said, "false result  /tmp/"), said);
    expect_said("These trustees signed it: tr1, tr3\n");

    assert_int_equal(verify_with_liars(true, true), VERIFY_DISPUTED);
    json_t *verified = json_loads(said, 0, NULL);
    machine_expect_at(verified, "whole", "false");
    machine_expect_at(verified, "hidden.lies",
                      "[{'poll':'p','trustees':['tr1','tr3'],'false_result_by':['tr1','tr3']}]");
    json_decref(verified);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_liar_is_named),
        cmocka_unit_test(a_false_result_fails),
    };
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
