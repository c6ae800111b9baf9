/* Tests the encodings of mails. The expected texts follow RFC 5322 and RFC 2045 by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "tools/conclave/services/notify/mime.h"

#define TEN     "abcdefghij"
#define SEVENTY TEN TEN TEN TEN TEN TEN TEN

static struct scope texts;

static int clear_texts(void **state)
{
    (void)state;
    scope_clear(&texts);
    return 0;
}

static const char *write_mail(const char *name, const char *subject, const char *body)
{
    const struct mime_mail mail = {.from = "vote@example.org",
                                   .from_name = name,
                                   .to = "ada@example.org",
                                   .subject = subject,
                                   .id = "1",
                                   .body = body};
    return mime_write(&texts, &mail);
}

static void expect_part(const char *mail, const char *part)
{
    if (strstr(mail, part) == NULL) {
        fail_msg("expected\n%s\nin\n%s", part, mail);
    }
}

static void ascii_stays_as_it_is(void **state)
{
    (void)state;
    const char *mail = write_mail("St. Mary's \"Choir\" & \\",
                                  "[choir] 2 + 2 = 4, and " SEVENTY " too",
                                  "https://example.org/?a=" SEVENTY "\n.\nend");
    expect_part(mail, "From: \"St. Mary's \\\"Choir\\\" & \\\\\"\n <vote@example.org>\n");
    expect_part(mail, "\nSubject: [choir] 2 + 2 = 4, and\n " SEVENTY " too\nDate: ");
    expect_part(mail, ": 7bit\n\nhttps://example.org/?a=" SEVENTY "\n.\nend\n");
}

static void a_text_cannot_pass_for_an_encoded_word(void **state)
{
    (void)state;
    const char *mail = write_mail("=?a", "=?a", ""); /* `printf =?a | base64` */
    expect_part(mail, "From: =?UTF-8?B?PT9h?=\n");
    expect_part(mail, "\nSubject: =?UTF-8?B?PT9h?=\n");
}

static void no_line_of_a_header_is_blank(void **state)
{
    (void)state;
    expect_part(write_mail("", SEVENTY "   b           ", ""),
                "\nSubject: " SEVENTY "\n   b\nDate: ");
}

static void other_bodies_are_quoted_printable(void **state)
{
    (void)state;
    expect_part(write_mail("", "", "a=b \r\n" SEVENTY "abcé \n" SEVENTY "abcdefg"),
                ": quoted-printable\n\na=3Db =0D\n" SEVENTY "abc=\n=C3=A9=20\n" SEVENTY
                "abcde=\nfg\n");
}

static void no_line_is_too_long_for_smtp(void **state)
{
    (void)state;
    char word[1200] = "";
    for (size_t size = 880; size < sizeof word; size++) {
        memset(word, size % 2 == 0 ? 'a' : '"', size);
        for (const char *line = write_mail(word, word, word); *line != '\0';) {
            assert_true(strcspn(line, "\n") <= 998);
            line += strcspn(line, "\n") + 1;
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ascii_stays_as_it_is),
        cmocka_unit_test(a_text_cannot_pass_for_an_encoded_word),
        cmocka_unit_test(no_line_of_a_header_is_blank),
        cmocka_unit_test(other_bodies_are_quoted_printable),
        cmocka_unit_test(no_line_is_too_long_for_smtp),
    };
    return cmocka_run_group_tests(tests, NULL, clear_texts);
}
