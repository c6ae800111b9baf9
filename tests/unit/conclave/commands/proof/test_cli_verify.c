/* Tests that `conclave verify --export` reports the first fault of an export, although it checks
 * signatures later and on other threads, and although it does not parse the usual lines. */
/* cppcheck-suppress-file nullPointerOutOfResources ; a test ends at such a failure */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/auth/statement.h"
#include "common/codec/writer.h"
#include "support/export_maker.h"
#include "tools/conclave/commands/proof/verify_export.h"
#include "tools/conclave/shared/receipts/verify_signatures.h"

#define VOTERS        8u
#define FIRST_BALLOTS 4u  /* index of the first entry with ballots */
#define ENTRIES       40u /* with ballots */
#define BALLOTS       8u  /* in each of them */

static struct export_maker maker;
static struct actor voters[VOTERS];
static char *export;
static size_t export_size;
static char said[1024];

static int set_up(void **state)
{
    (void)state;
    export_maker_open(&maker, open_memstream(&export, &export_size));
    for (unsigned i = 0; i < VOTERS; i++) {
        const char id[] = {'v', (char)('0' + i), '\0'};
        actor_init(&voters[i], id);
        actor_admit(&maker.chair, export_maker_command(&maker), maker.cluster_id,
                    maker.not_after_ms, &voters[i]);
    }
    actor_open(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
               "lunch", "simple-majority", 60000);
    export_maker_entry(&maker);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    free(export);
    return 0;
}

static void end_export(void)
{
    export_maker_close(&maker);
    assert_int_equal(fclose(maker.file), 0);
}

/* Casts the ballots, and ends the export. From the ballot with the number `forged` on, every 50th
 * is signed with another member's key. */
static void finish_export(unsigned forged)
{
    for (unsigned i = 0; i < ENTRIES * BALLOTS; i++) {
        struct actor voter = voters[i % VOTERS];
        voter.nonces = i;
        if (i >= forged && (i - forged) % 50 == 0) {
            voter.key = voters[(i + 1) % VOTERS].key;
        }
        actor_vote(&voter, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                   "lunch", "yes");
        if (maker.command_count == BALLOTS) {
            export_maker_entry(&maker);
        }
    }
    export_maker_about(&maker, "poll.close", "lunch");
    end_export();
}

/* Verifies the export, with the first `from` in the line of an entry replaced by `to`. Returns the
 * exit status. The error is in `said`. */
static int verify_changed(unsigned index, const char *from, const char *to)
{
    char path[] = "/tmp/conclave-test-verify-XXXXXX";
    char start[32];
    (void)snprintf(start, sizeof start, "\"index\":\"%u\"", index);
    const char *at = strstr(strstr(export, start), from);
    assert_non_null(at);
    FILE *file = fdopen(mkstemp(path), "w");
    assert_true(fprintf(file, "%.*s%s%s", (int)(at - export), export, to, at + strlen(from)) > 0);
    assert_int_equal(fclose(file), 0);
    said[0] = '\0';
    struct cli cli = {.output = {.error = fmemopen(said, sizeof said, "w"), .quiet = true}};
    int status = verify_export(&cli, &(struct verify_wish){.path = path});
    cli_release(&cli);
    assert_int_equal(fclose(cli.output.error), 0);
    assert_int_equal(unlink(path), 0);
    return status;
}

static void expect_fault(unsigned index, const char *from, const char *to, const char *text)
{
    assert_int_equal(verify_changed(index, from, to), 1);
    if (strstr(said, text) == NULL) {
        fail_msg("\"%s\" is not in: %s", text, said);
    }
}

static void the_form_of_a_line_does_not_matter(void **state)
{
    (void)state;
    finish_export(UINT32_MAX);
    assert_int_equal(verify_changed(9, "", ""), VERIFY_IN_PART);
    assert_int_equal(verify_changed(9, ",", " , "), VERIFY_IN_PART);
    assert_int_equal(verify_changed(9, "\"yes\"", "\"\\u0079es\""), VERIFY_IN_PART);
    assert_string_equal(said, "");
    expect_fault(9, "\"yes\"", "\"no\"", "log 9: \"commands[0].body.answers[0].a\" shows \"no\"");
    expect_fault(9, "\"closes\"", "\"log_time\":\"5\",\"closes\"",
                 "log 9: \"log_time\" shows \"5\"");
    expect_fault(9, "\"term\":\"1\"", "\"term\":\"0\"", ":10: the entry's \"term\" is missing");
}

