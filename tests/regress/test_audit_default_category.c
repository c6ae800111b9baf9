/* `conclave verify` disputed a revision with an empty category, if the proposal already had the
 * default category.
 *
 * The auditor compared the categories before it took the default, and so expected a new start. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define WORK "{'name':'work','kind':'work','within':86400000}"

static void revise_without_category(const char *category, const char *steps)
{
    audited_adopt("'tracks':{'motion':{'categories':['motion','other'],'steps':[" WORK
                  "," CONSTITUTION_VOTE "]}}");
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ",'category':'%s'"), category);
    machine_ok(&audited, "ann", "proposal.revise", "{'id':'p','category':'','body':'C'}");
    tracks_expect_steps(&audited, "p", steps);
    machine_audit_finish(&audited);
}

static void the_default_category_is_no_change(void **state)
{
    (void)state;
    revise_without_category("motion", "work");
}

static void another_category_starts_again(void **state)
{
    (void)state;
    revise_without_category("other", "work restarted, work");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(the_default_category_is_no_change),
        AUDITED_TEST(another_category_starts_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
