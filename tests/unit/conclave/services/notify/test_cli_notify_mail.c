/* Tests who is blamed for a mail that fails, the queue, and international addresses. The replies
 * are modelled on those of Postfix, Exim, Microsoft 365, Gmail and Amazon SES. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/clock.h"
#include "common/base/numbers.h"
#include "support/scratch.h"
#include "tools/conclave/services/notify/queue.h"

#define ADA      "ada@example.org"
#define START_MS UINT64_C(1797861600000)

static struct scope texts;

static int clear_texts(void **state)
{
    (void)state;
    scope_clear(&texts);
    return 0;
}

static struct send_result judge(enum smtp_step step, const char *reply)
{
    return refusal_of_smtp(&texts, &(struct smtp_failure){step, reply}, ADA);
}

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): long replies take two lines */
static void a_bad_recipient_is_given_up(void **state)
{
    (void)state;
    static const char *const replies[] = {
        "550 5.1.1 <ada@example.org>: Recipient address rejected: User unknown in local recipient "
        "table\r\n",
        "501 5.1.3 Bad recipient address syntax\r\n",
        "556 5.1.10 <ada@example.org>: Recipient address rejected: Domain example.org does not "
        "accept mail (nullMX)\r\n",
        "550-5.1.1 The email account that you tried to reach does not exist.\r\n550 5.1.1 "
        "gsmtp\r\n",
        "550 5.2.1 The email account that you tried to reach is disabled.\r\n",
        "550 Unrouteable address\r\n",
        "550 No Such User Here\r\n",
        "501 Invalid RCPT TO address provided\r\n"};
    for (size_t i = 0; i < sizeof replies / sizeof replies[0]; i++) {
        assert_int_equal(judge(SMTP_RECIPIENT, replies[i]).outcome, SEND_REFUSED);
        assert_int_equal(judge(SMTP_SESSION, replies[i]).outcome, SEND_FAILED);
        assert_int_equal(judge(SMTP_DATA, replies[i]).outcome, SEND_FAILED);
    }
    const struct smtp_failure unknown = {SMTP_RECIPIENT, "550 5.1.1 <Sender@example.org> unknown"};
    assert_int_equal(refusal_of_smtp(&texts, &unknown, "sender@example.org").outcome, SEND_REFUSED);
}

static void other_replies_lose_no_mail(void **state)
{
    (void)state;
    static const char *const replies[] = {
        "504 5.5.2 <host>: Helo command rejected: need fully-qualified hostname\r\n",
        "550 5.1.0 <vote@example.org>: Sender address rejected: User unknown in local recipient "
        "table\r\n",
        "554 5.7.1 <ada@example.org>: Recipient address rejected: Access denied\r\n",
        "550 relay not permitted\r\n",
        "550-Verification failed for <vote@example.org>\r\n550-Unrouteable address\r\n550 Sender "
        "verify failed\r\n",
        "550 5.1.8 Access denied, bad outbound sender AS(42004)\r\n",
        "550 5.1.90 Your message can't be sent because you've reached your daily limit\r\n",
        "554 5.2.252 SendAsDenied\r\n",
        "550 5.4.5 Daily user sending quota exceeded.\r\n",
        "450 4.2.1 Peak SMTP relay limit exceeded for customer.\r\n",
        "554 Message rejected: Email address is not verified.\r\n",
        "454 Throttling failure: Daily message quota exceeded\r\n",
        "550\r\n",
        "response reading failed",
        ""};
    for (size_t i = 0; i < sizeof replies / sizeof replies[0]; i++) {
        struct send_result result = judge(SMTP_RECIPIENT, replies[i]);
        assert_false(result.silent);
        unsigned attempts = 24; /* as a release may have stored it */
        for (unsigned round = 0; round < 1000; round++) {
            assert_in_range(send_count_failure(&result, &attempts), 1, HOUR_MS);
        }
    }
}
/* NOLINTEND(bugprone-suspicious-missing-comma) */

static void a_full_mailbox_is_tried_for_some_time(void **state)
{
    (void)state;
    struct send_result result = judge(SMTP_RECIPIENT, "452 4.2.2 over quota\r\n");
    unsigned attempts = 0;
    while (send_count_failure(&result, &attempts) > 0) {
        assert_true(attempts < 100);
    }
    assert_int_equal(attempts, 25);
}

static void the_words_are_safe_for_a_log(void **state)
{
    (void)state;
    assert_string_equal(
        refusal_words(&texts,
                      "550-<ADA@Example.org> \x1b[2J\xc3\xa4\r\n550 (#5.7.1) bad URL "
                      "https://x.org/join#AAECAwQFBgcICQoLDA0ODw.\r\n",
                      ADA),
        "550-<RECIPIENT> ?[2J?? 550 (#5.7.1) bad URL https://x.org/join#SECRET.");
    char endless[4096] = "";
    memset(endless, 'x', sizeof endless - 1);
    assert_in_range(strlen(refusal_words(&texts, endless, "x")), 400, REFUSAL_BYTES - 1);
}