static void a_wrong_signature_comes_before_later_faults(void **state)
{
    (void)state;
    static const char forged[] = "log 6, command 3: the signature of this ballot.cast is not by "
                                 "the key of its author \"v3\"";
    finish_export(2 * BALLOTS + 3);
    expect_fault(6, "", "", forged);
    expect_fault(6, "\"yes\"", "\"no\"", forged); /* fields are compared after the entry's audit */
    expect_fault(7, "\"ok\"", "\"poll_closed\"", forged);
    expect_fault(7, "\"yes\"", "\"no\"", forged);
    expect_fault(7, "{", "", forged);
    expect_fault(7, "\"term\":\"1\"", "\"term\":\"0\"", forged);
    expect_fault(5, "\"yes\"", "\"no\"", "log 5: \"commands[0].body");
    expect_fault(6, "\"ok\"", "\"poll_closed\"", "log 6, command 0: the export says");
}

static void the_last_signature_is_checked(void **state)
{
    (void)state;
    finish_export(ENTRIES * BALLOTS - 1);
    expect_fault(FIRST_BALLOTS, "", "", "log 43, command 7: the signature");
}

/* --- Keys that have ended --- */

static void write_key(struct buffer *body, const struct actor *owner,
                      const uint8_t proof[AUTH_SIGNATURE_BYTES])
{
    codec_write_map(body, 2);
    codec_write_text(body, "key");
    codec_write_bytes(body, slice_of(owner->key.public_key, sizeof owner->key.public_key));
    codec_write_text(body, "proof");
    codec_write_bytes(body, slice_of(proof, AUTH_SIGNATURE_BYTES));
}

/* Adds a command that replaces the key of v0. Returns v0 with the new key. */
static struct actor rotate_key(void)
{
    struct actor rotated = voters[0];
    struct actor other;
    struct buffer statement;
    struct buffer body;
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    actor_init(&other, "the new key");
    buffer_init(&statement, LIMIT_COMMAND_BYTES);
    statement_rotation(&statement, maker.cluster_id, slice_of_text("v0"), voters[0].key.public_key,
                       other.key.public_key);
    auth_sign(&other.key, buffer_slice(&statement), proof);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    write_key(&body, &other, proof);
    actor_command(&voters[0], export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                  "member.rotate-key", buffer_slice(&body));
    buffer_close(&statement);
    buffer_close(&body);
    rotated.key = other.key;
    rotated.nonces = 100;
    return rotated;
}

static void vote(struct actor *voter, const char *poll)
{
    actor_vote(voter, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms, poll,
               "yes");
}

/* From now on, the cluster accepts commands that were signed with keys that have ended. */
static void ignore_ends_of_keys(void)
{
    static struct audit_key_check checks[LIMIT_BATCH_COMMANDS];
    for (unsigned i = 0; i < LIMIT_BATCH_COMMANDS; i++) {
        checks[i].accepted = true;
    }
    maker.replay.key_checks = checks;
}

static void only_the_new_key_counts(void **state)
{
    (void)state;
    struct actor rotated = rotate_key();
    export_maker_entry(&maker);
    vote(&rotated, "lunch");
    export_maker_entry(&maker);
    vote(&voters[0], "lunch");
    end_export();
    assert_int_equal(verify_changed(6, "\"key_revoked\"", "\"key_revoked\""), VERIFY_IN_PART);
    expect_fault(5, "\"ok\"", "\"key_revoked\"",
                 "log 5, command 0: the export says \"key_revoked\"");
    expect_fault(6, "\"key_revoked\"", "\"ok\"", "log 6, command 0: the signature");
}

static void a_key_ends_within_an_entry(void **state)
{
    (void)state;
    ignore_ends_of_keys();
    vote(&voters[0], "lunch");
    struct actor rotated = rotate_key();
    vote(&rotated, "lunch");
    vote(&voters[0], "lunch");
    end_export();
    expect_fault(4, "", "", "log 4, command 3: the signature");
}

/* The second reading takes the keys from the state after the entry, which has the stranger's. */
static void a_stranger_cannot_sign_the_addition_of_their_key(void **state)
{
    (void)state;
    struct actor stranger;
    struct buffer statement;
    struct buffer body;
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    actor_init(&stranger, "a stranger");
    memcpy(stranger.id, voters[0].id, sizeof stranger.id);
    buffer_init(&statement, LIMIT_COMMAND_BYTES);
    statement_new_key(&statement, maker.cluster_id, slice_of_text("v0"), stranger.key.public_key);
    auth_sign(&stranger.key, buffer_slice(&statement), proof);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    write_key(&body, &stranger, proof);
    actor_command(&stranger, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                  "member.add-key", buffer_slice(&body));
    buffer_close(&statement);
    buffer_close(&body);
    end_export();
    expect_fault(4, "\"ok\"", "\"ok\"", "log 4, command 0: the signature");
}

