/* Tests the brief form of a report, also with lists that are too long to stay in memory. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/report/compose.h"
#include "server/api/brief.h"

#define PEOPLE 1000u

static_assert(PEOPLE > LONG_LIST_IN_MEMORY, "the list must move to a spill");

static struct answer empty_report(struct scope *scope)
{
    return answer_own(scope, json_pack("{s:[], s:{}, s:{}, s:{s:[], s:[]}}", "people", "process",
                                       "rationales", "open", "polls", "proposals"));
}

/* Every tenth person has comments, and the later ones have more. */
static void the_most_active_are_kept_in_their_order(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct answer report = empty_report(&scope);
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

/* Of 1,000 proposals, every other one is under vote. Two of those need attention. */
static void the_first_open_items_are_kept_and_the_others_counted(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct answer report = empty_report(&scope);
    for (uint64_t i = 0; i < 1000; i++) {
        compose_add_long(
            answer_at(report, "open.proposals"),
            PARAMS(param_number("id", i), param_text("stage", i % 2 == 0 ? "voting" : "submitted"),
                   param_flag("stuck", i == 0), param_if(i == 2, param_flag("passed", true))));
    }
    for (uint64_t i = 0; i < 103; i++) {
        compose_add_long(answer_at(report, "open.polls"), PARAMS(param_number("id", i)));
    }
    brief_report(report);
    assert_int_equal(answer_count(report, "open.polls"), 100);
    assert_int_equal(answer_u64(report, "open.polls.99.id"), 99);
    assert_int_equal(answer_count(report, "open.proposals"), 100);
    answer_foreach (proposal, report, "open.proposals") {
        assert_int_equal(answer_u64(proposal, "id"),
                         proposal_index < 4 ? proposal_index : 2 * proposal_index - 3);
    }
    assert_int_equal(answer_u64(report, "open.more"), 3 + 402);
    assert_false(scope.failed);
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_most_active_are_kept_in_their_order),
        cmocka_unit_test(the_first_open_items_are_kept_and_the_others_counted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