static void sendmail_is_judged_by_its_status(void **state)
{
    (void)state;
    for (int status = -1; status < 256; status++) { /* sysexits.h: 67 is "addressee unknown" */
        assert_int_equal(refusal_of_sendmail(&texts, status, "no", ADA).outcome,
                         status == 67 ? SEND_REFUSED : SEND_FAILED);
    }
    assert_true(refusal_of_sendmail(&texts, 78, "no account", ADA).silent);
    assert_false(refusal_of_sendmail(&texts, 75, "later", ADA).silent);
}

/* --- The queue, with a sendmail that ends with the status that is the recipient's name --- */

struct fixture {
    char directory[SCRATCH_PATH_BYTES], program[SCRATCH_PATH_BYTES];
    struct relay_settings settings;
    struct queue queue;
};

static int open_queue(void **state)
{
    static struct fixture fixture;
    scratch_make(fixture.directory);
    scratch_join(fixture.program, fixture.directory, "sendmail");
    FILE *file = fopen(fixture.program, "w");
    assert_non_null(file);
    fputs("#!/bin/sh\necho \"$*\" >&2; exit \"${5%@*}\"\n", file);
    assert_int_equal(fclose(file) + chmod(fixture.program, 0700), 0);
    fixture.settings = (struct relay_settings){
        .url = "sendmail", .from = "vote@example.org", .program = fixture.program};
    assert_true(queue_open(&fixture.queue, stderr));
    assert_false(queue_is_ready(&fixture.queue));
    assert_null(queue_use_relay(&fixture.queue, &fixture.settings));
    *state = &fixture;
    return 0;
}

static int close_queue(void **state)
{
    struct fixture *fixture = *state;
    queue_close(&fixture->queue);
    scratch_remove(fixture->directory);
    return 0;
}

static void begin_mail(struct queue *queue, const char *to, unsigned attempts)
{
    const struct mime_mail mail = {.to = to, .subject = "Tea", .id = "1", .body = "Now.\n"};
    assert_true(queue_is_ready(queue));
    assert_true(queue_send(queue, &mail, attempts, false));
}

/* Makes an attempt, and returns since when mail is stuck. */
static uint64_t attempt(struct queue *queue, const char *to, unsigned attempts, uint64_t now_ms)
{
    begin_mail(queue, to, attempts);
    (void)queue_finish(queue, now_ms);
    return queue_stuck(queue, now_ms).since_ms;
}

static void mail_is_stuck_until_one_is_accepted(void **state)
{
    struct queue *queue = &((struct fixture *)*state)->queue;
    assert_int_equal(attempt(queue, "67@example.org", 0, START_MS), 0);
    assert_int_equal(attempt(queue, "75@example.org", 0, START_MS + 1), START_MS + 1);
    assert_int_equal(attempt(queue, "75@example.org", 1, START_MS + HOUR_MS), START_MS + 1);
    assert_string_equal(queue_stuck(queue, START_MS + HOUR_MS).words,
                        "it ended with exit status 75: -i -f vote@example.org -- RECIPIENT");
    assert_int_equal(queue_stuck(queue, START_MS + 24 * HOUR_MS).since_ms, 0); /* none is left */
    assert_int_equal(attempt(queue, "0@example.org", 0, START_MS + HOUR_MS), 0);
    /* One bad mail raises no second alarm. */
    assert_int_equal(attempt(queue, "75@example.org", 2, START_MS + HOUR_MS), 0);
}

static void an_unconfirmed_address_counts_only_if_the_relay_takes_no_mail(void **state)
{
    struct queue *queue = &((struct fixture *)*state)->queue;
    struct mime_mail mail = {.to = "75@example.org", .subject = "Tea", .id = "1", .body = "Now.\n"};
    assert_true(queue_send(queue, &mail, 0, true));
    assert_int_equal(queue_finish(queue, START_MS).outcome, SEND_FAILED);
    assert_int_equal(queue_stuck(queue, START_MS).since_ms, 0);
    mail.to = "78@example.org"; /* EX_CONFIG */
    assert_true(queue_send(queue, &mail, 0, true));
    (void)queue_finish(queue, START_MS);
    assert_int_equal(queue_stuck(queue, START_MS).since_ms, START_MS);
}

/* Makes an attempt even during a pause, and returns the pause that follows it. */
static uint64_t pause_after(struct queue *queue, const char *to, unsigned attempts,
                            bool is_unconfirmed)
{
    const struct mime_mail mail = {.to = to, .subject = "Tea", .id = "1", .body = "Now.\n"};
    queue->pause_ms = 0;
    uint64_t began_ms = monotonic_now_ms();
    assert_true(queue_send(queue, &mail, attempts, is_unconfirmed));
    (void)queue_finish(queue, START_MS);
    return queue->pause_ms == 0 ? 0 : queue->pause_ms - began_ms;
}