/* Opens the poll "dinner" two days later, when the state machine has dropped all replies. */
static void open_much_later(void)
{
    export_maker_entry(&maker);
    maker.time_ms += 2 * LIMIT_NOT_AFTER_AHEAD_MS;
    maker.not_after_ms = maker.time_ms + 60000;
    actor_open(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
               "dinner", "simple-majority", 60000);
    export_maker_entry(&maker);
}

static void a_new_command_with_an_old_nonce_counts(void **state)
{
    (void)state;
    struct actor again = voters[0];
    vote(&voters[0], "lunch");
    open_much_later();
    vote(&again, "dinner");
    export_maker_about(&maker, "poll.close", "dinner");
    end_export();
    assert_non_null(strstr(export, "\"ballots\":\"1\""));
    int status = verify_changed(6, "", "");
    assert_string_equal(said, "");
    assert_int_equal(status, VERIFY_IN_PART);
}

/* A copy may be signed with a key that has ended. This command is no copy. */
static void an_ended_key_cannot_use_a_nonce_again(void **state)
{
    (void)state;
    struct actor thief = voters[0];
    ignore_ends_of_keys();
    (void)rotate_key();
    open_much_later();
    vote(&thief, "dinner");
    end_export();
    expect_fault(6, "\"ok\"", "\"ok\"", "log 6, command 0: the signature");
}

/* From version 5 on, a forgery in the log is the fault of a leader, not of the log. */
static void a_refused_forgery_is_confirmed(void **state)
{
    (void)state;
    struct actor forger = maker.chair, zed;
    actor_init(&zed, "zed");
    forger.key = zed.key;
    forger.nonces = 100;
    actor_upgrade(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                  5);
    export_maker_entry(&maker);
    actor_admit(&forger, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms, &zed);
    export_maker_entry(&maker);
    actor_admit(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                &zed);
    end_export();
    assert_int_equal(verify_changed(5, "\"bad_signature\"", "\"bad_signature\""), VERIFY_IN_PART);
    expect_fault(5, "\"bad_signature\"", "\"ok\"", "log 5, command 0: the signature");
    expect_fault(6, "\"ok\"", "\"bad_signature\"",
                 "log 6, command 0: the export says \"bad_signature\"");
}

static void a_ballot_that_its_receiver_forged_fails_the_audit(void **state)
{
    (void)state;
    struct actor forger = voters[0];
    forger.key = voters[1].key;
    actor_upgrade(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                  5);
    vote(&forger, "lunch");
    end_export();
    expect_fault(4, "", "", "log 4, command 1: the signature");
}

/* --- Threads --- */

/* Defers `count` checks, of which those from `wrong` on fail. Returns the index of the reported
 * one, or `count`. */
static uint64_t first_failure(unsigned threads, uint64_t count, uint64_t wrong,
                              struct slice message)
{
    struct actor actor;
    struct audit_signature check = {.key_count = 1, .envelope = message};
    struct verify_signatures *signatures = verify_signatures_open(threads);
    assert_non_null(signatures);
    struct audit_checker checker = verify_signatures_checker(signatures);
    actor_init(&actor, "ada");
    memcpy(check.keys[0], actor.key.public_key, AUTH_PUBLIC_KEY_BYTES);
    auth_sign(&actor.key, message, check.signature);
    for (check.index = 0; check.index < count; check.index++) {
        check.signature[0] ^= check.index == wrong;
        checker.defer(checker.context, &check);
    }
    const struct audit_signature *failed = verify_signatures_finish(signatures);
    uint64_t index = failed == NULL ? count : failed->index;
    verify_signatures_close(signatures);
    return index;
}

/* Later jobs fail at their first check, so they end before the job with the first failure. */
static void threads_find_the_first_failure(void **state)
{
    (void)state;
    static const uint8_t largest[LIMIT_COMMAND_BYTES];
    static const uint64_t wrong[] = {0, 63, 64, 575, 1199, 1200};
    for (unsigned threads = 1; threads <= 4; threads *= 2) {
        for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
            assert_int_equal(first_failure(threads, 1200, wrong[i], slice_of_text("x")), wrong[i]);
        }
        assert_int_equal(first_failure(threads, 40, 37, slice_of(largest, sizeof largest)), 37);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_form_of_a_line_does_not_matter, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_wrong_signature_comes_before_later_faults, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(the_last_signature_is_checked, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_the_new_key_counts, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_key_ends_within_an_entry, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_new_command_with_an_old_nonce_counts, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_ended_key_cannot_use_a_nonce_again, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_stranger_cannot_sign_the_addition_of_their_key, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_refused_forgery_is_confirmed, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_ballot_that_its_receiver_forged_fails_the_audit, set_up,
                                        tear_down),
        cmocka_unit_test(threads_find_the_first_failure),
    };
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
