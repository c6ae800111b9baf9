/* Tests that invalid bodies are refused with the same sentences as in the release of commit
 * 4758653. The sentences are copied from its sources, because state machine versions 2 and 3 store
 * them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

#define BYTES_MAX 8193u

static struct machine_fixture fixture;

/* `%s` in a body is replaced by `bytes` letters. */
static const struct {
    const char *kind, *body;
    unsigned bytes;
    const char *code, *message;
} cases[] = {
    {"proposal.withdraw", "{}", 0, "bad_request", "field \"id\": missing"},
    {"proposal.withdraw", "{'id': 1}", 0, "bad_request",
     "field \"id\": expected a string of valid UTF-8"},
    {"proposal.withdraw", "{'id': 'a', 'other': 1}", 0, "bad_request", "unknown field \"other\""},
    {"proposal.withdraw", "{'id': 'a', 'reason': '%s'}", 8193, "bad_value",
     "reason has 8193 bytes, at most 8192 are allowed"},
    {"proposal.withdraw", "{'id': 'no/id', 'reason': 'two\\nlines'}", 0, "unknown_proposal",
     "there is no proposal \"no/id\""},
    {"poll.cancel", "{'id': 'a'}", 0, "bad_request", "field \"reason\": missing"},
    {"poll.cancel", "{'id': 'a', 'reason': ''}", 0, "bad_value",
     "reason has 0 bytes, 1 to 8192 are allowed"},
    {"poll.cancel", "{'id': 'a', 'reason': '%s'}", 8193, "bad_value",
     "reason has 8193 bytes, 1 to 8192 are allowed"},
    {"poll.close", "{'id': 'a', 'reason': 'b'}", 0, "bad_request", "unknown field \"reason\""},
    {"member.revoke", "{'id': 'a', 'reason': '%s'}", 257, "bad_value",
     "reason has 257 bytes, 0 to 256 are allowed"},
    {"member.revoke", "{'id': 'a', 'reason': 'two\\nlines'}", 0, "bad_value",
     "reason has a control character (0x0a) at byte 4"},
    {"member.revoke", "{'id': ''}", 0, "unknown_member", "there is no member \"\""},
};

static void refusals_are_those_of_the_release(void **state)
{
    (void)state;
    char letters[BYTES_MAX + 1];
    for (unsigned version = 2; version <= 4; version++) {
        machine_open_rules(&fixture, NULL, version);
        for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
            memset(letters, 'x', sizeof letters);
            letters[cases[i].bytes] = '\0';
            const char *mark = strstr(cases[i].body, "%s");
            int size = (int)(mark == NULL ? strlen(cases[i].body) : (size_t)(mark - cases[i].body));
            const char *message = machine_refused(&fixture, cases[i].code, "chair", cases[i].kind,
                                                  "%.*s%s%s", size, cases[i].body, letters,
                                                  mark == NULL ? "" : mark + 2);
            if (version < 4) {
                assert_string_equal(message, cases[i].message);
            }
        }
        machine_close(&fixture);
    }
}

/* Version 2 does not have this command yet. */
static void numbers_have_a_range(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "cluster.archive", "{'before': 1}"),
        "field \"before\": 1, at least 2 are needed");
    machine_ok(&fixture, "chair", "cluster.archive", "{'before': 2}");
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(refusals_are_those_of_the_release),
        cmocka_unit_test(numbers_have_a_range),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
