/* Tests the brief form of a report whose list of people is a long list. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/report/compose.h"
#include "server/api/brief.h"

#define PEOPLE 1000u

_Static_assert(PEOPLE > LONG_LIST_IN_MEMORY, "the list must move to a spill");

/* Every tenth person has comments, and the later ones have more. */
static void the_most_active_are_kept_in_their_order(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct answer report =
        answer_own(&scope, json_pack("{s:[], s:{}, s:{}}", "people", "process", "rationales"));
    for (uint64_t i = 0; i < PEOPLE; i++) {
        compose_add_long(answer_at(report, "people"),
                         PARAMS(param_text("id", scope_number(&scope, i)),
                                param_number("comments", i % 10 == 9 ? i : 0)));
    }
    brief_report(report);
    assert_int_equal(answer_u64(report, "more_people"), 900);
    assert_int_equal(answer_count(report, "people"), 100);
    answer_foreach (person, report, "people") {
        assert_string_equal(answer_text(person, "id"), scope_number(&scope, 10 * person_index + 9));
    }
    assert_false(scope.failed);
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_most_active_are_kept_in_their_order)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
