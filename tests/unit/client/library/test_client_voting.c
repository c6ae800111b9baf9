/* Tests key files, ballots and tallies of libconclave. The expected values are the first key of RFC
 * 8032, and MessagePack written by hand from docs/reference/PROTOCOL.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <conclave/voting.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/auth/key_file.h"
#include "common/codec/writer.h"
#include "unit/support/client_calls.h"

/* RFC 8032, 7.1, test 1: the seed, then the public key. */
static const uint8_t secret_key[64] = {
    0x9d, 0x61, 0xb1, 0x9d, 0xef, 0xfd, 0x5a, 0x60, 0xba, 0x84, 0x4a, 0xf4, 0x92, 0xec, 0x2c, 0xc4,
    0x44, 0x49, 0xc5, 0x69, 0x7b, 0x32, 0x69, 0x19, 0x70, 0x3b, 0xac, 0x03, 0x1c, 0xae, 0x7f, 0x60,
    0xd7, 0x5a, 0x98, 0x01, 0x82, 0xb1, 0x0a, 0xb7, 0xd5, 0x4b, 0xfe, 0xd3, 0xc9, 0x64, 0x07, 0x3a,
    0x0e, 0xe1, 0x72, 0xf3, 0xda, 0xa6, 0x23, 0x25, 0xaf, 0x02, 0x1a, 0x68, 0xf7, 0x07, 0x51, 0x1a};
/* The seed as base64url without padding. */
#define SEED_TEXT "nWGxne_9WmC6hEr0kuwsxERJxWl7MmkZcDusAxyuf2A"

static char directory[] = "/tmp/conclave-test-voting-XXXXXX";
static char path[64];

static int open_directory(void **state)
{
    (void)state;
    assert_non_null(mkdtemp(directory));
    (void)snprintf(path, sizeof path, "%s/key", directory);
    return 0;
}

static int remove_directory(void **state)
{
    (void)state;
    (void)unlink(path);
    return rmdir(directory);
}

static void write_key(const char *text, mode_t mode)
{
    (void)unlink(path);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL, mode);
    assert_true(fd >= 0);
    assert_int_equal(fchmod(fd, mode), 0); /* independent of the umask */
    assert_int_equal(write(fd, text, strlen(text)), strlen(text));
    assert_int_equal(close(fd), 0);
}

static void assert_key(const char *passphrase)
{
    struct conclave_key key;
    struct conclave_failure failure;
    assert_int_equal(conclave_read_key(path, passphrase, &key, &failure), CONCLAVE_OK);
    assert_int_equal(failure.code, CONCLAVE_OK);
    assert_string_equal(key.member, "ada");
    assert_memory_equal(key.secret_key, secret_key, sizeof secret_key);
    struct conclave_identity identity;
    assert_true(conclave_identify_key(&key, &identity));
    assert_string_equal(identity.member, "ada");
    assert_ptr_equal(identity.secret_key, key.secret_key);
    static const struct conclave_key zeros;
    conclave_wipe_key(&key);
    assert_memory_equal(&key, &zeros, sizeof key);
}

static void assert_no_key(const char *passphrase, enum conclave_code code)
{
    static const struct conclave_key zeros;
    struct conclave_key key;
    struct conclave_failure failure;
    memset(&key, 7, sizeof key);
    assert_int_equal(conclave_read_key(path, passphrase, &key, &failure), code);
    assert_memory_equal(&key, &zeros, sizeof key);
    assert_int_equal(failure.code, code);
    assert_int_not_equal(failure.message[0], '\0');
    assert_int_equal(conclave_read_key(path, passphrase, &key, NULL), code);
}

static void plain_keys_are_read(void **state)
{
    (void)state;
    write_key("conclave-secret-key-v1 ada\n" SEED_TEXT "\n", 0600);
    assert_key(NULL);
    assert_key("ignored");
    write_key("conclave-secret-key-v1 ada\n" SEED_TEXT "\n", 0644);
    assert_no_key(NULL, CONCLAVE_UNAUTHORISED);
    write_key("conclave-secret-key-v1 ada\n", 0600);
    assert_no_key(NULL, CONCLAVE_BAD_REQUEST);
    (void)unlink(path);
    assert_no_key(NULL, CONCLAVE_NOT_FOUND);
}

