/* Tests the configuration file of `conclave notify`: its settings, and the messages about
 * mistakes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "tools/conclave/services/notify/config.h"
#include "support/scratch.h"

static char directory[SCRATCH_PATH_BYTES];
static char path[SCRATCH_PATH_BYTES];

static int start(void **state)
{
    (void)state;
    scratch_make(directory);
    scratch_join(path, directory, "notify.ini");
    return 0;
}

static int end(void **state)
{
    (void)state;
    scratch_remove(directory);
    return 0;
}

static void write_file(const char *name, const char *text, mode_t mode)
{
    FILE *file = fopen(name, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(chmod(name, mode), 0);
}

static void members_have_settings_of_everybody_and_their_own(void **state)
{
    (void)state;
    struct config config;
    struct scope scope = {0};
    char secret[SCRATCH_PATH_BYTES];
    char text[2048];
    scratch_join(secret, directory, "secret");
    write_file(secret, "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n", 0600);
    (void)snprintf(text, sizeof text,
                   "\xef\xbb\xbf[*]\nzone = Europe/Berlin\nquiet_hours = 22:00-07:00\n"
                   "webhook = https://example.org/hook\nsecret = %s\n\n"
                   "; a comment\n[bob]\n  mail = bob@example.org\n"
                   "[a23456789-123456789-123456789-123456789-123456789-123456789-1234]\n"
                   "digest = 08:00\nquiet_hours = 23:00-06:30\n",
                   secret);
    write_file(path, text, 0644);
    assert_null(config_read(&scope, path, &config));
    scope_clear(&scope);
    assert_int_equal(config.count, 2);
    const struct recipient *ada = &config.recipients[0];
    const struct recipient *bob = &config.recipients[1];
    assert_int_equal(strlen(ada->member), 64);
    assert_string_equal(ada->target, "https://example.org/hook");
    assert_int_equal(ada->secret.size, 24);
    assert_int_equal(ada->digest, 8 * 60);
    assert_int_equal(ada->quiet.until, 6 * 60 + 30);
    assert_string_equal(bob->member, "bob");
    assert_int_equal(bob->channel, RECIPIENT_MAIL);
    assert_int_equal(bob->secret.size, 0);
    assert_int_equal(bob->digest, RECIPIENT_NO_DIGEST);
    assert_int_equal(bob->quiet.until, 7 * 60);
    assert_string_equal(bob->zone, "Europe/Berlin");
    config_close(&config);
}

static void values_are_taken_whole(void **state)
{
    (void)state;
    struct config config;
    struct scope scope = {};
    const char *command = "\"/opt/my bell\" 'a ; b' \"task #1\"; log";
    const char *url = scope_format(&scope, "https://example.org/workflows/%0250d", 7);
    write_file(
        path,
        scope_format(
            &scope,
            "[#all]\nteams = %s\n[ada]\ncommand = %s\n[bob]\nmail = bob@example.org # at work\n",
            url, command),
        0644);
    assert_null(config_read(&scope, path, &config));
    assert_string_equal(config.recipients[0].target, url);
    assert_string_equal(config.recipients[1].target, command);
    assert_string_equal(config.recipients[2].target, "bob@example.org");
    config_close(&config);
    scope_clear(&scope);
}

static void mistakes_are_named_with_their_line(void **state)
{
    (void)state;
    static const struct {
        const char *text, *problem;
    } cases[] = {
        {"", " names no member: write a section such as [ada]"},
        {"mail = a@b\n", ":1: the key \"mail\" stands before any [section]"},
        {"[ada]\n; Wei\xdf\n", ":2: byte 0xdf is not valid UTF-8: save the file as UTF-8"},
        {"[ada]\ncommand = ring ; log\n",
         ":2: command: \" ;\" could begin a comment or a second command: put a comment on a line "
         "of its own, or remove the blank before the semicolon"},
        {"[ada]\nmail = a@b\ncommand = ring\n",
         ":3: command: this section says already how to notify, and can have only one way"},
        {"[ada\n", ":1: a section is written [name], on a line of its own"},
        {"[ada]\nnonsense\n", ":2: this is neither [section] nor key = value"},
        {"[a b]\n", ":1: a b: this is not the id of a member"},
        {"[ada]\nmial = a@b\n", ":2: mial: there is no such key (did you mean \"mail\"?)"},
        {"[ada]\nmail = a@b\nmail = a@c\n", ":3: mail: it was set in this section already"},
        {"[ada]\nmail = a@b, c@d\n", ":2: mail: it must be one address, such as ada@example.org"},
        {"[ada]\nmail = -oQ/tmp@b\n", ":2: mail: it must be one address, such as ada@example.org"},
        {"[ada]\nquiet_hours = 22\n", ":2: quiet_hours: write hours as 22:00-07:00"},
        {"[ada]\ndigest = 8\n", ":2: digest: write a time as 08:00"},
        {"[ada]\nzone = Berlin\n", ":2: zone: this machine does not know the time zone; write it "
                                   "as Europe/Berlin"},
        {"[ada]\nwebhook = ftp://example.org\n",
         ":2: webhook: not an http or https URL, such as https://example.org/path"},
        {"[ada]\nzone = UTC\n",
         ": [ada]: say how to notify: by a command, by mail, or by a webhook"},
        {"[#]\n", ":1: #: the name of a chat is # and an id, such as #general"},
        {"[*]\nmail = a@b\n[#all]\n",
         ": [#all]: a chat needs one of slack, discord, matrix and teams"},
        {"[ada]\nslack = https://a/b\n",
         ": [ada]: a chat needs a section of its own, such as [#general]"},
        {"[#all]\nteams = https://a/b\ndigest = 08:00\n",
         ": [#all]: a chat has no quiet hours and no digest"},
        {"[#all]\nmatrix = https://a\nroom = !a:b\n", ": [#all]: Matrix needs a room and a token"},
        {"[#all]\nslack = https://a\nroom = !a:b\n",
         ": [#all]: a room and a token are only for Matrix"},
        {"[#all]\nroom = #a:b\n",
         ":2: room: write the room's id, such as !abc:example.org, not its alias"},
        {"[ada]\nmail = a@b\n[ada]\nmail = a@b\n", ": [ada] is there twice"},
        {"[ada]\nmail = a@b\n[*]\n", ":3: the section [*] must come first, and only once"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct config config;
        struct scope scope = {0};
        char expected[1024];
        write_file(path, cases[i].text, 0644);
        const char *problem = config_read(&scope, path, &config);
        assert_non_null(problem);
        (void)snprintf(expected, sizeof expected, "%s%s", path, cases[i].problem);
        assert_string_equal(problem, expected);
        scope_clear(&scope);
        config_close(&config);
    }
}

static void a_secret_must_be_private(void **state)
{
    (void)state;
    struct recipient recipient;
    struct scope scope = {0};
    const char *problem;
    recipient_init(&recipient);
    write_file(path, "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", 0640);
    problem = recipient_set(&scope, &recipient, RECIPIENT_KEY_SECRET, path);
    assert_non_null(problem);
    assert_non_null(strstr(problem, "other users have access to the secret: chmod 600 "));
    write_file(path, "secret", 0600);
    problem = recipient_set(&scope, &recipient, RECIPIENT_KEY_SECRET, path);
    assert_non_null(problem);
    assert_non_null(strstr(problem, "is not a secret: make one with"));
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(members_have_settings_of_everybody_and_their_own),
        cmocka_unit_test(values_are_taken_whole),
        cmocka_unit_test(mistakes_are_named_with_their_line),
        cmocka_unit_test(a_secret_must_be_private),
    };
    return cmocka_run_group_tests(tests, start, end);
}
