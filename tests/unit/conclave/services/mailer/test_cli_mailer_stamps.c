/* Tests how two copies of a mailbox are stamped and merged. The expected copies are written by
 * hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/answer/fields.h"
#include "common/base/numbers.h"
#include "tools/conclave/services/mailer/records.h"
#include "tools/conclave/services/mailer/stamps.h"

static struct scope scope;

static int end(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

/* Parses JSON that has ' in the place of ". */
static struct answer box(const char *text)
{
    char json[512];
    size_t size = strlen(text);
    assert_true(size < sizeof json);
    memcpy(json, text, size + 1);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    struct answer fields = answer_own(&scope, json_loads(json, 0, NULL));
    assert_non_null(fields.json);
    return fields;
}

/* Returns the copy that a host has after it has changed `before` to `text`. */
static struct answer change(struct answer before, const char *text, uint64_t now_ms)
{
    struct answer after = box(text);
    json_t *stamps = json_deep_copy(answer_field_object(before, "stamps").json);
    assert_int_equal(json_object_set_new(after.json, "stamps", stamps), 0);
    assert_true(stamps_update(answer_at(after, "stamps"), before, after, now_ms));
    return after;
}

/* Checks that both hosts get the expected copy, and that merging again changes nothing. */
static void check_merge(struct answer first, struct answer second, const char *expected)
{
    const struct answer copies[] = {first, second};
    for (size_t i = 0; i < 2; i++) {
        struct answer merged = answer_own(&scope, json_deep_copy(copies[i].json));
        (void)stamps_merge(merged, copies[1 - i]);
        assert_false(stamps_merge(merged, copies[1 - i]));
        (void)json_object_del(merged.json, "stamps");
        if (answer_count(merged, "letters") == 0) {
            (void)json_object_del(merged.json, "letters");
        }
        assert_true(json_equal(merged.json, box(expected).json));
    }
}

static void a_later_letter_does_not_undo_an_address(void **state)
{
    (void)state;
    struct answer both = change(box("{}"), "{'address': 'a@x'}", 10);
    struct answer sender = change(both, "{'address': 'a@x', 'letters': [{'id': 'l'}]}", 30);
    check_merge(change(both, "{'address': 'b@x'}", 20), sender,
                "{'address': 'b@x', 'letters': [{'id': 'l'}]}");
    check_merge(change(both, "{}", 20), sender, "{'letters': [{'id': 'l'}]}");
}

static void a_change_wins_although_the_clock_is_behind(void **state)
{
    (void)state;
    struct answer ahead = change(box("{}"), "{'address': 'a@x'}", 5000);
    check_merge(ahead, change(ahead, "{'address': 'b@x'}", 10), "{'address': 'b@x'}");
}

static void an_empty_mailbox_deletes_nothing(void **state)
{
    (void)state;
    struct answer released = box("{'address': 'a@x', 'choices': {'votes': 'off'}}");
    struct answer empty = change(box("{}"), "{'choices': {}, 'later': 1}", 10);
    check_merge(released, empty, "{'address': 'a@x', 'choices': {'votes': 'off'}, 'later': 1}");
}

static void a_sent_letter_stays_sent_when_its_tombstone_is_gone(void **state)
{
    (void)state;
    struct answer away = change(box("{}"), "{'letters': [{'id': 'sent'}, {'id': 'waits'}]}", 10);
    struct answer sent = change(away, "{'letters': [{'id': 'waits'}]}", 20);
    assert_true(stamps_know_letter(sent, "sent"));
    check_merge(away, sent, "{'letters': [{'id': 'waits'}]}");
    check_merge(change(away, "{'letters': [{'id': 'sent', 'at': 1}, {'id': 'waits'}]}", 30), sent,
                "{'letters': [{'id': 'waits'}]}");
    struct answer later = change(sent, "{'zone': 'UTC', 'letters': [{'id': 'waits'}]}", 4 * DAY_MS);
    assert_false(stamps_know_letter(later, "sent"));
    check_merge(away, later, "{'zone': 'UTC', 'letters': [{'id': 'waits'}]}");
}

/* Reads a file of the directory, and deletes it. */
static struct answer take(const char *directory, const char *name)
{
    const char *path = scope_format(&scope, "%s/%s.json", directory, name);
    struct answer file = answer_own(&scope, json_load_file(path, 0, NULL));
    assert_int_equal(unlink(path), 0);
    return file;
}

static void a_backup_merges_into_a_surviving_directory(void **state)
{
    static const char *const rest[] = {"LOCK", "mailbox", "member", "undelivered", ""};
    static struct cli cli;
    char directory[] = "/tmp/conclave-records-XXXXXX";
    (void)state;
    assert_non_null(mkdtemp(directory));
    struct answer survivor = box("{'#relay': {'given': 1, 'ca': 'old'}, '#offsite': {'given': 5},"
                                 "'ada': {'zone': 'UTC', 'stamps': {'address': 9, 'zone': 2}}}");
    struct answer backup = box("{'#relay': {'given': 2}, '#offsite': {'given': 4, 'old': 1},"
                               "'ada': {'address': 'a@x.org', 'zone': 'CET',"
                               "        'stamps': {'address': 3, 'zone': 3}},"
                               "'bob': {'address': 'b@x.org'},"
                               "'../out': {'zone': 'UTC'}, '#first': {'given': 1}}");
    assert_int_equal(records_store(&cli, directory, survivor), 0);
    assert_int_equal(records_store(&cli, directory, backup), 0);
    assert_true(json_equal(take(directory, "relay").json, box("{'given': 2}").json));
    assert_true(json_equal(take(directory, "offsite").json, box("{'given': 5}").json));
    assert_string_equal(answer_format(take(directory, "mailbox/ada"), "{address}/{zone}"), "/CET");
    assert_true(answer_is(take(directory, "mailbox/bob"), "address", "b@x.org"));
    for (size_t i = 0; i < sizeof rest / sizeof rest[0]; i++) { /* nothing else was written */
        assert_int_equal(remove(scope_format(&scope, "%s/%s", directory, rest[i])), 0);
    }
    scope_clear(&cli.scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_later_letter_does_not_undo_an_address),
        cmocka_unit_test(a_change_wins_although_the_clock_is_behind),
        cmocka_unit_test(an_empty_mailbox_deletes_nothing),
        cmocka_unit_test(a_sent_letter_stays_sent_when_its_tombstone_is_gone),
        cmocka_unit_test(a_backup_merges_into_a_surviving_directory),
    };
    return cmocka_run_group_tests(tests, NULL, end);
}