static void locked_keys_need_their_passphrase(void **state)
{
    (void)state;
    static const struct key_file_cost cheap = {.passes = 1, .memory_kib = 8};
    struct auth_key key;
    auth_key_from_seed(&key, secret_key);
    assert_int_equal(key_file_save(path, "ada", &key, slice_of_text("correct horse"), &cheap),
                     CONCLAVE_OK);
    assert_key("correct horse");
    assert_no_key(NULL, CONCLAVE_KEY_LOCKED);
    assert_no_key("", CONCLAVE_KEY_LOCKED);
    assert_no_key("battery staple", CONCLAVE_BAD_PASSPHRASE);
}

/* {"code": "ok"} */
static const uint8_t reply_ok[] = {0x81, 0xa4, 'c', 'o', 'd', 'e', 0xa2, 'o', 'k'};

/* The client first reads the poll, and this answer says that it is ordinary. */
static const uint8_t ordinary_poll[] = {0x80};

/* An answer of ballot.get: {"index": 7} */
static const uint8_t ballot_at_7[] = {0x81, 0xa5, 'i', 'n', 'd', 'e', 'x', 7};

static void ballots_have_the_protocols_form(void **state)
{
    (void)state;
    static const struct fake_script script[] = {
        {.step = FAKE_ANSWER, .result = PACKED(ordinary_poll)},
        {.step = FAKE_HELLO},
        {.step = FAKE_ANSWER, .result = PACKED(ballot_at_7)},
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    /* {poll: "lunch", answers: [{q: "pizza", a: "no", why: "fat", veto: true}, {q: "soup", a: 300},
     * {q: "tea", review: "approve"}], replaces: 7} */
    static const char body[] = "\x83\xa4poll\xa5lunch\xa7"
                               "answers\x93"
                               "\x84\xa1q\xa5pizza\xa1"
                               "a\xa2no\xa3why\xa3"
                               "fat\xa4veto\xc3"
                               "\x82\xa1q\xa4soup\xa1"
                               "a\xcd\x01\x2c"
                               "\x82\xa1q\xa3tea\xa6review\xa7"
                               "approve\xa8replaces\x07";
    static const struct conclave_answer answers[] = {
        {.question = "pizza", .choice = "no", .why = "fat", .veto = true},
        {.question = "soup", .choice = "300"},
        {.question = "tea", .review = "approve"}};
    struct conclave_key key = {.member = "ada"};
    memcpy(key.secret_key, secret_key, sizeof secret_key);
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(conclave_vote(client, &key, "lunch", answers, 3), CONCLAVE_OK);
    struct conclave_bytes command = conclave_last_command(client);
    assert_non_null(memmem(command.data, command.size, body, sizeof body - 1));
    assert_non_null(memmem(command.data, command.size, "ballot.cast", 11));
    conclave_close(client);
    fake_node_stop(node);
}

/* Returns true if the node's n-th request has these bytes. */
static bool was_sent(struct fake_node *node, size_t n, const char *bytes)
{
    struct slice params = fake_node_params(node, n);
    return memmem(params.data, params.size, bytes, strlen(bytes)) != NULL;
}

/* Expects the outcome of the first ballot to be settled before a second one is sent. Otherwise the
 * cluster could decide the first one later, and so replace the second one. */
static void a_ballot_in_doubt_is_settled_before_the_next(void **state)
{
    (void)state;
    static const struct fake_script script[] = {
        {.step = FAKE_ANSWER, .result = PACKED(ordinary_poll)},
        {.step = FAKE_HELLO},
        {.step = FAKE_ERROR, .text = "not_found"}, /* ballot.get */
        {.step = FAKE_HANG_UP},                    /* received, but not answered */
        {.step = FAKE_ERROR, .text = "not_active"},
        {.step = FAKE_HANG_UP}, /* the first ballot again, still not answered */
        {.step = FAKE_ERROR, .text = "not_active"},
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)},
        {.step = FAKE_HELLO}, /* before the first query on the new connection */
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}}; /* for all further requests */
    static const struct conclave_answer first = {.question = "pizza", .choice = "yes"};
    static const struct conclave_answer second = {.question = "pizza", .choice = "abstain"};
    struct conclave_key key = {.member = "ada"};
    memcpy(key.secret_key, secret_key, sizeof secret_key);
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(conclave_vote(client, &key, "lunch", &first, 1), CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(conclave_vote(client, &key, "lunch", &second, 1), CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(conclave_vote(client, &key, "lunch", &second, 1), CONCLAVE_OK);
    assert_int_equal(conclave_vote(client, &key, "lunch", &second, 1), CONCLAVE_OK);
    assert_int_equal(fake_node_request_count(node), 13);
    for (size_t n = 3; n < 8; n++) {
        assert_true(was_sent(node, n, "yes"));
    }
    assert_true(was_sent(node, 10, "abstain")); /* each follows a ballot.get */
    assert_true(was_sent(node, 12, "abstain"));
    conclave_close(client);
    fake_node_stop(node);
}

/* {"code": "ballot_outdated", "details": {"entry": 9}} */
static const uint8_t reply_outdated[] = {0x82, 0xa4, 'c',  'o', 'd', 'e', 0xaf, 'b', 'a', 'l',
                                         'l',  'o',  't',  '_', 'o', 'u', 't',  'd', 'a', 't',
                                         'e',  'd',  0xa7, 'd', 'e', 't', 'a',  'i', 'l', 's',
                                         0x81, 0xa5, 'e',  'n', 't', 'r', 'y',  9};

/* Votes at a node that first does `first` with the ballot, and then refuses it as outdated. */
static void expect_after(struct fake_script first, enum conclave_code expected,
                         const char *last_replaces)
{
    const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(ordinary_poll)},
                                         {.step = FAKE_HELLO},
                                         {.step = FAKE_ANSWER, .result = PACKED(ballot_at_7)},
                                         first,
                                         {.step = FAKE_ANSWER, .result = PACKED(reply_outdated)},
                                         {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    static const struct conclave_answer answer = {.question = "pizza", .choice = "yes"};
    struct conclave_key key = {.member = "ada"};
    memcpy(key.secret_key, secret_key, sizeof secret_key);
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(conclave_vote(client, &key, "lunch", &answer, 1), expected);
    assert_true(was_sent(node, fake_node_request_count(node) - 1, last_replaces));
    conclave_close(client);
    fake_node_stop(node);
}

static void an_overtaken_ballot_is_signed_anew_but_no_delayed_one(void **)
{
    expect_after((struct fake_script){.step = FAKE_ANSWER, .result = PACKED(reply_outdated)},
                 CONCLAVE_OK, "replaces\x09");
    expect_after((struct fake_script){.step = FAKE_HANG_UP}, CONCLAVE_BALLOT_OUTDATED,
                 "replaces\x07");
}

/* Expects the client to ask for the question's method, and then to send the answer in this form. */
static void expect_options(const char *method, const char *choice, const char *expected,
                           size_t expected_size)
{
    /* {questions: [{question: "logo", method: ..., options: [{}]}]} */
    struct buffer tally;
    buffer_init(&tally, 256);
    codec_write_map(&tally, 1);
    codec_write_text(&tally, "questions");
    codec_write_array(&tally, 1);
    codec_write_map(&tally, 3);
    codec_write_text(&tally, "question");
    codec_write_text(&tally, "logo");
    codec_write_text(&tally, "method");
    codec_write_text(&tally, method);
    codec_write_text(&tally, "options");
    codec_write_array(&tally, 1);
    codec_write_map(&tally, 0);
    const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = buffer_slice(&tally)},
                                         {.step = FAKE_HELLO},
                                         {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    const struct conclave_answer answer = {.question = "logo", .choice = choice};
    struct conclave_key key = {.member = "ada"};
    memcpy(key.secret_key, secret_key, sizeof secret_key);
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(conclave_vote(client, &key, "lunch", &answer, 1), CONCLAVE_OK);
    assert_true(slice_is_text(fake_node_method(node, 0), "poll.get"));
    struct conclave_bytes command = conclave_last_command(client);
    if (memmem(command.data, command.size, expected, expected_size) == NULL) {
        fail_msg("%s: %s is sent in another form", method, choice);
    }
    conclave_close(client);
    fake_node_stop(node);
    buffer_close(&tally);
}

#define EXPECT_OPTIONS(method, choice, expected) \
    expect_options(method, choice, "\xa1" expected, sizeof expected)

static void options_are_sent_as_the_method_wants(void **state)
{
    (void)state;
    EXPECT_OPTIONS("approval", "fox, owl",
                   "a\x92\xa3"
                   "fox\xa3"
                   "owl");
    EXPECT_OPTIONS("approval", "none", "a\x90");
    EXPECT_OPTIONS("ranked", "none", "a\x91\xa4none");
    EXPECT_OPTIONS("ranked", "cat,fox=owl",
                   "a\x92\xa3"
                   "cat\x92\xa3"
                   "fox\xa3"
                   "owl");
    EXPECT_OPTIONS("score", "10:30:7,owl: 300",
                   "a\x82\xa5"
                   "10:30\x07\xa3"
                   "owl\xcd\x01\x2c");
}

static void write_votes(struct buffer *buffer, const char *name, uint64_t heads, uint64_t weight)
{
    codec_write_text(buffer, name);
    codec_write_array(buffer, 2);
    codec_write_u64(buffer, heads);
    codec_write_u64(buffer, weight);
}

/* Writes the fields of a `tally` answer (docs/reference/PROTOCOL.md) that the client reads, without
 * the outcome if `outcome` is NULL. */
static void write_tally(struct buffer *buffer, const char *state, const char *outcome)
{
    codec_write_map(buffer, 3);
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, 9);
    codec_write_text(buffer, "state");
    codec_write_text(buffer, state);
    codec_write_text(buffer, "questions");
    codec_write_array(buffer, 1);
    codec_write_map(buffer, 8);
    write_votes(buffer, "yes", 22, 23);
    write_votes(buffer, "no", 7, 8);
    write_votes(buffer, "abstain", 1, 2);
    write_votes(buffer, "scored", 0, 0);
    codec_write_text(buffer, "score_sum");
    codec_write_u64(buffer, 0);
    codec_write_text(buffer, "ballots");
    codec_write_u64(buffer, 30);
    codec_write_text(buffer, "roll");
    codec_write_map(buffer, 1);
    codec_write_text(buffer, "heads");
    codec_write_u64(buffer, 31);
    codec_write_text(buffer, "verdict");
    codec_write_map(buffer, outcome == NULL ? 1 : 2);
    codec_write_text(buffer, "text");
    codec_write_text(buffer, "22/29 >= 80/100: no");
    if (outcome != NULL) {
        codec_write_text(buffer, "outcome");
        codec_write_text(buffer, outcome);
    }
    assert_int_equal(buffer->status, CONCLAVE_OK);
}

