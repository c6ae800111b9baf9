/* Tests the messages of `conclave notify`: their format, their signature, and when a failed
 * delivery is retried. The example of a signature is from the tests of Standard Webhooks
 * (github.com/standard-webhooks/standard-webhooks, libraries/go/webhook_test.go). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "client/words/catalogue.h"
#include "common/json/convert.h"
#include "support/scratch.h"
#include "tools/conclave/services/notify/message.h"
#include "tools/conclave/shell/frame/program.h"
#include "tools/conclave/services/notify/send.h"

#define MONDAY_MS UINT64_C(1797861600000) /* 21 December 2026, 14:00 UTC, 15:00 in Berlin */

static struct scope texts;

static int clear_texts(void **state)
{
    (void)state;
    scope_clear(&texts);
    return 0;
}

static void webhooks_are_signed_by_the_standard(void **state)
{
    (void)state;
    struct signature_secret secret;
    char signature[SIGNATURE_BYTES];
    assert_true(
        signature_parse_secret(slice_of_text("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n"), &secret));
    assert_int_equal(secret.size, 24);
    signature_make(&secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330,
                   slice_of_text("{\"test\": 2432232314}"), signature);
    assert_string_equal(signature, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

static void bad_secrets_are_refused(void **state)
{
    (void)state;
    static const char *const wrong[] = {"", "whsec_", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
                                        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaS",
                                        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2La"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct signature_secret secret;
        assert_false(signature_parse_secret(slice_of_text(wrong[i]), &secret));
        assert_int_equal(secret.size, 0);
    }
}

/* Makes a message with one item, whose title tries to inject a header into the mail. */
static json_t *make(void)
{
    json_t *items = json_pack("[{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s}]", "kind", "vote", "id",
                              "lunch", "on", "", "title", "Käse\nBcc: eve@example.org\n", "detail",
                              "", "since", "1797861600000", "due", "1797865200000", "change",
                              "new");
    json_t *message = message_make("00ff", "ada", answer_borrow(&texts, items), MONDAY_MS);
    assert_non_null(message);
    json_decref(items);
    return message;
}

/* CloudEvents 1.0.2 requires id, source, specversion and type. */
static void a_message_is_a_cloud_event(void **state)
{
    (void)state;
    json_t *message = make();
    json_t *other = make();
    assert_string_equal(convert_text(message, "specversion"), "1.0");
    assert_string_equal(convert_text(message, "source"), "/conclave/00ff");
    assert_string_equal(convert_text(message, "type"), "conclave.todo");
    assert_string_equal(convert_text(message, "subject"), "ada");
    assert_string_equal(convert_text(message, "time"), "2026-12-21T14:00:00.000Z");
    assert_int_equal(strlen(message_id(message)), 4 + 32);
    assert_string_not_equal(message_id(message), message_id(other));
    const json_t *item = json_array_get(message_items(message), 0);
    assert_string_equal(convert_text(item, "command"), "conclave vote lunch");
    assert_string_equal(convert_text(item, "what"), "vote");
    json_decref(message);
    json_decref(other);
}

static void expect_text(const json_t *message, size_t items_max, const char *expected)
{
    assert_string_equal(message_text(answer_borrow(&texts, message), items_max), expected);
}

static void a_short_text_names_every_vote(void **state)
{
    (void)state;
    json_t *items = json_pack("[{s:s, s:s, s:s}, {s:s, s:s, s:s}, {s:s, s:s, s:s}]", "kind", "task",
                              "id", "1", "title", "Cups", "kind", "vote", "id", "tea", "title",
                              "Tea", "kind", "vote", "id", "budget", "title", "Budget");
    json_t *message = message_make("00ff", "ada", answer_borrow(&texts, items), MONDAY_MS);
    expect_text(message, 2,
                "Your vote is missing: Tea\n  conclave vote tea\nYour vote is missing: Budget\n  "
                "conclave vote budget\n"
                "and 1 more: conclave todo\n");
    expect_text(message, 1,
                "Your vote is missing: Tea\n  conclave vote tea\nand 2 more: conclave todo\nmore "
                "votes: budget\n");
    json_decref(message);
    json_decref(items);
}

static void titles_stay_on_their_line(void **state)
{
    (void)state;
    json_t *message = make();
    assert_true(hours_use_zone("Europe/Berlin"));
    expect_text(message, 20,
                "Your vote is missing: Käse Bcc: eve@example.org \n"
                "  closes Monday, 21 December 2026, 16:00 CET\n"
                "  conclave vote lunch\n");
    json_decref(message);
}

/* U+009B begins an escape sequence of a terminal, and U+202E reverses the text after it. */
static void titles_cannot_control_a_terminal(void **state)
{
    (void)state;
    json_t *items = json_pack("[{s:s, s:s, s:s}]", "kind", "vote", "id", "lunch", "title",
                              "a\xc2\x9b"
                              "31mb\u202ec\033d");
    json_t *message = message_make("00ff", "ada", answer_borrow(&texts, items), MONDAY_MS);
    expect_text(message, 20,
                "Your vote is missing: a\\u009b31mb\\u202ec\\x1bd\n"
                "  conclave vote lunch\n");
    json_decref(message);
    json_decref(items);
}

static void a_mail_has_our_headers_only(void **state)
{
    (void)state;
    json_t *message = make();
    char expected[1024];
    const struct recipient ada = {.target = "ada@example.org", .from = "vote@example.org"};
    const struct mime_mail parts = message_mail(answer_borrow(&texts, message), &ada, MONDAY_MS);
    const char *mail = mime_write(&texts, &parts);
    (void)snprintf(expected, sizeof expected,
                   "From: Conclave\n <vote@example.org>\n"
                   "To: ada@example.org\n"
                   "Subject: =?UTF-8?B?Q29uY2xhdmU6IEvDpHNlIEJjYzogZXZlQGV4YW1wbGUub3JnIA==?=\n"
                   "Date: Mon, 21 Dec 2026 14:00:00 +0000\n"
                   "Message-ID: <%s@example.org>\n"
                   "Auto-Submitted: auto-generated\n"
                   "MIME-Version: 1.0\n"
                   "Content-Type: text/plain; charset=UTF-8\n"
                   "Content-Transfer-Encoding: quoted-printable\n\n"
                   "For ada:\n\n"
                   "Your vote is missing: K=C3=A4se Bcc: eve@example.org=20\n",
                   message_id(message));
    assert_memory_equal(mail, expected, strlen(expected));
    json_decref(message);
}

/* The subject has 20 letters of two bytes, and the first encoded word has room for 39 bytes. The
 * expected words are from `printf ż%.0s {1..19} | base64`. */
static void a_translated_subject_stays_ascii(void **state)
{
    (void)state;
    struct scope scope = {0};
    char directory[SCRATCH_PATH_BYTES];
    char path[SCRATCH_PATH_BYTES];
    scratch_make(directory);
    scratch_join(path, directory, "words.json");
    json_t *translation = json_pack("{s:s, s:s}", "todo.mail_subject", "{text}",
                                    "todo.waiting_other", "żżżżżżżżżżżżżżżżżżżż");
    assert_int_equal(json_dump_file(scope_json(&scope, translation), path, 0), 0);
    assert_null(catalogue_load(&scope, path));
    scratch_remove(directory);
    const struct recipient ada = {.target = "ada@example.org"};
    const struct mime_mail parts = message_mail(answer_borrow(&scope, NULL), &ada, 0);
    const char *mail = mime_write(&scope, &parts);
    assert_non_null(
        strstr(mail, "\nSubject: =?UTF-8?B?xbzFvMW8xbzFvMW8xbzFvMW8xbzFvMW8xbzFvMW8xbzFvMW8xbw=?=\n"
                     " =?UTF-8?B?xbw=?=\nDate: "));
    scope_clear(&scope);
}

static void some_failures_are_final(void **state)
{
    (void)state;
    static const struct {
        unsigned status;
        enum send_outcome outcome;
    } cases[] = {{200, SEND_DONE},    {204, SEND_DONE},    {302, SEND_FAILED},  {400, SEND_REFUSED},
                 {404, SEND_REFUSED}, {408, SEND_FAILED},  {410, SEND_REFUSED}, {425, SEND_FAILED},
                 {429, SEND_FAILED},  {499, SEND_REFUSED}, {500, SEND_FAILED},  {503, SEND_FAILED}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(send_http_outcome(cases[i].status), cases[i].outcome);
    }
}

static void retries_become_rarer_and_end(void **state)
{
    (void)state;
    uint64_t total_ms = 0;
    unsigned attempts = 1;
    assert_int_equal(send_retry_ms(1, 0, 0), 10000);
    assert_int_equal(send_retry_ms(1, 0, 4999), 5001);
    assert_int_equal(send_retry_ms(4, 0, 0), 80000);
    assert_int_equal(send_retry_ms(20, 0, 0), 6 * 3600000);
    assert_int_equal(send_retry_ms(1, 60000, 0), 60000);             /* Retry-After: 60 */
    assert_int_equal(send_retry_ms(1, UINT64_MAX, 0), 24 * 3600000); /* at most a day */
    for (uint64_t wait_ms; (wait_ms = send_retry_ms(attempts, 0, 0)) != 0; attempts++) {
        total_ms += wait_ms;
    }
    assert_in_range(total_ms / 3600000, 72, 96);
}

static const char *run_program(struct scope *scope, const char *const *words,
                               const char *const *variables, struct slice input,
                               uint64_t timeout_ms)
{
    const struct program_options options = {
        .words = words, .variables = variables, .input = input, .timeout_ms = timeout_ms};
    struct program program;
    const char *problem = program_start(scope, &options, &program);
    if (problem != NULL) {
        return problem;
    }
    program_wait(&program);
    return program_problem(scope, &program);
}

static void programs_get_input_and_variables(void **state)
{
    (void)state;
    static const char *const variables[] = {"GIVEN=$(false) ;", NULL};
    const char *const right[] = {
        "sh", "-c", "test \"$(cat)\" = \"$GIVEN\" && test \"$GIVEN_TOO\" = kept", NULL};
    const char *const wrong[] = {"sh", "-c", "exit 3", NULL};
    const char *const missing[] = {"/no/such/program", NULL};
    const char *const endless[] = {"sh", "-c", "sleep 100 & wait", NULL};
    struct scope scope = {0};
    assert_int_equal(setenv("GIVEN", "inherited", 1), 0);
    assert_int_equal(setenv("GIVEN_TOO", "kept", 1), 0);
    assert_null(run_program(&scope, right, variables, slice_of_text("$(false) ;"), 60000));
    assert_string_equal(run_program(&scope, wrong, variables, slice_of_text("unread"), 60000),
                        "it ended with exit status 3");
    assert_string_equal(run_program(&scope, missing, variables, slice_of_text(""), 60000),
                        "/no/such/program cannot be run: No such file or directory");
    assert_string_equal(run_program(&scope, endless, variables, slice_of_text(""), 50),
                        "it did not end within 50ms");
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(webhooks_are_signed_by_the_standard),
        cmocka_unit_test(bad_secrets_are_refused),
        cmocka_unit_test(a_message_is_a_cloud_event),
        cmocka_unit_test(a_short_text_names_every_vote),
        cmocka_unit_test(titles_stay_on_their_line),
        cmocka_unit_test(titles_cannot_control_a_terminal),
        cmocka_unit_test(a_mail_has_our_headers_only),
        cmocka_unit_test(a_translated_subject_stays_ascii),
        cmocka_unit_test(some_failures_are_final),
        cmocka_unit_test(retries_become_rarer_and_end),
        cmocka_unit_test(programs_get_input_and_variables),
    };
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, clear_texts);
}