static void refusals_in_a_row_pause_the_queue_for_growing_times(void **state)
{
    struct queue *queue = &((struct fixture *)*state)->queue;
    assert_int_equal(pause_after(queue, "0@example.org", 0, false), 0);
    static const uint64_t least_ms[] = {5000, 10000, 20000, 40000, 80000, 160000, 160000};
    for (unsigned round = 0; round < sizeof least_ms / sizeof least_ms[0]; round++) {
        for (unsigned i = 0; i < 4; i++) {
            (void)pause_after(queue, "75@example.org", round, false);
        }
        assert_true(pause_after(queue, "75@example.org", round, false) >= least_ms[round]);
    }
    assert_int_equal(pause_after(queue, "0@example.org", 7, false), 0);
    assert_int_equal(pause_after(queue, "75@example.org", 0, false), 0);
}

static void bad_addresses_do_not_hold_up_other_mails(void **state)
{
    struct queue *queue = &((struct fixture *)*state)->queue;
    for (unsigned kind = 0; kind < 3; kind++) { /* unknown, unconfirmed, and known to fail */
        assert_int_equal(pause_after(queue, "0@example.org", 0, false), 0);
        for (unsigned i = 0; i < 9; i++) {
            const char *to = kind == 0 ? "67@example.org" : "75@example.org";
            assert_int_equal(pause_after(queue, to, kind == 2, kind == 1), 0);
        }
    }
}

static void the_relay_can_be_replaced_during_a_mail(void **state)
{
    struct fixture *fixture = *state;
    struct queue *queue = &fixture->queue;
    begin_mail(queue, "78@example.org", 0);
    assert_null(queue_use_relay(queue, NULL));
    assert_non_null(queue_use_relay(queue, &(struct relay_settings){.url = "https://example.org"}));
    assert_null(queue_use_relay(queue, &fixture->settings));
    assert_int_equal(queue_finish(queue, START_MS).outcome, SEND_FAILED);
    /* The failure of the former relay does not count against this one. */
    assert_int_equal(queue_stuck(queue, START_MS).since_ms, 0);
    assert_int_equal(attempt(queue, "0@example.org", 0, START_MS), 0);
}

/* --- Addresses. The ASCII forms are from Python's codec "punycode". --- */

static void domains_are_international(void **state)
{
    (void)state;
    static const char *const forms[][2] = {
        {"ada@bücher.example", "ada@xn--bcher-kva.example"},
        {"Ada@BÜCHER.Example", "Ada@xn--bcher-kva.example"},
        {"ada@bu\u0308cher.example", "ada@xn--bcher-kva.example"},
        {"ada@faß.de", "ada@xn--fa-hia.de"},
        {"ada@пример.рф", "ada@xn--e1afmkfd.xn--p1ai"},
        {"ada@例え。テスト", "ada@xn--r8jz45g.xn--zckzah"},
        {"Ada@Example.org", "Ada@Example.org"}};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        assert_true(mime_is_public_address(forms[i][0]));
        assert_string_equal(mime_ascii_address(&texts, forms[i][0]), forms[i][1]);
        assert_true(mime_same_address(&texts, forms[i][0], forms[i][1]));
    }
    assert_false(mime_same_address(&texts, "ada@faß.de", "ada@fass.de"));
    assert_string_equal(mime_address_problem("zoë@example.org"),
                        "only the part after the @ may have international characters");
    /* Wide characters become "@", "/" and digits. */
    static const char *const wrong[] = {
        "a@b\uff20ü.org",    "a@b\uff0fü.org", "a@\uff11.1.1.\uff11",
        "a@ü.org\r\nBcc: b", "a@ü .org",       "a@\xff.org",
        "a@\u00ad",          "a@ü..org",       "a@"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_false(mime_is_public_address(wrong[i]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bad_recipient_is_given_up),
        cmocka_unit_test(other_replies_lose_no_mail),
        cmocka_unit_test(a_full_mailbox_is_tried_for_some_time),
        cmocka_unit_test(the_words_are_safe_for_a_log),
        cmocka_unit_test(sendmail_is_judged_by_its_status),
        cmocka_unit_test_setup_teardown(mail_is_stuck_until_one_is_accepted, open_queue,
                                        close_queue),
        cmocka_unit_test_setup_teardown(
            an_unconfirmed_address_counts_only_if_the_relay_takes_no_mail, open_queue, close_queue),
        cmocka_unit_test_setup_teardown(the_relay_can_be_replaced_during_a_mail, open_queue,
                                        close_queue),
        cmocka_unit_test_setup_teardown(refusals_in_a_row_pause_the_queue_for_growing_times,
                                        open_queue, close_queue),
        cmocka_unit_test_setup_teardown(bad_addresses_do_not_hold_up_other_mails, open_queue,
                                        close_queue),
        cmocka_unit_test(domains_are_international),
    };
    return cmocka_run_group_tests(tests, NULL, clear_texts);
}
