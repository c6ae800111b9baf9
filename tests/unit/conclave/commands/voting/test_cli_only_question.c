/* Tests how the error message of `conclave vote POLL yes` lists the questions of a poll. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/commands/voting/only_question.h"

static struct scope scope; /* owns the drafts and texts of a test */

static void names_that_do_not_fit_are_left_out(void **state)
{
    (void)state;
    struct answer questions =
        answer_own(&scope, json_pack("[{s:s}, {s:s}, {s:s}]", "question", "pizza", "question",
                                     "pasta", "question", "salad"));
    assert_string_equal(only_question_names(questions, 17), "pizza, pasta, ...");
    assert_string_equal(only_question_names(questions, 63), "pizza, pasta, salad");
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_that_do_not_fit_are_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
