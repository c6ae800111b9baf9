/* Tests how the error message of `conclave vote POLL yes` lists the questions of a poll. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/voting/only_question.h"

static void names_that_do_not_fit_are_left_out(void **state)
{
    (void)state;
    char text[18];
    json_t *questions = json_pack("[{s:s}, {s:s}, {s:s}]", "question", "pizza", "question", "pasta",
                                  "question", "salad");
    only_question_names(questions, text, sizeof text);
    assert_string_equal(text, "pizza, pasta, ...");
    char all[64];
    only_question_names(questions, all, sizeof all);
    assert_string_equal(all, "pizza, pasta, salad");
    json_decref(questions);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_that_do_not_fit_are_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