static enum conclave_code read_tally(const char *state, const char *outcome,
                                     struct conclave_tally *tally)
{
    struct buffer answer;
    buffer_init(&answer, 4096);
    write_tally(&answer, state, outcome);
    const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = buffer_slice(&answer)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    enum conclave_code code = conclave_read_tally(client, "lunch", "pizza", tally);
    assert_true(slice_is_text(fake_node_method(node, 0), "tally"));
    assert_int_equal(conclave_last_failure(client)->code, code);
    conclave_close(client);
    fake_node_stop(node);
    buffer_close(&answer);
    return code;
}

static void tallies_are_read(void **state)
{
    (void)state;
    struct conclave_tally tally;
    assert_int_equal(read_tally("open", "failed", &tally), CONCLAVE_OK);
    assert_true(tally.open);
    assert_int_equal(tally.yes.heads, 22);
    assert_int_equal(tally.yes.weight, 23);
    assert_int_equal(tally.no.heads, 7);
    assert_int_equal(tally.abstain.weight, 2);
    assert_int_equal(tally.ballots, 30);
    assert_int_equal(tally.roll_heads, 31);
    assert_string_equal(tally.outcome, "failed");
    assert_string_equal(tally.text, "22/29 >= 80/100: no");
    assert_int_equal(read_tally("closed", "failed", &tally), CONCLAVE_OK);
    assert_false(tally.open);
    /* answers that violate the protocol */
    assert_int_equal(read_tally("open", NULL, &tally), CONCLAVE_INTERNAL);
    assert_int_equal(tally.yes.heads, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plain_keys_are_read),
        cmocka_unit_test(locked_keys_need_their_passphrase),
        cmocka_unit_test(ballots_have_the_protocols_form),
        cmocka_unit_test(an_overtaken_ballot_is_signed_anew_but_no_delayed_one),
        cmocka_unit_test(a_ballot_in_doubt_is_settled_before_the_next),
        cmocka_unit_test(options_are_sent_as_the_method_wants),
        cmocka_unit_test(tallies_are_read),
    };
    return cmocka_run_group_tests(tests, open_directory, remove_directory);
}
