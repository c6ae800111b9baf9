/* Tests what members read about hidden polls after a restore. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "client/words/hidden.h"
#include "client/words/restore.h"

static struct answer poll_of(struct scope *scope, const char *mode, const char *phase)
{
    return answer_own(scope, json_pack("{s:{s:s}, s:{s:s, s:s}}", "restored", "lost_from", "1000",
                                       "hidden", "mode", mode, "phase", phase));
}

static bool says(struct answer poll, const char *text)
{
    return strstr(words_list_join(words_restored(poll), "; "), text) != NULL;
}

static void hidden_polls_say_what_the_restore_means(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_non_null(strstr(words_hidden_who(poll_of(&scope, "sealed", "open")), "may be known"));
    assert_false(says(poll_of(&scope, "sealed", "open"), "may be known"));
    assert_true(says(poll_of(&scope, "sealed", "ended"), "may be known"));
    assert_true(says(poll_of(&scope, "secret", "ended"), "is not counted"));
    assert_false(says(poll_of(&scope, "secret", "ended"), "1970"));
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(hidden_polls_say_what_the_restore_means)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
